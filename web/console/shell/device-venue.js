// @ts-check
// The venue at which this device is used. A single cinema has nothing to choose.

import { ignoreApiError } from "./api-client.js";
import { queryString } from "./opening-client.js";
import { savedVenue } from "./saved-settings.js";
import { isSameVenue, venueKey } from "../hall/same-hall.js";

/** @typedef {{venue?: string | null}} Located */

const POLL_INTERVAL_MS = 60_000;

export class DeviceVenue {
  /** The venues that the key reaches. Null until they have been read.
   * @type {import("./shell.js").Schemas["VenueDocument"][] | null} */
  all = null;
  /** Null until staff have chosen. @type {string | null} */
  #choice = savedVenue.read();
  #nextReadAt = 0;
  /** The showings that the venues were last compared with. @type {Located[]} */
  #comparedShowings = [];
  /** @type {Promise<unknown>} */
  #pendingRead = Promise.resolve();
  #shell;

  /** @param {import("./shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
  }

  get hasSeveral() {
    return this.all !== null && this.all.length > 1;
  }

  /** The venue's id. Empty if the device is not limited to a venue. */
  get name() {
    return this.#choice ?? "";
  }

  get isUndecided() {
    return this.hasSeveral && this.#choice === null;
  }

  /** @param {string} name */
  choose(name) {
    this.#choice = name;
    savedVenue.keep(name);
  }

  /** Reloads the venues, unless they were read recently. */
  look() {
    if (Date.now() >= this.#nextReadAt) {
      this.#nextReadAt = Date.now() + POLL_INTERVAL_MS;
      this.#pendingRead = this.#read();
    }
    return this.#pendingRead;
  }

  /** Reloads the venues at once if an opening has a new one. Otherwise a door would not ask where it is until the next
   * poll, and would start at another venue's showing.
   * @param {import("./opening-client.js").OpeningClient} opening */
  async follow({ showings, status }) {
    if (showings === this.#comparedShowings) return;
    this.#comparedShowings = showings;

    await this.#pendingRead;
    const names = [...new Set(showings.map(({ venue }) => venue))];
    if (names.every((name) => !name || this.all?.some(({ venue }) => isSameVenue(venue, name)))) return;

    this.#pendingRead = this.#read(status.as_of);
    await this.#pendingRead;
  }

  /** @param {string} [after] */
  async #read(after) {
    const { desk, rights } = this.#shell;
    const reads = rights.filters().map(async ({ prefixes, venue: only }) => {
      /** @type {import("./shell.js").Schemas["VenuesDocument"]} */
      const { venues } = await desk.read(`/v1/venues${queryString({ prefix: prefixes.join(), after })}`);
      return venues.filter(({ venue }) => only === undefined || isSameVenue(venue, only));
    });
    const lists = await Promise.all(reads).catch(ignoreApiError);
    if (!lists) {
      this.#nextReadAt = 0;
      return;
    }

    this.all = [...new Map(lists.flat().map((it) => [venueKey(it.venue), it])).values()];
    // The venue may have no current showing any more, or this key may be for another one.
    if (this.#choice) this.#choice = this.all?.find(({ venue }) => isSameVenue(venue, this.#choice))?.venue ?? null;
  }

  /** @param {Located} showing */
  isElsewhere({ venue }) {
    return Boolean(this.name && venue) && !isSameVenue(venue, this.name);
  }

  /** The showings at this venue, or all of them if it has none. @template {Located} T @param {T[]} showings */
  preferred(showings) {
    const own = showings.filter((showing) => !this.isElsewhere(showing));
    return own.length > 0 ? own : showings;
  }

  /** @template {Located} T @param {T[]} showings */
  ownFirst(showings) {
    return [...new Set([...this.preferred(showings), ...showings])];
  }
}
