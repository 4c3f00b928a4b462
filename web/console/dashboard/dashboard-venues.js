// @ts-check
// Head office's view of a sale at many venues: the regions, and one region's venues, by share sold.

import { shownVenue } from "../../shared/showing-name.js";
import { venueKey } from "../hall/same-hall.js";
import { formatShare, shareBar, shareSold, sumSeats } from "../showings/share-sold.js";
import { groupBy } from "../widgets/group-by.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { waitingFans } from "./dashboard-waiting.js";
import { messages } from "./messages/dashboard.messages.js";
import { venueUrls } from "./venue-link.js";
import { VenueSalesFeed } from "./venue-sales-feed.js";

/**
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @typedef {Schemas["VenueSales"]} VenueSales
 * @typedef {{name: string, venues: VenueSales[], seats: import("../showings/share-sold.js").SeatCounts}} Region
 */

/** The regions and their venues, the fullest first. @param {VenueSales[]} all @returns {Region[]} */
function regionsOf(all) {
  const sorted = [...all].sort((a, b) => Number(b.sold_out) - Number(a.sold_out) || shareSold(b) - shareSold(a));
  return [...groupBy(sorted, ({ region }) => venueKey(region)).values()]
    .map((venues) => ({ name: venues[0].region ?? "", venues, seats: sumSeats(venues) }))
    .sort((a, b) => shareSold(b.seats) - shareSold(a.seats) || a.name.localeCompare(b.name));
}

/** @param {import("../widgets/markup.js").Content} content */
const figure = (content, name = /** @type {"td" | "th"} */ ("td")) =>
  html(name, { class: "n", scope: name === "th" && "col" }, content);

/** @param {VenueSales[]} venues */
const seatsLeftAt = (venues) => number(venues.reduce((sum, venue) => sum + venue.seats_left, 0));

/** @param {Region[]} regions @param {Region} open @param {(name: string) => void} choose */
function regionTable(regions, open, choose) {
  const rows = regions.map((region) => {
    const { name, venues, seats } = region;
    const attributes = { name: `region-${name}`, "aria-pressed": String(region === open) };
    return [
      html(
        "th",
        { scope: "row" },
        button(name || messages.noRegion, () => choose(name), attributes),
      ),
      html(
        "td",
        {},
        html(
          "div",
          { class: "region-share" },
          html("b", {}, formatShare(seats)),
          html(
            "span",
            {},
            venues.map((venue) => shareBar(venue, venue.sold_out)),
          ),
        ),
      ),
      figure(messages.soldOutOf(number(venues.filter((venue) => venue.sold_out).length), number(venues.length))),
      figure(seatsLeftAt(venues)),
    ];
  });

  const headers = [messages.region, messages.sold, figure(messages.soldOut, "th"), figure(messages.seatsLeft, "th")];
  return table(messages.regionsTitle, headers, rows);
}

/** @param {Shell} shell @param {VenueSales[]} venues @param {string} title */
function venueTable(shell, venues, title) {
  const urlOf = venueUrls(shell);
  const rows = venues.map((sales) => [
    html("th", { scope: "row" }, html("a", { href: urlOf(sales.venue) }, shownVenue(sales))),
    html(
      "td",
      {},
      html(
        "div",
        { class: "venue-share" },
        html("b", {}, sales.sold_out ? messages.soldOut : formatShare(sales)),
        shareBar(sales, sales.sold_out),
      ),
    ),
    figure(sales.ended ? messages.over : seatsLeftAt([sales])),
  ]);
  return table(title, [messages.venue, messages.sold, figure(messages.seatsLeft, "th")], rows);
}

/** @param {Shell} shell */
export function venueShares(shell) {
  const summary = html("p", { class: "venue-summary" });
  const waitingArea = html("div", { id: "waiting-fans" });
  const regionArea = html("div", { id: "regions" });
  const venueArea = html("div", { id: "region-venues" });
  const feed = new VenueSalesFeed(shell, render);
  /** The region whose venues are listed. By default, it is the fullest one with a sold-out venue. @type {string | null} */
  let chosenRegion = null;

  /** @param {string} name */
  function choose(name) {
    chosenRegion = name;
    render();
    venueArea.querySelector("h3")?.scrollIntoView({ block: "nearest" });
  }

  function render() {
    const venues = feed.sales?.venues;
    const soldOutCount = venues?.filter((venue) => venue.sold_out).length ?? 0;
    redraw(
      summary,
      venues && html("b", {}, messages.venuesSoldOut(number(soldOutCount), number(venues.length))),
      feed.isUnavailable && html("span", { class: "soft" }, ` ${messages.venuesUnavailable}`),
    );
    redraw(waitingArea, waitingFans(shell, feed.sales));

    const regions = regionsOf(venues ?? []);
    const open =
      regions.find(({ name }) => name === chosenRegion) ??
      regions.find((it) => it.venues.some((venue) => venue.sold_out)) ??
      regions[0];
    const hasRegions = regions.length > 1;
    redraw(regionArea, hasRegions && [html("h3", {}, messages.regionsTitle), regionTable(regions, open, choose)]);

    const title = hasRegions ? messages.venuesIn(open.name || messages.noRegion) : messages.venuesTitle;
    redraw(
      venueArea,
      open && [
        html(
          "h3",
          {},
          title,
          shell.may("manage") && shell.status.state !== "closed" && html("small", {}, ` ${messages.venueHint}`),
        ),
        venueTable(shell, open.venues, title),
      ],
    );
  }

  const area = html("div", { class: "venue-shares" }, summary, waitingArea, regionArea, venueArea);
  return { area, refresh: () => feed.refresh() };
}
