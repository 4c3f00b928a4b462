// @ts-check
// Tells what becomes of the visitor's money when a booking is cancelled, or when a payment arrives too late to book.

import { total } from "./choice.js";
import { cost } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { Problem, ticketOf } from "../shared/session.js";

/** An expired hold is polled more often, but a refund is less urgent than a ticket. */
const HISTORY_POLL_MS = 15_000;
/** The reasons for which an expired hold's payment can be refunded. */
const LATE_REASONS = ["seats-taken", "too-late", "too-many-seats", "other-seats"];

/**
 * The sentence about the money of a booking that is cancelled, or about to be. Undefined if it was free, or if only the
 * buyer's device knows how it was paid.
 * @param {string} tag
 * @param {{booking: {due?: object}, paidAt?: string, isFound?: boolean}} record
 * @param {{places: {price?: import("./fares.js").Money | null}[], paysInShop: boolean, isShowingCancelled?: boolean}} sale
 *   `places` are those from before the cancellation.
 */
export function cancellationMoney(tag, { booking, paidAt, isFound }, { places, paysInShop, isShowingCancelled }) {
  const messages = purchaseMessages[tag];
  const hasPrice = total(places).some(({ amount }) => amount > 0);

  if (paidAt) return hasPrice ? messages.refundAtVenue(String(cost(tag, places))) : messages.refundAtVenueUnknown;
  if (booking.due) return messages.nothingToPay;
  if (paysInShop) return isShowingCancelled ? messages.refundDue : messages.cancelMoney;
  return hasPrice && !isFound ? messages.nothingToPay : undefined;
}

/**
 * Why a payment was refunded after a hold's deadline; undefined if none was. The history does not name the hold.
 * @param {{at: string, refund?: string}[]} events
 * @param {{expiresAt: string}} hold
 */
export const lateRefundIn = (events, { expiresAt }) =>
  events.findLast(({ at, refund = "" }) => LATE_REASONS.includes(refund) && Date.parse(at) >= Date.parse(expiresAt))
    ?.refund;

/**
 * Finds out whether an expired hold's payment has arrived and is refunded. Only the queue ticket's history has that.
 * @param {import("../shared/session.js").Session} session
 * @param {any} hold An element of `Holds.all`.
 * @returns {Promise<string | undefined>} The refund's reason.
 */
export async function findLateRefund(session, hold) {
  const isRecent = Date.now() - hold.historyReadAt < HISTORY_POLL_MS;
  if (hold.state !== "expired" || !hold.wasPaying || hold.refund || isRecent) return undefined;

  hold.historyReadAt = Date.now();
  // The visitor may have got in line again since, with another queue ticket.
  const url = `${session.base}/tickets/${await ticketOf(hold.secret)}/history`;
  try {
    const { events } = await session.request("GET", url, { mine: true, secret: hold.secret, fresh: true });
    return lateRefundIn(events, hold);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    return undefined;
  }
}
