// @ts-check
// Tests the SDK in a sale at several venues, and its last moment to hold.

import assert from "node:assert/strict";
import { test } from "node:test";
import { HOUR_S, pollOpening } from "../support/index.mjs";
import { nationalSale, releaseInJeju, sellAtCounter, showingAt } from "../visitors/national-sale.mjs";
import { enterSeatWindow, interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

const service = await startService();
const baseUrl = service.base;

test("a visitor waits for a venue through a reload and other venues' releases, until it has a seat", async (t) => {
  const { opening, booking } = await nationalSale(service);
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await assert.rejects(queue.waitForVenue({ venue: "Riversdie" }), { kind: "invalid" });
  await queue.waitForVenue({ venue: "river side", hall: "Hall 1" });
  assert.deepEqual(queue.getSnapshot().awaitedVenue, { venue: "river side", hall: null });
  queue.close();

  const requests = interceptFetch(t, (_, send) => send());
  const countOf = (/** @type {string} */ part) =>
    requests.calls.filter(({ arguments: [url] }) => String(url).includes(part)).length;
  await releaseInJeju(service, opening);
  const reloaded = openQueue(t, { baseUrl, opening });
  await stateWhere(reloaded, ({ phase }) => phase === "away" && countOf("/venues") >= 2);
  assert.equal(countOf("/presence"), 0);

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  const { number, awaitedVenue } = await phaseIs(reloaded, "admitted");
  assert.deepEqual([number, awaitedVenue], [1, null]);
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
    "/admission?away=true&venue=Riverside",
    "/entry?venue=Riverside",
  ]);
});

test("only her own hall is watched if the venue's other halls have seats, and she can resume at any time", async (t) => {
  const { opening } = await nationalSale(service);
  const { showing, ...otherHall } = { ...showingAt("other-hall", "Riverside", 50), plan: "small" };
  await service.operate("PUT", `${opening}/showings/${showing}`, otherHall);
  const booking = await sellAtCounter(service, opening, showing, ["A1"]);
  await pollOpening(service, opening, "/venues?venue=Riverside", ({ venues }) => venues[0].available === 23);
  const { hall } = await pollOpening(service, opening, "/showings/riverside");

  const { queue } = await enterSeatWindow(t, { baseUrl, opening });
  await queue.waitForVenue({ venue: "Riverside", hall });
  const { as_of: asOf } = await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await pollOpening(service, opening, `/venues?after=${asOf}`);

  const requests = interceptFetch(t, (_, send) => send());
  const polls = () => requests.calls.filter(({ arguments: [url] }) => String(url).includes("/venues")).length;
  const { phase, awaitedVenue } = await stateWhere(queue, () => polls() >= 2);
  assert.deepEqual([phase, awaitedVenue?.hall], ["away", hall]);

  await queue.resume();
  await phaseIs(queue, "admitted");
});

test("waiting for a venue is an ordinary decline if the sale has too few seats to be wide", async (t) => {
  const { opening } = await nationalSale(service, { capacity: 10_000 });
  const { queue } = await enterSeatWindow(t, { baseUrl, opening });

  await queue.waitForVenue({ venue: "Riverside" });
  const { phase, hasDeclined, awaitedVenue } = queue.getSnapshot();
  assert.deepEqual([phase, hasDeclined, awaitedVenue], ["waiting", true, null]);

  await releaseInJeju(service, opening);
  await phaseIs(queue, "admitted");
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
