// The seat window: what the visitor chooses in the hall that is looked at. It shows
// the map, or what is held and booked already.

import { Allowance } from "./allowance.js";
import { findAlternative } from "./alternatives.js";
import { Best } from "./best.js";
import { Checkout } from "./checkout.js";
import { alternative, isReserved, orphans } from "./choice.js";
import { say } from "./element.js";
import { nearest } from "./hall.js";
import { showHeld } from "./held-panel.js";
import { HoldDeadline } from "./hold-deadline.js";
import { holdScreen } from "./hold-screen.js";
import { showNotice } from "./notice.js";
import { PaymentReturn } from "./payment-return.js";
import { PriceFilter } from "./prices.js";
import { Purchase } from "./purchase.js";
import { PurchaseChanges } from "./purchase-changes.js";
import { purchaseMessages } from "./purchase-messages.js";
import { PurchaseNews } from "./purchase-news.js";
import { seatLabel, stateText } from "./seat-label.js";
import { SeatMap } from "./seat-map.js";
import { seatList, seatName } from "./seat-names.js";
import * as panels from "./seat-panels.js";
import { SectionMap } from "./section-map.js";
import { showTickets } from "./ticket-panel.js";
import { Wallet } from "./wallet.js";
import { isSpace } from "./wheelchair.js";
import { filmTitle } from "../shared/film-title.js";

const $ = (id) => document.getElementById(id);
/** What the map knows a taken seat to be. */
const STATES = ["held", "booked", "blocked"];

export class SeatWindow {
  #chosen = [];
  /** The ticket types that were picked for chosen seats. */
  #types = new Map();
  /** Why seats could not be had: `{wanted, seats, rule?, instead}`. */
  #clash = {};
  /** Whether the seats are being reloaded after a refusal, which has its own alternative. */
  #isRefused = false;
  #begun = false;
  /** Whether the map is shown, and not what is held and booked. */
  #chooses = true;
  /** The id of the hold that the visitor has last taken or looked at. */
  #shownHold = null;
  /** The section of a large hall that is looked at. */
  #section = null;
  #drawn = {};
  #payment = new PaymentReturn();
  #news = new PurchaseNews(this);
  /** Makes the notice from a language's words, so that it follows a change of language. */
  #notice = null;
  /** Whether the notice says that no seats fit the request for the best ones. */
  #isBestRefused = false;
  /** The showing that the notice is about. */
  #noticeOf = null;
  /** The `SavedTickets`, once they are loaded. */
  #saved = null;
  #loadsSaved = false;
  #announcedHold = null;

