// @ts-check
// Tests the SDK's queue store against a real usher.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { createQueue, createSeats } from "../../../client/browser.js";
import { TIMEOUT_MS, freePort, joinQueue, waitForState } from "../support/index.mjs";
import { enterSeatWindow, interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

const service = await startService();
const baseUrl = service.base;

test("a visitor goes from the lobby through the draw into the seat window, and leaves", async (t) => {
  const opening = await service.schedule({ opensInS: 3_000 });
  const queue = openQueue(t, { baseUrl: `${baseUrl}/`, opening });
  await phaseIs(queue, "outside");
  await queue.join();
  assert.equal(queue.getSnapshot().phase, "lobby");
  await service.openNow(opening);
  const admitted = await stateWhere(queue, ({ phase, deadline }) => phase === "admitted" && deadline);
  assert.equal(admitted.number, 1);
  assert.match(await queue.enter(), /^[\w-]+\.[\w-]+\.[\w-]+$/);
  assert.ok(Date.parse(String(queue.getSnapshot().deadline)) - queue.now() > 500_000, "expected the visit's deadline");
  await queue.leave();
  const { phase, deadline } = queue.getSnapshot();
  assert.deepEqual([phase, deadline], ["left", null]);
});

test("a member who left the queue gets a new place while their last queue ticket cannot be read", async (t) => {
  const opening = await service.schedule({ opensInS: 3_000, policy: { join: "claim" } });
  const before = openQueue(t, { baseUrl, opening });
  await before.join({ claim: service.frontend.claim("ann") });
  await before.leave();
  const { ticket } = before.getSnapshot();
  before.close();

  interceptFetch(t, (request, send) => (/^GET .*\/tickets\//.test(request) ? Promise.reject(new TypeError()) : send()));
  const reloaded = openQueue(t, { baseUrl, opening });
  await reloaded.join({ claim: service.frontend.claim("ann") });

  assert.equal(reloaded.getSnapshot().phase, "lobby");
  assert.notEqual(reloaded.getSnapshot().ticket, ticket);
});

test("a waiting visitor sees how many are ahead, cannot enter early, and keeps the place after a reload", async (t) => {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: 1 } });
  await waitForState(service, opening, "", "open");
  for (let count = 0; count < 3; count += 1) await joinQueue(service, opening);
  const queue = openQueue(t, { baseUrl, opening });
  await queue.join();
  const { ticket } = await stateWhere(queue, ({ ahead }) => ahead === 2);
  await assert.rejects(queue.enter(), { name: "UsherError", kind: "not-your-turn", isRetryable: false });
  assert.equal(queue.getSnapshot().error?.problem.number, 4);
  queue.close();

  const reloaded = await stateWhere(openQueue(t, { baseUrl, opening }), ({ phase }) => phase !== "loading");
  assert.deepEqual([reloaded.phase, reloaded.ticket, reloaded.number], ["waiting", ticket, 4]);
});

test("joining twice at once after a finished visit takes one new place", async (t) => {
  const { queue } = await enterSeatWindow(t, { baseUrl, opening: await service.schedule({ opensInS: 0 }) });
  const { ticket } = queue.getSnapshot();
  await queue.leave();
  await Promise.all([queue.join(), queue.join()]);
  assert.notEqual(queue.getSnapshot().ticket, ticket);
  assert.equal(queue.getSnapshot().number, 2);
});

test("an opening that needs a claim refuses a join without one, and accepts it with one", async (t) => {
  const opening = await service.schedule({ opensInS: 3_000, policy: { join: "claim" } });
  const queue = openQueue(t, { baseUrl, opening });
  await assert.rejects(queue.join(), { kind: "claim-needed" });
  await queue.join({ claim: service.frontend.claim("kim") });
  assert.equal((await phaseIs(queue, "lobby")).error, null);
});

test("a visitor who declines the seats waits again under the same number", async (t) => {
  const opening = await service.schedule({ opensInS: 0, policy: { only_while_seats_last: true } });
  const queue = openQueue(t, { baseUrl, opening });
  await queue.join();
  await phaseIs(queue, "admitted");
  await queue.decline();
  const { phase, number, hasDeclined, deadline } = queue.getSnapshot();
  assert.deepEqual([phase, number, hasDeclined, deadline], ["waiting", 1, true, null]);
});

test("a visitor in a sold-out sale joins the waitlist", async (t) => {
  const policy = { only_while_seats_last: true, waitlist_enter_within_s: 3_600 };
  const opening = await service.schedule({ opensInS: 0, policy });
  await service.operate("PATCH", `${opening}/showings/evening/seats`, { block: ["G6", "G7", "G8"], reason: "camera" });
  await waitForState(service, opening, "", "open");
  const queue = openQueue(t, { baseUrl, opening });
  await queue.join();
  await queue.joinWaitlist();
  await phaseIs(queue, "waiting");
  assert.equal(queue.getSnapshot().isWaitlisted, true);
});

