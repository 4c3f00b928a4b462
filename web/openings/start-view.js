// @ts-check
// Lays out the start page. It builds on the elements of the HTML, which can be an older release's during a rolling release.

import { OnsaleView, hasQueue } from "./onsale-view.js";
import { openingRow } from "./opening-list.js";
import { startMessages } from "./start-messages.js";
import { ticketRow, withCurrentVenueName } from "./ticket-list.js";
import { button, element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { signOut } from "../shared/member.js";
import { organiser } from "../shared/organiser.js";
import { number } from "../shared/words.js";

/**
 * @typedef {import("./start-messages.js").Language} Language
 * @typedef {{onsales: import("../shared/timetable.js").Onsale[], total: number}} Onsales
 *
 * @typedef {object} Listing
 * @property {"loading" | "ready" | "failed"} state
 * @property {Onsales} onsales
 * @property {import("../shared/listing.js").Listed[] | null} plainList Set if it stands in for the timetable.
 */

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

export class StartView {
  #showtimes;
  #showtimesView;
  #choice;
  #places;
  #list = $("list");
  #paper = /** @type {HTMLElement} */ (this.#list.parentElement);
  #onsaleView = new OnsaleView($("title"));
  #facts = element("dl", { id: "facts" });
  #signInNotice = element("p", { id: "sign-in-notice", class: "message", role: "status", hidden: true });
  #linkNotice = element("p", { id: "link-notice", class: "message", role: "status", hidden: true });
  #signOutButton = button("sign-out", "", signOut, { class: "link", hidden: true });

  /** @param {import("./showtimes.js").Showtimes} showtimes @param {import("./showtimes-view.js").ShowtimesView} showtimesView
   * @param {import("./venue-choice.js").VenueChoice} choice @param {import("./place-loader.js").PlaceLoader} places */
  constructor(showtimes, showtimesView, choice, places) {
    this.#showtimes = showtimes;
    this.#showtimesView = showtimesView;
    this.#choice = choice;
    this.#places = places;

    document.body.classList.add("start");
    this.#paper.className = "paper";
    this.#paper.before(this.#onsaleView.area);
    this.#paper.prepend(
      this.#signInNotice,
      element("header", {}, $("list-title"), showtimesView.switcher),
      this.#linkNotice,
      choice.area,
      showtimesView.area,
      this.#facts,
    );
    this.#paper.append(this.#signOutButton);
  }

  /** @param {Language} language @param {import("../seats/saved-tickets.js").SavedTicket[]} tickets
   * @param {{notice: string | null, isSignedIn: boolean}} signIn */
  renderOwn(language, tickets, { notice, isSignedIn }) {
    const { list: words, page } = language.messages;

    $("mine").hidden = tickets.length === 0;
    document.body.classList.toggle("has-tickets", tickets.length > 0);
    const named = tickets.map((ticket) => withCurrentVenueName(ticket, this.#choice.venues));
    renderIfChanged($("tickets"), [language.tag, named], () => named.map((ticket) => ticketRow(language, ticket)));
    setText($("mine-title"), words.mine);
    setText($("mine-note"), words.mineNote);

    setText(this.#signInNotice, notice);
    setText(this.#signOutButton, isSignedIn ? page.signOut : null);
  }

  /** @param {Language} language @param {Listing} listing @param {number} now */
  render(language, listing, now) {
    const { tag, messages } = language;
    const words = startMessages[tag];
    const { state, plainList } = listing;
    const lead = plainList ? undefined : listing.onsales.onsales[0];
    const isSingle = this.#isSingleEvent(listing);
    const hasTimes = !plainList && !isSingle;

    document.title = [words.showtimes, organiser].filter(Boolean).join(" · ");
    document.body.dataset.layout = isSingle ? "single" : lead ? "onsale" : "plain";
    this.renderTop(language, listing, now);

    setText($("list-title"), plainList || isSingle ? messages.list.current : words.showtimes);
    $("list-title").classList.toggle(
      "unseen",
      isSingle || (hasTimes && !lead && !organiser && Boolean($("mine").hidden)),
    );
    this.#choice.render(tag, !isSingle && !(hasTimes && this.#showtimes.isByFilm));
    this.#showtimesView.switcher.hidden = !hasTimes || !this.#choice.isOffered;
    this.#showtimesView.area.hidden = !hasTimes || state === "failed";
    const mustQueue = Boolean(lead && hasQueue(lead.status)) && this.#places.openings.length === 0;
    this.#showtimesView.render(language, { now, lead: lead?.status.opening, mustQueue });
    this.#renderFacts(language, isSingle ? lead?.status : undefined);

    const missing = state === "ready" && !plainList && this.#missingChoice;
    setText(this.#linkNotice, missing ? words.missing[missing] : null);
    setText($("none"), this.#notice(language, listing, isSingle));
    setText($("retry"), state === "failed" ? messages.list.retry : null);
  }

  /** Renders what changes every second. @param {Language} language @param {Listing} listing @param {number} now */
  renderTop(language, listing, now) {
    const { onsales, plainList } = listing;
    const hasLead = !plainList && onsales.onsales.length > 0;
    const parent = hasLead ? this.#onsaleView.area : this.#paper;
    if (this.#list.parentElement !== parent) parent.insertBefore(this.#list, hasLead ? null : this.#signOutButton);

    if (hasLead) {
      const { venue: home, venues } = this.#choice;
      const onlyShowing = this.#isSingleEvent(listing) ? this.#showtimes.result?.showings[0] : undefined;
      const context = {
        now,
        home,
        venues: venues.map(({ venue }) => venue),
        onlyShowing,
        places: this.#places.openings,
        waitIn: (/** @type {string} */ opening) => this.#places.waitIn(opening),
      };
      return this.#onsaleView.render(this.#list, language, onsales, context);
    }

    this.#onsaleView.renderHeading(organiser || startMessages[language.tag].showtimes);
    renderIfChanged(
      this.#list,
      [language.tag, plainList],
      () => plainList?.map((it) => openingRow(language, it)) ?? [],
    );
  }

  /** What the page's address asks for in vain, if anything. */
  get #missingChoice() {
    const { isByFilm, isLoading, missing } = this.#showtimes;
    if (isLoading) return undefined;

    return this.#choice.isLinkUnknown && !isByFilm ? "venue" : missing;
  }

  /** Whether the onsales are all there is: they have no showing, or there is one with one showing. @param {Listing} listing */
  #isSingleEvent({ state, onsales, plainList }) {
    const { result } = this.#showtimes;
    if (state !== "ready" || plainList || !result || this.#choice.isOffered || onsales.total === 0) return false;

    const [first] = result.showings;
    const isOnly = result.days.length === 1 && result.showings.length === 1 && onsales.total === 1;
    return result.days.length === 0 || (isOnly && first.opening === onsales.onsales[0]?.status.opening);
  }

  /** @param {Language} language @param {any} [status] */
  #renderFacts({ tag }, status) {
    const words = startMessages[tag];
    const seats = this.#showtimes.result?.showings[0]?.available;
    // Once the sale is open, the seats left are above the lights.
    const facts = [
      ...(seats && status?.state === "scheduled" ? [[words.seatsLeft, number(tag, seats)]] : []),
      ...(seats && status ? [[words.perPerson, words.upTo(number(tag, status.rules.max_seats))]] : []),
    ];

    this.#facts.hidden = facts.length === 0;
    renderIfChanged(this.#facts, facts, () =>
      facts.map(([name, value]) => element("div", {}, element("dt", {}, name), element("dd", {}, value))),
    );
  }

  /** @param {Language} language @param {Listing} listing @param {boolean} isSingle */
  #notice({ tag, messages }, { state, plainList }, isSingle) {
    const words = startMessages[tag];
    if (state !== "ready") return state === "loading" ? messages.page.loading : messages.list.failed;
    if (plainList) return plainList.length === 0 ? words.nothing : null;

    const { result, isByFilm, isLoading, missing } = this.#showtimes;
    if (isSingle || isLoading || result?.showings.length || (!result && (!isByFilm || missing))) return null;
    return result && this.#choice.isOffered ? words.noTimes : words.nothing;
  }
}
