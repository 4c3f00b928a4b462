// @ts-check
// What the waiting room adds in a sale at several venues: the state of the visitor's cinema, and waiting for it.

import { ADMISSION_DELAY_MS, isNewcomerFaster, noteReturn, swapPlace } from "./new-place.js";
import { roomMessages } from "./room-messages.js";
import { findVenue, nameKey, shownVenueOf } from "./venue-name.js";
import { VenueProgramme } from "./venue-programme.js";
import { VenueSeats } from "./venue-seats.js";
import { VenueWatcher, seatsFor } from "./venue-watcher.js";
import { returningScene, watchingScene } from "./wait-scenes.js";
import { element, fill as renderIfChanged } from "../seats/element.js";
import { chooseVenue } from "../shared/chosen-venue.js";
import { Problem } from "../shared/session.js";
import { shownVenue } from "../shared/showing-name.js";
import { number } from "../shared/words.js";

/**
 * @typedef {object} Page
 * @property {import("../waiting-room/visit.js").Visit} visit
 * @property {import("../seats/auditorium.js").Auditorium} auditorium
 * @property {import("../seats/programme-view.js").ProgrammeView} programme
 * @property {() => void} onChange
 * @property {(secret: string) => Promise<void>} onNewPlace
 *
 * @typedef {import("./venue-chooser.js").Venue} Venue
 * @typedef {import("../waiting-room/visit.js").OnRetry} OnRetry
 */

/** The scenes of a visitor who still has to find seats, while they are on sale. */
const SCENES_WITH_SEATS = ["open", "waiting", "queued", "estimated", "paused", "sold-out", "turn", "inside"];
const MAX_NAMED_VENUES = 5;
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** That every cinema is sold out matters more than her return, so the page's own scene stays.
 * @param {import("./venue-watcher.js").Wait} wait @param {string} scene @param {{sold_out: boolean}} status */
const isReturning = ({ phase, hasLostSeats }, scene, status) =>
  (phase === "resumed" || hasLostSeats) && (scene === "away" || (scene === "sold-out" && !status.sold_out));

export class VenueRoom {
  #page;
  #seats;
  #programme;
  #watcher;
  #news = element("div", { id: "venue-news", class: "message", role: "status", hidden: true });
  #tag = "en";
  /** @type {string | undefined} */
  #ticketState;
  #waitState = "";
  /** The cinema whose alternatives have been shown. The visitor can then go back to its halls. */
  #knownSoldOut = "";
  /** Set while a visitor who has stopped watching waits to be admitted.
   * @type {(import("./new-place.js").Return & {isRefused?: boolean}) | null} */
  #returned = null;

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#seats = new VenueSeats(page);
    this.#programme = new VenueProgramme(page, this.#seats);
    this.#watcher = new VenueWatcher(page.visit, page.onChange);

