// @ts-check
// Finds seats from names that staff type.

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** The seats with this id or label. "A1" matches seat A1 in every zone.
 * @param {import("../../seats/hall.js").Hall} hall @param {string} text @returns {Seat[]} */
export function findSeatsByName(hall, text) {
  if (hall.byId.has(text)) return [hall.byId.get(text)];
  const needle = ` ${text.trim().replace(/\s+/g, " ").toLowerCase()}`;
  return hall.seats.filter(
    ({ id, label, row }) => ` ${id}`.toLowerCase() === needle || ` ${row.zone} ${label}`.toLowerCase().endsWith(needle),
  );
}

/** Parses a list such as "G7 G8". Returns the seats, and in `unclear` the names that do not match exactly one seat.
 * @param {import("../../seats/hall.js").Hall} hall @param {string} text */
export function parseSeatList(hall, text) {
  const names = text
    .split(/[,;]/)
    .map((name) => name.trim())
    .filter(Boolean)
    .flatMap((name) => (findSeatsByName(hall, name).length > 0 ? [name] : name.split(/\s+/)));
  const found = names.map((name) => findSeatsByName(hall, name));
  return { seats: [...new Set(found.flat())], unclear: names.filter((_, index) => found[index].length !== 1) };
}
