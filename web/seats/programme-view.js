// @ts-check
// The programme on the visitor's page. It stands in for the hall until the visitor has chosen a showing.

import { fill as renderIfChanged, say as setText } from "./element.js";
import { OtherTime } from "./other-time.js";
import { dayButton, filmCard } from "./programme-cards.js";
import { films, hallsToNameByPlan, programme } from "./programme.js";
import { SeatCounts } from "./seat-counts.js";
import { search } from "../shared/search.js";
import { pause } from "../shared/session.js";
import { number } from "../shared/words.js";

/**
 * @typedef {import("./programme.js").Entry} Entry
 * @typedef {{words: any, tag: string, status: any, isShown: boolean, showsShowing: boolean, view: string}} Page
 */

/** One event with up to this many showings opens on its first, and has no search. */
const FEW_SHOWINGS = 8;
/** How many times are listed at first, and added by each "Show more". */
const PAGE_SIZE = 100;
/** Seats left are requested for whole blocks of this many listed times. Visitors with different screens and scroll
 * positions then share a few URLs, which a proxy can cache. */
const BLOCK_SIZE = 20;
const DEBOUNCE_MS = 200;
/** How soon a showing leaves the programme after its sale has ended. */
const EXPIRY_CHECK_MS = 5_000;
const $ = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));

