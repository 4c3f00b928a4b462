// @ts-check
// The report screen: the ticket sales, visitor funnel, sell-through and refusals of an opening.

import { drawLineChart } from "../widgets/chart.js";
import { readBookings } from "../door/door-list.js";
import { reportDownloads } from "./report-downloads.js";
import { extractPanel } from "./extract.js";
import { filmSalesPanel } from "./film-sales.js";
import { revenueOf } from "./revenue.js";
import { drawOverview } from "../hall/hall-drawing.js";
import { button, html, redraw } from "../widgets/markup.js";
import {
  formatDateTime,
  number,
  formatTotals,
  showingName,
  localizedTitle,
  formatShortTime,
} from "../localization/localization.js";
import { listedShowings, searchField } from "../showings/showing-search.js";
import { openingFigures, sumFigures, ticketFigures, ticketTable } from "./ticket-table.js";
import { TillPanel } from "./till.js";
import { groupByVenue } from "./venue-groups.js";
import { draw as svgElement } from "../../seats/element.js";
import { polled } from "../shell/polling.js";
import { messages } from "./messages/report.messages.js";
import { lookUp } from "../localization/catalogue.js";
import { messages as problems } from "../localization/messages/problems.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./ticket-table.js").Row} Row
 * @typedef {{venue: string, rows: any[], listed: any[]}[]} Venues
 *   Report rows by venue. `venue` is empty if no showing has one. Only the `listed` rows are shown individually.
 */

const MINUTE_MS = 60_000;
const BUSY_TILL_INTERVAL_MS = 6_000;

/** @param {string} reason */
const refusalLabel = (reason) =>
  ({
    "seats-taken": messages.refusedSeatsTaken,
    "place-rule": messages.refusedSeatRule,
    "no-such-choice": messages.refusedNoSeatsTogether,
    "too-many-seats": messages.refusedOverLimit,
    "hold-over": messages.refusedHoldExpired,
    "no-more-extensions": messages.refusedNoExtensions,
    "too-late-to-hold": messages.refusedVisitExpired,
    "not-your-turn": messages.refusedNotAdmitted,
    "not-inside": messages.refusedNotEntered,
    gone: messages.refusedTurnExpired,
    "sale-over": messages.refusedSalesEnded,
    "wrong-state": messages.refusedSaleNotOpen,
    "claim-needed": messages.refusedNotMember,
    "already-served": messages.refusedAlreadyServed,
    "too-many-tickets": messages.refusedQueueFull,
    "already-in": messages.refusedAlreadyCheckedIn,
    "other-showing": messages.refusedWrongShowing,
    "payment-due": messages.refusedUnpaid,
    "nothing-due": messages.refusedAlreadyPaid,
  })[reason] ??
  lookUp(problems.types, reason) ??
  problems.types.malformed;

/** @param {[name: string, value: number | null, note?: string][]} rows */
function barChart(rows) {
  const maxValue = Math.max(1, ...rows.map(([, value]) => value ?? 0));
  const bar = (/** @type {number} */ value) =>
    svgElement(
      "svg",
      { "aria-hidden": "true" },
      svgElement("rect", { width: `${(100 * value) / maxValue}%`, height: "100%" }),
    );
  return html(
    "table",
    { class: "bars" },
    rows.map(([name, value, note]) =>
      html(
        "tr",
        {},
        html("th", { scope: "row" }, name),
        html("td", { class: "n" }, value === null ? "?" : number(value)),
        html("td", { class: "bar" }, bar(value ?? 0), html("small", {}, note)),
      ),
    ),
  );
}

/** @param {any} report */
function visitorFunnel({ funnel: { joined, admitted, entered, held, booked }, total }) {
  const dropOffNote = (/** @type {number} */ count, /** @type {string} */ reason) =>
    count > 0 ? messages.dropOff(number(count), reason) : "";
  const isKnown = total.no_shows !== null;
  const noShowSeats = units.bookedSeats(total.no_shows ?? 0);
  return barChart([
    [messages.joined, joined, dropOffNote(joined - admitted, messages.neverAdmitted)],
    [messages.admitted, admitted, dropOffNote(admitted - entered, messages.missedTurn)],
    [messages.entered, entered, dropOffNote(entered - held, messages.choseNoSeat)],
    [messages.heldSeats, held, dropOffNote(held - booked, messages.didNotBook)],
    [messages.booked, booked, units.seats(total.sold)],
    [
      messages.attended,
      isKnown ? total.checked_in : null,
      isKnown ? messages.noShows(noShowSeats) : messages.attendanceUnknown,
    ],
  ]);
}

/** Sales by showing. Price categories are rows, because a stadium has too many to fit as columns.
 * @param {any} report @param {Venues} venues @param {(id: string) => string} showingLabel */
