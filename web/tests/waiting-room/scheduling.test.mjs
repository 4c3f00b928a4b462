// Tests when the pages of a large simulated crowd send requests, and how soon they detect admission.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedCrowd, UNCACHEABLE_KINDS } from "./simulated-crowd.mjs";

/** Tolerance for the virtual clock, which can delay each of two consecutive timers by up to one 50 ms tick. */
const ROUNDING_MS = 100;

/** Returns a simulated crowd in which every visitor has joined the lobby. */
async function crowdInLobby(t, options) {
  const crowd = new SimulatedCrowd({ size: 100_000, sample: 200, ...options });
  t.after(() => crowd.stop());
  await crowd.run(61);
  return crowd;
}

/** Returns a simulated crowd after the draw, once every page knows its queue number. */
async function crowdInQueue(t, options) {
  const crowd = await crowdInLobby(t, options);
  crowd.updateOpening({ state: "open" });
  await crowd.run(120);
  assert.ok(crowd.pages.every((page) => page.numberKnownAt < Infinity));
  return crowd;
}

async function assertAllLearnOfTheirTurn(crowd, admittedAt) {
  await crowd.run(crowd.pollWithinMs / 1_000 + 1);
  const slowestMs = Math.max(...crowd.pages.map((page) => page.admissionKnownAt)) - admittedAt;
  assert.ok(slowestMs <= crowd.pollWithinMs + ROUNDING_MS, `the slowest page took ${slowestMs} ms`);
}

const admitAll = (crowd) => crowd.updateOpening({ state: "open", servingNumber: crowd.size });

// The server's maximum polling intervals when the policy's `enter_within_s` is 20 and 120 seconds.
for (const pollWithinMs of [3_333, 50_000]) {
  test(`when the whole queue is admitted at once, every page knows within ${pollWithinMs} ms`, async (t) => {
    const crowd = await crowdInQueue(t, { pollWithinMs, streamingShare: 0.2 });
    await assertAllLearnOfTheirTurn(crowd, admitAll(crowd));
  });
}

test("a page that deferred fetching its number still detects admission in time", async (t) => {
  const crowd = await crowdInLobby(t, { pollWithinMs: 3_333 });
  crowd.updateOpening({ state: "open" });
  await crowd.run(5);
  const middlePage = crowd.pages[100];
  assert.equal(middlePage.numberKnownAt, Infinity);
  const admittedAt = crowd.updateOpening({ servingNumber: middlePage.number });
  await crowd.run(4);
  assert.ok(middlePage.admissionKnownAt - admittedAt <= 3_333 + ROUNDING_MS);
  assert.equal(crowd.pages.at(-1).numberKnownAt, Infinity, "the last page must not know its number yet");
});

test("a page whose event stream has stalled detects admission in time", async (t) => {
  const crowd = await crowdInQueue(t, { pollWithinMs: 20_000, streamingShare: 1 });
  crowd.servingNumber = crowd.size;
  await assertAllLearnOfTheirTurn(crowd, Date.now());
});

test("a visitor who was skipped by the serving number detects a later admission in time", async (t) => {
  const crowd = await crowdInQueue(t, {});
  for (const page of crowd.pages) page.isSkipped = true;
  admitAll(crowd);
  await crowd.run(60);
  for (const page of crowd.pages) page.isSkipped = false;
  await assertAllLearnOfTheirTurn(crowd, Date.now());
});

test("backoff during an outage does not delay detecting admission after the outage", async (t) => {
  const crowd = await crowdInQueue(t, { pollWithinMs: 3_333 });
  crowd.isDown = true;
  await crowd.run(120);
  crowd.isDown = false;
  await assertAllLearnOfTheirTurn(crowd, admitAll(crowd));
});

test("a page that cannot fetch the draw tries again, and then gets its number", async (t) => {
  const crowd = await crowdInLobby(t, { size: 200, streamingShare: 1 });
  crowd.isDown = true;
  crowd.updateOpening({ state: "open" });
  await crowd.run(1);
  crowd.isDown = false;
  await crowd.run(7);
  assert.ok(crowd.pages.every((page) => page.numberKnownAt < Infinity));
});

test("after a draw, visitors near the front fetch their number at once, and the rest see an estimate", async (t) => {
  const crowd = await crowdInLobby(t, { sample: 500, streamingShare: 1 });
  const drawnAt = crowd.updateOpening({ state: "open" });
  await crowd.run(1);
  const [frontPages, backPages] = [
    crowd.pages.filter(({ number }) => number <= 2_000),
    crowd.pages.filter(({ number }) => number > 10_000),
  ];
  assert.ok(frontPages.length > 0 && backPages.length > 0);
  for (const { numberKnownAt, place } of frontPages)
    assert.deepEqual([numberKnownAt, place.estimatedNumber], [drawnAt, null]);
  for (const { numberKnownAt, number, place } of backPages) {
    assert.equal(numberKnownAt, Infinity);
    assert.ok(Math.abs(place.estimatedNumber - number) < 1_500, `bad estimate ${place.estimatedNumber} for ${number}`);
  }
});

test("a visitor who signed in after the lobby closed does not rely on an estimated queue number", async (t) => {
  const crowd = await crowdInLobby(t, { streamingShare: 1 });
  const lastPage = Object.assign(crowd.pages.at(-1), { wasSignedIn: true });
  const drawnAt = crowd.updateOpening({ state: "open" });
  await crowd.run(1);
  assert.equal(lastPage.numberKnownAt, drawnAt);
});

test("a draw of a million visitors and a pause stay within 20,000 uncacheable requests a second", async (t) => {
  const crowd = await crowdInLobby(t, { size: 1_000_000, sample: 1_000, streamingShare: 0.2 });
  const drawnAt = crowd.updateOpening({ state: "open" });
  await crowd.run(660);
  for (const kind of ["proof", "receipt"])
    assert.equal(crowd.requests.filter((request) => request.kind === kind).length, 1_000, kind);
  crowd.updateOpening({ state: "paused" });
  await crowd.run(60);
  const peak = Math.max(...crowd.rates(UNCACHEABLE_KINDS, drawnAt, 30));
  assert.ok(peak <= 20_000, `too many uncacheable requests: ${peak} a second`);
});

test("in a small crowd, a waiting page without a stream polls the seats every four status intervals", async (t) => {
  const crowd = await crowdInLobby(t, { size: 1_500 });
  const since = Date.now();
  await crowd.run(140);
  const [perSecond] = crowd.rates(["seats"], since, 140);
  const intervalMs = (1_000 * crowd.size) / perSecond;
  assert.equal(Math.round(intervalMs / crowd.status().poll_after_ms), 4);
});
