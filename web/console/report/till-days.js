// @ts-check
// Adds up the lines of the till by day.

import { isSameVenue } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{day: string, venue: string | null, payment_place: string, taken: Price, paid_out: Price}} TillLine
 */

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
      balance: ofDay.map((line) => ({ ...line.taken, amount: line.taken.amount - line.paid_out.amount })),
    }));
}
