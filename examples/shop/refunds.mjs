// @ts-check
// Pays refunds through the provider and reports them to usher. No other code pays money back.
//
//   due ─> sent ─> marked     Each of these can become `escalated`: staff get an alert, and the shop never sends it again.
//    └───> manual             Staff have taken it over, or took the payment.
//
// An idempotency key alone cannot make a refund happen exactly once: it repeats an error, and it lapses. So each step
// starts from the provider's list of the payment's refunds.

import { UsherError } from "usher-client/server";
import { alertStaff } from "./alerts.mjs";
import { formatMoney, totalOf } from "./prices.mjs";
import { isRefusal } from "./provider.mjs";

/** @typedef {import("./orders.mjs").Order} Order */
/** @typedef {import("./orders.mjs").Refund} Refund */
/** @typedef {Promise<Partial<Refund>>} Changes */

/** The pause between attempts doubles up to this limit, so all attempts together take about a day. */
const MAX_PAUSE_MS = 900_000;
const MAX_ATTEMPTS = 100;
/** A bank can return a refund up to 30 days after it has succeeded. The shop looks daily, in case no callback arrives. */
const DAY_MS = 86_400_000;
const WATCH_MS = 35 * DAY_MS;

/** What an alert asks staff to do. */
const REPAY = "Check the payment at the provider. Take the refund over in usher if it is due, and repay what is owed.";
const RECLAIM = "Do not repay it again. Check the payment at the provider, and reclaim what was repaid twice.";

export class Refunds {
  #orders;
  #usher;
  #provider;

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
   * Performs every step of the order's refunds that is possible now. An error in one does not hold up the others.
   * @param {Order} order
   * @returns {Promise<string | undefined>} the error of a refund that will be retried
   */
  async advance(order) {
    for (const refund of this.#orders.refundsOf(order)) {
      try {
        let previousState;
        while (refund.state !== previousState) {
          previousState = refund.state;
          this.#save(refund, await this.#performNextStep(order, refund));
        }
      } catch (error) {
        this.#save(refund, { problem: `refund ${refund.refund}: ${error}`, checkAtMs: refund.retryAtMs ?? 0 });
      }
    }

    return this.#orders.refundsOf(order).find(({ problem }) => problem)?.problem;
  }

