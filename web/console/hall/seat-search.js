// @ts-check
// Seats by what somebody typed.

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** Those with this id or this name; "A1" finds the one of each floor.
 * @param {import("../../seats/hall.js").Hall} hall @param {string} typed @returns {Seat[]} */
export function seatsCalled(hall, typed) {
  if (hall.byId.has(typed)) return [hall.byId.get(typed)];
  const wanted = ` ${typed.trim().replace(/\s+/g, " ").toLowerCase()}`;
  return hall.seats.filter(({ id, label, row }) => ` ${id}`.toLowerCase() === wanted || ` ${row.zone} ${label}`.toLowerCase().endsWith(wanted));
}

/** The seats of a list such as "G7 G8", and the names that are not exactly one seat.
 * @param {import("../../seats/hall.js").Hall} hall @param {string} typed */
export function seatsListed(hall, typed) {
  const names = typed.split(/[,;]/).map((name) => name.trim()).filter(Boolean)
    .flatMap((name) => (seatsCalled(hall, name).length > 0 ? [name] : name.split(/\s+/)));
  const found = names.map((name) => seatsCalled(hall, name));
  return { seats: [...new Set(found.flat())], unclear: names.filter((_, at) => found[at].length !== 1) };
}
