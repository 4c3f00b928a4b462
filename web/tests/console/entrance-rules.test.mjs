// @ts-check
// The rules by which the console chooses showings across openings, without a browser.

import assert from "node:assert/strict";
import { test } from "node:test";
import { objectionTo, showingsToStore } from "../../console/door/entrance-window.js";
import { isSameHall, sameSeat } from "../../console/hall/same-hall.js";
import { nextShowing, openingOfNextShowing } from "../../console/shell/next-showing.js";

const NOW = Date.parse("2026-03-06T10:00:00Z");

const inMinutes = (/** @type {number} */ minutes, more = {}) => ({
  showing: String(minutes),
  title: "Winter Train",
  plan: "hall-1",
  hall: "Hall 1",
  venue: "Gangnam",
  starts_at: new Date(NOW + minutes * 60_000).toISOString(),
  ...more,
});

test("an entrance admits its venue's showings from an hour before their start until an hour after it", () => {
  const byTime = [-61, -60, 0, 60, 61].map((minutes) => objectionTo(inMinutes(minutes), "gangnam ", NOW));
  assert.deepEqual(byTime, ["late", null, null, null, "early"]);
  assert.equal(objectionTo(inMinutes(0), "Hongdae", NOW), "other-venue");
  assert.equal(objectionTo(inMinutes(0, { venue: undefined }), "Gangnam", NOW), "other-venue");
  assert.equal(objectionTo(inMinutes(0, { venue: undefined }), "", NOW), null);
  assert.equal(objectionTo(inMinutes(0, { cancelled: true }), "Gangnam", NOW), "cancelled");
});

test("an entrance admits a showing with a known end until then, and keeps its guest list as long", () => {
  const endingIn = (/** @type {number} */ minutes) => inMinutes(-300, { ends_at: inMinutes(minutes).starts_at });
  assert.equal(objectionTo(endingIn(0), "Gangnam", NOW), null);
  assert.equal(objectionTo(endingIn(-1), "Gangnam", NOW), "late");
  assert.equal(showingsToStore([{ opening: "festival", showings: [endingIn(0)] }], "Gangnam", NOW).length, 1);
});

test("an entrance stores a day of its venue's guest lists, nearest first and at most 200", () => {
  const stored = (/** @type {ReturnType<typeof inMinutes>[]} */ showings) =>
    showingsToStore([{ opening: "week", showings }], "Gangnam", NOW).map(({ showing }) => Number(showing.showing));
  const day = [-241, -240, 5, 1_440, 1_441].map((minutes) => inMinutes(minutes));
  assert.deepEqual(stored([...day, inMinutes(0, { venue: "Hongdae" })]), [5, -240, 1_440]);
  assert.equal(stored(Array.from({ length: 300 }, (_, minutes) => inMinutes(minutes))).at(-1), 199);
});

test("the next showing is the first that guests can still enter, or else the latest", () => {
  const past = [inMinutes(-9_000), inMinutes(-90)];
  const thisWeek = { showings: [...past, inMinutes(-20, { cancelled: true }), inMinutes(-10), inMinutes(30)] };
  assert.equal(nextShowing(thisWeek.showings, NOW)?.showing, "-10");
  assert.equal(nextShowing(past, NOW)?.showing, "-90");
  assert.equal(openingOfNextShowing([{ showings: [inMinutes(9_000)] }, thisWeek], NOW), thisWeek);
  assert.equal(openingOfNextShowing([{ showings: [] }], NOW), undefined);
});

test("halls and seats are recognised by name, whatever their ids", () => {
  assert.ok(isSameHall(inMinutes(0), inMinutes(0, { plan: "hall-1-v2" })));
  assert.ok(!isSameHall(inMinutes(0), inMinutes(0, { venue: "Hongdae" })));
  assert.ok(!isSameHall({ plan: "a" }, { plan: "b" }));
  const renumbered = [
    { id: "1", label: "G6" },
    { id: "2", label: "G7" },
  ];
  assert.equal(sameSeat(renumbered, { id: "1", label: "G7" })?.id, "2");
  assert.equal(sameSeat(renumbered, { id: "1", label: "G8" }), undefined);
});

test("the case of a seat's label only counts where it tells seats apart", () => {
  const seats = ["Stalls A1", "Stalls a1", "Stalls B1"].map((label) => ({ id: label, label }));
  const find = (/** @type {string} */ label) => sameSeat(seats, { id: "other", label })?.id;

  assert.equal(find("STALLS b1"), "Stalls B1");
  assert.equal(find("Stalls A1"), "Stalls A1");
  assert.equal(find("Stalls a1"), "Stalls a1");
  assert.equal(find("Balcony B1"), undefined);
});
