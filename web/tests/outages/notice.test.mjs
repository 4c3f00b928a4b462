// Tests which notice the page shows when its requests get no response.

import assert from "node:assert/strict";
import { test } from "node:test";
import { Problem } from "../../shared/session.js";
import { troubleNotice } from "../../waiting-room/trouble.js";

const unanswered = { lastProblem: new Problem(0), hindrance: null, areViewsDown: true };

test("a buyer whose ticket cannot be loaded is told that the booking is confirmed, also after the heartbeats end", () => {
  for (const heartbeat of ["answered", null]) {
    assert.equal(troubleNotice({ ...unanswered, heartbeat, isTicketDelayed: true, scene: "done" }), "ticketDelayed");
  }
});

test("a waiting visitor is told of a lost connection only if their heartbeats fail too", () => {
  const notice = (heartbeat) => troubleNotice({ ...unanswered, heartbeat, scene: "waiting" });
  assert.deepEqual([notice("failed"), notice("answered")], ["offline", "updatesDelayed"]);
});