  /**
   * @param {Refund} refund
   * @param {Partial<Refund>} changes
   */
  #save(refund, changes) {
    this.#orders.updateRefund(Object.assign(refund, changes));
  }

  /**
   * @param {Order} order
   * @param {Refund} refund
   * @returns {Changes}
   */
  async #performNextStep(order, refund) {
    if (refund.state === "manual" || refund.state === "escalated") return { problem: undefined, checkAtMs: null };

    const { refunds, isWholeOnly } = await this.#provider.refundsOf(String(order.charge));
    const made = refunds.find(({ label }) => label === refund.refund);
    if (made) return this.#follow(order, refund, made);
    if (refund.state !== "due") throw new Error("the provider does not list it");

    // Staff can take a refund over at any time, so check usher's refund list before every attempt.
    const { state, amount, payment_place } = await this.#fetchFromUsher(order, refund.refund);
    this.#save(refund, { amount });
    const mayTakeEffect = (refund.attempts ?? 0) > (refund.refusals ?? 0);
    if (state !== "due" && mayTakeEffect)
      return this.#escalate(order, refund, "staff have taken it over, but the provider may still pay it", RECLAIM);
    if (state !== "due" || payment_place === "venue") return { state: "manual" };
    if (Date.now() < (refund.retryAtMs ?? 0)) return { checkAtMs: refund.retryAtMs };

    const ownIds = new Set(this.#orders.refundsOf(order).map((own) => own.refund));
    if (refunds.some(({ label, status }) => status !== "failed" && !ownIds.has(String(label))))
      return this.#escalate(order, refund, "the payment has a refund that the shop did not make");
    if (isWholeOnly && amount < totalOf(order.paid).amount)
      return this.#escalate(order, refund, "the provider can only refund the whole payment");
    if ((refund.attempts ?? 0) >= MAX_ATTEMPTS)
      return this.#escalate(order, refund, `${MAX_ATTEMPTS} attempts have failed (${refund.problem})`);
    return this.#send(order, refund, amount);
  }

  /**
   * @param {Order} order
   * @param {Refund} refund A refund that the provider does not list.
   * @param {number} amount
   * @returns {Changes}
   */
  async #send(order, refund, amount) {
    const { refund: id, attempts = 0, refusals = 0 } = refund;
    const pauseMs = Math.min((2 ** attempts - 1) * 1_000, MAX_PAUSE_MS);
    this.#save(refund, { attempts: attempts + 1, retryAtMs: Date.now() + pauseMs });

    try {
      // Only a refusal changes the key. After any other error, a second key could cause a second refund.
      await this.#provider.refund(refusals ? `${id}-${refusals}` : id, String(order.charge), amount, id);
      return { state: "sent" };
    } catch (error) {
      if (isRefusal(error)) this.#save(refund, { refusals: refusals + 1 });
      throw error;
    }
  }

  /**
   * Marks a refund as paid in usher once it has succeeded, and then watches for a late failure.
   * @param {Order} order
   * @param {Refund} refund
   * @param {import("./provider.mjs").ProviderRefund} made
   * @returns {Changes}
   */
  async #follow(order, refund, { status, amount }) {
    this.#save(refund, { amount, problem: undefined });
    if (status === "failed") return this.#reportFailure(order, refund);
    if (status === "pending") return { state: "sent", checkAtMs: Date.now() + MAX_PAUSE_MS };
    if (refund.state === "marked")
      return { checkAtMs: Date.now() < (refund.markedAtMs ?? 0) + WATCH_MS ? Date.now() + DAY_MS : null };

    try {
      await this.#usher.markRefundPaid({ opening: order.opening, refund: refund.refund });
      return { state: "marked", markedAtMs: Date.now() };
    } catch (error) {
      if (!(error instanceof UsherError) || error.status !== 409) throw error;
      // `already-repaid` and `repaid-elsewhere` are final.
      return this.#escalate(order, refund, `the provider has paid it, but usher answers ${error.kind}`, RECLAIM);
    }
  }

  /**
   * Makes the refund due in usher before the alert, so that staff can take it over.
   * @param {Order} order
   * @param {Refund} refund
   * @returns {Changes}
   */
  async #reportFailure(order, refund) {
    try {
      await this.#usher.markRefundFailed({ opening: order.opening, refund: refund.refund });
    } catch (error) {
      if (error instanceof UsherError && ["already-repaid", "repaid-elsewhere"].includes(error.kind))
        return { state: "manual" };
      throw error;
    }
    return this.#escalate(order, refund, "it has failed at the provider");
  }

  /**
   * Alerts staff before the new state is stored, so that a crash repeats the alert instead of losing it.
   * @param {Order} order
   * @param {Refund} refund
   * @param {string} reason
   * @param {string} [remedy]
   * @returns {Changes}
   */
  async #escalate(order, { refund, amount }, reason, remedy = REPAY) {
    const sum = formatMoney({ ...totalOf(order.paid), amount: Number(amount) });
    await alertStaff(order, `The shop has given up refund ${refund} of ${sum}: ${reason}. ${remedy}`);
    return { state: "escalated", reason };
  }

  /**
   * @param {Order} order
   * @param {string} id
   */
  async #fetchFromUsher({ opening, charge }, id) {
    for await (const listed of this.#usher.refunds(opening, { payment_reference: String(charge) })) {
      if (listed.refund !== id) continue;
      // usher's refund list includes the amount whenever the booking was created with the `paid` field.
      if (!listed.amount) throw new Error("usher lists no amount");
      return { ...listed, amount: listed.amount.amount };
    }
    throw new Error("usher does not list it yet");
  }
}