    page.programme.venues = this.#programme;
    this.#watcher.listen();
  }

  get isWide() {
    return this.#seats.isWide;
  }

  /** The cinema that the page is about: that of the hall on the screen, or else the visitor's own. */
  get venue() {
    const { auditorium, programme } = this.#page;
    return programme.isOpen ? this.#programme.home : this.#seats.find(auditorium.showingOf(auditorium.showing)?.venue);
  }

  /** Call it before the page computes its scene. */
  follow() {
    const { auditorium, programme, visit } = this.#page;
    this.#watcher.follow();

    // The watcher has its own counts, and the page must not contradict them with older ones.
    const { phase, hasSeats, hasLostSeats } = visit.place.awaited ?? {};
    const waitState = [phase, hasSeats, hasLostSeats].join();
    if (this.#waitState && this.#waitState !== waitState) this.#seats.reload();
    this.#waitState = waitState;

    // A waiting page's counts can be a minute old.
    const state = visit.place.ticket?.state;
    if (state === "admitted" && this.#ticketState !== state) {
      this.#seats.reload();
      if (!visit.feed.live) void auditorium.refresh(visit.place.ticket.as_of);
      if (visit.place.awaited) programme.request();
    }
    this.#ticketState = state;
    this.#followReturn();

    // A visitor who is inside keeps the seat map that they are looking at, and so does one whose showing is cancelled,
    // because its notice is there. The counts can tell of a cancellation before the list of showings does.
    const { venue } = this;
    const isSoldOut = venue && this.#isSoldOut(venue) && this.#seats.isSelling(venue);
    const keepsShowing = !programme.isOpen && auditorium.isOff;
    if (isSoldOut && !keepsShowing && venue.venue !== this.#knownSoldOut && state !== "inside") {
      this.#knownSoldOut = venue.venue;
      programme.request();
    }
  }

  /** Adds to the page's scene, and renders the news about the visitor's cinema.
   * @param {any} shown @param {string} tag @param {any} pageWords */
  render(shown, tag, pageWords) {
    this.#tag = tag;
    this.#programme.tag = tag;
    const wait = this.#page.visit.place.awaited;

    if (wait && shown.name === "watching") this.#showWatching(shown, wait, pageWords);
    else if (wait && isReturning(wait, shown.name, this.#page.visit.status)) this.#showReturning(shown, wait);
    else if (SCENES_WITH_SEATS.includes(shown.name)) this.#showVenue(shown);

    // A cinema whose showings are all cancelled is no longer one of the sale's.
    const awaited = wait ? (this.#seats.find(wait.venue) ?? { ...this.#withNames(wait), region: null }) : undefined;
    const venue = shown.name === "watching" ? awaited : this.venue;
    const isAboutSeats = ["watching", "returning", ...SCENES_WITH_SEATS].includes(shown.name);
    this.#renderNews(isAboutSeats && document.body.dataset.view !== "mine" ? venue : undefined, shown.name);
  }

  /**
   * Asks whether to give up the turn and wait for the cinema on the screen.
   * @param {(title: string, text: string, stay: string, go: string) => Promise<boolean>} confirm
   * @param {(start: (onRetry: OnRetry) => Promise<void>) => void} run
   */
  async confirmWait(confirm, run) {
    const { auditorium, programme } = this.#page;
    const words = roomMessages[this.#tag];
    const { venue = "" } = this.venue ?? {};
    const showing = programme.isOpen ? undefined : auditorium.showingOf(auditorium.showing);
    const target = { venue, hall: showing?.hall ?? showing?.plan ?? null, wheelchair: this.#seats.wheelchair };
    const wasSoldOut = Boolean(this.venue && this.#isSoldOut(this.venue));

    if (
      !(await confirm(
        words.waitSure,
        `${words.watchingText} ${words.resumeText}`,
        words.keepTurn,
        words.waitFor(shownVenueOf(auditorium.showings, venue)),
      ))
    )
      return;

    // The programme opens at the visitor's cinema when they are called for it.
    chooseVenue(venue);
    run(async (onRetry) => {
      const counts = await this.#watcher.read(venue);

      // Seats that came back while she read the question would not end her wait, so she keeps her turn for them.
      if (wasSoldOut && counts && seatsFor(counts, { ...target, hall: null }) > 0) return void this.#seats.reload();
      await this.#watcher.start(target, counts, onRetry);
    });
  }

  /** Swaps a skipped guest's number for a new place. @param {OnRetry} onRetry */
  async takeNewPlace(onRetry) {
    const { visit, programme, onNewPlace } = this.#page;
    const onJoined = async (/** @type {string} */ secret) => {
      await onNewPlace(secret);
      programme.request();
    };

    try {
      await swapPlace(visit, onJoined, onRetry);
    } catch (problem) {
      if (!this.#returned || !(problem instanceof Problem) || problem.status === 0) throw problem;
      this.#returned.isRefused = true;
    }
  }

  #followReturn() {
    const { visit, onChange } = this.#page;
    const { awaited: wait, ticket, hasDeclined } = visit.place;
    const hasAsked = wait?.phase === "resumed" && !wait.hasSeats && !wait.hasLostSeats;
    if (!ticket) return;

    if (!hasAsked || !hasDeclined || ticket.state !== "waiting") {
      this.#returned = null;
      if (visit.session.recall("returned")) visit.session.forget("returned");
    } else if (!this.#returned) {
      // A reload must not forget who has passed her since.
      this.#returned = visit.session.recall("returned") ?? noteReturn(visit.status, Date.now());
      visit.session.remember("returned", this.#returned);
      setTimeout(() => visit.refreshTicket().then(onChange), ADMISSION_DELAY_MS);
    }
  }

  /** @returns {import("./wait-scenes.js").NewPlace} */
  get #newPlace() {
    const { session, status } = this.#page.visit;
    if (!this.#returned || !isNewcomerFaster(this.#returned, status, Date.now())) return null;

    // A join with a member's claim would only take over the place that they have.
    if (session.person !== null || session.guest) return "member";
    if (status.rules.claim_needed || status.rules.presale) return null;
    return this.#returned.isRefused ? "refused" : "offered";
  }

  /** A wait stores only ids, so that it outlasts a rename. @param {import("./venue-watcher.js").Wait} wait */
  #withNames(wait) {
    const { showings } = this.#page.auditorium;
    const atVenue = showings.filter(({ venue }) => nameKey(venue) === nameKey(wait.venue));
    const inHall = atVenue.find(({ hall, plan }) => nameKey(hall ?? plan) === nameKey(wait.hall));

    return { ...wait, venue_name: atVenue[0]?.venue_name, hall_name: inHall?.hall_name };
  }

  /** @param {Venue} venue */
  #isSoldOut(venue) {
    return this.#seats.counter()?.(venue) === 0;
  }

  /** @param {any} shown @param {Venue} [venue] */
  #showSeatsLeft(shown, venue) {
    const seats = venue && this.#seats.counter()?.(venue);
    if (seats) shown.facts.unshift([roomMessages[this.#tag].leftAt(shownVenue(venue)), number(this.#tag, seats)]);
  }

  /** @param {any} shown */
  #showVenue(shown) {
    const { venue } = this;
    const { status } = this.#page.visit;
    const words = roomMessages[this.#tag];
    if (!venue) return;

    if (shown.facts.length > 0) this.#showSeatsLeft(shown, venue);

    const mayDecline = shown.name === "turn" ? status.rules.decline : shown.mayDecline;
    if (this.isWide && mayDecline && (shown.second?.does === "decline" || (this.#isSoldOut(venue) && !shown.second))) {
      shown.second = { does: "waitForVenue", text: words.waitFor(shownVenue(venue)) };
    }
  }

  /** @param {any} shown @param {import("./venue-watcher.js").Wait} wait @param {any} pageWords */
  #showWatching(shown, wait, pageWords) {
    const { missedTurns, place, status } = this.#page.visit;
    const state = { status, missed: missedTurns.count ?? 0, hasDeclined: place.hasDeclined };

    Object.assign(shown, watchingScene(this.#withNames(wait), state, this.#tag, pageWords));
    this.#showSeatsLeft(shown, this.#seats.find(wait.venue));
  }

  /** @param {any} shown @param {import("./venue-watcher.js").Wait} wait */
  #showReturning(shown, wait) {
    const state = { hasDeclined: this.#page.visit.place.hasDeclined, newPlace: this.#newPlace };

    Object.assign(shown, returningScene(this.#withNames(wait), state, this.#tag));
  }

  /** @param {Venue | undefined} venue @param {string} scene */
  #renderNews(venue, scene) {
    const { auditorium, programme, visit } = this.#page;
    const words = roomMessages[this.#tag];
    const isShown = Boolean(venue && this.#isSoldOut(venue) && !visit.status.sold_out);
    const isAboveProgramme = programme.isOpen && scene !== "watching";

    this.#news.hidden = !isShown;
    document.body.classList.toggle("shows-alternatives", isShown && isAboveProgramme);
    const parent = isAboveProgramme ? $("programme") : $("explanation").parentElement;
    if (this.#news.parentElement !== parent) parent?.prepend(this.#news);
    if (!venue || !isShown) return;

    const { venues, region } = this.#seats.alternativesTo(venue);
    const count = number(this.#tag, venues.length);
    const soldOut = this.#seats.hasSpaces(venue) ? words.onlySpaces : words.soldOut;
    // Staff may have moved all its showings to another venue.
    const gone = findVenue(auditorium.showings, venue.venue) ? words.cancelled : words.unlisted;
    const title = (this.#seats.find(venue.venue) ? soldOut : gone)(shownVenue(venue));
    const others = region ? words.othersIn(count, region) : words.others(count);
    const text = [!["open", "inside"].includes(scene) && words.placeCounts, others].filter(Boolean).join(" ");
    // While the visitor waits for their cinema, no programme names the others.
    const named = scene === "watching" ? venues.slice(0, MAX_NAMED_VENUES).map(shownVenue) : [];
    const names = named.sort().join(" · ");
    renderIfChanged(this.#news, [title, text, names], () => [
      element("b", {}, title),
      ...[text, names].filter(Boolean).map((line) => element("p", {}, line)),
    ]);
  }
}
