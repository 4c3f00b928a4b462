// @ts-check
// Decides when a visitor's holds and bookings are read again, and when an ended hold is forgotten. The seat page and
// the SDK in client/ both follow it.

/** The shortest interval between checks for a payment at the merchant's site. */
const PAYMENT_POLL_MS = 5_000;
/** Bookings and slow payments are polled slowly, because they rarely change and many pages stay open showing one. */
const REVIEW_EVERY_MS = 30_000;
/** For this long after a hold has expired during its payment, the shop's confirmation is expected at any moment. */
const LATE_PAYMENT_POLLED_FOR_MS = 600_000;

/**
 * @typedef {{poll_after_ms: number, rules: {payment: string, late_payment_grace_s?: number}}} Status
 * @typedef {any} HoldRecord An element of `Holds.all`.
 */

export class HoldSchedule {
  #lastPollAt = 0;
  #lastReviewAt = Date.now();

  /**
   * @param {{now: () => number}} clock The server's time.
   * @param {import("./holds.js").Holds} holds
   */
  constructor(clock, holds) {
    this.clock = clock;
    this.holds = holds;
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
   * Returns the holds to reload now, because they may have been paid for or have expired. If there are any, restarts
   * the polling interval.
   * @param {Status} status
   * @param {boolean} isInside
   * @returns {HoldRecord[]}
   */
  startPoll(status, isInside) {
    if (Date.now() - this.#lastPollAt <= PAYMENT_POLL_MS) return [];
    const live = isInside ? this.holds.live : [];
    const due = [
      ...live.filter(
        ({ expiresAt }) => status.rules.payment === "merchant" || Date.parse(expiresAt) < this.clock.now(),
      ),
      ...this.holds.all.filter(
        ({ state, wasPaying, expiresAt }) =>
          state === "expired" && wasPaying && this.clock.now() - Date.parse(expiresAt) < LATE_PAYMENT_POLLED_FOR_MS,
      ),
      // Also retry the holds and bookings that failed to load during an outage.
      ...this.holds.all.filter(
        ({ state, booking, isDelayed }) => isDelayed && !booking && ["unknown", "booked"].includes(state),
      ),
    ];
    if (due.length > 0) this.#lastPollAt = Date.now();
    return due;
  }

  /**
   * Forgets a released or expired hold, unless a late payment can still book its seats.
   * @param {HoldRecord} hold
   * @param {Status} status
   */
  forgetIfFinal(hold, status) {
    const graceMs = (status.rules.late_payment_grace_s ?? Infinity) * 1_000;
    const isGraceOver = this.clock.now() - Date.parse(hold.expiresAt) > graceMs;
    if (hold.state === "released" || !hold.wasPaying || isGraceOver) this.holds.forget(hold);
  }
}
