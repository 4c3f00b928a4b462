// @ts-check
// Converts between timestamps and a venue's local time, independently of the browser's time zone.

/** @typedef {{local: string, later?: boolean}} LocalTime
 *   A venue's wall-clock time. `later` selects the second occurrence of a time that daylight saving repeats. */

const DAY_MS = 86_400_000;
const MAX_CACHED_OFFSETS = 100_000;
/** Formatters are cached, because creating one is much slower than using it.
 * @type {Map<string, Intl.DateTimeFormat>} */
const formatsByZone = new Map();
/** UTC offsets are cached, because every keystroke converts all of a draft's times, which may be thousands.
 * @type {Map<string, number>} */
const cachedOffsets = new Map();

/** The local time in `timeZone`, in the format of a `datetime-local` input.
 * @param {number} ms
 * @param {string} timeZone */
export function wallClock(ms, timeZone) {
  const format =
    formatsByZone.get(timeZone) ??
    new Intl.DateTimeFormat("en", {
      timeZone,
      hourCycle: "h23",
      year: "numeric",
      month: "2-digit",
      day: "2-digit",
      hour: "2-digit",
      minute: "2-digit",
    });
  formatsByZone.set(timeZone, format);
  const { year, month, day, hour, minute } = Object.fromEntries(
    format.formatToParts(ms).map(({ type, value }) => [type, value]),
  );
  return `${year}-${month}-${day}T${hour}:${minute}`;
}

/** The UTC offset of `zone` at the time `ms`, in milliseconds.
 * @param {number} ms
 * @param {string} zone */
export function utcOffsetMs(ms, zone) {
  const key = `${zone} ${ms}`;
  const offset = cachedOffsets.get(key) ?? Date.parse(`${wallClock(ms, zone)}Z`) - Math.floor(ms / 60_000) * 60_000;
  if (cachedOffsets.size >= MAX_CACHED_OFFSETS) cachedOffsets.clear();
  cachedOffsets.set(key, offset);
  return offset;
}

/** The timestamps at which the local time in `zone` is `local`, earliest first. There are none in the hour that
 * daylight saving skips, and two in the hour that it repeats.
 * @param {string} local
 * @param {string} zone
 * @returns {number[]} */
export function possibleTimestamps(local, zone) {
  const asUtc = Date.parse(`${local}Z`);
  if (Number.isNaN(asUtc)) return [];
  const offsets = new Set([utcOffsetMs(asUtc - DAY_MS, zone), utcOffsetMs(asUtc + DAY_MS, zone)]);
  return [...offsets]
    .filter((offset) => Number.isFinite(offset) && utcOffsetMs(asUtc - offset, zone) === offset)
    .map((offset) => asUtc - offset);
}

/** Converts a local time to a timestamp. Returns NaN if the time does not exist, or is ambiguous and `later` is not
 * set.
 * @param {LocalTime} time @param {string} zone */
export function toTimestamp({ local, later }, zone) {
  const timestamps = possibleTimestamps(local, zone);
  return timestamps[timestamps.length > 1 ? Number(later) : 0] ?? NaN;
}

/** Converts a timestamp to a local time, truncated to the minute.
 * @param {number} ms @param {string} zone @returns {LocalTime} */
export function toLocalTime(ms, zone) {
  const local = wallClock(ms, zone);
  const [, secondOccurrence] = possibleTimestamps(local, zone);
  return secondOccurrence === undefined ? { local } : { local, later: ms >= secondOccurrence };
}
