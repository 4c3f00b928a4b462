// @ts-check
// The step for an exchange whose new booking was cancelled before the old one. The till took the whole new price on
// paper, so recording the whole refund by the same method balances it, while only the difference changes hands.

import { exchangeOfSale, otherKeyWarning, step } from "./last-step.js";
import { reversalText } from "./settlement-text.js";
import { forgetExchange, unfinishedExchangeOf } from "./unfinished-exchanges.js";
import { referenceOf } from "../bookings/booking-actions.js";
import { recordRefund } from "../bookings/refunds.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Refund, Sale } from "./exchange-sales.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** @param {Shell} shell @param {Located} old @param {Sale} sale @param {Refund | null} oldRefund */
export async function reversalStep(shell, old, sale, oldRefund) {
  const stored = unfinishedExchangeOf(old.booking.booking);
  const isOwn = stored?.sale.booking === sale.booking.booking;
  const exchange = isOwn ? stored : await exchangeOfSale(shell, old, sale, oldRefund);

  async function reverse() {
    for (const { refund } of sale.dueRefunds) await recordRefund(shell, refund, sale.method, sale.client.opening);
    if (isOwn) forgetExchange(exchange);
    await shell.go("find", { opening: old.client.opening, q: referenceOf(old.booking) });
  }

  return step(
    "reversal",
    html("h2", { class: "amount" }, reversalText(exchange)),
    html("p", {}, messages.reversalNote(referenceOf(sale.booking), referenceOf(old.booking))),
    otherKeyWarning(shell, exchange),
    html("p", { class: "acts" }, button(messages.recordReversal, reverse, { class: "main", name: "reverse" })),
  );
}
