// @ts-check
// The venues that fans wait for and the seats that they want, so that staff can tell where to add a showing.

import { shownVenue } from "../../shared/showing-name.js";
import { number } from "../localization/localization.js";
import { html, redraw, table } from "../widgets/markup.js";
import { messages } from "./messages/dashboard.messages.js";
import { venueUrls } from "./venue-link.js";
import { VenueSalesFeed, lacksWaitingFans } from "./venue-sales-feed.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */
/** @import { Sales, VenueSales } from "./venue-sales-feed.js" */

/** An instance of 0.9.0 sends no `seats_wanted`, and its fans wait for one seat each.
 * @param {Schemas["VenueSales"]} sales */
const seatsWanted = (sales) => sales.seats_wanted ?? sales.asked_to_wait ?? 0;

/** A closed opening calls nobody. @param {Shell} shell */
const isClosed = (shell) => shell.status.state === "closed";

/** @param {Shell} shell @param {VenueSales[]} venues */
function waitingTable(shell, venues) {
  const urlOf = venueUrls(shell);
  const mayAdd = shell.may("manage") && !isClosed(shell);
  const addLink = (/** @type {Schemas["VenueSales"]} */ sales) =>
    html(
      "a",
      { href: urlOf(sales.venue, { add: "true" }), "aria-label": `${messages.addShowing}: ${shownVenue(sales)}` },
      messages.addShowing,
    );

  const rows = venues.map((sales) => [
    html("th", { scope: "row" }, shownVenue(sales)),
    html("td", { class: "n" }, number(sales.asked_to_wait ?? 0)),
    html("td", { class: "n" }, html("b", {}, number(seatsWanted(sales)))),
    html(
      "td",
      { class: "n" },
      sales.ended ? messages.over : sales.sold_out ? messages.soldOut : number(sales.seats_left),
      sales.set_aside > 0 && html("small", {}, ` ${messages.setAside(number(sales.set_aside))}`),
    ),
    ...(mayAdd ? [html("td", {}, addLink(sales))] : []),
  ]);
  const headers = [
    messages.venue,
    ...[messages.askedToWait, messages.seatsWanted, messages.seatsLeft].map((name) =>
      html("th", { scope: "col", class: "n" }, name),
    ),
    ...(mayAdd ? [html("th", { scope: "col" }, html("span", { class: "unseen" }, messages.addShowing))] : []),
  ];
  return table(messages.waitingTitle, headers, rows);
}

/** The venues where the most seats are wanted come first. A device at a venue lists only that one. There is no
 * content while nobody waits.
 * @param {Shell} shell @param {Sales | null} sales */
export function waitingFans(shell, sales) {
  if (lacksWaitingFans(sales)) return html("p", { class: "soft" }, messages.waitingUnavailable);

  const all = sales?.venues ?? [];
  const here = shell.venue.preferred(all);
  const others = here.length === all.length ? (sales?.others_asked_to_wait ?? 0) : 0;
  const venues = here.filter((venue) => venue.asked_to_wait);
  if (venues.length === 0 && others === 0) return null;

  venues.sort((a, b) => seatsWanted(b) - seatsWanted(a));
  return [
    html(
      "h3",
      {},
      messages.waitingTitle,
      html("small", {}, ` ${isClosed(shell) ? messages.waitingOverHint : messages.waitingHint}`),
    ),
    venues.length > 0 && waitingTable(shell, venues),
    others > 0 && html("p", { class: "soft" }, messages.othersWaiting(number(others))),
  ];
}

/** The waiting fans alone, above the seat maps of a few venues. @param {Shell} shell */
export function waitingFansArea(shell) {
  const area = html("div", { id: "waiting-fans" });
  const feed = new VenueSalesFeed(shell, () => redraw(area, waitingFans(shell, feed.sales)));

  // A fan who waits counts as away, so there is nothing to read while nobody is, until the sale closes.
  const mayHaveFans = () =>
    area.hasChildNodes() || ((shell.status.away > 0 || isClosed(shell)) && shell.showings.some(({ venue }) => venue));

  return { area, refresh: () => (mayHaveFans() ? feed.refresh() : undefined) };
}
