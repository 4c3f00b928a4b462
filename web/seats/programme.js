// @ts-check
// Arranges an opening's showings as a cinema lists them: by day, then by film, then by venue and hall.

import { zoneOf } from "./showings.js";
import { normalizeForSearch } from "../shared/search.js";
import { filmKeys, versionKey } from "../shared/film-identity.js";
import { namesFilms } from "../shared/film-title.js";
import { shownHall, shownVenue } from "../shared/showing-name.js";
import { businessDay } from "../shared/venue-calendar.js";

/**
 * @typedef {import("./showings.js").Showing} Showing
 *
 * @typedef {object} Entry
 * @property {Showing} showing
 * @property {string} film Identifies the film and its version; empty if the opening's titles only name halls.
 * @property {string} venue With its region.
 * @property {string} day The programme day, such as `2035-03-01`.
 * @property {string} date The calendar date, which is the day after `day` for a showing after midnight.
 * @property {string} text What a search matches.
 *
 * @typedef {{film: string, places: Entry[][]}} Film Each place is one hall's showings, in order of time.
 */

/** Creating a format is slow, so each time zone has one. @type {Map<string | undefined, Intl.DateTimeFormat>} */
const wallClocks = new Map();

/** @param {Showing} showing */
function daysOf(showing) {
  const timeZone = zoneOf(showing);
  const clock =
    wallClocks.get(timeZone) ??
    new Intl.DateTimeFormat("en-US", {
      timeZone,
      year: "numeric",
      month: "numeric",
      day: "numeric",
      hour: "numeric",
      hourCycle: "h23",
    });
  wallClocks.set(timeZone, clock);
  const parts = clock.formatToParts(Date.parse(showing.starts_at));
  const { year, month, day, hour } = Object.fromEntries(parts.map(({ type, value }) => [type, Number(value)]));
  const local = new Date(Date.UTC(year, month - 1, day, hour)).toISOString().slice(0, 16);
  return { date: local.slice(0, 10), day: businessDay(local) };
}

/**
 * Sorts the showings by start time, and gives each the values by which it is grouped.
 * @param {Showing[]} showings
 * @returns {Entry[]}
 */
export function programme(showings) {
  const hasFilms = namesFilms(showings);
  const filmOf = filmKeys(showings);
  /** @type {Map<string, ReturnType<typeof daysOf>>} */
  const daysByStart = new Map();
  return showings
    .map((showing) => ({ showing, at: Date.parse(showing.starts_at) }))
    .sort((a, b) => a.at - b.at)
    .map(({ showing, at }) => {
      const { title, titles = {}, region, time_zone: zone } = showing;
      const days = daysByStart.get(`${at} ${zone}`) ?? daysOf(showing);
      daysByStart.set(`${at} ${zone}`, days);
      const venue = [region, shownVenue(showing)].filter(Boolean).join(" · ");
      const text = normalizeForSearch(
        [title, ...Object.values(titles), region, shownVenue(showing), shownHall(showing)].join(" "),
      );
      return { showing, film: hasFilms ? versionKey(filmOf(showing), title) : "", venue, text, ...days };
    });
}

/** The showings whose hall has no name, at venues with several halls. Only their plan's name tells them apart.
 * @param {Entry[]} entries @returns {Set<Showing>} */
export function hallsToNameByPlan(entries) {
  const atLargerVenues = groups(entries, ({ venue }) => venue).filter((atVenue) =>
    atVenue.some(({ showing }) => showing.plan !== atVenue[0].showing.plan),
  );
  return new Set(atLargerVenues.flat().flatMap(({ showing }) => (shownHall(showing) ? [] : [showing])));
}

/** @param {Entry[]} entries @param {(entry: Entry) => string} keyOf */
function groups(entries, keyOf) {
  /** @type {Map<string, Entry[]>} */
  const byKey = new Map();
  for (const entry of entries) {
    const key = keyOf(entry);
    if (!byKey.has(key)) byKey.set(key, []);
    byKey.get(key)?.push(entry);
  }
  return [...byKey.values()];
}

/**
 * Groups one day's entries by film and hall, up to `limit` showings. Films with more showings come first.
 * @param {Entry[]} entries
 * @param {string} tag
 * @param {number} limit
 * @param {(entry: Entry) => number} rankOf Halls with a lower rank come first, whatever their names.
 * @returns {Film[]}
 */
export function films(entries, tag, limit, rankOf = () => 0) {
  const { compare } = new Intl.Collator(tag, { numeric: true });
  const placeOf = (/** @type {Entry} */ { venue, showing }) => [venue, shownHall(showing) || showing.plan].join("\n");
  const titleOf = (/** @type {Entry[]} */ [{ showing }]) => showing.title;
  const listed = groups(entries, ({ film }) => film)
    .sort((a, b) => b.length - a.length || compare(titleOf(a), titleOf(b)))
    .flatMap((ofFilm) =>
      groups(ofFilm, placeOf).sort(([a], [b]) => rankOf(a) - rankOf(b) || compare(placeOf(a), placeOf(b))),
    )
    .flat()
    .slice(0, limit);
  return groups(listed, ({ film }) => film).map((ofFilm) => ({
    film: ofFilm[0].film,
    places: groups(ofFilm, (entry) => `${placeOf(entry)}\n${entry.showing.title}`),
  }));
}
