// @ts-check
// Decides which spellings name the same price band, as tools/import/src/band_names.rs does.

const SEPARATORS = /[\s.,:;/_&·・()[\]（）'"‘’“”]/gu;
/** The soft hyphen, zero-width characters and the emoji variation selector. */
const INVISIBLE = /\u00ad|[\u200b-\u200d]|\ufe0f|\ufeff/gu;
const RANGE_MARKS = /[-‐‑–—―−－~～〜∼]/u;

/** The form in which bands are compared: without case, spaces and separators. Symbols count, and so does a dash or
 * tilde at either end, because `~10:00` is the opposite of `10:00~`.
 * @param {string} name */
export function bandKey(name) {
  const parts = name.toLowerCase().normalize().replace(SEPARATORS, "").replace(INVISIBLE, "").split(RANGE_MARKS);
  const middle = parts.join("");
  return middle && `${parts[0] ? "" : "~"}${middle}${parts[parts.length - 1] ? "" : "~"}`;
}
