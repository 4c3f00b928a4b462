// @ts-check
// The start of every preview: the distinct price lists, changes of the standard prices, and the blocked seats.

import { laterStandard, pricesOf } from "./differences.js";
import { allAmounts, changedAmounts, hasSameAmounts } from "../prices/price-texts.js";
import { blockText, placeName } from "./stated-halls.js";
import { formatDay } from "./programme-days.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../prices/fares.js").Prices} Prices
 * @typedef {Pick<import("./schedule-preview.js").ScheduleLine, "showing" | "hall">} PricedLine
 * @typedef {{plan: string, name: string, venue?: string, before: Prices, after: Prices, from?: string}} StandardChange
 * @typedef {{isOn: boolean, set: (isOn: boolean) => unknown}} Choice
 */

/** @param {string} name @param {string} label @param {Choice} choice */
export function choiceCheckbox(name, label, { isOn, set }) {
  const checkbox = html("input", {
    type: "checkbox",
    id: name,
    name,
    checked: isOn,
    onchange: ({ target }) => set(target.checked),
  });
  return html("label", { class: "tick" }, checkbox, " ", label);
}

/** @param {PricedLine} line */
function sourceOf({ showing, hall }) {
  const sources = messages.priceSources;
  if (showing.band) {
    const isRemembered = hall?.remembered_bands?.includes(showing.band);
    return isRemembered ? messages.rememberedBand(showing.band) : messages.namedBand(showing.band);
  }
  if (laterStandard(showing, hall)) return sources.later;
  if (!hall || hall.isDraft) return hall?.origin ? messages.standardOf(hall.origin) : sources.draft;

  const own = pricesOf(showing, hall);
  const table = hall.bands?.[""];
  const hasTablePrices = Object.entries(own.category_prices ?? {}).every(
    ([category, { amount }]) => amount === table?.category_prices?.[category]?.amount,
  );
  if (table && hasTablePrices)
    return allAmounts(hall.inherited ?? {}).length > 0 ? sources.tableAndHall : sources.table;

  const { price_basis: basis } = showing;
  if (basis && basis !== "standard") return basis === "own" ? sources.own : messages.namedBand(basis.band);

  const { prices = {}, source, former } = hall.stated?.standard ?? { prices: hall.prices, source: "plan", former: [] };
  if (hasSameAmounts(own, prices)) return sources[source];
  if (hall.later?.some((it) => hasSameAmounts(own, it.prices))) return sources.later;
  return former.some((earlier) => hasSameAmounts(own, earlier)) ? sources.former : sources.own;
}

/** @param {string[]} parts @param {string} note */
const item = (parts, note) => html("li", {}, html("span", {}, parts.join(" · ")), html("small", {}, note));

/** @param {PricedLine[]} lines */
function priceLists(lines) {
  // Formatting amounts is slow, so it is done once for all showings of a hall that are priced alike.
  const alike = groupBy(lines, ({ showing, hall }) =>
    JSON.stringify([showing.plan, showing.venue, showing.band, laterStandard(showing, hall) ?? showing.prices]),
  );
  const lists = [...alike.values()].map(({ 0: line, length: count }) => ({
    amounts: allAmounts(pricesOf(line.showing, line.hall)),
    source: sourceOf(line),
    place: showingPlace(line.showing) || line.showing.plan,
    count,
  }));

  return [...groupBy(lists, ({ amounts, source }) => JSON.stringify([amounts, source])).values()]
    .map((equal) => ({
      ...equal[0],
      place: shortList([...new Set(equal.map(({ place }) => place))]),
      count: equal.reduce((sum, { count }) => sum + count, 0),
    }))
    .sort((a, b) => b.count - a.count)
    .map(({ amounts, source, place, count }) =>
      item(amounts.length > 0 ? amounts : [messages.noPrices], `${source} · ${units.showings(count)} · ${place}`),
    );
}

/** @param {StandardChange} change */
export const standardChangeText = ({ before, after }) =>
  shortList(hasSameAmounts(before, after) ? allAmounts(after) : changedAmounts(before, after));

/** @param {string} name @param {string} title @param {HTMLElement[]} items */
const section = (name, title, items) =>
  items.length > 0 && [html("h3", {}, title), html("ul", { "data-summary": name }, items)];

/** @param {PricedLine[]} lines The showings that will be on sale
 * @param {{changes?: StandardChange[]}} [options] */
export function saleSummary(lines, { changes = [] } = {}) {
  const changed = [...groupBy(changes, standardChangeText)].map(([text, halls]) =>
    item([text], shortList(halls.map(placeName))),
  );
  const halls = [...new Set(lines.flatMap(({ hall }) => hall ?? []))];
  const blocked = halls.flatMap((hall) =>
    hall.blocks.map((block) => item([blockText(block)], `${messages.blockEffects[block.scope]} · ${placeName(hall)}`)),
  );
  const later = halls.flatMap((hall) =>
    (hall.later ?? []).map(({ from, prices }) => item(allAmounts(prices), `${formatDay(from)} · ${placeName(hall)}`)),
  );

  return html(
    "div",
    { class: "sale-summary" },
    section("prices", messages.sellsAt, priceLists(lines)),
    section("standard", messages.newStandard, changed),
    section("later", messages.laterStandard, later),
    section("blocked", messages.blockedSeats, blocked),
  );
}
