// @ts-check
// drand's quicknet, the public randomness beacon that a draw can wait for.

const CHAIN_HASH = "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971";
/** When the beacon published its first round. */
const FIRST_ROUND_AT_MS = 1_692_803_367_000;
const ROUND_PERIOD_MS = 3_000;
/**
 * The minimum time from the opening to its beacon round. It lets pages and observers save the lobby's ticket list
 * before the round's randomness is published.
 */
const MIN_DELAY_AFTER_OPENING_MS = 60_000;

/** The first beacon round that is published at least a minute after tickets open. @param {number} opensMs */
export function beaconAfter(opensMs) {
  const periods = Math.ceil((opensMs + MIN_DELAY_AFTER_OPENING_MS - FIRST_ROUND_AT_MS) / ROUND_PERIOD_MS);
  return {
    source: "drand-quicknet",
    round: periods + 1,
    round_at: new Date(FIRST_ROUND_AT_MS + periods * ROUND_PERIOD_MS).toISOString(),
  };
}

/** @param {number} round */
export const relayUrl = (round) => `https://api.drand.sh/${CHAIN_HASH}/public/${round}`;
