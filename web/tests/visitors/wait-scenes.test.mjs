// @ts-check
// What a fan is told while she waits for her cinema and after that. No browser is needed.

import assert from "node:assert/strict";
import { test } from "node:test";
import messages from "../../languages/en.js";
import { ADMISSION_DELAY_MS, isNewcomerFaster, noteReturn } from "../../venues/new-place.js";
import { roomMessages } from "../../venues/room-messages.js";
import { returningScene, watchingScene } from "../../venues/wait-scenes.js";
import { isNearFront } from "../../waiting-room/wake-lock.js";

/** @type {import("../../venues/venue-watcher.js").Wait} */
const WAIT = { ticket: "", venue: "Riverside", hall: null, wheelchair: false, phase: "resumed", seen: 0 };
const STATUS = {
  state: "open",
  sold_out: false,
  serving_number: 100,
  waiting: 1,
  admitted: 0,
  inside: 0,
  rate: { capacity: 10, limit_per_minute: null },
  rules: { misses: 1 },
};

test("a fan who waits for her cinema has the screen kept on, and is warned of a locked phone", () => {
  const { label } = watchingScene(WAIT, { status: STATUS, missed: 0, hasDeclined: true }, "en", messages.page);

  assert.match(label, /locked phone misses the seats/);
  assert.ok(isNearFront("watching", { ticket: null, served: null }, STATUS, 0));
});

test("only a fan whom admissions skip is told that a seat must come back first", () => {
  for (const hasDeclined of [true, false]) {
    const watching = watchingScene(WAIT, { status: STATUS, missed: 0, hasDeclined }, "en", messages.page);
    const returning = returningScene(WAIT, { hasDeclined, newPlace: null }, "en");
    for (const { text } of [watching, returning]) assert.equal(/a seat has come back/.test(text), hasDeclined, text);
  }

  const { text } = returningScene({ ...WAIT, hasSeats: true }, { hasDeclined: true, newPlace: null }, "en");
  assert.doesNotMatch(text, /come back/);
});

test("a newcomer counts as faster once the window has had room for the whole queue, or later numbers have passed", () => {
  const full = { inside: 10 };
  const slow = { waiting: 30, rate: { capacity: 10, limit_per_minute: 60 } };

  /** @type {[string, object, object, number, boolean][]} */
  const cases = [
    ["an empty window", {}, {}, 0, true],
    ["her admission may still be on its way", {}, {}, -1, false],
    ["a full window that does not move", full, {}, 600_000, false],
    ["a full window that admits those who were waiting", { ...full, waiting: 50 }, { serving_number: 140 }, 0, false],
    ["a full window that admits those who came later", { ...full, waiting: 50 }, { serving_number: 151 }, 0, true],
    ["a rate limit that has not served the queue yet", slow, {}, 29_000, false],
    ["a rate limit that would have served the queue", slow, {}, 30_000, true],
    ["a pause", {}, { state: "paused" }, 0, false],
    ["a queue that takes no joins", {}, { state: "draining" }, 0, false],
    ["no seats", {}, { sold_out: true }, 0, false],
  ];
  for (const [name, before, after, waitedMs, expected] of cases) {
    const returned = noteReturn({ ...STATUS, ...before }, 0);
    const status = { ...STATUS, ...before, ...after };
    assert.equal(isNewcomerFaster(returned, status, ADMISSION_DELAY_MS + waitedMs), expected, name);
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
