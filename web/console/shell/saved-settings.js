// @ts-check
// @served-as remembered.js
// The little that outlasts a reload. A browser may refuse to keep it: then it is asked for again.

/** @param {() => Storage} storage @param {string} name */
function remembered(storage, name) {
  /** @param {() => any} act */
  const tried = (act) => {
    try {
      return act();
    } catch {
      return null;
    }
  };
  return {
    read: () => tried(() => JSON.parse(storage().getItem(name) ?? "null")),
    keep: (/** @type {unknown} */ value) => tried(() => storage().setItem(name, JSON.stringify(value))),
    forget: () => tried(() => storage().removeItem(name)),
  };
}

export const theme = remembered(() => localStorage, "usher:theme");

/** A door's key and opening, until its tab is closed: without a network nobody could sign in
 * again. No other key is kept anywhere. */
export const doorShift = remembered(() => sessionStorage, "usher:door-shift");
