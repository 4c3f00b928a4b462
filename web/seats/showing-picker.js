// @ts-check
// The dialog in which a visitor chooses a showing by venue, date and time.

import { button, element, fill as renderIfChanged, say as setText } from "./element.js";
import { dayOf, hours as formatHours } from "./showings.js";
import { Problem, pause, pollIn } from "../shared/session.js";
import { called as titleInLanguage, number } from "../shared/words.js";

/** @typedef {import("./showings.js").Showing} Showing */
/** @typedef {{showing: Showing, at: number, venue: string, day: string, text: string}} Entry */

/** The most showings that the picker lists without offering filters. */
const MAX_UNFILTERED_SHOWINGS = 8;
const SEAT_COUNT_POLL_MS = 5_000;
const DEBOUNCE_MS = 300;
const $ = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const normalizeForSearch = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase();
const venueLabel = (/** @type {Showing} */ { region, venue }) => [region, venue].filter(Boolean).join(" · ");

/**
 * The showings sorted by start time, each with the texts that the filters match.
 * @param {Showing[]} showings
 * @param {string} tag
 * @returns {Entry[]}
 */
function buildSearchEntries(showings, tag) {
  return showings
    .map((showing) => {
      const [venue, day] = [venueLabel(showing), dayOf(tag, showing)];
      const text = normalizeForSearch([showing.title, ...Object.values(showing.titles ?? {}), venue, day].join(" "));
      return { showing, at: Date.parse(showing.starts_at), venue, day, text };
    })
    .sort((a, b) => a.at - b.at);
}

/** Returns a matcher for one search word. Digits match only at the start of a number, so that "9" does not find the
 * 29th.
 * @param {string} word @returns {(text: string) => boolean} */
function wordMatcher(word) {
  if (!/^\d+$/.test(word)) return (text) => text.includes(word);
  const number = new RegExp(`(?<!\\d)0*${word}`);
  return (text) => number.test(text);
}

export class ShowingPicker {
  /** @type {{words: any, tag: string}} */
  #language = { words: null, tag: "en" };
  #filters = { venue: "", day: "" };
  /** Free seats by showing; empty until the counts have loaded. @type {Map<string, number>} */
  #seatsLeft = new Map();
  #pollController = new AbortController();
  /** Cached per list and language, because the picker renders every second and may have thousands of showings.
   * @type {{showings?: Showing[], tag?: string, entries: Entry[]}} */
  #searchIndex = { entries: [] };
  /** @type {string[]} */
  #listedShowings = [];
  #debounceTimer = 0;

