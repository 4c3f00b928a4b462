// @ts-check
// The start page's menus of regions and cinemas. With fewer than two cinemas there is nothing to choose.

import { element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { chooseVenue, chosenVenue } from "../shared/chosen-venue.js";
import { isSameName } from "../shared/showing-name.js";

/** @typedef {{venue: string, region: string | null}} Venue */

/** @param {HTMLSelectElement} menu @param {string} label @param {string} prompt @param {string[]} names @param {string} value */
function renderMenu(menu, label, prompt, names, value) {
  setText(menu.previousElementSibling, label);
  renderIfChanged(menu, [prompt, names], () => ["", ...names].map((name) => new Option(name || prompt, name)));
  menu.value = value;
}

export class VenueChooser {
  /** @type {Venue[]} */
  #venues = [];
  #region = "";
  #regionMenu = element("select", { id: "region", class: "type" });
  #venueMenu = element("select", { id: "venue", class: "type" });
  #area = element(
    "div",
    { id: "venue-chooser", hidden: true },
    ...[this.#regionMenu, this.#venueMenu].map((menu) => element("label", {}, element("span"), menu)),
  );
  /** The cinema whose openings to list; empty if there is none. */
  venue = "";

  /** @param {() => void} onChange */
  constructor(onChange) {
    // During a rolling release, the HTML can be that of a release without these menus.
    document.getElementById("list-title")?.after(this.#area);

    this.#regionMenu.addEventListener("change", () => {
      this.#region = this.#regionMenu.value;
      if (!this.#namesInRegion.includes(this.venue)) this.venue = "";
      onChange();
    });
    this.#venueMenu.addEventListener("change", () => {
      this.venue = this.#venueMenu.value;
      chooseVenue(this.venue);
      // Otherwise a reload would return to the link's cinema.
      const url = new URL(location.href);
      url.searchParams.delete("venue");
      history.replaceState(null, "", url);
      onChange();
    });
  }

  get needsChoice() {
    return this.#venues.length > 0 && !this.venue;
  }

  get #namesInRegion() {
    return this.#venues.filter(({ region }) => !this.#region || region === this.#region).map(({ venue }) => venue);
  }

  /** Starts at the cinema in the page's address, or else at the remembered one. @param {Venue[]} venues */
  offer(venues) {
    this.#venues = venues.length > 1 ? venues : [];
    const wanted = new URLSearchParams(location.search).get("venue") || chosenVenue();
    const found = this.#venues.find(({ venue }) => isSameName(venue, wanted));

    this.venue = found?.venue ?? "";
    this.#region = found?.region ?? "";
    if (found) chooseVenue(found.venue);
  }

  /** @param {string} tag @param {typeof import("../languages/en.js").default} messages */
  render(tag, { list: words, seats }) {
    const { compare } = new Intl.Collator(tag, { numeric: true });
    const regions = [...new Set(this.#venues.map(({ region }) => region ?? ""))];
    this.#area.hidden = this.#venues.length === 0;
    this.#regionMenu.parentElement.hidden = regions.length < 2;

    renderMenu(this.#regionMenu, words.region, words.allRegions, regions.filter(Boolean).sort(compare), this.#region);
    renderMenu(this.#venueMenu, seats.steps.venue, words.chooseVenue, this.#namesInRegion.sort(compare), this.venue);
  }
}
