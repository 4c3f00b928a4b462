// @ts-check
// Describes a seat of the map in words, for screen readers and notices.

import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";
import { time } from "../shared/words.js";

/** @typedef {{words: any, tag: string, session: {now: () => number}, auditorium: {hall: any}}} Page */

/** What a seat is, and of one that is not sold why, or from when on it is.
 * @param {Page} page @param {any} seat @param {string} state */
export function stateText({ words, tag, session }, seat, state) {
  if (state === "blocked" && seat.opensAt > session.now()) return words.from(time(tag, seat.opensAt, session.now()));

  // The import gives this reason, in English, to every seat that a file marks as not for sale.
  const hasReason = seat.reason && ![words.states.blocked, "not for sale"].includes(seat.reason);
  return state === "blocked" && hasReason ? `${words.states.blocked} (${seat.reason})` : words.states[state];
}

/** @param {Page} page @param {string} name @param {any} seat @param {string} state */
export function seatLabel(page, name, seat, state) {
  const { words, tag, auditorium } = page;
  const category = categoryName(words, auditorium.hall, seat.category);
  const price = seat.price && money(tag, seat.price);
  const kind = seat.kind && words.kinds[seat.kind];

  return [name, category, kind, price, stateText(page, seat, state)].filter(Boolean).join(", ");
}
