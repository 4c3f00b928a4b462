// @ts-check
// Draws a venue's day as halls against time. On a phone, the style sheet turns the same markup into a list.

import { HOUR_MS, chartHours } from "./day-layout.js";
import { showingKey } from "../shell/venue-showings.js";
import { formatShare, seatsOnSale, shareBar } from "../showings/share-sold.js";
import { showingLabel } from "../showings/showing-label.js";
import { showDialog } from "../widgets/dialogs.js";
import { actionList, button, html } from "../widgets/markup.js";
import { formatTime, localizedTitle, number } from "../localization/localization.js";
import { messages } from "./messages/venue-day.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @import { HallRow, Placement } from "./day-layout.js"
 * @import { ShowingSales } from "../monitoring/sale-monitor.js"
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueShowing } from "../shell/venue-showings.js"
 *
 * @typedef {object} DayFigures Looks up the latest figures of a showing
 * @property {(key: string) => VenueShowing | undefined} showing
 * @property {(key: string) => ShowingSales | undefined} sales
 * @property {(key: string) => boolean} isOverlapping
 */

/** The chart scrolls sideways rather than drawing its shortest showing narrower than this. */
const MIN_SHOWING_WIDTH_REM = 5.5;
const MAX_HOUR_WIDTH_REM = 24;

/** @param {Shell} shell @param {string} opening */
export const openingName = (shell, opening) =>
  shell.covers(opening) && shell.list.client(opening).status
    ? `${localizedTitle(shell.list.client(opening).status)} (${opening})`
    : opening;

/** Offers a showing's seats, and each kind of change. @param {Shell} shell @param {DayFigures} figures @param {string} key */
function showActions(shell, figures, key) {
  const listed = figures.showing(key);
  if (!listed) return;

  const { opening, showing, cancelled } = listed;
  const sales = figures.sales(key);
  /** @param {string} screen @param {string} text @param {string} [kind] */
  const link = (screen, text, kind) =>
    shell.offers(screen, opening) &&
    html("a", { class: "button", href: shell.link(screen, { opening, showing, kind }) }, text);
  const links = [
    link("hall", messages.seeSeats),
    link("change", showingMessages.rescheduleKind, "postpone"),
    link("change", showingMessages.pricesKind, "prices"),
    link("change", showingMessages.detailsKind, "correct"),
    cancelled
      ? link("change", showingMessages.reopenKind, "reopen")
      : link("change", showingMessages.cancelKind, "cancel"),
    !cancelled && !listed.sale_ended && link("change", showingMessages.endSaleKind, "end"),
    link("change", showingMessages.renameKind, "rename"),
  ];

  return showDialog({
    title: showingLabel(listed),
    lines: [
      messages.soldIn(openingName(shell, opening)),
      sales ? messages.seatsSold(number(sales.booked), number(seatsOnSale(sales))) : false,
      figures.isOverlapping(key) && messages.overlapsOther,
      Boolean(listed.shares_hall) && messages.isSharing,
      shell.reaches(listed) ? shell.isVenueOnly(opening) && messages.sharedOpening : messages.notCovered,
    ],
    fields: shell.reaches(listed) ? [actionList(links)] : [],
    no: messages.close,
  });
}

/** @param {Shell} shell @param {DayFigures} figures @param {VenueShowing} showing */
function showingButton(shell, figures, showing) {
  const key = showingKey(showing);
  const sales = showing.cancelled ? undefined : figures.sales(key);
  const isSoldOut = Boolean(sales && sales.free === 0 && seatsOnSale(sales) > 0);
  const isOverlapping = figures.isOverlapping(key);
  const times = [showing.starts_at, showing.ends_at].flatMap((at) => (at ? formatTime(at, showing.time_zone) : []));

  let state = sales && (isSoldOut ? messages.soldOut : formatShare(sales));
  if (showing.cancelled) state = messages.cancelled;
  else if (showing.sale_ended) state = messages.saleEnded;
  else if (!shell.reaches(showing)) state = showingMessages.needsOtherKey;

  return button(
    [
      html("b", {}, localizedTitle(showing)),
      html("time", {}, times[0], times[1] && html("span", {}, `–${times[1]}`)),
      html("strong", {}, state),
      sales && shareBar(sales, isSoldOut),
      isOverlapping && html("em", {}, messages.overlap),
    ],
    () => showActions(shell, figures, key),
    {
      name: key,
      title: `${localizedTitle(showing)}, ${times.join("–")}`,
      "data-sold-out": isSoldOut,
      "data-overlap": isOverlapping,
      "data-cancelled": showing.cancelled,
    },
  );
}

/** @param {DayFigures} figures @param {Placement[]} placements */
function hallSize(figures, placements) {
  const sales = placements.flatMap(({ showing }) => figures.sales(showingKey(showing)) ?? []);
  const seats = Math.max(0, ...sales.map(seatsOnSale));
  return seats > 0 && html("small", {}, units.seats(seats));
}

/** @param {Shell} shell @param {HallRow[]} rows At least one has a showing @param {DayFigures} figures @param {string} zone */
export function dayChart(shell, rows, figures, zone) {
  const all = rows.flatMap(({ placements }) => placements);
  const hours = chartHours(all, zone);
  const percent = (/** @type {number} */ ms) => `${((100 * ms) / (hours.length * HOUR_MS)).toFixed(3)}%`;

  /** @param {Placement} placement */
  function item({ showing, start, end, lane }) {
    const element = html("li", {}, showingButton(shell, figures, showing));
    element.style.setProperty("--start", percent(start - hours[0]));
    element.style.setProperty("--length", percent(end - start));
    element.style.setProperty("--lane", String(lane));
    return element;
  }

  const ruler = html(
    "p",
    { class: "hours", "aria-hidden": true },
    hours.map((hour) => html("span", {}, formatTime(hour, zone))),
  );
  const halls = rows.map(({ name, placements }) =>
    html(
      "div",
      { class: "hall-row", "data-hall": name },
      html("h3", {}, name, " ", hallSize(figures, placements)),
      placements.length > 0 ? html("ul", {}, placements.map(item)) : html("p", { class: "soft" }, messages.darkHall),
    ),
  );

  const shortestHours = Math.min(...all.map(({ start, end }) => end - start)) / HOUR_MS;
  const hourWidth = Math.min(MIN_SHOWING_WIDTH_REM / shortestHours, MAX_HOUR_WIDTH_REM);
  return { content: [ruler, ...halls], hourCount: hours.length, hourWidth: `${hourWidth.toFixed(2)}rem` };
}
