// @ts-check
// Which showings a shared entrance admits, and which guest lists it keeps for offline use.

import { LATE_ARRIVAL_MS } from "../shell/next-showing.js";
import { isSameVenue } from "../hall/same-hall.js";

/** @typedef {import("../shell/shell.js").Showing} Showing */

const HOUR_MS = 3_600_000;
const EARLY_ARRIVAL_MS = HOUR_MS;
/** Lists are kept this long after a showing's start, for guests who step out and for reporting duplicates. */
const STORED_BEHIND_MS = 4 * HOUR_MS;
const STORED_AHEAD_MS = 24 * HOUR_MS;
const MAX_STORED_LISTS = 200;

/** The start times that are admitted at `now`. @param {number} now */
export const admissionWindow = (now) => ({ from: now - LATE_ARRIVAL_MS, until: now + EARLY_ARRIVAL_MS });

/** Why an entrance of `venue` does not admit a showing at `now`, or null if it does.
 * @param {Showing} showing @param {string} venue @param {number} now */
export function objectionTo(showing, venue, now) {
  const { from, until } = admissionWindow(now);
  const start = Date.parse(showing.starts_at);
  if (showing.cancelled) return "cancelled";
  if (!isSameVenue(showing.venue, venue)) return "other-venue";
  if (start > until) return "early";
  return start < from ? "late" : null;
}

/** @param {Showing} showing @param {number} now */
export const isListOutdated = (showing, now) => Date.parse(showing.starts_at) < now - STORED_BEHIND_MS;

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
