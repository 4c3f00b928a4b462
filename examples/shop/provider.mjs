// @ts-check
// A simulated payment provider. To connect yours, replace the six methods from `start` to `refundsOf`, and let them
// throw a `ProviderError` for an error response. The other methods play the buyer, the bank and the provider's server.
//
// It combines what makes Stripe Checkout and Toss Payments hard. The buyer pays on its page, and closing that page
// changes nothing. Money moves only when the shop confirms. An idempotency key repeats its first response, also an
// error, until the key lapses.

import { randomUUID } from "node:crypto";
import { Database } from "./database.mjs";

/** @typedef {import("./orders.mjs").Order} Order */
/**
 * @typedef {object} Payment
 * @property {"open" | "pending" | "succeeded" | "failed"} status `open` until the buyer has paid and the shop has
 *   confirmed, and `pending` while the bank has not answered.
 * @property {string | null} charge The id for refunds, once there is one: Stripe's `payment_intent`, Toss's `paymentKey`.
 * @property {string} reference The order that it was started for.
 * @property {number} amount
 */
/** @typedef {{label: string | null, amount: number, status: "pending" | "succeeded" | "failed"}} ProviderRefund */

/** The test cards. provider.html says what each does. */
export const CARDS = ["good", "declined", "slow", "twice", "timeout", "refund-refused", "refund-fails", "whole-only"];
const SLOW_BANK_MS = 8_000;
const PAGE_VALID_MS = 1_800_000;
const KEY_VALID_MS = 86_400_000;

const MIGRATIONS = [
  `CREATE TABLE IF NOT EXISTS charges (
     id TEXT PRIMARY KEY, key TEXT NOT NULL UNIQUE, amount INTEGER NOT NULL, currency TEXT NOT NULL, card TEXT NOT NULL,
     outcome TEXT NOT NULL, settles_at INTEGER NOT NULL, callbacks INTEGER NOT NULL);
   CREATE INDEX IF NOT EXISTS callbacks_due ON charges (settles_at) WHERE callbacks > 0;
   CREATE TABLE IF NOT EXISTS refunds (key TEXT PRIMARY KEY, charge TEXT NOT NULL REFERENCES charges, amount INTEGER NOT NULL);
   CREATE INDEX IF NOT EXISTS refunds_by_charge ON refunds (charge);`,
  `ALTER TABLE charges ADD session TEXT;
   ALTER TABLE charges ADD return_url TEXT;
   ALTER TABLE charges ADD refusals INTEGER NOT NULL DEFAULT 0;
   CREATE UNIQUE INDEX charges_by_session ON charges (session);
   ALTER TABLE refunds ADD label TEXT;
   ALTER TABLE refunds ADD fails_at INTEGER;
   ALTER TABLE refunds ADD status TEXT NOT NULL DEFAULT 'succeeded';
   UPDATE refunds SET label = key;
   CREATE TABLE responses (key TEXT PRIMARY KEY, status INTEGER NOT NULL, message TEXT, lapses_at INTEGER NOT NULL);`,
];

export class ProviderError extends Error {
  name = "ProviderError";

