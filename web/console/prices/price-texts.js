// @ts-check
// Writes price lists, and the differences between two.

import { typeTitle } from "./fares.js";
import { groupBy } from "../widgets/group-by.js";
import { money } from "../localization/localization.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Price, Prices, TicketType } from "./fares.js" */

/** The amounts by what they are for, such as "Prime Youth". @param {Prices} prices @returns {Map<string, string>} */
function namedAmounts({ category_prices: standard, seat_prices: seats, ticket_types: types = [] }) {
  /** @type {(prices?: Record<string, Price>, type?: TicketType) => [string, string][]} */
  const entries = (byName = {}, type = undefined) =>
    Object.entries(byName)
      .sort(([a], [b]) => a.localeCompare(b))
      .map(([name, price]) => [type ? `${name} ${typeTitle(types, type.name)}` : name, money(price)]);
  return new Map([
    ...entries(standard, types[0]),
    ...types.slice(1).flatMap((type) => entries(type.category_prices, type)),
    ...entries(seats),
  ]);
}

/** Lists every amount. Single seats are counted by price, because a hall can have a price for each.
 * @param {Prices} prices */
export const allAmounts = ({ seat_prices: seats = {}, ...prices }) => [
  ...[...namedAmounts(prices)].map(([name, amount]) => `${name} ${amount}`),
  ...[...groupBy(Object.values(seats), (price) => money(price))].map(
    ([amount, { length }]) => `${units.seats(length)} ${amount}`,
  ),
];

/** One text for each amount that differs. @param {Prices} before @param {Prices} after @param {string} [missing] */
export function changedAmounts(before, after, missing = "–") {
  const old = namedAmounts(before);
  const next = namedAmounts(after);
  return [...new Set([...old.keys(), ...next.keys()])]
    .filter((name) => old.get(name) !== next.get(name))
    .map((name) => `${name} ${old.get(name) ?? missing} → ${next.get(name) ?? missing}`);
}

/** @param {Prices} one @param {Prices} other */
export const hasSameAmounts = (one, other) => changedAmounts(one, other).length === 0;

/** Like `hasSameAmounts`, for a hall and a table. A table whose bands have ticket types must name a type for its
 * standard prices too. @param {Prices} hall @param {Prices} table */
export const isSameStandard = (hall, table) =>
  hasSameAmounts(
    hall,
    !hall.ticket_types?.length && table.ticket_types?.length === 1 ? { ...table, ticket_types: [] } : table,
  );
