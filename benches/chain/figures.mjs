// @ts-check
// Reports a benchmark's figures.

import { appendFileSync } from "node:fs";

export const ROUNDS = Number(process.env.USHER_BENCH_ROUNDS ?? 3);

/** @param {number[]} values */
export const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];

/** @param {string} what @param {number} usher @param {string} unit
 * @param {{baseline?: number, at_most?: number, at_least?: number}} [comparison] */
export function record(what, usher, unit, comparison) {
  const line = JSON.stringify({ what, usher, unit, ...comparison });
  console.log(line);
  if (process.env.USHER_BENCH_RESULTS) appendFileSync(process.env.USHER_BENCH_RESULTS, `${line}\n`);
}
