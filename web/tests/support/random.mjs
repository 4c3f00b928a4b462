// @ts-check
// Seeded randomness for property tests.

import { createHash } from "node:crypto";

/** The seeds to run: a few by default, and all with `USHER_STACK_ALL_SEEDS`. @param {number} quick @param {number} all */
export const seeds = (quick, all) =>
  Array.from({ length: process.env.USHER_STACK_ALL_SEEDS ? all : quick }, (_, index) => index + 1);

/** @param {string | number} seed */
export function seededRandom(seed) {
  let count = 0;
  /** A whole number from 0 to `limit - 1`. @param {number} limit */
  const below = (limit) => createHash("sha256").update(`${seed} ${count++}`).digest().readUInt32BE() % limit;
  /** @type {<Item>(items: Item[]) => Item} */
  const pick = (items) => items[below(items.length)];
  return { below, pick };
}
