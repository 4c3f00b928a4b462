// Times, numbers and lists as people write them, by the rules of their language.

const count = (language) => new Intl.NumberFormat(language);

/** Date formats are slow to create, and the programme writes hundreds of times at once. */
const dateFormats = new Map();

function dateFormat(language, options) {
  const key = JSON.stringify([language, options]);
  if (!dateFormats.has(key)) dateFormats.set(key, new Intl.DateTimeFormat(language, options));
  return dateFormats.get(key);
}

/** "12 minutes", by the language's own rules. */
function unit(language, value, of) {
  return new Intl.NumberFormat(language, { style: "unit", unit: of, unitDisplay: "long" }).format(value);
}

/** A span of time as people say it. */
export function span(language, ms) {
  const minutes = Math.round(ms / 60_000);
  if (ms < 90_000) return unit(language, Math.max(Math.round(ms / 10_000) * 10, 10), "second");
  if (minutes < 90) return unit(language, minutes, "minute");
  return unit(language, Math.round(minutes / 60), "hour");
}

/** What is left of a longer time as one number, and with its unit; of the last ten
 * minutes a clock. */
export function countdown(language, ms) {
  if (ms < 600_000) return { figure: clock(ms), text: "" };
  const [, of] = [[172_800_000, "day"], [7_200_000, "hour"], [0, "minute"]].find(([from]) => ms >= from);
  const value = Math.floor(ms / { day: 86_400_000, hour: 3_600_000, minute: 60_000 }[of]);
  return { figure: String(value), text: unit(language, value, of) };
}

/** 4:05, or 1:04:05: what is left of a time, in whole seconds. */
export function clock(ms) {
  const seconds = Math.max(Math.ceil(ms / 1_000), 0);
  const [h, m, s] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60, seconds % 60];
  const two = (value) => String(value).padStart(2, "0");
  return h > 0 ? `${h}:${two(m)}:${two(s)}` : `${m}:${two(s)}`;
}

/** A moment with its weekday, in the device's time zone unless another is named. */
export function moment(language, ms, timeZone) {
  if (language === "ko") {
    const how = { year: "numeric", month: "numeric", day: "numeric", weekday: "short", hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone };
    const parts = dateFormat("ko", how).formatToParts(ms).map(({ type, value }) => [type, value]);
    const { year, month, day, weekday, hour, minute } = Object.fromEntries(parts);
    return `${year}.${month}.${day}(${weekday}) ${hour}:${minute}`;
  }
  return dateFormat(language, { weekday: "short", year: "numeric", month: "short", day: "numeric", hour: "numeric", minute: "2-digit", timeZone }).format(ms);
}

/** The time of day alone, as `moment` writes it. */
export function timeOfDay(language, ms, timeZone) {
  const hour = language === "ko" ? { hour: "2-digit", hourCycle: "h23" } : { hour: "numeric" };
  return dateFormat(language, { ...hour, minute: "2-digit", timeZone }).format(ms);
}

/** "GMT+9", or "EST": the device's time zone unless another is named. */
export function zoneName(language, ms, timeZone) {
  return dateFormat(language, { timeZone, timeZoneName: "short" }).formatToParts(ms).find(({ type }) => type === "timeZoneName").value;
}

/** A moment in the device's time zone, which it names. */
export const localMoment = (language, ms) => `${moment(language, ms)} (${zoneName(language, ms)})`;

export const number = (language, value) => count(language).format(value);

/** A time of the day that is now, or a moment of another. */
export function time(language, ms, now) {
  const today = new Date(ms).toDateString() === new Date(now).toDateString();
  return today ? `${timeOfDay(language, ms)} (${zoneName(language, ms)})` : localMoment(language, ms);
}

/** "A, B and C", by the language's own rules. */
export const list = (language, items) => new Intl.ListFormat(language).format(items);

/** A title in this language, where it is known. */
export function called(language, { title, titles = {} }) {
  const tag = Object.keys(titles).find((known) => known === language) ?? Object.keys(titles).find((known) => known.split("-")[0] === language);
  return tag ? titles[tag] : title;
}

/** Joins headings and sentences, with a full stop only where one is missing.
 * @param {(string | false | null | undefined)[]} parts */
export const sentences = (parts) => parts.filter(Boolean).join(". ").replace(/([.!?…。！？])\. /g, "$1 ");
