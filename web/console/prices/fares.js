// @ts-check
// Price lists and ticket types in the console. Fares are computed by the same code as on the visitors' pages.

import { language, number } from "../localization/localization.js";
import { Fares } from "../../seats/fares.js";
import { ticketTypeTitle } from "../../shared/ticket-type-title.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("../../seats/fares.js").TicketType} TicketType
 * @typedef {import("../../seats/fares.js").PriceList} Prices
 * @typedef {Required<Prices> & {categories: Map<string, string>}} PriceList
 *   `categories` maps each seat id to its category.
 * @typedef {"standard" | "own" | {band: string}} PriceBasis Why a showing has its prices
 * @typedef {{type: string | null, price: Price | null}} Fare
 */

/** @param {{seating: {zones: {rows: {seats: {seat_guid: string, category?: string}[]}[]}[]}, details: Prices}} plan @returns {PriceList} */
export function priceListOf({ seating, details: { category_prices = {}, seat_prices = {}, ticket_types = [] } }) {
  const seats = seating.zones.flatMap(({ rows }) => rows).flatMap((row) => row.seats);
  return {
    category_prices,
    seat_prices,
    ticket_types,
    categories: new Map(seats.map(({ seat_guid: id, category = "" }) => [id, category])),
  };
}

/** Applies a showing's price overrides to its plan's prices.
 * @param {PriceList} plan @param {Prices | null} [overrides] @returns {PriceList} */
export const withOverrides = (plan, overrides) => ({
  categories: plan.categories,
  ...new Fares(plan, overrides ?? {}).merged,
});

/** A price list's currency, or an empty string if it has no prices. @param {Required<Prices>} list */
export const currencyOf = (list) =>
  [list.category_prices, list.seat_prices, ...list.ticket_types.map((type) => type.category_prices ?? {})].flatMap(
    (prices) => Object.values(prices),
  )[0]?.currency ?? "";

/** The fares at which a seat is sold, the default first. @param {PriceList} list @param {string} seat @returns {Fare[]} */
export function faresOf(list, seat) {
  const [fares, category] = [new Fares(list), list.categories.get(seat) ?? ""];
  return fares.types.length > 0
    ? fares.offers(seat, category)
    : [{ type: null, price: fares.standard(seat, category) }];
}

/** A ticket type's localised title. Falls back to its name if a booking has a type that is no longer sold.
 * @param {TicketType[]} types @param {string} name */
export const typeTitle = (types, name) => ticketTypeTitle(language(), types, name);

/** Counts seats by ticket type: "Adult × 2, Youth". Empty if no seat has a type.
 * @param {TicketType[]} types @param {{ticket_type?: string | null}[]} places */
export function typeCounts(types, places) {
  const names = places.flatMap(({ ticket_type: name }) => name ?? []);
  return [...new Set(names)]
    .map((name) => {
      const { length } = names.filter((other) => other === name);
      return typeTitle(types, name) + (length > 1 ? ` × ${number(length)}` : "");
    })
    .join(", ");
}
