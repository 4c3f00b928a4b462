// @ts-check
// Tells whether showings are named after films or after halls. A visitor who only waits does not download this.

import { mentions } from "./showing-name.js";
import { called as titleInLanguage } from "./words.js";

/** @typedef {import("./showing-name.js").Named} Named */

const HALL_FORMAT = /[234]d|imax|screenx|dolby|atmos|35mm|70mm|아이맥스/i;

/** A film's title can mention a hall that is named after its format, as "Dune (IMAX)" does. Such a hall counts only by
 * itself or with a time of day, as in "IMAX, 19:00". tests/rules/cases.json checks this against its Rust version.
 * @param {Named} showing */
function isNamedAfterHall({ title, hall }) {
  if (!hall) return false;
  if (mentions(hall, title)) return true;
  if (!HALL_FORMAT.test(hall)) return mentions(title, hall);

  const [beforeBracket] = title.split(/[([（]/);
  return /\d(:\d|시)/.test(beforeBracket) && mentions(beforeBracket, hall);
}

/** Whether the showings' titles name films. Those of a single event may only name halls, as "Hall 1, 19:00" does.
 * @param {Named[]} showings */
export const namesFilms = (showings) => !showings.every(isNamedAfterHall);

/**
 * A ticket's headline: the showing's film, or the opening's title if its showings name no films.
 * @param {string} language @param {Named | undefined} showing @param {Named} opening @param {Named[]} [others]
 * @returns {string}
 */
export const filmTitle = (language, showing, opening, others = []) =>
  titleInLanguage(language, showing && (namesFilms([showing]) || namesFilms(others)) ? showing : opening);
