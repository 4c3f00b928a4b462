// @ts-check
// Places a day's showings on a chart of halls against time.

import { isSameHall } from "../hall/same-hall.js";
import { possibleTimestamps, utcOffsetMs, wallClock } from "../localization/venue-time.js";
import { addDays } from "../schedule/programme-days.js";
import { DAY_START_HOUR, businessDay } from "../../shared/venue-calendar.js";

/**
 * @import { Period, VenueShowing } from "../shell/venue-showings.js"
 * @typedef {{showing: VenueShowing, start: number, end: number, lane: number}} Placement Lanes count from 1
 * @typedef {{name: string, placements: Placement[]}} HallRow
 */

export const HOUR_MS = 3_600_000;
/** A showing without an end gets this long, as in `events/src/halls/occupancy.rs`. */
const ASSUMED_LENGTH_MS = HOUR_MS;
/** An exhibition that lasts for days is cut off here, so that it does not stretch the chart. */
const MAX_DRAWN_LENGTH_MS = 12 * HOUR_MS;
/** A day with a single showing is not stretched across the whole screen. */
const MIN_DRAWN_HOURS = 8;

const DEVICE_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** @param {{time_zone?: string | null} | undefined} place */
export const zoneOf = (place) => place?.time_zone ?? DEVICE_ZONE;

/** The business day on which a showing starts. @param {{starts_at: string, time_zone?: string | null}} showing */
export function dayOf(showing) {
  const start = Date.parse(showing.starts_at);
  return businessDay(new Date(start + utcOffsetMs(start, zoneOf(showing))).toISOString().slice(0, 16));
}

/** The business day at the time `ms`. @param {number} ms @param {string} zone */
export const dayAt = (ms, zone) => businessDay(wallClock(ms, zone));

/** The timestamp of a time such as `01:10` on a business day. Undefined if daylight saving skips that time.
 * @param {string} day @param {string} time @param {string} zone @returns {number | undefined} */
export function timestampOn(day, time, zone) {
  const date = Number(time.slice(0, 2)) < DAY_START_HOUR ? addDays(day, 1) : day;
  return possibleTimestamps(`${date}T${time}`, zone)[0];
}

/** A period that includes a business day in every time zone. @param {string} day @returns {Period} */
export const periodAround = (day) => ({ from: Date.parse(day) - 10 * HOUR_MS, to: Date.parse(day) + 42 * HOUR_MS });

/** @param {VenueShowing} showing */
export const hallName = ({ hall_name: name, hall, plan }) => name ?? hall ?? plan;

/** Whether two showings of one venue are in the same hall, even if only one of them names the venue.
 * @param {{hall?: string | null, plan: string}} a @param {{hall?: string | null, plan: string}} b */
const sharesHall = (a, b) => isSameHall({ hall: a.hall, plan: a.plan }, { hall: b.hall, plan: b.plan });

/** Gives each showing the first lane that is free at its start.
 * @param {VenueShowing[]} showings Of one hall, by start @returns {Placement[]} */
function placeInLanes(showings) {
  const starts = showings.map((showing) => Date.parse(showing.starts_at));
  /** @type {number[]} */
  const laneEnds = [];

  return showings.map((showing, index) => {
    const start = starts[index];
    const nextSlot = starts.find((at, other) => at > start && showings[other].opening === showing.opening);
    const assumedEnd = Math.min(start + ASSUMED_LENGTH_MS, nextSlot ?? Infinity);
    const end = Math.min(showing.ends_at ? Date.parse(showing.ends_at) : assumedEnd, start + MAX_DRAWN_LENGTH_MS);

    const freeLane = laneEnds.findIndex((laneEnd) => laneEnd <= start);
    const lane = freeLane < 0 ? laneEnds.length : freeLane;
    laneEnds[lane] = end;
    return { showing, start, end, lane: lane + 1 };
  });
}

/** One row for each of the venue's halls, including those that are dark on this day.
 * @param {VenueShowing[]} all The venue's showings @param {VenueShowing[]} ofDay @returns {HallRow[]} */
export function hallRows(all, ofDay) {
  const onePerName = new Map([...ofDay, ...all].map((showing) => [hallName(showing), showing]));
  return [...onePerName.values()]
    .filter((showing, index, halls) => halls.findIndex((other) => sharesHall(other, showing)) === index)
    .map((hall) => ({ name: hallName(hall), placements: placeInLanes(ofDay.filter((it) => sharesHall(it, hall))) }))
    .sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
}

/** The start of each local hour that the chart needs. @param {Placement[]} placements @param {string} zone */
export function chartHours(placements, zone) {
  const first = Math.min(...placements.map(({ start }) => start));
  const last = Math.max(...placements.map(({ end }) => end));
  const from = first - ((first + utcOffsetMs(first, zone)) % HOUR_MS);

  const length = Math.max(Math.ceil((last - from) / HOUR_MS), MIN_DRAWN_HOURS);
  return Array.from({ length }, (_, hour) => from + hour * HOUR_MS);
}
