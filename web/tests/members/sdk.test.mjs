// @ts-check
// Who is signed in, for the SDK.

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { createSeats, memberId, signOut } from "../../../client/browser.js";
import { store } from "../../shared/session.js";
import { interceptFetch, openQueue, phaseIs, startService, stateWhere } from "../sdk/sdk-fixtures.mjs";
import { seeds } from "../support/index.mjs";
import { TWO_ISSUERS, checkAgainstModel, claimOf, openWeek, randomSteps } from "./sign-in-model.mjs";

const ANN = "cinema/ann";
const service = await startService(TWO_ISSUERS);
beforeEach(() => signOut());

/** @param {import("node:test").TestContext} t @param {string} opening @param {() => string} [getClaim] */
function openApp(t, opening, getClaim) {
  const queue = openQueue(t, { baseUrl: service.base, opening, getClaim, retryForMs: 0 });
  const seats = createSeats(queue);
  const book = async () => {
    await queue.join();
    await phaseIs(queue, "admitted");
    await queue.enter();
    const { id } = await seats.confirm((await seats.hold({ showing: "evening", best: { count: 1 } })).id);
    await phaseIs(queue, "done");
    return id;
  };
  const bookings = async () => {
    await stateWhere(queue, ({ phase }) => phase !== "loading");
    return (await stateWhere(seats, ({ isLoadingHolds }) => !isLoadingHolds)).bookings.map(({ id }) => id);
  };
  return { queue, seats, book, bookings };
}

for (const seed of seeds(3, 30)) {
  test(`the SDK follows the table of transitions, with seed ${seed}`, async (t) => {
    const openings = [await openWeek(service), await openWeek(service)];
    const apps = Object.fromEntries(openings.map((opening) => [opening, openApp(t, opening)]));
    /** @type {import("./sign-in-model.mjs").Device} */
    const device = {
      signOut,
      signIn(opening, claim, isValid) {
        const signingIn = apps[opening].queue.signIn({ claim });
        return isValid ? signingIn : assert.rejects(signingIn, { kind: "claim-refused" });
      },
      reload(opening) {
        apps[opening].queue.close();
        apps[opening] = openApp(t, opening);
      },
      book: (opening) => apps[opening].book(),
      bookings(opening, identity) {
        assert.equal(apps[opening].queue.getSnapshot().member, identity && memberId(claimOf(identity)));
        return apps[opening].bookings();
      },
    };
    await checkAgainstModel(device, openings, randomSteps(seed, 20));
  });
}

test("a member's join asks the app for a claim, and continues if it gets no valid one", async (t) => {
  const opening = await openWeek(service);
  const answers = [() => claimOf(ANN), () => claimOf(ANN, -300), () => assert.fail("the site is down")];
  let calls = 0;
  const { book } = openApp(t, opening, () => answers[calls++]());
  await book();
  assert.equal(calls, 0, "a guest needs no claim");

  await openApp(t, await openWeek(service)).queue.signIn({ claim: claimOf(ANN) });
  const ids = [await book(), await book(), await book()];
  const { tickets } = await service.operate("POST", `${opening}/member-tickets`, { claim: claimOf(ANN) });
  assert.equal(calls, 3);
  assert.deepEqual(
    tickets.map((/** @type {any} */ { booking }) => booking),
    ids.slice(0, 1),
  );
});

test("a sign-in elsewhere keeps a guest's place, and the sign-out hides only what was booked since", async (t) => {
  const { queue, book, bookings } = openApp(t, await openWeek(service));
  const guests = await book();
  await queue.join();
  const { ticket } = await phaseIs(queue, "admitted");

  await openApp(t, await openWeek(service)).queue.signIn({ claim: claimOf(ANN) });
  assert.equal((await phaseIs(queue, "admitted")).ticket, ticket);
  await book();
  signOut();
  assert.deepEqual(await bookings(), [guests]);
});

test("a member of 0.6.0 keeps the place that they took as a guest in another opening", async (t) => {
  const opening = await openWeek(service);
  await openApp(t, opening).queue.join();
  store("usher-device:member", JSON.stringify({ id: memberId(claimOf(ANN)), openings: ["other"] }));
  await phaseIs(openApp(t, opening).queue, "admitted");
});

test("a claim that usher is too busy to check lets a newcomer join, but reveals no tickets", async (t) => {
  const earlier = openApp(t, await openWeek(service));
  await earlier.queue.signIn({ claim: claimOf(ANN) });
  await earlier.book();
  signOut();

  const { queue } = openApp(t, await openWeek(service));
  interceptFetch(t, async (request, send) =>
    request.endsWith("/details") ? new Response(null, { status: 503 }) : send(),
  );
  await queue.join({ claim: claimOf(ANN) });
  await assert.rejects(earlier.queue.signIn({ claim: claimOf(ANN) }), { status: 503 });
  assert.deepEqual(await earlier.bookings(), []);
});

test("a member joins without a claim if the app's request for one hangs, and the state says so", async (t) => {
  const opening = await openWeek(service);
  await openApp(t, await openWeek(service)).queue.signIn({ claim: claimOf("cinema/ann") });
  const queue = openQueue(t, { baseUrl: service.base, opening, getClaim: () => new Promise(() => {}) });
  await phaseIs(queue, "outside");

  await queue.join();
  assert.equal((await phaseIs(queue, "admitted")).isDeviceOnly, true);
});