  /**
   * @param {number} status The response's HTTP status.
   * @param {string} message
   */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/**
 * Whether the provider has decided against a request. After any other error, such as a timeout, 409 or 500, the request
 * may still take effect.
 * @param {any} error
 */
export const isRefusal = (error) => [400, 402, 403, 404].includes(error?.status);

export class Provider {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, MIGRATIONS);
  }

  /**
   * Prepares a payment. This must not move money.
   * @param {Order} order Its `reference` is the idempotency key.
   * @param {{amount: number, currency: string, expiresAt?: number}} request
   * @returns {Promise<Pick<Order, "session" | "paymentUrl" | "paymentKey">>} the page on which the buyer pays, or the
   *   `paymentKey` at once if the method needs no page
   */
  async start({ reference, card, returnUrl }, { amount, currency, expiresAt }) {
    this.#database.run(
      `INSERT INTO charges (id, session, key, amount, currency, card, return_url, outcome, settles_at, callbacks)
       VALUES (?, ?, ?, ?, ?, ?, ?, 'open', ?, 0) ON CONFLICT (key) DO NOTHING`,
      `ch_${randomUUID()}`,
      `cs_${randomUUID()}`,
      reference,
      amount,
      currency,
      String(card),
      returnUrl ?? null,
      expiresAt ?? Date.now() + PAGE_VALID_MS,
    );

    const [{ id, session }] = this.#database.all("SELECT * FROM charges WHERE key = ?", reference);
    return card === "hosted" ? { session, paymentUrl: `hosted?session=${session}` } : { session, paymentKey: id };
  }

  /**
   * Looks a payment up by one of the provider's own ids.
   * @param {Order} order
   * @returns {Promise<Payment | undefined>} nothing if there is no id yet, or the provider does not know it
   */
  async status({ charge, paymentKey, session }) {
    const row = this.#find(charge ?? paymentKey ?? session);
    return (
      row && {
        status: row.status,
        charge: row.status === "open" ? null : row.id,
        reference: row.key,
        amount: row.amount,
      }
    );
  }

  /**
   * Takes the money that the buyer has authorised. A provider that needs no confirmation gives no `paymentKey`.
   * @param {Order} order Its `reference` is the idempotency key.
   * @param {number} amount
   */
  async confirm({ reference, paymentKey }, amount) {
    const row = this.#find(paymentKey);
    this.#respondOnce(`confirm ${reference}`, row?.card, () => {
      if (row?.status !== "open" || row.id !== paymentKey || row.key !== reference || row.amount !== amount)
        throw new ProviderError(400, "the payment cannot be confirmed");

      // A bank transfer fails at its deadline, unless `settleTransfer` is called before then.
      if (row.card === "transfer") return this.#settle(row, "failed", row.settles_at);
      this.#settle(
        row,
        row.card === "declined" ? "failed" : "succeeded",
        row.card === "slow" ? Date.now() + SLOW_BANK_MS : 0,
      );
      if (row.card === "declined") throw new ProviderError(402, "the card was declined");
    });
  }

  /**
   * Makes sure that an unpaid payment can no longer succeed, and throws if it is too late for that.
   * @param {Order} order
   */
  async expire({ charge, session }) {
    const row = this.#find(charge ?? session);
    if (row.status === "succeeded") throw new ProviderError(400, "the payment has succeeded");
    this.#settle(row, "failed", 0);
  }

  /**
   * @param {string} key An idempotency key.
   * @param {string} charge
   * @param {number} amount
   * @param {string} label Stored with the refund, and returned by `refundsOf`.
   */
  async refund(key, charge, amount, label) {
    const row = this.#find(charge);
    this.#respondOnce(`refund ${key}`, row?.card, () => {
      if (row?.status !== "succeeded") throw new ProviderError(400, "the payment has not succeeded");
      const [{ refunded }] = this.#database.all(
        "SELECT total(amount) AS refunded FROM refunds WHERE charge = ? AND status <> 'failed'",
        charge,
      );
      if (amount <= 0 || refunded + amount > row.amount) throw new ProviderError(400, "the amount cannot be refunded");
      if (row.card === "whole-only" && amount < row.amount) throw new ProviderError(403, "no partial refunds");
      if (row.card === "refund-refused" && row.refusals === 0) {
        this.#database.run("UPDATE charges SET refusals = 1 WHERE id = ?", charge);
        throw new ProviderError(403, "the bank is closed");
      }

      this.#database.run(
        "INSERT INTO refunds (key, charge, amount, label, fails_at) VALUES (?, ?, ?, ?, ?)",
        `re_${randomUUID()}`,
        charge,
        amount,
        label,
        row.card === "refund-fails" ? Date.now() + SLOW_BANK_MS : null,
      );
    });
  }

  /**
   * @param {string} charge
   * @returns {Promise<{refunds: ProviderRefund[], isWholeOnly: boolean}>} all refunds of a payment, and whether it can
   *   only be refunded whole
   */
  async refundsOf(charge) {
    const refunds = this.#database.all("SELECT label, amount, status FROM refunds WHERE charge = ?", charge);
    return { refunds, isWholeOnly: this.#find(charge).card === "whole-only" };
  }

  /**
   * Simulates the buyer on the provider's page.
   * @param {string} session
   * @param {string} card A test card, or `cancel`.
   * @returns {string | undefined} where the buyer goes next, if the session exists
   */
  submitPage(session, card) {
    const row = this.#find(session);
    if (row?.status !== "open" || card === "cancel") return row?.return_url;
    this.#database.run("UPDATE charges SET card = ? WHERE id = ?", card, row.id);
    return `${row.return_url}&paymentKey=${row.id}`;
  }

  /**
   * Simulates the buyer's bank: completes or fails a pending transfer.
   * @param {string} charge
   * @param {boolean} arrives
   */
  settleTransfer(charge, arrives) {
    const row = this.#find(charge);
    if (row.card === "transfer" && row.status === "pending") this.#settle(row, arrives ? "succeeded" : "failed", 0);
  }

  /** Simulates the buyer's bank: returns the refunds that it could not credit. */
  failRefunds() {
    for (const { charge } of this.#database.all(
      "UPDATE refunds SET status = 'failed', fails_at = NULL WHERE fails_at <= ? RETURNING charge",
      Date.now(),
    ))
      this.#database.run("UPDATE charges SET callbacks = callbacks + 1 WHERE id = ?", charge);
  }

  /** Repeats each callback until the shop accepts it. @param {string} url */
  async sendCallbacks(url) {
    for (const { id, key } of this.#database.all(
      "SELECT id, key FROM charges WHERE callbacks > 0 AND settles_at <= ?",
      Date.now(),
    )) {
      const response = await fetch(url, {
        method: "POST",
        body: JSON.stringify({ reference: key }),
        signal: AbortSignal.timeout(10_000),
      });
      await response.arrayBuffer();
      if (response.ok) this.#database.run("UPDATE charges SET callbacks = callbacks - 1 WHERE id = ?", id);
    }
  }

  /**
   * Runs `action` for a key that is new or has lapsed, and otherwise repeats the key's first response.
   * @param {string} key
   * @param {string | undefined} card
   * @param {() => void} action
   */
  #respondOnce(key, card, action) {
    const [stored] = this.#database.all("SELECT * FROM responses WHERE key = ? AND lapses_at > ?", key, Date.now());
    let { status = 200, message = null } = stored ?? {};

    if (!stored) {
      try {
        action();
      } catch (error) {
        if (!(error instanceof ProviderError)) throw error;
        ({ status, message } = error);
      }
      this.#database.run("REPLACE INTO responses VALUES (?, ?, ?, ?)", key, status, message, Date.now() + KEY_VALID_MS);
      if (card === "timeout") throw new Error("the provider has not answered");
    }

    if (status !== 200) throw new ProviderError(status, message);
  }

  /**
   * @param {{id: string, card: string}} row
   * @param {"succeeded" | "failed"} outcome
   * @param {number} atMs The payment is pending until then.
   */
  #settle({ id, card }, outcome, atMs) {
    const callbacks = card === "twice" ? 2 : 1;
    this.#database.run(
      "UPDATE charges SET outcome = ?, settles_at = ?, callbacks = ? WHERE id = ?",
      outcome,
      atMs,
      callbacks,
      id,
    );
  }

  /** @param {string | null} [id] A payment's or a session's id. */
  #find(id = null) {
    const [row] = this.#database.all("SELECT * FROM charges WHERE id = ? OR session = ?", id, id);
    if (!row) return undefined;

    const isSettled = row.settles_at <= Date.now();
    if (row.outcome === "open") return { ...row, status: isSettled ? "failed" : "open" };
    return { ...row, status: isSettled ? row.outcome : "pending" };
  }
}
