// @ts-check
// Recognises that an exchange which this device stored as unfinished needs nothing more, usually because another till
// has finished or reversed it.

import { nullIfNotFound, readRefund } from "./exchange-bookings.js";
import { competingSales, creditedSale, findSales } from "./exchange-sales.js";
import { balanceOf, pricesOf } from "./settlement.js";
import { forgetExchange } from "./unfinished-exchanges.js";
import { latestExchange } from "../shell/saved-settings.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Refund, Sale } from "./exchange-sales.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** Without its own sale, an exchange is never settled: only this till knows whether money changed hands for it.
 * @param {Exchange} exchange @param {{state: string}} old @param {Refund | null} oldRefund @param {Sale[]} sales */
export function isSettled({ sale }, old, oldRefund, sales) {
  const own = sales.find(({ booking }) => booking.booking === sale.booking);
  if (!own || competingSales(sales).length > 0) return false;
  if (creditedSale(sales, oldRefund) !== own) return own.dueRefunds.length === 0;

  return old.state === "cancelled" && !(oldRefund?.state === "due" && oldRefund.payment_place === "venue");
}

/** Costs two requests while neither booking is cancelled. @param {Shell} shell @param {Exchange} exchange */
export async function readIsSettled(shell, exchange) {
  const { old, sale } = exchange;
  const [oldBooking, newBooking] = await Promise.all(
    [old, sale].map((it) => shell.list.client(it.opening).fresh(`/bookings/${it.booking}`).catch(nullIfNotFound)),
  );
  if (!oldBooking || !newBooking || (oldBooking.state === "booked" && newBooking.state === "booked")) return false;

  const [oldRefund, { sales, isComplete }] = await Promise.all([
    readRefund(shell.list.client(old.opening), old.booking),
    findSales(shell, old.booking),
  ]);
  return isComplete && isSettled(exchange, oldBooking, oldRefund, sales);
}

/** Forgets a settled exchange, and keeps its outcome for the last step.
 * @param {Exchange} exchange @param {Refund | null} oldRefund */
export function closeSettled(exchange, oldRefund) {
  const refunded = oldRefund?.payment_place === "venue" ? oldRefund.amount : null;
  const outcome = {
    correction: balanceOf({ price: exchange.settlement.credit, credit: pricesOf([{ price: refunded }]) }),
    refundedElsewhere: exchange.isRefundSent ? null : refunded,
  };

  forgetExchange(exchange);
  latestExchange.keep({ exchange, outcome });
}
