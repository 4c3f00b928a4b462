// @ts-check
// Times as the clock of a venue shows them, wherever the browser is.

/** @typedef {{local: string, later?: boolean}} Time On the venue's clock; `later` says which, where it shows that twice */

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
export const ahead = (ms, zone) => Date.parse(`${wallClock(ms, zone)}Z`) - Math.floor(ms / 60_000) * 60_000;

/** When the clock there shows `local`, the earlier first: never in the hour that it skips,
 * and twice in the one that it repeats.
 * @param {string} local
 * @param {string} zone
 * @returns {number[]}
 */
export function instants(local, zone) {
  const asUtc = Date.parse(`${local}Z`);
  if (Number.isNaN(asUtc)) return [];
  const offsets = new Set([ahead(asUtc - DAY_MS, zone), ahead(asUtc + DAY_MS, zone)]);
  return [...offsets].filter((offset) => Number.isFinite(offset) && ahead(asUtc - offset, zone) === offset).map((offset) => asUtc - offset);
}

/** NaN where there is no such time, or it is not said which of two. @param {Time} time @param {string} zone */
export function instant({ local, later }, zone) {
  const found = instants(local, zone);
  return found[found.length > 1 ? Number(later) : 0] ?? NaN;
}

/** To the minute. @param {number} ms @param {string} zone @returns {Time} */
export function timeOf(ms, zone) {
  const local = wallClock(ms, zone);
  const [, second] = instants(local, zone);
  return second === undefined ? { local } : { local, later: ms >= second };
}
