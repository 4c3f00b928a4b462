// Tests which conditions raise an alarm in the console's status banner.

import assert from "node:assert/strict";
import { test } from "node:test";
import { activeAlarm } from "../../console/monitoring/alarms.js";

const NOW = Date.parse("2026-03-01T11:00:00Z");
const secondsAgo = (seconds) => new Date(NOW - seconds * 1_000).toISOString();

/** Returns the name of the alarm, or null, for a healthy opening with the given overrides. */
const alarmName = (watch, status = {}) =>
  activeAlarm({
    now: () => NOW,
    status: {
      state: "open",
      waiting: 100,
      admitted: 2,
      inside: 10,
      rate: { capacity: 40 },
      sold_out: false,
      message: null,
      ...status,
    },
    watch: {
      unheardSince: null,
      roomSince: null,
      earlierMessage: null,
      serverAheadMs: 0,
      instances: [],
      gateSites: [],
      receivers: [],
      acts: [],
      views: {},
      sources: { report: null },
      ...watch,
    },
  })?.name ?? null;

const lastAdmissionAgo = (seconds) => ({
  roomSince: NOW - 60_000,
  flowing: {
    bucket_s: 10,
    buckets: Array.from({ length: 30 }, (_, index) => ({ admitted: Number((29 - index) * 10 === seconds) })),
  },
});
const webhooksFailingFor = (seconds) => ({
  receivers: [{ receiver: "shop", waiting: 3, dead_count: 0, next: { since: secondsAgo(seconds), attempts: 4 } }],
});

test("each alarm is raised only once its threshold is exceeded", () => {
  for (const [name, limit, alarmAfter] of [
    ["stuck", 120, (seconds) => alarmName(lastAdmissionAgo(Math.ceil(seconds / 10) * 10))],
    ["silent", 300, (seconds) => alarmName(webhooksFailingFor(seconds))],
    ["clock", 2, (seconds) => alarmName({ instances: [{ clock_off_ms: -seconds * 1_000 }] })],
    ["clock", 2, (seconds) => alarmName({ instances: [{ clock_off_ms: null }], serverAheadMs: seconds * 1_000 })],
    ["lagging", 15, (seconds) => alarmName({ views: { booking: { ageMs: seconds * 1_000 } } })],
    ["unheard", 15, (seconds) => alarmName({ unheardSince: NOW - seconds * 1_000 })],
    [
      "paused",
      600,
      (seconds) => alarmName({ acts: [{ what: "OpeningPaused", at: secondsAgo(seconds) }] }, { state: "paused" }),
    ],
  ])
    assert.deepEqual([alarmAfter(limit), alarmAfter(limit + 1)], [null, name]);
});

test("the stuck-queue alarm is not raised when the lack of admissions has a known cause", () => {
  assert.equal(alarmName({ ...lastAdmissionAgo(200), roomSince: NOW - 2_000 }), null, "grace period must apply");
  assert.equal(
    alarmName({ ...lastAdmissionAgo(200), policy: { only_while_seats_last: true } }),
    null,
    "visitors inside may take the last seats, so no alarm is due",
  );
  assert.equal(alarmName(lastAdmissionAgo(200), { sold_out: true }), "sold-out");
  assert.equal(alarmName({ ...lastAdmissionAgo(200), views: { queue: { ageMs: 200_000 } } }), "lagging");
});

test("a source with a tenth of the queue raises an alarm until it is exempted or blocked", () => {
  const sourceAlarm = (total, source, limit = 10) =>
    alarmName({
      policy: { max_per_source: limit },
      sources: { report: { tickets: total, sources: [{ rule: "limited", tickets: 10, signed_in: 0, ...source }] } },
    });
  assert.deepEqual(
    [101, 100, 12, 11].map((total) => sourceAlarm(total)),
    [null, "concentrated", "concentrated", "one-source"],
  );
  assert.deepEqual(
    [sourceAlarm(9, { tickets: 9 }), sourceAlarm(4, { tickets: 4 }, 4), sourceAlarm(1, { tickets: 1 }, 1)],
    [null, "one-source", null],
  );
  assert.deepEqual(
    [
      sourceAlarm(50, { rule: "exempt" }),
      sourceAlarm(50, { rule: "blocked" }),
      sourceAlarm(300, { tickets: 0, signed_in: 300 }),
    ],
    [null, null, null],
  );
});

test("the most severe alarm is shown, and a wrong clock on the staff device hides no alarm", () => {
  assert.equal(
    alarmName({
      ...lastAdmissionAgo(200),
      ...webhooksFailingFor(400),
      instances: [{ proxy: { address: "10.0.0.1" } }],
    }),
    "proxy",
  );
  assert.equal(alarmName({ ...lastAdmissionAgo(200), ...webhooksFailingFor(400) }), "stuck");
  assert.equal(alarmName({ ...webhooksFailingFor(400), serverAheadMs: 9_000 }), "silent");
  assert.equal(
    alarmName({ instances: [{ clock_off_ms: 3 }], serverAheadMs: 9_000 }),
    null,
    "a wrong browser clock must not raise an alarm",
  );
});

test("an instance that reports cut-off visitors or a wrong clock raises an alarm", () => {
  const alarmFor = (part) => alarmName({ instances: [{ unwell: [] }, { unwell: [part] }] });
  assert.deepEqual(["visitors", "clock", "log-time", "versions"].map(alarmFor), ["cut-off", "clock", "clock", null]);
  assert.equal(alarmFor("absence"), "cut-off");
});

test("a queue that is held up raises an alarm once nobody has been admitted for two minutes", () => {
  const heldUp = { held_up: true, admitted: 40, inside: 0 };
  const alarmAfter = (seconds) => alarmName({ ...lastAdmissionAgo(seconds), roomSince: null }, heldUp);

  assert.deepEqual([alarmAfter(120), alarmAfter(130)], [null, "held-up"]);
});
