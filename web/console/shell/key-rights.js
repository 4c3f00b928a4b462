// @ts-check
// What a staff key may do in each opening. The server decides; this only keeps the console from offering what it refuses.
// An entry of a key's `prefixes` is either a plain prefix, such as "jeju-", or ends in a venue, as in "national-@Jeju".

import { isSameVenue, venueKey } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";

/** @typedef {{prefix: string, venue: string | null}} KeyEntry */

/** @param {KeyEntry[]} entries @returns {string[]} Empty if they match every opening */
function prefixesOf(entries) {
  const prefixes = new Set(entries.map(({ prefix }) => prefix));
  return prefixes.has("") ? [] : [...prefixes];
}

/** An entry with a venue gives no other permission. */
const VENUE_PERMISSIONS = new Set(["see", "guests", "sell", "check-in"]);

/** An opening's id has no "@", but a venue's name may. @param {string} text @returns {KeyEntry} */
export function parseEntry(text) {
  const at = text.indexOf("@");
  return at < 0 ? { prefix: text, venue: null } : { prefix: text.slice(0, at), venue: text.slice(at + 1) };
}

/** @param {KeyEntry} entry */
export const formatEntry = ({ prefix, venue }) => (venue === null ? prefix : `${prefix}@${venue}`);

/** A showing without a venue belongs to no venue's key. @param {KeyEntry} entry @param {string | null} [venue] */
const includesVenue = (entry, venue) => entry.venue === null || (Boolean(venue) && isSameVenue(entry.venue, venue));

export class KeyRights {
  #permissions;

  /** @param {{may: string[], prefixes: string[]}} key */
  constructor({ may, prefixes }) {
    this.#permissions = may;
    /** A key without restriction has the empty prefix. @type {KeyEntry[]} */
    this.entries = prefixes.length > 0 ? prefixes.map(parseEntry) : [{ prefix: "", venue: null }];
  }

  /** The prefixes of the openings that the key covers, wholly or for a venue. Empty if it covers all. */
  get prefixes() {
    return prefixesOf(this.entries);
  }

  get hasVenueEntries() {
    return this.entries.some(({ venue }) => venue !== null);
  }

  /** The filters for the public lists, which know nothing of keys. Together, they select what the key reaches.
   * @param {string} [venue] Only at this venue. The empty name selects the showings without a venue
   * @returns {{prefixes: string[], venue?: string}[]} */
  filters(venue) {
    if (venue === undefined) {
      const byVenue = groupBy(this.entries, (entry) => venueKey(entry.venue)).values();
      return [...byVenue].map((entries) => ({ prefixes: prefixesOf(entries), venue: entries[0].venue ?? undefined }));
    }

    const entries = this.entries.filter((entry) => includesVenue(entry, venue));
    return entries.length > 0 ? [{ prefixes: prefixesOf(entries), venue }] : [];
  }

  /** @param {string} opening Empty for any opening */
  #entriesFor(opening) {
    return this.entries.filter(({ prefix }) => !opening || opening.startsWith(prefix));
  }

  /** Whether the key reaches an opening, if only for a venue. @param {string} opening */
  covers(opening) {
    return this.entries.some(({ prefix }) => opening.startsWith(prefix));
  }

  /** Whether the key reaches only some venues' showings in an opening. A plain prefix wins where both kinds match.
   * @param {string} opening Empty for every opening */
  isVenueOnly(opening) {
    const entries = this.#entriesFor(opening);
    return entries.length > 0 && entries.every(({ venue }) => venue !== null);
  }

  /** Whether the key may act on a showing. @param {{opening: string, venue?: string | null}} showing */
  reaches({ opening, venue }) {
    return this.#entriesFor(opening).some((entry) => includesVenue(entry, venue));
  }

  /** Does not ask whether the key covers the opening, so that a link to another one gets the server's explanation.
   * @param {string} permission @param {string} opening Empty for at least one opening */
  may(permission, opening) {
    return this.#permissions.includes(permission) && (VENUE_PERMISSIONS.has(permission) || !this.isVenueOnly(opening));
  }
}
