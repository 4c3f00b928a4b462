// @ts-check
// Estimates a visitor's number from the published draw, so that a large crowd can stagger its requests, front of the
// queue first.

import { digest } from "../shared/digest.js";

/** Visitors within this many numbers of the serving number make their requests without delay. */
const UNDELAYED_VISITOR_COUNT = 2_000;
/** The request delay added for each queue number further back. It spreads the requests at 2,000 visitors per second. */
const DELAY_MS_PER_NUMBER = 0.5;
/**
 * The safety margin of the queue number estimate, in standard deviations. Only one visitor in a billion has a real
 * number that is lower than the estimate by more than this.
 */
const MARGIN_STANDARD_DEVIATIONS = 6;

/** @typedef {{seed: string, cohort_root: string, beacon: {randomness: string} | null, count: number}} Draw */

/**
 * Estimates a ticket's number. The draw sorts by a uniformly distributed key, so the count of smaller keys is
 * binomially distributed.
 * @param {Draw} draw
 * @param {string} ticket A queue ticket that took part in the draw
 * @returns {Promise<{expected: number, lowest: number}>}
 */
export async function estimateRank({ seed, cohort_root: root, beacon, count }, ticket) {
  const input = `${seed}${root}${beacon?.randomness ?? ""}${ticket}`;
  const key = await digest(Uint8Array.from(input.match(/../g) ?? [], (byte) => parseInt(byte, 16)));
  const share = key.subarray(0, 6).reduce((value, byte) => value * 256 + byte, 0) / 2 ** 48;
  const expected = share * count;
  return { expected, lowest: expected - MARGIN_STANDARD_DEVIATIONS * Math.sqrt(expected * (1 - share)) };
}

/**
 * How long a visitor postpones a request that the whole crowd needs to make. The delay grows with the distance between
 * their queue number and the serving number. It ignores positions, so absent visitors cannot make it too long.
 * @param {number} number
 * @param {number} servingNumber
 */
export const backDelayMs = (number, servingNumber) =>
  Math.max(number - servingNumber - UNDELAYED_VISITOR_COUNT, 0) * DELAY_MS_PER_NUMBER;
