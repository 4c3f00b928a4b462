// The checkout flow from hold to booking: payment, extension, release, cancellation and expiry.

import { HoldSchedule } from "./hold-schedule.js";
import { Holds } from "./holds.js";
import { Purchase } from "./purchase.js";
import { purchaseMessages } from "./purchase-messages.js";
import { seatsInNotice } from "./purchase-news.js";
import { cancellationMoney, findLateRefund } from "./refunds.js";
import { TicketPoll } from "./ticket-poll.js";
import { newest } from "../shared/as-of.js";
import { Problem } from "../shared/session.js";
import { clearFragment, redirectWithPass, ticketCode } from "../shared/onward.js";
import { sentences } from "../shared/words.js";

/** The largest expected error in the page's estimate of the server's time. */
const MAX_CLOCK_SKEW_MS = 60_000;
/** A booking that was read this shortly before the visit ended is not read again for that. */
const JUST_READ_MS = 5_000;

export class Checkout {
  busy = false;
  /** Whether the visit has ended, and its holds are being read. */
  isSettling = false;
  #schedule;
  /** The holds whose booking the visitor has been told of. */
  #announced = new WeakSet();
  #hasFoundAll = false;
  #lackedNewCode = false;

  /** `page` is the seat window's controller, which renders the state and announces messages. */
  constructor(session, page) {
    Object.assign(this, { session, page });
    this.holds = new Holds(session, page.onTrouble);
    this.#schedule = new HoldSchedule(session, this.holds, page.auditorium);
    this.ticketPoll = new TicketPoll(page.visit, this.#schedule);
  }

  get #messages() {
    return purchaseMessages[this.page.tag];
  }

  /** Whether tickets that this device has only a code for are still to be loaded. */
  get isFinding() {
    return !this.#hasFoundAll && Boolean(ticketCode() || this.session.recall("codes")?.length);
  }

  /** The title and text of the question before a visitor leaves who would release seats. */
  get leaveQuestion() {
    const { tag, booked, auditorium } = this.page;
    const messages = purchaseMessages[tag];
    if (booked.length === 0) return [messages.leaveSure, messages.leaveText];

    const released = this.holds.live.filter(({ payBy }) => !payBy);
    const seats = released.map((holdRecord) => new Purchase(this.page, holdRecord, auditorium).names);
    return [messages.leaveBookedSure, messages.leaveBooked(seats.join("; "))];
  }

  /** What the screen says instead of the time limit while sales are paused after a restore, which keeps extending it. */
  get pauseScreen() {
    const { salesPausedTitle: headline, salesPaused: text } = this.#messages;
    return this.page.status.sales_paused && { headline, text, figure: null, label: null, deadline: null };
  }

  /** Runs `action` unless another one is in progress. A refusal is shown as a notice, unless `onRefused` handles it. */
  async doing(action, onRefused = () => false) {
    if (this.busy) return;
    this.busy = true;
    this.page.notice(null);
    this.page.update();
    let refused = null;
    try {
      await action();
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      refused = problem;
    } finally {
      this.busy = false;
    }
    if (refused && !(await onRefused(refused))) await this.#showRefusal(refused);
    this.page.showAll();
    this.page.update();
  }

