// @ts-check
// Reads the public timetable, for the start page and the SDK.

/**
 * @typedef {{title: string, titles?: Record<string, string>}} Titled
 * @typedef {Titled & {film: string, showings: number, regions: string[], first_day: string, last_day: string,
 *   film_code?: string, age_rating?: string, distributor?: string}} Film
 * @typedef {Titled & {opening: string, state: string, opens_at: string, presale?: boolean}} SellingOpening
 * @typedef {Titled & {opening: string, showing: string, film: string, venue?: string, venue_name?: string,
 *   hall?: string, hall_name?: string, starts_at: string, several_halls?: boolean, ends_at?: string, time_zone?: string,
 *   age_rating?: string, seats_left: number, available: number}} ListedShowing
 * @typedef {{day: string | null, days: string[], showings: ListedShowing[], openings: SellingOpening[],
 *   next: string | null}} Day
 * @typedef {{venue?: string | null, region?: string | null, film?: string | null, day?: string | null,
 *   cursor?: string | null}} DayQuery
 * @typedef {{status: any, programme?: {first_day: string, last_day: string, films: number, venues: number},
 *   sold_out_venues?: string[]}} Onsale
 */

export class Timetable {
  #read;

  /** @param {(path: string) => Promise<any>} read */
  constructor(read) {
    this.#read = read;
  }

  /** @returns {Promise<{onsales: Onsale[], total: number}>} */
  onsales() {
    return this.#get("onsales");
  }

  /** @returns {Promise<{venue: string, venue_name?: string, region: string | null}[]>} */
  async venues() {
    return (await this.#get("venues", { closed: "false" })).venues;
  }

  /** All films, those with the most showings first. */
  async films() {
    /** @type {Film[]} */
    const films = [];
    let cursor = null;

    do {
      const page = await this.#get("films", { cursor });
      films.push(...page.films);
      cursor = page.next;
    } while (cursor);
    return films.sort((a, b) => b.showings - a.showings);
  }

  /** The parameters have a fixed order, so that all visitors share one cached response.
   * @param {DayQuery} [query] @returns {Promise<Day>} */
  showings({ venue, region, film, day, cursor } = {}) {
    return this.#get("timetable", { venue, region, film, day, cursor });
  }

  /** @param {string} route @param {Record<string, string | null | undefined>} [params] @returns {Promise<any>} */
  #get(route, params = {}) {
    const given = /** @type {[string, string][]} */ (Object.entries(params).filter(([, value]) => value));
    return this.#read(`/v1/${route}${given.length > 0 ? `?${new URLSearchParams(given)}` : ""}`);
  }
}
