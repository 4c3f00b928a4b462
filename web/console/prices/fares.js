// @ts-check
// Price lists and ticket types in the console. The fare rules are those of the visitors' pages.

import { number, titled as localizedTitle } from "../localization/localization.js";
import { Fares } from "../../seats/fares.js";

/**
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("../../seats/fares.js").TicketType} TicketType
 * @typedef {import("../../seats/fares.js").PriceList} Prices
 * @typedef {Required<Prices> & {categories: Map<string, string>}} PriceList `categories` has each seat's
 * @typedef {{type: string | null, price: Price | null}} Fare
 */

/** @param {{seating: {zones: {rows: {seats: {seat_guid: string, category?: string}[]}[]}[]}, details: Prices}} plan @returns {PriceList} */
export function priceListOf({ seating, details: { category_prices = {}, seat_prices = {}, ticket_types = [] } }) {
  const seats = seating.zones.flatMap(({ rows }) => rows).flatMap((row) => row.seats);
  return { category_prices, seat_prices, ticket_types, categories: new Map(seats.map(({ seat_guid: id, category = "" }) => [id, category])) };
}

/** A plan's prices with a showing's own. @param {PriceList} plan @param {Prices | null} [overrides] @returns {PriceList} */
export const withOverrides = (plan, overrides) => ({ categories: plan.categories, ...new Fares(plan, overrides ?? {}).merged });

/** Empty where nothing has a price. @param {PriceList} list */
export const currencyOf = (list) => [list.category_prices, list.seat_prices, ...list.ticket_types.map((type) => type.category_prices ?? {})]
  .flatMap((prices) => Object.values(prices))[0]?.currency ?? "";

/** The fares at which a seat is sold, the default first. @param {PriceList} list @param {string} seat @returns {Fare[]} */
export function faresOf(list, seat) {
  const [fares, category] = [new Fares(list), list.categories.get(seat) ?? ""];
  return fares.types.length > 0 ? fares.offers(seat, category) : [{ type: null, price: fares.standard(seat, category) }];
}

/** A booking keeps a type that is no longer sold, and then has only its name. @param {TicketType[]} types @param {string} name */
export const typeTitle = (types, name) => localizedTitle({ title: name, titles: types.find((type) => type.name === name)?.titles });

/** "Adult × 2, Youth"; empty without ticket types. @param {TicketType[]} types @param {{ticket_type?: string | null}[]} places */
export function typeCounts(types, places) {
  const names = places.flatMap(({ ticket_type: name }) => name ?? []);
  return [...new Set(names)].map((name) => {
    const { length } = names.filter((other) => other === name);
    return typeTitle(types, name) + (length > 1 ? ` × ${number(length)}` : "");
  }).join(", ");
}

/** @deprecated Use `withOverrides`. */
export const overridden = withOverrides;
