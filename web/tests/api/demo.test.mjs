// @ts-check
// Tests the demo that the README's first command starts: its simulated crowd, rate limits and terminal output.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { promisify } from "node:util";
import {
  BINARY,
  OPERATOR_KEY,
  PHONE,
  Subprocess,
  TIMEOUT_MS,
  assertAccessible,
  closeContexts,
  enterAndHold,
  inHours,
  joinQueue,
  launchBrowser,
  newContext,
  openPage,
  pollOpening,
  serviceAt,
  tempDir,
  waitForScene,
} from "../support/index.mjs";
import { confirmHold } from "../visitors/phone-fixtures.mjs";

/** @typedef {import("../support/index.mjs").Service} Service */

const README = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
const FIRST_COMMAND = README.split("```sh\n")[1].split("\n")[0];

/** Runs the README's first command in `cwd`.
 * @param {import("node:test").TestContext} t
 * @param {string} cwd */
function startDemo(t, cwd) {
  const env = {
    USHER_HTTP__LISTEN: "127.0.0.1:0",
    USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY,
    // The simulated crowd must be exempt from these rate limits. Otherwise the test's own join gets 429.
    USHER_LIMITS__JOINS_PER_ADDRESS_PER_MINUTE: "1",
    USHER_LIMITS__JOINS_PER_OPENING_PER_SECOND: "1",
    USHER_TRACE__FILTER: "error",
  };
  const usher = new Subprocess(BINARY, FIRST_COMMAND.split(" ").slice(2), { cwd, env });
  t.after(() => usher.stop("SIGKILL"));
  let linesRead = 0;

  /** Waits for the next line on stdout that contains `text`, and returns it.
   * @param {string} text */
  const nextLineContaining = (text) =>
    usher.waitUntil(`the demo prints "${text}"`, () => {
      const lines = usher.stdout.split("\n").slice(linesRead, -1);
      const index = lines.findIndex((line) => line.includes(text));
      linesRead += index + 1;
      return lines[index];
    });

  return {
    /** Reads the next instructions that the demo prints: the opening's URL and the audit command. */
    async nextInstructions() {
      const url = new URL((await nextLineContaining("/openings/")).split(" ").at(-1) ?? "");
      return {
        service: serviceAt(url.origin),
        opening: url.pathname.split("/")[2],
        auditCommand: await nextLineContaining(" audit "),
      };
    },
    interrupt: async () => assert.equal(await usher.stop("SIGINT"), 0),
  };
}

/** Waits until at least five simulated visitors have joined, and returns the opening's status.
 * @param {Service} service
 * @param {string} opening */
const waitForCrowd = (service, opening) =>
  pollOpening(service, opening, "", ({ lobby, waiting }) => lobby + waiting >= 5);

/** Replaces the demo's showings with one of 20 seats, which the simulated crowd fills in seconds.
 * @param {Service} service
 * @param {{showing: string, starts_at: string}[]} showings */
async function sellOnlySmallHall(service, showings) {
  const seats = Array.from({ length: 20 }, (_, index) => ({ seat_guid: `A${index + 1}`, category: "All" }));
  const seating = { name: "Small", categories: [{ name: "All" }], zones: [{ rows: [{ row_number: "A", seats }] }] };
  await service.operate("PUT", "demo/plans/small", { seating });
  await service.operate("PUT", "demo/showings/small", {
    title: "Small",
    plan: "small",
    starts_at: showings[0].starts_at,
  });
  for (const { showing } of showings) await service.operate("PATCH", `demo/showings/${showing}`, { cancelled: true });
}