export class ProgrammeView {
  /** Set in a sale at several venues, once its script has loaded.
   * @type {import("../venues/venue-programme.js").VenueProgramme | null} */
  venues = null;
  /** Called before the programme opens, so that the seat window can put the visitor's own seats aside. */
  onOpen = () => {};
  /** @type {Page} */
  #page = { words: null, tag: "en", status: null, isShown: false, showsShowing: false, view: "" };
  /** Whether the visitor has asked for the programme, although a showing is selected. */
  #isRequested = history.state === "programme";
  /** Whether the visitor has seen a seat map in this visit. Showings that are added later must not take it away. */
  #hasSeenMap = false;
  #day = "";
  /** Whether the listed day stays although it is sold out, because the visitor chose it or has seen seats on it. */
  #keepsDay = false;
  /** The entries of all days that match the visitor's cinema and search. @type {Entry[]} */
  #matches = [];
  #limit = PAGE_SIZE;
  /** Cached, because the page renders every second and may have thousands of showings.
   * @type {{showings?: object[], entries: Entry[], offered: Entry[], filmCount: number, checkedAt: number}} */
  #cache = { entries: [], offered: [], filmCount: 0, checkedAt: 0 };
  /** What the lists were last rendered from. @type {unknown[]} */
  #renderedFrom = [];
  /** @type {string[]} */
  #listedShowings = [];
  /** Whether each listed showing's button is in the viewport. @type {Map<string, boolean>} */
  #isInView = new Map();
  #observer = new IntersectionObserver((changes) => {
    for (const { target, isIntersecting } of changes) {
      const choice = /** @type {HTMLButtonElement} */ (target);
      if (choice.isConnected) this.#isInView.set(choice.value, isIntersecting);
    }
    this.#pollIfUncovered();
  });
  /** The showings of the latest poll; empty while polling is stopped. @type {string[]} */
  #polledShowings = [];
  #counts;
  #otherTime;
  #pollController = new AbortController();

  /**
   * @param {import("./auditorium.js").Auditorium} auditorium
   * @param {() => void} onChange
   * @param {() => void} onPick Called when the visitor has tapped a time.
   */
  constructor(auditorium, onChange, onPick) {
    this.auditorium = auditorium;
    this.onChange = onChange;
    this.onPick = onPick;
    this.#counts = new SeatCounts(auditorium);
    this.#otherTime = new OtherTime(auditorium, { onChange, onPick: (showing) => this.#pickOtherTime(showing) });
    addEventListener("popstate", ({ state }) => {
      if (state === "programme") this.#goBack();
      else if (state === "hall") this.#close();
    });
    document.addEventListener("visibilitychange", () => this.#pollIfUncovered());
    $("showing").addEventListener("click", () => this.#open());
    $("programme-close").addEventListener("click", () => this.#close());
    $("programme-search").addEventListener("input", () => this.#show());
    $("programme-more").addEventListener("click", () => {
      const firstAdded = this.#limit;
      this.#show(this.#day, firstAdded + PAGE_SIZE);
      $("programme-films").querySelectorAll("button")[firstAdded]?.focus();
    });
  }

  /** Whether the visitor must still choose a showing, because the default one is unlikely to be the one they want. */
  get needsChoice() {
    const { auditorium } = this;
    // A cancelled choice stays on the page with its notice. One that is merely past gives way to the programme.
    const isPast = auditorium.isOff && !auditorium.showingOf(auditorium.showing)?.cancelled;
    if (this.#hasSeenMap || (auditorium.isPicked && !isPast)) return false;
    const { offered, filmCount } = this.#current;
    return filmCount > 1 || offered.length > FEW_SHOWINGS;
  }

  get isOpen() {
    return this.needsChoice || (this.#isRequested && this.#current.offered.length > 0);
  }

  /** Shows the programme instead of the selected showing, without moving the focus. */
  request() {
    this.#isRequested = true;
    this.#lookForSeats();
  }

  /** Lets the next counts decide the day, as when the visitor first saw the programme. */
  #lookForSeats() {
    this.#keepsDay = false;
    // The counts on a waiting page can be minutes old.
    this.#polledShowings = [];
    this.#pollIfUncovered();
  }

  /** Prepares for a new visit. */
  startOver() {
    this.#hasSeenMap = false;
    this.#isRequested = false;
  }

  /** @param {Page} page */
  render(page) {
    // A visitor who browsed while waiting and then held seats is done with the programme.
    if (page.view === "mine") this.#isRequested = false;
    if (page.view === "map" && this.auditorium.hall) this.#hasSeenMap = true;
    const hasEntered = page.view === "programme" && this.#page.view === "";
    if (page.view === "mine" && this.#page.view === "programme" && history.state === "programme")
      this.#addHistoryEntry();
    this.#page = page;
    if (hasEntered) this.#lookForSeats();
    $("programme").hidden = !page.isShown;
    document.body.classList.toggle("has-programme", page.isShown);
    if (page.isShown) this.#renderLists();
    else this.#polledShowings = [];
    this.#otherTime.render(page);
  }

  get #current() {
    const { auditorium } = this;
    const cache = this.#cache;
    const isNewList = cache.showings !== auditorium.showings;
    if (!isNewList && Date.now() - cache.checkedAt < EXPIRY_CHECK_MS) return cache;
    const entries = isNewList ? programme(auditorium.showings) : cache.entries;
    const onSale = entries.filter(({ showing }) => !auditorium.isOver(showing));
    const offered = !isNewList && onSale.length === cache.offered.length ? cache.offered : onSale;
    const filmCount = new Set(offered.map(({ film }) => film)).size;
    this.#cache = { showings: auditorium.showings, entries, offered, filmCount, checkedAt: Date.now() };
    return this.#cache;
  }

  /** A visitor who can choose no seats any more has no programme, so Back leads on to the page before it. */
  #goBack() {
    this.#open();
    if (!this.#page.isShown) history.back();
  }

  #open() {
    this.onOpen();
    this.#isRequested = true;
    this.#keepsDay = false;
    const { auditorium } = this;
    this.#day = this.#current.offered.find(({ showing }) => showing.showing === auditorium.showing)?.day ?? this.#day;
    this.onChange();
    $("programme-title").focus();
  }

  /** The hall and the visitor's own seats get one entry in the browser's history, so that Back returns to the programme. */
  #addHistoryEntry() {
    history.replaceState("programme", "");
    history.pushState("hall", "");
  }

  #close() {
    if (history.state !== "hall") this.#addHistoryEntry();
    this.#isRequested = false;
    this.onChange();
    scrollTo(0, 0);
    // The showing's button is hidden until its hall has loaded.
    $("headline").focus();
    $("showing").focus();
  }

  /** @param {string} showing */
  #pick(showing) {
    this.auditorium.pick(showing);
    this.#close();
    if (this.#counts.usable(showing) !== 0) this.onPick();
  }

  /** @param {string} showing */
  #pickOtherTime(showing) {
    this.auditorium.pick(showing);
    $("headline").focus();
    this.onPick();
  }

  #show(day = this.#day, limit = PAGE_SIZE) {
    [this.#day, this.#limit] = [day, limit];
    this.#renderLists();
  }

  /** @param {string} day */
  #chooseDay(day) {
    this.#keepsDay = true;
    this.#show(day);
    // The dates stick to the top, so the list may be scrolled far down.
    const isScrolled =
      $("programme-films").getBoundingClientRect().top < $("programme-days").getBoundingClientRect().top;
    if (isScrolled) $("programme-title").scrollIntoView();
  }

  #renderLists() {
    const { auditorium } = this;
    const { words, tag, status } = this.#page;
    const { offered, filmCount } = this.#current;
    const query = $("programme-search").value;
    const current = auditorium.isPicked ? auditorium.showing : null;
    // Only the opening has a poster, and it cannot stand for one film of several.
    const poster = (filmCount === 1 && status.poster) || null;
    setText($("programme-close"), this.needsChoice ? null : words.close);
    const venues = this.venues?.render(offered, query);
    setText($("programme-title"), venues?.title ?? words.changeShowing);
    const sources = [offered, tag, query, venues?.entries, this.#day, this.#limit, current, poster];
    if (sources.every((source, index) => source === this.#renderedFrom[index])) return;
    if (!this.#renderedFrom.includes(venues?.entries ?? offered)) this.#keepsDay = false;
    this.#renderedFrom = sources;

    const field = $("programme-search");
    field.hidden = offered.length <= FEW_SHOWINGS && !query;
    field.placeholder = words.search;
    field.setAttribute("aria-label", words.search);

    const matches = search(venues?.entries ?? offered, query);
    this.#matches = matches;
    const day = this.#renderDays([...new Set(matches.map((entry) => entry.day))].sort());
    const ofDay = matches.filter((entry) => entry.day === day);
    const listed = films(ofDay, tag, this.#limit, venues?.rankOf);
    setText($("programme-none"), listed.length === 0 ? words.noShowings : null);
    setText($("programme-more"), ofDay.length > this.#limit ? words.showMore : null);
    const onPick = (/** @type {string} */ showing) => this.#pick(showing);
    const unnamedHalls = hallsToNameByPlan(offered);
    renderIfChanged($("programme-films"), [tag, listed, current, poster], () =>
      listed.map((film) => filmCard({ tag, words, opening: status, poster, current, onPick, unnamedHalls }, film)),
    );
    this.#listedShowings = listed.flatMap(({ places }) => places.flat().map(({ showing }) => showing.showing));
    this.#renderSeatCounts();
    this.#observer.disconnect();
    this.#isInView.clear();
    for (const choice of $("programme-films").querySelectorAll("button")) this.#observer.observe(choice);
  }

  /** Returns the day to list: the chosen one if it has showings, otherwise the first. @param {string[]} days */
  #renderDays(days) {
    const { words, tag } = this.#page;
    const row = $("programme-days");
    const listedDay = days.includes(this.#day) ? this.#day : days[0];
    row.setAttribute("aria-label", words.steps.date);
    renderIfChanged(row, [tag, days], () => days.map((day) => dayButton(tag, day, () => this.#chooseDay(day))));
    for (const choice of row.querySelectorAll("button")) {
      choice.setAttribute("aria-pressed", String(choice.value === listedDay));
      if (choice.value !== listedDay) continue;
      const { offsetLeft, offsetWidth } = choice;
      row.scrollLeft = Math.min(Math.max(row.scrollLeft, offsetLeft + 2 * offsetWidth - row.clientWidth), offsetLeft);
    }
    return listedDay;
  }

  /** Updates the counts in place, so that a button is not replaced while the visitor is tapping it. */
  #renderSeatCounts() {
    const { words, tag } = this.#page;
    for (const choice of $("programme-films").querySelectorAll("button")) {
      const left = this.#counts.usable(choice.value);
      const none = this.#counts.hasFreeSeats(choice.value) ? words.kinds.wheelchair : words.soldOut;
      const text = left === undefined ? "" : left > 0 ? words.left(number(tag, left)) : none;
      const count = /** @type {Element} */ (choice.lastElementChild);
      if (count.textContent !== text) count.textContent = text;
      choice.classList.toggle("sold-out", left === 0);
    }
  }

  /** The showings of every block that the visitor can see a part of. */
  get #visibleShowings() {
    const inView = this.#listedShowings.map((showing) => this.#isInView.get(showing));
    if (document.hidden || !this.#page.isShown || !inView.includes(true)) return [];
    const start = Math.floor(inView.indexOf(true) / BLOCK_SIZE);
    const end = Math.floor(inView.lastIndexOf(true) / BLOCK_SIZE) + 1;
    return this.#listedShowings.slice(start * BLOCK_SIZE, end * BLOCK_SIZE);
  }

  /** Restarts polling if a visible showing was not in the latest poll. */
  #pollIfUncovered() {
    const polled = this.#polledShowings;
    if (this.#visibleShowings.every((showing) => polled.includes(showing))) return;
    void this.#pollSeatCounts(polled.length > 0 ? DEBOUNCE_MS : 0);
  }

  /** Polls the seats left until no showing is visible. @param {number} delayMs */
  async #pollSeatCounts(delayMs) {
    this.#pollController.abort();
    this.#pollController = new AbortController();
    const { signal } = this.#pollController;
    await pause(delayMs, signal);
    while (!signal.aborted) {
      this.#polledShowings = this.#visibleShowings;
      if (this.#polledShowings.length === 0) return;
      await this.#counts.load(this.#polledShowings, signal);
      this.#renderSeatCounts();
      await this.#skipSoldOutDays(signal);
      await this.#counts.untilDue(this.#page.view === "programme", signal);
    }
  }

  /** Moves on to the first day that has seats, if the visitor has landed on one without. @param {AbortSignal} signal */
  async #skipSoldOutDays(signal) {
    const left = this.#polledShowings.map((showing) => this.#counts.usable(showing));
    if (left.some(Boolean)) this.#keepsDay = true;
    if (this.#keepsDay || left.includes(undefined) || this.#page.status.sold_out) return;

    const matches = this.#matches;
    const found = await this.#counts.firstWithSeats(
      matches.map(({ showing }) => showing),
      signal,
    );
    const day = matches.find(({ showing }) => showing === found)?.day;
    if (!day || this.#keepsDay || matches !== this.#matches) return;

    this.#keepsDay = true;
    this.#show(day);
  }
}
