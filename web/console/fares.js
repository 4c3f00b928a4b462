// @ts-check
// What a seat costs at a showing, by ticket type. The rule is that of `Prices::fare` in events/src/prices.rs.

import { number, titled } from "./say.js";

/**
 * @typedef {import("./say.js").Price} Price
 * @typedef {{name: string, titles?: Record<string, string>, category_prices?: Record<string, Price>}} TicketType
 * @typedef {{category_prices?: Record<string, Price>, seat_prices?: Record<string, Price>, ticket_types?: TicketType[]}} Prices
 * @typedef {Required<Prices> & {categories: Map<string, string>}} PriceList `categories` has each seat's
 * @typedef {{type: string | null, price: Price | null}} Fare
 */

/** @param {{seating: {zones: {rows: {seats: {seat_guid: string, category?: string}[]}[]}[]}, details: Prices}} plan @returns {PriceList} */
export function priceListOf({ seating, details: { category_prices = {}, seat_prices = {}, ticket_types = [] } }) {
  const seats = seating.zones.flatMap(({ rows }) => rows).flatMap((row) => row.seats);
  return { category_prices, seat_prices, ticket_types, categories: new Map(seats.map(({ seat_guid: id, category = "" }) => [id, category])) };
}

/** A plan's prices with a showing's own. @param {PriceList} plan @param {Prices | null} [own] @returns {PriceList} */
export const overridden = (plan, own) => ({
  categories: plan.categories,
  category_prices: { ...plan.category_prices, ...own?.category_prices },
  seat_prices: { ...plan.seat_prices, ...own?.seat_prices },
  ticket_types: own?.ticket_types?.length ? own.ticket_types : plan.ticket_types,
});

/** Empty where nothing has a price. @param {PriceList} list */
export const currencyOf = (list) => [list.category_prices, list.seat_prices, ...list.ticket_types.map((type) => type.category_prices ?? {})]
  .flatMap((prices) => Object.values(prices))[0]?.currency ?? "";

/** @param {Record<string, Price> | undefined} prices @param {string} name */
const listed = (prices, name) => (prices && Object.hasOwn(prices, name) ? prices[name] : null);

/** The fares at which a seat is sold, the default first. @param {PriceList} list @param {string} seat @returns {Fare[]} */
export function faresOf(list, seat) {
  const [category, own, [first, ...others]] = [list.categories.get(seat) ?? "", listed(list.seat_prices, seat), list.ticket_types];
  return [
    { type: first?.name ?? null, price: own ?? listed(list.category_prices, category) },
    ...others.flatMap(({ name, category_prices: prices }) => {
      const price = listed(prices, category);
      return price ? [{ type: name, price: own ?? price }] : [];
    }),
  ];
}

/** A booking keeps a type that is no longer sold, and then has only its name. @param {TicketType[]} types @param {string} name */
export const typeTitle = (types, name) => titled({ title: name, titles: types.find((type) => type.name === name)?.titles });

/** "Adult × 2, Youth"; empty without ticket types. @param {TicketType[]} types @param {{ticket_type?: string | null}[]} places */
export function typeCounts(types, places) {
  const names = places.flatMap(({ ticket_type: name }) => name ?? []);
  return [...new Set(names)].map((name) => {
    const { length } = names.filter((other) => other === name);
    return typeTitle(types, name) + (length > 1 ? ` × ${number(length)}` : "");
  }).join(", ");
}
