// @ts-check
// Which seats an exchange suggests, and which ticket types they get.

import { faresOf } from "../prices/fares.js";

/** @import { Seat } from "../hall/hall-drawing.js" */

/** Neighbours stand about one pitch apart, and an aisle takes at least another half. */
const MAX_NEIGHBOUR_PITCHES = 1.5;

/** @param {Seat} seat */
const isOrdinary = ({ kind }) => !["wheelchair", "companion"].includes(`${kind}`);

/** Completes `chosen` to `count` seats side by side, if possible in its category. Returns nothing if its row has no room.
 * @param {Seat[]} chosen @param {number} count @param {{pitch?: number}} hall @param {(seat: Seat) => boolean} isFree */
export function seatsTogether(chosen, count, { pitch = 1 }, isFree) {
  const [{ row, category }] = chosen;
  const areNeighbours = (/** @type {Seat} */ a, /** @type {Seat} */ b) =>
    Math.hypot(a.x - b.x, a.y - b.y) < MAX_NEIGHBOUR_PITCHES * pitch;

  const runs = row.seats
    .map((_, start) => row.seats.slice(start, start + count))
    .filter((run) => run.length === count && chosen.every((seat) => run.includes(seat)))
    .filter((run) => run.every((seat) => chosen.includes(seat) || (isFree(seat) && isOrdinary(seat))))
    .filter((run) => run.slice(1).every((seat, index) => areNeighbours(run[index], seat)));
  return runs.findLast((run) => run.every((seat) => seat.category === category)) ?? runs.at(-1) ?? [];
}

/** The guest's own seats if they are free, or else the nearest ones side by side, if possible in the same category.
 * Staff choose the replacement for a wheelchair space themselves.
 * @param {Seat[]} own The old booking's seats, as far as this hall has them @param {number} count
 * @param {{seats: Seat[], pitch?: number}} hall @param {(seat: Seat) => boolean} isFree */
export function suggestedSeats(own, count, hall, isFree) {
  if (own.length === count && own.every(isFree)) return own;
  if (!own.every(isOrdinary)) return [];

  const { x, y, category } = own[0] ?? hall.seats[Math.floor(hall.seats.length / 2)];
  const distance = (/** @type {Seat} */ seat) => Math.hypot(seat.x - x, seat.y - y);
  const candidates = hall.seats
    .filter((seat) => isFree(seat) && isOrdinary(seat))
    .sort((a, b) => Number(b.category === category) - Number(a.category === category) || distance(a) - distance(b));

  const nearest = candidates.find((seat) => seatsTogether([seat], count, hall, isFree).length > 0);
  return nearest ? seatsTogether([nearest], count, hall, isFree) : [];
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
