// @ts-check
// Finds showings and cinemas by what a visitor types.

/** How people type the letters that Unicode does not split into a base letter and an accent.
 * @type {Record<string, string>} */
const PLAIN_LETTERS = { ß: "ss", æ: "ae", œ: "oe", ø: "o", ł: "l", đ: "d", ı: "i" };

/** Ignores case, width and accents. In other scripts a mark makes another letter, and Hangul syllables must stay whole.
 * @param {string} text */
export const normalizeForSearch = (text) =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/([\p{Script=Latin}\p{Script=Greek}])\p{M}+/gu, "$1")
    .replace(/\P{ASCII}/gu, (letter) => PLAIN_LETTERS[letter] ?? letter)
    .normalize("NFC");

/**
 * The items that contain every word of `query`, even across spaces, which Korean names are written with and without.
 * Digits match only at the start of a number, so that "9" does not find "29".
 * @template {{text: string}} Item `text` comes from `normalizeForSearch`.
 * @param {Item[]} items
 * @param {string} query
 */
export function search(items, query) {
  const words = normalizeForSearch(query).split(/\s+/);
  const matchers = words.map((word) => {
    const number = /^\d+$/.test(word) && new RegExp(`(^|\\D)0*${word}`);
    return (/** @type {string} */ text) => (number ? number.test(text) : text.replace(/\s/g, "").includes(word));
  });

  return items.filter(({ text }) => matchers.every((matches) => matches(text)));
}
