// @ts-check
// Formats numbers, money, times and names in the console's language. Texts are in each feature's `messages` folder.

import { money as formatMoney } from "../../shared/money.js";
import { showingName as showingNameInLanguage } from "../../shared/showing-name.js";
import { called as titleInLanguage } from "../../shared/words.js";
import { units } from "./messages/units.messages.js";

/** @typedef {{amount: number, currency: string}} Price */
/** @typedef {import("../../../client/schema.js").components["schemas"]["Place"]} Place */

export const language = () => (globalThis.document?.documentElement.lang === "ko" ? "ko" : "en");

/** Picks the English or Korean version of data, such as a title that staff typed. Messages belong in a catalogue.
 * @template T @param {T} en @param {T} ko */
export const localize = (en, ko) => (language() === "ko" ? ko : en);

/** @param {number} value */
export const number = (value) => value.toLocaleString(language());

/** @param {number} count */
export const formatPeople = (count) => units.people(count);

/** @param {Price} price */
export const money = (price) => formatMoney(language(), price);

/** Sums prices per currency and formats the totals. Returns an empty string if there are no prices.
 * @param {(Price | null | undefined)[]} prices */
export function formatTotals(prices) {
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const price of prices) {
    if (price) totals.set(price.currency, (totals.get(price.currency) ?? 0) + price.amount);
  }
  return [...totals].map(([currency, amount]) => money({ amount, currency })).join(" + ");
}

/** @param {{title: string, titles?: Record<string, string>}} item @returns {string} */
export const localizedTitle = (item) => titleInLanguage(language(), item);

/** A showing's film, venue and hall. @param {Parameters<typeof showingNameInLanguage>[1]} showing */
export const showingName = (showing) => showingNameInLanguage(language(), showing);

/**
 * @param {Intl.DateTimeFormatOptions} options
 * @returns {(at: number | string, zone?: string | null) => string}
 */
function timeFormatter(options) {
  /**
   * Date formatters are cached, because creating one is much slower than using one.
   * @type {Map<string, Intl.DateTimeFormat>}
   */
  const formats = new Map();
  return (at, zone) => {
    const cacheKey = `${language()} ${zone}`;
    const format =
      formats.get(cacheKey) ??
      new Intl.DateTimeFormat(localize("en-GB", "ko"), {
        hour: "2-digit",
        minute: "2-digit",
        hourCycle: "h23",
        timeZone: zone ?? undefined,
        ...options,
      });
    formats.set(cacheKey, format);
    return format.format(new Date(at));
  };
}

export const formatTime = timeFormatter({});
export const formatTimeWithSeconds = timeFormatter({ second: "2-digit" });
const formatWithoutYear = timeFormatter({ weekday: "short", day: "numeric", month: "short" });
const formatWithYear = timeFormatter({ weekday: "short", day: "numeric", month: "short", year: "numeric" });
const HALF_YEAR_MS = 182 * 86_400_000;

/** Formats a date and time. Adds the year if it is more than six months away, so that a mistyped year is noticed.
 * @type {typeof formatTime} */
export const formatDateTime = (at, zone) =>
  (Math.abs(new Date(at).getTime() - Date.now()) < HALF_YEAR_MS ? formatWithoutYear : formatWithYear)(at, zone);

/** Formats only the time if `at` is today, and otherwise the date and time.
 * @param {number | string} at @param {string | null} [zone] */
export function formatShortTime(at, zone) {
  const day = (/** @type {number | string} */ time) => formatDateTime(time, zone).replace(formatTime(time, zone), "");
  return day(at) === day(Date.now()) ? formatTime(at, zone) : formatDateTime(at, zone);
}

/** Formats seats for display: "Stalls G7, G8". @param {Place[]} places */
export function placeNames(places) {
  return places
    .map(({ zone, row, number: seatNumber, seat, row_label: rowLabel, seat_label: seatLabel }, index) => {
      const defaultName = seatNumber ? `${row}${/\d$/.test(row) ? "-" : ""}${seatNumber}` : seat;
      const name = rowLabel || seatLabel ? `${rowLabel ?? row} ${seatLabel ?? seatNumber}` : defaultName;
      return zone && zone !== places[index - 1]?.zone ? `${zone} ${name}` : name;
    })
    .join(", ");
}
