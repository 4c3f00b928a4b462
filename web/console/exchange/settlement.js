// @ts-check
// The money of an exchange, as the guest is told. Only what was paid at the venue is set against the new price: the shop
// refunds an online payment itself, and an unpaid booking has nothing to carry over.

import { methodChoices, withMethod } from "../bookings/payment-method.js";
import { takingsPart } from "../bookings/takings.js";
import { money } from "../localization/localization.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Price } from "../localization/localization.js"
 * @typedef {{difference?: Price | null, method?: string | null}} Settlement
 *   `difference` is what the guest pays, and is negative if they get money back.
 */

/** @param {Price[]} prices */
const sumOf = (prices) => prices.reduce((sum, { amount }) => sum + amount, 0);

/** The amounts that count towards the new price. @param {import("../bookings/booking-actions.js").Booking} booking */
export const creditOf = (booking) =>
  takingsPart(booking, false) === "collected"
    ? booking.places.flatMap(({ price }) => (price?.amount ? [price] : []))
    : [];

/** The server refuses the exchange if it computes another difference.
 * @param {Price[]} prices @param {Price[]} credit In the same currency @returns {Price | undefined} */
export const differenceOf = (prices, credit) =>
  prices.length > 0 ? { amount: sumOf(prices) - sumOf(credit), currency: prices[0].currency } : undefined;

/** "Collect ₩2,000 (Cash)" or "Give back ₩2,000". @param {Settlement} settlement */
export function settlementText({ difference, method }) {
  if (!difference?.amount) return messages.even;

  const amount = money({ ...difference, amount: Math.abs(difference.amount) });
  return withMethod(difference.amount > 0 ? messages.collect(amount) : messages.giveBack(amount), method);
}

/** What to do with the money of an exchange that did not happen. Empty if there is none. @param {Settlement} settlement */
export const reversalText = ({ difference, method }) =>
  difference?.amount
    ? messages.toReverse(settlementText({ difference: { ...difference, amount: -difference.amount }, method }))
    : "";

/** The server does not know a settlement that it refused or never received, so the URL keeps it.
 * @param {Settlement} settlement */
export const settlementParams = ({ difference, method }) => ({
  difference: difference?.amount,
  currency: difference?.currency,
  method,
});

/** The settlement that staff have confirmed, if any. @param {import("../shell/shell.js").Shell} shell
 * @returns {Settlement | null} */
export function askedSettlement({ asked }) {
  const [amount, currency] = [Number(asked.get("difference")), asked.get("currency")];
  const method = methodChoices().find(([name]) => name === asked.get("method"))?.[0];
  return amount && currency ? { difference: { amount, currency }, method } : null;
}
