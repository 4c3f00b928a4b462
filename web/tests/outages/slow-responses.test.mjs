// @ts-check
// A session repeats a request whose response is late, and uses whichever response comes first. The test controls time.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as settle } from "node:timers/promises";
import { Session } from "../../shared/session.js";

/** @param {import("node:test").TestContext} t */
function sessionWithPendingRequests(t) {
  /** @type {{respond: (body: string, status?: number) => void, signal: AbortSignal}[]} */
  const requests = [];
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  t.mock.method(
    globalThis,
    "fetch",
    (/** @type {string} */ _url, /** @type {{signal: AbortSignal}} */ { signal }) =>
      new Promise((resolve, reject) => {
        requests.push({ respond: (body, status = 200) => resolve(Response.json(body, { status })), signal });
        signal.addEventListener("abort", () => reject(signal.reason));
      }),
  );

  const session = new Session("concert");
  return {
    requests,
    read: () => session.request("GET", "/status"),
    pass: (/** @type {number} */ s) => t.mock.timers.tick(s * 1_000),
  };
}

test("a response that is ten seconds late is used, and the next slow request is not repeated", async (t) => {
  const { requests, read, pass } = sessionWithPendingRequests(t);

  for (const first of [0, 2]) {
    const reading = read();
    pass(10);
    requests[first].respond("late");
    assert.equal(await reading, "late");
  }
  assert.equal(requests.length, 3);
});

test("a lost response is replaced by that of a second request after nine seconds", async (t) => {
  const { requests, read, pass } = sessionWithPendingRequests(t);
  const reading = read();
  pass(9);

  requests[1].respond("second");
  assert.equal(await reading, "second");
  assert.deepEqual(
    requests.map(({ signal }) => signal.aborted),
    [true, false],
  );
});

test("a second request that is refused as overloaded does not replace the slow first one", async (t) => {
  const { requests, read, pass } = sessionWithPendingRequests(t);
  const reading = read();
  pass(9);

  requests[1].respond("overloaded", 503);
  await settle();
  requests[0].respond("late");
  assert.equal(await reading, "late");
});

test("a request without any response fails after fifteen seconds", async (t) => {
  const { read, pass } = sessionWithPendingRequests(t);
  const reading = read();
  pass(15);

  await assert.rejects(reading, { status: 0 });
});
