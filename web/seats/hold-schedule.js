// @ts-check
// Decides when a visitor's holds and bookings are read again, and when an ended hold is forgotten. The seat page and
// the SDK in client/ both follow it.

/** The interval between checks for a payment at the merchant's site, if nothing else would hint at it. */
const PAYMENT_POLL_MS = 5_000;
/** Bookings and slow payments are polled slowly, because they rarely change and many pages stay open showing one. So are
 * holds with a hint, because the shop can change a hold without touching its seats or the visit. */
const REVIEW_EVERY_MS = 30_000;
/** For this long after a hold has expired during its payment, the shop's confirmation is expected at any moment. */
const LATE_PAYMENT_POLLED_FOR_MS = 600_000;

/**
 * @typedef {{poll_after_ms: number, seats_stale?: boolean,
 *   rules: {payment: string, books_again?: boolean, late_payment_grace_s?: number}}} Status
 * @typedef {any} HoldRecord An element of `Holds.all`.
 */

export class HoldSchedule {
  /** The visit's deadline at the last poll. */
  #leaveBy = NaN;
  #lastReviewAt = Date.now();

  /**
   * @param {{now: () => number}} clock The server's time.
   * @param {import("./holds.js").Holds} holds
   * @param {import("./auditorium.js").Auditorium} auditorium
   */
  constructor(clock, holds, auditorium) {
    this.clock = clock;
    this.holds = holds;
    this.auditorium = auditorium;
  }

  /** Whether the event stream would report that the hold's seats are booked or freed.
   * @param {HoldRecord} hold @param {Status} status */
  isStreamed({ showing, seats }, status) {
    const { auditorium } = this;
    const isFollowed = /** @type {any} */ (auditorium).feed.live && showing === auditorium.showing;
    const isHeld = (/** @type {string} */ id) => auditorium.stateOf({ id }) === "held";
    return isFollowed && Boolean(auditorium.hall) && !status.seats_stale && seats.every(isHeld);
  }

  /** Whether the hold's booking would end the visit. This mirrors `visit_ended` in crates/opening/src/sales.rs.
   * @param {HoldRecord} hold @param {Status} status */
  endsVisit(hold, status) {
    const { live } = this.holds;
    return live.length === 1 && live[0] === hold && !hold.payBy && status.rules.books_again === false;
  }

  /** Whether it is time to reload all holds and bookings, to pick up changes by staff or the shop.
   * @param {Status} status */
  isReviewDue(status) {
    const intervalMs = Math.max(REVIEW_EVERY_MS, status.poll_after_ms);
    return !globalThis.document?.hidden && Date.now() - this.#lastReviewAt > intervalMs;
  }

  /**
   * Returns the holds and bookings to reload (those that can still change), and restarts the timer of `isReviewDue`.
   * @param {boolean} isBusy Whether a command is in flight. The hold that it creates has no state yet.
   * @returns {HoldRecord[]}
   */
  startReview(isBusy) {
    this.#lastReviewAt = Date.now();
    return this.holds.all.filter(
      ({ booking, state }) => booking?.state !== "cancelled" && !(isBusy && state === "unknown"),
    );
  }

  /**
   * Returns the holds to reload now, because they may have been paid for or have expired.
   * @param {Status} status
   * @param {{leave_by?: string} | null} visit The queue ticket, if the visitor is inside.
   * @param {boolean} [isTicketPolled] Whether the caller polls the queue ticket for the payment.
   * @returns {HoldRecord[]}
   */
  startPoll(status, visit, isTicketPolled = false) {
    const leaveBy = Date.parse(visit?.leave_by ?? "");
    const isPostponed = leaveBy > this.#leaveBy;
    this.#leaveBy = leaveBy;

    return this.holds.all.filter((hold) => {
      const isLive = Boolean(visit) && hold.state === "live";
      // An outage or the shop has postponed the visit's deadline, and probably the hold's.
      if (isLive && isPostponed && leaveBy > Date.parse(hold.expiresAt)) return true;

      const intervalMs = isLive ? this.#liveIntervalMs(hold, status, isTicketPolled) : this.#otherIntervalMs(hold);
      return Date.now() - (hold.checkedAt ?? 0) > intervalMs;
    });
  }

  /** @param {HoldRecord} hold @param {Status} status @param {boolean} isTicketPolled */
  #liveIntervalMs(hold, status, isTicketPolled) {
    if (Date.parse(hold.expiresAt) < this.clock.now()) return PAYMENT_POLL_MS;

    // Only the writer knows when a payment has ended without a booking.
    const isBeingPaid = hold.paying && !hold.payBy;
    const hasHint = !isBeingPaid && !hold.isDelayed && (isTicketPolled || this.isStreamed(hold, status));
    return status.rules.payment === "merchant" && !hasHint ? PAYMENT_POLL_MS : REVIEW_EVERY_MS;
  }

  /** @param {HoldRecord} hold */
  #otherIntervalMs({ state, wasPaying, expiresAt, payBy, booking, isDelayed }) {
    const mayBePaidLate =
      state === "expired" && wasPaying && this.clock.now() - Date.parse(expiresAt) < LATE_PAYMENT_POLLED_FOR_MS;
    const hasFailedToLoad =
      isDelayed && !booking && (["unknown", "booked"].includes(state) || (state === "live" && !payBy));
    return mayBePaidLate || hasFailedToLoad ? PAYMENT_POLL_MS : Infinity;
  }

  /**
   * Forgets a released or expired hold, unless a late payment can still book its seats.
   * @param {HoldRecord} hold
   * @param {Status} status
   */
  forgetIfFinal(hold, status) {
    const graceMs = (status.rules.late_payment_grace_s ?? Infinity) * 1_000;
    const isGraceOver = this.clock.now() - Date.parse(hold.expiresAt) > graceMs;
    // A shop can take a payment that this device has not seen start.
    const mayBePaid = hold.wasPaying || status.rules.payment === "merchant";
    if (hold.state === "released" || !mayBePaid || isGraceOver) this.holds.forget(hold);
  }
}
