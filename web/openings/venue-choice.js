// @ts-check
// The cinema whose times the start page lists. One or two cinemas fit on the page, and need no choice.

import { chooseVenue, chosenVenue } from "../shared/chosen-venue.js";
import { VenueChooser } from "../venues/venue-chooser.js";
import { findVenue, nameKey } from "../venues/venue-name.js";

/** @typedef {import("../venues/venue-chooser.js").Venue} Venue */

const MAX_VENUES_WITHOUT_CHOICE = 2;

export class VenueChoice {
  /** @type {Venue[]} */
  venues = [];
  /** Whether the page's address names a cinema that is not among `venues`. */
  isLinkUnknown = false;
  /** @type {Venue | undefined} */
  #chosen;
  #chooser;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#chooser = new VenueChooser((venue) => {
      this.#choose(venue);
      this.isLinkUnknown = false;
      // Otherwise a reload would return to the link's cinema.
      const url = new URL(location.href);
      url.searchParams.delete("venue");
      history.replaceState(null, "", url);
      onChange();
    });
    this.area = this.#chooser.area;
  }

  get isOffered() {
    return this.venues.length > MAX_VENUES_WITHOUT_CHOICE;
  }

  /** Empty if there is none. */
  get venue() {
    return (this.isOffered && this.#chosen?.venue) || "";
  }

  get region() {
    return this.#chosen?.region;
  }

  get needsChoice() {
    return this.isOffered && !this.#chosen;
  }

  /** Starts at the cinema in the page's address, or else at the remembered one. @param {Venue[]} venues */
  offer(venues) {
    const linked = new URLSearchParams(location.search).get("venue");

    this.venues = venues;
    // Whoever writes a link by hand may know only the cinema's new name.
    const withNewName = venues.find(({ venue_name: name }) => name && linked && nameKey(name) === nameKey(linked));
    this.#choose(findVenue(venues, linked || chosenVenue()) ?? withNewName);
    this.isLinkUnknown = Boolean(linked) && !this.#chosen;
    this.#chooser.isOpen = this.needsChoice;
  }

  /** @param {string} tag @param {boolean} isShown */
  render(tag, isShown) {
    this.#chooser.render({ tag, venues: isShown && this.isOffered ? this.venues : [], chosen: this.#chosen });
    this.area.classList.toggle("unchosen", this.needsChoice);
  }

  /** @param {Venue} [venue] */
  #choose(venue) {
    this.#chosen = venue;
    if (venue) chooseVenue(venue.venue);
  }
}
