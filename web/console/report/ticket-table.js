// @ts-check
// The table of ticket counts and amounts that the report uses for each grouping, such as by film or by day.

import { html, table } from "../widgets/markup.js";
import { number, formatTotals } from "../localization/localization.js";
import { houseSalesOf } from "./revenue.js";
import { messages } from "./messages/report.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("./revenue.js").Subtotal} Subtotal
 * @typedef {import("./revenue.js").Takings & {house: Subtotal}} Figures
 * @typedef {{name: import("../widgets/markup.js").Content, figures: Figures, kind?: "sum" | "detail"}} Row
 */

/** The columns after the revenue, each with its heading. */
const partColumns = () =>
  /** @type {[keyof Figures, string][]} */ ([
    ["paid_online", messages.paidOnline],
    ["collected", messages.collected],
    ["due", messages.stillDue],
    ["never_collected", messages.neverCollected],
    ["house", messages.boxOffice],
  ]);

/** @param {import("./revenue.js").Sales} sales @returns {Figures} */
export const ticketFigures = (sales) => ({ ...sales.takings, house: houseSalesOf(sales) });

/** The figures of the whole opening. @param {any} report */
export const openingFigures = ({ total }) => ticketFigures(total);

/** @param {Figures[]} all @returns {Figures} */
export function sumFigures(all) {
  const sum = (/** @type {keyof Figures} */ name) => ({
    tickets: all.reduce((count, figures) => count + figures[name].tickets, 0),
    amount: all.flatMap((figures) => figures[name].amount),
  });
  const parts = Object.fromEntries(partColumns().map(([name]) => [name, sum(name)]));
  return /** @type {Figures} */ ({ revenue: sum("revenue"), ...parts });
}

/** Formats the sum of `prices`, with one line per currency. @param {Price[]} prices */
export const amountLines = (prices) =>
  [...new Set(prices.map(({ currency }) => currency))]
    .sort()
    .map((code) => html("div", {}, formatTotals(prices.filter(({ currency }) => currency === code)), " "));

/** @param {Subtotal} part */
function partContent(part) {
  return part.tickets > 0 ? [...amountLines(part.amount), html("small", {}, units.tickets(part.tickets))] : "–";
}

/** @param {Row} row */
function rowCells({ name, figures, kind }) {
  const { tickets, amount } = figures.revenue;
  const parts = partColumns().map(([part]) => partContent(figures[part]));
  return [
    html("th", { scope: "row", class: kind }, name),
    ...[number(tickets), amount.length > 0 ? amountLines(amount) : "–", ...parts].map((content) =>
      html("td", { class: "n" }, content),
    ),
  ];
}

/**
 * @param {string} label The table's accessible name
 * @param {string} heading The first column's heading
 * @param {Row[]} rows
 * @param {Figures} total
 * @param {string} [totalName]
 */
export function ticketTable(label, heading, rows, total, totalName = messages.total) {
  const columns = [messages.tickets, messages.revenue, ...partColumns().map(([, text]) => text)];
  return table(
    label,
    [heading, ...columns.map((text) => html("th", { scope: "col", class: "n" }, text))],
    [...rows.map(rowCells), rowCells({ name: totalName, figures: total, kind: "sum" })],
    "rows takings",
  );
}
