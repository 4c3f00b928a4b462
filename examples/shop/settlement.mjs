// @ts-check
// Processes payments: takes an order from the charge to the booking, and starts its refunds. Requests, callbacks,
// webhooks and timers all call `advance`. Any error leaves the order at its current step, to be retried.

import { UsherError } from "usher-client/server";
import { alertStaff } from "./alerts.mjs";
import { totalOf } from "./prices.mjs";
import { isRefusal } from "./provider.mjs";
import { Refunds } from "./refunds.mjs";

/** @typedef {import("./orders.mjs").Order} Order */
/** The order's changes, or null if no step is due. @typedef {Promise<Pick<Order, "state"> & Partial<Order> | null>} Step */

/** Staff get an alert when an order has failed for this long, and a reminder every hour. */
const ALERT_AFTER_MS = 300_000;
const REMINDER_MS = 3_600_000;

/** A bank transfer's deadline is this much earlier than the hold's, to leave time to report a last-minute payment. */
export const REPORTING_MARGIN_MS = 300_000;

/** The time by which the customer must transfer. @param {{pay_by: string}} slow */
export const transferDeadlineMs = (slow) => Date.parse(slow.pay_by) - REPORTING_MARGIN_MS;

/**
 * Returns the hold of a payment that a pass has already started. Repeating the request changes nothing.
 * @param {import("usher-client/server").Merchant} usher
 * @param {Order} order
 */
export async function currentHold(usher, order) {
  const { data, error, response } = await usher.api.PUT("/v1/openings/{opening}/holds/{hold}/payments/{payment}", {
    params: { path: order },
    body: {},
  });
  if (!data) throw new UsherError(response.status, error);
  return data;
}

export class Settlement {
  #orders;
  #usher;
  #provider;
  #refunds;
  /** When staff get the next alert, for each failing order's reference. @type {Map<string, number>} */
  #alertAtMsByOrder = new Map();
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
    this.#refunds = new Refunds(orders, usher, provider);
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
    let problem;
    try {
      for (let order = loadOrder(), changes; (changes = await this.#performNextStep(order)); order = loadOrder())
        this.#orders.update(order, changes);
      problem = await this.#refunds.advance(loadOrder());
    } catch (error) {
      problem = String(error);
    }

    if (this.#orders.setProblem(reference, problem ?? null) && problem)
      console.error(`order ${reference} will be retried: ${problem}`);
    if (problem) await this.#alertIfOverdue(loadOrder());
    else this.#alertAtMsByOrder.delete(reference);
  }

  /** @param {Order} order An order whose last step has failed. */
  async #alertIfOverdue(order) {
    const alertAtMs = this.#alertAtMsByOrder.get(order.reference) ?? Date.now() + ALERT_AFTER_MS;
    this.#alertAtMsByOrder.set(order.reference, alertAtMs);
    if (Date.now() < alertAtMs) return;

    await alertStaff(order, `The shop keeps retrying after this error: ${order.problem}`);
    this.#alertAtMsByOrder.set(order.reference, Date.now() + REMINDER_MS);
  }

  /**
   * @param {Order} order
   * @returns {Step}
   */
  async #performNextStep(order) {
    switch (order.state) {
      case "reserving": {
        const slow = await this.#holdForTransfer(order);
        return { state: slow ? "charging" : "open", slow };
      }
      case "charging":
        return this.#startPayment(order);
      case "paying":
      case "confirming":
      case "closing":
      case "pending":
        return this.#followPayment(order);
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
   * @param {Order} order
   * @returns {Step}
   */
  async #startPayment(order) {
    const total = totalOf(order.paid);
    if (total.amount === 0) return { state: "paid" };

    try {
      const expiresAt = order.slow && transferDeadlineMs(order.slow);
      const started = await this.#provider.start(order, { ...total, expiresAt });
      return { state: started.paymentKey ? "confirming" : "paying", ...started };
    } catch (error) {
      // Nobody can pay without the response, and the key might repeat the error. The buyer's next order has a new key.
      console.error(`order ${order.reference} has failed: ${error}`);
      return { state: "ending", result: "failed" };
    }
  }

  /**
   * Looks the payment up before acting on it, because an earlier call may have succeeded without a response.
   * @param {Order} order
   * @returns {Step}
   */
  async #followPayment(order) {
    const payment = await this.#provider.status(order);
    if (payment && (payment.reference !== order.reference || payment.amount !== totalOf(order.paid).amount)) {
      if (order.paymentKey) return { state: "closing", paymentKey: undefined, result: "failed" };
      throw new Error("the provider's payment has another order or amount");
    }

    if (payment?.status === "succeeded") return { state: "paid", charge: payment.charge };
    if (payment?.status === "failed") return { state: "ending" };
    if (payment?.status === "pending" && (order.state !== "pending" || order.charge !== payment.charge))
      return { state: "pending", charge: payment.charge };

    switch (order.state) {
      case "paying":
        // A provider does not report that the buyer has closed its page, and the page outlasts the hold.
        return (await currentHold(this.#usher, order)).state === "live" ? null : { state: "closing" };
      case "confirming":
        return this.#confirm(order);
      case "closing":
        await this.#provider.expire(order);
        return { state: "ending", result: order.result ?? "cancelled" };
      default:
        // A provider may never report that a transfer is overdue.
        if (!order.slow || Date.now() < transferDeadlineMs(order.slow)) return null;
        await this.#provider.expire(order);
        return { state: "ending" };
    }
  }

  /**
   * @param {Order} order
   * @returns {Step}
   */
  async #confirm(order) {
    try {
      await this.#provider.confirm(order, totalOf(order.paid).amount);
      return { state: "pending" };
    } catch (error) {
      if (isRefusal(error)) return { state: "closing", result: "declined" };
      // The money may still be taken, so retry until the provider reports a result. It expires unconfirmed payments.
      throw error;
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
}
