// @ts-check
// Plan editors allow seating blocks to overlap, which makes their seats impossible to click. This module moves such
// blocks apart.

import { SpatialGrid } from "./cells.js";

/** @typedef {import("./cells.js").Point} Point */

/** Two seats overlap if their distance is less than this fraction of the usual seat spacing. */
const OVERLAP_RATIO = 0.5;

/** @param {Point[]} seats */
function boundingBox(seats) {
  const [left, top] = [
    seats.reduce((min, { x }) => Math.min(min, x), Infinity),
    seats.reduce((min, { y }) => Math.min(min, y), Infinity),
  ];
  const [right, bottom] = [
    seats.reduce((max, { x }) => Math.max(max, x), -Infinity),
    seats.reduce((max, { y }) => Math.max(max, y), -Infinity),
  ];
  return { left, top, right, bottom };
}

/**
 * Moves blocks until no seat overlaps one of another block. A block moves right, or down if its original offset from
 * the other block was mostly vertical.
 * @param {Point[][]} blocks The seats of each block; their coordinates are changed in place
 * @param {number} gap The usual distance between seats
 */
export function separateBlocks(blocks, gap) {
  const size = gap * OVERLAP_RATIO;
  /** @type {SpatialGrid<Point>} */
  const grid = new SpatialGrid(size);
  /** @param {Point} seat */
  const overlappingSeat = (seat) =>
    grid.near(seat).find((other) => Math.hypot(other.x - seat.x, other.y - seat.y) < size);
  /** @type {{seats: Point[], from: ReturnType<typeof boundingBox>}[]} */
  const placed = [];
  const inOrder = blocks
    .map((seats) => ({ seats, from: boundingBox(seats) }))
    .sort((a, b) => a.from.left - b.from.left || a.from.top - b.from.top);
  for (const { seats, from } of inOrder) {
    // Each move permanently resolves the overlap with one block, so one move per placed block is enough.
    for (let moves = 0; moves < placed.length; moves += 1) {
      const hit = seats.map(overlappingSeat).find(Boolean);
      const other = hit && placed.find(({ seats: blockSeats }) => blockSeats.includes(hit));
      if (!other) break;
      const [otherBox, ownBox] = [boundingBox(other.seats), boundingBox(seats)];
      const movesRight = Math.abs(from.left - other.from.left) >= Math.abs(from.top - other.from.top);
      const shift = movesRight
        ? { x: otherBox.right + 3 * gap - ownBox.left, y: 0 }
        : { x: 0, y: otherBox.bottom + 3 * gap - ownBox.top };
      for (const seat of seats) Object.assign(seat, { x: seat.x + shift.x, y: seat.y + shift.y });
    }
    placed.push({ seats, from });
    for (const seat of seats) grid.add(seat);
  }
}