  /** @param {import("./auditorium.js").Auditorium} auditorium */
  constructor(auditorium) {
    this.auditorium = auditorium;
    this.dialog = /** @type {HTMLDialogElement} */ (document.getElementById("picker"));
    $("showing").addEventListener("click", () => this.#openDialog());
    $("picker-search").addEventListener("input", () => this.#applyFilters());
    for (const name of /** @type {const} */ (["venue", "day"])) {
      $(`picker-${name}`).addEventListener("change", () => {
        this.#filters[name] = $(`picker-${name}`).value;
        this.#applyFilters();
      });
    }
  }

  /** @param {{words: any, tag: string}} language */
  render(language) {
    this.#language = language;
    if (this.dialog.open) this.#render();
  }

  #openDialog() {
    const current = this.auditorium.showingOf(this.auditorium.showing);
    if (current) this.#filters = { venue: venueLabel(current), day: dayOf(this.#language.tag, current) };
    $("picker-search").value = "";
    this.#seatsLeft.clear();
    this.#render();
    this.dialog.showModal();
    void this.#pollSeatCounts();
  }

  #applyFilters() {
    this.#render();
    clearTimeout(this.#debounceTimer);
    if (!this.#listedShowings.every((showing) => this.#seatsLeft.has(showing)))
      this.#debounceTimer = window.setTimeout(() => this.#pollSeatCounts(), DEBOUNCE_MS);
  }

  /** Polls the number of free seats for as long as the dialog is open. */
  async #pollSeatCounts() {
    this.#pollController.abort();
    this.#pollController = new AbortController();
    const { signal } = this.#pollController;
    while (this.dialog.open && !signal.aborted) {
      try {
        const left = await this.auditorium.seatsLeft(this.#listedShowings);
        if (signal.aborted) return;
        this.#seatsLeft = new Map(Object.entries(left));
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        this.#seatsLeft.clear();
      }
      this.#render();
      await pause(pollIn(Math.max(SEAT_COUNT_POLL_MS, this.auditorium.pollAfterMs)), signal);
    }
  }

  #render() {
    const { words, tag } = this.#language;
    const { auditorium } = this;
    const texts = {
      title: words.changeShowing,
      "search-label": words.search,
      "venue-label": words.venue,
      "day-label": words.date,
      close: words.close,
    };
    for (const [id, text] of Object.entries(texts)) setText($(`picker-${id}`), text);
    const { showings } = auditorium;
    if (this.#searchIndex.showings !== showings || this.#searchIndex.tag !== tag)
      this.#searchIndex = { showings, tag, entries: buildSearchEntries(showings, tag) };
    let { entries } = this.#searchIndex;
    $("picker-filters").hidden = entries.length <= MAX_UNFILTERED_SHOWINGS;
    if (entries.length > MAX_UNFILTERED_SHOWINGS) {
      const matchers = normalizeForSearch($("picker-search").value).split(/\s+/).map(wordMatcher);
      entries = entries.filter(({ text }) => matchers.every((matches) => matches(text)));
      entries = this.#applyMenuFilter("venue", entries, new Intl.Collator(tag, { numeric: true }).compare);
      entries = this.#applyMenuFilter("day", entries, () => 0);
    }
    const listed = entries.map(({ showing }) => showing);
    this.#listedShowings = listed.map(({ showing }) => showing);
    setText($("picker-none"), listed.length === 0 ? words.noShowings : null);
    const isOverByIndex = listed.map((showing) => auditorium.isOver(showing));
    renderIfChanged($("picker-times"), [tag, listed, isOverByIndex, auditorium.showing], () =>
      listed.map((showing, index) => {
        const choose = () => {
          this.dialog.close();
          auditorium.look(showing.showing);
        };
        const choice = button("showing", "", choose, {
          value: showing.showing,
          disabled: isOverByIndex[index],
          "aria-current": String(showing.showing === auditorium.showing),
        });
        const state = isOverByIndex[index] && (showing.cancelled ? words.calledOff : words.saleEnded);
        choice.append(
          element(
            "b",
            {},
            [formatHours(tag, showing), state].filter(Boolean).join(" · "),
            " ",
            element("span", { class: "seats-left" }),
          ),
          element("span", { textContent: dayOf(tag, showing) }),
          element("span", { textContent: [titleInLanguage(tag, showing), showing.venue].filter(Boolean).join(" · ") }),
        );
        return element("li", {}, choice);
      }),
    );
    // Update the counts in place, so that a button is not replaced while the visitor is tapping it.
    $("picker-times")
      .querySelectorAll(".seats-left")
      .forEach((count, index) => {
        const left = isOverByIndex[index] ? undefined : this.#seatsLeft.get(listed[index].showing);
        setText(count, left === undefined ? null : left > 0 ? words.left(number(tag, left)) : words.soldOut);
      });
  }

  /**
   * Fills the venue or day menu with the values in `entries`, and returns the entries that match the selected value.
   * @param {"venue" | "day"} name
   * @param {Entry[]} entries
   * @param {(a: string, b: string) => number} order
   */
  #applyMenuFilter(name, entries, order) {
    const values = [...new Set(entries.map((entry) => entry[name]))].sort(order);
    const chosen = values.includes(this.#filters[name]) ? this.#filters[name] : values[0];
    const menu = $(`picker-${name}`);
    renderIfChanged(menu, values, () => values.map((value) => element("option", { value, textContent: value || "–" })));
    if (menu.value !== chosen) menu.value = chosen;
    /** @type {HTMLElement} */ (menu.parentElement).hidden = !values.some(Boolean);
    return entries.filter((entry) => entry[name] === chosen);
  }
}