test(
  "the demo survives a restart, leaves seats free, and starts a new opening when one closes",
  { timeout: 5 * TIMEOUT_MS },
  async (t) => {
    const cwd = tempDir("usher's demo ");
    const firstRun = startDemo(t, cwd);
    const { title, showings } = await waitForCrowd((await firstRun.nextInstructions()).service, "demo");
    assert.match(title, /^Simulated/);
    for (const { starts_at: startsAt, time_zone: timeZone, titles, venue, hall } of showings) {
      const time = new Date(startsAt).toLocaleTimeString("en-GB", { timeZone });
      assert.match(time, /^(18|19|20|21):\d0:00$/, "every showing must start in the evening");
      assert.ok(titles.ko && venue && hall, "every showing must have a Korean title, a venue and a hall");
    }
    await firstRun.interrupt();

    const secondRun = startDemo(t, cwd);
    const { service, opening, auditCommand } = await secondRun.nextInstructions();
    assert.equal(opening, "demo");
    await sellOnlySmallHall(service, showings);
    // On a slow machine the lobby may already have ended on schedule.
    await service.openNow("demo").catch((error) => assert.match(error.message, /lobby-closed/));

    const { bookings } = await pollOpening(
      service,
      "demo",
      "/bookings?showing=small&state=cancelled",
      ({ total }) => total > 0,
    );
    assert.match(bookings[0].payment_reference, /^simulated-\d+$/);
    const { seats } = await pollOpening(service, "demo", "/showings/small/seats");
    assert.ok(
      seats.filter((/** @type {{state: string}} */ { state }) => state === "free").length >= 6,
      JSON.stringify(seats),
    );
    // Extends the admission deadline so that the test cannot miss it on a slow machine.
    await service.operate("PATCH", "demo/policy", { enter_within_s: 3_600 });
    const person = await joinQueue(service, "demo");
    const { ticket, send } = person;
    const { position, number } = await pollOpening(service, "demo", `/tickets/${ticket}`);
    assert.ok(number > 0 && position <= 61, `unexpected number ${number} or position ${position}`);
    const { stdout } = await promisify(execFile)("/bin/sh", ["-c", auditCommand], { cwd: "/", env: {} });
    assert.match(stdout, /Every rule held/);

    await service.operate("PATCH", "demo/policy", { admissions_per_minute: null });
    const hold = await enterAndHold(service, "demo", person, { showing: "small", best: { count: 1, relax: "single" } });
    assert.equal((await send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" })).state, "booked");

    await service.operate("PUT", "demo-2", {
      title: "An operator's own",
      opens_at: inHours(1),
      closes_at: showings[0].starts_at,
    });
    await service.operate("POST", "demo/close");
    assert.equal((await secondRun.nextInstructions()).opening, "demo-3");
    await waitForCrowd(service, "demo-3");
    assert.equal((await pollOpening(service, "demo-2")).lobby, 0);
    await secondRun.interrupt();
  },
);

test("the demo's first screen leads to its sale, where a visitor books seats", async (t) => {
  const browser = await launchBrowser();
  t.after(() => browser.close());
  const { service } = await startDemo(t, tempDir()).nextInstructions();
  // The visitor is admitted together with the crowd, and has no deadline to miss.
  const policy = { capacity: 1_000, admissions_per_minute: null, enter_within_s: 3_600, stay_for_s: 3_600 };
  await service.operate("PATCH", "demo/policy", policy);
  await pollOpening(service, "demo", "/showings");

  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const page = await openPage(context, service.base);
  const time = page.locator("#times a").first();
  await time.waitFor();
  assert.match(await page.innerText("#title"), /^Simulated/);
  await assertAccessible(page, "demo-start-phone");

  await service.openNow("demo").catch((error) => assert.match(error.message, /lobby-closed/));
  await pollOpening(service, "demo", "", ({ state }) => state === "open");
  // Otherwise the crowd's timing would decide whether the visitor queues or enters directly.
  await service.operate("POST", "demo/pause");
  await pollOpening(service, "demo", "", ({ state }) => state === "paused");

  await time.click();
  await waitForScene(page, "paused");
  await service.operate("POST", "demo/resume");
  await page.click("[data-does=enter]");
  await waitForScene(page, "inside");

  await page.click("#best-take");
  await confirmHold(page);
  await closeContexts(context);
});
