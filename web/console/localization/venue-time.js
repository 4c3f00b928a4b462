// @ts-check
// Times as the clock of a venue shows them, wherever the browser is.

/** @typedef {{local: string, later?: boolean}} LocalTime On the venue's clock; `later` says which, where it shows that twice */

const DAY_MS = 86_400_000;

/** What the clock there shows, as a field of the type `datetime-local` has it.
 * @param {number} ms
 * @param {string} timeZone
 */
export function wallClock(ms, timeZone) {
  const format = new Intl.DateTimeFormat("en", {
    timeZone, hourCycle: "h23", year: "numeric", month: "2-digit", day: "2-digit", hour: "2-digit", minute: "2-digit",
  });
  const { year, month, day, hour, minute } = Object.fromEntries(format.formatToParts(ms).map(({ type, value }) => [type, value]));
  return `${year}-${month}-${day}T${hour}:${minute}`;
}

/** How many milliseconds the clock there is ahead of UTC.
 * @param {number} ms
 * @param {string} zone
 */
export const utcOffsetMs = (ms, zone) => Date.parse(`${wallClock(ms, zone)}Z`) - Math.floor(ms / 60_000) * 60_000;

/** When the clock there shows `local`, the earlier first: never in the hour that it skips,
 * and twice in the one that it repeats.
 * @param {string} local
 * @param {string} zone
 * @returns {number[]}
 */
export function possibleTimestamps(local, zone) {
  const asUtc = Date.parse(`${local}Z`);
  if (Number.isNaN(asUtc)) return [];
  const offsets = new Set([utcOffsetMs(asUtc - DAY_MS, zone), utcOffsetMs(asUtc + DAY_MS, zone)]);
  return [...offsets].filter((offset) => Number.isFinite(offset) && utcOffsetMs(asUtc - offset, zone) === offset).map((offset) => asUtc - offset);
}

/** NaN where there is no such time, or it is not said which of two. @param {LocalTime} time @param {string} zone */
export function toTimestamp({ local, later }, zone) {
  const timestamps = possibleTimestamps(local, zone);
  return timestamps[timestamps.length > 1 ? Number(later) : 0] ?? NaN;
}

/** To the minute. @param {number} ms @param {string} zone @returns {LocalTime} */
export function toLocalTime(ms, zone) {
  const local = wallClock(ms, zone);
  const [, secondOccurrence] = possibleTimestamps(local, zone);
  return secondOccurrence === undefined ? { local } : { local, later: ms >= secondOccurrence };
}

/** @deprecated Use `utcOffsetMs`. */
export const ahead = utcOffsetMs;
/** @deprecated Use `possibleTimestamps`. */
export const instants = possibleTimestamps;
/** @deprecated Use `toTimestamp`. */
export const instant = toTimestamp;
/** @deprecated Use `toLocalTime`. */
export const timeOf = toLocalTime;
