// @ts-check
// The report's sales by film, day and ticket type, from which a cinema settles with distributors.

import { downloadButtons } from "../widgets/download-buttons.js";
import { field, html, redraw, table } from "../widgets/markup.js";
import { language, number, localizedTitle } from "../localization/localization.js";
import { amountLines, openingFigures, ticketFigures, ticketTable } from "./ticket-table.js";
import { messages } from "./messages/report.messages.js";

/** The most films that the table lists. An opening may have thousands of showings, each with a different title. */
const MAX_LISTED_FILMS = 50;

/** @param {any} sales */
const filmName = ({ film, titles }) => localizedTitle({ title: film, titles });

/** @param {any} sales */
const ticketTypeName = ({ ticket_type: title, titles }) =>
  title === null ? messages.noTicketType : localizedTitle({ title, titles });

/** Formats in UTC, because the API sends the venue's local date, which JavaScript parses as midnight UTC.
 * @param {{day: string | null}} row */
const dayName = ({ day }) =>
  day === null
    ? messages.unknownDay
    : new Date(day).toLocaleDateString(language() === "ko" ? "ko" : "en-GB", {
        weekday: "short",
        day: "numeric",
        month: "short",
        year: "numeric",
        timeZone: "UTC",
      });

/** What staff took at the venue on each day, for closing the till. @param {any} report */
export function collectedPanel({ collected_by_day: days = [] }) {
  if (days.length === 0) return "";
  const headings = [messages.tickets, messages.amount].map((text) => html("th", { scope: "col", class: "n" }, text));
  const rows = /** @type {any[]} */ (days).map((row) => [
    html("th", { scope: "row" }, dayName(row)),
    ...[number(row.tickets), amountLines(row.amount)].map((content) => html("td", { class: "n" }, content)),
  ]);
  return html(
    "div",
    { class: "collected" },
    html("h3", {}, messages.collectedByDay),
    table(messages.collectedByDay, [messages.day, ...headings], rows),
    html("small", {}, messages.collectedNote),
  );
}

/** The tables of sales by day and by ticket type, for `film` or, if it is omitted, for all films.
 * @param {any} report @param {any} [film] */
function breakdown(report, film) {
  const { days, ticket_types: ticketTypes } = film ?? report;
  if (days.length === 0) return [html("p", { class: "soft" }, messages.nothingSold)];
  const [scope, total] = film ? [filmName(film), ticketFigures(film)] : [messages.allFilms, openingFigures(report)];
  /** @param {string} title @param {string} heading @param {any[]} rows @param {(row: any) => string} nameOf */
  const titledTable = (title, heading, rows, nameOf) => [
    html("h4", {}, title),
    ticketTable(
      title,
      heading,
      rows.map((sales) => ({ name: nameOf(sales), figures: ticketFigures(sales) })),
      total,
    ),
  ];
  return [
    html(
      "div",
      { class: "days" },
      titledTable(messages.byDay(scope), messages.day, days, dayName),
      html("small", {}, messages.dayNote),
    ),
    html(
      "div",
      { class: "ticket-types" },
      titledTable(messages.byTicketType(scope), messages.ticketType, ticketTypes, ticketTypeName),
    ),
  ];
}

/** @param {any} report @param {import("../shell/shell.js").Shell} shell */
export function filmSalesPanel(report, shell) {
  /** @type {any[]} */
  const films = report.films.toSorted((/** @type {any} */ a, /** @type {any} */ b) => b.tickets - a.tickets);
  const rows = films.slice(0, MAX_LISTED_FILMS).map((film) => ({ name: filmName(film), figures: ticketFigures(film) }));
  const details = html("div", { class: "breakdown" }, breakdown(report));
  /** @type {HTMLSelectElement} */
  const choice = html(
    "select",
    { name: "film", onchange: () => redraw(details, breakdown(report, films[choice.selectedIndex - 1])) },
    html("option", { value: "" }, messages.allFilms),
    films.map((film) => html("option", { value: film.film }, filmName(film))),
  );
  return html(
    "div",
    { class: "film-sales" },
    html(
      "div",
      { class: "heading" },
      html("h3", {}, messages.byFilm),
      html(
        "p",
        { class: "acts" },
        downloadButtons(shell, "/report", () => ({ by: "film" }), "sales-by-film"),
      ),
    ),
    html("div", { class: "films" }, ticketTable(messages.byFilm, messages.film, rows, openingFigures(report))),
    html(
      "small",
      {},
      films.length > rows.length && `${messages.topFilms(number(rows.length), number(films.length))} `,
      messages.figuresNote,
    ),
    films.length > 1 && html("p", { class: "filters" }, field(messages.film, choice)),
    details,
  );
}
