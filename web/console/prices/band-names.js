// @ts-check
// Decides which spellings name the same price band, as tools/import/src/band_names.rs does.

const SEPARATORS = /[\s,:;/_&·・()[\]（）'"‘’“”]/gu;
/** The full stop of an abbreviation, the soft hyphen, zero-width characters and the emoji variation selector. */
const IGNORED = /\.|\u00ad|[\u200b-\u200d]|\ufe0f|\ufeff/gu;
const RANGE_MARKS = /[-‐‑–—―−－~～〜∼]/gu;
const MARK_BETWEEN_WORDS = /(\p{Alphabetic})(?:~|\s+~\s+)(?=\p{Alphabetic})/gu;

/** The form in which bands are compared: without case, spaces and separators. Symbols count. So does a dash or tilde
 * that does not join two words, because `~10:00` is the opposite of `10:00~`.
 * @param {string} name */
export function bandKey(name) {
  const text = name.toLowerCase().replace(IGNORED, "").replace(RANGE_MARKS, "~").normalize();
  const key = text.replace(MARK_BETWEEN_WORDS, "$1").replace(SEPARATORS, "");
  // A dash alone stands for an empty cell.
  return /^~*$/.test(key) ? "" : key;
}

/** Like `bandKey`, but without symbols, unless the name has nothing else. @param {string} name */
export const looseBandKey = (name) =>
  name
    .normalize()
    .toLowerCase()
    .replace(/[^\p{Alphabetic}\p{N}+]/gu, "") || bandKey(name);
