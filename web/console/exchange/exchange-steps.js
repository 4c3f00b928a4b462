// @ts-check
// The commands of an exchange: sell the new seats, then cancel the old booking, then record its refund. In this order,
// an interruption leaves two valid tickets and never none. Every step can be repeated, so finishing means starting again.

import { findReplacement, nullIfNotFound, readBooking, readRefund } from "./exchange-bookings.js";
import { balanceOf } from "./settlement.js";
import { forgetExchange, keepExchange } from "./unfinished-exchanges.js";
import { isCheckedIn, paymentState, referenceOf } from "../bookings/booking-actions.js";
import { refundId } from "../bookings/refunds.js";
import { exchangePaymentReference } from "../bookings/venue-payment.js";
import { problemKind } from "../localization/problems.js";
import { ApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Price } from "./settlement.js"
 * @import { Shell } from "../shell/shell.js"
 *
 * @typedef {"old-changed" | "seats-lost" | "new-cancelled"} Failure Why the old booking was left as it is
 * @typedef {{failure: Failure} | {isOldUsed: true} | {correction: Price[], refundedElsewhere?: Price | null}} Outcome
 *   `correction` is what the guest owes beyond the amount shown, because the old booking changed after the sale.
 */

/** @param {Exchange} exchange */
const saleReason = ({ old }) => messages.saleReason(old.reference, old.opening);

/** Releases the new seats, unless they are booked. The writer decides, so a sale whose response was lost is never
 * mistaken for one that did not happen. @param {Shell} shell @param {Exchange} exchange */
async function releaseUnlessBooked(shell, exchange) {
  const { opening, hold } = exchange.sale;
  try {
    await shell.command("DELETE", `/holds/${hold}`, undefined, saleReason(exchange), opening);
    return true;
  } catch (error) {
    if (error instanceof ApiError && problemKind(error.document) === "hold-booked") return false;
    throw error;
  }
}

/** usher records a payment that books nothing, with a refund due. The guest gets that money back on the spot.
 * @param {Shell} shell @param {Exchange} exchange */
function reverseFailedSale(shell, exchange) {
  const { sale, method } = exchange;
  const path = `/refunds/${refundId(sale.booking, 0)}/payment${queryString({ method })}`;
  return shell.command("PUT", path, undefined, saleReason(exchange), sale.opening).catch(nullIfNotFound);
}

/** @param {Shell} shell @param {Exchange} exchange @returns {Promise<Failure | undefined>} */
async function obstacleToSale(shell, { old, sale }) {
  const [hold, booking, replacement] = await Promise.all([
    shell.list.client(sale.opening).fresh(`/holds/${sale.hold}`),
    readBooking(shell.list.client(old.opening), old.booking),
    findReplacement(shell, old.booking),
  ]);

  if (hold.state === "booked") return undefined;
  if (replacement || isCheckedIn(booking) || paymentState(booking) !== old.terms) return "old-changed";
  return hold.state === "live" ? undefined : "seats-lost";
}

/** @param {Shell} shell @param {Exchange} exchange
 * @returns {Promise<{failure: Failure} | {booking: string, reference: string | null}>} */
async function sellNewSeats(shell, exchange) {
  const { old, sale, method } = exchange;
  const failure = await obstacleToSale(shell, exchange);
  if (failure && (await releaseUnlessBooked(shell, exchange))) {
    await reverseFailedSale(shell, exchange);
    return { failure };
  }

  const path = `/bookings/${sale.booking}${queryString({ method })}`;
  const body = { hold: sale.hold, payment_reference: exchangePaymentReference(old.booking) };
  try {
    const sold = await shell.command("PUT", path, body, saleReason(exchange), sale.opening);
    return sold.state === "booked" ? sold : { failure: "new-cancelled" };
  } catch (error) {
    const kind = error instanceof ApiError ? problemKind(error.document) : "";
    if (!["refund-due", "hold-over", "hold-booked"].includes(kind)) throw error;

    await reverseFailedSale(shell, exchange);
    return { failure: "seats-lost" };
  }
}

/** Records the old booking's refund, if the venue pays it. The shop refunds an online payment.
 * @param {Shell} shell @param {Exchange} exchange @param {string} reason @returns {Promise<Outcome>} */
async function refundOldBooking(shell, exchange, reason) {
  const { old, method, settlement } = exchange;
  const refund = await readRefund(shell.list.client(old.opening), old.booking);
  const isAtVenue = refund?.payment_place === "venue";
  if (isAtVenue && refund.state === "paid" && !exchange.isRefundSent)
    return { correction: [], refundedElsewhere: refund.amount };

  if (isAtVenue) {
    keepExchange(Object.assign(exchange, { isRefundSent: true }));
    const path = `/refunds/${refund.refund}/payment${queryString({ method })}`;
    await shell.command("PUT", path, undefined, reason, old.opening);
  }

  const refunded = isAtVenue && refund.amount ? [refund.amount] : [];
  return { correction: balanceOf({ price: settlement.credit, credit: refunded }) };
}

/** @param {Shell} shell @param {Exchange} exchange @returns {Promise<Outcome>} */
async function runSteps(shell, exchange) {
  const { old, sale } = exchange;
  const sold = await sellNewSeats(shell, exchange);
  if ("failure" in sold) return sold;

  // The server lets staff cancel a ticket that has been used.
  const booking = await readBooking(shell.list.client(old.opening), old.booking);
  if (booking.state === "booked" && isCheckedIn(booking)) return { isOldUsed: true };

  const reason = messages.cancellationReason(referenceOf(sold), sale.opening);
  await shell.command("DELETE", `/bookings/${old.booking}`, undefined, reason, old.opening);
  return refundOldBooking(shell, exchange, reason);
}

/** Runs an exchange to its end. If a request fails, it throws, and the exchange stays stored.
 * @param {Shell} shell @param {Exchange} exchange */
export async function finishExchange(shell, exchange) {
  keepExchange(exchange);
  const outcome = await runSteps(shell, exchange);
  forgetExchange(exchange);
  return outcome;
}
