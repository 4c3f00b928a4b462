// @ts-check
// Joins a feature's English and Korean messages. It imports nothing, so that any module can have a catalogue.

/** Returns an object whose properties are read in the page's current language, which staff can switch at any time.
 * @template {object} Messages @param {Messages} en @param {NoInfer<Messages>} ko @returns {Readonly<Messages>} */
export const catalogue = (en, ko) =>
  new Proxy(en, { get: (_, key) => Reflect.get(globalThis.document?.documentElement.lang === "ko" ? ko : en, key) });

/** Looks up a key from the API in one of a catalogue's tables. Returns undefined if the table lacks the key.
 * @param {Record<string, string>} table @param {string} key */
export const lookUp = (table, key) => (Object.hasOwn(table, key) ? table[key] : undefined);
