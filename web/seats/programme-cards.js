// @ts-check
// The elements of the programme: a day's button, and a film with its poster and its times.

import { button, element } from "./element.js";
import { zoneNote, zoneOf } from "./showings.js";
import { ratingText } from "../shared/age-rating.js";
import { isSameTitle } from "../shared/film-identity.js";
import { showingName, showingPlace } from "../shared/showing-name.js";
import { timeOfDay, called as titleInLanguage } from "../shared/words.js";

/**
 * @typedef {import("./programme.js").Entry} Entry
 *
 * @typedef {object} CardContext
 * @property {string} tag
 * @property {any} words
 * @property {{title: string, titles?: Record<string, string>}} opening Names the event if the showings do not.
 * @property {string | null} poster
 * @property {string | null} current The showing that the visitor has chosen.
 * @property {(showing: string) => void} onPick
 * @property {Set<Entry["showing"]>} unnamedHalls The showings that need their plan's name in place of a hall's.
 */

/** @param {string} tag @param {string} date @param {Intl.DateTimeFormatOptions} parts */
const formatDate = (tag, date, parts) => new Date(date).toLocaleDateString(tag, { timeZone: "UTC", ...parts });

/** @param {string} tag @param {string} day @param {() => void} onChoose */
export function dayButton(tag, day, onChoose) {
  const choice = button("day", "", onChoose, { value: day });
  choice.append(
    element("span", {}, formatDate(tag, day, { weekday: "short" })),
    " ",
    element("b", {}, formatDate(tag, day, { month: "short", day: "numeric" })),
  );
  return choice;
}

/** @param {CardContext} context @param {Entry} entry */
function timeButton({ tag, current, onPick }, { showing, day, date }) {
  const time = (/** @type {string} */ at) => timeOfDay(tag, Date.parse(at), zoneOf(showing));
  const choice = button("showing", "", () => onPick(showing.showing), {
    value: showing.showing,
    "aria-current": String(showing.showing === current),
  });
  // A showing after midnight is listed under the evening before, so it names its own date.
  const detail =
    date === day
      ? showing.ends_at && `–${time(showing.ends_at)}`
      : formatDate(tag, date, { weekday: "short", month: "short", day: "numeric" });
  choice.append(
    element("b", {}, time(showing.starts_at)),
    " ",
    element("span", {}, detail ?? ""),
    " ",
    element("span", { class: "seats-left" }),
  );
  return choice;
}

/** @param {CardContext} context @param {Entry[]} entries @param {string} title
 * @param {Entry["showing"]} named The showing after which the film is named. */
function place(context, entries, title, named) {
  const { tag, unnamedHalls } = context;
  const [{ showing: first, film }] = entries;
  const showing = unnamedHalls.has(first) ? { ...first, hall: first.plan } : first;
  const zone = zoneNote(tag, showing);
  const hasOwnTitle = !film || !isSameTitle(showing, named);
  const name = [hasOwnTitle ? showingName(tag, showing) : showingPlace(showing), zone && `(${zone})`].join(" ").trim();
  const times = entries.map((entry) => timeButton(context, entry));
  return element(
    "div",
    {},
    name ? element("h4", {}, name) : null,
    element("div", { class: "times", role: "group", "aria-label": `${title} ${name}` }, ...times),
  );
}

/** @param {CardContext} context @param {import("./programme.js").Film} film */
export function filmCard(context, { film, places }) {
  const { tag, words, opening, poster } = context;
  const showings = places.flat().map(({ showing }) => showing);
  // Some of a film's showings may lack the translation.
  const named = showings.find((showing) => titleInLanguage(tag, showing) !== showing.title) ?? showings[0];
  const title = titleInLanguage(tag, film ? named : opening);
  const rating = ratingText(words, showings);
  const cover = poster
    ? element("img", { class: "cover", alt: "", src: poster, onerror: () => cover?.remove() })
    : null;
  return element(
    "article",
    {},
    element("h3", {}, cover, title),
    rating ? element("p", { class: "rating" }, rating) : null,
    element("div", { class: "places" }, ...places.map((entries) => place(context, entries, title, named))),
  );
}
