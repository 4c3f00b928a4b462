// @ts-check
// What a staff key may do in each opening. The server decides; this only keeps the console from offering what it refuses.
// An entry of a key's `prefixes` is either a plain prefix, such as "jeju-", or ends in a venue, as in "@Jeju". A key that
// names a venue is kept to it in every opening, also under its plain prefixes.

import { isSameVenue, venueKey } from "../hall/same-hall.js";

/** @typedef {{prefix: string, venue: string | null}} KeyEntry */
/** @typedef {{venue?: string | null}} Located */

/** @param {KeyEntry[]} entries @returns {string[]} Empty if they match every opening */
function prefixesOf(entries) {
  const prefixes = new Set(entries.map(({ prefix }) => prefix));
  return prefixes.has("") ? [] : [...prefixes];
}

/** An opening's id has no "@", but a venue's name may. @param {string} text @returns {KeyEntry} */
export function parseEntry(text) {
  const at = text.indexOf("@");
  return at < 0 ? { prefix: text, venue: null } : { prefix: text.slice(0, at), venue: text.slice(at + 1) };
}

/** @param {KeyEntry} entry */
export const formatEntry = ({ prefix, venue }) => (venue === null ? prefix : `${prefix}@${venue}`);

/** The ids of the venues that `entries` name, each once. @param {KeyEntry[]} entries */
export const venuesOf = (entries) => [
  ...new Map(entries.flatMap(({ venue }) => (venue && venueKey(venue) ? [[venueKey(venue), venue]] : []))).values(),
];

export class KeyRights {
  #permissions;
  #showingsOf;
  /** How much the key reaches of a list of showings. Screens ask many times for each render.
   * @type {WeakMap<Located[], {all: boolean, any: boolean}>} */
  #reachOfShowings = new WeakMap();

  /**
   * @param {{may: string[], prefixes: string[]}} key
   * @param {(opening: string) => Located[] | null} showingsOf Returns all showings of an opening, or null until they
   *   have been read
   */
  constructor({ may, prefixes }, showingsOf) {
    this.#permissions = may;
    this.#showingsOf = showingsOf;
    /** A key without restriction has the empty prefix. @type {KeyEntry[]} */
    this.entries = prefixes.length > 0 ? prefixes.map(parseEntry) : [{ prefix: "", venue: null }];
    /** The venues to which the key is kept. Empty if it is kept to none. */
    this.venues = venuesOf(this.entries);
  }

  /** The prefixes of the openings that the key covers, wholly or for a venue. Empty if it covers all. */
  get prefixes() {
    return prefixesOf(this.entries);
  }

  get hasVenueEntries() {
    return this.venues.length > 0;
  }

  get #plainEntries() {
    return this.entries.filter(({ venue }) => venue === null);
  }

  /** The filters for the public lists, which know nothing of keys. Together, they select what the key reaches.
   * @param {string} [venue] Only at this venue. The empty name selects the showings without a venue
   * @returns {{prefixes: string[], venue?: string}[]} */
  filters(venue) {
    const { prefixes, venues } = this;
    if (!this.hasVenueEntries) return [{ prefixes, venue }];
    if (venue === "") return this.#plainEntries.length > 0 ? [{ prefixes: prefixesOf(this.#plainEntries), venue }] : [];

    return venues.filter((own) => !venue || isSameVenue(own, venue)).map((own) => ({ prefixes, venue: own }));
  }

  /** Whether an entry of the key matches an opening's id. @param {string} opening */
  covers(opening) {
    return this.entries.some(({ prefix }) => opening.startsWith(prefix));
  }

  /** Whether the key may act on a showing. @param {{opening: string} & Located} showing */
  reaches({ opening, venue }) {
    if (!this.covers(opening)) return false;
    if (!this.hasVenueEntries) return true;

    return venueKey(venue)
      ? this.venues.some((own) => isSameVenue(own, venue))
      : this.#plainEntries.some(({ prefix }) => opening.startsWith(prefix));
  }

  /** Null if the key has no venue, or the opening's showings are not known. @param {string} opening */
  #reachIn(opening) {
    const showings = this.hasVenueEntries && opening ? this.#showingsOf(opening) : null;
    if (!showings) return null;

    if (!this.#reachOfShowings.has(showings)) {
      // An opening without showings is at no venue.
      const venues = showings.length > 0 ? [...new Set(showings.map(({ venue }) => venue))] : [null];
      const reached = venues.map((venue) => this.reaches({ opening, venue }));
      this.#reachOfShowings.set(showings, { all: reached.every(Boolean), any: reached.some(Boolean) });
    }
    return this.#reachOfShowings.get(showings);
  }

  /** Whether an opening is known to have a showing that the key's venues leave out. @param {string} opening */
  isVenueOnly(opening) {
    return this.#reachIn(opening)?.all === false;
  }

  /** Whether the key reaches something in an opening, as far as is known. @param {string} opening */
  reachesAnyOf(opening) {
    return this.covers(opening) && this.#reachIn(opening)?.any !== false;
  }

  /** Does not ask whether the key covers the opening, so that a link to another one gets the server's explanation.
   * @param {string} permission @param {string} opening Empty for at least one opening */
  may(permission, opening) {
    return this.#permissions.includes(permission) && !(permission === "manage" && this.isVenueOnly(opening));
  }
}
