// @ts-check
// Decides which bookings are past, and in which order the page and the SDK list them.

/** @typedef {import("./showings.js").Showing} Showing */

/** A showing without an end time is assumed to last this long, or as long as it is on sale. */
const ASSUMED_LENGTH_S = 6 * 3_600;

/**
 * Whether a ticket's showing has ended. Sales often stop much earlier, while the ticket is still needed.
 * @param {Pick<Showing, "starts_at" | "ends_at"> | undefined} showing
 * @param {number} now
 * @param {{sold_until_s?: number}} [rules]
 */
export function hasEnded(showing, now, { sold_until_s: soldUntilS = 86_400 } = {}) {
  if (!showing) return false;
  if (showing.ends_at) return Date.parse(showing.ends_at) <= now;
  return Date.parse(showing.starts_at) + Math.max(soldUntilS, ASSUMED_LENGTH_S) * 1_000 <= now;
}

/**
 * Sorts upcoming tickets first, starting with the next one, then cancelled ones, then past ones from the latest back.
 * @template Item
 * @param {Item[]} items
 * @param {(item: Item) => {showing?: Pick<Showing, "starts_at">, isCancelled: boolean, isPast?: boolean}} describe
 */
export function inTicketOrder(items, describe) {
  return items
    .map((item) => {
      const { showing, isCancelled, isPast } = describe(item);
      const startsAt = showing ? Date.parse(showing.starts_at) : 0;
      return { item, group: isPast ? 2 : Number(isCancelled), at: isPast ? -startsAt : startsAt };
    })
    .sort((a, b) => a.group - b.group || a.at - b.at)
    .map(({ item }) => item);
}
