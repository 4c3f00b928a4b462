// From seats that are held to seats that are booked: paying, more time, giving back,
// cancelling, and what time brings by itself.

import { Holds } from "./holds.js";
import { Purchase } from "./purchase.js";
import { Problem } from "../shared/session.js";
import { goOn } from "../shared/onward.js";
import { clock } from "../shared/words.js";

/** A hold's end is told once, so long before. */
const LAST_MS = 60_000;
/** A payment at the merchant's is asked for at most so often. */
const PAYMENT_EVERY_MS = 5_000;
/** Bookings and slow payments change seldom, and many pages stay open with one. */
const REVIEW_EVERY_MS = 30_000;
/** How far the page's idea of the server's time may be off. */
const CLOCKS_DIFFER_MS = 60_000;

export class Checkout {
  busy = false;
  #asked = 0;
  #reviewed = Date.now();
  #warned = new Set();

  /** `page` is the seat window: it is told what to show, and says. */
  constructor(session, page) {
    Object.assign(this, { session, page });
    this.holds = new Holds(session, page.onTrouble);
  }

  #names(kept) { return new Purchase(this.page, kept, this.page.auditorium).names; }

  /** One thing at a time; what is refused is told where it happened. */
  async doing(act, onRefused = () => false) {
    if (this.busy) return;
    this.busy = true;
    this.page.notice(null);
    this.page.update();
    let refused = null;
    try {
      await act();
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      refused = problem;
    } finally {
      this.busy = false;
    }
    if (refused && !(await onRefused(refused))) await this.#refused(refused);
    this.page.showAll();
    this.page.update();
  }

