// @ts-check
// @served-as say.js
// The console's two languages. A sentence stands in both where it is used, so that none
// can be missing in one.

import { money as written } from "../../shared/money.js";
import { called } from "../../shared/words.js";

/** @typedef {{amount: number, currency: string}} Price */
/** @typedef {import("../../../client/schema.js").components["schemas"]["Place"]} Place */

export const language = () => (globalThis.document?.documentElement.lang === "ko" ? "ko" : "en");

/** @template T @param {T} en @param {T} ko */
export const say = (en, ko) => (language() === "ko" ? ko : en);

/** @param {number} value */
export const number = (value) => value.toLocaleString(language());

/** "2 seats", "2석". @param {number} count @param {string} en One of them @param {string} ko */
export const counted = (count, en, ko) => number(count) + say(` ${en}${count === 1 ? "" : "s"}`, ko);

/** @param {number} count */
export const people = (count) => number(count) + say(count === 1 ? " person" : " people", "명");

/** @param {Price} price */
export const money = (price) => written(language(), price);

/** Prices added up, each currency for itself; empty where nothing has a price.
 * @param {(Price | null | undefined)[]} prices */
export function sums(prices) {
  /** @type {Map<string, number>} */
  const totals = new Map();
  for (const price of prices) {
    if (price) totals.set(price.currency, (totals.get(price.currency) ?? 0) + price.amount);
  }
  return [...totals].map(([currency, amount]) => money({ amount, currency })).join(" + ");
}

/** @param {{title: string, titles?: Record<string, string>}} thing @returns {string} */
export const titled = (thing) => called(language(), thing);

/** A showing's title with its venue, because every cinema has a "Hall 1".
 * @param {Parameters<typeof titled>[0] & {venue?: string | null}} showing */
export function showingName(showing) {
  const [title, venue] = [titled(showing), showing.venue];
  return venue && !title.includes(venue) ? `${venue} ${title}` : title;
}

/**
 * @param {Intl.DateTimeFormatOptions} parts
 * @returns {(at: number | string, zone?: string | null) => string}
 */
function timeWith(parts) {
  /** Making a format takes far longer than using it. @type {Map<string, Intl.DateTimeFormat>} */
  const formats = new Map();
  return (at, zone) => {
    const name = `${language()} ${zone}`;
    const format = formats.get(name) ?? new Intl.DateTimeFormat(say("en-GB", "ko"), {
      hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone: zone ?? undefined, ...parts,
    });
    formats.set(name, format);
    return format.format(new Date(at));
  };
}

export const clock = timeWith({});
export const second = timeWith({ second: "2-digit" });
const near = timeWith({ weekday: "short", day: "numeric", month: "short" });
const far = timeWith({ weekday: "short", day: "numeric", month: "short", year: "numeric" });
const HALF_YEAR_MS = 182 * 86_400_000;

/** With its year where that is not plain, so that a mistyped one is seen. @type {typeof clock} */
export const moment = (at, zone) => (Math.abs(new Date(at).getTime() - Date.now()) < HALF_YEAR_MS ? near : far)(at, zone);

/** The time alone on the same day, else with its day.
 * @param {number | string} at @param {string | null} [zone] */
export function when(at, zone) {
  const day = (/** @type {number | string} */ of) => moment(of, zone).replace(clock(of, zone), "");
  return day(at) === day(Date.now()) ? clock(at, zone) : moment(at, zone);
}

/** Seats as people call them: "Stalls G7, G8". @param {Place[]} places */
export function placeNames(places) {
  return places.map(({ zone, row, number: inRow, seat, row_label: rowLabel, seat_label: seatLabel }, at) => {
    const plain = inRow ? `${row}${/\d$/.test(row) ? "-" : ""}${inRow}` : seat;
    const name = rowLabel || seatLabel ? `${rowLabel ?? row} ${seatLabel ?? inRow}` : plain;
    return zone && zone !== places[at - 1]?.zone ? `${zone} ${name}` : name;
  }).join(", ");
}
