// @ts-check
// The README's first command, over the API: the crowd, its limits, and what the terminal prints.

import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { on, once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { promisify } from "node:util";
import { joins, known } from "../console/console.mjs";
import { BINARY, KEY, PATIENCE_MS, Service } from "../service.mjs";

const README = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
const FIRST_COMMAND = README.split("```sh\n")[1].split("\n")[0];

/** @type {(service: Service, opening: string, path?: string, fits?: (document?: any) => boolean) => Promise<any>} */
const read = /** @type {any} */ (known);

/** Runs the README's first command in `cwd`.
 * @param {import("node:test").TestContext} t
 * @param {string} cwd */
function start(t, cwd) {
  const env = {
    USHER_HTTP__LISTEN: "127.0.0.1:0",
    USHER_AUTH__OPERATOR_KEY: KEY,
    // The test's own join gets 429 if any join of the crowd counts.
    USHER_LIMITS__JOINS_PER_ADDRESS_PER_MINUTE: "1",
    USHER_LIMITS__JOINS_PER_OPENING_PER_SECOND: "1",
    USHER_TRACE__FILTER: "error",
  };
  const child = spawn(BINARY, FIRST_COMMAND.split(" ").slice(2), { cwd, env, stdio: ["ignore", "pipe", "inherit"] });
  t.after(() => void child.kill("SIGKILL"));
  const lines = on(createInterface({ input: child.stdout }), "line", { close: ["close"] });

  /** The next line that contains `text`.
   * @param {string} text */
  async function printed(text) {
    for (let next = await lines.next(); !next.done; next = await lines.next()) {
      const line = String(next.value[0]);
      if (line.includes(text)) return line;
    }
    throw new Error(`usher ended without printing "${text}"`);
  }

  return {
    /** The next instructions in the terminal. */
    async instructions() {
      const url = new URL((await printed("/openings/")).split(" ").at(-1) ?? "");
      const service = Object.assign(new Service(), { base: url.origin });
      return { service, opening: url.pathname.split("/")[2], audit: await printed(" audit ") };
    },
    async interrupt() {
      child.kill("SIGINT");
      assert.deepEqual(await once(child, "exit"), [0, null]);
    },
  };
}

/** The opening's status, once the crowd is in its queue.
 * @param {Service} service
 * @param {string} opening */
const crowded = (service, opening) => read(service, opening, "", ({ lobby, waiting }) => lobby + waiting >= 5);

/** Leaves one hall of 20 seats on sale, which the crowd fills in seconds.
 * @param {Service} service
 * @param {{showing: string, starts_at: string}[]} showings */
async function sellOnlySmallHall(service, showings) {
  const seats = Array.from({ length: 20 }, (_, at) => ({ seat_guid: `A${at + 1}`, category: "All" }));
  const seating = { name: "Small", categories: [{ name: "All" }], zones: [{ rows: [{ row_number: "A", seats }] }] };
  await service.operate("PUT", "demo/plans/small", { seating });
  await service.operate("PUT", "demo/showings/small", { title: "Small", plan: "small", starts_at: showings[0].starts_at });
  for (const { showing } of showings) await service.operate("PATCH", `demo/showings/${showing}`, { cancelled: true });
}

test("after a restart the demo's crowd buys and leaves seats for a person, and after a close it starts over", { timeout: 5 * PATIENCE_MS }, async (t) => {
  const cwd = mkdtempSync(join(tmpdir(), "usher's demo "));
  t.after(() => rmSync(cwd, { recursive: true, maxRetries: 3 }));
  const first = start(t, cwd);
  const { title, showings } = await crowded((await first.instructions()).service, "demo");
  assert.match(title, /^Simulated/);
  await first.interrupt();

  const second = start(t, cwd);
  const { service, opening, audit } = await second.instructions();
  assert.equal(opening, "demo");
  await sellOnlySmallHall(service, showings);
  // On a slow machine it has opened by itself.
  await service.openNow("demo").catch((error) => assert.match(error.message, /lobby-closed/));

  const { bookings } = await read(service, "demo", "/bookings?showing=small&state=cancelled", ({ total }) => total > 0);
  assert.match(bookings[0].payment_reference, /^simulated-\d+$/);
  const { seats } = await read(service, "demo", "/showings/small/seats");
  assert.ok(seats.filter((/** @type {{state: string}} */ { state }) => state === "free").length >= 6, JSON.stringify(seats));
  // So that a slow machine cannot make the test miss its turn.
  await service.operate("PATCH", "demo/policy", { enter_within_s: 3_600 });
  const { ticket, asks } = await joins(service, "demo");
  const { position, number } = await read(service, "demo", `/tickets/${ticket}`);
  assert.ok(number > 0 && position <= 61, `number ${number} at position ${position}`);
  const { stdout } = await promisify(execFile)("/bin/sh", ["-c", audit], { cwd: "/", env: {} });
  assert.match(stdout, /Every rule held/);

  await service.operate("PATCH", "demo/policy", { admissions_per_minute: null });
  await read(service, "demo", `/tickets/${ticket}`, ({ state }) => state === "admitted");
  await asks("PUT", `tickets/${ticket}/entry`);
  const hold = randomUUID();
  await asks("PUT", `holds/${hold}`, { showing: "small", best: { count: 1, relax: "single" } });
  assert.equal((await asks("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" })).state, "booked");

  const inAnHour = new Date(Date.now() + 3_600_000).toISOString();
  await service.operate("PUT", "demo-2", { title: "An operator's own", opens_at: inAnHour, closes_at: showings[0].starts_at });
  await service.operate("POST", "demo/close");
  assert.equal((await second.instructions()).opening, "demo-3");
  await crowded(service, "demo-3");
  assert.equal((await read(service, "demo-2")).lobby, 0);
  await second.interrupt();
});
