// @ts-check
// Choosing a showing by venue, date and time.

import { button, element, fill, say } from "./element.js";
import { dayOf, hours } from "./showings.js";
import { Problem, pause, pollIn } from "../shared/session.js";
import { called, number } from "../shared/words.js";

/** @typedef {import("./showings.js").Showing} Showing */
/** @typedef {{showing: Showing, at: number, venue: string, day: string, text: string}} Entry */

/** So few showings are listed without filters. */
const FEW = 8;
const COUNT_EVERY_MS = 5_000;
const TYPING_MS = 300;
const $ = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const folded = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase();
const venueOf = (/** @type {Showing} */ { region, venue }) => [region, venue].filter(Boolean).join(" · ");

/**
 * The showings by time, with the texts that they are filtered by.
 * @param {Showing[]} showings
 * @param {string} tag
 * @returns {Entry[]}
 */
function entriesOf(showings, tag) {
  return showings.map((showing) => {
    const [venue, day] = [venueOf(showing), dayOf(tag, showing)];
    const text = folded([showing.title, ...Object.values(showing.titles ?? {}), venue, day].join(" "));
    return { showing, at: Date.parse(showing.starts_at), venue, day, text };
  }).sort((a, b) => a.at - b.at);
}

/** A number matches only where one starts, so that "9" does not find the 29th.
 * @param {string} word @returns {(text: string) => boolean} */
function finder(word) {
  if (!/^\d+$/.test(word)) return (text) => text.includes(word);
  const number = new RegExp(`(?<!\\d)0*${word}`);
  return (text) => number.test(text);
}

export class ShowingPicker {
  /** @type {{words: any, tag: string}} */
  #language = { words: null, tag: "en" };
  #wanted = { venue: "", day: "" };
  /** Seats left by showing; empty while they are not known.
   * @type {Map<string, number>} */
  #left = new Map();
  #counting = new AbortController();
  /** Made once per list and language: the picker is drawn every second, and may have thousands.
   * @type {{showings?: Showing[], tag?: string, entries: Entry[]}} */
  #index = { entries: [] };
  /** @type {string[]} */
  #listed = [];
  #typing = 0;

  /** @param {import("./auditorium.js").Auditorium} auditorium */
  constructor(auditorium) {
    this.auditorium = auditorium;
    this.dialog = /** @type {HTMLDialogElement} */ (document.getElementById("picker"));
    $("showing").addEventListener("click", () => this.#open());
    $("picker-search").addEventListener("input", () => this.#narrow());
    for (const name of /** @type {const} */ (["venue", "day"])) {
      $(`picker-${name}`).addEventListener("change", () => {
        this.#wanted[name] = $(`picker-${name}`).value;
        this.#narrow();
      });
    }
  }

  /** @param {{words: any, tag: string}} language */
  render(language) {
    this.#language = language;
    if (this.dialog.open) this.#show();
  }

  #open() {
    const current = this.auditorium.showingOf(this.auditorium.showing);
    if (current) this.#wanted = { venue: venueOf(current), day: dayOf(this.#language.tag, current) };
    $("picker-search").value = "";
    this.#left.clear();
    this.#show();
    this.dialog.showModal();
    void this.#count();
  }

  #narrow() {
    this.#show();
    clearTimeout(this.#typing);
    if (!this.#listed.every((showing) => this.#left.has(showing))) this.#typing = window.setTimeout(() => this.#count(), TYPING_MS);
  }

  /** Only an open picker asks for the counts. */
  async #count() {
    this.#counting.abort();
    this.#counting = new AbortController();
    const { signal } = this.#counting;
    while (this.dialog.open && !signal.aborted) {
      try {
        const left = await this.auditorium.seatsLeft(this.#listed);
        if (signal.aborted) return;
        this.#left = new Map(Object.entries(left));
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        this.#left.clear();
      }
      this.#show();
      await pause(pollIn(Math.max(COUNT_EVERY_MS, this.auditorium.pollAfterMs)), signal);
    }
  }

  #show() {
    const { words, tag } = this.#language;
    const { auditorium } = this;
    const texts = { title: words.changeShowing, "search-label": words.search, "venue-label": words.venue, "day-label": words.date, close: words.close };
    for (const [id, text] of Object.entries(texts)) say($(`picker-${id}`), text);
    const { showings } = auditorium;
    if (this.#index.showings !== showings || this.#index.tag !== tag) this.#index = { showings, tag, entries: entriesOf(showings, tag) };
    let { entries } = this.#index;
    $("picker-filters").hidden = entries.length <= FEW;
    if (entries.length > FEW) {
      const wanted = folded($("picker-search").value).split(/\s+/).map(finder);
      entries = entries.filter(({ text }) => wanted.every((isIn) => isIn(text)));
      entries = this.#filter("venue", entries, new Intl.Collator(tag, { numeric: true }).compare);
      entries = this.#filter("day", entries, () => 0);
    }
    const listed = entries.map(({ showing }) => showing);
    this.#listed = listed.map(({ showing }) => showing);
    say($("picker-none"), listed.length === 0 ? words.noShowings : null);
    const over = listed.map((showing) => auditorium.isOver(showing));
    fill($("picker-times"), [tag, listed, over, auditorium.showing], () => listed.map((showing, nth) => {
      const choose = () => {
        this.dialog.close();
        auditorium.look(showing.showing);
      };
      const choice = button("showing", "", choose, { value: showing.showing, disabled: over[nth], "aria-current": String(showing.showing === auditorium.showing) });
      const state = over[nth] && (showing.cancelled ? words.calledOff : words.saleEnded);
      choice.append(
        element("b", {}, [hours(tag, showing), state].filter(Boolean).join(" · "), " ", element("span", { class: "seats-left" })),
        element("span", { textContent: dayOf(tag, showing) }),
        element("span", { textContent: [called(tag, showing), showing.venue].filter(Boolean).join(" · ") }),
      );
      return element("li", {}, choice);
    }));
    // Changed in place, so that a new count does not replace the button under a finger.
    $("picker-times").querySelectorAll(".seats-left").forEach((count, nth) => {
      const left = over[nth] ? undefined : this.#left.get(listed[nth].showing);
      say(count, left === undefined ? null : left > 0 ? words.left(number(tag, left)) : words.soldOut);
    });
  }

  /**
   * Fills a menu with the values that `entries` have, and keeps those with the chosen one.
   * @param {"venue" | "day"} name
   * @param {Entry[]} entries
   * @param {(a: string, b: string) => number} order
   */
  #filter(name, entries, order) {
    const values = [...new Set(entries.map((entry) => entry[name]))].sort(order);
    const chosen = values.includes(this.#wanted[name]) ? this.#wanted[name] : values[0];
    const menu = $(`picker-${name}`);
    fill(menu, values, () => values.map((value) => element("option", { value, textContent: value || "–" })));
    if (menu.value !== chosen) menu.value = chosen;
    /** @type {HTMLElement} */ (menu.parentElement).hidden = !values.some(Boolean);
    return entries.filter((entry) => entry[name] === chosen);
  }
}
