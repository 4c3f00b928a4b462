// @ts-check
// The venues that fans asked to wait for, so that head office can tell where to add a showing.

import { number } from "../localization/localization.js";
import { currentVenue } from "../shell/venue-showings.js";
import { html, redraw, table } from "../widgets/markup.js";
import { messages } from "./messages/dashboard.messages.js";
import { venueUrls } from "./venue-link.js";
import { VenueSalesFeed } from "./venue-sales-feed.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */

/** @param {Shell} shell @param {Schemas["VenueSales"][]} venues */
function waitingTable(shell, venues) {
  const urlOf = venueUrls(shell);
  const mayAdd = shell.may("manage");
  const addLink = (/** @type {string} */ venue) =>
    html(
      "a",
      { href: urlOf(venue, { add: "true" }), "aria-label": `${messages.addShowing}: ${venue}` },
      messages.addShowing,
    );

  const rows = venues.map((sales) => [
    html("th", { scope: "row" }, sales.venue),
    html("td", { class: "n" }, html("b", {}, number(sales.asked_to_wait ?? 0))),
    html(
      "td",
      { class: "n" },
      sales.ended ? messages.over : sales.sold_out ? messages.soldOut : number(sales.seats_left),
    ),
    ...(mayAdd ? [html("td", {}, addLink(sales.venue))] : []),
  ]);
  const headers = [
    messages.venue,
    ...[messages.askedToWait, messages.seatsLeft].map((name) => html("th", { scope: "col", class: "n" }, name)),
    ...(mayAdd ? [html("th", { scope: "col" }, html("span", { class: "unseen" }, messages.addShowing))] : []),
  ];
  return table(messages.waitingTitle, headers, rows);
}

/** The venues with the most waiting fans come first. There is no content while nobody waits.
 * @param {Shell} shell @param {Schemas["VenueSalesDocument"] | null} sales */
export function waitingFans(shell, sales) {
  // A venue's key never gets this count.
  if (sales?.others_asked_to_wait === null && !shell.isVenueOnly())
    return html("p", { class: "soft" }, messages.waitingUnavailable);

  const others = sales?.others_asked_to_wait ?? 0;
  const venues = (sales?.venues ?? []).filter((venue) => venue.asked_to_wait);
  if (venues.length === 0 && others === 0) return null;

  venues.sort((a, b) => (b.asked_to_wait ?? 0) - (a.asked_to_wait ?? 0));
  return [
    html("h3", {}, messages.waitingTitle, html("small", {}, ` ${messages.waitingHint}`)),
    venues.length > 0 && waitingTable(shell, venues),
    others > 0 && html("p", { class: "soft" }, messages.othersWaiting(number(others))),
  ];
}

/** The waiting fans alone, above the seat maps of a few venues. A device at one venue reads nothing. @param {Shell} shell */
export function waitingFansArea(shell) {
  const area = html("div", { id: "waiting-fans" });
  const feed = new VenueSalesFeed(shell, () => redraw(area, waitingFans(shell, feed.sales)));

  return { area, refresh: () => (currentVenue(shell) === null ? feed.refresh() : undefined) };
}
