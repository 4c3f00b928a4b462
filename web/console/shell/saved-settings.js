// @ts-check
// Settings that survive a reload. If the browser blocks storage, the user has to enter them again.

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

/** A door's key and opening, stored until the tab closes, because staff cannot sign in again while offline. Keys of
 * other roles are never stored. */
export const doorSession = storedSetting(() => sessionStorage, "usher:door-shift");

/** The id of this device's venue, or the empty text for all venues. */
export const savedVenue = storedSetting(() => localStorage, "usher:console-venue");
