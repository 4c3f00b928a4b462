// @ts-check
// Names a draft's halls and showings, and their time zones.

import { formatDateTime, localize, showingName } from "../localization/localization.js";
import { filmDetails } from "../schedule/known-films.js";
import { groupBy } from "../widgets/group-by.js";
import { filmKeys, isSameTitle } from "../../shared/film-identity.js";
import { showingPlace } from "../../shared/showing-name.js";
import { toTimestamp } from "../localization/venue-time.js";

/**
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("./draft.js").DraftHall} DraftHall
 * @typedef {import("./draft.js").DraftShowing} DraftShowing
 * @typedef {import("./draft.js").Titles} Titles
 * @typedef {import("../schedule/known-films.js").Film} Film
 */

/** @param {Titles} titles */
export const displayTitle = ({ en, ko }) => localize(en.trim() || ko.trim(), ko.trim() || en.trim());
/** @param {DraftHall} hall @returns {string} */
export const hallName = ({ plan, name, source }) => String(plan?.seating.name || name || source);
/** @param {DraftHall} hall */
export const shownHallName = (hall) => hall.shown?.hall_name ?? hallName(hall);

/** @param {DraftHall} hall */
export const placeOf = (hall) => showingPlace({ ...hall.shown, venue: hall.venue, hall: hallName(hall) });

/** Returns a function that gives the time zone of a showing's local times. @param {Draft} draft */
export function showingZones({ halls, zone }) {
  const zones = new Map(halls.map((hall) => [hall.id, hall.zone]));
  return (/** @type {{hall: string}} */ { hall }) => zones.get(hall) ?? zone;
}

/** @param {{title: string, titles?: Record<string, string>}} item @returns {Titles} */
export function editableTitles({ title, titles }) {
  const isKorean = !titles?.ko && /\p{Script=Hangul}/u.test(title);
  return isKorean ? { en: titles?.en ?? "", ko: title } : { en: title, ko: titles?.ko ?? "" };
}

/** The inverse of `editableTitles`. @param {Titles} titles */
export const titleProperties = ({ en, ko }, fallback = "") => ({
  title: en.trim() || ko.trim() || fallback,
  ...(en.trim() && ko.trim() && { titles: { ko: ko.trim() } }),
});

/** Returns a function that gives a showing's film as it will be published. Once staff have typed another title, the
 * showing has the code, rating and distributor of the draft's film with that title, and not those of its former film.
 * @param {Draft} draft @returns {(showing: DraftShowing, fallbackTitle?: string) => Pick<Film, "title" | "titles"> & ReturnType<typeof filmDetails>} */
export function showingFilms({ showings }) {
  const imported = showings.flatMap(({ film }) => film ?? []);
  const keyOf = filmKeys(imported);
  const byKey = groupBy(imported, keyOf);

  return ({ film, titles }, fallbackTitle) => {
    // The form has only two titles, but a file may have another main title and more translations.
    const shown = film && editableTitles(film);
    if (film && shown?.en === titles.en && shown.ko === titles.ko) return { ...film, ...filmDetails(film) };

    const typed = titleProperties(titles, fallbackTitle);
    const isTranslated = film && [titles.en, titles.ko].some((title) => isSameTitle({ title }, film));
    return { ...typed, ...filmDetails(isTranslated ? film : (byKey.get(keyOf(typed))?.[0] ?? {})) };
  };
}

/** Returns a function that gives a showing's start and end. Without an end, it lasts as long as its film's other showings.
 * Either is NaN if it is unknown. @param {Draft} draft */
export function showingTimes(draft) {
  const zoneOf = showingZones(draft);
  const typed = (/** @type {DraftShowing} */ showing) => ({
    start: toTimestamp(showing.starts, zoneOf(showing)),
    end: toTimestamp(showing.ends, zoneOf(showing)),
  });
  const published = showingFilms(draft);
  // A film's formats can differ in length, so the title counts even if there is a code.
  const filmOf = (/** @type {DraftShowing} */ showing) => {
    const { title, film_code: code = "" } = published(showing);
    return title && `${code} ${title}`;
  };

  /** @type {Map<string, number>} */
  const runningTimes = new Map();
  for (const showing of draft.showings) {
    const { start, end } = typed(showing);
    if (end > start && filmOf(showing)) runningTimes.set(filmOf(showing), end - start);
  }

  return (/** @type {DraftShowing} */ showing) => {
    const { start, end } = typed(showing);
    return { start, end: showing.ends.local ? end : start + (runningTimes.get(filmOf(showing)) ?? NaN) };
  };
}

/** Names a showing with its hall and its start. @param {Draft} draft @param {DraftShowing} showing */
export function showingLabel({ halls, zone }, { hall: id, titles, starts }) {
  const [hall] = halls.filter((other) => other.id === id);
  const name = showingName({
    ...hall.shown,
    title: displayTitle(titles) || shownHallName(hall),
    venue: hall.venue,
    hall: hallName(hall),
  });
  return `${name} (${formatDateTime(toTimestamp(starts, hall.zone ?? zone), hall.zone ?? zone)})`;
}
