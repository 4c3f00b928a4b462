// @ts-check
// Unit tests of the visitor pages' logic: price options, seat names, and the choice of screen ("scene").

import assert from "node:assert/strict";
import { test } from "node:test";
import en from "../../languages/en.js";
import { total } from "../../seats/choice.js";
import { Fares } from "../../seats/fares.js";
import { Hall } from "../../seats/hall.js";
import { seatList } from "../../seats/seat-names.js";
import { fitLabels } from "../../seats/section-map.js";
import { period } from "../../seats/showings.js";
import { Refusal } from "../../waiting-room/refusal.js";
import { scene } from "../../waiting-room/scene.js";
import { krw } from "../support/fixtures.mjs";

test("a showing overrides individual prices of its plan, but replaces the whole ticket type list", () => {
  const plan = {
    category_prices: { Prime: krw(27), Side: krw(15) },
    seat_prices: { G1: krw(5) },
    ticket_types: [{ name: "Adult" }, { name: "Youth", category_prices: { Prime: krw(20) } }],
  };
  const showing = {
    category_prices: { Prime: krw(30) },
    ticket_types: [{ name: "Guest" }, { name: "Senior", category_prices: { Side: krw(9) } }],
  };
  const offerLabels = (/** @type {Fares} */ fares, /** @type {string} */ seat, /** @type {string} */ category) =>
    fares.offers(seat, category).map(({ type, price }) => `${type} ${price?.amount}`);
  assert.deepEqual(offerLabels(new Fares(plan), "G7", "Prime"), ["Adult 27", "Youth 20"]);
  assert.deepEqual(offerLabels(new Fares(plan), "G1", "Prime"), ["Adult 5", "Youth 5"]);
  assert.deepEqual(offerLabels(new Fares(plan), "G1", "Side"), ["Adult 5"]);
  assert.deepEqual(offerLabels(new Fares(plan), "G7", "constructor"), ["Adult undefined"]);
  assert.deepEqual(offerLabels(new Fares(plan, showing), "G7", "Prime"), ["Guest 30"]);
  assert.deepEqual(offerLabels(new Fares(plan, showing), "G7", "Side"), ["Guest 15", "Senior 9"]);
  assert.deepEqual(offerLabels(new Fares(plan, { seat_prices: { G1: krw(0) }, ticket_types: [] }), "G1", "Prime"), [
    "Adult 0",
    "Youth 0",
  ]);
});

test("a seat without a category has no price, and an unnumbered seat is not labelled with its UUID", () => {
  const seats = [
    { seat_guid: "a", seat_number: "10", category: "Prime" },
    { seat_guid: "b", seat_number: "11", category: "" },
    { seat_guid: "0b0e7a0c-1111-4222-8333-444444444444", category: "Prime" },
  ];
  const seating = {
    name: "Hall",
    categories: [{ name: "Prime" }],
    zones: [{ name: "", rows: [{ row_number: "K", seats }] }],
  };
  const hall = new Hall({
    seating,
    front: null,
    details: { kinds: {}, blocked: {}, category_prices: { Prime: krw(27) } },
  });
  assert.deepEqual([hall.seats[1].price, total(hall.seats)], [null, [krw(54)]]);
  assert.deepEqual(
    [seatList("en", hall.seats), seatList("ko", hall.seats.slice(0, 2))],
    ["K10, K11, and K3", "K열 10, 11번"],
  );
});

test("a showing's time includes weekday and end, and omits the zone only if venue and device share it", () => {
  process.env.TZ = "Asia/Seoul";
  const showing = {
    showing: "s",
    title: "",
    plan: "",
    starts_at: "2035-12-24T10:00:00Z",
    ends_at: "2035-12-24T12:10:00Z",
  };
  assert.equal(period("ko", { ...showing, time_zone: "Asia/Seoul" }), "2035.12.24(월) 19:00–21:10");
  assert.equal(period("ko", showing), "2035.12.24(월) 19:00–21:10 (GMT+9)");
  assert.match(
    period("en", { ...showing, time_zone: "Europe/Berlin" }),
    /^Mon, Dec 24, 2035, 11:00.AM–1:10.PM \(GMT\+1\)$/,
  );
});

const timestampAtHour = (/** @type {number} */ hour) => new Date(hour * 3_600_000).toISOString();
/** @returns {any} */
const sceneFor = (/** @type {object} */ model) =>
  scene(
    {
      status: { state: "open", title: "Film", closes_at: timestampAtHour(2), serving_number: 0, rules: {} },
      served: 0,
      mayRejoin: true,
      ...model,
    },
    en.page,
    "en",
    0,
  );

