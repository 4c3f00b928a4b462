// @ts-check
// A spatial grid that finds the points near a given one without scanning them all.

/** @typedef {{x: number, y: number}} Point */

/** The multiplier that combines a cell's row and column into one index. It exceeds any hall's width in cells. */
const CELLS_PER_ROW = 1e7;

/** @template {Point} T */
export class SpatialGrid {
  /** @type {Map<number, T[]>} */
  #cells = new Map();

  /** @param {number} size The side of a cell. `near` finds at least all points within this distance. */
  constructor(size) {
    this.size = size;
  }

  /** @param {Point} point */
  #cellOf({ x, y }) {
    return Math.floor(y / this.size) * CELLS_PER_ROW + Math.floor(x / this.size);
  }

  /** @param {T} point */
  add(point) {
    const cellIndex = this.#cellOf(point);
    const cell = this.#cells.get(cellIndex);
    if (cell) cell.push(point);
    else this.#cells.set(cellIndex, [point]);
  }

  /**
   * The points in the same cell as `point` and in the eight adjacent cells.
   * @param {Point} point
   */
  near(point) {
    const cellIndex = this.#cellOf(point);
    /** @type {T[]} */
    const found = [];
    for (let i = 0; i < 9; i += 1) {
      found.push(...(this.#cells.get(cellIndex + (Math.floor(i / 3) - 1) * CELLS_PER_ROW + (i % 3) - 1) ?? []));
    }
    return found;
  }
}
