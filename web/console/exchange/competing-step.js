// @ts-check
// The step for an old booking that two tills exchanged at once, without either seeing the other's sale in time.

import { findLink } from "./exchange-frame.js";
import { withdrawSale } from "./exchange-steps.js";
import { exchangeOfSale, newSummary, otherKeyWarning, record, step } from "./last-step.js";
import { validSales } from "./exchange-sales.js";
import { reversalText } from "./settlement-text.js";
import { keepExchange, latestResultOf, unfinishedExchangeOf } from "./unfinished-exchanges.js";
import { isCheckedIn, referenceOf } from "../bookings/booking-actions.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Located } from "./exchange-bookings.js"
 * @import { Refund, Sale } from "./exchange-sales.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** Prefers the sale of the till that recorded the old booking's refund, because only that drawer has the credit.
 * @param {Sale[]} valid Earliest first @param {Exchange | undefined} own */
function saleToKeep(valid, own) {
  const isOwn = (/** @type {Sale} */ { booking }) => booking.booking === own?.sale.booking;
  const credited = valid.find((sale) => own?.refundedBy === (isOwn(sale) ? "this-till" : "another-till"));
  return valid.find(({ booking }) => isCheckedIn(booking)) ?? credited ?? valid[0];
}

/** @param {Shell} shell @param {Located} old @param {Sale[]} sales @param {Refund | null} oldRefund */
export async function competingStep(shell, old, sales, oldRefund) {
  const id = old.booking.booking;
  const own = unfinishedExchangeOf(id) ?? latestResultOf(id)?.exchange;
  const kept = saleToKeep(validSales(sales), own);
  const others = sales.filter((sale) => sale !== kept);
  const ownSurplus = others.find(({ booking }) => booking.booking === own?.sale.booking);
  const surplus = ownSurplus ?? others[0];

  const exchange = own && ownSurplus ? own : await exchangeOfSale(shell, old, surplus, oldRefund);
  // The reminder stays until this till has undone its sale.
  if (ownSurplus) keepExchange(exchange);

  const reference = referenceOf(surplus.booking);
  const isValid = surplus.booking.state === "booked";
  return step(
    "competing",
    html("h2", {}, messages.exchangedTwice(referenceOf(old.booking))),
    html("p", { class: "alarm" }, messages.keepOnly(referenceOf(kept.booking), reference)),
    html("p", {}, ownSurplus ? messages.surplusSoldHere : messages.surplusSoldElsewhere),
    html("p", {}, messages.toReverse, " ", html("b", {}, reversalText(exchange))),
    otherKeyWarning(shell, exchange),
    await newSummary(kept),
    isValid && (await newSummary(surplus, messages.secondBooking(reference))),
    html(
      "p",
      { class: "acts" },
      button(messages.undoSurplus(reference), () => record(shell, old, exchange, withdrawSale), {
        class: "main",
        name: "undo",
      }),
      findLink(shell, kept, messages.showNewBooking),
    ),
  );
}
