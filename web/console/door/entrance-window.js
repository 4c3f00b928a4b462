// @ts-check
// Which showings a shared entrance admits, and which guest lists it keeps for offline use.

import { LATE_ARRIVAL_MS } from "../shell/next-showing.js";
import { isSameVenue } from "../hall/same-hall.js";

/** @typedef {import("../shell/shell.js").Showing} Showing */

const HOUR_MS = 3_600_000;
const EARLY_ARRIVAL_MS = HOUR_MS;
/** Lists are kept at least this long after a showing's start, for guests who step out and for reporting duplicates. */
const STORED_BEHIND_MS = 4 * HOUR_MS;
const STORED_AHEAD_MS = 24 * HOUR_MS;
const MAX_STORED_LISTS = 200;

/** The latest start of a showing that is admitted at `now`. @param {number} now */
export const latestAdmittedStart = (now) => now + EARLY_ARRIVAL_MS;

/** @param {Showing} showing */
const admittedUntil = ({ starts_at: start, ends_at: end }) =>
  end ? Date.parse(end) : Date.parse(start) + LATE_ARRIVAL_MS;

/** Whether a showing names a venue that is not the door's. @param {Showing} showing @param {string} venue */
export const isAtOtherVenue = (showing, venue) => Boolean(showing.venue) && !isSameVenue(showing.venue, venue);

/** Why an entrance of `venue` does not admit a showing at `now`, or null if it does. The times are those of
 * `check_entry_time` in `crates/opening`, which an offline door cannot ask.
 * @param {Showing} showing @param {string} venue @param {number} now */
export function objectionTo(showing, venue, now) {
  if (showing.cancelled) return "cancelled";
  if (!isSameVenue(showing.venue, venue)) return "other-venue";
  if (Date.parse(showing.starts_at) > latestAdmittedStart(now)) return "early";
  return now > admittedUntil(showing) ? "late" : null;
}

/** @param {Showing} showing @param {number} now */
export const isListOutdated = (showing, now) =>
  now > Math.max(Date.parse(showing.starts_at) + STORED_BEHIND_MS, admittedUntil(showing));

/** The showings whose guest lists an entrance stores, nearest to `now` first.
 * @param {{opening: string, showings: Showing[]}[]} openings @param {string} venue @param {number} now */
export const showingsToStore = (openings, venue, now) =>
  openings
    .flatMap(({ opening, showings }) =>
      showings.map((showing) => ({ opening, showing, inMs: Date.parse(showing.starts_at) - now })),
    )
    .filter(({ showing, inMs }) => inMs <= STORED_AHEAD_MS && !isListOutdated(showing, now))
    .filter(({ showing }) => isSameVenue(showing.venue, venue))
    .sort((a, b) => Math.abs(a.inMs) - Math.abs(b.inMs))
    .slice(0, MAX_STORED_LISTS);
