// @ts-check
// Narrows the programme of a sale at several venues to the visitor's cinema, or to its neighbours once it is sold out.

import { roomMessages } from "./room-messages.js";
import { VenueChooser } from "./venue-chooser.js";
import { chooseVenue, chosenVenue } from "../shared/chosen-venue.js";

/**
 * @typedef {import("../seats/programme.js").Entry} Entry
 * @typedef {import("./venue-chooser.js").Venue} Venue
 */

/** The chooser has the others. */
const MAX_ALTERNATIVES = 4;
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class VenueProgramme {
  tag = "en";
  #page;
  #chooser;
  /** The venues whose showings are listed, in their order; empty for all. @type {Venue[]} */
  #listed = [];
  /** The sold-out venue that `#listed` are alternatives to. @type {Venue | undefined} */
  #soldOut;
  /** @type {{sources: unknown[], entries: Entry[]}} */
  #cache = { sources: [], entries: [] };

  /** @param {import("./venue-room.js").Page} page @param {import("./venue-seats.js").VenueSeats} seats */
  constructor(page, seats) {
    this.#page = page;
    this.seats = seats;
    this.#chooser = new VenueChooser((venue) => this.#choose(venue), page.onChange);
    $("programme-search").before(this.#chooser.area);
  }

  /** The visitor's cinema, if it takes part in this sale. */
  get home() {
    const { auditorium } = this.#page;
    const picked = auditorium.isPicked ? auditorium.showingOf(auditorium.showing)?.venue : null;
    return this.seats.find(chosenVenue()) ?? this.seats.find(picked);
  }

  /** Renders the chooser, and returns what the programme lists. @param {Entry[]} offered @param {string} query */
  render(offered, query) {
    const { tag, home, seats } = this;
    this.#chooser.render({ tag, venues: seats.all, chosen: home, seatsOf: seats.counter() });
    $("programme").classList.toggle("choosing-venue", this.#chooser.isOpen);
    this.#updateListed(home);

    const isSearching = Boolean(query.trim());
    const sources = [offered, isSearching, home?.venue, this.#listed.map(({ venue }) => venue).join()];
    if (sources.some((source, index) => source !== this.#cache.sources[index])) {
      const isListed = (/** @type {Entry} */ entry) => !entry.showing.venue || this.#indexOf(entry) >= 0;
      this.#cache = { sources, entries: isSearching || !home ? [...offered] : offered.filter(isListed) };
    }

    const rankOf = (/** @type {Entry} */ entry) => this.#indexOf(entry) + 1 || MAX_ALTERNATIVES + 1;
    const title = this.#soldOut && !isSearching ? roomMessages[tag].pickAnother : null;
    return { entries: this.#cache.entries, rankOf, title };
  }

  /** @param {Entry} entry */
  #indexOf({ showing }) {
    return this.#listed.indexOf(/** @type {Venue} */ (this.seats.find(showing.venue)));
  }

  /** Keeps the alternatives in their order until all of them are sold out, so that a tap cannot hit another time.
   * @param {Venue} [home] */
  #updateListed(home) {
    const { seats } = this;
    const count = seats.counter();
    // Each list of showings has its own objects.
    const listed = this.#listed.flatMap(({ venue }) => seats.find(venue) ?? []);
    const hasAlternatives = Boolean(home) && this.#soldOut?.venue === home?.venue;
    const isSoldOut = count && home ? count(home) === 0 : hasAlternatives;

    if (hasAlternatives && isSoldOut && listed.some((venue) => !count || count(venue) > 0)) {
      this.#listed = listed;
      return;
    }

    const alternatives = home && isSoldOut ? seats.alternativesTo(home).venues.slice(0, MAX_ALTERNATIVES) : [];
    this.#soldOut = alternatives.length > 0 ? home : undefined;
    // A wheelchair user may not have said so yet.
    const own = home && (!this.#soldOut || seats.hasSpaces(home)) ? [home] : [];
    this.#listed = [...alternatives, ...own];
  }

  /** @param {Venue} venue */
  #choose({ venue }) {
    const { auditorium, programme, visit, onChange } = this.#page;
    chooseVenue(venue);
    /** @type {HTMLInputElement} */ ($("programme-search")).value = "";

    // One tap on the visitor's turn would otherwise hold seats at the cinema that they have just left.
    const isThere = (/** @type {{venue?: string} | undefined} */ showing) =>
      this.seats.find(showing?.venue)?.venue === venue;
    if (!isThere(auditorium.showingOf(auditorium.showing))) {
      const first = auditorium.showings.find((showing) => isThere(showing) && !auditorium.isOver(showing));
      visit.session.forget("picked");
      visit.session.forget("showing");
      void auditorium.look(first && !programme.needsChoice ? first.showing : null);
      // The plan can be large, and is probably that of the time that the visitor will choose.
      if (first) auditorium.hallOf(first.showing).catch(() => {});
    }

    programme.request();
    onChange();
  }
}
