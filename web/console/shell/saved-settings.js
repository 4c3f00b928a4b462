// @ts-check
// @served-as remembered.js
// The little that outlasts a reload. A browser may refuse to keep it: then it is asked for again.

/** @param {() => Storage} storage @param {string} name */
function storedSetting(storage, name) {
  /** @param {() => any} action */
  const tryOrNull = (action) => {
    try {
      return action();
    } catch {
      return null;
    }
  };
  return {
    read: () => tryOrNull(() => JSON.parse(storage().getItem(name) ?? "null")),
    keep: (/** @type {unknown} */ value) => tryOrNull(() => storage().setItem(name, JSON.stringify(value))),
    forget: () => tryOrNull(() => storage().removeItem(name)),
  };
}

export const theme = storedSetting(() => localStorage, "usher:theme");

/** A door's key and opening, until its tab is closed: without a network nobody could sign in
 * again. No other key is kept anywhere. */
export const doorSession = storedSetting(() => sessionStorage, "usher:door-shift");

/** @deprecated Use `doorSession`. */
export const doorShift = doorSession;
