// @ts-check
// Reads the films that are on in any opening, so that a new showing gets its film's code, rating and titles.

import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";

/**
 * @typedef {{film_code?: string | null, age_rating?: string | null, distributor?: string | null}} FilmDetails
 * @typedef {FilmDetails & {title: string, titles?: Record<string, string>}} Film
 */

/** @param {FilmDetails} source */
export const filmDetails = ({ film_code, age_rating, distributor }) => ({
  film_code: film_code ?? undefined,
  age_rating: age_rating ?? undefined,
  distributor: distributor ?? undefined,
});

/** The list needs Postgres. Without it, staff can still add showings, so a failure gives no films.
 * @param {import("../shell/shell.js").Shell} shell @returns {Promise<(Film & {film: string})[]>} */
export async function readKnownFilms({ desk, list }) {
  const films = [];
  /** @type {string | null} */
  let cursor = null;
  do {
    /** @type {import("../shell/shell.js").Schemas["FilmsDocument"] | null} */
    const page = await desk.read(`/v1/films${queryString({ cursor, after: list.after })}`).catch(ignoreApiError);
    if (!page) return [];

    films.push(...page.films);
    cursor = page.next;
  } while (cursor);
  return films;
}
