// What seats, rows and categories are called.

import { list } from "../shared/words.js";

/** What a screen reader says of a seat: its floor, its row, its number. */
export function seatName(words, zone, { row, number, called: customLabel }) {
  if (!row.label && !customLabel) return words.seat(zone, row.name, number);
  return [rowName(words, zone, row), customLabel ?? words.seat("", "", number)].join(", ");
}

/**
 * "K10 and K11". Korean tickets name the row once: "K열 10, 11번".
 * @param {string} language
 * @param {any[]} seats
 * @returns {string}
 */
export function seatList(language, seats) {
  if (language !== "ko") return list(language, seats.map(({ label }) => label));
  const groups = new Map();
  for (const { id, label, row, number, called: customLabel } of seats) {
    const isPlain = row.name && !row.label && !customLabel && number !== id;
    const zone = row.zone && label.startsWith(`${row.zone} `) ? `${row.zone} ` : "";
    const name = isPlain ? `${zone}${row.name.replace(/열$/, "")}열` : label;
    groups.set(name, isPlain ? [...(groups.get(name) ?? []), number] : []);
  }
  return [...groups].map(([name, numbers]) => (numbers.length > 0 ? `${name} ${numbers.join(", ")}번` : name)).join(", ");
}

export const rowName = (words, zone, row) => (row.label ? [zone, row.label].filter(Boolean).join(", ") : words.row(zone, row.name));

/** A category's name; one that an editor made up is only counted. */
export function categoryName(words, { categories }, index) {
  return categories[index].title || (categories.length > 1 ? words.category(index + 1) : "");
}
