// @ts-check
// Sorts the bookings on the visitor's page into upcoming, cancelled and past ones.

import { hasEnded, inTicketOrder } from "./ticket-order.js";
import { bookingInAddress } from "../shared/onward.js";

/** @typedef {any} HoldRecord An element of `Holds.booked`. */

export class Wallet {
  /** The opening's rules, once they are known. @type {{sold_until_s?: number} | undefined} */
  rules;
  /** The id of the booking that the visitor has just made, or opened from the start page. */
  chosen = bookingInAddress();
  #holds;
  #auditorium;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {import("./holds.js").Holds} holds
   * @param {import("./auditorium.js").Auditorium} auditorium
   */
  constructor(session, holds, auditorium) {
    this.session = session;
    this.#holds = holds;
    this.#auditorium = auditorium;
  }

  /** A cancelled showing's bookings are void at once, though the server cancels them one by one. */
  isCancelled = (/** @type {HoldRecord} */ { booking, showing }) =>
    booking.state === "cancelled" || Boolean(this.#auditorium.showingOf(showing)?.cancelled);

  /** Whether a booking's showing has ended, or the visitor has moved on from its cancellation. */
  isPast = (/** @type {HoldRecord} */ record) =>
    Boolean(record.booking) &&
    (Boolean(record.isDismissed && this.isCancelled(record)) ||
      hasEnded(this.#auditorium.showingOf(record.showing), this.session.now(), this.rules));

  /** Whether the visitor came to see this booking. A shop sends its buyers back by the ticket's link. */
  isChosen = (/** @type {HoldRecord} */ record) =>
    this.chosen ? record.booking.booking === this.chosen : Boolean(record.link) || record === this.#holds.linked;

  /** The bookings that are not folded away. @returns {HoldRecord[]} */
  get current() {
    return this.#holds.booked.filter((record) => !this.isPast(record));
  }

  /** The bookings that are still to be used, the chosen or next one first. */
  get upcoming() {
    return inTicketOrder(
      this.current.filter((record) => !this.isCancelled(record)),
      (record) => ({
        showing: this.#auditorium.showingOf(record.showing),
        isCancelled: false,
        isChosen: this.isChosen(record),
      }),
    );
  }

  /** The cancellations that the visitor has neither made nor dismissed. */
  get cancelledByOthers() {
    return this.current.filter((record) => this.isCancelled(record) && !record.isOwnCancellation);
  }

  /** Whether the box office has exchanged every current booking. */
  get isAllExchanged() {
    return this.current.length > 0 && this.current.every(({ booking }) => booking.exchanged_for);
  }

  /** Whether the last visit has booked, and every booking is past by now. */
  get isAllPast() {
    return this.current.length === 0 && this.#holds.booked.some(({ secret }) => secret === this.session.secret);
  }

  /** Folds a cancelled booking away. One that came by a link has no stored record. @param {HoldRecord} record */
  dismiss(record) {
    record.isDismissed = true;
    (record.isFound ? this.#holds.member : this.#holds).dismiss(record);
  }

  dismissCancelled() {
    for (const record of this.current) if (this.isCancelled(record)) this.dismiss(record);
  }
}
