// @ts-check
// Unit tests of the console's logic for dependent policy rules, phases, duplicate showings and the sell-out forecast.

import assert from "node:assert/strict";
import { test } from "node:test";
import { scaleSeries } from "../../console/widgets/chart.js";
import { blankDraft, requestBody } from "../../console/new-opening/draft.js";
import { duplicatesIn } from "../../console/showings/external-ids.js";
import { paceOf } from "../../console/monitoring/pace.js";
import { phaseErrors, phasesOf, editablePhases } from "../../console/rules/phases.js";
import { policyErrors, policyPatch } from "../../console/rules/policy.js";

const POLICY = {
  only_while_seats_last: true,
  max_per_source: 10,
  max_per_source_after_draw: 100,
  return_within_s: 600,
  waitlist_enter_within_s: 1_800,
};
const MINUTE_MS = 60_000;
const OPENS_AT_MS = Date.parse("2026-03-01T11:00:00Z");
const minutesAfterOpening = (/** @type {number} */ minutes) =>
  new Date(OPENS_AT_MS + minutes * MINUTE_MS).toISOString();

test("disabling a policy rule also disables the rules that depend on it, and no others", () => {
  const current = { ...blankDraft("key", "UTC", POLICY).policy, join: "claim", groups: ["fans"] };
  assert.deepEqual(policyPatch(current, { capacity: 7, groups: ["fans"] }), { capacity: 7 });
  assert.deepEqual(policyPatch(current, { join: "anyone" }), { join: "anyone", groups: [] });
  assert.deepEqual(policyPatch(current, { max_per_source: null }), {
    max_per_source: null,
    max_per_source_after_draw: null,
  });
  assert.deepEqual(policyPatch(current, { only_while_seats_last: false, return_within_s: 60 }), {
    only_while_seats_last: false,
    return_within_s: null,
    waitlist_enter_within_s: null,
  });
  assert.deepEqual(
    [100, 101].map((limit) => policyErrors({ ...current, max_per_source: limit }).length),
    [0, 1],
  );

  const time = { local: "2026-03-01T20:00" };
  const draft = {
    ...blankDraft("key", "UTC", POLICY),
    opens: time,
    closes: time,
    policy: { ...current, join: "anyone" },
  };
  assert.deepEqual(
    Object.entries(requestBody(draft).policy).find(([name]) => name === "groups"),
    ["groups", []],
  );
});

test("sales phases keep their exact times, are sent in order, and report validation errors", () => {
  const zone = "Europe/Berlin";
  // Both instants are 02:30 in Berlin, because daylight saving time ends between them.
  const stored = ["2026-10-25T00:30:00.000Z", "2026-10-25T01:30:20.000Z"].map((startsAt) => ({
    starts_at: startsAt,
    join: "claim",
    groups: ["fans"],
    max_seats: null,
  }));
  const [first, second] = editablePhases(stored, zone);
  assert.deepEqual(phasesOf([second, first], zone), stored);
  assert.deepEqual(phasesOf([{ ...second, starts: { local: "2026-10-25T12:00" }, join: "anyone" }], zone), [
    { starts_at: "2026-10-25T11:00:00.000Z", join: "anyone", groups: [], max_seats: null },
  ]);

  const phaseAt = (/** @type {string} */ local) => ({ ...first, starts: { local } });
  const phaseInputs = [
    first,
    first,
    phaseAt(""),
    phaseAt("2026-01-01T10:00"),
    phaseAt("2027-01-01T10:00"),
    { ...second, maxSeats: 0 },
  ];
  assert.deepEqual(
    phaseErrors(phaseInputs, zone, OPENS_AT_MS, Date.parse("2026-12-01T00:00Z")),
    [
      "2: another phase starts at the same time",
      "3: it needs a start time",
      "4: its start has passed",
      "5: it must start before the sale ends",
      "6: the seat limit must be from 1 to 100",
    ].map((text) => `Later phase ${text}`),
  );
});

test("an external id is a duplicate if the draft repeats it or another active showing uses it", () => {
  const showing = (/** @type {string} */ name, /** @type {string | null} */ id, cancelled = false) => ({
    showing: name,
    title: name,
    starts_at: minutesAfterOpening(0),
    external_id: id,
    cancelled,
  });
  const published = [
    { opening: "gala", showings: [showing("early", "x"), showing("off", "y", true), showing("plain", null)] },
  ];
  assert.deepEqual(duplicatesIn("new", [showing("a", "y"), showing("b", null), showing("c", null)], published), []);
  assert.deepEqual(duplicatesIn("new", [showing("a", "z"), showing("b", "z")], published), [
    "Several of these showings have the ID z.",
  ]);
  assert.match(duplicatesIn("new", [showing("early", "x")], published).join(), /x is already used in “gala”: early/);
  assert.deepEqual(
    ["early", "late"].map((name) => duplicatesIn("gala", [showing(name, "x")], published).length),
    [0, 1],
  );
});

test("the sell-out forecast uses net bookings, and is omitted while cancellations offset bookings", () => {
  /** Returns the forecast minutes until all 1,000 seats are sold.
   * @param {number[][]} counts The seats booked and cancelled in each minute. */
  function forecast(counts) {
    const minutes = counts.map(([booked, cancelled], index) => ({
      minute: minutesAfterOpening(index),
      booked,
      cancelled,
    }));
    const [booked, now] = [
      counts.reduce((sum, [added, removed]) => sum + added - removed, 0),
      OPENS_AT_MS + counts.length * MINUTE_MS,
    ];
    const { goneAt } = paceOf(
      minutes,
      { booked, free: 1_000 - booked, held: 0 },
      { state: "open", opens_at: minutesAfterOpening(0), closes_at: minutesAfterOpening(30 * 1_440) },
      now,
    );
    return goneAt && Math.round((goneAt - now) / MINUTE_MS);
  }
  const repeat = (/** @type {number} */ length, /** @type {number[]} */ counts) => Array.from({ length }, () => counts);
  assert.equal(forecast(repeat(4, [100, 0])), 6);
  assert.equal(forecast(repeat(4, [100, 20])), 9);
  assert.equal(forecast([[500, 0], ...repeat(10, [10, 0])]), 40, "the forecast must ignore the initial rush");
  assert.equal(forecast([...repeat(4, [150, 0]), ...repeat(2, [100, 98])]), null);
  assert.equal(forecast([[500, 0], ...repeat(8, [100, 99]), ...repeat(2, [1, 0])]), null);
});

test("a chart's time axis fits its data, and a distant forecast takes at most half of the width", () => {
  const points = [
    [1_000, 0],
    [1_100, 40],
  ];
  assert.deepEqual(scaleSeries(points), {
    past: [
      [0, 0],
      [100, 40],
    ],
    ahead: [],
  });
  assert.deepEqual(scaleSeries(points, [1_125, 50]), {
    past: [
      [0, 0],
      [80, 40],
    ],
    ahead: [
      [80, 40],
      [100, 50],
    ],
  });
  assert.deepEqual(scaleSeries(points, [11_100, 140]), {
    past: [
      [0, 0],
      [50, 40],
    ],
    ahead: [
      [50, 40],
      [100, 41],
    ],
  });
  assert.deepEqual(scaleSeries([[1_000, 5]]).past, [[0, 5]]);
});
