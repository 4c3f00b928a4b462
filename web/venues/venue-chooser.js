// @ts-check
// Lets a visitor choose a region and then a cinema, or search all cinemas. The start page and the waiting room share it.

import { chooserMessages } from "./chooser-messages.js";
import { button, element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { normalizeForSearch, search } from "../shared/search.js";
import { shownVenue } from "../shared/showing-name.js";
import { number } from "../shared/words.js";

/**
 * @typedef {{venue: string, venue_name?: string, region: string | null}} Venue
 *
 * @typedef {object} State
 * @property {string} tag
 * @property {Venue[]} venues
 * @property {Venue} [chosen] One of `venues`.
 * @property {((venue: Venue) => number) | null} [seatsOf] The seats left, if they are known.
 */

/** With no more cinemas than this, the list needs no search. */
const FEW_VENUES = 8;

/** The HTML does not link these styles, so that a sale at one venue does not download them. */
function loadStyles() {
  const { href } = /** @type {HTMLLinkElement} */ (document.querySelector("link[href*=fans]"));
  document.head.append(element("link", { rel: "stylesheet", href: href.replace("shared/fans", "venues/venues") }));
}

export class VenueChooser {
  isOpen = false;
  /** @type {State} */
  #state = { tag: "en", venues: [] };
  /** The region that the visitor has tapped; undefined before that. @type {string | null | undefined} */
  #region;
  #onChoose;
  #toggle = element("button", { type: "button", id: "venue-toggle", "aria-controls": "venue-panel" });
  #field = element("input", { type: "search", id: "venue-search", class: "type" });
  #regionList = element("div", { id: "regions", role: "group" });
  #venueList = element("div", { id: "venues", role: "group" });
  #none = element("p", { role: "status", hidden: true });
  #panel = element(
    "div",
    { id: "venue-panel" },
    this.#field,
    this.#none,
    element("div", { class: "venue-lists" }, this.#regionList, this.#venueList),
  );
  area = element("div", { id: "venue-chooser", hidden: true }, this.#toggle, this.#panel);

  /** @param {(venue: Venue) => void} onChoose @param {() => void} [onToggle] */
  constructor(onChoose, onToggle = () => {}) {
    this.#onChoose = onChoose;
    loadStyles();

    this.#field.addEventListener("input", () => this.render());
    this.#toggle.addEventListener("click", () => {
      this.#setOpen(!this.isOpen);
      onToggle();
    });
  }

  /** @param {State} state */
  render(state = this.#state) {
    this.#state = state;
    const { tag, venues, chosen, seatsOf } = state;
    const words = chooserMessages[tag];

    this.area.hidden = venues.length < 2;
    this.#panel.hidden = !this.isOpen;
    this.#toggle.setAttribute("aria-expanded", String(this.isOpen));
    // The times below a sold-out cinema are those of others.
    const note = chosen && seatsOf?.(chosen) === 0 ? words.soldOut : chosen?.region;
    renderIfChanged(this.#toggle, [tag, chosen, note], () => [
      element("b", {}, chosen ? shownVenue(chosen) : words.choose),
      " ",
      element("span", { class: "soft" }, note ?? ""),
    ]);
    if (!this.isOpen) return void renderIfChanged(this.#venueList, null, () => []);

    const query = this.#field.value.trim();
    this.#field.hidden = venues.length <= FEW_VENUES;
    this.#field.placeholder = words.search(number(tag, venues.length));
    this.#field.setAttribute("aria-label", this.#field.placeholder);

    const inRegion = this.#renderRegions(query);
    const searchable = (/** @type {Venue} */ venue) => ({
      venue,
      text: normalizeForSearch(`${venue.region ?? ""} ${shownVenue(venue)}`),
    });
    const listed = query ? search(venues.map(searchable), query).map(({ venue }) => venue) : inRegion;
    setText(this.#none, listed.length === 0 ? words.noMatch : null);
    this.#renderVenues(listed, Boolean(query));
  }

  /** @param {boolean} isOpen */
  #setOpen(isOpen) {
    this.isOpen = isOpen;
    this.#region = undefined;
    this.#field.value = "";
    this.render();
  }

  /** Lists the regions, the largest first, and returns the venues of the selected one. @param {string} query */
  #renderRegions(query) {
    const { tag, venues, chosen, seatsOf } = this.#state;
    const words = chooserMessages[tag];
    const venuesIn = (/** @type {string | null} */ name) => venues.filter(({ region }) => region === name);
    const regions = [...new Set(venues.map(({ region }) => region))]
      .map((region) => ({ region, members: venuesIn(region) }))
      .sort(
        (a, b) =>
          Number(!a.region) - Number(!b.region) ||
          b.members.length - a.members.length ||
          (a.region ?? "").localeCompare(b.region ?? "", tag),
      );
    const wanted = this.#region === undefined ? chosen?.region : this.#region;
    const selected = regions.find(({ region }) => region === wanted) ?? regions[0];

    const select = (/** @type {string | null} */ region) => {
      this.#region = region;
      this.render();
    };
    this.#regionList.hidden = regions.length < 2 || Boolean(query);
    this.#regionList.setAttribute("aria-label", words.region);
    renderIfChanged(this.#regionList, [tag, regions.map(({ region }) => region)], () =>
      regions.map(({ region }) => row("region", region ?? "", region ?? words.otherRegion, () => select(region))),
    );

    for (const [index, { members }] of regions.entries()) {
      const choice = this.#regionList.children[index];
      const withSeats = seatsOf && members.filter((venue) => seatsOf(venue) > 0).length;
      choice.setAttribute("aria-pressed", String(regions[index] === selected));
      setText(
        choice.lastElementChild,
        withSeats === 0
          ? words.soldOut
          : withSeats
            ? words.withSeats(number(tag, withSeats))
            : words.count(number(tag, members.length)),
      );
    }
    return selected?.members ?? [];
  }

  /** Lists the chosen venue, and then those with the most seats. Later counts change no row's position, so that a tap
   * cannot hit another row. @param {Venue[]} listed @param {boolean} namesRegions */
  #renderVenues(listed, namesRegions) {
    const { tag, chosen, seatsOf } = this.#state;
    const words = chooserMessages[tag];
    const { compare } = new Intl.Collator(tag, { numeric: true });
    const rankOf = (/** @type {Venue} */ venue) => (venue === chosen ? -Infinity : -(seatsOf?.(venue) ?? 0));

    this.#venueList.setAttribute("aria-label", words.choose);
    renderIfChanged(this.#venueList, [tag, listed], () =>
      [...listed]
        .sort((a, b) => rankOf(a) - rankOf(b) || compare(shownVenue(a), shownVenue(b)))
        .map((venue) => row("venue", venue.venue, shownVenue(venue), () => this.#choose(venue))),
    );

    for (const choice of this.#venueList.children) {
      const venue = /** @type {Venue} */ (listed.find((each) => each.venue === choice.value));
      const seats = seatsOf?.(venue);
      const count = seats === 0 ? words.soldOut : seats && words.seatsLeft(number(tag, seats));
      const notes = [namesRegions && venue.region, venue === chosen && words.yours, count];
      choice.classList.toggle("sold-out", seats === 0);
      setText(choice.lastElementChild, notes.filter(Boolean).join(" · "));
    }
  }

  /** @param {Venue} venue */
  #choose(venue) {
    this.#setOpen(false);
    this.#onChoose(venue);
    this.#toggle.focus();
  }
}

/** @param {string} name @param {string} value @param {string} text @param {() => void} onClick */
function row(name, value, text, onClick) {
  const choice = button(name, "", onClick, { value });
  choice.append(element("b", {}, text), " ", element("small"));
  return choice;
}
