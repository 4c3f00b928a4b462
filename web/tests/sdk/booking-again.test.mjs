// @ts-check
// Follows a regular through random histories of visits, cancellations, and reinstated and finished showings, and checks
// against a real usher that the SDK offers exactly what it accepts. The page decides with the same module.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { createSeats } from "../../../client/browser.js";
import { inHours, pollOpening, seededRandom, seeds, twoHalls, visitorClient, waitForState } from "../support/index.mjs";
import { interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

const VISIT_COUNT = 6;
const MAX_SEATS = 3;
const service = await startService();

/** `names` are the people who sign in on the device. */
const SALES = {
  "an anonymous visitor": { policy: {}, names: [] },
  "a member who may rejoin": { policy: { join: "claim", rejoin: true }, names: ["kim"] },
  "a member with one turn": { policy: { join: "claim" }, names: ["kim"] },
  "a visitor whose claim the opening ignores": { policy: {}, names: ["kim"] },
  "two members on one device": { policy: { join: "claim", rejoin: true }, names: ["kim", "lee"] },
};

/** @param {object} policy */
function schedule(policy) {
  const { plans, details } = twoHalls();
  const showings = Array.from({ length: VISIT_COUNT }, (_, index) => ({
    showing: `s${index}`,
    title: `Film ${index}`,
    // Later visits book earlier showings, so the order of the tickets is not that of their purchase.
    starts_at: inHours(100 - index),
    plan: "large",
  }));
  const rules = { max_seats: MAX_SEATS, cancel_until_s: 0, ...policy };
  return service.schedule({ opensInS: 0, policy: rules, halls: { plans, details, showings } });
}

/** Opens the page anew, and waits until it has everything up to the log position `asOf`.
 * @param {import("node:test").TestContext} t @param {string} opening @param {string} [asOf] */
async function reload(t, opening, asOf) {
  const { showings } = await pollOpening(service, opening, `/showings${asOf ? `?after=${asOf}` : ""}`);
  const queue = openQueue(t, { baseUrl: service.base, opening });
  const seats = createSeats(queue);
  await stateWhere(
    seats,
    (state) => JSON.stringify(state.showings) === JSON.stringify(showings) && !state.isLoadingHolds,
  );
  await stateWhere(queue, ({ phase }) => phase !== "loading");
  return { queue, seats };
}

/** Cancels a showing, and reinstates it once the store has seen the cancellation.
 * @param {import("../../../client/browser.js").Seats} seats @param {string} opening @param {string} showing */
async function cancelAndReinstate(seats, opening, showing) {
  const path = `${opening}/showings/${showing}`;
  await service.operate("PATCH", path, { cancelled: true });
  await stateWhere(seats, ({ showings }) => showings.some((each) => each.showing === showing && each.cancelled));
  return service.operate("PATCH", path, { cancelled: false });
}

/** Books `count` seats of the first showing as Kim.
 * @param {import("node:test").TestContext} t @param {string} opening @param {number} count */
async function bookAsMember(t, opening, count) {
  const { queue, seats } = await reload(t, opening);
  await queue.join({ claim: service.frontend.claim("kim") });
  await phaseIs(queue, "admitted");
  await queue.enter();
  const booking = await seats.confirm((await seats.hold({ showing: "s0", best: { count } })).id);
  await phaseIs(queue, "done");
  return { queue, seats, booking };
}

test("a member with one turn can join again after their showing is cancelled and reinstated", async (t) => {
  const opening = await schedule({ join: "claim", rejoin: false });
  const before = await bookAsMember(t, opening, 1);
  const { as_of: asOf } = await cancelAndReinstate(before.seats, opening, "s0");
  before.queue.close();
  const { queue, seats } = await reload(t, opening, asOf);
  assert.equal(seats.getSnapshot().canJoin, true);
  await queue.join({ claim: service.frontend.claim("kim") });
});

test("a member at the seat limit cannot join after a refusal or a reload, until they cancel", async (t) => {
  const opening = await schedule({ join: "claim", rejoin: true });
  const { queue, seats, booking } = await bookAsMember(t, opening, MAX_SEATS);
  await assert.rejects(queue.join({ claim: service.frontend.claim("kim") }), { kind: "already-served" });
  assert.equal(seats.getSnapshot().canJoin, false);
  assert.equal((await reload(t, opening)).seats.getSnapshot().canJoin, false);
  await seats.cancel(booking.id);
  assert.equal(seats.getSnapshot().canJoin, true);
});

test("a member who had their turn on another device cannot join after a refusal, until the rules change", async (t) => {
  const opening = await schedule({ join: "claim", rejoin: false });
  const { ticket, send } = visitorClient(service, opening);
  const hold = randomUUID();
  await send("PUT", `tickets/${ticket}`, { claim: service.frontend.claim("kim") });
  await waitForState(service, opening, `/tickets/${ticket}`, "admitted");
  await send("PUT", `tickets/${ticket}/entry`);
  await send("PUT", `holds/${hold}`, { showing: "s0", best: { count: 1 } });
  await send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" });
  await waitForState(service, opening, `/tickets/${ticket}`, "done");

  const { queue, seats } = await reload(t, opening);
  await assert.rejects(queue.join({ claim: service.frontend.claim("kim") }), { kind: "already-served" });
  assert.equal(seats.getSnapshot().canJoin, false);
  await service.operate("PATCH", `${opening}/policy`, { rejoin: true });
  await stateWhere(seats, ({ canJoin }) => canJoin);
});

for (const [who, { policy, names }] of Object.entries(SALES)) {
  for (const seed of seeds(2, 12)) {
    test(`the SDK offers ${who} exactly the visits and seats that usher accepts (seed ${seed})`, async (t) => {
      const opening = await schedule(policy);
      const { below, pick } = seededRandom(`${who} ${seed}`);
      const operate = (/** @type {string} */ method, /** @type {string} */ path, body = {}) =>
        service.operate(method, `${opening}/${path}`, body);
      let { queue, seats } = await reload(t, opening);
      let lastName = names[0];

      for (let visit = 0; visit < VISIT_COUNT; visit += 1) {
        const { canJoin, seatsAllowed: promised } = seats.getSnapshot();
        if (!canJoin) {
          const { ticket, send } = visitorClient(service, opening);
          const claim = service.frontend.claim(lastName);
          await assert.rejects(send("PUT", `tickets/${ticket}`, { claim }), /already-served/);
        }
        const name = canJoin ? pick(names) : lastName;
        // The SDK cannot know who signs in next, so only the server can refuse the other person.
        const isRefused = async () =>
          queue.join({ claim: name && service.frontend.claim(name) }).then(
            () => false,
            (error) => (assert.notEqual(name, lastName, error), true),
          );
        if (canJoin && (await isRefused())) return;
        if (canJoin) {
          await phaseIs(queue, "admitted");
          await queue.enter();
          const { seatsAllowed } = seats.getSnapshot();
          if (name === lastName) assert.equal(seatsAllowed, promised);
          lastName = name;
          const hold = (/** @type {number} */ count) => seats.hold({ showing: `s${visit}`, best: { count } });
          await assert.rejects(hold(seatsAllowed + 1), { kind: "too-many-seats" });
          await seats.release((await hold(seatsAllowed)).id);
          if (below(4) === 0) await queue.leave();
          else await seats.confirm((await hold(1 + below(seatsAllowed))).id);
        }

        const booking = pick(seats.getSnapshot().bookings.filter(({ state, isPast }) => state === "booked" && !isPast));
        const events = [
          () => seats.cancel(booking.id),
          () => operate("DELETE", `bookings/${booking.id}`),
          () => operate("DELETE", `bookings/${booking.id}/seats/${booking.places[0].seat}`),
          () => operate("PATCH", `showings/${booking.showing}`, { cancelled: true }),
          () => operate("PATCH", `showings/${booking.showing}`, { starts_at: inHours(-3), ends_at: inHours(-1) }),
          () => {},
          () => cancelAndReinstate(seats, opening, booking.showing),
        ];
        if (booking) await pick(events)();
        queue.close();
        const { as_of: asOf } = await operate("PUT", "message", { message: randomUUID() });
        await pollOpening(service, opening, `/bookings?after=${asOf}`);
        ({ queue, seats } = await reload(t, opening, asOf));

        const upcoming = seats
          .getSnapshot()
          .bookings.map((each) => each.state === "booked" && !each.isPast && each.showing);
        const expected = upcoming.filter(Boolean).sort().reverse();
        assert.deepEqual(upcoming.slice(0, expected.length), expected, "the next showing must come first");
      }
    });
  }
}

for (const hasSavedCode of [false, true]) {
  test(`a member who enters while their booking ${hasSavedCode ? "with" : "without"} a saved code is loading is offered exactly their remaining seats`, async (t) => {
    const opening = await schedule({ join: "claim", rejoin: true });
    let isViewSlow = false;
    interceptFetch(t, async (request, send) => {
      if (!hasSavedCode && request.endsWith("/code")) throw new TypeError("lost");
      if (isViewSlow && /^GET .*\/bookings\//.test(request)) await phaseIs(queue, "inside");
      return send();
    });

    const { queue, seats, booking } = await bookAsMember(t, opening, 2);
    if (hasSavedCode) await stateWhere(seats, ({ bookings }) => bookings[0].code);
    await queue.signIn({ claim: service.frontend.claim("lee") });
    const path = `/bookings/${booking.id}`;
    const { as_of: asOf } = await service.operate("DELETE", `${opening}${path}/seats/${booking.places[0].seat}`);
    await pollOpening(service, opening, `${path}?after=${asOf}`);

    isViewSlow = true;
    await queue.join({ claim: service.frontend.claim("kim") });
    await phaseIs(queue, "admitted");
    await queue.enter();

    assert.equal(seats.getSnapshot().seatsAllowed, MAX_SEATS - 1);
    await assert.rejects(seats.hold({ showing: "s1", best: { count: MAX_SEATS } }), { kind: "too-many-seats" });
    await seats.hold({ showing: "s1", best: { count: MAX_SEATS - 1 } });
  });
}
