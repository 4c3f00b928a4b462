// @ts-check
// The days of a programme. As in cinemas' listings, a showing after midnight belongs to the evening before.

import { language } from "../localization/localization.js";
import { DAY_START_HOUR } from "../../shared/venue-calendar.js";

const DAY_MS = 86_400_000;
const A_SUNDAY = "2023-01-01";

/** Adds whole days to a date or a wall-clock time. It computes in UTC, so daylight saving cannot shift the result.
 * @param {string} local @param {number} days */
export const addDays = (local, days) =>
  new Date(Date.parse(local.slice(0, 10)) + days * DAY_MS).toISOString().slice(0, 10) + local.slice(10);

/** @param {string} from @param {string} to */
export const daysBetween = (from, to) => (Date.parse(to) - Date.parse(from)) / DAY_MS;

/** The minutes from the start of the programme day to a time such as `19:30`. @param {string} time */
export function minutesIntoDay(time) {
  const [hours, minutes] = time.split(":").map(Number);
  return ((hours + 24 - DAY_START_HOUR) % 24) * 60 + minutes;
}

/** The date's day of the week, from 0 for Sunday to 6 for Saturday. @param {string} day */
export const weekdayOf = (day) => new Date(day).getUTCDay();

/** @param {string} day @param {Intl.DateTimeFormatOptions} options */
const formatDate = (day, options) =>
  new Date(day).toLocaleDateString(language() === "en" ? "en-GB" : language(), { timeZone: "UTC", ...options });

/** @param {string} day */
export const formatDay = (day) =>
  formatDate(day, { weekday: "short", day: "numeric", month: "short", year: "numeric" });

/** @param {number} weekday */
export const weekdayName = (weekday) => formatDate(addDays(A_SUNDAY, weekday), { weekday: "short" });
