// @ts-check
// Formats a booking as an iCalendar event (RFC 5545).

/** `SEQUENCE` counts seconds from here, so that it fits into 32 bits until 2088. */
const SEQUENCE_EPOCH_MS = Date.UTC(2020, 0);

/** @param {string} text */
const escapeText = (text) => text.replace(/[\\;,]/g, "\\$&").replace(/\r\n?|\n/g, "\\n");
/** @param {number} ms */
const formatUtcTimestamp = (ms) => new Date(ms).toISOString().replace(/[-:]|\.\d+/g, "");

/**
 * Folds a line to iCalendar's limit of 75 bytes. Continuation lines start with a space.
 * @param {string} line
 */
function foldLine(line) {
  const bytes = (/** @type {string} */ text) => new TextEncoder().encode(text).length;
  let [lines, last] = ["", ""];
  for (const character of line) {
    if (bytes(last + character) > 74) [lines, last] = [`${lines}${last}\r\n `, ""];
    last += character;
  }
  return lines + last;
}

/**
 * Of two entries with one id, calendars keep the one with the higher `SEQUENCE`. A device cannot count a booking's
 * changes, because it may have missed some, so that number is `now`: the server's time at which the entry was true.
 * @param {{id: string, title: string, where: string, note: string, url?: string, startsAt: number, endsAt: number | null,
 *   isCancelled?: boolean, now: number}} entry
 * @returns {string}
 */
export function calendar({ id, title, where, note, url, startsAt, endsAt, isCancelled, now }) {
  const lines = [
    "BEGIN:VCALENDAR",
    "VERSION:2.0",
    "PRODID:-//usher//booking//EN",
    "BEGIN:VEVENT",
    `UID:${id}`,
    `DTSTAMP:${formatUtcTimestamp(now)}`,
    `SEQUENCE:${Math.max(Math.floor((now - SEQUENCE_EPOCH_MS) / 1_000), 0)}`,
    `STATUS:${isCancelled ? "CANCELLED" : "CONFIRMED"}`,
    `DTSTART:${formatUtcTimestamp(startsAt)}`,
    ...(endsAt ? [`DTEND:${formatUtcTimestamp(endsAt)}`] : []),
    `SUMMARY:${escapeText(title)}`,
    `LOCATION:${escapeText(where)}`,
    `DESCRIPTION:${escapeText(note)}`,
    ...(url ? [`URL:${url}`] : []),
    "END:VEVENT",
    "END:VCALENDAR",
    "",
  ];
  return lines.map(foldLine).join("\r\n");
}
