// @ts-check
// What the waiting room adds in a sale at several venues: the state of the visitor's cinema, and waiting for it.

import { CallNews } from "./call-news.js";
import { PartyDialog } from "./party-dialog.js";
import { roomMessages } from "./room-messages.js";
import { findVenue, shownVenueOf } from "./venue-name.js";
import { VenueProgramme } from "./venue-programme.js";
import { VenueSeats } from "./venue-seats.js";
import { WaitFollower } from "./wait-follower.js";
import { hasRoom, loadProspects, warningFor } from "./wait-outlook.js";
import { callScene, partyFact, stopQuestion, waitScene } from "./wait-scenes.js";
import { element, fill as renderIfChanged } from "../seats/element.js";
import { beginning as formatStart } from "../seats/showings.js";
import { chooseVenue } from "../shared/chosen-venue.js";
import { organiserUrl } from "../shared/onward.js";
import { Problem } from "../shared/session.js";
import { showingName, shownVenue } from "../shared/showing-name.js";
import { latestWait } from "../shared/stored-wait.js";
import { clock, number, sentences } from "../shared/words.js";

/**
 * @typedef {object} Page
 * @property {import("../waiting-room/visit.js").Visit} visit
 * @property {import("../seats/auditorium.js").Auditorium} auditorium
 * @property {import("../seats/programme-view.js").ProgrammeView} programme
 * @property {() => void} onChange
 * @property {(seats: number) => void} onCall The page has selected the showing in which `seats` are set aside.
 *
 * @typedef {import("./venue-chooser.js").Venue} Venue
 * @typedef {import("../waiting-room/visit.js").OnRetry} OnRetry
 * @typedef {import("../shared/stored-wait.js").Wait} Wait
 * @typedef {import("./party-dialog.js").Party} Party
 * @typedef {(title: string, text: string, stay: string, go: string) => Promise<boolean>} Confirm
 */

