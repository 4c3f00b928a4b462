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
  /** The choice that has no showing, if any. @type {"film" | "region" | "day" | undefined} */
  missing;
  isLoading = false;
  #areFilmsCurrent = false;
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

    return { film: params.get("film"), region: params.get("region"), day: params.get("day") };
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

  /** Makes the next `load` that needs the films read them again. */
  forgetFilms() {
    this.#areFilmsCurrent = false;
  }

  /** Reads the showings for the present choices. */
  async load() {
    const load = ++this.#latestLoad;

    try {
      let found = await this.#find();
      // The list of films offered a film or region whose last showing has gone since.
      if (found.film && found.result?.days.length === 0) {
        this.forgetFilms();
        found = await this.#find();
      }
      if (load !== this.#latestLoad) return;

      this.query = found.query ?? {};
      this.result = found.result;
      this.missing = found.missing;
      this.isLoading = false;
    } catch (problem) {
      if (load === this.#latestLoad) throw problem;
    }
  }

  async #find() {
    const wanted = this.#choices;
    const { isByFilm } = this;
    const film = isByFilm || wanted.film ? await this.#filmNamed(wanted.film) : undefined;

    /** @type {DayQuery | null} */
    let query = this.#choice.needsChoice ? null : { venue: this.#choice.venue };
    if (isByFilm) query = film ? { film: film.film, region: this.#regionFor(film, wanted.region) } : null;
    const result = query && (await this.#read(query));

    /** @type {Showtimes["missing"]} */
    let missing;
    if (wanted.film && !film) missing = "film";
    else if (query?.film && wanted.region && nameKey(wanted.region) !== nameKey(query.region)) missing = "region";
    else if (wanted.day && result?.day && result.day !== wanted.day) missing = "day";
    return { film, query, result, missing };
  }

  /** @param {string | null | undefined} name An id, a title or a translation. If empty, the film with the most showings. */
  async #filmNamed(name) {
    if (!this.#areFilmsCurrent) {
      this.films = await this.#timetable.films();
      this.#areFilmsCurrent = true;
    }

    const withId = (/** @type {string | null | undefined} */ id) => this.films.find(({ film }) => film === id);
    // A refresh must not replace the film that the visitor is looking at.
    if (!name) return withId(this.query.film) ?? this.films[0];

    const hasTitle = (/** @type {Film} */ { title, titles = {} }) =>
      [title, ...Object.values(titles)].some((each) => nameKey(each) === nameKey(name));
    // Only the server knows which brackets in a title are formats.
    const askServer = async () => withId((await this.#timetable.showings({ film: name })).showings[0]?.film);
    return withId(name) ?? this.films.find(hasTitle) ?? askServer();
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
    const wanted = this.#choices.day ?? "";
    const day = new Date(wanted).toJSON()?.slice(0, 10) === wanted ? wanted : null;

    let result = await this.#timetable.showings({ ...query, day });
    if (day && !result.days.includes(day)) result = await this.#timetable.showings(query);

    for (let count = 1; count < this.#pageCount && result.next; count += 1) {
      result = withPage(result, await this.#timetable.showings({ ...query, day: result.day, cursor: result.next }));
    }
    return result;
  }
}
