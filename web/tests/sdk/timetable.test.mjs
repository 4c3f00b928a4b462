// @ts-check
// The SDK's timetable, and a frontend that starts at one of its showings.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { promisify } from "node:util";
import { createSeats, createTimetable } from "../../../client/browser.js";
import { MERCHANT_KEY, pollOpening } from "../support/index.mjs";
import { publish, showingOf } from "../visitors/chain-programme.mjs";
import { openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

const ROOT = new URL("../../../", import.meta.url);
const service = await startService();
const baseUrl = service.base;
const showings = [
  showingOf("Gangnam", "The Last Tram", 2, 10),
  showingOf("Gangnam", "Paper Moons (2D)", 2, 13),
  showingOf("Gangnam", "Paper Moons (3D)", 2, 16),
];

test("the guide's program goes from a film to a paid seat", async () => {
  const opening = await publish(service, "Week 1", showings, { policy: { payment: "merchant" } });
  const guide = readFileSync(new URL("docs/integrate/timetable.md", ROOT), "utf8");
  const program = /```js\n(.*?)```/s.exec(guide)?.[1] ?? "";

  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program], {
    cwd: ROOT,
    env: { USHER_URL: baseUrl, MERCHANT_KEY },
  });

  const { bookings } = await pollOpening(service, opening, "/bookings", ({ total }) => total === 1);
  assert.equal(stdout, `Booked ${bookings[0].reference} for gangnam-2-13\n`);
  assert.equal(bookings[0].showing, "gangnam-2-13");
});

test("the timetable lists the onsales and venues, and reports a refusal as an UsherError", async () => {
  const timetable = createTimetable({ baseUrl: `${baseUrl}/` });

  assert.equal((await timetable.onsales())[0].status.title, "Week 1");
  assert.deepEqual(await timetable.venues(), [{ venue: "Gangnam", region: "Seoul" }]);
  await assert.rejects(timetable.showings({ day: "friday" }), { name: "UsherError", kind: "malformed" });
});

test("a showing that is selected before the list has loaded survives a sign-in", async (t) => {
  const queue = openQueue(t, { baseUrl, opening: await publish(service, "Week 2", showings) });
  const seats = createSeats(queue);

  seats.select("gangnam-2-16");
  await queue.join({ claim: service.frontend.claim("ann") });

  assert.equal((await stateWhere(seats, ({ hall }) => hall)).showing?.showing, "gangnam-2-16");
});

test("an unknown showing that is selected before the list has loaded never holds seats in another", async (t) => {
  const queue = openQueue(t, { baseUrl, opening: await publish(service, "Week 3", showings) });
  const seats = createSeats(queue);

  seats.select("typo");
  await queue.join();
  await phaseIs(queue, "admitted");
  await queue.enter();
  await assert.rejects(seats.hold({ best: { count: 1 } }), { kind: "unknown-showing", message: /typo/ });
  assert.equal(seats.getSnapshot().showing, null);

  seats.select("gangnam-2-13");
  assert.equal((await seats.hold({ best: { count: 1 } })).showing, "gangnam-2-13");
});
