// @ts-check
// A simulated payment provider: replace `charge`, `status` and `refund` with calls to yours. Like a real provider, it
// has its own database, honours idempotency keys, and repeats each callback until the shop accepts it.

import { randomUUID } from "node:crypto";
import { Database } from "./database.mjs";

/**
 * The simulated payment methods. `slow` succeeds after eight seconds. `twice` sends its callback twice. `timeout` loses
 * the first response to each charge and refund. `transfer` stays pending until the customer pays.
 */
export const CARDS = ["good", "declined", "slow", "twice", "timeout", "transfer"];
const SLOW_CARD_DELAY_MS = 8_000;

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS charges (
    id TEXT PRIMARY KEY, key TEXT NOT NULL UNIQUE, amount INTEGER NOT NULL, currency TEXT NOT NULL, card TEXT NOT NULL,
    outcome TEXT NOT NULL, settles_at INTEGER NOT NULL, callbacks INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS callbacks_due ON charges (settles_at) WHERE callbacks > 0;
  CREATE TABLE IF NOT EXISTS refunds (key TEXT PRIMARY KEY, charge TEXT NOT NULL REFERENCES charges, amount INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS refunds_by_charge ON refunds (charge);`;

export class Provider {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, SCHEMA);
  }

  /**
   * @param {string} key An idempotency key.
   * @param {{amount: number, currency: string, card: string, expiresAt?: number}} request
   * @returns {Promise<string>} the charge's id
   */
  async charge(key, { amount, currency, card, expiresAt }) {
    // A bank transfer fails at its deadline, unless `settleTransfer` is called before then.
    const outcome = card === "declined" || card === "transfer" ? "failed" : "succeeded";
    const settlesAt = expiresAt ?? (card === "slow" ? Date.now() + SLOW_CARD_DELAY_MS : 0);
    const isNew = this.#database.run(
      "INSERT INTO charges VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (key) DO NOTHING",
      `ch_${randomUUID()}`,
      key,
      amount,
      currency,
      card,
      outcome,
      settlesAt,
      card === "twice" ? 2 : 1,
    );
    const [charge] = this.#database.all("SELECT * FROM charges WHERE key = ?", key);
    if (charge.amount !== amount || charge.currency !== currency)
      throw new Error("provider: the key was used for another charge");
    if (isNew && card === "timeout") throw new Error("provider: timeout");
    return charge.id;
  }

  /**
   * @param {string} id
   * @returns {Promise<"pending" | "succeeded" | "failed">}
   */
  async status(id) {
    const charge = this.#findCharge(id);
    return charge.settles_at > Date.now() ? "pending" : charge.outcome;
  }

  /**
   * @param {string} key An idempotency key.
   * @param {string} id The id of the charge to refund.
   * @param {number} amount
   */
  async refund(key, id, amount) {
    if ((await this.status(id)) !== "succeeded") throw new Error("provider: the charge has not succeeded");
    const [existing] = this.#database.all("SELECT * FROM refunds WHERE key = ?", key);
    if (existing?.charge === id && existing.amount === amount) return;
    if (existing) throw new Error("provider: the key was used for another refund");
    const charge = this.#findCharge(id);
    const [{ refunded }] = this.#database.all("SELECT total(amount) AS refunded FROM refunds WHERE charge = ?", id);
    if (amount <= 0 || refunded + amount > charge.amount) throw new Error("provider: the amount cannot be refunded");
    this.#database.run("INSERT INTO refunds VALUES (?, ?, ?)", key, id, amount);
    if (charge.card === "timeout") throw new Error("provider: timeout");
  }

  /**
   * Simulates the customer's bank: completes or fails a pending transfer.
   * @param {string} id
   * @param {boolean} arrives
   */
  settleTransfer(id, arrives) {
    this.#database.run(
      "UPDATE charges SET outcome = ?, settles_at = 0 WHERE id = ? AND card = 'transfer' AND settles_at > ?",
      arrives ? "succeeded" : "failed",
      id,
      Date.now(),
    );
  }

  /** @param {string} url */
  async sendCallbacks(url) {
    for (const { id } of this.#database.all(
      "SELECT id FROM charges WHERE callbacks > 0 AND settles_at <= ?",
      Date.now(),
    )) {
      const response = await fetch(url, {
        method: "POST",
        body: JSON.stringify({ charge: id }),
        signal: AbortSignal.timeout(10_000),
      });
      await response.arrayBuffer();
      if (response.ok) this.#database.run("UPDATE charges SET callbacks = callbacks - 1 WHERE id = ?", id);
    }
  }

  /** @param {string} id */
  #findCharge(id) {
    const [charge] = this.#database.all("SELECT * FROM charges WHERE id = ?", id);
    if (!charge) throw new Error("provider: unknown charge");
    return charge;
  }
}
