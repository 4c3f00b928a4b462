// @ts-check
// The exchanges that this device has begun to record and has not finished. Each is stored before its first irreversible
// command, so that it outlives a reload or a closed tab. The staff key is never stored, only its name.

import { latestExchange } from "../shell/saved-settings.js";

/**
 * @typedef {object} Exchange
 * @property {{opening: string, booking: string, reference: string, terms: string}} old
 *   `terms` are the seats and the payment state that the amount was based on
 * @property {{opening: string, showing: string, hold: string, booking: string}} sale
 * @property {import("./settlement.js").Settlement} settlement
 * @property {import("../bookings/payment-method.js").Method} method
 * @property {string} [key] The name of the key whose drawer has the money, if that is known
 * @property {boolean} [isRefundSent] Tells this device's own refund from another till's, if the response was lost
 * @property {"this-till" | "another-till"} [refundedBy] Who recorded the old booking's refund, if that is certain
 */

const PREFIX = "usher-exchange/";

/** Without `localStorage`, an interrupted exchange is still found through its new booking.
 * @template T @param {() => T} action */
function ifStorageWorks(action) {
  try {
    return action();
  } catch (error) {
    if (error instanceof DOMException) return undefined;
    throw error;
  }
}

/** @returns {Exchange[]} */
export const unfinishedExchanges = () =>
  (ifStorageWorks(() => Object.entries(localStorage)) ?? [])
    .filter(([name]) => name.startsWith(PREFIX))
    .map(([, exchange]) => JSON.parse(exchange));

/** @param {string} booking The old booking's id */
export const unfinishedExchangeOf = (booking) => unfinishedExchanges().find(({ old }) => old.booking === booking);

/** @param {Exchange} exchange */
export const keepExchange = (exchange) =>
  ifStorageWorks(() => localStorage.setItem(PREFIX + exchange.old.booking, JSON.stringify(exchange)));

/** @param {Exchange} exchange */
export const forgetExchange = ({ old }) => ifStorageWorks(() => localStorage.removeItem(PREFIX + old.booking));

/** The result of this tab's last exchange, if that was of `booking`. The server does not know what the guest was asked
 * to pay. @param {string} booking The old booking's id
 * @returns {{exchange: Exchange, outcome: import("./exchange-steps.js").Outcome} | undefined} */
export function latestResultOf(booking) {
  const latest = latestExchange.read();
  return latest?.exchange.old.booking === booking ? latest : undefined;
}
