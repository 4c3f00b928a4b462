// @ts-check
// Tests the SDK's seats store against a real usher.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { createSeats } from "../../../client/browser.js";
import { HoldSchedule } from "../../seats/hold-schedule.js";
import { SAFE_DEADLINE_S, hallsWithTicketTypes, inHours, joinAndHold, krw, pollOpening } from "../support/index.mjs";
import { enterSeatWindow, interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

/** @import { Place, SeatsState, Showing } from "../../../client/browser.js" */

const service = await startService();

const newSale = async (policy = {}) => ({
  baseUrl: service.base,
  opening: await service.schedule({ opensInS: 0, policy, halls: hallsWithTicketTypes() }),
});
/** @param {SeatsState} state @param {string} id */
const seatIn = ({ seats }, id) => seats.find((seat) => seat.id === id);
/** @param {{places: Place[]}} holdOrBooking */
const seatIds = ({ places }) => places.map(({ seat }) => seat);

test("a seat has its label, position and the showing's price for each ticket type", async (t) => {
  const sale = await newSale();
  const { seats } = await enterSeatWindow(t, sale);
  assert.deepEqual(seatIn(seats.getSnapshot(), "G7"), {
    id: "G7",
    label: "G7",
    zone: "Floor",
    row: "G",
    number: "7",
    x: 200,
    y: 225,
    category: "Prime",
    kind: null,
    state: "free",
    isMine: false,
    price: krw(27_000),
    fares: [
      { type: "Adult", price: krw(27_000) },
      { type: "Youth", price: krw(20_000) },
    ],
    canHold: true,
    obstacle: null,
  });
  const prices = { category_prices: { Prime: krw(30_000) } };
  await service.operate("PATCH", `${sale.opening}/showings/evening`, { prices });
  await stateWhere(seats, (state) => seatIn(state, "G7")?.fares[0].price?.amount === 30_000);

  seats.select("late");
  assert.equal((await stateWhere(seats, ({ hall }) => hall)).seats.length, 24);
  assert.throws(() => seats.select("typo"), /No showing typo/);
});

test("each seat says why this visitor cannot hold it", async (t) => {
  const sale = await newSale({ max_seats: 2 });
  await joinAndHold(service, sale.opening, ["G1"]);
  const outside = createSeats(openQueue(t, sale));
  assert.equal(seatIn(await stateWhere(outside, ({ hall }) => hall), "G7")?.obstacle, "not-inside");

  const { seats } = await enterSeatWindow(t, sale);
  const state = await stateWhere(seats, (latest) => seatIn(latest, "G1")?.state === "held");
  const [house, broken] = ["A3", "A18"];
  const obstacles = ["G1", house, broken, "G7"].map((id) => seatIn(state, id)?.obstacle);
  assert.deepEqual(obstacles, ["taken", "blocked", "blocked", null]);
  await seats.hold({ seats: ["G8", "G9"] });
  assert.equal(seatIn(seats.getSnapshot(), "G7")?.obstacle, "seat-limit");
  await service.operate("PATCH", `${sale.opening}/showings/evening`, { cancelled: true });
  await stateWhere(seats, (latest) => seatIn(latest, "G7")?.obstacle === "sale-over" && latest.holds.length === 0);
});

test("a wheelchair space needs a wheelchair user only while the policy reserves it", async (t) => {
  const sale = await newSale({ wheelchair_until_s: 3_600 });
  const { seats } = await enterSeatWindow(t, sale);
  assert.equal(seatIn(seats.getSnapshot(), "L1")?.obstacle, "wheelchair");
  await assert.rejects(seats.hold({ seats: ["L1"] }), { kind: "place-rule" });
  await seats.release((await seats.hold({ seats: ["L1"], wheelchair: true })).id);
  // The showing starts in 24 hours.
  await service.operate("PATCH", `${sale.opening}/policy`, { wheelchair_until_s: 25 * 3_600 });
  await stateWhere(seats, (state) => seatIn(state, "L1")?.canHold);
});

test("holding a taken seat fails with an alternative, and the snapshot replaces only that seat", async (t) => {
  const sale = await newSale();
  const { seats } = await enterSeatWindow(t, sale);
  const before = seats.getSnapshot();
  await joinAndHold(service, sale.opening, ["G7"]);
  await assert.rejects(seats.hold({ seats: ["G7", "G8"] }), { kind: "seats-taken" });
  const after = seats.getSnapshot();
  assert.equal(after.error?.problem.alternative?.length, 2);
  const changed = after.seats.filter((seat, index) => seat !== before.seats[index]);
  assert.deepEqual([changed.map(({ id }) => id), after.holds], [["G7"], []]);
});

test("a hold can be swapped, extended and released, and survives a reload in between", async (t) => {
  const sale = await newSale();
  const first = await enterSeatWindow(t, sale);
  const { id, expiresAt } = await first.seats.hold({ best: { count: 2 } });
  const swapped = await first.seats.swap(id, { seats: ["C5"], ticket_types: { C5: "Youth" } });
  assert.deepEqual(swapped.places[0].price, krw(20_000));
  first.queue.close();

  const seats = createSeats(openQueue(t, sale));
  const reloaded = await stateWhere(seats, ({ holds, hall }) => hall && holds.length > 0);
  assert.deepEqual([reloaded.holds, reloaded.seatsAllowed, seatIn(reloaded, "C5")?.isMine], [[swapped], 3, true]);
  assert.ok((await seats.extend(id)).expiresAt > expiresAt);
  await assert.rejects(seats.extend(id), { kind: "no-more-extensions" });
  await seats.release(id);
  assert.deepEqual(seats.getSnapshot().holds, []);
  await stateWhere(seats, (state) => seatIn(state, "C5")?.canHold);
  await assert.rejects(seats.extend(id), { kind: "unknown-hold" });
});

test("a hold that succeeded but whose response was lost appears once usher responds again", async (t) => {
  const sale = await newSale();
  const { seats } = await enterSeatWindow(t, { ...sale, retryForMs: 0 });
  const lossy = interceptFetch(t, async (request, send) => {
    const response = await send();
    if (/^PUT .*\/holds\//.test(request)) throw new TypeError("fetch failed");
    return response;
  });
  await assert.rejects(seats.hold({ seats: ["G7"] }), { kind: "no-response" });
  lossy.restore();
  const { holds } = await stateWhere(seats, (state) => state.holds.length > 0);
  assert.deepEqual(holds.map(seatIds), [["G7"]]);
  assert.equal((await pollOpening(service, sale.opening, "/holds")).total, 1);
});

test("a hold leaves the list when it expires, and when the visitor leaves", async (t) => {
  const sale = await newSale({ hold_for_s: 5 });
  const { queue, seats } = await enterSeatWindow(t, sale);
  await seats.hold({ seats: ["G7"] });
  await stateWhere(seats, ({ holds }) => holds.length === 0);
  await service.operate("PATCH", `${sale.opening}/policy`, { hold_for_s: 300 });
  await seats.hold({ seats: ["G8"] });
  await queue.leave();
  await stateWhere(seats, ({ holds }) => holds.length === 0);
});

test("a payment gets a new id only with `isRetry`, and the shop's confirmation books the hold", async (t) => {
  const sale = await newSale({ payment: "merchant" });
  const { queue, seats } = await enterSeatWindow(t, sale);
  const { id } = await seats.hold({ seats: ["G7"] });
  const { payment } = await seats.startPayment(id);
  assert.equal((await seats.startPayment(id)).payment, payment);
  assert.notEqual((await seats.startPayment(id, { isRetry: true })).payment, payment);
  await assert.rejects(seats.swap(id, { seats: ["G8"] }), { kind: "payment-under-way" });
  await service.settle(sale.opening, id);
  const { holds, bookings } = await stateWhere(seats, (state) => state.bookings[0]?.code);
  assert.deepEqual([holds, bookings.map(seatIds)], [[], [["G7"]]]);
  await phaseIs(queue, "done");
});

test("a booking is shown from the device while usher is unreachable, and can be cancelled afterwards", async (t) => {
  const sale = await newSale({ cancel_until_s: 0 });
  const first = await enterSeatWindow(t, sale);
  await first.seats.confirm((await first.seats.hold({ seats: ["G7"] })).id);
  const [booking] = (await stateWhere(first.seats, ({ bookings }) => bookings[0]?.code)).bookings;
  first.queue.close();

  const offline = interceptFetch(t, () => Promise.reject(new TypeError("fetch failed")));
  const seats = createSeats(openQueue(t, sale));
  const { bookings } = await stateWhere(seats, (state) => state.bookings.length > 0);
  assert.deepEqual(bookings, [{ ...booking, isSavedCopy: true }]);
  offline.restore();
  await stateWhere(seats, (state) => !state.bookings[0].isSavedCopy);
  const { state, code } = await seats.cancel(booking.id);
  assert.deepEqual([state, code], ["cancelled", null]);
});

test("a booking that the box office has exchanged names the new one, and has no code", async (t) => {
  const sale = await newSale();
  const first = await enterSeatWindow(t, sale);
  const { id, exchangedFor } = await first.seats.confirm((await first.seats.hold({ seats: ["G7"] })).id);
  assert.equal(exchangedFor, null);
  first.queue.close();

  const replacement = randomUUID();
  await service.operate("PUT", `${sale.opening}/bookings/${id}/exchanges/${replacement}`, { keep: ["G7"] });

  const seats = createSeats(openQueue(t, sale));
  const [booking] = (await stateWhere(seats, ({ bookings }) => bookings[0]?.state === "cancelled")).bookings;
  assert.deepEqual([booking.exchangedFor?.booking, booking.code], [replacement, null]);
  assert.equal(booking.exchangedFor?.showingDetails?.showing, booking.showing);
});

test("the first command after a reload waits until the showings have loaded", async (t) => {
  const sale = await newSale();
  (await enterSeatWindow(t, sale)).queue.close();
  const hold = await createSeats(openQueue(t, sale)).hold({ best: { count: 1 } });
  assert.equal(hold.showing, "evening");
});

test("a hold that ends during its payment is reported as lost, until the next hold", async (t) => {
  const sale = await newSale({ payment: "merchant" });
  const { seats } = await enterSeatWindow(t, sale);
  const { id } = await seats.hold({ seats: ["G7"] });
  await seats.startPayment(id);
  await service.operate("PATCH", `${sale.opening}/showings/evening`, { cancelled: true });
  const { lostHold } = await stateWhere(seats, (state) => state.lostHold);
  assert.deepEqual([lostHold?.wasPaying, lostHold?.places[0].seat], [true, "G7"]);
  await seats.release((await seats.hold({ showing: "late", best: { count: 1 } })).id);
  assert.equal(seats.getSnapshot().lostHold, null);
});

test("a refused hold's error is cleared by selecting another showing, and by a command of the queue", async (t) => {
  const sale = await newSale();
  await joinAndHold(service, sale.opening, ["G7"]);
  const { queue, seats } = await enterSeatWindow(t, sale);
  for (const moveOn of [() => queue.enter(), () => seats.select("late")]) {
    await assert.rejects(seats.hold({ seats: ["G7"] }), { kind: "seats-taken" });
    assert.equal(seats.getSnapshot().error?.kind, "seats-taken");
    await moveOn();
    assert.equal(seats.getSnapshot().error, null);
  }
});

for (const isReloaded of [false, true]) {
  test(`a late payment replaces the lost hold ${isReloaded ? "after a reload" : "before the next review"}`, async (t) => {
    const sale = await newSale({ payment: "merchant", hold_for_s: SAFE_DEADLINE_S, max_extensions: 0 });
    const first = await enterSeatWindow(t, sale);
    const { id } = await first.seats.hold({ seats: ["G7"] });
    await first.seats.startPayment(id);
    await stateWhere(first.seats, ({ lostHold }) => lostHold?.wasPaying);
    if (isReloaded) first.queue.close();
    t.mock.method(HoldSchedule.prototype, "isReviewDue", () => false);
    await service.settle(sale.opening, id);
    const seats = isReloaded ? createSeats(openQueue(t, sale)) : first.seats;
    assert.equal((await stateWhere(seats, ({ bookings }) => bookings.length > 0)).lostHold, null);
  });
}

test("a booking lists each change with the value that this device last saw, also after a reload", async (t) => {
  const halls = hallsWithTicketTypes();
  halls.plans.annex = { ...halls.plans.large, name: "Annex" };
  halls.plans.large.name = "Main";
  halls.details.annex = halls.details.large;
  const sale = { baseUrl: service.base, opening: await service.schedule({ opensInS: 0, halls }) };
  const change = (/** @type {object} */ fields) => service.operate("PATCH", `${sale.opening}/showings/evening`, fields);
  await change({ title: "Night Ferry", venue: "Lumen" });
  const first = await enterSeatWindow(t, sale);
  const { starts_at } = /** @type {Showing} */ ((await stateWhere(first.seats, (s) => s.showing?.venue)).showing);
  const hold = await first.seats.hold({ seats: ["C4"] });
  await first.seats.swap(hold.id, { seats: ["C5"] });
  const booking = await first.seats.confirm(hold.id);
  assert.deepEqual(booking.changes, [], "the visitor's own swap is no change");
  /** @param {SeatsState} state @returns {Record<string, any>} */
  const previous = ({ bookings }) => Object.fromEntries(bookings[0]?.changes.map((c) => [c.kind, c.previous]) ?? []);

  await change({ title: "Summer Orchard" });
  await stateWhere(first.seats, (state) => previous(state).film?.title === "Night Ferry");
  first.queue.close();
  await change({ title: "Never seen" });
  await change({ title: "Night Ferry", venue: "Star", starts_at: inHours(30) });
  await service.operate("PATCH", `${sale.opening}/bookings/${booking.id}`, { seats: ["C6"] });
  await change({ plan: "annex" });

  const seats = createSeats(openQueue(t, sale));
  const {
    film,
    time,
    venue,
    hall,
    seats: places,
  } = previous(await stateWhere(seats, (state) => previous(state).hall && previous(state).seats));
  assert.deepEqual(
    [film.title, time.starts_at, venue, hall, seatIds({ places })],
    ["Summer Orchard", starts_at, "Lumen", "Main", ["C5"]],
  );
});
