// @ts-check
// Adds up the lines of the till by day.

import { isSameVenue } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{taken: Price, paid_out: Price}} Movement
 * @typedef {import("../bookings/payment-method.js").Method | "not_stated"} MethodPart
 * @typedef {Movement & {day: string, venue: string | null, payment_place: string,
 *   by_method?: Record<MethodPart, Movement>}} TillLine
 */

/** @param {Movement} movement */
const netOf = ({ taken, paid_out: paidOut }) => ({ ...taken, amount: taken.amount - paidOut.amount });

/** Each day's amounts in one place of payment, newest day first. A day's balance is negative if more was paid out.
 * @param {TillLine[]} lines @param {string} place @param {string} venue Empty for all venues */
export function tillDays(lines, place, venue) {
  const selected = lines.filter((line) => line.payment_place === place && (!venue || isSameVenue(line.venue, venue)));
  return [...groupBy(selected, ({ day }) => day)].reverse().map(([day, ofDay]) => ({
    day,
    taken: ofDay.map((line) => line.taken),
    paidOut: ofDay.map((line) => line.paid_out),
    balance: ofDay.map(netOf),
    // Online payments have no methods.
    balanceOf: (/** @type {MethodPart} */ part) =>
      ofDay.flatMap(({ by_method: methods }) => (methods ? netOf(methods[part]) : [])),
  }));
}
