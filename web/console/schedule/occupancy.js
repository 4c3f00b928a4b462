// @ts-check
// When a showing occupies its hall, among the showings of one opening. `events/src/halls/occupancy.rs` has the whole rule.

/** The longest time for which a showing without an end occupies its hall. */
const ASSUMED_LENGTH_MS = 3_600_000;

/** The server asks about a showing without an end if the next one starts within this time. */
export const LONG_FILM_MS = 3 * 3_600_000;

/** @typedef {{start: number, end?: number}} Times */

/** A showing without an end is over when the opening's next one starts. @param {Times} one @param {Times} other */
export function isOverlap(one, other) {
  const [earlier, later] = one.start <= other.start ? [one, other] : [other, one];
  return later.start === earlier.start || later.start < (earlier.end ?? earlier.start);
}

/** Whether `later` leaves a showing without an end less than the usual time. That suits time slots, but no film.
 * @param {Times} earlier @param {Times} later */
export const isCutShort = (earlier, later) =>
  earlier.end === undefined && later.start - earlier.start < ASSUMED_LENGTH_MS;

/** @param {{starts_at: string, ends_at?: string | null}} showing @returns {Times} */
export const timesOf = ({ starts_at: start, ends_at: end }) => ({
  start: Date.parse(start),
  end: end ? Date.parse(end) : undefined,
});

/** A film's running time, from the first of its showings that has an end.
 * @param {string} title @param {{title: string, starts_at: string, ends_at?: string | null}[]} showings */
export function runningTimeMs(title, showings) {
  const known = showings.find((showing) => showing.title === title && showing.ends_at);
  return known?.ends_at ? Date.parse(known.ends_at) - Date.parse(known.starts_at) : undefined;
}