function showingSalesTable(report, venues, showingLabel) {
  /** @param {any} sales @returns {Row[]} */
  const showingRows = (sales) => {
    /** @type {any[]} */
    const categories = sales.categories.length > 1 ? sales.categories : [];
    const name = [showingLabel(sales.showing), sales.cancelled && html("small", {}, " ", messages.cancelled)];
    return [
      { name, figures: ticketFigures(sales) },
      ...categories
        .filter(({ booked }) => booked > 0)
        .map((it) => /** @type {Row} */ ({ name: it.category || "–", figures: ticketFigures(it), kind: "detail" })),
    ];
  };
  const rows = venues.flatMap(({ venue, rows: showings, listed }) => {
    /** @type {Row} */
    const subtotal = { name: venue, figures: sumFigures(showings.map(ticketFigures)), kind: "sum" };
    return [...(venues.length > 1 ? [subtotal] : []), ...listed.flatMap(showingRows)];
  });
  return ticketTable(messages.byShowing, messages.showing, rows, openingFigures(report), messages.allShowings);
}

/** @param {Record<string, number>} figures */
const sellableSeatCount = ({ free, held, booked }) => free + held + booked;

/** @param {any} report @param {Venues} venues @param {(id: string) => string} showingLabel @param {Shell} shell */
function sellThroughCharts({ sell_through: sellThrough }, venues, showingLabel, { zone }) {
  const minutes = /** @type {any[]} */ (sellThrough)
    .map((row) => ({ ...row, at: Date.parse(row.minute) }))
    .sort((a, b) => a.at - b.at);
  if (minutes.length === 0) return html("p", {}, messages.nothingSold);
  const [from, to] = [minutes[0].at, minutes.at(-1).at + MINUTE_MS];
  const x = (/** @type {number} */ at) => (at - from) / MINUTE_MS;
  const showingChart = (/** @type {any} */ showing) => {
    const points = minutes
      .filter((row) => row.showing === showing.showing)
      .map(({ at, sold }) => ({ at, share: Math.min(100, (100 * sold) / sellableSeatCount(showing)) }));
    const last = points.at(-1)?.share ?? 0;
    const drawing = svgElement("svg", { "aria-hidden": "true" });
    // Keep the line flat during minutes without sales.
    drawLineChart(drawing, 100, x(to), [
      [0, 0],
      ...points.flatMap(({ at, share }, i) => [
        [x(at), points[i - 1]?.share ?? 0],
        [x(at) + 1, share],
      ]),
      [x(to), last],
    ]);
    const [half, all] = [50, 100]
      .map((threshold) => points.find(({ share }) => share >= threshold))
      .map((row) => row && formatShortTime(row.at, zone));
    const notes = [`${Math.floor(last)} %`, half && messages.halfSoldAt(half), all && messages.soldOutAt(all)];
    return html(
      "li",
      {},
      html("b", {}, showingLabel(showing.showing)),
      html("small", {}, notes.filter(Boolean).join(", ")),
      drawing,
    );
  };
  const lines = venues.flatMap(({ listed }) => listed.filter(({ booked }) => booked > 0).map(showingChart));
  if (lines.length === 0) return html("p", {}, messages.nothingSoldInListed);
  return html(
    "ul",
    { class: "shares" },
    lines,
    html(
      "li",
      {},
      [from, to].map((at) => html("small", {}, formatShortTime(at, zone))),
    ),
  );
}

/** A seat map coloured by booking order, in quartiles.
 * @param {Shell} shell @param {Shell["showings"][number]} showing @param {string} label */
async function saleOrderMap(shell, showing, label) {
  const { bookings } = await readBookings(shell.desk, shell.opening, { showing: showing.showing, state: "booked" });
  bookings.sort((a, b) => (Date.parse(a.booked_at) || 0) - (Date.parse(b.booked_at) || 0));
  const seatClasses = new Map(
    bookings.flatMap(({ seats }, index) =>
      seats.map((/** @type {string} */ seat) => [seat, `quarter-${Math.floor((4 * index) / bookings.length)}`]),
    ),
  );
  return html(
    "figure",
    { class: "first" },
    html(
      "figcaption",
      {},
      html("h3", {}, messages.firstSoldTitle),
      html("span", { class: "soft" }, label, messages.firstSoldLegend),
    ),
    drawOverview(await shell.hall(showing.plan), ({ id }) => seatClasses.get(id) ?? "house").svg,
  );
}

/** The showings of a report, or of the sales figures, by venue with this device's first.
 * @param {Shell} shell @param {any} report */
function reportedShowings(shell, report) {
  const showings = new Map(shell.showings.map((showing) => [showing.showing, showing]));
  const showingLabel = (/** @type {string} */ id) => {
    const showing = showings.get(id);
    return showing ? `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}` : id;
  };
  const isElsewhere = (/** @type {{showing: string}} */ row) =>
    Number(shell.venue.isElsewhere(showings.get(row.showing) ?? {}));
  const venues = groupByVenue(report.showings, shell.showings, document.documentElement.lang)
    .sort((a, b) => isElsewhere(a.rows[0]) - isElsewhere(b.rows[0]))
    .map(({ venue, rows }, _, { length }) => ({ venue: venue || (length > 1 ? messages.otherVenues : ""), rows }));

  /** @returns {Venues} */
  function listedVenues() {
    const ids = new Set(listedShowings(shell).map(({ showing }) => showing));
    return venues.map((venue) => ({ ...venue, listed: venue.rows.filter(({ showing }) => ids.has(showing)) }));
  }
  return { showings, showingLabel, isElsewhere, listedVenues };
}

