// What seats, rows and categories are called.

import { list } from "../shared/words.js";

/** What a screen reader says of a seat: its floor, its row, its number. */
export function seatName(words, zone, { row, number, called }) {
  if (!row.label && !called) return words.seat(zone, row.name, number);
  return [rowName(words, zone, row), called ?? words.seat("", "", number)].join(", ");
}

/**
 * "K10 and K11".
 * @param {string} language
 * @param {any[]} seats
 * @returns {string}
 */
export function seatList(language, seats) {
  return list(language, seats.map(({ label }) => label));
}

export const rowName = (words, zone, row) => (row.label ? [zone, row.label].filter(Boolean).join(", ") : words.row(zone, row.name));

/** A category's name; one that an editor made up is only counted. */
export function categoryName(words, { categories }, at) {
  return categories[at].title || (categories.length > 1 ? words.category(at + 1) : "");
}
