// @ts-check
// The commands of an exchange: sell the new seats, then cancel the old booking, then record its refund. In this order,
// an interruption leaves two valid tickets and never none. Every step can be repeated, so finishing means starting again.
// No command spans two openings, so two tills can both sell. The later one then withdraws its sale.

import { nullIfNotFound, readBooking, readRefund } from "./exchange-bookings.js";
import { creditedSale, findSales, validSales } from "./exchange-sales.js";
import { balanceOf } from "./settlement.js";
import { keepExchange } from "./unfinished-exchanges.js";
import { isCheckedIn, paymentState, referenceOf } from "../bookings/booking-actions.js";
import { refundId } from "../bookings/refund-id.js";
import { exchangePaymentReference } from "../bookings/venue-payment.js";
import { problemKind } from "../localization/problems.js";
import { ApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Price } from "./settlement.js"
 * @import { Sale } from "./exchange-sales.js"
 * @import { Shell } from "../shell/shell.js"
 *
 * @typedef {"old-changed" | "seats-lost" | "new-cancelled" | "exchanged-elsewhere" | "other-cancelled"} Failure
 *   Why the old booking was left as it is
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

/** Records the refund of a sale that booked nothing or was withdrawn, so that the drawer is as it was before.
 * @param {Shell} shell @param {Exchange} exchange */
function reverseFailedSale(shell, exchange) {
  const { sale, method } = exchange;
  const path = `/refunds/${refundId(sale.booking, 0)}/payment${queryString({ method })}`;
  return shell.command("PUT", path, undefined, saleReason(exchange), sale.opening).catch(nullIfNotFound);
}

/** @param {Shell} shell @param {Exchange} exchange @returns {Promise<Failure | undefined>} */
async function obstacleToSale(shell, { old, sale }) {
  const [hold, booking, { sales }] = await Promise.all([
    shell.list.client(sale.opening).fresh(`/holds/${sale.hold}`),
    readBooking(shell.list.client(old.opening), old.booking),
    findSales(shell, old.booking),
  ]);

  if (hold.state === "booked") return undefined;
  if (validSales(sales).length > 0) return "exchanged-elsewhere";
  if (isCheckedIn(booking) || paymentState(booking) !== old.terms) return "old-changed";
  return hold.state === "live" ? undefined : "seats-lost";
}

/** @param {Shell} shell @param {Exchange} exchange
 * @returns {Promise<{failure: Failure} | {booking: string, reference: string | null, state: string}>} */
async function sellNewSeats(shell, exchange) {
  const { old, sale, method } = exchange;
  const failure = await obstacleToSale(shell, exchange);
  if (failure && (await releaseUnlessBooked(shell, exchange))) {
    await reverseFailedSale(shell, exchange);
    return { failure };
  }

  const path = `/bookings/${sale.booking}${queryString({ method })}`;
  const body = { hold: sale.hold, payment_reference: exchangePaymentReference(old.booking, method) };
  try {
    return await shell.command("PUT", path, body, saleReason(exchange), sale.opening);
  } catch (error) {
    const kind = error instanceof ApiError ? problemKind(error.document) : "";
    if (!["refund-due", "hold-over", "hold-booked"].includes(kind)) throw error;

    await reverseFailedSale(shell, exchange);
    return { failure: "seats-lost" };
  }
}

/** @param {Sale[]} sales @param {Exchange} exchange */
const hasOtherValidSale = (sales, { sale }) =>
  validSales(sales).some(({ booking }) => booking.booking !== sale.booking);

/** Undoes the sale of an exchange that another till has made too. It never cancels the guest's only new booking.
 * @param {Shell} shell @param {Exchange} exchange @returns {Promise<Outcome>} */
export async function withdrawSale(shell, exchange) {
  const { old, sale } = exchange;
  const { sales } = await findSales(shell, old.booking);
  if (!hasOtherValidSale(sales, exchange)) return { failure: "other-cancelled" };

  const reason = messages.withdrawalReason(old.reference, old.opening);
  await shell.command("DELETE", `/bookings/${sale.booking}`, undefined, reason, sale.opening);
  await reverseFailedSale(shell, exchange);
  return { failure: "exchanged-elsewhere" };
}

/** Whether another till's sale counts instead of this one. Only the later of two gives way, so they never both do.
 * @param {Sale[]} sales @param {Exchange} exchange */
function mustGiveWay(sales, exchange) {
  const own = sales.find(({ booking }) => booking.booking === exchange.sale.booking);
  if (!own || !hasOtherValidSale(sales, exchange)) return false;
  if (own.booking.state !== "booked") return true;
  return validSales(sales)[0] !== own && !exchange.isRefundSent && !isCheckedIn(own.booking);
}

/** Records a refund, and notes in `exchange` which till did so: the writer responds with 201 only to the first.
 * @param {Shell} shell @param {Exchange} exchange @param {string} refund @param {string} reason */
async function recordRefund(shell, exchange, refund, reason) {
  const { old, method, isRefundSent: wasSent } = exchange;
  keepExchange(Object.assign(exchange, { isRefundSent: true }));

  const url = `/v1/openings/${old.opening}/refunds/${refund}/payment${queryString({ method, reason })}`;
  const { status, document, isRetry } = await shell.desk.commandWithStatus("PUT", url);
  shell.saw(old.opening, document.as_of);

  if (status === 201) exchange.refundedBy = "this-till";
  else if (!wasSent && !isRetry) exchange.refundedBy = "another-till";
}

/** Records the old booking's refund, if the venue pays it. The shop refunds an online payment.
 * @param {Shell} shell @param {Exchange} exchange @param {string} reason @returns {Promise<Outcome>} */
async function refundOldBooking(shell, exchange, reason) {
  const { old, settlement } = exchange;
  const refund = await readRefund(shell.list.client(old.opening), old.booking);
  const isAtVenue = refund?.payment_place === "venue";
  if (isAtVenue) await recordRefund(shell, exchange, refund.refund, reason);
  if (exchange.refundedBy === "another-till") return { correction: [], refundedElsewhere: refund?.amount };

  const refunded = isAtVenue && refund.amount ? [refund.amount] : [];
  return { correction: balanceOf({ price: settlement.credit, credit: refunded }) };
}

/** Does whatever an exchange still lacks. @param {Shell} shell @param {Exchange} exchange @returns {Promise<Outcome>} */
export async function finishExchange(shell, exchange) {
  const { old, sale } = exchange;
  const client = shell.list.client(old.opening);
  const sold = await sellNewSeats(shell, exchange);
  if ("failure" in sold) return sold;

  const [booking, { sales }] = await Promise.all([readBooking(client, old.booking), findSales(shell, old.booking)]);
  if (mustGiveWay(sales, exchange)) return withdrawSale(shell, exchange);

  if (sold.state !== "booked") {
    const credited = creditedSale(sales, await readRefund(client, old.booking));
    if (credited?.booking.booking !== sale.booking) return { failure: "new-cancelled" };
  }

  // The server lets staff cancel a ticket that has been used.
  if (booking.state === "booked" && isCheckedIn(booking)) return { isOldUsed: true };

  const reason = messages.cancellationReason(referenceOf(sold), sale.opening);
  await shell.command("DELETE", `/bookings/${old.booking}`, undefined, reason, old.opening);
  return refundOldBooking(shell, exchange, reason);
}
