// @ts-check
// Describes a showing's prices, and how an import changes a showing, with the old and the new values.

import { Fares } from "../../seats/fares.js";
import { allAmounts, changedAmounts } from "../prices/price-texts.js";
import { shortList } from "../widgets/long-lists.js";
import { formatDateTime, formatTime, localizedTitle } from "../localization/localization.js";
import { dayOf } from "../programme/day-layout.js";
import { messages } from "./messages/schedule.messages.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-preview.js").PricedHall} PricedHall
 */

/** The standard prices that a draft's hall has inherited for the showing's day, if they are not the hall's own.
 * @param {ScheduledShowing} showing @param {PricedHall} [hall] */
export const laterStandard = (showing, hall) =>
  hall?.isDraft && !showing.band ? hall.later?.findLast(({ from }) => from <= dayOf(showing))?.prices : undefined;

/** A showing's complete prices. A draft's showing has a band instead of prices.
 * @param {ScheduledShowing} showing @param {PricedHall} [hall] @returns {import("../prices/fares.js").Prices} */
export function pricesOf(showing, hall) {
  const { prices, band = "" } = showing;
  const own = hall?.isDraft && band ? hall.bands?.[band] : (laterStandard(showing, hall) ?? prices ?? {});
  return hall && own ? new Fares(hall.prices ?? {}, own).merged : {};
}

/** @param {ScheduledShowing} showing @param {PricedHall} [hall] */
export const priceText = (showing, hall) => shortList(allAmounts(pricesOf(showing, hall)));

/** @param {string | null | undefined} before @param {string | null | undefined} after */
const arrow = (before, after) => `${before || messages.noValue} → ${after || messages.noValue}`;

/** @param {ScheduledShowing} before @param {ScheduledShowing} after @param {PricedHall} [hall] */
export function priceDifference(before, after, hall) {
  const changed = changedAmounts(pricesOf(before, hall), pricesOf(after, hall), messages.noValue);
  if (changed.length === 0) return [];
  const isReset = hall?.isDraft ? !after.band : !after.prices;
  return [`${isReset ? messages.pricesReset : messages.fields.prices}: ${shortList(changed)}`];
}

/** One text for each value that differs, except prices.
 * @param {ScheduledShowing} before @param {ScheduledShowing} after @param {string} zone */
export function differences(before, after, zone) {
  const isSameDay = dayOf({ ...before, time_zone: zone }) === dayOf({ ...after, time_zone: zone });
  const time = (/** @type {string | null | undefined} */ at) =>
    at && (isSameDay ? formatTime : formatDateTime)(at, zone);
  const otherTitles = (/** @type {ScheduledShowing} */ showing) =>
    [showing.title, ...Object.values(showing.titles ?? {})].filter((it) => it !== localizedTitle(showing)).join(", ");
  const isSameTitle = localizedTitle(before) === localizedTitle(after);
  /** @type {[string, (showing: ScheduledShowing) => string | null | undefined][]} */
  const values = [
    isSameTitle ? [messages.fields.titles, otherTitles] : [messages.fields.title, localizedTitle],
    [messages.fields.starts_at, (showing) => time(showing.starts_at)],
    [messages.fields.ends_at, (showing) => time(showing.ends_at)],
    [messages.fields.film_code, (showing) => showing.film_code],
    [messages.fields.age_rating, (showing) => showing.age_rating],
    [messages.fields.distributor, (showing) => showing.distributor],
    [
      messages.fields.plan,
      (showing) => (before.plan === after.plan ? "" : (showing.hall_name ?? showing.hall ?? showing.plan)),
    ],
    [messages.fields.venue, (showing) => showing.venue_name ?? showing.venue],
    [messages.fields.cancelled, (showing) => (showing.cancelled ? messages.isCancelled : messages.isOnSale)],
    // A published showing has no band to compare with.
    [messages.fields.band, (showing) => (before.band === undefined ? "" : showing.band || messages.standardBand)],
  ];
  return values.flatMap(([name, value]) =>
    (value(before) || "") === (value(after) || "") ? [] : `${name}: ${arrow(value(before), value(after))}`,
  );
}

/** How the file's row differs from a showing that may stay as it is.
 * @param {import("./schedule-preview.js").ScheduleLine} line @param {string} zone */
export function proposedDifferences({ before, proposed, beforeHall, proposedHall }, zone) {
  if (!before || !proposed) return [];

  const amounts = changedAmounts(pricesOf(before, beforeHall), pricesOf(proposed, proposedHall), messages.noValue);
  const prices = amounts.length > 0 ? [`${messages.fields.prices}: ${shortList(amounts)}`] : [];
  return [...differences(before, proposed, zone), ...prices];
}
