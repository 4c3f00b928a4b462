// @ts-check
// What a fan is told while she waits for her cinema and after that. No browser is needed.

import assert from "node:assert/strict";
import { test } from "node:test";
import messages from "../../languages/en.js";
import { lostCall } from "../../venues/call-news.js";
import { roomMessages } from "../../venues/room-messages.js";
import { warningFor } from "../../venues/wait-outlook.js";
import { callScene, stopQuestion, waitScene } from "../../venues/wait-scenes.js";

const WAIT = { venue: "Riverside", seats: 2, wheelchair: false, ahead: 0 };
const SITUATION = {
  tag: "en",
  pageWords: messages.page,
  isLastChance: false,
  isPaused: false,
  isSaved: true,
  hasContactForm: true,
};

test("a waiting fan is promised a message only if she can leave her contact", () => {
  const withForm = waitScene(WAIT, SITUATION);
  assert.match(withForm.text, /can close this page.*If you have left your contact details/);
  assert.equal(withForm.action?.does, "leaveContact");

  const withoutForm = waitScene(WAIT, { ...SITUATION, hasContactForm: false });
  assert.match(withoutForm.text, /only while this page is open/);
  assert.equal(withoutForm.action, null);
});

test("a fan whose browser cannot store her place is not led away from the page", () => {
  const { text, action, mayClose } = waitScene(WAIT, { ...SITUATION, isSaved: false });

  assert.doesNotMatch(text, /close this page/);
  assert.deepEqual([action, mayClose], [null, false]);
});

test("a fan is warned if missing her call would end her place", () => {
  for (const isLastChance of [true, false]) {
    for (const scene of [waitScene, callScene]) {
      const { text } = scene(WAIT, { ...SITUATION, isLastChance });
      assert.equal(/your place is gone/.test(text), isLastChance, text);
    }
  }
});

test("during a pause, a waiting fan is told that calls go on afterwards, and is not advised to stop", () => {
  const paused = { ...SITUATION, isPaused: true };

  assert.match(String(waitScene(WAIT, paused).access), /paused.*Calls go on after the pause/);
  assert.doesNotMatch(waitScene(WAIT, paused).text, /stop waiting/);
  assert.match(stopQuestion("Riverside", paused)[1], /kept for those who wait.*You keep your number/);
  assert.match(waitScene(WAIT, SITUATION).text, /stop waiting/);
});

test("a party is warned of the showings that cannot call it", () => {
  const hall = { seats: Array.from({ length: 6 }), kinds: ["wheelchair"] };
  const showing = (available = 0, more = {}) => ({ available, left: available, isTooSoon: false, hall, ...more });
  /** @type {[string, Parameters<typeof warningFor>[0], object, string | null][]} */
  const cases = [
    ["single seats in two showings", [showing(1), showing(1)], {}, null],
    ["a single seat, for one", [showing(1)], { seats: 1 }, "allPassedUp"],
    ["room in one of two showings", [showing(2), showing()], {}, "passedUp"],
    ["room in one, and the other starts soon", [showing(2), showing(0, { isTooSoon: true })], {}, "noneCanCall"],
    ["a party larger than the hall", [showing()], { seats: 7 }, "noneCanCall"],
    ["a reserved space, which she does not need", [showing(1, { left: 2 })], {}, null],
    ["a reserved space, which she needs", [showing(1, { left: 2 })], { wheelchair: true }, "allPassedUp"],
    ["seats that may include a space", [showing(2)], { wheelchair: true }, "passedUp"],
    ["a hall without spaces", [showing(0, { hall: { ...hall, kinds: [] } })], { wheelchair: true }, "noneCanCall"],
    ["unknown counts", null, {}, "passedUp"],
  ];

  for (const [name, showings, party, expected] of cases) {
    assert.equal(warningFor(showings, { ...WAIT, ...party }), expected, name);
  }
});

test("a missed or withdrawn call is news until the fan waits, stops, enters or is called again", () => {
  /** @type {[string, string | null][]} */
  const cases = [
    ["", null],
    ["AdmissionsExpired", "missed"],
    ["AdmissionsExpired CallsEnded:missed VisitorsReturned VisitorsAdmitted", "missed"],
    ["AdmissionsExpired CallsEnded:missed VisitorsAdmitted VisitorEntered", null],
    ["AdmissionsExpired CallsEnded:missed VisitorsAdmitted VenueWaitStarted", null],
    ["AdmissionsExpired CallsEnded:missed VisitorsAdmitted AdmissionsExpired", null],
    ["CallsEnded:declined", null],
    ["VisitorEntered CallsEnded:withdrawn", "withdrawn"],
    ["CallsEnded:withdrawn VisitorsCalled", null],
    ["CallsEnded:withdrawn VenueWaitStopped", null],
  ];

  for (const [afterCall, expected] of cases) {
    const entries = `VenueWaitStarted VisitorsCalled ${afterCall}`.split(" ").map((entry) => entry.split(":"));
    assert.equal(lostCall(entries.map(([event, outcome]) => ({ event, outcome }))), expected, afterCall);
  }
});

test("every language has its own text for each message about cinemas", () => {
  const { en, ...others } = roomMessages;

  for (const [tag, words] of Object.entries(others)) {
    for (const [key, text] of Object.entries(en)) {
      assert.notEqual(String(Reflect.get(words, key) ?? text), String(text), `${tag}.${key}`);
    }
  }
});
