// @ts-check
// Stores orders and refunds. An order's state is saved before the external call for that state is made, so the call
// can be repeated after a crash. The states are:
//
//   open ─> reserving ─> charging ─> pending ─> paid ─> booked
//     └─────(card)──────────┘           │         └───> unbooked (a refund is due)
//                                       └─> ending ─> declined

import { randomUUID } from "node:crypto";
import { Database } from "./database.mjs";

/** @typedef {"open" | "reserving" | "charging" | "pending" | "paid" | "booked" | "unbooked" | "ending" | "declined"} State */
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
 * @property {string | null} charge The provider's id of the payment.
 * @property {string | null} problem Why the last attempt to advance the order failed.
 */
/**
 * A refund's state is `due` until the provider has paid it (`sent`) and the shop has reported that to usher (`marked`).
 * It is `manual` if staff marked it as paid before the shop could pay it.
 * @typedef {{refund: string, state: "due" | "sent" | "marked" | "manual", amount: number | null}} Refund
 */

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS orders (
    reference TEXT PRIMARY KEY, opening TEXT NOT NULL, hold TEXT NOT NULL, payment TEXT NOT NULL,
    booking TEXT NOT NULL UNIQUE, state TEXT NOT NULL, details TEXT NOT NULL, charge TEXT UNIQUE, problem TEXT,
    UNIQUE (opening, hold, payment));
  CREATE INDEX IF NOT EXISTS orders_by_state ON orders (state);
  CREATE TABLE IF NOT EXISTS refunds (
    refund TEXT PRIMARY KEY, reference TEXT NOT NULL REFERENCES orders, state TEXT NOT NULL, amount INTEGER);
  CREATE INDEX IF NOT EXISTS refunds_by_order ON refunds (reference);
  CREATE INDEX IF NOT EXISTS refunds_by_state ON refunds (state);`;

export class Orders {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, SCHEMA);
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
   * @param {Pick<Order, "state"> & Partial<Pick<Order, "paid" | "card" | "slow" | "charge" | "passes" | "bookedAtMs">>} changes
   */
  update(order, changes) {
    const { state, charge, items, paid, card, slow, passes, bookedAtMs } = { ...order, ...changes };
    this.#database.run(
      "UPDATE orders SET state = ?, charge = ?, details = ? WHERE reference = ? AND state = ?",
      state,
      charge,
      JSON.stringify({ items, paid, card, slow, passes, bookedAtMs }),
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

  /** @param {string} charge */
  findByCharge(charge) {
    return this.#selectWhere("charge = ?", charge).at(0);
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
    return this.#selectWhere(`state IN ('reserving', 'charging', 'paid', 'ending')
      OR reference IN (SELECT reference FROM refunds WHERE state IN ('due', 'sent'))`);
  }

  /** Returns the orders that are waiting for the payment provider's result. */
  pending() {
    return this.#selectWhere("state = 'pending'");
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
  updateRefund({ refund, state, amount }) {
    this.#database.run("UPDATE refunds SET state = ?, amount = ? WHERE refund = ?", state, amount, refund);
  }

  /**
   * @param {Order} order
   * @returns {Refund[]}
   */
  refundsOf(order) {
    return this.#database.all(
      "SELECT refund, state, amount FROM refunds WHERE reference = ? ORDER BY rowid",
      order.reference,
    );
  }

  /**
   * @param {string} condition
   * @param {string[]} values
   * @returns {Order[]}
   */
  #selectWhere(condition, ...values) {
    const rows = this.#database.all(`SELECT * FROM orders WHERE ${condition} ORDER BY rowid`, ...values);
    return rows.map(({ details, ...row }) => Object.assign(row, JSON.parse(details)));
  }
}
