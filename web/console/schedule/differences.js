// @ts-check
// Describes a showing's prices, and how an import changes a showing, with the old and the new values.

import { Fares } from "../../seats/fares.js";
import { shortList } from "../widgets/long-lists.js";
import { formatTime, localizedTitle, money } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-preview.js").PricedHall} PricedHall
 * @typedef {import("../prices/fares.js").Price} Price
 * @typedef {import("../prices/fares.js").TicketType} TicketType
 */

/** A showing's prices by what they are for, such as "Prime Youth". A draft's showing has a band instead of prices.
 * @param {ScheduledShowing} showing @param {PricedHall} [hall] @returns {Map<string, string>} */
function amounts({ prices, band = "" }, hall) {
  const own = hall?.isDraft ? (band ? hall.bands?.[band] : {}) : (prices ?? {});
  if (!hall || !own) return new Map();
  const list = new Fares(hall.prices ?? {}, own).merged;
  const [standard, ...others] = list.ticket_types;
  /** @type {(prices?: Record<string, Price>, type?: TicketType) => [string, string][]} */
  const entries = (byName = {}, type = undefined) =>
    Object.entries(byName).map(([name, price]) => [
      type ? `${name} ${localizedTitle({ title: type.name, titles: type.titles })}` : name,
      money(price),
    ]);
  return new Map([
    ...entries(list.category_prices, standard),
    ...others.flatMap((type) => entries(type.category_prices, type)),
    ...entries(own.seat_prices),
  ]);
}

/** @param {ScheduledShowing} showing @param {PricedHall} [hall] */
export const priceText = (showing, hall) =>
  shortList([...amounts(showing, hall)].map(([name, amount]) => `${name} ${amount}`));

/** @param {string | null | undefined} before @param {string | null | undefined} after */
const arrow = (before, after) => `${before || messages.noValue} → ${after || messages.noValue}`;

/** @param {ScheduledShowing} before @param {ScheduledShowing} after @param {PricedHall} [hall] */
export function priceDifference(before, after, hall) {
  const [old, next] = [amounts(before, hall), amounts(after, hall)];
  const changed = [...new Set([...old.keys(), ...next.keys()])].filter((name) => old.get(name) !== next.get(name));
  if (changed.length === 0) return [];
  const isReset = hall?.isDraft ? !after.band : !after.prices;
  const list = shortList(changed.map((name) => `${name} ${arrow(old.get(name), next.get(name))}`));
  return [`${isReset ? messages.pricesReset : messages.fields.prices}: ${list}`];
}

/** One text for each value that differs, except prices.
 * @param {ScheduledShowing} before @param {ScheduledShowing} after @param {string} zone */
export function differences(before, after, zone) {
  const time = (/** @type {string | null | undefined} */ at) => at && formatTime(at, zone);
  const otherTitles = (/** @type {ScheduledShowing} */ showing) =>
    [showing.title, ...Object.values(showing.titles ?? {})].filter((it) => it !== localizedTitle(showing)).join(", ");
  const isSameTitle = localizedTitle(before) === localizedTitle(after);
  /** @type {[string, (showing: ScheduledShowing) => string | null | undefined][]} */
  const values = [
    isSameTitle ? [messages.fields.titles, otherTitles] : [messages.fields.title, localizedTitle],
    [messages.fields.starts_at, (showing) => time(showing.starts_at)],
    [messages.fields.ends_at, (showing) => time(showing.ends_at)],
    [messages.fields.venue, (showing) => showing.venue],
    [messages.fields.cancelled, (showing) => (showing.cancelled ? messages.isCancelled : messages.isOnSale)],
    // A published showing has no band to compare with.
    [messages.fields.band, (showing) => (before.band === undefined ? "" : showing.band || messages.standardBand)],
  ];
  return values.flatMap(([name, value]) =>
    (value(before) || "") === (value(after) || "") ? [] : `${name}: ${arrow(value(before), value(after))}`,
  );
}