  /** `onChange` hears that the page shows something else; `sure` asks before what cannot be taken back. */
  constructor({ visit, auditorium, programme, wheelchair, onTrouble, onChange, sure, linkedShowing }) {
    const { session } = visit;
    const changes = new PurchaseChanges(session, auditorium);
    Object.assign(this, { session, visit, auditorium, changes, programme, wheelchair, onTrouble, onChange, sure, linkedShowing });
    this.checkout = new Checkout(session, this);
    this.holdDeadline = new HoldDeadline(session, onChange);
    this.allowance = new Allowance(session, this.#holds, auditorium);
    this.wallet = new Wallet(session, this.#holds, auditorium);
    this.#holds.followOtherTabs((asOf) => this.checkout.followOtherTab(asOf));
    if (session.recall("tickets")?.length || session.guest?.recall("tickets")?.length) this.#loadSaved();
    this.best = new Best((best) => this.takeBest({ ...best, category: this.prices.nameIn(this.auditorium.hall) }), () => this.#dropBestRefusal());
    this.onWheelchair = () => {
      this.update();
      if (wheelchair.isOn && this.#chosen.length === 0) this.map?.reveal?.(wheelchair.spaces);
    };
    this.showSpace = (space) => this.#open(auditorium.hall.isLarge ? auditorium.hall.sectionOf.get(space) : null, space);
    this.mayBePaid = this.#payment.mayBePaid;
    programme.onOpen = () => { if (this.scene === "inside") this.#chooses = true; };
    this.prices = new PriceFilter(() => this.update());
    $("zoom-in").addEventListener("click", () => this.map?.zoom?.nearer());
    $("zoom-out").addEventListener("click", () => this.map?.zoom?.farther());
    $("zoom-whole").addEventListener("click", () => {
      if (!this.#section) return void this.map?.zoom?.all();
      this.#section = null;
      this.update();
    });
  }

  get #holds() { return this.checkout.holds; }
  /** Whether leaving would release seats. */
  get holding() { return this.#holds.live.length > this.#holds.slow.length; }
  get hasHolds() { return this.#holds.all.some(({ state }) => ["live", "unknown"].includes(state)); }
  get hasHeldSeats() { return this.hasHolds || this.#holds.hasHeldSeats; }
  get awaitsPayment() { return this.#holds.slow.length > 0; }
  get hadSlowPayment() { return this.#holds.hadSlowPayment; }
  /** Whether it is not known yet what has become of a payment, or of the holds of a visit that has ended. */
  get isLoading() { return this.#isSettling || this.#holds.all.some(({ wasPaying, state, booking }) => wasPaying && !booking && ["unknown", "booked"].includes(state)); }
  /** The queue ticket can tell of a visit's end before its holds are read. */
  get #isSettling() { return this.visit.place.isOver && (this.checkout.isSettling || (this.scene === "inside" && this.holding)); }
  /** Whether a hold or its booking is still being fetched. */
  get isAsking() { return this.#isSettling || this.#holds.all.some(({ state, booking }) => !booking && ["unknown", "booked"].includes(state)); }
  get isTicketDelayed() { return this.#holds.all.some(({ state, booking, isDelayed }) => isDelayed && !booking && state === "booked"); }
  get booked() { return this.wallet.upcoming; }
  get hasOnlyPastTickets() { return this.wallet.isAllPast && !this.isAsking && !this.awaitsPayment; }
  /** Whether a ticket is shown that was sent here, or that the member booked on another device. */
  get hasFound() { return this.#holds.found.length > 0 || this.wallet.current.some(({ isFound }) => isFound); }
  /** Whether there is no hold, payment or current ticket to tell of. */
  get isEmpty() { return this.wallet.current.length === 0 && !this.isAsking && !this.hadSlowPayment && !this.#holds.all.some(({ wasPaying, booking }) => wasPaying && !booking); }
  /** Whether nothing is left of what was booked. */
  get allCancelled() { return this.wallet.current.length > 0 && this.booked.length === 0; }
  get isAllExchanged() { return this.wallet.isAllExchanged; }
  /** Whose seats the hall shows alone: the current hold, or the next ticket. */
  get own() { return this.#currentHold ?? this.booked[0] ?? null; }
  get #activeHolds() { return this.scene === "inside" ? this.#holds.live : this.#holds.slow; }
  /** The one hold that both the header and the main button are about. After a booking, the ticket comes before the holds
   * that are left over, whose button would look as if the booking had failed. */
  get #currentHold() {
    const hasTicket = this.scene === "inside" && this.booked.length > 0;
    const holds = this.#activeHolds.filter(({ isLeftOver }) => !(isLeftOver && hasTicket));
    const ofShowing = holds.filter(({ showing }) => showing === this.auditorium.showing);
    return this.#activeHolds.find(({ hold }) => hold === this.#shownHold) ?? ofShowing.at(-1) ?? holds.at(-1);
  }
  get showsHold() { return Boolean(this.#currentHold); }

  /** A visitor who gets in line again keeps their tickets, but is done with cancelled bookings. */
  startOver() {
    this.#chooses = true;
    this.wallet.dismissCancelled();
    this.#holds.found = [];
    this.#holds.forgetLost();
  }

  #loadSaved() {
    if (this.#loadsSaved) return;
    this.#loadsSaved = true;
    import("./saved-tickets.js").then(({ SavedTickets }) => {
      this.#saved = new SavedTickets(this.session);
      this.update();
    });
  }

  /** A saved ticket that stands in for one that the server has not confirmed yet. */
  get savedTicket() { return this.#saved?.shown[0] ?? null; }

  /** The film of the next ticket, if there is one. */
  filmIn(tag) {
    const [next] = this.booked;
    if (!next || !this.status) return this.savedTicket?.film;
    return filmTitle(tag, this.auditorium.namedShowing(next.showing), this.status, this.auditorium.showings);
  }

  /** Unlike `render`, this needs nothing from the server. */
  renderSaved(tag, words) { this.#saved?.render({ tag, words }); }

  /** Asks what has become of holds and tickets. */
  review() { if (this.#begun) this.checkout.review(); }

  /** Reloads the queue ticket, which may have changed at `asOf`. */
  onTicket(asOf) { return this.visit.refreshTicket(asOf); }

  /** Called every second. */
  tick() { if (this.#begun) this.checkout.tick(this.scene === "inside"); }

  // --- what is shown ---------------------------------------------------------

  /** Shows what fits the page's scene; called whenever something changes. */
  render(scene, status, tag, words) {
    const hasLeft = this.scene === "inside" && scene !== "inside";
    const isOtherLanguage = this.tag !== tag;
    Object.assign(this, { scene, status, tag, words });
    if (isOtherLanguage) {
      this.say("");
      this.notice(this.#notice);
    }
    this.wallet.rules = status.rules;
    if (hasLeft && this.#begun) this.checkout.settle();
    if (hasLeft && !this.hasHeldSeats) this.notice(null);
    if (!this.#begun && this.auditorium.showings.length > 0) this.#begin();
    const awaitsSeats = this.holding && !this.checkout.ticketPoll.isActive;
    this.auditorium.hurries = scene === "inside" && (this.view.name === "map" || awaitsSeats);
    if (scene !== "inside" || this.auditorium.isOff) this.#forget();
    this.#render();
  }

  /** What the screen says in the seat window, and whether the map is there. */
  get view() {
    if (this.scene === "paying") return { name: "mine", ...this.#holdScreen(this.#currentHold) };
    if (this.scene !== "inside") return { name: "" };
    const isOpen = this.status.state !== "closed" && !this.status.ended && !this.holdDeadline.isOver;
    const chooses = (this.#chooses && isOpen) || !this.own;
    const next = chooses ? this.own && this.words.mySeats : isOpen && this.room > 0 && this.words.chooseMore;
    const second = next ? { second: { does: "turnOver", text: next } } : {};
    const kept = this.#currentHold;
    if (chooses) return { name: this.programme.isOpen ? "programme" : "map", ...second, ...this.checkout.pauseScreen };
    return { name: "mine", ...second, ...(kept ? this.#holdScreen(kept) : { headline: this.filmIn(this.tag) }) };
  }

  #holdScreen(kept) {
    return holdScreen(this, kept, {
      now: this.session.now(), isShowingCancelled: this.auditorium.showingOf(kept.showing)?.cancelled, paysInShop: this.status.rules.payment === "merchant",
      isBeingPaid: this.#payment.isBeingPaid(kept), mayBePaid: this.mayBePaid(kept),
    });
  }

  /** From the map to one's seats, or back. */
  turnOver() {
    this.#chooses = !this.#chooses;
    if (!this.#chooses) this.#shownHold = null;
    this.onChange();
  }

  /** Something is another; also what the page shows around it. */
  update() { this.onChange(); }

  #render() {
    const { words, tag, status, checkout, auditorium } = this;
    const { hall } = auditorium;
    this.#holds.noteCancelledShowings(auditorium);
    const context = { words, tag, status, now: this.session.now(), auditorium, checkout, changesOf: this.#news.changesOf, lastPlaces: (record) => this.changes.lastPlaces(record), isPast: this.wallet.isPast, keepingControls: this.#saved?.keepingControls };
    const holds = this.#activeHolds;
    const announced = this.#announcedHold;
    // Offline, only the clock tells of a hold's end.
    if (announced && (!holds.includes(announced) || Date.parse(announced.expiresAt) <= context.now)) this.say("");
    const current = ["map", "programme"].includes(this.view.name) ? undefined : this.#currentHold;
    if (current && !this.isAsking) this.#shownHold = current.hold;
    const tickets = showTickets(context, this.#holds.booked, this.wallet);
    if (tickets.length > 0) this.#loadSaved();
    this.#saved?.update(status, tickets, (ticket) => this.#holds.isGone(ticket));
    showHeld(context, holds, { current, isBeingPaid: this.#payment.isBeingPaid, onShow: (kept) => this.onHeld(kept) });
    this.#news.render(holds);
    this.wheelchair.render(words);
    const isMap = this.view.name === "map" && !auditorium.isOff;
    $("seat-window").hidden = !isMap;
    $("seat-window").classList.toggle("no-map", !hall);
    $("choosing").hidden = !isMap || !(hall || auditorium.isMapUnavailable) || Boolean(hall && auditorium.free === 0);
    $("legend").hidden = !isMap || !hall;
    if (!isMap) return;
    say($("map-loading"), hall ? null : auditorium.isMapUnavailable ? purchaseMessages[tag].noMap : words.loading);
    this.best.render({ words, hall, most: this.room, busy: checkout.busy });
    panels.limit(this.room === 0 ? words.enough(status.rules.max_seats) : null);
    if (!hall) return panels.bestOnly(this.room);
    this.#draw(hall);
    this.#dropWithdrawnTypes();
    panels.legend({ words, tag, hall });
    const lacksSpace = this.#clash.wanted?.some(isSpace) && this.wheelchair.spaces.length === 0;
    panels.clash({ words, tag, clash: this.#clash, lacksSpace, take: (seats) => this.#takeInstead(seats) });
    const left = orphans(this.#chosen, auditorium.isFree);
    const fitting = left.length > 0 ? alternative(hall, this.#chosen, auditorium.isFree) : null;
    const better = fitting && orphans(fitting, auditorium.isFree).length === 0 ? fitting : null;
    this.map?.suggest?.(this.#clash.instead ?? better ?? []);
    panels.choice({
      words, tag, hall, busy: checkout.busy, chosen: this.#chosen, fareOf: (seat) => this.#fareOf(seat), orphans: left, instead: better, most: this.room,
      asksWheelchair: this.#chosen.some(isReserved),
      remove: (seat) => this.#toggle(seat),
      setType: (seat, type) => {
        this.#types.set(seat, type);
        this.update();
      },
      take: (seats) => this.#takeInstead(seats),
      hold: () => this.#hold({ seats: this.#chosen.map(({ id }) => id), ...this.#ticketTypes }),
    });
    this.prices.render({ words, tag, hall });
  }

  /** Draws the hall, or the section that is looked at, where it is another one; and
   * names it where the language is. */
  #draw(hall) {
    const { words, tag, auditorium: { isFree } } = this;
    const only = this.prices.category;
    const isNew = this.#drawn.hall !== hall || this.#drawn.section !== this.#section;
    if (!isNew && this.#drawn.tag === tag && this.#drawn.only === only && this.#drawn.fares === hall.fares) return;
    if (this.#drawn.hall !== hall) this.#section = null;
    const asSections = hall.isLarge && !this.#section;
    if (isNew) {
      this.map?.end();
      const box = $("map");
      this.map = asSections
        ? new SectionMap(box, hall, (section) => this.#open(section))
        : new SeatMap(box, hall, { section: this.#section, onChoose: (seat) => this.#toggle(seat), onBeyond: (seat) => this.#open(hall.sectionOf.get(seat), seat) });
      if (!asSections) this.map.makeCurrent(nearest(this.map.seats, hall.focus));
      if (!asSections && this.wheelchair.isOn) this.map.reveal(this.wheelchair.spaces);
    }
    this.#drawn = { hall, section: this.#section, tag, only, fares: hall.fares };
    for (const [id, text] of [["zoom-in", words.zoomIn], ["zoom-out", words.zoomOut]]) {
      $(id).hidden = asSections;
      $(id).lastElementChild.textContent = text;
    }
    say($("zoom-whole"), asSections ? null : words.whole);
    $("zoom-whole").classList.toggle("as-icon", !this.#section);
    say($("map-help"), asSections ? words.tapSection : purchaseMessages[tag].mapHelp);
    if (asSections) return this.map.render({ words, tag, only, isFree });
    this.map.name(words, this.auditorium.showingOf(this.auditorium.showing)?.hall_name);
    this.map.dim(only);
    this.showAll();
  }

  /** Looks at a section of a large hall. */
  #open(section, seat = null) {
    this.#section = section;
    this.update();
    this.map.focus(seat ?? nearest(section.seats, this.auditorium.hall.focus));
  }

  #show(seats) {
    if (!this.map?.show) return;
    for (const seat of seats) {
      if (!this.map.has(seat)) continue;
      const state = this.#stateOf(seat);
      this.map.show(seat, state, seatLabel(this, this.#name(seat), seat, state));
    }
  }

  /** Shows all seats that are drawn as they are now. */
  showAll() { if (this.map?.seats) this.#show(this.map.seats); }

  #name(seat) { return seatName(this.words, this.auditorium.hall.manyZones ? seat.row.zone : "", seat); }

  #stateOf(seat) {
    const { showing, isFree, stateOf } = this.auditorium;
    const mine = this.#holds.live.some((kept) => kept.showing === showing && kept.seats.includes(seat.id));
    if (mine) return "mine";
    if (this.#chosen.includes(seat)) return "chosen";
    if (!this.#clash.rule && this.#clash.seats?.includes(seat) && !isFree(seat)) return "lost";
    const state = stateOf(seat);
    return state === "free" && !isFree(seat) ? "blocked" : state ?? "blocked";
  }

  /** How many more seats the visitor may have. */
  get room() { return this.status ? this.allowance.seats(this.status.rules, false) : 0; }

  /** A chosen seat's ticket type and price: the default, unless one that is still sold was picked. */
  #fareOf(seat) {
    const offers = this.auditorium.hall.offers(seat);
    return offers.find(({ type }) => type === this.#types.get(seat)) ?? offers[0] ?? { price: seat.price };
  }

  /** Such a seat falls back to the default type, usually at a higher price. */
  #dropWithdrawnTypes() {
    for (const seat of this.#chosen) {
      const picked = this.#types.get(seat);
      if (!picked || picked === this.#fareOf(seat).type) continue;
      this.#types.delete(seat);
      this.notice((words) => words.typeGone);
    }
  }

  get #ticketTypes() {
    const types = this.#chosen.map((seat) => [seat.id, this.#fareOf(seat).type]).filter(([, type]) => type);
    return types.length > 0 ? { ticket_types: Object.fromEntries(types) } : {};
  }

  /** With `holdRecord`, the text stays only for as long as that hold lasts. */
  say(text, holdRecord = null) {
    $("seat-live").textContent = text;
    this.#announcedHold = holdRecord;
  }

  notice(textIn) {
    if (textIn !== this.#notice) this.#isBestRefused = false;
    this.#notice = textIn;
    showNotice($("seat-notice"), textIn?.(this.words));
  }

  // --- the hall --------------------------------------------------------------

  async #begin() {
    this.#begun = true;
    const failure = this.#payment.take(this.#holds);
    this.notice(failure && (() => failure(purchaseMessages[this.tag])));
    await this.checkout.findAll();
    await Promise.all(this.#holds.all.map((kept) => this.checkout.look(kept)));
    this.checkout.hideOwnLink();
    if (this.#holds.live.length > 0) {
      // A link to another showing must not lead to the button that books this one.
      const linked = this.#holds.live.findLast(({ showing }) => showing === this.linkedShowing);
      this.#chooses = Boolean(this.linkedShowing) && !linked;
      if (linked) this.#holds.resume(linked);
      this.update();
      // A screen reader has only been told to choose seats so far.
      const held = this.#currentHold ?? this.#holds.live.at(-1);
      if (!this.#news.announced) this.say(this.words.heldNow(new Purchase(this, held, this.auditorium).names), held);
    }
    for (const kept of [...this.#holds.live, ...this.#holds.booked]) this.checkout.loadHall(kept.showing);
  }

  /** Nothing is chosen any more: another showing is looked at, or none. */
  #forget() {
    this.map?.end();
    Object.assign(this, { map: undefined });
    [this.#chosen, this.#clash, this.#drawn, this.#section] = [[], {}, {}, null];
    this.#types.clear();
  }

  /** Another showing is looked at. */
  onShowing() {
    const { showing } = this.auditorium;
    this.#forget();
    if (showing && this.#noticeOf && showing !== this.#noticeOf) this.notice(null);
    this.#noticeOf = showing ?? this.#noticeOf;
  }

  /** Some seats of the hall have changed. */
  onSeats(changed) {
    if (this.scene !== "inside") return;
    const { isFree, hall, showing } = this.auditorium;
    if (changed.some(isFree)) this.#dropBestRefusal();
    const gone = this.#chosen.filter((seat) => !isFree(seat));
    // Somebody took seats that were only chosen.
    if (gone.length > 0 && !this.checkout.busy && !this.#isRefused) this.#clashes(this.#chosen, gone);
    const { instead } = this.#clash;
    if (instead && !instead.every(isFree)) findAlternative(this.#clash, instead, this);
    if (this.map?.show) this.#show(changed);
    else this.map?.render({ words: this.words, tag: this.tag, only: this.prices.category, isFree, changed: new Set(changed.map((seat) => hall.sectionOf.get(seat))) });
    if (this.checkout.busy) return;
    const ids = new Set(changed.map(({ id }) => id));
    const mine = this.#holds.live.filter((kept) => kept.showing === showing && kept.seats.some((seat) => ids.has(seat)));
    mine.filter(({ seats }) => hall.seatsOf(seats).some((seat) => this.auditorium.stateOf(seat) !== "held")).forEach((kept) => this.checkout.look(kept));
  }

  // --- choosing --------------------------------------------------------------

  #toggle(seat) {
    if (this.checkout.busy) return;
    const { words } = this;
    const state = this.#stateOf(seat);
    this.notice(null);
    this.#holds.forgetLost();
    if (state === "chosen") {
      this.#chosen = this.#chosen.filter((other) => other !== seat);
      this.say(words.removedNow(this.#name(seat), this.#chosen.length));
    } else if (state === "blocked") {
      this.notice(({ notFree }) => notFree(this.#name(seat), stateText(this, seat, state)));
    } else if (state !== "free") {
      this.say(words.notFree(this.#name(seat), words.states[state]));
    } else if (this.#chosen.length >= this.room) {
      this.notice(({ enough }) => enough(this.status.rules.max_seats));
    } else {
      this.#chosen = [...this.#chosen, seat];
      this.say(words.chosenNow(this.#name(seat), this.#chosen.length));
    }
    this.#forgetClash();
    this.#show([seat]);
    this.update();
    if (this.#chosen.length === 0 && !document.activeElement?.closest("#map")) $("headline").focus();
  }

  #takeInstead(seats) {
    const before = this.#chosen;
    this.#chosen = seats;
    // The party is the same, so its ticket types move with it.
    const moved = [...new Set([...before, ...(this.#clash.rule ? [] : this.#clash.seats ?? [])])];
    this.#types = new Map(seats.map((seat, nth) => [seat, this.#types.get(moved[nth])]));
    this.#forgetClash();
    const section = this.auditorium.hall.sectionOf.get(seats[0]);
    if (this.#section && this.#section !== section) this.#open(section, seats[0]);
    this.#show([...before, ...seats]);
    this.map.reveal(seats);
    this.update();
    this.say(this.words.chosenNow(seatList(this.tag, seats), seats.length));
    $("hold").focus();
  }

  #forgetClash() {
    const { seats = [] } = this.#clash;
    this.#clash = {};
    this.#show(seats);
  }

  /** Shows why `wanted` could not be had, at the seats that are the reason,
   * and what could be had instead. */
  async #clashes(wanted, seats, { rule, instead } = {}) {
    if (!rule) this.#chosen = this.#chosen.filter((seat) => !seats.includes(seat));
    this.#clash = { wanted, rule, seats, instead };
    this.#show([...wanted, ...seats]);
    // Somebody who chose a space probably needs one, even if they have not said so yet.
    const losesSpace = !rule && wanted.some(isSpace) && !instead?.some(isSpace);
    if (!instead || losesSpace) await findAlternative(this.#clash, wanted, this);
    this.update();
    this.map?.reveal?.([...(this.#clash.instead ?? []), ...seats]);
    $("conflict").scrollIntoView({ block: "nearest" });
    // The choice's controls are gone with its last seat.
    if (document.activeElement === document.body || document.activeElement.closest("[hidden]")) $("conflict").querySelector("button")?.focus();
  }

  /** Has the service choose, and hold, the best seats together. */
  takeBest({ category, ...best }) {
    this.best.adopt(best.count);
    return this.#hold({ best: { ...best, ...(category ? { category } : {}) } });
  }

  #showBestRefusal(problem) {
    const { lacksSpace } = this.wheelchair;
    if (!this.best.refused(problem, this.words)) this.notice((words) => (lacksSpace ? words.noSpace : purchaseMessages[this.tag].bestNone));
    this.#isBestRefused = true;
    return true;
  }

  /** The refusal says nothing about another count, or about seats that have come back since. */
  #dropBestRefusal() {
    if (this.#isBestRefused) this.notice(null);
    this.#isBestRefused = false;
  }

  /** A hold is there: it is what matters now. */
  onHeld(kept) {
    const { hold } = kept;
    this.#holds.resume(kept);
    this.#chosen = [];
    this.#types.clear();
    this.#forgetClash();
    this.#chooses = false;
    this.#shownHold = hold;
    this.update();
    $(`held-${hold}`)?.focus();
  }

  /** Another tab has taken a hold. Seats that are being chosen here stay in sight. */
  onHeldElsewhere() { if (this.#chosen.length === 0) this.#chooses = false; }

  #hold(what) {
    const { auditorium } = this;
    const wanted = this.#chosen;
    return this.checkout.doing(() => this.checkout.take({ showing: auditorium.showing, ...what, ...this.wheelchair.request }), async (problem) => {
      if (problem.kind === "no-such-choice") return this.#showBestRefusal(problem);
      const { document } = problem;
      if (wanted.length === 0 || !["seats-taken", "place-rule"].includes(problem.kind)) return false;
      this.#isRefused = true;
      await auditorium.refresh(document.as_of);
      this.#isRefused = false;
      const { hall } = auditorium;
      // The service's own alternative, where it had time to look for one.
      const instead = document.alternative ? hall.seatsOf(document.alternative) : undefined;
      if (problem.kind === "place-rule") {
        const kept = document.seats.filter(({ rule }) => rule === document.rule);
        await this.#clashes(wanted, hall.seatsOf(kept.map(({ seat }) => seat)), { rule: document.rule, instead });
      } else {
        auditorium.correct(document.seats.filter(({ why }) => STATES.includes(why)));
        await this.#clashes(wanted, hall.seatsOf(document.seats.map(({ seat }) => seat)), { instead });
      }
      $("conflict").querySelector("button")?.focus();
      return true;
    });
  }
}
