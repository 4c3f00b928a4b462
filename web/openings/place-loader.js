// @ts-check
// Finds the places in line that this device has stored, and loads the script that shows them. A device without one
// neither downloads it nor makes a request.

import { currentKey } from "../shared/member.js";
import { Session, stored, storedKeys } from "../shared/session.js";
import { isMemberHidden } from "../shared/tab-claim.js";

/**
 * @typedef {object} StoredPlace
 * @property {Session} session
 * @property {string} version Changes whenever the opening's page learns something new about the place or its holds.
 */

/** The name under which a session stores the `version` of a place that has ended. The place itself stays stored, so that
 * the opening's page can explain what happened. */
export const ENDED_VERSION = "ended-version";

/** @param {Session} session */
export const versionOf = ({ key }) => [stored(`${key}:place`), stored(`${key}:holds-as-of`)].join();

/** The places of whoever uses the browser now. A slow payment keeps its hold after the place has ended.
 * @returns {StoredPlace[]} */
function storedPlaces() {
  const places = new Map();
  for (const name of storedKeys().sort()) {
    const [, key, opening] = name.match(/^(usher(?:@[^:]+)?:([^:]+)):(place$|holds:)/) ?? [];
    if (!key || key !== currentKey(opening) || isMemberHidden(opening)) continue;

    const session = new Session(opening, { key });
    const record = session.recall(name.slice(key.length + 1));
    if (!name.endsWith(":place") && (!record?.wasPaying || record.isBooked)) continue;

    const version = versionOf(session);
    if (version !== session.recall(ENDED_VERSION)) places.set(key, { session, version });
  }
  return [...places.values()];
}

export class PlaceLoader {
  /** The openings in which the visitor has a place, as far as is known. @type {string[]} */
  openings = [];
  /** @type {import("./own-places.js").OwnPlaces | undefined} */
  #places;
  #isRequested = false;
  #onChange;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#onChange = onChange;
  }

  /** @param {import("./start-messages.js").Language} language
   * @param {boolean} isHidden Whether the stored places may be another member's.
   * @param {import("../venues/venue-chooser.js").Venue[]} venues */
  render(language, isHidden, venues) {
    const places = isHidden ? [] : storedPlaces();
    if (places.length > 0 && !this.#isRequested) void this.#load();

    this.#places?.render(language, places, isHidden, venues);
    this.openings = places.filter(({ session }) => session.recall("place")).map(({ session }) => session.opening);
  }

  /** Whether the visitor waits for a cinema in an opening, or has been called. @param {string} opening */
  waitIn(opening) {
    return this.#places?.waits.get(opening);
  }

  async #load() {
    this.#isRequested = true;
    const { OwnPlaces } = await import("./own-places.js");

    this.#places = new OwnPlaces(this.#onChange);
    this.#onChange();
  }
}
