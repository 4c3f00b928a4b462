// @ts-check
// Stores orders and refunds. An order's state is saved before the external call for that state is made, so the call
// can be repeated after a crash. The states are:
//
//   open ─> reserving ─> charging ─> paying ─> confirming ─> pending ─> paid ─> booked
//     └─────(card)──────────┘          │           │            │         └───> unbooked (a refund is due)
//                                      └─> closing ┴────────────┴─> ending ─> declined
//
// The buyer is on the provider's page during `paying`. From there on, what the provider reports decides: an order that
// is `closing` still becomes `paid` if the money has been taken.

import { randomUUID } from "node:crypto";
import { Database } from "./database.mjs";

/** @typedef {"open" | "reserving" | "charging" | "paying" | "confirming" | "closing" | "pending" | "paid" | "booked"
 *   | "unbooked" | "ending" | "declined"} State */
/**
 * @typedef {object} Order
 * @property {string} reference The order's id. It must be unguessable, because it is all one needs to pay the order
 *   and to return from the payment.
 * @property {string} opening
 * @property {string} hold
 * @property {string} payment The payment id that usher's seat page generated.
 * @property {string} booking The booking id. Kept from the visitor, who could otherwise use it before the shop does.
 * @property {State} state
 * @property {import("./prices.mjs").Item[]} items
 * @property {Record<string, import("./prices.mjs").Money>} paid What is charged for each seat.
 * @property {string} [card] The payment method.
 * @property {{payment: string, pay_by: string}} [slow] The payment id and deadline of a bank transfer.
 * @property {string[]} [passes] Hashes of the latest passes that usher accepted for this order.
 * @property {number} [bookedAtMs]
 * @property {string} [returnUrl] Where the provider sends the buyer, whether or not they have paid.
 * @property {string} [paymentUrl] The provider's page.
 * @property {string} [session] The provider's id of that page, if it has one.
 * @property {string} [paymentKey] The payment id that the buyer brought back from that page. It may be forged.
 * @property {"cancelled" | "declined" | "failed"} [result] Why the shop has ended the payment.
 * @property {string | null} charge The provider's id of the payment, as the provider has reported it.
 * @property {string | null} problem Why the last attempt to advance the order failed.
 */
/**
 * @typedef {object} Refund
 * @property {string} refund usher's id.
 * @property {"due" | "sent" | "marked" | "manual" | "escalated"} state It is `sent` once the provider has accepted it,
 *   and `marked` once it has succeeded and usher knows that. It is `manual` if staff repay it instead.
 * @property {number | null} amount
 * @property {number | null} checkAtMs When the shop's timer next looks at it.
 * @property {number} [attempts] How often it was sent to the provider.
 * @property {number} [refusals] How many of those attempts the provider refused.
 * @property {number} [retryAtMs] The earliest time for the next attempt.
 * @property {number} [markedAtMs]
 * @property {string} [problem] Why its last step failed.
 * @property {string} [reason] Why it was escalated.
 */

const MIGRATIONS = [
  `CREATE TABLE IF NOT EXISTS orders (
     reference TEXT PRIMARY KEY, opening TEXT NOT NULL, hold TEXT NOT NULL, payment TEXT NOT NULL,
     booking TEXT NOT NULL UNIQUE, state TEXT NOT NULL, details TEXT NOT NULL, charge TEXT UNIQUE, problem TEXT,
     UNIQUE (opening, hold, payment));
   CREATE INDEX IF NOT EXISTS orders_by_state ON orders (state);
   CREATE TABLE IF NOT EXISTS refunds (
     refund TEXT PRIMARY KEY, reference TEXT NOT NULL REFERENCES orders, state TEXT NOT NULL, amount INTEGER);
   CREATE INDEX IF NOT EXISTS refunds_by_order ON refunds (reference);`,
  `ALTER TABLE refunds ADD checkAtMs INTEGER DEFAULT 0;
   ALTER TABLE refunds ADD details TEXT NOT NULL DEFAULT '{}';
   CREATE INDEX refunds_by_time ON refunds (checkAtMs);`,
];

/** An order's other fields are stored as JSON in `details`. */
const COLUMNS = new Set(["reference", "opening", "hold", "payment", "booking", "state", "charge", "problem"]);

/** @param {any} row */
const withDetails = ({ details, ...row }) => Object.assign(row, JSON.parse(details));