test("after a reload while the views are down, a visitor learns of their turn from a heartbeat and enters", async (t) => {
  const opening = await service.schedule({ opensInS: 3_000 });
  const before = openQueue(t, { baseUrl, opening });
  await before.join();
  await phaseIs(before, "lobby");
  before.close();
  await service.openNow(opening);
  await waitForState(service, opening, `/tickets/${before.getSnapshot().ticket}`, "admitted");

  interceptFetch(t, async (request, send) => (request.startsWith("GET") ? new Response("", { status: 503 }) : send()));
  const queue = openQueue(t, { baseUrl, opening });
  assert.match(String((await phaseIs(queue, "admitted")).status?.title), /Northern Lights/);
  await queue.enter();
  assert.equal(queue.getSnapshot().phase, "inside");
});

test("without a response, a command gives up after `retryForMs` and names the settings to check", async (t) => {
  const queue = openQueue(t, { baseUrl: `http://127.0.0.1:${await freePort()}`, opening: "concert", retryForMs: 700 });
  await assert.rejects(queue.join(), { kind: "no-response", isRetryable: true, message: /http\.allowed_origins/ });
  assert.equal(queue.getSnapshot().connectionError?.kind, "no-response");
});

test("an unknown opening is reported instead of loading silently", async (t) => {
  const { connectionError } = await stateWhere(openQueue(t, { baseUrl, opening: "typo" }), (s) => s.connectionError);
  assert.equal(connectionError?.status, 404);
});

test("a refusal is cleared once the visitor's turn has come", async (t) => {
  const opening = await service.schedule({ opensInS: 3_000 });
  const queue = openQueue(t, { baseUrl, opening });
  await queue.join();
  await assert.rejects(queue.enter());
  assert.notEqual(queue.getSnapshot().error, null);
  await service.openNow(opening);
  assert.equal((await phaseIs(queue, "admitted")).error, null);
});

test("a temporary failure is cleared once usher responds again", async (t) => {
  const queue = openQueue(t, { baseUrl, opening: await service.schedule({ opensInS: 3_000 }), retryForMs: 0 });
  await phaseIs(queue, "outside");
  const offline = interceptFetch(t, () => Promise.reject(new TypeError("fetch failed")));
  await assert.rejects(queue.join(), { kind: "no-response" });
  assert.equal(queue.getSnapshot().error?.kind, "no-response");
  offline.restore();
  await stateWhere(queue, ({ error, connectionError }) => !error && !connectionError);
});

test("after `close`, commands and new subscribers are told so, including a command that was being retried", async (t) => {
  const queue = openQueue(t, { baseUrl: `http://127.0.0.1:${await freePort()}`, opening: "concert" });
  const closed = { kind: "queue-closed", isRetryable: false, message: /StrictMode/ };
  const retried = queue.join();
  await stateWhere(queue, ({ connectionError }) => connectionError);
  queue.close();
  await assert.rejects(retried, closed);
  await assert.rejects(queue.join(), closed);
  await assert.rejects(createSeats(queue).hold({ best: { count: 1 } }), closed);
  await stateWhere(queue, ({ connectionError }) => connectionError?.kind === "queue-closed");
});

for (const isDateHidden of [false, true]) {
  test(`a fast device clock is corrected ${isDateHidden ? "without" : "with"} the Date header`, async (t) => {
    const opening = await service.schedule();
    interceptFetch(t, async (_, send) => {
      const response = await send();
      return isDateHidden ? new Response(response.body, { status: response.status }) : response;
    });
    const realNow = Date.now;
    t.mock.method(Date, "now", () => realNow() + 3_600_000);
    const queue = openQueue(t, { baseUrl, opening });
    await phaseIs(queue, "outside");
    assert.ok(Math.abs(queue.now() - realNow()) < TIMEOUT_MS);
  });
}

test("a queue with no subscriber sends no request, and returns the same snapshot each time", (t) => {
  const requests = interceptFetch(t, (_, send) => send());
  const queue = createQueue({ baseUrl, opening: "concert" });
  assert.equal(queue.getSnapshot(), queue.getSnapshot());
  assert.deepEqual([queue.getSnapshot().phase, requests.callCount()], ["loading", 0]);
});

test("a subscriber that throws does not stop the queue, and `close` lets the process exit", async () => {
  const program = `
    import { createQueue, createSeats } from ${JSON.stringify(new URL("../../../client/browser.js", import.meta.url))};
    process.on("uncaughtException", (error) => console.log(error.message));
    const queue = createQueue(${JSON.stringify({ baseUrl, opening: await service.schedule({ opensInS: 0 }) })});
    queue.subscribe(({ phase }) => { if (phase !== "loading") throw new Error("a bug in the app"); });
    const hasHall = new Promise((done) => createSeats(queue).subscribe(({ hall }) => hall && done()));
    await queue.join();
    await new Promise((done) => queue.subscribe(({ phase }) => phase === "admitted" && done()));
    await hasHall;
    queue.close();`;
  const args = ["--input-type=module", "--eval", program];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: TIMEOUT_MS });
  assert.deepEqual(new Set(stdout.trim().split("\n")), new Set(["a bug in the app"]));
});
