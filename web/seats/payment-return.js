// @ts-check
// What the way in which a visitor came back from the shop says about their payment.

import { purchaseMessages } from "./purchase-messages.js";
import { takePaymentResult } from "../shared/onward.js";

export class PaymentReturn {
  /** Whether the shop has reported that nothing was paid. */
  #hasFailed = false;
  /** A shop sends buyers on after a payment, so whoever used the Back button has probably not paid. */
  #wentBack =
    /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"))[0]?.type ===
    "back_forward";

  constructor() {
    addEventListener("pageshow", ({ persisted }) => (this.#wentBack ||= persisted));
  }

  /** A failure clears `paymentId`, so a hold that has one again is in a later attempt.
   * @param {{paying?: boolean, paymentId?: string}} hold */
  mayBePaid = ({ paying, paymentId }) => Boolean(paying) && (!this.#hasFailed || Boolean(paymentId));

  /** @param {{paying?: boolean, paymentId?: string}} hold */
  isBeingPaid = (hold) => this.mayBePaid(hold) && !this.#wentBack;

  /**
   * Takes the shop's result from the address, and returns the notice of a failure.
   * @param {import("./holds.js").Holds} holds
   * @returns {((messages: any) => string) | null}
   */
  take(holds) {
    const result = takePaymentResult() ?? "";
    this.#hasFailed = Object.keys(purchaseMessages.en.payFailed).includes(result);
    if (!this.#hasFailed) return null;
    holds.forgetPayments();
    // Payment apps often return in another browser, which does not have the hold.
    const isHeldHere = holds.all.some(({ isBooked }) => !isBooked);
    return (messages) => (isHeldHere ? messages.payFailed[result] : messages.payElsewhere);
  }
}