export class Orders {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, MIGRATIONS);
  }

  /**
   * Creates the order for a payment attempt, or returns the existing one if the visitor reloaded the page.
   * @param {Pick<Order, "opening" | "hold" | "payment" | "items" | "paid">} order
   */
  create({ opening, hold, payment, ...details }) {
    this.#database.run(
      `INSERT INTO orders (reference, booking, opening, hold, payment, state, details) VALUES (?, ?, ?, ?, ?, 'open', ?)
       ON CONFLICT (opening, hold, payment) DO NOTHING`,
      randomUUID(),
      randomUUID(),
      opening,
      hold,
      payment,
      JSON.stringify(details),
    );
    return /** @type {Order} */ (this.findByPayment({ opening, hold, payment }));
  }

  /** @param {Pick<Order, "opening" | "hold" | "payment">} ids */
  findByPayment({ opening, hold, payment }) {
    return this.#selectWhere("opening = ? AND hold = ? AND payment = ?", opening, hold, payment).at(0);
  }

  /**
   * Updates the order, unless its stored state has changed since it was read.
   * @param {Order} order
   * @param {Pick<Order, "state"> & Partial<Order>} changes
   */
  update(order, changes) {
    const updated = { ...order, ...changes };
    const details = Object.entries(updated).filter(([name]) => !COLUMNS.has(name));
    this.#database.run(
      "UPDATE orders SET state = ?, charge = ?, details = ? WHERE reference = ? AND state = ?",
      updated.state,
      updated.charge,
      JSON.stringify(Object.fromEntries(details)),
      order.reference,
      order.state,
    );
  }

  /**
   * @param {string} reference
   * @param {string | null} problem
   * @returns {boolean} whether the order's stored error message changed
   */
  setProblem(reference, problem) {
    return this.#database.run(
      "UPDATE orders SET problem = ? WHERE reference = ? AND problem IS NOT ?",
      problem,
      reference,
      problem,
    );
  }

  /** @param {string} reference */
  get(reference) {
    return this.#selectWhere("reference = ?", reference).at(0);
  }

  /**
   * @param {string} opening
   * @param {string} booking
   */
  findByBooking(opening, booking) {
    return this.#selectWhere("opening = ? AND booking = ?", opening, booking).at(0);
  }

  all() {
    return this.#selectWhere("TRUE");
  }

  /** Returns the orders that have a payment, booking or refund step for the shop to perform. */
  unfinished() {
    return this.#selectWhere(
      `state IN ('reserving', 'charging', 'confirming', 'closing', 'paid', 'ending')
       OR reference IN (SELECT reference FROM refunds WHERE checkAtMs <= ?)`,
      Date.now(),
    );
  }

  /** Returns the orders that are waiting for the buyer or for the payment provider's result. */
  pending() {
    return this.#selectWhere("state IN ('paying', 'pending')");
  }

  /** @returns {string[]} the openings in which a refund can become due */
  openingsWithBookings() {
    return this.#database.all("SELECT DISTINCT opening FROM orders WHERE state = 'booked'").map((row) => row.opening);
  }

  /**
   * Records a refund as due. The primary key makes a duplicate notification harmless.
   * @param {Order} order
   * @param {string} refund
   */
  addRefund(order, refund) {
    this.#database.run(
      "INSERT INTO refunds (refund, reference, state) VALUES (?, ?, 'due') ON CONFLICT DO NOTHING",
      refund,
      order.reference,
    );
  }

  /** @param {Refund} refund */
  updateRefund({ refund, state, amount, checkAtMs, ...details }) {
    this.#database.run(
      "UPDATE refunds SET state = ?, amount = ?, checkAtMs = ?, details = ? WHERE refund = ?",
      state,
      amount,
      checkAtMs,
      JSON.stringify(details),
      refund,
    );
  }

  /**
   * @param {Order} order
   * @returns {Refund[]}
   */
  refundsOf(order) {
    const sql = "SELECT refund, state, amount, checkAtMs, details FROM refunds WHERE reference = ? ORDER BY rowid";
    return this.#database.all(sql, order.reference).map(withDetails);
  }

  /**
   * @param {string} condition
   * @param {(string | number)[]} values
   * @returns {Order[]}
   */
  #selectWhere(condition, ...values) {
    const rows = this.#database.all(`SELECT * FROM orders WHERE ${condition} ORDER BY rowid`, ...values);
    return rows.map(withDetails);
  }
}
