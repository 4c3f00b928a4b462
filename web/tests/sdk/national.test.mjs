// @ts-check
// Tests the SDK in a sale at several venues, and its last moment to hold.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeats } from "../../../client/browser.js";
import { Session } from "../../shared/session.js";
import { HOUR_S } from "../support/index.mjs";
import { addShowing, fanWaitingForRiverside, nationalSale, releaseInJeju } from "../visitors/national-sale.mjs";
import { enterSeatWindow, interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

const service = await startService();
const baseUrl = service.base;

test("a party waits for a venue through a reload without heartbeats, and holds the seats of its call", async (t) => {
  const { opening } = await nationalSale(service);
  await fanWaitingForRiverside(service, opening, 4);
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await assert.rejects(queue.waitForVenue({ venue: "Riversdie" }), { kind: "invalid" });
  await queue.waitForVenue({ venue: "river side", seats: 2, wheelchair: true });
  const awaited = { venue: "Riverside", hall: null, seats: 2, wheelchair: true, ahead: 1 };
  assert.deepEqual(queue.getSnapshot().awaitedVenue, awaited);
  queue.close();

  const requests = interceptFetch(t, (_, send) => send());
  await releaseInJeju(service, opening);
  const reloaded = openQueue(t, { baseUrl, opening });
  const seats = createSeats(reloaded);
  assert.deepEqual((await phaseIs(reloaded, "away")).awaitedVenue, awaited);
  assert.ok(!requests.calls.some(({ arguments: [url] }) => String(url).endsWith("/presence")));

  await addShowing(service, opening, "extra");
  const { phase, awaitedVenue, call } = await stateWhere(reloaded, (state) => state.call);
  assert.deepEqual([phase, awaitedVenue, call], ["admitted", null, { showing: "extra", seats: 2 }]);

  await reloaded.enter();
  await seats.hold({ showing: "extra", seats: ["A2", "A3"], wheelchair: true });
  await stateWhere(reloaded, (state) => state.call === null);
});

test("a wait that this device has not stored is found, whatever 0.9.0 has left in its storage", async (t) => {
  const { opening } = await nationalSale(service);
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await queue.waitForVenue({ venue: "Riverside" });
  const { ticket } = queue.getSnapshot();
  queue.close();

  const storage = new Session(opening);
  storage.forget("venue-wait");
  storage.remember("awaited", { ticket, venue: "Jeju", hall: null, phase: "watching", seen: 0, silentFrom: 0 });
  const { awaitedVenue } = await phaseIs(openQueue(t, { baseUrl, opening }), "away");
  assert.equal(awaitedVenue?.venue, "Riverside");
});

test("waiting states the venue, and so does an entry that names one or follows a wait", async (t) => {
  const { opening, booking } = await nationalSale(service);
  const requests = interceptFetch(t, (_, send) => send());
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await queue.enter({ venue: "별빛 호수" });
  await queue.waitForVenue({ venue: "Riverside" });
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await phaseIs(queue, "admitted");
  await queue.enter();

  const stated = requests.calls.flatMap(({ arguments: [url] }) => String(url).match(/\/(?:entry|admission).*/) ?? []);
  assert.deepEqual(stated.map(decodeURIComponent), [
    "/entry",
    "/entry?venue=별빛 호수",
    "/admission?away=true&venue=Riverside&seats=1&wheelchair=false",
    "/entry?venue=Riverside",
  ]);
});

test("a visitor who declines a call goes on waiting, and gets a turn once she stops", async (t) => {
  const { opening, booking } = await nationalSale(service, { capacity: 10_000 });
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await queue.waitForVenue({ venue: "Riverside", hall: "Hall 1" });
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await phaseIs(queue, "admitted");

  await queue.decline();
  assert.equal((await phaseIs(queue, "away")).awaitedVenue?.venue, "Riverside");

  await queue.resume();
  const { awaitedVenue, hasDeclined } = queue.getSnapshot();
  assert.deepEqual([awaitedVenue, hasDeclined], [null, false]);
  assert.equal((await phaseIs(queue, "admitted")).call, null);
});

test("a response without a wait leaves the visitor in the queue, having declined", async (t) => {
  const { opening } = await nationalSale(service, { capacity: 10_000 });
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });

  await queue.waitForVenue({ venue: "Nowhere" });
  const { phase, hasDeclined, awaitedVenue } = queue.getSnapshot();
  assert.deepEqual([phase, hasDeclined, awaitedVenue], ["waiting", true, null]);

  await releaseInJeju(service, opening);
  await phaseIs(queue, "admitted");
});

test("the seats store counts the seats that are set aside for others, whose hold is refused", async (t) => {
  const { opening } = await nationalSale(service, { wheelchair_until_s: 100 * HOUR_S }, ["A1", "A2", "A3"]);
  await fanWaitingForRiverside(service, opening, 3);
  const { seats } = await enterSeatWindow(t, { baseUrl, opening });
  await addShowing(service, opening, "extra");
  await stateWhere(seats, ({ showings }) => showings.some(({ showing }) => showing === "extra"));

  seats.select("extra");
  const state = await stateWhere(seats, ({ hall, setAside }) => hall && setAside === 3);
  assert.deepEqual(new Set(state.seats.map(({ obstacle }) => obstacle)), new Set(["set-aside"]));
  await assert.rejects(seats.hold({ seats: ["A1"] }), { kind: "visitors-first" });
});

test("a hold postpones the deadline to leave, but not the last moment to hold", async (t) => {
  const opening = await service.schedule({ opensInS: 0, policy: { hold_for_s: HOUR_S } });
  const { queue, seats } = await enterSeatWindow(t, { baseUrl, opening });
  const { deadline } = queue.getSnapshot();

  await seats.release((await seats.hold({ best: { count: 1 } })).id);
  await queue.enter();
  assert.notEqual(queue.getSnapshot().deadline, deadline);
  assert.equal(seats.getSnapshot().holdBy, deadline);
});
