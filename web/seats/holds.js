// The visitor's holds and bookings in one opening. Their ids are made here and
// kept on this device before they are sent, so that an answer that was lost,
// or a reload, loses nothing: the same request again has no second effect.

import { withNewShowing } from "./exchange.js";
import { MemberTickets } from "./member-tickets.js";
import { isOlder, newest } from "../shared/as-of.js";
import { uuid } from "../shared/digest.js";
import { Problem, payloadOf } from "../shared/session.js";
import { StoredList } from "../shared/stored-list.js";
import { storeWait } from "../shared/stored-wait.js";

/** A view that shows a hold as live for so long after its deadline has probably stalled. */
const OVERDUE_MS = 10_000;

/** What a door code is made of: with other seats or another reference, there is another code. */
const contentOf = ({ reference, seats }) => JSON.stringify([reference, seats]);

export class Holds {
  /** `{hold, secret, body, state, showing, seats, places, expiresAt, payBy, asOf, booking}`;
   * `booking` is the document, once there is one. `secret` is that of the queue ticket
   * that took the hold, since the visitor may get in line again with another. */
  all = [];
  /** How often the visitor may still make a hold last longer, whichever it is. */
  extensionsLeft = 0;
  /** Tickets that were sent to this device: not its visitor's to change. */
  found = [];
  /** The last hold that ended ahead of time or whose late payment is refunded, as `{showing, places, wasPaying, refund}`, until the visitor moves on. */
  lost;
  #replacedLink = null;
  /** For each hold, the read that is under way, and the one that follows it. */
  #looks = new Map();
  /** For each booking, the request for its door code that is under way. */
  #codeRequests = new Map();
  #stored;

  constructor(session, onTrouble) {
    Object.assign(this, { session, onTrouble });
    this.#stored = new StoredList(session, "holds", ({ hold }) => hold);
    this.all = this.#stored.items.map((kept) => ({ ...kept, state: "unknown", seats: [], places: [] }));
    this.member = new MemberTickets(session, this);
    this.lost = session.recall("lost");
  }

  get opening() { return this.session.opening; }
  get live() { return this.all.filter(({ state }) => state === "live"); }
  /** Each booking once. A shop sends the buyer to the ticket's link, which stands in until the own record has its code. */
  get booked() {
    const own = [...this.all, ...this.member.all].filter(({ booking }) => booking);
    const { linked } = this;
    const hasTakenOver = linked && (linked.code !== undefined || linked.booking.state === "cancelled");
    return hasTakenOver ? own : [...own.filter((kept) => kept !== linked), ...this.found];
  }
  /** The visitor's own booking that the page's link also leads to. */
  get linked() { return [...this.all, ...this.member.all].find(({ booking }) => booking && this.found.some((found) => found.booking.reference === booking.reference)); }
  /** Those that wait for a slow payment, and outlast the visit. */
  get slow() { return this.live.filter(({ payBy }) => payBy); }

  /** Whether the current queue ticket has had one, whatever became of it. */
  get hadSlowPayment() { return this.session.recall("slow-payment") === true; }

  /** Whether the current queue ticket has held seats, after which it cannot decline its turn. */
  get hasHeldSeats() { return this.session.recall("held") === true; }