  #refusalText(problem) {
    const { words, tag } = this.page;
    const texts = {
      "sale-over": () => words.saleOver,
      "too-many-seats": () => words.enough(problem.document.max_seats),
      "refund-due": () => this.#messages.refund,
      "too-late-to-hold": () => this.#messages.tooLate,
      "visitors-first": () => this.#messages.setAsideRefused,
      "sales-paused": () => this.#messages.salesPausedRefused,
      "too-many-choices": () => this.#messages.tooOften,
      "no-more-extensions": () => this.#messages.noMoreTime,
      "hold-over": () => this.#messages.over,
      "already-in": () => this.#messages.alreadyIn,
      "exchange-unfinished": () => this.#messages.exchangeUnfinished,
      "payment-under-way": () => this.#messages.paymentUnderWay,
    };
    const text = problem.document.field?.startsWith("ticket_types") ? words.typeGone : texts[problem.kind]?.();
    return text ?? `${this.#messages.refused} ${tag === "en" ? problem.message : ""}`.trim();
  }

  async #showRefusal(problem) {
    this.page.notice(() => this.#refusalText(problem));
    if (["gone", "not-inside", "wrong-state"].includes(problem.kind)) await this.page.onTicket(problem.document.as_of);
    await Promise.all(this.holds.live.map((holdRecord) => this.look(holdRecord)));
  }

  /** Creates a hold. `request` is `{showing, seats}` or `{showing, best}`. */
  async take(request) {
    const holdRecord = await this.holds.take(request);
    this.holds.forgetLost();
    this.page.onHeld(holdRecord);
    const { names, kindNotes } = new Purchase(this.page, holdRecord, this.page.auditorium);
    this.page.say([this.page.words.heldNow(names), ...kindNotes].join(" "), holdRecord);
  }

  changeType(holdRecord, seat, type) {
    return this.doing(() => this.holds.changeType(holdRecord, seat, type));
  }

  confirm(holdRecord) {
    return this.doing(async () => {
      const endsVisit = this.#endsVisit(holdRecord);
      await this.holds.confirm(holdRecord);
      await this.#handleBookedHold(holdRecord, endsVisit);
    });
  }

  async cancel(holdRecord) {
    const { tag, status } = this.page;
    const { cancelSure, cancelText, cancelStay, cancelGo } = purchaseMessages[tag];
    const sale = { places: holdRecord.places, paysInShop: status.rules.payment === "merchant" };
    const text = sentences([cancelText, cancellationMoney(tag, holdRecord, sale)]);
    if (!(await this.page.sure(cancelSure, text, cancelStay, cancelGo))) return;

    await this.doing(async () => {
      const wasDue = Boolean(holdRecord.booking.due);
      await this.holds.cancel(holdRecord);
      // Staff may have taken the payment since the booking was last read, and only the view says so.
      await Promise.all([wasDue && this.look(holdRecord), this.page.onTicket(holdRecord.asOf)]);
    });
  }

  #loadDoorCode(holdRecord) {
    this.holds.showAtDoor(holdRecord).then(
      () => this.page.update(),
      () => {},
    );
  }

  #endsVisit(holdRecord) {
    const isOfThisVisit = holdRecord.secret === this.session.secret && !this.holds.lost;
    return isOfThisVisit && this.#schedule.endsVisit(holdRecord, this.page.status);
  }

  async #handleBookedHold(holdRecord, endsVisit) {
    if (this.#announced.has(holdRecord)) return;
    this.#announced.add(holdRecord);
    // Nobody has removed a queue ticket whose visit ends with its booking, so `Removal` need not read its history.
    if (endsVisit) this.session.remember("removal", { ticket: this.session.ticket, reason: null });

    this.page.wallet.chosen = holdRecord.booking.booking;
    this.#loadDoorCode(holdRecord);
    if (!this.page.visit.place.isOver) await this.page.onTicket(holdRecord.booking.as_of ?? holdRecord.asOf);
    this.page.update();
    const bookedNow = (words) => words.bookedNow(seatsInNotice(this.page, holdRecord));
    // A payment can arrive while the visitor looks at another hold.
    if (this.page.showsHold) this.page.notice(bookedNow);
    else this.page.say(bookedNow(this.page.words));
    document.getElementById(`booking-${holdRecord.booking.booking}`)?.focus();
  }

  /** Loads the ticket in the page's address, and those that the member booked on other devices. */
  async findAll() {
    const code = ticketCode();
    await Promise.all([code && this.find(code), this.findMemberTickets()]);
    this.#hasFoundAll = true;
    this.page.update();
  }

  /** Takes a member's own ticket out of the address, where the Back button would show it to the next person. */
  hideOwnLink() {
    if (this.session.wasSignedIn && this.holds.linked) clearFragment();
  }

  async findMemberTickets(isSkipped) {
    await this.holds.member.review(isSkipped);
    const { lacksNewCode } = this.holds.member;
    if (lacksNewCode !== this.#lackedNewCode) this.page.notice(lacksNewCode ? () => this.#messages.codeReplaced : null);
    this.#lackedNewCode = lacksNewCode;
    for (const { showing } of this.holds.member.all) this.loadHall(showing);
    this.page.update();
  }

  /** A hold or ticket is complete without the drawing of its hall, so a failure is ignored. */
  loadHall(showing) {
    this.page.auditorium.hallOf(showing).then(
      () => this.page.update(),
      () => {},
    );
  }

  /** Loads and shows the ticket whose code came in a shared link. */
  async find(code) {
    try {
      await this.holds.find(code);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.page.notice(() =>
        problem.kind === "code-replaced" ? this.#messages.codeReplaced : this.#messages.codeUnknown,
      );
    }
    this.page.update();
  }

  extend(holdRecord) {
    return this.doing(() => this.holds.extend(holdRecord));
  }

  async release(holdRecord) {
    const { words, tag } = this.page;
    const warning = holdRecord.payBy
      ? `${purchaseMessages[tag].cancelText} ${words.payingLate}`
      : this.page.holdDeadline.isNear && this.#messages.releaseLate;
    if (warning && !(await this.page.sure(words.release, warning, words.stay, words.release))) return;

    return this.doing(async () => {
      const asOf = await this.holds.release(holdRecord);
      this.holds.forgetLost();
      await this.page.auditorium.refresh(asOf);
      this.page.notice(({ released }) => released);
      document.getElementById("headline").focus();
    });
  }

  /** Reloads a hold from the server, and notifies the visitor if it has ended or been booked. */
  async look(holdRecord) {
    const previousState = holdRecord.state;
    const hadBooking = Boolean(holdRecord.booking);
    const endsVisit = this.#endsVisit(holdRecord);
    try {
      await this.holds.look(holdRecord);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.passing) return this.page.update();
    }
    // A hold that the visitor released on this page has already been removed from `holds.all`.
    if (["expired", "released"].includes(holdRecord.state) && this.holds.all.includes(holdRecord))
      await this.#handleEndedHold(holdRecord, previousState);
    if (previousState === "expired" && holdRecord.booking) this.page.notice(null);
    if (previousState !== "unknown" && !hadBooking && holdRecord.booking)
      await this.#handleBookedHold(holdRecord, endsVisit);
    else if (holdRecord.booking) this.#loadDoorCode(holdRecord);
    // The hold is booked, but the views cannot return the booking. Reload the queue ticket: the visit may be over.
    else if (previousState !== "booked" && holdRecord.state === "booked") await this.page.onTicket(holdRecord.asOf);
    this.page.showAll();
    this.page.update();
  }

  async #handleEndedHold(holdRecord, previousState) {
    if (previousState !== holdRecord.state && !holdRecord.refund) this.#reportEnd(holdRecord, previousState);

    // Without this, the page would show the hold for as long as the history takes.
    this.page.update();
    const refund = await findLateRefund(this.session, holdRecord);
    if (holdRecord.state === "booked") return;

    if (refund) {
      this.holds.noteRefund(holdRecord, refund);
      this.page.notice(null);
    }
    this.#schedule.forgetIfFinal(holdRecord, this.page.status);
  }

  #reportEnd(holdRecord, previousState) {
    const sinceExpiryMs = this.session.now() - Date.parse(holdRecord.expiresAt);
    const mayBePaid = Boolean(holdRecord.paymentId || holdRecord.payBy);
    // Cancelling a showing expires its holds ahead of time.
    const isCutShort =
      sinceExpiryMs < -MAX_CLOCK_SKEW_MS || this.page.auditorium.showingOf(holdRecord.showing)?.cancelled;
    if (holdRecord.state === "released" || isCutShort) this.holds.rememberLost(holdRecord);
    else if (previousState === "live" || holdRecord.wasPaying)
      this.page.notice((words) =>
        sentences([words.expired(seatsInNotice(this.page, holdRecord)), mayBePaid && words.payingLate]),
      );
  }

  /** Takes over what another tab has held, booked or released. */
  async followOtherTab(asOf) {
    const known = new Set(this.holds.all);
    this.holds.adopt(asOf);
    await Promise.all([this.review(this.page.wallet.isPast), this.page.onTicket(asOf)]);
    if (this.holds.live.some((holdRecord) => !known.has(holdRecord))) this.page.onHeldElsewhere();
    for (const { showing } of [...this.holds.live, ...this.holds.booked]) this.loadHall(showing);
    this.page.showAll();
    this.page.update();
  }

  /** Reloads all holds and bookings that are not skipped, to pick up changes made by staff or the shop. */
  review(isSkipped = () => false) {
    return Promise.all([
      ...this.#schedule
        .startReview(this.busy)
        .filter((holdRecord) => !isSkipped(holdRecord))
        .map((holdRecord) => this.look(holdRecord)),
      this.findMemberTickets(isSkipped),
      ...this.holds.found
        .filter(({ booking }) => booking.state !== "cancelled")
        .map(({ code }) => this.find(code.code)),
    ]);
  }

  /** Finds out what has become of the holds of a visit that has just ended. */
  async settle() {
    const { live } = this.holds;
    // The queue ticket's view can be ahead of the hold's.
    for (const holdRecord of live) holdRecord.asOf = newest(holdRecord.asOf, this.page.visit.place.ticket?.as_of);

    this.isSettling = live.length > 0;
    await this.review(({ booking, checkedAt }) => booking && Date.now() - checkedAt < JUST_READ_MS);
    this.isSettling = false;
    this.page.update();
  }

  /** Runs periodically: polls for expiry and for payments at the merchant's site. */
  tick(isInside) {
    const { status, visit, wallet } = this.page;
    const isPolled = ({ state }) => isInside && state === "live";
    if (this.#schedule.isReviewDue(status)) this.review((record) => isPolled(record) || wallet.isPast(record));
    void this.ticketPoll.run();
    if (this.busy) return;

    const due = this.#schedule.startPoll(status, isInside ? visit.place.ticket : null, this.ticketPoll.isActive);
    for (const holdRecord of due) void this.look(holdRecord);
  }

  /** Starts the payment, which locks the hold's seats, and redirects to the organiser's site. */
  pay(holdRecord, paymentUrl) {
    return this.doing(async () => {
      await this.holds.startPayment(holdRecord);
      const { pass } = await this.session.enter(this.page.onTrouble);
      redirectWithPass(paymentUrl(), pass);
    });
  }

  /** Starts the payment, and copies the hold's id and a new pass to the clipboard. The pass is never displayed. */
  async copy(holdRecord) {
    // Starting the payment renders the panel again, so the button must be looked up afterwards.
    const report = (text) => {
      this.page.update();
      const button = document.querySelector(`[name="copy-${holdRecord.hold}"]`);
      if (!button) return;
      button.closest("details").open = true;
      button.textContent = text;
      button.focus();
    };
    try {
      await this.holds.startPayment(holdRecord);
      const { pass } = await this.session.enter(this.page.onTrouble);
      await navigator.clipboard.writeText(
        JSON.stringify({ opening: this.session.opening, hold: holdRecord.hold, pass }),
      );
      report(this.#messages.copied);
    } catch (problem) {
      report(this.#messages.notCopied);
      if (problem instanceof Problem) await this.#showRefusal(problem);
    }
  }
}
