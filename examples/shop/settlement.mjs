// @ts-check
// Processes payments: takes an order from the charge to the booking, and pays its refunds. Requests, callbacks,
// webhooks and timers all call `advance`. Any error leaves the order at its current step, to be retried.

import { UsherError } from "usher-client/server";
import { totalOf } from "./prices.mjs";

/** @typedef {import("./orders.mjs").Order} Order */

/** A bank transfer's deadline is this much earlier than the hold's, to leave time to report a last-minute payment. */
export const REPORTING_MARGIN_MS = 300_000;

/** The time by which the customer must transfer. @param {{pay_by: string}} slow */
export const transferDeadlineMs = (slow) => Date.parse(slow.pay_by) - REPORTING_MARGIN_MS;

export class Settlement {
  #orders;
  #usher;
  #provider;
  /** The most recently queued `advance` call for each order reference. @type {Map<string, Promise<void>>} */
  #lastRunByOrder = new Map();

  /**
   * @param {import("./orders.mjs").Orders} orders
   * @param {import("usher-client/server").Merchant} usher
   * @param {import("./provider.mjs").Provider} provider
   */
  constructor(orders, usher, provider) {
    this.#orders = orders;
    this.#usher = usher;
    this.#provider = provider;
  }

  /**
   * Performs every step of the order that is possible now. Calls for the same order run one at a time. Never rejects.
   * @param {Order} order
   */
  advance({ reference }) {
    const run = (this.#lastRunByOrder.get(reference) ?? Promise.resolve())
      .then(() => this.#processOrder(reference))
      .catch((error) => console.error(`order ${reference}:`, error))
      .finally(() => this.#lastRunByOrder.get(reference) === run && this.#lastRunByOrder.delete(reference));
    this.#lastRunByOrder.set(reference, run);
    return run;
  }

  /**
   * Records a due refund from a webhook or from usher's refund list. Ignores bookings made by other sellers, such as
   * the box office, which pay their own refunds.
   * @param {string} opening
   * @param {{booking: string, refund: string}} due
   * @returns {Order | undefined} the order to advance
   */
  recordRefund(opening, { booking, refund }) {
    const order = this.#orders.findByBooking(opening, booking);
    if (order) this.#orders.addRefund(order, refund);
    return order;
  }

  /** Resumes the orders that an error or a restart interrupted. */
  async retry() {
    for (const order of this.#orders.unfinished()) await this.advance(order);
  }

  /** Polls the provider and usher for payment results and refunds, in case a callback or webhook was lost. */
  async reconcile() {
    for (const order of this.#orders.pending()) await this.advance(order);
    for (const opening of this.#orders.openingsWithBookings()) {
      try {
        for await (const dueRefund of this.#usher.refunds(opening, { state: "due" }))
          this.recordRefund(opening, dueRefund);
      } catch (error) {
        console.error(`refunds of ${opening}: ${error}`);
      }
    }
  }

  /** @param {string} reference */
  async #processOrder(reference) {
    const loadOrder = () => /** @type {Order} */ (this.#orders.get(reference));
    try {
      for (let order = loadOrder(), changes; (changes = await this.#performNextStep(order)); order = loadOrder())
        this.#orders.update(order, changes);
      for (const refund of this.#orders.refundsOf(loadOrder())) await this.#payRefund(loadOrder(), refund);
      this.#orders.setProblem(reference, null);
    } catch (error) {
      if (this.#orders.setProblem(reference, String(error)))
        console.error(`order ${reference} will be retried: ${error}`);
    }
  }

  /**
   * @param {Order} order
   * @returns {Promise<Pick<Order, "state"> & Partial<Order> | null>} the order's changes, or null if no step is due
   */
  async #performNextStep(order) {
    switch (order.state) {
      case "reserving": {
        const slow = await this.#holdForTransfer(order);
        return { state: slow ? "charging" : "open", slow };
      }
      case "charging": {
        const total = totalOf(order.paid);
        if (total.amount === 0) return { state: "paid" };
        const expiresAt = order.slow && transferDeadlineMs(order.slow);
        const charge = await this.#provider.charge(order.reference, { ...total, card: String(order.card), expiresAt });
        return { state: "pending", charge };
      }
      case "pending": {
        const status = await this.#provider.status(String(order.charge));
        return status === "pending" ? null : { state: status === "succeeded" ? "paid" : "ending" };
      }
      case "paid":
        return (await this.#book(order)) ? { state: "booked", bookedAtMs: Date.now() } : { state: "unbooked" };
      case "ending":
        if (order.slow) await this.#usher.endPayment({ ...order, payment: order.slow.payment });
        await this.#usher.endPayment(order);
        return { state: "declined" };
      default:
        return null;
    }
  }

  /**
   * Asks usher to hold the seats until the bank transfer's deadline. Nothing has been charged yet, so a refusal is
   * harmless.
   * @param {Order} order
   * @returns {Promise<Order["slow"]>} the payment with the deadline that usher granted, if that leaves time to transfer
   */
  async #holdForTransfer(order) {
    const { payment, pay_by } = /** @type {NonNullable<Order["slow"]>} */ (order.slow);
    try {
      const hold = await this.#usher.startSlowPayment({ ...order, payment }, pay_by);
      if (hold.state !== "live" || !hold.pay_by) return undefined;
      // usher shortens the deadline if the showing ends before it.
      const granted = { payment, pay_by: hold.pay_by };
      if (transferDeadlineMs(granted) > Date.now()) return granted;
      await this.#usher.endPayment({ ...order, payment });
      return undefined;
    } catch (error) {
      if (error instanceof UsherError && [409, 422].includes(error.status)) return undefined;
      throw error;
    }
  }

  /** @param {Order} order */
  async #book(order) {
    const { hold, charge, reference, paid } = order;
    try {
      await this.#usher.confirm(order, { hold, payment_reference: charge ?? reference, paid });
      return true;
    } catch (error) {
      if (!(error instanceof UsherError)) throw error;
      if (error.kind === "refund-due" && error.problem.refund) {
        this.#orders.addRefund(order, error.problem.refund);
        return false;
      }
      // When usher refuses to book a free order, there is no charge to refund.
      if (error.status === 409 && !order.charge) return false;
      // No other error justifies a refund: an earlier attempt may have booked the seats.
      throw error;
    }
  }

  /**
   * Pays a refund through the provider and reports it to usher. No other code pays money back.
   * @param {Order} order
   * @param {import("./orders.mjs").Refund} refund
   */
  async #payRefund(order, { refund, state, amount }) {
    if (state === "due") {
      // The webhook may be days old, so check in usher's refund list whether staff have paid the refund since.
      const listedRefund = await this.#fetchRefund(order, refund);
      // usher's refund list includes the amount whenever the booking was created with the `paid` field.
      if (!listedRefund.amount) throw new Error(`refund ${refund} has no amount`);
      amount = listedRefund.amount.amount;
      if (listedRefund.state === "due")
        await this.#provider.refund(refund, String(order.charge), listedRefund.amount.amount);
      // Save the state before calling usher, which may be down for longer than the provider keeps idempotency keys.
      state = listedRefund.state === "due" ? "sent" : "manual";
      this.#orders.updateRefund({ refund, state, amount });
    }
    if (state === "sent") {
      await this.#usher.markRefundPaid({ opening: order.opening, refund });
      this.#orders.updateRefund({ refund, state: "marked", amount });
    }
  }

  /**
   * @param {Order} order
   * @param {string} refund
   */
  async #fetchRefund({ opening, charge }, refund) {
    for await (const listedRefund of this.#usher.refunds(opening, { payment_reference: String(charge) })) {
      if (listedRefund.refund === refund) return listedRefund;
    }
    throw new Error(`refund ${refund} is not listed yet`);
  }
}