/** @param {any} total */
function soldHeading(total) {
  const [sold, all] = [total.booked, sellableSeatCount(total)].map(number);
  return html(
    "h2",
    {},
    total.booked > 0 && sold === all ? messages.soldOutHeading(sold) : messages.soldHeading(sold, all),
  );
}

/** @param {any} total */
const takingsText = (total) =>
  [messages.bookingCount(units.bookings(total.bookings)), formatTotals(revenueOf(total))].filter(Boolean).join(", ");

/** A venue's key cannot read the report of an opening that it shares. It gets the till and its own showings' sales.
 * @param {HTMLElement} section @param {Shell} shell */
async function mountVenueSales(section, shell) {
  const sales = await shell.fresh("/sales");
  const { showingLabel, listedVenues } = reportedShowings(shell, sales);
  const revenueArea = html("div");
  const show = () => redraw(revenueArea, showingSalesTable(sales, listedVenues(), showingLabel));
  show();

  const isCashier = shell.me.role === "box-office";
  const till = new TillPanel(shell, sales.as_of, isCashier);
  await till.refresh();

  const header = html(
    "header",
    {},
    soldHeading(sales.total),
    html("p", {}, `${localizedTitle(shell.status)}: ${takingsText(sales.total)}. `, messages.venueOnlyNote),
  );
  section.append(
    ...(isCashier ? [till.element, header] : [header, till.element]),
    html("div", { class: "money" }, html("h3", {}, messages.byShowing), searchField(shell, show), revenueArea),
  );
  return { refresh: polled(shell, () => till.refresh(), BUSY_TILL_INTERVAL_MS) };
}

/** @param {HTMLElement} section @param {Shell} shell */
export async function mount(section, shell) {
  if (shell.isVenueOnly()) return mountVenueSales(section, shell);

  const report = await shell.fresh("/report");
  const { total, refunds, refusals } = report;
  const { showings, showingLabel, isElsewhere, listedVenues } = reportedShowings(shell, report);
  const [revenueArea, sellThroughArea] = [html("div"), html("div")];
  const show = () => {
    const venues = listedVenues();
    redraw(revenueArea, showingSalesTable(report, venues, showingLabel));
    redraw(sellThroughArea, sellThroughCharts(report, venues, showingLabel, shell));
  };
  show();
  const fullest = showings.get(
    [...report.showings].sort((a, b) => isElsewhere(a) - isElsewhere(b) || b.booked - a.booked)[0]?.showing,
  );
  const [opensAt, now] = [shell.status.opens_at, shell.now()].map((at) => formatDateTime(at, shell.zone));
  const panel = (
    /** @type {string} */ className,
    /** @type {string} */ title,
    /** @type {(Node | string)[]} */ ...content
  ) => html("div", { class: className }, html("h3", {}, title), content);
  const isCashier = shell.me.role === "box-office";
  const till = new TillPanel(shell, report.as_of, isCashier);
  await till.refresh();

  const map = fullest && (await saleOrderMap(shell, fullest, showingLabel(fullest.showing)));
  const funnel = panel("funnel", messages.funnelTitle, visitorFunnel(report));
  if (isCashier) {
    // These two have fixed rows in the grid, whose first row now belongs to the drawer.
    if (map) map.style.gridRow = "2 / 4";
    funnel.style.gridRow = "3";
  }

  section.append(
    isCashier ? till.element : "",
    html(
      "header",
      {},
      soldHeading(total),
      html(
        "p",
        {},
        localizedTitle(shell.status),
        messages.saleSummary(opensAt, takingsText(total)),
        messages.refundSummary(refunds.paid, refunds.due, now),
      ),
      html(
        "p",
        { class: "acts" },
        button(messages.print, () => print()),
      ),
    ),
    filmSalesPanel(report, shell),
    isCashier ? "" : till.element,
    html(
      "div",
      { class: "money" },
      html(
        "div",
        { class: "heading" },
        html("h3", {}, messages.byShowing),
        html("p", { class: "acts" }, reportDownloads(shell, "showing")),
      ),
      searchField(shell, show),
      revenueArea,
    ),
    map ?? "",
    funnel,
    panel("through", messages.paceTitle, sellThroughArea),
    panel(
      "refusals",
      messages.refusalsTitle,
      refusals.length > 0
        ? barChart(refusals.map((/** @type {any} */ { reason, count }) => [refusalLabel(reason), count]))
        : html("p", { class: "soft" }, messages.noRefusals),
    ),
    shell.may("manage") ? extractPanel(shell) : "",
  );
  return { refresh: polled(shell, () => till.refresh(), BUSY_TILL_INTERVAL_MS) };
}