test("the screen shows the booking after a queue ticket ends, and a cancellation instead of the queue", () => {
  for (const state of ["done", "left", "spent"]) {
    const ticket = { state };
    assert.equal(sceneFor({ ticket, awaitsPayment: true }).name, "paying", state);
    assert.deepEqual(
      [sceneFor({ ticket, booked: true }).name, sceneFor({ ticket, booked: true }).action],
      ["done", undefined],
      state,
    );
    assert.equal(sceneFor({ ticket, cancelled: true }).action.does, "again", state);
    assert.equal(sceneFor({ ticket, cancelled: true, isCalledOff: true }).action, null, state);
  }
  for (const state of [null, "lobby", "waiting", "away", "admitted", "inside", "left"]) {
    assert.equal(
      sceneFor({ ticket: state && { state }, isCalledOff: true }).headline,
      "This event is cancelled",
      String(state),
    );
  }
});

test("the wait estimate respects the closing time, and the seat chance ignores an unavailable showing", () => {
  const waitingScene = (/** @type {number} */ expectedHours, overrides = {}) =>
    sceneFor({
      ticket: {
        state: "waiting",
        number: 9,
        position: 9,
        ahead: 8,
        chance: 1,
        eta: {
          early: timestampAtHour(expectedHours / 2),
          expected: timestampAtHour(expectedHours),
          late: timestampAtHour(expectedHours * 3),
        },
      },
      ...overrides,
    });
  assert.equal(waitingScene(0.5).label, "In about 30 minutes · 15 minutes to 2 hours");
  assert.equal(waitingScene(1).label, "In about 60 minutes");
  assert.match(waitingScene(17).label, /^Sales end on .*, probably before your turn/);
  assert.deepEqual(waitingScene(1, { hasOtherShowings: true }).facts[0], ["A seat left in any showing", "almost sure"]);
  assert.doesNotMatch(String(waitingScene(1, { isShowingGone: true }).facts), /almost sure/);
});

const offeredActions = (/** @type {object} */ model) =>
  [sceneFor(model).action?.does, sceneFor(model).second?.does].filter(Boolean).join(" ");

test("after a refused join, the page offers only the actions that can succeed", () => {
  assert.equal(offeredActions({ refused: "source-limit", canSignIn: true, mayDefer: true }), "signIn defer");
  assert.equal(offeredActions({ refused: "source-limit" }), "join");
  assert.equal(offeredActions({ refused: "source-blocked" }), "");
  assert.doesNotMatch(sceneFor({ refused: "source-blocked" }).text, /sign in/);
  for (const refused of ["source-blocked", "not-in-group", "claim-needed"])
    assert.equal(offeredActions({ refused, canSignIn: true }), "signIn", refused);
  assert.equal(offeredActions({ refused: "claim-refused", canSignIn: true }), "signIn join", "guests may buy here");
  assert.equal(offeredActions({ refused: "already-served", canSignIn: true }), "");
});

test("a buyer whom the server would take can rejoin, with a new claim if signed in, but not after a member's removal", () => {
  const customer = {
    status: { state: "open", title: "Film", rules: { rejoin: true } },
    ticket: { state: "done" },
    booked: true,
  };
  const member = { ...customer, wasSignedIn: true, canSignIn: true };
  assert.deepEqual(
    [
      customer,
      { ...customer, mayRejoin: false },
      member,
      { ...member, hasClaim: true },
      { ...member, canSignIn: false },
    ].map(offeredActions),
    ["again", "", "signIn", "again", ""],
  );
  const removed = { ...member, removedFor: "Resale" };
  assert.deepEqual([sceneFor(removed).name, offeredActions(removed)], ["done", ""]);
  assert.match(sceneFor(removed).text, /does not cancel a booking. Reason: Resale$/);
  assert.equal(offeredActions({ ...member, ticket: { state: "spent" }, booked: false, removedFor: "Resale" }), "");
});

test("a presale refusal is cleared when the next phase starts, but not if the phase is postponed", () => {
  const refusal = new Refusal({ remember() {}, recall: () => null, forget() {} }, () => assert.fail("must not join"));
  const refusalAt = (/** @type {number} */ nowHour, /** @type {number} */ nextPhaseHour) => {
    refusal.follow({
      state: "open",
      server_time: timestampAtHour(nowHour),
      rules: { next_phase_at: timestampAtHour(nextPhaseHour) },
    });
    return refusal.kind;
  };
  refusalAt(0, 1);
  refusal.note({ kind: "not-in-group", document: { retry_at: timestampAtHour(1) } });
  assert.deepEqual([refusalAt(0.5, 2), refusalAt(2, 2), refusalAt(2, 5)], ["not-in-group", "not-in-group", null]);
});

test("a section's label shows only the lines that fit, and labels do not overlap", () => {
  const lines = ["A1", "₩132,000", "498 left"];
  const areas = [
    [0, 80, 40],
    [100, 80, 28],
    [200, 30, 40],
    [300, 8, 8],
    [308, 8, 8],
  ].map(([x, width, height]) => ({ x, y: 0, width, height }));
  assert.deepEqual(
    fitLabels(areas.map((area) => ({ area, lines }))).map(({ length }) => length),
    [3, 2, 1, 1, 0],
  );
});
