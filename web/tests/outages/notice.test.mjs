// Tests which notice the page shows when its requests get no response.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Problem } from "../../shared/session.js";
import { keepsPlace, troubleNotice } from "../../waiting-room/trouble.js";

const unanswered = { hasPlace: true, lastProblem: new Problem(0), hindrance: null, areViewsDown: true };

test("a buyer whose ticket cannot be loaded is told that the booking is confirmed, also after the heartbeats end", () => {
  for (const heartbeat of ["answered", null]) {
    assert.equal(troubleNotice({ ...unanswered, heartbeat, isTicketDelayed: true, scene: "done" }), "ticketDelayed");
  }
});

test("a waiting visitor is told of a lost connection only if their heartbeats fail too", () => {
  const notice = (heartbeat) => troubleNotice({ ...unanswered, heartbeat, scene: "waiting" });
  assert.deepEqual([notice("failed"), notice("answered")], ["offline", "updatesDelayed"]);
});

test("a visitor without a place is not told that it is kept", () => {
  const notice = (status) => troubleNotice({ hasPlace: false, hindrance: new Problem(status), scene: "open" });
  assert.deepEqual([notice(0), notice(503)], ["noConnection", "busyWithoutPlace"]);
});

test("a place is not said to be kept after the deadline of its turn or visit", () => {
  const deadline = new Date(1_000).toISOString();
  const tickets = [
    { state: "admitted", enter_by: deadline },
    { state: "inside", leave_by: deadline },
    { state: "waiting" },
  ];
  const keptAt = (now) => tickets.map((ticket) => keepsPlace({ isLive: true, ticket }, now));

  assert.deepEqual(keptAt(999), [true, true, true]);
  assert.deepEqual(keptAt(1_000), [false, false, true]);
});
