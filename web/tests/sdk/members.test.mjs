// @ts-check
// Members who share a browser or change devices. The page signs in with the same modules.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { beforeEach, test } from "node:test";
import { createSeats } from "../../../client/browser.js";
import { Session, personOf, store } from "../../shared/session.js";
import { admitGuests, enterAndHold, joinQueue } from "../support/index.mjs";
import { interceptFetch, openQueue, phaseIs, startService, stateWhere } from "./sdk-fixtures.mjs";

/** @import { TestContext } from "node:test" */

const service = await startService({ USHER_CLAIMS__MEMBER_TICKETS: "true" });
const as = (/** @type {string} */ name, expiresInS = 300) => ({ claim: service.frontend.claim(name, { expiresInS }) });
const schedule = (policy = {}) =>
  service.schedule({ opensInS: 0, policy: { join: "claim", cancel_until_s: 0, ...policy } });
beforeEach(() => store("usher-device:member", "null"));

/** @param {TestContext} t @param {string} opening */
function openApp(t, opening) {
  const queue = openQueue(t, { baseUrl: service.base, opening, retryForMs: 0 });
  const seats = createSeats(queue);
  /** Resolves to the ids of the bookings, once everything on the device has loaded. */
  const bookingIds = async () => {
    await stateWhere(queue, ({ phase }) => phase !== "loading");
    return (await stateWhere(seats, ({ isLoadingHolds }) => !isLoadingHolds)).bookings.map(({ id }) => id);
  };
  const book = async (/** @type {string} */ seat) => {
    await phaseIs(queue, "admitted");
    await queue.enter();
    return (await seats.confirm((await seats.hold({ seats: [seat] })).id)).id;
  };
  return { queue, seats, bookingIds, book };
}

/** Books through the API, and returns the record that 0.5.0 would have stored.
 * @param {string} opening @param {string | null} name @param {string} seat */
async function bookElsewhere(opening, name, seat) {
  const client = await joinQueue(service, opening, name ? as(name) : {});
  const body = { showing: "evening", seats: [seat] };
  const hold = await enterAndHold(service, opening, client, body);
  const { booking } = await client.send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" });
  return { hold, body, secret: client.secret, bookingId: booking, person: name && personOf(as(name).claim, opening) };
}

/** @param {string} opening @param {{secret: string, person: string | null}[]} holds */
function storeAsEarlierRelease(opening, holds) {
  const session = new Session(opening);
  const { secret, person } = holds[holds.length - 1];
  store(session.key, secret);
  session.remember("holds", holds);
  session.remember("person", { id: person });
  if (person) session.remember("signed-in", true);
}

test("a member's booking is out of reach for the next member, a guest, and an expired claim", async (t) => {
  const { queue, seats, bookingIds, book } = openApp(t, await schedule());
  let published = seats.getSnapshot();
  seats.subscribe((state) => (published = state));
  await queue.join(as("ann"));
  const anns = await book("G6");
  const joining = queue.join(as("ben"));
  assert.deepEqual(published.bookings, [], "subscribers must lose the booking before any response");
  await joining;
  assert.deepEqual(published.bookings, []);
  await assert.rejects(seats.cancel(anns), { kind: "unknown-booking" });
  assert.deepEqual([await book("G7")], await bookingIds());
  queue.signOut();
  assert.deepEqual(await bookingIds(), []);
  await assert.rejects(queue.signIn(as("ann", -300)), { kind: "claim-refused" });
  assert.deepEqual(await bookingIds(), []);
  await queue.signIn(as("ann"));
  await seats.cancel(anns);
  assert.deepEqual(
    published.bookings.map(({ state }) => state),
    ["cancelled"],
  );
});

/** An app in which Ann has booked a seat. @param {TestContext} t */
async function openAnnsApp(t) {
  const opening = await schedule();
  const app = openApp(t, opening);
  await app.queue.join(as("ann"));
  return { ...app, opening, booking: await app.book("G6") };
}

/** @param {TestContext} t */
const dropSignIns = (t) =>
  interceptFetch(t, (request, send) => (request.endsWith("/details") ? Promise.reject(new TypeError("lost")) : send()));

test("after Ben's sign-in gets no response, Ann's bookings are out of reach in every opening until she signs in", async (t) => {
  const here = await openAnnsApp(t);
  const elsewhere = await openAnnsApp(t);

  const outage = dropSignIns(t);
  await assert.rejects(here.queue.signIn(as("ben")), { kind: "no-response" });
  outage.restore();
  await assert.rejects(here.queue.signIn(as("ann", -300)), { kind: "claim-refused" });

  for (const { seats, bookingIds, booking } of [here, elsewhere, { ...here, ...openApp(t, here.opening) }]) {
    assert.deepEqual(await bookingIds(), []);
    await assert.rejects(seats.cancel(booking), { kind: "unknown-booking" });
  }

  await here.queue.signIn(as("ann"));
  for (const { bookingIds, booking } of [here, elsewhere]) assert.deepEqual(await bookingIds(), [booking]);
});

test("Ann's booking returns when Ben's claim is refused, and the store has the refusal", async (t) => {
  const { queue, seats, bookingIds, booking } = await openAnnsApp(t);

  const refused = assert.rejects(queue.signIn(as("ben", -300)), { kind: "claim-refused" });
  assert.deepEqual(seats.getSnapshot().bookings, []);
  await refused;

  assert.equal(queue.getSnapshot().error?.kind, "claim-refused");
  assert.deepEqual(await bookingIds(), [booking]);
});

test("Ann sees her booking throughout the renewal of her claim, even if it gets no response", async (t) => {
  const { queue, seats } = await openAnnsApp(t);
  const counts = new Set();
  seats.subscribe(({ bookings }) => counts.add(bookings.length));

  await queue.signIn(as("ann"));
  dropSignIns(t);
  await queue.signIn(as("ann"));

  assert.deepEqual([...counts], [1]);
});

