// @ts-check
// Says that the selected showing is sold out, and leads to a time that has seats.

import { button, element, fill as renderIfChanged } from "./element.js";
import { SeatCounts } from "./seat-counts.js";
import { beginning as formatStart } from "./showings.js";
import { chosenVenue } from "../shared/chosen-venue.js";
import { filmKeys } from "../shared/film-identity.js";
import { isSameName, showingName } from "../shared/showing-name.js";
import { sentences } from "../shared/words.js";

/** @typedef {import("./showings.js").Showing} Showing */

/**
 * The other showings at a showing's venue or the visitor's own cinema: those of the same film first, then those at the
 * same venue, and then the closest in time.
 * @param {Showing} selected @param {Showing[]} onSale @param {string} home
 */
export function otherTimes(selected, onSale, home) {
  const isElsewhere = (/** @type {Showing} */ { venue }) => Number(!isSameName(venue ?? "", selected.venue ?? ""));
  const isAtHome = (/** @type {Showing} */ { venue }) => venue && isSameName(venue, home);
  const filmOf = filmKeys([selected, ...onSale]);
  const isOtherFilm = (/** @type {Showing} */ other) => Number(filmOf(other) !== filmOf(selected));
  const distance = (/** @type {Showing} */ { starts_at: at }) =>
    Math.abs(Date.parse(at) - Date.parse(selected.starts_at));

  return onSale
    .filter((other) => other.showing !== selected.showing && (!isElsewhere(other) || isAtHome(other)))
    .sort((a, b) => isOtherFilm(a) - isOtherFilm(b) || isElsewhere(a) - isElsewhere(b) || distance(a) - distance(b));
}

export class OtherTime {
  #auditorium;
  #listeners;
  #counts;
  #area = element("div", { id: "other-time", class: "say", role: "status", hidden: true });
  /** What the running search depends on; empty while there is none. @type {unknown[]} */
  #searchKey = [];
  #searchController = new AbortController();
  /** @type {Showing | undefined} */
  #found;
  /** The showing that was last displayed with free seats, or with the visitor's own. @type {string | null} */
  #seenWithSeats = null;

  /**
   * @param {import("./auditorium.js").Auditorium} auditorium
   * @param {{onChange: () => void, onPick: (showing: string) => void}} listeners
   */
  constructor(auditorium, listeners) {
    this.#auditorium = auditorium;
    this.#listeners = listeners;
    this.#counts = new SeatCounts(auditorium);
    document.getElementById("showing-notice")?.after(this.#area);
    document.addEventListener("visibilitychange", () => this.#searchKey.length > 0 && listeners.onChange());
  }

  /** @param {import("./programme-view.js").Page} page */
  render({ words, tag, status, showsShowing, view }) {
    const auditorium = this.#auditorium;
    const { showing, isSoldOut, isOff } = auditorium;
    const hasSeats = Boolean(auditorium.hall) && !isSoldOut;
    if (view === "mine" || (showsShowing && hasSeats)) this.#seenWithSeats = showing;

    const isWanted = showsShowing && (isSoldOut || isOff) && !status.sold_out && status.state !== "closed";
    this.#follow(isWanted ? [showing, auditorium.showings, view, document.hidden] : [], view === "map");

    const found = this.#found;
    const soldOut = isSoldOut && (auditorium.free > 0 ? words.showingOnlySpaces : words.showingSoldOut);
    // The map shows those seats as free.
    const setAside = view === "map" && auditorium.setAside > 0 && words.setAside(auditorium.setAside);
    // Outside the seat window, the hall's caption says that it is sold out.
    const text = sentences([(found || view === "map") && soldOut, setAside, found && words.otherTime]);
    this.#area.hidden = !showsShowing || !text;
    renderIfChanged(this.#area, [text, found], () => [
      element("p", {}, text),
      ...(found ? [this.#timeButton(tag, found)] : []),
    ]);
  }

  /** @param {string} tag @param {Showing} details */
  #timeButton(tag, details) {
    const { showing } = details;
    const choice = button("other-time", "", () => this.#listeners.onPick(showing), { value: showing });
    choice.append(element("b", {}, formatStart(tag, details)), " ", element("span", {}, showingName(tag, details)));
    return choice;
  }

  /** @param {unknown[]} key @param {boolean} isInside */
  #follow(key, isInside) {
    const previous = this.#searchKey;
    if (key.length === previous.length && key.every((part, index) => part === previous[index])) return;

    this.#searchKey = key;
    if (key[0] !== previous[0] || key[1] !== previous[1]) this.#found = undefined;
    this.#searchController.abort();
    this.#searchController = new AbortController();
    if (key.length > 0 && !document.hidden) void this.#search(isInside, this.#searchController.signal);
  }

  /** @param {boolean} isInside @param {AbortSignal} signal */
  async #search(isInside, signal) {
    const auditorium = this.#auditorium;
    const selected = /** @type {Showing} */ (auditorium.showingOf(auditorium.showing));

    while (!signal.aborted) {
      const onSale = auditorium.showings.filter((details) => !auditorium.isOver(details));
      const found = await this.#counts.firstWithSeats(otherTimes(selected, onSale, chosenVenue()), signal);
      if (signal.aborted) return;

      // A default that was sold out from the start is nobody's choice, so it is replaced without asking.
      const isUnwanted = auditorium.isSoldOut && !auditorium.isPicked && this.#seenWithSeats !== selected.showing;
      if (found && isUnwanted) return void auditorium.look(found.showing);

      this.#found = found;
      this.#listeners.onChange();
      await this.#counts.untilDue(isInside, signal);
    }
  }
}
