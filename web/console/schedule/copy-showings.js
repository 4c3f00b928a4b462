// @ts-check
// Computes the showings that copying a day or a week would add. It has no side effects.

import { isOverlap, timesOf } from "./occupancy.js";
import { addDays, daysBetween } from "./programme-days.js";
import { isSameFilm } from "../../shared/film-identity.js";
import { businessDay } from "../../shared/venue-calendar.js";
import { groupBy } from "../widgets/group-by.js";
import { possibleTimestamps, wallClock } from "../localization/venue-time.js";

/**
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine
 * @typedef {{from: string, days: number, to: string, copies: number}} CopyRequest
 *   Repeats the period of `days` days that starts on `from`, `copies` times in a row, starting on the date `to`.
 * @typedef {{showing: ScheduledShowing, start: number, end?: number}} Slot
 */

export const MAX_SHOWINGS = 5_000;

/** @param {ScheduledShowing} showing @returns {Slot} */
const slotOf = (showing) => ({ showing, ...timesOf(showing) });

/** @param {ScheduledShowing} showing @param {string} defaultZone */
export const localStart = ({ starts_at: at, time_zone: zone }, defaultZone) =>
  wallClock(Date.parse(at), zone ?? defaultZone);

/** @param {ScheduledShowing[]} showings @param {CopyRequest} request @param {string} zone */
export function showingsToCopy(showings, { from, days }, zone) {
  const last = addDays(from, days - 1);
  return showings.filter((showing) => {
    const day = businessDay(localStart(showing, zone));
    return !showing.cancelled && from <= day && day <= last;
  });
}

/** @param {Slot} copy @param {Slot[]} inHall @param {number} now @returns {ScheduleLine["change"]} */
function outcome({ showing: copy, start, end }, inHall, now) {
  const same = inHall.filter((slot) => slot.start === start && isSameFilm(slot.showing, copy));
  if (same.length > 0) return same.every(({ showing }) => showing.cancelled) ? "cancelled" : "unchanged";
  if (start <= now) return "past";

  // Whether showings that share their hall conflict depends on their seats, which the server compares.
  const isExclusive = (/** @type {ScheduledShowing} */ it) => !it.cancelled && !it.shares_hall && !it.sale_ended;
  const isTaken = inHall.some((slot) => isExclusive(slot.showing) && isOverlap(slot, { start, end }));
  return isExclusive(copy) && isTaken ? "overlap" : "new";
}

/**
 * Returns a preview line for each copy. A copy keeps its original's wall-clock start and running time. If the start
 * occurs twice because daylight saving time ends, the copy takes the first occurrence.
 * @param {ScheduledShowing[]} showings All showings of the opening
 * @param {CopyRequest} request
 * @param {{zone: string, now: number, hallOf: (showing: ScheduledShowing) => string}} context
 * @returns {ScheduleLine[]}
 */
export function copyShowings(showings, request, { zone, now, hallOf }) {
  const originals = showingsToCopy(showings, request, zone);
  const slotsByHall = groupBy(showings.map(slotOf), ({ showing }) => hallOf(showing));
  const takenIds = new Set(showings.map(({ showing }) => showing));
  const newId = (/** @type {string} */ plan, /** @type {string} */ local) => {
    const preferred = `${plan.slice(0, 40)}-${local.slice(5).replace(/[-:]/g, "").replace("T", "-")}`;
    let id = preferred;
    for (let count = 2; takenIds.has(id); count++) id = `${preferred}-${count}`;
    takenIds.add(id);
    return id;
  };
  /** @param {ScheduledShowing} original @param {number} days @returns {ScheduleLine} */
  function copyOf(original, days) {
    const local = addDays(localStart(original, zone), days);
    const [start] = possibleTimestamps(local, original.time_zone ?? zone);
    if (start === undefined) return { change: "no-such-time", showing: original, local };
    const { start: originalStart, end: originalEnd } = slotOf(original);
    const showing = {
      ...original,
      sale_ended: undefined,
      import_mark: undefined,
      showing: newId(original.plan, local),
      starts_at: new Date(start).toISOString(),
      ends_at: originalEnd ? new Date(start + originalEnd - originalStart).toISOString() : undefined,
    };
    return { change: outcome(slotOf(showing), slotsByHall.get(hallOf(showing)) ?? [], now), showing, original };
  }
  return Array.from({ length: request.copies }).flatMap((_, index) => {
    const days = daysBetween(request.from, request.to) + index * request.days;
    const lines = originals.map((original) => copyOf(original, days));
    for (const { change, showing } of lines)
      if (change === "new") slotsByHall.get(hallOf(showing))?.push(slotOf(showing));
    return lines;
  });
}
