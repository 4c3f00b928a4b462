// @ts-check
// Follows a regular through random histories of visits, cancellations and finished showings, and checks against a real
// usher that the SDK offers exactly what it accepts. The page decides with the same module.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { createSeats } from "../../../client/browser.js";
import { inHours, pollOpening, seededRandom, seeds, twoHalls, visitorClient } from "../support/index.mjs";
import { openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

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
