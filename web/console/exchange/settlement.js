// @ts-check
// The money of an exchange. Only what was paid at the venue is set against the new price: the shop refunds an online
// payment itself, and an unpaid booking has nothing to carry over.

import { takingsPart } from "../bookings/takings.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{price: Price[], credit: Price[]}} Settlement The new seats' prices, and what the venue refunds
 */

/** @param {{price?: Price | null}[]} places */
export const pricesOf = (places) => places.flatMap(({ price }) => (price?.amount ? [price] : []));

/** @param {import("../bookings/booking-actions.js").Booking} booking */
export const creditOf = (booking) => (takingsPart(booking, false) === "collected" ? pricesOf(booking.places) : []);

/** What the guest owes in each currency: negative if they get money back, and nothing where it is even.
 * @param {Settlement} settlement @returns {Price[]} */
export function balanceOf({ price, credit }) {
  const signed = [...price, ...credit.map((it) => ({ ...it, amount: -it.amount }))];
  return [...groupBy(signed, ({ currency }) => currency)]
    .map(([currency, parts]) => ({ currency, amount: parts.reduce((sum, { amount }) => sum + amount, 0) }))
    .filter(({ amount }) => amount !== 0);
}

/** The old booking's credit, as the server has it.
 * @param {import("./exchange-bookings.js").Located} old @param {import("./exchange-sales.js").Refund | null} refund */
export function recordedCredit({ booking }, refund) {
  if (booking.state === "booked") return creditOf(booking);
  return refund?.payment_place === "venue" ? pricesOf([{ price: refund.amount }]) : [];
}
