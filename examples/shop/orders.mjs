// @ts-check
// The shop's database. Each step is stored before the call that performs it, and is repeated after a crash.
//
//   open ─> reserving ─> charging ─> pending ─> paid ─> booked
//     └─────(card)──────────┘           │         └───> unbooked (a refund is due)
//                                       └─> ending ─> declined

import { randomUUID } from "node:crypto";
import { Database } from "./database.mjs";

/** @typedef {"open" | "reserving" | "charging" | "pending" | "paid" | "booked" | "unbooked" | "ending" | "declined"} State */
/**
 * @typedef {object} Order
 * @property {string} reference Unguessable: whoever knows it can pay the order.
 * @property {string} opening
 * @property {string} hold
 * @property {string} payment The id that usher's page chose.
 * @property {string} booking Never sent to the visitor, who could otherwise use up the id before the shop does.
 * @property {State} state
 * @property {import("./prices.mjs").Item[]} items
 * @property {Record<string, import("./prices.mjs").Money>} paid What is charged for each seat.
 * @property {string} [card] The payment method.
 * @property {{payment: string, pay_by: string}} [slow]
 * @property {string | null} charge The provider's id of the payment.
 * @property {string | null} problem Why the last attempt to advance the order failed.
 */
/**
 * `sent`: the provider has paid it. `marked`: usher knows that. `manual`: staff marked it as paid first.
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
   * One order per payment attempt, however often the visitor reloads the page.
   * @param {Pick<Order, "opening" | "hold" | "payment" | "items" | "paid">} order
   */
  create({ opening, hold, payment, ...details }) {
    this.#database.run(
      `INSERT INTO orders (reference, booking, opening, hold, payment, state, details) VALUES (?, ?, ?, ?, ?, 'open', ?)
       ON CONFLICT (opening, hold, payment) DO NOTHING`,
      randomUUID(), randomUUID(), opening, hold, payment, JSON.stringify(details));
    return this.#where("opening = ? AND hold = ? AND payment = ?", opening, hold, payment)[0];
  }

  /**
   * Does nothing if the order has left the state in which it was read.
   * @param {Order} order
   * @param {Pick<Order, "state"> & Partial<Pick<Order, "paid" | "card" | "slow" | "charge">>} changes
   */
  update(order, changes) {
    const { state, charge, items, paid, card, slow } = { ...order, ...changes };
    this.#database.run(
      "UPDATE orders SET state = ?, charge = ?, details = ? WHERE reference = ? AND state = ?",
      state, charge, JSON.stringify({ items, paid, card, slow }), order.reference, order.state);
  }

  /**
   * @param {string} reference
   * @param {string | null} problem
   * @returns {boolean} whether it differs from the previous one
   */
  setProblem(reference, problem) {
    return this.#database.run("UPDATE orders SET problem = ? WHERE reference = ? AND problem IS NOT ?", problem, reference, problem);
  }

  /** @param {string} reference */
  get(reference) {
    return this.#where("reference = ?", reference).at(0);
  }

  /** @param {string} charge */
  findByCharge(charge) {
    return this.#where("charge = ?", charge).at(0);
  }

  /**
   * @param {string} opening
   * @param {string} booking
   */
  findByBooking(opening, booking) {
    return this.#where("opening = ? AND booking = ?", opening, booking).at(0);
  }

  all() {
    return this.#where("TRUE");
  }

  /** Orders whose next step is the shop's. */
  unfinished() {
    return this.#where(`state IN ('reserving', 'charging', 'paid', 'ending')
      OR reference IN (SELECT reference FROM refunds WHERE state IN ('due', 'sent'))`);
  }

  /** Orders that wait for the provider. */
  pending() {
    return this.#where("state = 'pending'");
  }

  /** @returns {string[]} the openings in which a refund can become due */
  openingsWithBookings() {
    return this.#database.all("SELECT DISTINCT opening FROM orders WHERE state = 'booked'").map((row) => row.opening);
  }

  /**
   * The primary key makes repeated reports of a refund harmless.
   * @param {Order} order
   * @param {string} refund
   */
  addRefund(order, refund) {
    this.#database.run("INSERT INTO refunds (refund, reference, state) VALUES (?, ?, 'due') ON CONFLICT DO NOTHING", refund, order.reference);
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
    return this.#database.all("SELECT refund, state, amount FROM refunds WHERE reference = ? ORDER BY rowid", order.reference);
  }

  /**
   * @param {string} condition
   * @param {string[]} values
   * @returns {Order[]}
   */
  #where(condition, ...values) {
    const rows = this.#database.all(`SELECT * FROM orders WHERE ${condition} ORDER BY rowid`, ...values);
    return rows.map(({ details, ...row }) => Object.assign(row, JSON.parse(details)));
  }
}
