// @ts-check
// What the visitor has asked the timetable for, and its answer. The choices are kept in the page's address, so that they
// survive a reload and the back button.

import { nameKey } from "../venues/venue-name.js";

/**
 * @typedef {import("../shared/timetable.js").Day} Day
 * @typedef {import("../shared/timetable.js").DayQuery} DayQuery
 * @typedef {import("../shared/timetable.js").Film} Film
 * @typedef {{film?: string | null, region?: string | null, day?: string | null}} Choices An empty film is the one with the
 *   most showings, and an empty region is all regions.
 */

/** @param {Day} day @param {Day} page @returns {Day} */
const withPage = (day, page) => ({
  ...page,
  showings: [...day.showings, ...page.showings],
  openings: [...day.openings, ...page.openings],
});

export class Showtimes {
  /** @type {Film[]} */
  films = [];
  /** The query that `result` answers. @type {DayQuery} */
  query = {};
  /** @type {Day | null} */
  result = null;
  isLoading = false;
  #timetable;
  #choice;
  #pageCount = 1;
  /** Numbers the loads, so that a slow response cannot replace a later one. */
  #latestLoad = 0;

  /** @param {import("../shared/timetable.js").Timetable} timetable
   * @param {import("./venue-choice.js").VenueChoice} choice */
  constructor(timetable, choice) {
    this.#timetable = timetable;
    this.#choice = choice;
  }

  /** @returns {Choices} */
  get #choices() {
    const params = new URLSearchParams(location.search);
    const day = params.get("day");
    const isDate = new Date(day ?? "").toJSON()?.slice(0, 10) === day;

    return { film: params.get("film"), region: params.get("region"), day: isDate ? day : null };
  }

  get isByFilm() {
    return this.#choice.isOffered && this.#choices.film !== null;
  }

  /** Changes some choices; null removes one. Call `load` afterwards. @param {Choices} changes */
  choose(changes) {
    const url = new URL(location.href);
    for (const [name, value] of Object.entries(changes)) {
      if (value === null) url.searchParams.delete(name);
      else url.searchParams.set(name, value);
    }

    history.replaceState(null, "", url);
    this.#pageCount = 1;
    this.isLoading = true;
  }

  /** Call `load` afterwards. */
  askForMore() {
    this.#pageCount += 1;
  }

  /** Reads the showings for the present choices. */
  async load() {
    const load = ++this.#latestLoad;

    try {
      const query = await this.#currentQuery();
      const result = query && (await this.#read(query));
      if (load !== this.#latestLoad) return;

      this.query = query ?? {};
      this.result = result;
      this.isLoading = false;
    } catch (problem) {
      if (load === this.#latestLoad) throw problem;
    }
  }

  /** @returns {Promise<DayQuery | null>} Null if there is nothing to ask for yet. */
  async #currentQuery() {
    if (!this.isByFilm) return this.#choice.needsChoice ? null : { venue: this.#choice.venue };

    const wanted = this.#choices;
    const isTranslation = (/** @type {Film} */ { titles = {} }) =>
      Object.values(titles).some((title) => nameKey(title) === nameKey(wanted.film));
    const find = () => this.films.find(({ film }) => film === wanted.film) ?? this.films.find(isTranslation);
    if (!find()) this.films = await this.#timetable.films();

    // A link can name a film by its title, or one that is no longer on.
    const film = wanted.film ? find() : this.films[0];
    if (!film) return wanted.film ? { film: wanted.film, region: wanted.region } : null;
    return { film: film.film, region: this.#regionFor(film, wanted.region) };
  }

  /** The chosen region if it shows the film, or else that of the visitor's cinema, or else the largest that does.
   * @param {Film} film @param {string | null | undefined} chosen */
  #regionFor({ regions }, chosen) {
    if (chosen === "") return "";
    const { venues, region: home } = this.#choice;

    const sizeOf = (/** @type {string} */ name) => venues.filter(({ region }) => region === name).length;
    const named = (/** @type {string | null | undefined} */ name) =>
      regions.find((it) => nameKey(it) === nameKey(name));
    return named(chosen) ?? named(home) ?? [...regions].sort((a, b) => sizeOf(b) - sizeOf(a))[0] ?? "";
  }

  /** @param {DayQuery} query */
  async #read(query) {
    const { day } = this.#choices;
    let result = await this.#timetable.showings({ ...query, day });
    if (day && !result.days.includes(day)) result = await this.#timetable.showings(query);

    for (let count = 1; count < this.#pageCount && result.next; count += 1) {
      result = withPage(result, await this.#timetable.showings({ ...query, day: result.day, cursor: result.next }));
    }
    return result;
  }
}
