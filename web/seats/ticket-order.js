// @ts-check
// Decides which bookings are past or used, and in which order the page and the SDK list them.

import { showingEnd } from "../shared/venue-calendar.js";

/** @typedef {import("./showings.js").Showing} Showing */

/** A showing without an end time is assumed to last this long, or as long as it is on sale. */
const ASSUMED_LENGTH_S = 6 * 3_600;

/**
 * Whether a ticket's showing has ended. Sales often stop much earlier, while the ticket is still needed.
 * @param {Pick<Showing, "starts_at" | "ends_at"> | undefined} showing
 * @param {number} now
 * @param {{sold_until_s?: number}} [rules]
 */
export function hasEnded(showing, now, rules) {
  if (!showing) return false;
  return Math.max(showingEnd(showing, rules), showingEnd(showing, { sold_until_s: ASSUMED_LENGTH_S })) <= now;
}

/** The ids of a booking's seats that are checked in. A check-in that lists no seats is for all of them.
 * @param {{seats: string[], booking: {check_ins?: {seats: string[]}[]}}} record */
export const usedSeats = ({ seats, booking }) =>
  seats.filter((seat) => booking.check_ins?.some((each) => each.seats.length === 0 || each.seats.includes(seat)));

/**
 * Sorts upcoming tickets first, starting with the next one, then cancelled ones, then past ones from the latest back.
 * An upcoming ticket that the visitor has chosen comes before all others.
 * @template Item
 * @param {Item[]} items
 * @param {(item: Item) => {showing?: Pick<Showing, "starts_at">, isCancelled: boolean, isPast?: boolean, isChosen?: boolean}} describe
 */
export function inTicketOrder(items, describe) {
  return items
    .map((item) => {
      const { showing, isCancelled, isPast, isChosen } = describe(item);
      const startsAt = showing ? Date.parse(showing.starts_at) : 0;
      return { item, group: isPast ? 2 : isCancelled ? 1 : isChosen ? -1 : 0, at: isPast ? -startsAt : startsAt };
    })
    .sort((a, b) => a.group - b.group || a.at - b.at)
    .map(({ item }) => item);
}
