// @ts-check
// The cinema whose openings the start page lists. With fewer than two cinemas there is nothing to choose.

import { chooseVenue, chosenVenue } from "../shared/chosen-venue.js";
import { VenueChooser } from "../venues/venue-chooser.js";
import { findVenue } from "../venues/venue-name.js";

/** @typedef {import("../venues/venue-chooser.js").Venue} Venue */

export class VenueChoice {
  /** @type {Venue[]} */
  #venues = [];
  /** @type {Venue | undefined} */
  #chosen;
  #chooser;

  /** @param {() => void} onChange */
  constructor(onChange) {
    this.#chooser = new VenueChooser((venue) => {
      this.#choose(venue);
      // Otherwise a reload would return to the link's cinema.
      const url = new URL(location.href);
      url.searchParams.delete("venue");
      history.replaceState(null, "", url);
      onChange();
    });

    document.getElementById("list-title")?.after(this.#chooser.area);
  }

  /** Empty if there is none. */
  get venue() {
    return this.#chosen?.venue ?? "";
  }

  get needsChoice() {
    return this.#venues.length > 0 && !this.#chosen;
  }

  /** Starts at the cinema in the page's address, or else at the remembered one. @param {Venue[]} venues */
  offer(venues) {
    this.#venues = venues.length > 1 ? venues : [];
    this.#choose(findVenue(this.#venues, new URLSearchParams(location.search).get("venue") || chosenVenue()));
  }

  /** @param {string} tag */
  render(tag) {
    this.#chooser.render({ tag, venues: this.#venues, chosen: this.#chosen });
  }

  /** @param {Venue} [venue] */
  #choose(venue) {
    this.#chosen = venue;
    if (venue) chooseVenue(venue.venue);
  }
}
