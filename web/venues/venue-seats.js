// @ts-check
// The venues of an opening, with the seats left at each. All visitors poll the same cacheable URL.

import { nameKey } from "./venue-name.js";
import { pause, pollIn } from "../shared/session.js";
import { lessSetAside } from "../shared/stored-wait.js";

const MIN_POLL_MS = 5_000;
/** Waiting visitors reload the seats left this many times less often than the status. */
const WAITING_POLL_FACTOR = 2;

/**
 * @typedef {import("./venue-chooser.js").Venue} Venue
 * @typedef {{seats_left: number, available: number, set_aside?: number}} Seats
 */

export class VenueSeats {
  isWide = false;
  #page;
  /** By `nameKey`; null while they cannot be read. @type {Map<string, Seats> | null} */
  #counts = null;
  /** @type {{showings?: object[], venues: Map<string, Venue>}} */
  #cache = { venues: new Map() };
  #wakeController = new AbortController();

  /** @param {import("./venue-room.js").Page} page */
  constructor(page) {
    this.#page = page;
    document.addEventListener("visibilitychange", () => this.reload());
    void this.#poll();
  }

  /** The venues that have a showing, by `nameKey`. They come from the showings, so they are known during an outage. */
  get #venues() {
    const { auditorium } = this.#page;
    if (this.#cache.showings === auditorium.showings) return this.#cache.venues;

    /** @type {Map<string, Venue>} */
    const venues = new Map();
    for (const { venue, venue_name, region = null, cancelled } of auditorium.showings) {
      const known = venues.get(nameKey(venue));
      if (known) known.region ??= region;
      else if (venue && !cancelled) venues.set(nameKey(venue), { venue, venue_name, region });
    }
    this.#cache = { showings: auditorium.showings, venues };
    return venues;
  }

  get all() {
    return [...this.#venues.values()];
  }

  get wheelchair() {
    return this.#page.visit.session.recall("wheelchair") === true;
  }

  /** @param {string | null} [name] */
  find(name) {
    return this.#venues.get(nameKey(name));
  }

  /** Returns a function that gives a venue's usable seats; null while they are unknown. */
  counter() {
    const counts = this.#counts;
    const { wheelchair } = this;
    const wait = this.#page.visit.place.awaited;
    if (!counts) return null;

    return (/** @type {Venue} */ { venue }) => {
      const seats = counts.get(nameKey(venue));
      const own = wait?.call && nameKey(wait.venue) === nameKey(venue) ? wait.call.seats : 0;
      return lessSetAside((wheelchair ? seats?.seats_left : seats?.available) ?? 0, seats?.set_aside, own);
    };
  }

  /** Whether a venue has a showing on sale, by the latest counts. @param {Venue} venue */
  isSelling({ venue }) {
    return Boolean(this.#counts?.has(nameKey(venue)));
  }

  /** Whether a venue has reserved wheelchair spaces left. @param {Venue} venue */
  hasSpaces({ venue }) {
    const seats = this.#counts?.get(nameKey(venue));
    return Boolean(seats && seats.seats_left > Math.max(seats.available, seats.set_aside ?? 0));
  }

  /** The other venues with seats, most seats first. They are those of `home`'s region, unless it has none.
   * @param {Venue} home */
  alternativesTo(home) {
    const count = this.counter() ?? (() => 0);
    const others = this.all.filter((other) => other !== home && count(other) > 0).sort((a, b) => count(b) - count(a));
    const near = others.filter(({ region }) => region && region === home.region);

    return near.length > 0 ? { venues: near, region: home.region } : { venues: others, region: null };
  }

  reload() {
    this.#wakeController.abort();
  }

  async load() {
    const { visit, onChange } = this.#page;
    const found = await visit.session.request("GET", `${visit.session.base}/venues`).catch(() => null);

    this.isWide = found?.wide ?? this.isWide;
    this.#counts = found && new Map(found.venues.map((/** @type {Venue} */ seats) => [nameKey(seats.venue), seats]));
    onChange();
  }

  async #poll() {
    const { visit } = this.#page;

    for (;;) {
      this.#wakeController = new AbortController();
      if (!document.hidden && visit.status.state !== "closed") await this.load();

      const hasTurn = ["admitted", "inside"].includes(visit.place.ticket?.state);
      const intervalMs = hasTurn ? 0 : WAITING_POLL_FACTOR * visit.status.poll_after_ms;
      await pause(pollIn(Math.max(MIN_POLL_MS, intervalMs)), this.#wakeController.signal);
    }
  }
}