  /** Changes and stores `fields` of one hold. Its other fields stay as stored, since another tab may know better. */
  #keep(kept, fields = {}) {
    const { hold, secret, person, body } = Object.assign(kept, fields);
    this.#stored.put({ hold, secret, person, body, ...this.#stored.get(hold), ...fields });
  }

  /** Makes the other tabs call `adopt`. */
  #tellOtherTabs({ asOf }) { this.session.remember("holds-as-of", asOf); }

  /** Calls `listener` with a log position whenever another tab has changed a hold or a booking. */
  followOtherTabs(listener, signal) {
    const tell = () => listener(this.session.recall("holds-as-of"));
    globalThis.addEventListener?.("storage", ({ key }) => key === `${this.session.key}:holds-as-of` && tell(), { signal });
    // A page that Back restores has missed the storage events of the pages after it.
    globalThis.addEventListener?.("pageshow", ({ persisted }) => persisted && this.session.recall("holds-as-of") && tell(), { signal });
  }

  #send({ secret }, method, path, body) {
    return this.session.send(method, `${this.session.base}${path}`, { secret, body, onTrouble: this.onTrouble });
  }

  /** Holds what `body` asks for: `{showing, seats, ticket_types}` or `{showing, best}`. */
  async take(body) {
    const kept = { hold: uuid(), secret: this.session.secret, person: this.session.person, body, state: "unknown", showing: body.showing, seats: [], places: [] };
    this.all.push(kept);
    this.#keep(kept);
    try {
      this.#told(kept, await this.#send(kept, "PUT", `/holds/${kept.hold}`, kept.body));
    } catch (problem) {
      // Without a definite response the hold may exist, and `look` finds out.
      if (problem.passing) kept.isDelayed = true;
      else this.forget(kept);
      throw problem;
    }
    this.session.remember("held", true);
    // The first hold ends a wait for a venue.
    storeWait(this.session, { as_of: kept.asOf });
    this.#tellOtherTabs(kept);
    return kept;
  }

  // Views do not know how often a hold may be extended: the writer does.
  // Nor whether one is being paid for.
  #told(kept, { state, showing, seats, places, expires_at: expiresAt, pay_by: payBy, extensions_left: left, paying, as_of: asOf }) {
    if (isOlder(asOf, kept.asOf)) return;
    Object.assign(kept, { state, showing, seats, places, expiresAt, payBy, paying: paying ?? kept.paying, asOf: asOf ?? kept.asOf, checkedAt: Date.now() });
    this.extensionsLeft = left ?? this.extensionsLeft;
    if (payBy && kept.secret === this.session.secret) this.session.remember("slow-payment", true);
    if (kept.wasPaying || !(paying || payBy)) return;
    this.#keep(kept, { wasPaying: true });
  }

  /** Staff may have moved the booking, cancelled a part or replaced its code: the hold knows nothing of that. */
  #toldBooking(kept, booking) {
    const { showing, seats, places } = booking;
    // Only the view says when it was paid.
    kept.paidAt = booking.paid_at ?? kept.paidAt;
    Object.assign(kept, { booking, state: "booked", showing, seats, places, asOf: booking.as_of, checkedAt: Date.now() });
    const isCodeOutdated = kept.code && kept.code.of !== contentOf(booking);
    if (!kept.isBooked) for (const other of this.all) if (other !== kept && !other.isBooked) this.#keep(other, { isLeftOver: true });
    this.#keep(kept, { bookingId: booking.booking, isBooked: true, ...(isCodeOutdated && { code: undefined }) });
    // A late payment has booked the seats after all.
    if (this.lost?.wasPaying && (this.lost.hold ?? kept.hold) === kept.hold) this.forgetLost();
  }

  /** Sends a change. Reads that are under way may be from before it, and are dropped. */
  async #change(kept, method, path, body, onDone = () => {}) {
    const answer = await this.#send(kept, method, path, body);
    kept.changes = (kept.changes ?? 0) + 1;
    onDone(answer);
    this.#tellOtherTabs({ asOf: answer.as_of });
    return answer;
  }

  changeType(kept, seat, type) { return this.swap(kept, { seats: kept.seats, ticket_types: { [seat]: type } }); }

  async swap(kept, body) {
    this.#told(kept, await this.#change(kept, "PATCH", `/holds/${kept.hold}`, body));
  }

  /** Takes over the holds that another tab has stored. `look` then loads them, as of `asOf` or later. */
  adopt(asOf) {
    this.all = this.#stored.items.map((stored) => {
      const kept = this.all.find(({ hold }) => hold === stored.hold) ?? { state: "unknown", seats: [], places: [] };
      return Object.assign(kept, stored, { paying: stored.wasPaying, asOf: newest(kept.asOf, asOf) });
    });
    this.lost = this.session.recall("lost");
  }

  /** Forgets a hold that has ended. A booking stays on the device, even if this tab has not heard of it. */
  forget(kept) {
    this.all = this.all.filter((other) => other !== kept);
    if (this.#stored.get(kept.hold)?.isBooked) return;
    this.#stored.delete(kept.hold);
    this.session.forget(`seen:${kept.hold}`);
  }

  /** The visitor has seen that a booking was cancelled, and moves on. */
  dismiss(kept) { this.#keep(kept, { isDismissed: true }); }

  /** The visitor has returned to a hold that was left over when they booked another. */
  resume(kept) { if (kept.isLeftOver) this.#keep(kept, { isLeftOver: false }); }

  /** An expired hold's payment has arrived, and is refunded for the reason `refund`. */
  noteRefund(kept, refund) {
    this.#keep(kept, { refund });
    this.rememberLost(kept);
  }

  /** Stores which bookings and lost hold are for a cancelled showing. Once it is reinstated, no response says so. */
  noteCancelledShowings(auditorium) {
    const isNews = ({ showing, wasCalledOff, isOwnCancellation }) => !wasCalledOff && !isOwnCancellation && auditorium.showingOf(showing)?.cancelled;
    for (const kept of this.all) if (kept.booking && isNews(kept)) this.#keep(kept, { wasCalledOff: true });
    if (this.lost && isNews(this.lost)) this.rememberLost({ ...this.lost, wasCalledOff: true });
  }

  rememberLost({ hold, showing, places, wasPaying, wasCalledOff, refund }) {
    this.lost = { hold, showing, places, wasPaying, wasCalledOff, refund };
    this.session.remember("lost", this.lost);
  }

  forgetLost() {
    this.lost = null;
    this.session.forget("lost");
  }

  /** Whether a saved ticket is no longer this device's. */
  isGone({ id, link }) {
    // Another tab may have booked since this one was loaded.
    return link ? link === this.#replacedLink : !this.member.has(id) && !this.#stored.items.some(({ bookingId }) => bookingId === id);
  }

  async extend(kept) {
    const path = `/holds/${kept.hold}/extensions/${uuid()}`;
    this.#told(kept, await this.#change(kept, "PUT", path, {}));
  }

  /**
   * Somebody begins to pay for a hold elsewhere: it keeps the seats that it has.
   * @param {{hold: string, paying?: boolean, paymentId?: string}} kept
   * @returns {Promise<void>}
   */
  async startPayment(kept) {
    // One that has ended cannot begin again. Going back to the shop must continue its order, not open a second one.
    if (!kept.paying || !kept.paymentId) this.#keep(kept, { paymentId: uuid() });
    this.#told(kept, await this.#change(kept, "PUT", `/holds/${kept.hold}/payments/${kept.paymentId}`, {}));
  }

  /** After a failed payment, the next attempt is a new one, even if the shop has not ended the last. */
  forgetPayments() {
    for (const kept of this.all) if (kept.paymentId) this.#keep(kept, { paymentId: undefined });
  }

  async release(kept) {
    // Other tabs must find it forgotten, or they would report it as lost.
    await this.#change(kept, "DELETE", `/holds/${kept.hold}`, undefined, (answer) => {
      this.#told(kept, answer);
      this.forget(kept);
    });
    return kept.asOf;
  }

  /** Books where nothing is paid. */
  async confirm(kept) {
    // Another tab may have begun to book this hold.
    this.#keep(kept, { bookingId: this.#stored.get(kept.hold)?.bookingId ?? kept.bookingId ?? uuid() });
    const body = { hold: kept.hold, payment_reference: `none-${kept.hold}` };
    this.#toldBooking(kept, await this.#change(kept, "PUT", `/bookings/${kept.bookingId}`, body));
  }

  /** Gets what is shown at the door, unless it is known. */
  async showAtDoor(kept) {
    if (kept.code !== undefined || kept.booking.state === "cancelled") return;
    const of = contentOf(kept.booking);
    const key = kept.hold + of;
    if (!this.#codeRequests.has(key)) this.#codeRequests.set(key, this.#requestCode(kept, of).finally(() => this.#codeRequests.delete(key)));
    await this.#codeRequests.get(key);
  }

  async #requestCode(kept, of) {
    try {
      const { code, qr, qr_size: size } = await this.#send(kept, "POST", `/bookings/${kept.bookingId}/code`, {});
      if (of === contentOf(kept.booking)) this.#keep(kept, { code: { code, qr, size, of } });
    } catch (problem) {
      // This usher gives none: the reference does it, too.
      if (problem.status !== 404) throw problem;
      this.#keep(kept, { code: null });
    }
  }

  /** The ticket that a code belongs to. Unless `isRead`, it is retried for as long as a command. */
  async lookUp(code, isRead = true) {
    try {
      const { qr, qr_size: size, booking, reference, due, check_ins, showing, seats, places } = await this.session.send("POST", `${this.session.base}/codes`, { mine: false, body: { code }, isRead });
      return { booking: { booking, reference, due, check_ins, state: "booked" }, showing, seats, places, code: { code, qr, size }, isFound: true };
    } catch (problem) {
      if (problem.kind !== "booking-cancelled") throw problem;
      const { showing, reference, booking: id = reference } = payloadOf(code);
      const booking = await withNewShowing(this.session, { booking: id, reference, state: "cancelled", exchanged_for: problem.document.exchanged_for });
      return { booking, showing, seats: [], places: [], isFound: true };
    }
  }

  /** Finds a ticket by its code. */
  async find(code) {
    try {
      this.found = [{ ...await this.lookUp(code, false), link: code }];
    } catch (problem) {
      this.found = [];
      if (problem.kind === "code-replaced") this.#replacedLink = code;
      throw problem;
    }
  }

  async cancel(kept) {
    // Other tabs must find the mark, or they would report a cancellation by staff.
    const mark = (answer) => this.#keep(kept, { isOwnCancellation: !answer.exchanged_for });
    const booking = await this.#change(kept, "DELETE", `/bookings/${kept.bookingId}`, undefined, mark);
    this.#toldBooking(kept, await withNewShowing(this.session, booking));
  }

  /** Finds out what has become of a hold, and of its booking: from the view, and as far as
   * possible from the writer while the view is down. One payment can cause several calls, so they take turns, and
   * the later ones are dropped once the booking is found. */
  look(kept) {
    const underWay = this.#looks.get(kept);
    if (underWay) {
      const { booking } = kept;
      underWay.next ??= underWay.read.then(() => this.all.includes(kept) && (booking || !kept.booking) && this.look(kept));
      return underWay.next;
    }

    kept.checkedAt = Date.now();
    const read = this.#look(kept).finally(() => this.#looks.delete(kept));
    this.#looks.set(kept, { read });
    return read;
  }

  async #look(kept) {
    const { changes } = kept;
    const isCurrent = () => kept.changes === changes;
    // After a reload it is asked for again: it may never have been sent, and if
    // it was, the writer says how it is now. One with a code is known to be booked.
    const isUnknown = kept.state === "unknown" && !kept.code;
    const isOverdue = this.session.now() - Date.parse(kept.expiresAt) > OVERDUE_MS;
    const asksWriter = isUnknown || (kept.state === "live" && ((kept.paying && !kept.payBy) || isOverdue));
    let written = asksWriter ? await this.#askWriter(kept) : null;
    if (!isCurrent()) return;
    if (written && (isUnknown || written.state === "live")) this.#told(kept, written);
    else if (written) kept.asOf = written.as_of;
    // Only the writer knows whether a payment is under way. Nobody must be asked to pay twice.
    else if (isUnknown) kept.paying = kept.wasPaying;
    // The view knows no more about a live hold than the writer.
    if (written?.state === "live") return;
    try {
      await this.#readView(kept, isCurrent);
      kept.isDelayed = false;
    } catch (problem) {
      if (!problem.passing) throw problem;
      kept.isDelayed = true;
      if (!asksWriter && kept.state === "live") written = await this.#askWriter(kept);
      if (!written) throw problem;
      if (isCurrent()) this.#told(kept, written);
    }
  }

  /** Repeats the request that made a hold, which returns its state. Null if the writer is unavailable. */
  async #askWriter(kept) {
    try {
      return await this.session.request("PUT", `${this.session.base}/holds/${kept.hold}`, { mine: true, secret: kept.secret, body: kept.body });
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.passing) {
        this.onTrouble(problem);
        return null;
      }
      if (kept.state === "unknown") this.forget(kept);
      throw problem;
    }
  }

  async #readView(kept, isCurrent) {
    if (!kept.booking) {
      const told = await this.#read(kept, `/holds/${kept.hold}`);
      if (!isCurrent()) return;
      if (told.state !== "booked") return void this.#told(kept, told);
      Object.assign(kept, { bookingId: told.booking, asOf: told.as_of });
    }
    const booking = await withNewShowing(this.session, await this.#read(kept, `/bookings/${kept.bookingId}`));
    if (isCurrent() && !(kept.booking && isOlder(booking.as_of, kept.asOf))) this.#toldBooking(kept, booking);
  }

  #read({ secret, asOf }, path) {
    const query = asOf ? `?after=${encodeURIComponent(asOf)}` : "";
    return this.session.request("GET", `${this.session.base}${path}${query}`, { mine: true, secret, fresh: true });
  }
}
