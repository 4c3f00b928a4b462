// @ts-check
// The revenue that every screen shows: all sellers' booked seats, less what was never collected.

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{tickets: number, amount: Price[]}} Subtotal
 * @typedef {{revenue: Subtotal, paid_online?: Subtotal, collected?: Subtotal, due?: Subtotal,
 *   never_collected?: Subtotal}} Takings
 * @typedef {{takings?: Takings} & (Subtotal | {booked: number, revenue: Price[], house_value: Price[]})} Sales
 *   The API's figures of a film, day or ticket type, or of a showing, price category or opening.
 */

/** During a rolling release, `sales` may come from release 0.4.0, which sends no `takings`. The parts are then unknown.
 * @param {Sales} sales @returns {Takings} */
export function takingsOf(sales) {
  if (sales.takings) return sales.takings;
  if ("tickets" in sales) return { revenue: sales };
  return { revenue: { tickets: sales.booked, amount: [...sales.revenue, ...sales.house_value] } };
}

/** @param {Sales} sales */
export const revenueOf = (sales) => takingsOf(sales).revenue.amount;
