// @ts-check
// Decides which showings are of one film: by its code, or else by its main title. Translations never decide.
// `events/src/film.rs` has the same rule.

/** @typedef {{title: string, film_code?: string | null}} Identified */

/** Titles that differ only in case and spacing, as Korean ones often do, are one. @param {string} title */
const titleKey = (title) => title.replace(/\s/g, "").normalize().toLowerCase();

/** @param {{title: string}} one @param {{title: string}} other */
export const isSameTitle = (one, other) => titleKey(one.title) === titleKey(other.title);

/**
 * Returns the function that gives all showings of a film one key. A showing without a code joins the film of its title,
 * if `showings` have only one code for that title.
 * @param {Identified[]} showings
 */
export function filmKeys(showings) {
  /** Null for a title that several films have. @type {Map<string, string | null>} */
  const codeByTitle = new Map();
  for (const { title, film_code: code } of showings) {
    if (!code) continue;
    const key = titleKey(title);
    codeByTitle.set(key, codeByTitle.has(key) && codeByTitle.get(key) !== code ? null : code);
  }

  return (/** @type {Identified} */ { title, film_code: own }) => {
    const code = own || codeByTitle.get(titleKey(title));
    return code ? `code:${code}` : `title:${titleKey(title)}`;
  };
}

/** @param {Identified} one @param {Identified} other */
export function isSameFilm(one, other) {
  const keyOf = filmKeys([one, other]);
  return keyOf(one) === keyOf(other);
}

/** Fans choose between a film's versions, such as "Dune (3D)", so programmes list each by itself.
 * @param {string} film The film's key @param {string} title */
export const versionKey = (film, title) => `${film}\n${titleKey(/[([（].*/.exec(title)?.[0] ?? "")}`;
