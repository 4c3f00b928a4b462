// @ts-check
// Says what the guest of an exchange pays or gets back.

import { balanceOf } from "./settlement.js";
import { methodLabels } from "../bookings/payment-method.js";
import { money } from "../localization/localization.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Price } from "./settlement.js"
 */

/** "Collect ₩2,000" or "Give back ₩2,000". @param {Price[]} balance */
export const balanceText = (balance) =>
  balance
    .map((price) =>
      price.amount > 0 ? messages.collect(money(price)) : messages.giveBack(money({ ...price, amount: -price.amount })),
    )
    .join(", ") || messages.even;

/** "Collect ₩2,000 (Cash)". @param {Pick<Exchange, "settlement" | "method">} exchange */
export function agreedText({ settlement, method }) {
  const balance = balanceOf(settlement);
  return balanceText(balance) + (balance.length > 0 ? ` (${methodLabels()[method]})` : "");
}

/** The opposite of what the guest was asked to pay. @param {Pick<Exchange, "settlement" | "method">} exchange */
export const reversalText = ({ settlement: { price, credit }, method }) =>
  agreedText({ settlement: { price: credit, credit: price }, method });
