// Tests how the page merges responses from the writer and the views when they arrive late or out of order.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Checkout } from "../../seats/checkout.js";
import { Holds } from "../../seats/holds.js";
import { Problem, Session } from "../../shared/session.js";
import { Place } from "../../waiting-room/place.js";
import { SimulatedCrowd } from "../waiting-room/simulated-crowd.mjs";

function newSession(stored = new Map()) {
  return {
    ticket: "t",
    now: () => Date.now(),
    remember: (name, value) => stored.set(name, value),
    recall: (name) => stored.get(name) ?? null,
    namesStartingWith: (prefix) => [...stored.keys()].filter((name) => name.startsWith(prefix)),
    forget: (name) => stored.delete(name),
    ticketNow: () => Promise.reject(new Problem(503)),
  };
}

function newPlace(t, session = newSession()) {
  t.mock.timers.reset();
  t.mock.timers.enable({ apis: ["setTimeout"] });
  return new Place(session, { onTicket: () => {}, onTrouble: () => {} });
}

test("while the view is down, a heartbeat updates the state and clears an earlier turn's deadline", async (t) => {
  const place = newPlace(t);
  place.told({ state: "away", number: 7, enter_by: "2026-01-01T00:00:00Z", as_of: "3.9" });
  await place.noteState("admitted", "3.10");
  assert.deepEqual([place.ticket.state, place.ticket.number, place.ticket.enter_by], ["admitted", 7, null]);
});

test("a late heartbeat, view or command response does not undo a newer state", async (t) => {
  const place = newPlace(t);
  place.told({ state: "inside", as_of: "3.10" });
  place.session.ticketNow = async () => ({ state: "waiting", as_of: "3.8" });
  await place.noteState("admitted", "3.9");
  await place.ask();
  place.told({ state: "waiting", as_of: "3.7" });
  assert.equal(place.ticket.state, "inside");
});

test("after a reload, a stalled view does not overwrite the newer state stored on the device", async (t) => {
  const session = newSession();
  newPlace(t, session).told({ state: "inside", leave_by: "2026-01-01T00:00:00Z", as_of: "3.10" });
  session.ticketNow = async () => ({ state: "waiting", as_of: "3.8" });
  const reloaded = newPlace(t, session);
  await reloaded.ask();
  assert.equal(reloaded.ticket, null);
  await reloaded.noteState("inside", "3.12");
  assert.deepEqual([reloaded.ticket.state, reloaded.ticket.leave_by], ["inside", "2026-01-01T00:00:00Z"]);
});

test("a status that a proxy has cached counts as older than a later event, although its Date is new", async (t) => {
  const cached = { state: "scheduled", server_time: "2026-01-01T19:59:59.900Z" };
  t.mock.method(globalThis, "fetch", async () =>
    Response.json(cached, { headers: { date: "Thu, 01 Jan 2026 20:00:04 GMT" } }),
  );
  const { madeAt } = await new Session("concert").status();
  assert.ok(madeAt < Date.parse("2026-01-01T20:00:00Z"));
});

test("a stored place that the writer does not know is forgotten", async (t) => {
  const session = newSession(new Map([["place", { state: "waiting", as_of: "3.10" }]]));
  const place = newPlace(t, session);
  assert.equal(place.isLive, true);
  await place.noteUnknown();
  assert.deepEqual([place.isLive, session.recall("place")], [false, null]);
});

test("an older response from another instance does not revive a hold that has expired", async () => {
  const responses = [];
  const session = { ...newSession(), request: () => new Promise((resolve) => responses.push(resolve)) };
  const [holds, hold] = [new Holds(session, () => {}), { hold: "h", state: "live", asOf: "3.5" }];
  holds.all.push(hold);
  const [first, second] = [holds.look(hold), holds.look(hold)];
  assert.equal(responses.length, 1, "the reads of one hold must take turns");

  responses[0]({ state: "expired", as_of: "3.10" });
  await first;
  responses[1]({ state: "live", as_of: "3.9" });
  await second;
  assert.equal(hold.state, "expired");
});

test("a payment that is confirmed while the views are down reloads the queue ticket, once", async () => {
  const request = async (method) => {
    if (method === "GET") throw new Problem(503);
    return { state: "booked", as_of: "3.10" };
  };
  const reloads = [];
  const page = { onTicket: (asOf) => reloads.push(asOf), showAll: () => {}, update: () => {} };
  const checkout = new Checkout({ ...newSession(), request }, page);
  const hold = { hold: "h", state: "live", paying: true, asOf: "3.5" };
  await checkout.look(hold);
  await checkout.look(hold);
  assert.deepEqual(reloads, ["3.10"]);
});

for (const failure of ["down", "stalled"]) {
  test(`visitors in a large lobby learn of their admission in time while the views are ${failure}`, async (t) => {
    const crowd = new SimulatedCrowd({ size: 100_000, sample: 200 });
    t.after(() => crowd.stop());
    await crowd.run(61);
    crowd.failViews(failure);
    await crowd.run(30);
    const admittedAt = crowd.updateOpening({ state: "open", servingNumber: crowd.size });
    await crowd.run(200);
    const slowestMs = Math.max(...crowd.pages.map((page) => page.admissionKnownAt)) - admittedAt;
    // The page must learn of its admission well within the default `enter_within_s` of 120, although this lobby's usual
    // heartbeat interval is 200 s.
    assert.ok(slowestMs <= 80_000, `the slowest page learned of its admission after ${slowestMs} ms`);
  });
}
