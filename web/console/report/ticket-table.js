// @ts-check
// The table of ticket counts and amounts that the report uses for each grouping, such as by film or by day.

import { html, table } from "../widgets/markup.js";
import { number, formatTotals } from "../localization/localization.js";
import { messages } from "./messages/report.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{tickets: number, amount: Price[]}} Subtotal
 * @typedef {Subtotal & {box_office?: Subtotal, unpaid?: Subtotal}} Figures
 * @typedef {{name: import("../widgets/markup.js").Content, figures: Figures, kind?: "sum" | "detail"}} Row
 */

/** The table's figures for a showing, a price category or the whole opening. The API reports the value of staff
 * bookings separately from `revenue`, so this combines the two.
 * @param {{booked: number, revenue: Price[], house_value: Price[], box_office?: Subtotal, unpaid?: Subtotal}} sales
 * @returns {Figures} */
export const ticketFigures = ({ booked, revenue, house_value: house, box_office, unpaid }) => ({
  tickets: booked,
  amount: [...revenue, ...house],
  box_office,
  unpaid,
});

/** The figures of the whole opening. @param {any} report */
export const openingFigures = ({ total, box_office, unpaid }) => ticketFigures({ ...total, box_office, unpaid });

/** @param {Figures[]} all @returns {Figures} */
export function sumFigures(all) {
  const sum = (/** @type {(Subtotal | undefined)[]} */ parts) => ({
    tickets: parts.reduce((count, part) => count + (part?.tickets ?? 0), 0),
    amount: parts.flatMap((part) => part?.amount ?? []),
  });
  return { ...sum(all), box_office: sum(all.map((it) => it.box_office)), unpaid: sum(all.map((it) => it.unpaid)) };
}

/** Formats the sum of `prices`, with one line per currency. @param {Price[]} prices */
const amountLines = (prices) =>
  [...new Set(prices.map(({ currency }) => currency))]
    .sort()
    .map((code) => html("div", {}, formatTotals(prices.filter(({ currency }) => currency === code)), " "));

/** @param {Subtotal | undefined} part */
function partContent(part) {
  if (!part) return "";
  return part.tickets > 0 ? [...amountLines(part.amount), html("small", {}, units.tickets(part.tickets))] : "–";
}

/** @param {Row} row */
const rowCells = ({ name, figures: { tickets, amount, box_office: boxOffice, unpaid }, kind }) => [
  html("th", { scope: "row", class: kind }, name),
  ...[number(tickets), amount.length > 0 ? amountLines(amount) : "–", partContent(boxOffice), partContent(unpaid)].map(
    (content) => html("td", { class: "n" }, content),
  ),
];

/**
 * @param {string} label The table's accessible name
 * @param {string} heading The first column's heading
 * @param {Row[]} rows
 * @param {Figures} total
 * @param {string} [totalName]
 */
export function ticketTable(label, heading, rows, total, totalName = messages.total) {
  const columns = [messages.tickets, messages.amount, messages.boxOffice, messages.unpaid];
  return table(
    label,
    [heading, ...columns.map((text) => html("th", { scope: "col", class: "n" }, text))],
    [...rows.map(rowCells), rowCells({ name: totalName, figures: total, kind: "sum" })],
    "rows takings",
  );
}