/** The scenes of a visitor who still has to find seats, while they are on sale. */
const SCENES_WITH_SEATS = ["open", "waiting", "queued", "estimated", "paused", "sold-out", "turn", "inside"];
const MAX_NAMED_VENUES = 5;
const DEFAULT_PARTY_SIZE = 2;
const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class VenueRoom {
  #page;
  #seats;
  #programme;
  #follower;
  #callNews;
  #partyDialog = new PartyDialog();
  #news = element("div", { id: "venue-news", class: "message", role: "status", hidden: true });
  #tag = "en";
  /** @type {string | undefined} */
  #ticketState;
  /** The cinema whose alternatives have been shown. The visitor can then go back to its halls. */
  #knownSoldOut = "";
  /** The showing of the call that the page has led the visitor to. @type {string | undefined} */
  #calledShowing;
  /** The cinema that the visitor has asked in vain to wait for, until their next turn. */
  #refusedVenue = "";

  /** @param {Page} page */
  constructor(page) {
    this.#page = page;
    this.#seats = new VenueSeats(page);
    this.#programme = new VenueProgramme(page, this.#seats);
    this.#follower = new WaitFollower(page.visit, page.onChange);
    this.#callNews = new CallNews(page.visit, page.onChange);

    page.programme.venues = this.#programme;
    this.#follower.listen();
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
    this.#follower.follow();
    this.#callNews.follow();

    const state = visit.place.ticket?.state;
    if (state !== this.#ticketState) this.#onTicketState(state);
    this.#followCall();
    if (visit.place.awaited) return;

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

  /** @param {string | undefined} state */
  #onTicketState(state) {
    const { auditorium, visit } = this.#page;
    const hasLostTurn = visit.place.isWaitingForVenue && ["admitted", "inside"].includes(this.#ticketState ?? "");
    this.#ticketState = state;
    // The question was about a turn or a place that the visitor no longer has.
    this.#partyDialog.close();

    // A waiting page's counts can be a minute old.
    if (state === "admitted" || hasLostTurn) this.#seats.reload();
    if (state !== "admitted") return;
    this.#refusedVenue = "";
    if (!visit.feed.live) void auditorium.refresh(visit.place.ticket.as_of);
  }

  /** Selects the showing of a call, once. A showing that has just been added can be missing from the list. */
  #followCall() {
    const { auditorium, programme, visit, onCall } = this.#page;
    const wait = visit.place.awaited;
    if (!wait?.call) this.#calledShowing = undefined;
    if (!wait?.call || wait.call.showing === this.#calledShowing || !auditorium.showingOf(wait.call.showing)) return;

    const { showing, seats } = wait.call;
    this.#calledShowing = showing;
    // The wait may have begun on another device.
    chooseVenue(wait.venue);
    if (wait.wheelchair) visit.session.remember("wheelchair", true);
    // Selecting a showing renders the page, which is rendering now.
    queueMicrotask(() => {
      programme.startOver();
      auditorium.pick(showing);
      onCall(seats);
    });
  }

  /** Adds to the page's scene, and renders the news about the visitor's cinema.
   * @param {any} shown @param {string} tag @param {any} pageWords */
  render(shown, tag, pageWords) {
    this.#tag = tag;
    this.#programme.tag = tag;
    const wait = this.#page.visit.place.awaited;
    const isWaiting = shown.name === "venue-wait";
    const call = ["turn", "inside"].includes(shown.name) ? wait?.call : undefined;

    if (wait && isWaiting) this.#showWait(shown, wait, pageWords);
    else if (wait && call) this.#showCall(shown, { ...call, venue: this.#nameOf(wait.venue) }, pageWords);
    else if (SCENES_WITH_SEATS.includes(shown.name)) this.#showVenue(shown, pageWords);
    else if (wait && shown.name === "closed") shown.text = roomMessages[tag].endedText(this.#nameOf(wait.venue));
    if (shown.waits || shown.name === "spent") shown.access = this.#setback(shown.name) ?? shown.access;

    if (wait && call && shown.name === "inside") return this.#renderCallNews(wait, call);
    // A cinema whose showings are all cancelled is no longer one of the sale's.
    const venue = wait && isWaiting ? (this.#seats.find(wait.venue) ?? this.#unlisted(wait.venue)) : this.venue;
    const isAboutSeats = isWaiting || (SCENES_WITH_SEATS.includes(shown.name) && !call);
    this.#renderNews(isAboutSeats && document.body.dataset.view !== "mine" ? venue : undefined, shown);
  }

  /**
   * Asks for the party, and then waits for the cinema on the screen.
   * @param {any} words The language's messages.
   * @param {{maxSeats: number, asked?: number}} sizes `asked` is how many seats the visitor has last asked for.
   * @param {(start: (onRetry: OnRetry) => Promise<void>) => void} run
   */
  async askToWait({ page: pageWords, seats: seatWords }, { maxSeats, asked }, run) {
    const { session } = this.#page.visit;
    const words = roomMessages[this.#tag];
    const { venue } = this;
    if (!venue) return;

    const wasSoldOut = this.#isSoldOut(venue);
    const texts = {
      title: this.#ticketState === "waiting" ? words.waitFor(shownVenue(venue)) : pageWords.declineSure,
      text: words.waitText,
      count: seatWords.bestCount,
      wheelchair: seatWords.wheelchair,
      go: words.waitFor(shownVenue(venue)),
      stay: words.notNow,
    };
    const suggested = {
      seats: asked ?? latestWait(session)?.seats ?? session.recall("wish")?.count ?? DEFAULT_PARTY_SIZE,
      wheelchair: this.#seats.wheelchair,
    };

    /** @type {import("./wait-outlook.js").Prospect[] | null} */
    let prospects = null;
    void loadProspects(this.#page, venue.venue).then((loaded) => {
      prospects = loaded;
      this.#partyDialog.refresh();
    });
    const party = await this.#partyDialog.ask(texts, suggested, maxSeats, (chosen) => {
      const warning = prospects || !wasSoldOut ? warningFor(prospects, chosen) : null;
      return warning && words[warning];
    });
    if (!party) return;

    chooseVenue(venue.venue);
    session.remember("wheelchair", party.wheelchair);
    run(async (onRetry) => {
      // Nobody is called for seats that were free when their wait began, so the visitor keeps the turn for them.
      const hasTurn = this.#ticketState !== "waiting";
      if (hasTurn && (await this.#hasNewRoom(venue, party, wasSoldOut, prospects))) return;
      await this.#startWait(venue, party, onRetry);
    });
  }

  /** Whether seats for the party have come back while the visitor read the question.
   * @param {Venue} venue @param {Party} party @param {boolean} wasSoldOut
   * @param {import("./wait-outlook.js").Prospect[] | null} before */
  async #hasNewRoom(venue, party, wasSoldOut, before) {
    if (wasSoldOut) {
      await this.#seats.load();
      return (this.#seats.counter()?.(venue) ?? 0) >= party.seats;
    }

    const now = before && (await loadProspects(this.#page, venue.venue));
    const [had, has] = [before, now].map((showings) => showings?.filter((it) => hasRoom(it, party)).length ?? 0);
    return has > had;
  }

  /** @param {Venue} venue @param {Party} party @param {OnRetry} onRetry */
  async #startWait(venue, party, onRetry) {
    const { visit } = this.#page;

    try {
      await visit.decline(onRetry, { venue: venue.venue, ...party });
      this.#refusedVenue = visit.place.awaited ? "" : venue.venue;
    } catch (problem) {
      if (problem instanceof Problem) this.#refusedVenue = venue.venue;
      throw problem;
    }
  }

  /** Asks whether to pass up the seats of a call. @param {Confirm} confirm */
  confirmDecline(confirm) {
    const words = roomMessages[this.#tag];
    return confirm(words.declineSure, words.declineText, words.keepTurn, words.giveUpSeats);
  }

  /** Asks whether to stop waiting. @param {Confirm} confirm */
  confirmStop(confirm) {
    const venue = this.#nameOf(this.#page.visit.place.awaited?.venue ?? "");
    return confirm(...stopQuestion(venue, { tag: this.#tag, isPaused: this.#isPaused }));
  }

  get #isPaused() {
    return this.#page.visit.status.state === "paused";
  }

  /** A wait has the venue's id, so that it outlasts a rename. @param {string} id */
  #nameOf(id) {
    return shownVenueOf(this.#page.auditorium.showings, id);
  }

  /** @param {string} venue @returns {Venue} */
  #unlisted(venue) {
    return { venue, venue_name: this.#nameOf(venue), region: null };
  }

  /** A heading and a text about what has gone wrong with the visitor's wait, if anything.
   * @param {string} scene @returns {[string, string] | undefined} */
  #setback(scene) {
    const words = roomMessages[this.#tag];
    const { awaited } = this.#page.visit.place;
    const { lost } = this.#callNews;
    const withdrawnText = sentences([words.withdrawnText, this.#isPaused && words.pausedText]);

    if (awaited) return lost === "withdrawn" ? [words.withdrawnTitle, withdrawnText] : undefined;
    if (this.#refusedVenue) return [words.notWaitingTitle(this.#nameOf(this.#refusedVenue)), words.notWaitingText];
    if (lost !== "missed") return undefined;
    return [
      words.missedTitle,
      ["turn", "spent"].includes(scene) ? words.missedText : `${words.missedText} ${words.waitAgain}`,
    ];
  }

  /** @param {Venue} venue */
  #isSoldOut(venue) {
    const { auditorium, programme } = this.#page;
    // The seat map is newer than the counts.
    const isOnMap =
      this.#ticketState === "inside" && !programme.isOpen && Boolean(auditorium.hall) && venue === this.venue;
    return this.#seats.counter()?.(venue) === 0 && !(isOnMap && !auditorium.isOff && !auditorium.isSoldOut);
  }

  /** @param {any} shown @param {Venue} [venue] */
  #showSeatsLeft(shown, venue) {
    const seats = venue && this.#seats.counter()?.(venue);
    if (seats) shown.facts.unshift([roomMessages[this.#tag].leftAt(shownVenue(venue)), number(this.#tag, seats)]);
  }

  /** @param {any} shown @param {any} pageWords */
  #showVenue(shown, pageWords) {
    const { venue } = this;
    const { place, status } = this.#page.visit;
    if (!venue) return;

    if (shown.facts.length > 0) this.#showSeatsLeft(shown, venue);

    const hasTurn = shown.name === "turn" || shown.mayDecline;
    // A turn with a wait is a call whose details have not arrived yet.
    if (!status.rules.decline || place.awaited || !(hasTurn || place.hasDeclined)) return;

    const wait = { does: "waitForVenue", text: roomMessages[this.#tag].waitFor(shownVenue(venue)) };
    if (this.#isSoldOut(venue)) {
      shown.second = shown.name === "turn" ? { does: "enter", text: pageWords.enter } : shown.action;
      shown.action = wait;
    } else if (shown.second?.does === "decline" || (shown.name === "sold-out" && place.hasDeclined)) {
      // The seats that are left can be single ones, which are of no use to a party.
      shown.second = wait;
    }
  }

  /** @param {any} pageWords */
  #situation(pageWords) {
    const { session, status } = this.#page.visit;
    return { tag: this.#tag, pageWords, isLastChance: (session.latestDetails?.missed ?? 0) >= status.rules.misses };
  }

  /** @param {any} shown @param {Wait} wait @param {any} pageWords */
  #showWait(shown, wait, pageWords) {
    const { session } = this.#page.visit;
    const situation = {
      ...this.#situation(pageWords),
      isPaused: this.#isPaused,
      isSaved: session.isSaved,
      hasContactForm: organiserUrl("waitlist") !== null,
    };

    Object.assign(shown, waitScene({ ...wait, venue: this.#nameOf(wait.venue) }, situation));
    shown.facts.unshift(partyFact(wait, this.#tag));
    // During a pause, the counts include the seats that are kept for those who wait.
    if (!this.#isPaused) this.#showSeatsLeft(shown, this.#seats.find(wait.venue));
  }

  /** @param {any} shown @param {{venue: string, seats: number}} call @param {any} pageWords */
  #showCall(shown, call, pageWords) {
    const { place, session } = this.#page.visit;
    const scene = callScene(call, this.#situation(pageWords));
    if (shown.name === "inside") return void Object.assign(shown, { second: shown.mayDecline ? scene.second : null });

    // The page shows no deadline while its status, which can be older than the call, says that all is sold out.
    const { enter_by: enterBy } = place.ticket;
    Object.assign(shown, scene, { figure: enterBy ? clock(Date.parse(enterBy) - session.now()) : null });
  }

  /** @param {Wait} wait @param {{showing: string, seats: number}} call */
  #renderCallNews(wait, { showing, seats }) {
    const { auditorium, programme } = this.#page;
    const words = roomMessages[this.#tag];
    const details = auditorium.showingOf(showing);
    const isOnScreen = !programme.isOpen && auditorium.showing === showing;
    const when = details && !isOnScreen && `${formatStart(this.#tag, details)} · ${showingName(this.#tag, details)}`;

    this.#placeNews(true, programme.isOpen);
    this.#fillNews(words.setAside(seats, this.#nameOf(wait.venue)), [when || ""]);
  }

  /** @param {Venue | undefined} venue @param {any} shown */
  #renderNews(venue, { name: scene, action }) {
    const { auditorium, programme, visit } = this.#page;
    const words = roomMessages[this.#tag];
    const isWaiting = scene === "venue-wait";
    const isShown = Boolean(venue && this.#isSoldOut(venue) && !visit.status.sold_out);

    this.#placeNews(isShown, programme.isOpen && !isWaiting);
    if (!venue || !isShown) return;

    const { venues, region } = this.#seats.alternativesTo(venue);
    const count = number(this.#tag, venues.length);
    const soldOut = this.#seats.hasSpaces(venue) ? words.onlySpaces : words.soldOut;
    // Staff may have moved all its showings to another venue.
    const gone = findVenue(auditorium.showings, venue.venue) ? words.cancelled : words.unlisted;
    const title = (this.#seats.find(venue.venue) ? soldOut : gone)(shownVenue(venue));
    const others = venues.length > 0 && (region ? words.othersIn(count, region) : words.others(count));
    const mayWaitLater =
      visit.status.rules.decline && !isWaiting && action?.does !== "waitForVenue" && scene !== "inside";
    const text = [mayWaitLater && words.mayWait, !["open", "inside"].includes(scene) && words.placeCounts, others];
    // While the visitor waits for their cinema, no programme names the others.
    const named = isWaiting ? venues.slice(0, MAX_NAMED_VENUES).map(shownVenue) : [];
    this.#fillNews(title, [text.filter(Boolean).join(" "), named.sort().join(" · ")]);
  }

  /** @param {boolean} isShown @param {boolean} isAboveProgramme */
  #placeNews(isShown, isAboveProgramme) {
    this.#news.hidden = !isShown;
    document.body.classList.toggle("shows-alternatives", isShown && isAboveProgramme);

    const parent = isAboveProgramme ? $("programme") : $("explanation").parentElement;
    if (this.#news.parentElement !== parent) parent?.prepend(this.#news);
  }

  /** @param {string} title @param {string[]} lines */
  #fillNews(title, lines) {
    renderIfChanged(this.#news, [title, lines], () => [
      element("b", {}, title),
      ...lines.filter(Boolean).map((line) => element("p", {}, line)),
    ]);
  }
}
