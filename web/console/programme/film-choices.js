// @ts-check
// The films that staff can add at a venue, and the showing from which each can take its prices.

import { queryString } from "../shell/opening-client.js";
import { groupBy } from "../widgets/group-by.js";
import { localizedTitle } from "../localization/localization.js";
import { filmKeys, isSameFilm } from "../../shared/film-identity.js";
import { nameKey } from "../../venues/venue-name.js";

/**
 * @import { Prices } from "../prices/fares.js"
 * @import { Film } from "../schedule/known-films.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @import { VenueShowing } from "../shell/venue-showings.js"
 *
 * @typedef {object} FilmChoice A film in one format
 * @property {string} value Identifies it in the menu
 * @property {string} label
 * @property {Film & {film?: string}} film
 * @property {VenueShowing[]} showings Its showings at the venue that the key reaches
 *
 * @typedef {object} PriceModel A showing whose prices a new one can copy
 * @property {VenueShowing} showing
 * @property {Required<Prices>} prices
 * @property {boolean} [isOnlyFilm] Set if the timetable has no other film with the typed title
 * @property {string} [openingTitle] Set if the key may not reach its opening
 */

/** @param {VenueShowing[]} showings The venue's @param {(Film & {film: string})[]} known The films of all venues
 * @returns {FilmChoice[]} */
export function filmChoices(showings, known) {
  const keyOf = filmKeys([...showings, ...known]);
  const here = [...groupBy(showings, (showing) => JSON.stringify([showing.title, keyOf(showing)])).values()].map(
    (ofFilm) => ({ film: ofFilm.find(({ film_code: code }) => code) ?? ofFilm[0], showings: ofFilm }),
  );
  const elsewhere = known.filter((film) => !here.some((it) => isSameFilm(it.film, film)));

  const all = [...here, ...elsewhere.map((film) => ({ film, showings: [] }))];
  const byTitle = groupBy(all, ({ film }) => film.title);
  return all
    .map((choice) => {
      const { title, film_code: code } = choice.film;
      const suffix = code && byTitle.get(title)?.length !== 1 ? ` (${code})` : "";
      return { ...choice, value: title + suffix, label: localizedTitle(choice.film) + suffix };
    })
    .sort((a, b) => a.label.localeCompare(b.label));
}

/** The film that staff mean by a typed title, unless it fits several. @param {FilmChoice[]} choices @param {string} title */
export function choiceNamed(choices, title) {
  const key = nameKey(title);
  const fitting = choices.filter(({ film }) =>
    [film.title, ...Object.values(film.titles ?? {})].some((it) => nameKey(it) === key),
  );
  return key && fitting.length === 1 ? fitting[0] : undefined;
}

/** Finds a film in the public timetable, which also has the openings that the key does not cover. It prefers the
 * venue's own showings, and then the opening that shows the film most, as a national onsale does.
 * @param {Shell} shell @param {string} film Its id or title @param {string | null} venue
 * @returns {Promise<PriceModel | undefined>} */
export async function modelInTimetable({ desk, list }, film, venue) {
  /** @type {(query: {venue?: string}) => Promise<Schemas["DayDocument"]>} */
  const read = (query) => desk.read(`/v1/timetable${queryString({ ...query, film, after: list.after })}`);
  const atVenue = venue ? await read({ venue }) : null;
  const { showings, openings } = atVenue?.showings.length ? atVenue : await read({});

  const [busiest] = [...groupBy(showings, ({ opening }) => opening).values()].sort((a, b) => b.length - a.length);
  if (!busiest) return undefined;

  const [{ opening, showing: id }] = busiest;
  const { effective_prices: prices, ...showing } = await list.client(opening).read(`/showings/${id}`);
  const status = openings.find((it) => it.opening === opening);
  return {
    showing: { ...showing, opening },
    prices: { category_prices: {}, seat_prices: {}, ticket_types: [], ...prices },
    isOnlyFilm: new Set(showings.map((it) => it.film)).size === 1,
    openingTitle: status && localizedTitle(status),
  };
}
