// @ts-check
// The report's sales by film, day and ticket type, from which a cinema settles with distributors.

import { reportDownloads } from "./report-downloads.js";
import { field, html, redraw } from "../widgets/markup.js";
import { number, localizedTitle } from "../localization/localization.js";
import { typeTitle } from "../prices/fares.js";
import { formatDay } from "../schedule/programme-days.js";
import { openingFigures, ticketFigures, ticketTable } from "./ticket-table.js";
import { messages } from "./messages/report.messages.js";

/** The most films that the table lists. An opening may have thousands of showings, each with a different title. */
const MAX_LISTED_FILMS = 50;

/** @param {any} sales */
const filmName = ({ film, titles }) => localizedTitle({ title: film, titles });

/** Two films can have the same title. @param {any} sales */
const filmLabel = (sales) => (sales.film_code ? `${filmName(sales)} (${sales.film_code})` : filmName(sales));

/** @param {any} sales */
function filmHeading(sales) {
  const details = [sales.film_code && messages.filmCode(sales.film_code), sales.distributor].filter(Boolean);
  return [filmName(sales), details.length > 0 && html("small", { class: "film-details" }, " ", details.join(" · "))];
}

/** Returns the function that names a row of `rows`. @param {any[]} rows */
function ticketTypeNames(rows) {
  const types = rows.flatMap(({ ticket_type: name, titles }) => (name === null ? [] : { name, titles }));
  return (/** @type {any} */ { ticket_type: name }) => (name === null ? messages.noTicketType : typeTitle(types, name));
}

/** The tables of sales by day and by ticket type, for `film` or, if it is omitted, for all films.
 * @param {any} report @param {any} [film] */
function breakdown(report, film) {
  const { days, ticket_types: ticketTypes } = film ?? report;
  if (days.length === 0) return [html("p", { class: "soft" }, messages.nothingSold)];
  const [scope, total] = film ? [filmLabel(film), ticketFigures(film)] : [messages.allFilms, openingFigures(report)];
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
      titledTable(messages.byDay(scope), messages.day, days, ({ day }) => formatDay(day)),
      html("small", {}, messages.dayNote),
    ),
    html(
      "div",
      { class: "ticket-types" },
      titledTable(messages.byTicketType(scope), messages.ticketType, ticketTypes, ticketTypeNames(ticketTypes)),
    ),
  ];
}

/** @param {any} report @param {import("../shell/shell.js").Shell} shell */
export function filmSalesPanel(report, shell) {
  /** @type {any[]} */
  const films = [...report.films].sort((a, b) => b.tickets - a.tickets);
  const rows = films
    .slice(0, MAX_LISTED_FILMS)
    .map((film) => ({ name: filmHeading(film), figures: ticketFigures(film) }));
  const details = html("div", { class: "breakdown" }, breakdown(report));
  /** @type {HTMLSelectElement} */
  const choice = html(
    "select",
    { name: "film", onchange: () => redraw(details, breakdown(report, films[choice.selectedIndex - 1])) },
    html("option", { value: "" }, messages.allFilms),
    films.map((film) => html("option", { value: film.film }, filmLabel(film))),
  );
  return html(
    "div",
    { class: "film-sales" },
    html(
      "div",
      { class: "heading" },
      html("h3", {}, messages.byFilm),
      html("p", { class: "acts" }, reportDownloads(shell, "film")),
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
