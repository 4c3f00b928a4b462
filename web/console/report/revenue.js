// @ts-check
// The revenue that every screen shows: all sellers' booked seats, less what was never collected.

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{tickets: number, amount: Price[]}} Subtotal
 * @typedef {{revenue: Subtotal, paid_online?: Subtotal, collected?: Subtotal, due?: Subtotal,
 *   never_collected?: Subtotal}} Takings
 * @typedef {{takings?: Takings} & (Subtotal & {house?: Subtotal} |
 *   {booked: number, revenue: Price[], house_booked: number, house_value: Price[]})} Sales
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

/** What staff sold at the box office. The API's `box_office` includes kiosks and other sales channels.
 * @param {Sales} sales @returns {Subtotal | undefined} */
export const houseSalesOf = (sales) =>
  "tickets" in sales ? sales.house : { tickets: sales.house_booked, amount: sales.house_value };
