// @ts-check
// Choosing a showing by venue, date and time.

import { button, element, fill, say } from "./element.js";
import { dayOf, hours } from "./showings.js";
import { Problem, pause, pollIn } from "../shared/session.js";
import { called, number } from "../shared/words.js";

/** @typedef {import("./showings.js").Showing} Showing */

/** So few showings are listed without filters. */
const FEW = 8;
const COUNT_EVERY_MS = 5_000;
const $ = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const folded = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase();
const venueOf = (/** @type {Showing} */ { region, venue }) => [region, venue].filter(Boolean).join(" · ");

/**
 * The showings that have every word of `search` in their title, venue, region or date.
 * @param {Showing[]} showings
 * @param {string} search
 * @param {string} tag
 */
function matching(showings, search, tag) {
  const wanted = folded(search).split(/\s+/);
  return showings.filter((showing) => {
    const text = folded([showing.title, ...Object.values(showing.titles ?? {}), venueOf(showing), dayOf(tag, showing)].join(" "));
    return wanted.every((word) => text.includes(word));
  });
}

export class ShowingPicker {
  /** @type {{words: any, tag: string}} */
  #language = { words: null, tag: "en" };
  #wanted = { venue: "", day: "" };
  /** Seats left by showing; empty while they are not known.
   * @type {Map<string, number>} */
  #left = new Map();
  #counting = new AbortController();

  /** @param {import("./auditorium.js").Auditorium} auditorium */
  constructor(auditorium) {
    this.auditorium = auditorium;
    this.dialog = /** @type {HTMLDialogElement} */ (document.getElementById("picker"));
    $("showing").addEventListener("click", () => this.#open());
    $("picker-search").addEventListener("input", () => this.#show());
    for (const name of /** @type {const} */ (["venue", "day"])) {
      $(`picker-${name}`).addEventListener("change", () => {
        this.#wanted[name] = $(`picker-${name}`).value;
        this.#show();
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

  /** Only an open picker asks for the counts. */
  async #count() {
    this.#counting.abort();
    this.#counting = new AbortController();
    const { signal } = this.#counting;
    while (this.dialog.open && !signal.aborted) {
      try {
        this.#left = new Map(Object.entries(await this.auditorium.seatsLeft()));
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
    let listed = [...auditorium.showings].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
    $("picker-filters").hidden = listed.length <= FEW;
    if (listed.length > FEW) {
      listed = matching(listed, $("picker-search").value, tag);
      listed = this.#filter("venue", listed, venueOf, new Intl.Collator(tag).compare);
      listed = this.#filter("day", listed, (showing) => dayOf(tag, showing), () => 0);
    }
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
   * Fills a menu with the values that `showings` have, and keeps those with the chosen one.
   * @param {"venue" | "day"} name
   * @param {Showing[]} showings
   * @param {(showing: Showing) => string} valueOf
   * @param {(a: string, b: string) => number} order
   */
  #filter(name, showings, valueOf, order) {
    const own = showings.map(valueOf);
    const values = [...new Set(own)].sort(order);
    const chosen = values.includes(this.#wanted[name]) ? this.#wanted[name] : values[0];
    const menu = $(`picker-${name}`);
    fill(menu, values, () => values.map((value) => element("option", { value, textContent: value || "–" })));
    if (menu.value !== chosen) menu.value = chosen;
    /** @type {HTMLElement} */ (menu.parentElement).hidden = !values.some(Boolean);
    return showings.filter((_, nth) => own[nth] === chosen);
  }
}
