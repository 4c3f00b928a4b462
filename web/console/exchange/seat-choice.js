// @ts-check
// Which seats an exchange suggests, and which ticket types they get.

import { faresOf } from "../prices/fares.js";

/** @import { Seat } from "../hall/hall-drawing.js" */

/** Neighbours stand about one pitch apart, and an aisle takes at least another half. */
const MAX_NEIGHBOUR_PITCHES = 1.5;

/** Completes `chosen` to `count` seats side by side, if possible in its category. Returns nothing if its row has no room.
 * @param {Seat[]} chosen @param {number} count @param {{pitch?: number}} hall @param {(seat: Seat) => boolean} isFree */
export function seatsTogether(chosen, count, { pitch = 1 }, isFree) {
  const [{ row, category }] = chosen;
  const areNeighbours = (/** @type {Seat} */ a, /** @type {Seat} */ b) =>
    Math.hypot(a.x - b.x, a.y - b.y) < MAX_NEIGHBOUR_PITCHES * pitch;
  const isOrdinary = (/** @type {Seat} */ seat) =>
    isFree(seat) && !["wheelchair", "companion"].includes(`${seat.kind}`);

  const runs = row.seats
    .map((_, start) => row.seats.slice(start, start + count))
    .filter((run) => run.length === count && chosen.every((seat) => run.includes(seat)))
    .filter((run) => run.every((seat) => chosen.includes(seat) || isOrdinary(seat)))
    .filter((run) => run.slice(1).every((seat, index) => areNeighbours(run[index], seat)));
  return runs.findLast((run) => run.every((seat) => seat.category === category)) ?? runs.at(-1) ?? [];
}

/** Gives the new seats the old ticket types, as far as they are sold for them. The others get the default type.
 * @param {{ticket_type?: string | null}[]} oldPlaces @param {string[]} seats
 * @param {import("../prices/fares.js").PriceList} prices @returns {Record<string, string>} By seat */
export function carriedTicketTypes(oldPlaces, seats, prices) {
  const seatsFor = (/** @type {string} */ type) =>
    seats.filter((seat) => faresOf(prices, seat).some((fare) => fare.type === type));
  // A type that only some of the seats have chooses first.
  const types = oldPlaces
    .flatMap(({ ticket_type: type }) => type ?? [])
    .sort((a, b) => seatsFor(a).length - seatsFor(b).length);

  /** @type {Map<string, string>} */
  const carried = new Map();
  for (const type of types) {
    const seat = seatsFor(type).find((candidate) => !carried.has(candidate));
    if (seat) carried.set(seat, type);
  }
  return Object.fromEntries(carried);
}
