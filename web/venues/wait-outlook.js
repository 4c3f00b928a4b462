// @ts-check
// Which of a cinema's showings could call a party, so that nobody begins a hopeless wait without being told.

import { nameKey } from "./venue-name.js";
import { SeatCounts } from "../seats/seat-counts.js";

/**
 * @typedef {import("./party-dialog.js").Party} Party
 *
 * @typedef {object} Prospect A showing that is on sale.
 * @property {number} available The free seats that anybody may hold.
 * @property {number} left Those, and the seats that are reserved for wheelchair users.
 * @property {boolean} isTooSoon Whether it has stopped calling.
 * @property {{seats: unknown[], kinds: (string | null)[]} | null} hall Null if it could not be loaded.
 */

/** A showing calls nobody this long before its sale ends. */
const LAST_CALL_MS = 3_600_000;

/** Resolves to null if the counts cannot be read.
 * @param {import("./venue-room.js").Page} page @param {string} venue @returns {Promise<Prospect[] | null>} */
export async function loadProspects({ auditorium, visit }, venue) {
  const showings = auditorium.showings.filter((it) => nameKey(it.venue) === nameKey(venue) && !auditorium.isOver(it));
  const counts = new SeatCounts(auditorium);
  const ids = showings.map(({ showing }) => showing);
  const [hasLoaded, ...halls] = await Promise.all([
    counts.load([...ids].sort(), new AbortController().signal),
    ...ids.map((id) => auditorium.hallOf(id).catch(() => null)),
  ]);
  if (!hasLoaded) return null;

  const lastCallMs = visit.status.rules.sold_until_s * 1_000 - LAST_CALL_MS;
  return showings.map(({ showing, starts_at: startsAt }, index) => ({
    available: counts.usable(showing, false) ?? 0,
    left: counts.usable(showing, true) ?? 0,
    isTooSoon: visit.session.now() >= Date.parse(startsAt) + lastCallMs,
    hall: halls[index],
  }));
}

/** Whether the party certainly fits now. The counts do not show a space that is on general sale.
 * @param {Prospect} showing @param {Party} party */
export const hasRoom = ({ available, left }, { seats, wheelchair }) =>
  wheelchair ? left >= seats && left > available : available >= seats;

/** @param {Prospect} showing @param {Party} party */
const suits = ({ hall }, { seats, wheelchair }) =>
  !hall || (hall.seats.length >= seats && (!wheelchair || hall.kinds.includes("wheelchair")));

/** The message that a party must see before it waits, if any.
 * @param {Prospect[] | null} showings @param {Party} party */
export function warningFor(showings, party) {
  if (!showings) return "passedUp";
  if (showings.length > 0 && showings.every((it) => hasRoom(it, party))) return "allPassedUp";
  if (showings.every((it) => hasRoom(it, party) || it.isTooSoon || !suits(it, party))) return "noneCanCall";

  return showings.some(({ available, left }) => (party.wheelchair ? left : available) >= party.seats)
    ? "passedUp"
    : null;
}
