// @ts-check
// Names a showing by its film, venue and hall, in the same way on the visitors' pages and in the console.

import { called as titleInLanguage } from "./words.js";

/**
 * @typedef {{venue?: string | null, venue_name?: string | null, hall?: string | null, hall_name?: string | null}} Located
 *   `venue` and `hall` are ids, which a rename does not change.
 * @typedef {Located & {title: string, titles?: Record<string, string>}} Named
 */

const SEPARATOR = " · ";
const normalize = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase().replace(/\s+/g, " ").trim();
/** Whether two neighbouring characters belong to one word or number. Always false for letters of scripts without case,
 * such as Korean, because their words are often written without spaces between them. */
const areJoined = (before = "", after = "") => /^[\p{N}\p{Ll}]{2}$/u.test(before + after);

/** The name by which people know a venue; empty if there is none. @param {Located} located */
export const shownVenue = ({ venue, venue_name: name }) => (venue ? (name ?? venue) : "");

/** The name by which people know a hall; empty if it has none. @param {Located} located */
export const shownHall = ({ hall, hall_name: name }) => name ?? hall ?? "";

/** Whether two names differ at most in case, width and spacing. @param {string} a @param {string} b */
export const isSameName = (a, b) => normalize(a) === normalize(b);

/**
 * Whether `text` contains `part` as whole words: "Hall 1, 19:00" contains "Hall 1", but "Hall 12" does not.
 * @param {string} text
 * @param {string} part
 */
export function mentions(text, part) {
  const [whole, name] = [normalize(text), normalize(part)];
  // A number or a single character must match the whole text, or hall "2" would be found in the title "Dune 2".
  if (/^(\p{N}*|.)$/u.test(name)) return whole === name;
  for (let at = whole.indexOf(name); at >= 0; at = whole.indexOf(name, at + 1)) {
    if (!areJoined(whole[at - 1], name[0]) && !areJoined(name.at(-1), whole[at + name.length])) return true;
  }
  return false;
}

/**
 * Returns a showing's title in `language`, its venue and its hall. A part is empty if it is unknown, or if another part
 * already includes its text.
 * @param {string} language
 * @param {Named} showing
 * @returns {{title: string, venue: string, hall: string}}
 */
export function showingNameParts(language, showing) {
  const title = titleInLanguage(language, showing);
  // Venues and halls have no translations, so look for them in the original title too.
  const unlessInTitle = (/** @type {string} */ part) =>
    mentions(title, part) || mentions(showing.title, part) ? "" : part.trim();
  const [venue, hall] = [unlessInTitle(shownVenue(showing)), unlessInTitle(shownHall(showing))];
  // If the hall's name includes the title, as "Lumen Gangnam, Hall 1" includes "Hall 1", use it as the title.
  if (hall && mentions(hall, title)) return { title: hall, venue: mentions(hall, venue) ? "" : venue, hall: "" };
  if (mentions(venue, hall)) return { title, venue, hall: "" };
  return { title, venue: mentions(hall, venue) ? "" : venue, hall };
}

/**
 * A showing's name, such as "Dune · Lumen Gangnam · Hall 1".
 * @param {string} language
 * @param {Named} showing
 */
export function showingName(language, showing) {
  const { title, venue, hall } = showingNameParts(language, showing);
  return [title, venue, hall].filter(Boolean).join(SEPARATOR);
}

/**
 * Where a showing takes place, such as "Lumen Gangnam · Hall 1", for use apart from its title.
 * @param {Located} showing
 */
export const showingPlace = (showing) => showingName("", { ...showing, title: "", titles: {} });
