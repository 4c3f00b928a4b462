// @ts-check
// Head office's view of a sale at many venues: the regions, and one region's venues, by share sold.

import { venueKey } from "../hall/same-hall.js";
import { isOver } from "../hall/seats-left.js";
import { dayOf } from "../programme/day-layout.js";
import { ignoreApiError } from "../shell/api-client.js";
import { nextShowing } from "../shell/next-showing.js";
import { Poll } from "../shell/polling.js";
import { formatShare, seatsOnSale, shareBar, shareSold, sumSeats } from "../showings/share-sold.js";
import { groupBy } from "../widgets/group-by.js";
import { button, html, redraw, table } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/dashboard.messages.js";

/**
 * @import { Schemas, Shell, Showing } from "../shell/shell.js"
 * @typedef {Schemas["VenueSales"]} VenueSales
 * @typedef {{name: string, venues: VenueSales[], seats: import("../showings/share-sold.js").SeatCounts}} Region
 */

/** A change of the opening's totals causes a read too. */
const INTERVALS = { busyMs: 10_000, idleMs: 300_000 };

const isSoldOut = (/** @type {VenueSales} */ venue) => !venue.ended && venue.seats_left === 0 && seatsOnSale(venue) > 0;

/** The regions and their venues, the fullest first. @param {VenueSales[]} all @returns {Region[]} */
function regionsOf(all) {
  const sorted = [...all].sort((a, b) => Number(isSoldOut(b)) - Number(isSoldOut(a)) || shareSold(b) - shareSold(a));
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
            venues.map((venue) => shareBar(venue, isSoldOut(venue))),
          ),
        ),
      ),
      figure(messages.soldOutOf(number(venues.filter(isSoldOut).length), number(venues.length))),
      figure(seatsLeftAt(venues)),
    ];
  });

  const headers = [messages.region, messages.sold, figure(messages.soldOut, "th"), figure(messages.seatsLeft, "th")];
  return table(messages.regionsTitle, headers, rows);
}

/** Leads to the day of the venue's next showing, or to that showing's seats if the key may not change the programme.
 * @param {Shell} shell @param {string} venue @param {Showing[]} showings The venue's */
function venueLink(shell, venue, showings) {
  const remaining = showings.filter((showing) => !isOver(shell, showing));
  const next = nextShowing(remaining, shell.now()) ?? nextShowing(showings, shell.now());
  const href = shell.may("manage")
    ? shell.link("programme", { at: venue, day: next && dayOf(next) })
    : shell.link("hall", { showing: next?.showing });
  return html("a", { href }, venue);
}

/** @param {Shell} shell @param {VenueSales[]} venues @param {string} title */
function venueTable(shell, venues, title) {
  const showingsAt = groupBy(shell.showings, ({ venue }) => venueKey(venue));
  const rows = venues.map((sales) => [
    html("th", { scope: "row" }, venueLink(shell, sales.venue, showingsAt.get(venueKey(sales.venue)) ?? [])),
    html(
      "td",
      {},
      html(
        "div",
        { class: "venue-share" },
        html("b", {}, isSoldOut(sales) ? messages.soldOut : formatShare(sales)),
        shareBar(sales, isSoldOut(sales)),
      ),
    ),
    figure(sales.ended ? messages.over : seatsLeftAt([sales])),
  ]);
  return table(title, [messages.venue, messages.sold, figure(messages.seatsLeft, "th")], rows);
}

/** @param {Shell} shell */
export function venueShares(shell) {
  const summary = html("p", { class: "venue-summary" });
  const regionArea = html("div", { id: "regions" });
  const venueArea = html("div", { id: "region-venues" });
  const poll = new Poll(shell.activity, INTERVALS);
  /** @type {VenueSales[] | null} */
  let venues = null;
  let isUnavailable = false;
  let readTotals = "";
  /** The region whose venues are listed. By default, it is the fullest one with a sold-out venue. @type {string | null} */
  let chosenRegion = null;

  /** @param {string} name */
  function choose(name) {
    chosenRegion = name;
    render();
    venueArea.querySelector("h3")?.scrollIntoView({ block: "nearest" });
  }

  function render() {
    const soldOutCount = venues?.filter(isSoldOut).length ?? 0;
    redraw(
      summary,
      venues && html("b", {}, messages.venuesSoldOut(number(soldOutCount), number(venues.length))),
      isUnavailable && html("span", { class: "soft" }, ` ${messages.venuesUnavailable}`),
    );

    const regions = regionsOf(venues ?? []);
    const open =
      regions.find(({ name }) => name === chosenRegion) ??
      regions.find((it) => it.venues.some(isSoldOut)) ??
      regions[0];
    const hasRegions = regions.length > 1;
    redraw(regionArea, hasRegions && [html("h3", {}, messages.regionsTitle), regionTable(regions, open, choose)]);

    const title = hasRegions ? messages.venuesIn(open.name || messages.noRegion) : messages.venuesTitle;
    redraw(
      venueArea,
      open && [
        html("h3", {}, title, shell.may("manage") && html("small", {}, ` ${messages.venueHint}`)),
        venueTable(shell, open.venues, title),
      ],
    );
  }

  async function read() {
    const response = await shell.fresh("/sales/venues").catch(ignoreApiError);
    venues = response?.venues ?? venues;
    isUnavailable = !response;
    render();
  }

  function refresh() {
    const { sales } = shell.watch;
    const totals = JSON.stringify([sales && sumSeats([sales.total]), sales?.seats_left, shell.status.showings_version]);
    if (totals !== readTotals || isUnavailable) poll.hurry();
    readTotals = totals;
    return poll.run(read);
  }
  return { area: html("div", { class: "venue-shares" }, summary, regionArea, venueArea), refresh };
}
