// @ts-check
// Groups seats into sections: adjacent seats of one category, bounded by aisles. A large hall shows its sections first,
// and the seats once a section is opened.

import { SpatialGrid } from "./cells.js";

/** Seats are adjacent if their distance is at most this multiple of the usual spacing. */
const MAX_GAP_RATIO = 1.4;

/**
 * @typedef {{x: number, y: number, category: number, row: {zone: string, seats: Seat[]}}} Seat
 * @typedef {{at: number, category: number, zone: string, seats: Seat[]}} Section
 */

/**
 * @param {Seat[]} seats
 * @param {{gap: number, rowGap: number}} spacing The usual distances between seats and between rows
 * @returns {Section[]}
 */
export function sectionsOf(seats, { gap, rowGap }) {
  const [maxDx, maxDy] = [gap * MAX_GAP_RATIO, rowGap * MAX_GAP_RATIO];
  /** @type {SpatialGrid<{x: number, y: number, at: number}>} */
  const cells = new SpatialGrid(Math.max(maxDx, maxDy));
  /** A union-find forest: each seat's parent is another seat of its section, or itself for the root. */
  const parents = seats.map((_, index) => index);
  const findRoot = (/** @type {number} */ index) => {
    let root = index;
    while (parents[root] !== root) root = parents[root] = parents[parents[root]];
    return root;
  };
  seats.forEach((seat, index) => {
    for (const { at: other } of cells.near(seat)) {
      const { x, y, category, row } = seats[other];
      const isAdjacent = Math.abs(x - seat.x) <= maxDx && Math.abs(y - seat.y) <= maxDy;
      if (isAdjacent && category === seat.category && row.zone === seat.row.zone)
        parents[findRoot(index)] = findRoot(other);
    }
    cells.add({ x: seat.x, y: seat.y, at: index });
  });
  /** @type {Map<number, Section>} */
  const sections = new Map();
  seats.forEach((seat, index) => {
    const root = findRoot(index);
    const section = sections.get(root) ?? {
      at: sections.size,
      category: seat.category,
      zone: seat.row.zone,
      seats: [],
    };
    section.seats.push(seat);
    sections.set(root, section);
  });
  return [...sections.values()];
}
