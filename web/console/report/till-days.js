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

/** Releases up to 0.8.0 do not split a line, so all of it is not stated. @param {TillLine} line @param {MethodPart} part */
function netByMethod(line, part) {
  if (line.by_method) return netOf(line.by_method[part]);
  return part === "not_stated" ? netOf(line) : { ...line.taken, amount: 0 };
}

/** Each day's amounts in one place of payment, newest day first. A day's balance is negative if more was paid out.
 * @param {TillLine[]} lines @param {string} place @param {string} venue Empty for all venues */
export function tillDays(lines, place, venue) {
  const selected = lines.filter((line) => line.payment_place === place && (!venue || isSameVenue(line.venue, venue)));
  return [...groupBy(selected, ({ day }) => day)]
    .reverse()
    .map(([day, ofDay]) => ({
      day,
      taken: ofDay.map((line) => line.taken),
      paidOut: ofDay.map((line) => line.paid_out),
      balance: ofDay.map(netOf),
      balanceOf: (/** @type {MethodPart} */ part) => ofDay.map((line) => netByMethod(line, part)),
    }));
}