test("signing out covers every opening, and wins over a sign-in that is under way", async (t) => {
  const apps = [openApp(t, await schedule()), openApp(t, await schedule())];
  for (const { queue } of apps) await queue.join(as("ann"));
  apps[0].queue.signOut();
  const signingIn = apps[0].queue.signIn(as("ann"));
  apps[0].queue.signOut();
  await assert.rejects(signingIn, { kind: "signed-out" });
  for (const { queue } of apps) await phaseIs(queue, "outside");
});

test("a guest who signs in during a visit keeps the place", async (t) => {
  const { queue } = openApp(t, await schedule({ join: "anyone" }));
  for (const name of ["ann", "ben"]) {
    await queue.join();
    const { ticket } = await phaseIs(queue, "admitted");
    await queue.join(as(name));
    assert.equal((await phaseIs(queue, "admitted")).ticket, ticket);
    queue.signOut();
    await phaseIs(queue, "outside");
  }
});

for (const join of ["claim", "anyone"]) {
  test(`bookings that 0.5.0 stored go only to their members, where "join" is "${join}"`, async (t) => {
    const opening = await schedule({ join });
    const holds = { ann: await bookElsewhere(opening, "ann", "G6"), ben: await bookElsewhere(opening, "ben", "G7") };
    storeAsEarlierRelease(opening, Object.values(holds));
    const { queue, seats, bookingIds } = openApp(t, opening);
    assert.equal((await bookingIds()).length, 2);
    await queue.signIn(as("cy"));
    assert.deepEqual(await bookingIds(), []);
    queue.signOut();
    assert.deepEqual(await bookingIds(), []);
    for (const [name, { bookingId }] of Object.entries(holds)) {
      await queue.signIn(as(name));
      assert.deepEqual(await bookingIds(), [bookingId]);
      await seats.cancel(bookingId);
    }
  });
}

test("a stored booking waits while usher cannot verify its member, whom 0.5.0 may have recorded wrongly", async (t) => {
  const opening = await schedule();
  const hold = await bookElsewhere(opening, "ann", "G6");
  storeAsEarlierRelease(opening, [{ ...hold, person: personOf(as("ben").claim, opening) }]);
  const { queue, seats, bookingIds } = openApp(t, opening);
  await queue.signIn(as("ben"));
  assert.deepEqual(await bookingIds(), []);
  queue.signOut();
  const outage = interceptFetch(t, (request, send) =>
    /details|member-tickets/.test(request) ? Promise.resolve(new Response(null, { status: 503 })) : send(),
  );
  await assert.rejects(queue.signIn(as("ann")), { status: 503 });
  assert.deepEqual(await bookingIds(), []);
  outage.restore();
  await queue.signIn(as("ann"));
  await seats.cancel(hold.bookingId);
});

test("a guest's booking stays visible after a sign-in, and after the sign-out", async (t) => {
  const opening = await schedule({ join: "anyone", rejoin: true });
  const hold = await bookElsewhere(opening, null, "G6");
  storeAsEarlierRelease(opening, [hold]);
  const { queue, bookingIds } = openApp(t, opening);
  await queue.signIn(as("ann"));
  assert.deepEqual(await bookingIds(), [hold.bookingId]);
  queue.signOut();
  assert.deepEqual(await bookingIds(), [hold.bookingId]);
});

test("a new device gets a member's ticket without a visit, counts its seats, and names its film offline", async (t) => {
  const opening = await schedule({ rejoin: true, max_seats: 3 });
  const { bookingId } = await bookElsewhere(opening, "ann", "G6");
  const { queue, seats } = openApp(t, opening);
  await queue.signIn(as("ann"));
  const { bookings, seatsAllowed } = await stateWhere(seats, ({ showing }) => showing);
  assert.deepEqual([bookings[0].isFromOtherDevice, seatsAllowed, queue.getSnapshot().phase], [true, 2, "outside"]);
  await assert.rejects(seats.cancel(bookingId), { kind: "unknown-booking" });
  await admitGuests(service, opening, { code: bookings[0].code?.text });
  await queue.signIn(as("ann"));
  queue.close();

  interceptFetch(t, () => Promise.reject(new TypeError("offline")));
  const [copy] = (await stateWhere(openApp(t, opening).seats, (state) => state.bookings.length > 0)).bookings;
  assert.deepEqual([copy.isSavedCopy, copy.showingDetails?.title, copy.usedSeats], [true, "Evening", ["G6"]]);
});

test("a ticket from a link is listed once, and does not count towards a member's seats", async (t) => {
  const opening = await schedule({ max_seats: 2 });
  const { bookingId } = await bookElsewhere(opening, "ben", "G6");
  const { code } = await service.operate("POST", `${opening}/bookings/${bookingId}/code`);
  const { queue, seats, bookingIds } = openApp(t, opening);
  await queue.join(as("ann"));
  await Promise.all([seats.addTicket(code), seats.addTicket(code)]);
  assert.deepEqual(await bookingIds(), [bookingId]);
  assert.equal(seats.getSnapshot().seatsAllowed, 2);
});

test("a place that moved to another device differs from one that was left", async (t) => {
  const opening = await schedule();
  const { queue } = openApp(t, opening);
  await queue.join(as("ann"));
  await stateWhere(queue, ({ missedTurns }) => missedTurns === 0);
  await joinQueue(service, opening, as("ann"));
  await stateWhere(queue, ({ phase, hasMoved }) => phase === "left" && hasMoved);
  await queue.join(as("ann"));
  await queue.leave();
  assert.equal((await phaseIs(queue, "left")).hasMoved, false);
});