  async #refused(problem) {
    const { words, tag } = this.page;
    const texts = {
      "sale-over": () => words.saleOver,
      "too-many-seats": () => words.enough(problem.document.max_seats),
      "no-such-choice": () => words.bestNone,
      "refund-due": () => words.refund,
      "too-late-to-hold": () => words.tooLate,
      "too-many-choices": () => words.tooOften,
      "no-more-extensions": () => words.noMoreTime,
      "hold-over": () => words.over,
      "already-in": () => words.alreadyIn,
      "payment-under-way": () => words.paymentUnderWay,
    };
    const text = problem.document.field?.startsWith("ticket_types") ? words.typeGone : texts[problem.kind]?.();
    this.page.notice(text ?? `${words.refused} ${tag === "en" ? problem.message : ""}`.trim());
    if (["gone", "not-inside", "wrong-state"].includes(problem.kind)) await this.page.onTicket(problem.document.as_of);
    // On a phone, the ticket's buttons are far below the notice.
    document.getElementById("seat-notice").scrollIntoView({ block: "nearest" });
    await Promise.all(this.holds.live.map((kept) => this.look(kept)));
  }

  /** Holds what is asked for: `{showing, seats}` or `{showing, best}`. */
  async take(what) {
    const kept = await this.holds.take(what);
    this.#warned.delete(kept.hold);
    this.holds.forgetLost();
    this.page.onHeld(kept);
    this.page.say(this.page.words.heldNow(this.#names(kept)));
  }

  changeType(kept, seat, type) { return this.doing(() => this.holds.changeType(kept, seat, type)); }

  confirm(kept) {
    return this.doing(async () => {
      await this.holds.confirm(kept);
      await this.#booked(kept);
    });
  }

  async cancel(kept) {
    const { words, status } = this.page;
    const text = status.rules.payment === "merchant" ? `${words.cancelText} ${words.cancelMoney}` : words.cancelText;
    if (!await this.page.sure(words.cancelSure, text, words.cancelStay, words.cancelGo)) return;
    await this.doing(async () => {
      await this.holds.cancel(kept);
      await this.page.onTicket(kept.asOf);
    });
  }

  #showAtDoor(kept) {
    this.holds.showAtDoor(kept).then(() => this.page.update(), () => {});
  }

  async #booked(kept) {
    this.#showAtDoor(kept);
    await this.page.onTicket(kept.booking.as_of ?? kept.asOf);
    this.page.update();
    this.page.say(this.page.words.bookedNow(this.#names(kept)));
    document.getElementById(`booking-${kept.booking.booking}`)?.focus();
  }

  /** Hands a ticket on to another device: by what the phone offers, or as a link. */
  async send({ code: { code } }) {
    const { words } = this.page;
    const url = `${location.origin}${location.pathname}#ticket=${code}`;
    try {
      if (navigator.share && matchMedia("(pointer: coarse)").matches) return await navigator.share({ url });
      await navigator.clipboard.writeText(url);
      this.page.notice(words.sent);
    } catch (fault) {
      // Who thought better of it is told nothing.
      if (fault.name !== "AbortError") this.page.notice(words.notCopied);
    }
  }

  /** Shows a ticket that was sent to this device. */
  async find(code) {
    try {
      await this.holds.find(code);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.page.notice(problem.kind === "code-replaced" ? this.page.words.codeReplaced : this.page.words.codeUnknown);
    }
    this.page.update();
  }

  extend(kept) { return this.doing(() => this.holds.extend(kept)); }

  async release(kept) {
    const { words } = this.page;
    if (kept.payBy && !await this.page.sure(words.release, `${words.cancelText} ${words.payingLate}`, words.stay, words.release)) return;
    return this.doing(async () => {
      const asOf = await this.holds.release(kept);
      this.holds.forgetLost();
      await this.page.auditorium.refresh(asOf);
      this.page.notice(this.page.words.released);
      document.getElementById("headline").focus();
    });
  }

  /** Finds out what has become of a hold, and tells it. */
  async look(kept) {
    const before = kept.state;
    const hadBooking = Boolean(kept.booking);
    try {
      await this.holds.look(kept);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.passing) return;
    }
    // A hold that the visitor released on this page is forgotten already.
    if (["expired", "released"].includes(kept.state) && this.holds.all.includes(kept)) this.#ended(kept, before);
    if (before === "expired" && kept.booking) {
      this.page.notice(null);
      this.holds.forgetLost();
    }
    if (before !== "unknown" && !hadBooking && kept.booking) await this.#booked(kept);
    else if (kept.booking) this.#showAtDoor(kept);
    this.page.showAll();
    this.page.update();
  }

  #ended(kept, before) {
    const overMs = this.session.now() - Date.parse(kept.expiresAt);
    // A payment may still arrive and book the seats.
    if (kept.state === "released" || !kept.wasPaying || overMs > this.page.status.rules.late_payment_grace_s * 1_000) this.holds.forget(kept);
    if (before === kept.state) return;
    // Cancelling a showing expires its holds ahead of time.
    const isCutShort = overMs < -CLOCKS_DIFFER_MS || this.page.auditorium.showingOf(kept.showing)?.cancelled;
    if (kept.state === "released" || isCutShort) this.holds.rememberLost(kept);
    else if (before === "live" || kept.wasPaying) this.page.notice(this.page.words.expired(this.#names(kept)));
  }

  /** Finds out what staff or the shop have done to the holds and tickets. */
  review() {
    this.#reviewed = Date.now();
    const isOpen = ({ booking }) => booking?.state !== "cancelled";
    // A hold that is being taken has no state yet.
    const own = this.holds.all.filter((kept) => isOpen(kept) && !(this.busy && kept.state === "unknown"));
    return Promise.all([...own.map((kept) => this.look(kept)), ...this.holds.found.filter(isOpen).map(({ code }) => this.find(code.code))]);
  }

  /** What time brings: a hold's last minute, its end, a payment elsewhere. */
  tick(isInside) {
    if (!document.hidden && Date.now() - this.#reviewed > Math.max(REVIEW_EVERY_MS, this.page.status.poll_after_ms)) this.review();
    if (!isInside) return;
    const now = this.session.now();
    for (const kept of this.holds.live) {
      const left = Date.parse(kept.expiresAt) - now;
      if (left < LAST_MS && left > 0 && !this.#warned.has(kept.hold)) {
        this.#warned.add(kept.hold);
        this.page.say(this.page.words.lastMinute(clock(left)));
      }
    }
    const due = this.holds.live.filter((kept) => this.page.status.rules.payment === "merchant" || Date.parse(kept.expiresAt) < now);
    if (due.length > 0 && Date.now() - this.#asked > PAYMENT_EVERY_MS && !this.busy) {
      this.#asked = Date.now();
      due.forEach((kept) => this.look(kept));
    }
  }

  /** To the organiser's site: from now on the seats stay as they are. */
  pay(kept, address) {
    return this.doing(async () => {
      await this.holds.startPayment(kept);
      const { pass } = await this.session.enter(this.page.onTrouble);
      goOn(address(), pass);
    });
  }

  /** Puts a hold and a fresh pass where they can be pasted; neither is shown. */
  async copy(kept) {
    const { words } = this.page;
    // The panel is made anew when the payment begins.
    const report = (text) => {
      this.page.update();
      const button = document.querySelector(`[name="copy-${kept.hold}"]`);
      if (!button) return;
      button.closest("details").open = true;
      button.textContent = text;
      button.focus();
    };
    try {
      await this.holds.startPayment(kept);
      const { pass } = await this.session.enter(this.page.onTrouble);
      await navigator.clipboard.writeText(JSON.stringify({ opening: this.session.opening, hold: kept.hold, pass }));
      report(words.copied);
    } catch (problem) {
      report(words.notCopied);
      if (problem instanceof Problem) await this.#refused(problem);
    }
  }
}
