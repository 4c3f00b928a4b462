// @ts-check
// The revenue that every screen shows: all sellers' booked seats, less what was never collected.

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("../shell/shell.js").Schemas["Subtotal"]} Subtotal
 * @typedef {import("../shell/shell.js").Schemas["Takings"]} Takings
 * @typedef {{takings: Takings} & (Subtotal & {house: Subtotal} | {house_booked: number, house_value: Price[]})} Sales
 *   The API's figures of a film, day or ticket type, or of a showing, price category or opening.
 */

/** @param {Sales} sales */
export const revenueOf = (sales) => sales.takings.revenue.amount;

/** What staff sold at the box office. The API's `box_office` includes kiosks and other sales channels.
 * @param {Sales} sales @returns {Subtotal} */
export const houseSalesOf = (sales) =>
  "tickets" in sales ? sales.house : { tickets: sales.house_booked, amount: sales.house_value };
