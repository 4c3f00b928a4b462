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

const keysOf = (/** @type {string} */ letters) => letters.normalize("NFKD").split(" ");
/** The keys that type the Hangul vowels from U+116A, and the final consonants from U+11A8. */
const VOWEL_KEYS = keysOf("ㅗㅏ ㅗㅐ ㅗㅣ ㅛ ㅜ ㅜㅓ ㅜㅔ ㅜㅣ ㅠ ㅡ ㅡㅣ");
const FINAL_KEYS = keysOf(
  "ㄱ ㄲ ㄱㅅ ㄴ ㄴㅈ ㄴㅎ ㄷ ㄹ ㄹㄱ ㄹㅁ ㄹㅂ ㄹㅅ ㄹㅌ ㄹㅍ ㄹㅎ ㅁ ㅂ ㅂㅅ ㅅ ㅆ ㅇ ㅈ ㅊ ㅋ ㅌ ㅍ ㅎ",
);

/** Spells Hangul as it is typed, so that 간 begins 가나. A phone's keypad shows dots until a vowel is complete.
 * @param {string} text */
const keystrokes = (text) =>
  text.replace(/[\u119e\u11a2]/g, "").replace(/[가-힣]/g, (syllable) =>
    syllable.normalize("NFD").replace(/./g, (letter) => {
      const code = letter.charCodeAt(0);
      return VOWEL_KEYS[code - 0x116a] ?? FINAL_KEYS[code - 0x11a8] ?? letter;
    }),
  );

/**
 * The items that contain every word of `query`, even across spaces, which Korean names are written with and without.
 * Digits match only at the start of a number, so that "9" does not find "29".
 * If no item matches, the last Hangul syllable may still be being composed, so the keys that were typed are compared.
 * @template {{text: string}} Item `text` comes from `normalizeForSearch`.
 * @param {Item[]} items
 * @param {string} query
 */
export function search(items, query) {
  const words = normalizeForSearch(query).split(/\s+/);

  const find = (/** @type {(text: string) => string} */ spell) => {
    const matchers = words.map((word) => {
      const number = /^\d+$/.test(word) && new RegExp(`(^|\\D)0*${word}`);
      const spelt = spell(word);
      return (/** @type {string} */ text) =>
        number ? number.test(text) : spell(text.replace(/\s/g, "")).includes(spelt);
    });
    return items.filter(({ text }) => matchers.every((matches) => matches(text)));
  };

  const found = find(String);
  return found.length > 0 ? found : find(keystrokes);
}
