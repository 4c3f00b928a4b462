// @ts-check
// Email addresses of visitors who are on usher's waitlist, or wait for a cinema.

import { Database } from "./database.mjs";

const SCHEMA = `CREATE TABLE IF NOT EXISTS contacts (
  opening TEXT NOT NULL, ticket TEXT NOT NULL, email TEXT NOT NULL, added TEXT NOT NULL DEFAULT (datetime()),
  PRIMARY KEY (opening, ticket, email))`;
/** The `enter_by` of the last call that the address was told of, in milliseconds since 1970. */
const LAST_CALL = "ALTER TABLE contacts ADD COLUMN last_call INTEGER NOT NULL DEFAULT 0";
/** The queue number, which stays when a member moves their place to another device. */
const NUMBER = "ALTER TABLE contacts ADD COLUMN number INTEGER";
/**
 * The most email addresses stored per queue ticket. Queue tickets are public, so a new address must never replace an
 * earlier one.
 */
const MAX_EMAILS_PER_TICKET = 3;
/** Email addresses that are left over are deleted after this many days. */
const RETENTION_DAYS = 180;

export class Waitlist {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, [SCHEMA, LAST_CALL, NUMBER]);
  }

  /**
   * @param {{opening: string, ticket: string, number: number | null, email: string}} contact
   * @returns {boolean} false if the ticket has too many addresses
   */
  add({ opening, ticket, number, email }) {
    const existing = this.#emailsForTicket(opening, ticket);
    if (existing.includes(email)) return true;
    return (
      existing.length < MAX_EMAILS_PER_TICKET &&
      this.#database.run(
        "INSERT INTO contacts (opening, ticket, number, email) VALUES (?, ?, ?, ?)",
        opening,
        ticket,
        number,
        email,
      )
    );
  }

  /**
   * Moves the addresses of a place's earlier queue tickets to its current one.
   * @param {{opening: string, ticket: string, number: number}} place
   */
  follow({ opening, ticket, number }) {
    this.#database.run(
      "UPDATE OR IGNORE contacts SET ticket = ? WHERE opening = ? AND number = ?",
      ticket,
      opening,
      number,
    );
  }

  /**
   * Sends a message to each address of a queue ticket and then deletes the address, so that a repeated webhook sends no
   * duplicates.
   * @param {{opening: string, ticket: string}} visitor
   * @param {(email: string) => Promise<void>} send
   */
  async notify({ opening, ticket }, send) {
    for (const email of this.#emailsForTicket(opening, ticket)) {
      await send(email);
      this.#database.run("DELETE FROM contacts WHERE opening = ? AND ticket = ? AND email = ?", opening, ticket, email);
    }
  }

  /**
   * Sends one message about a call to each address of a queue ticket. The addresses stay, because a visitor whose call
   * is declined or withdrawn goes on waiting, and can be called again.
   * @param {{opening: string, ticket: string, enter_by: string}} call
   * @param {(email: string) => Promise<void>} send
   */
  async notifyOfCall({ opening, ticket, enter_by: enterBy }, send) {
    const call = Date.parse(enterBy);
    const untold = "opening = ? AND ticket = ? AND last_call < ?";

    for (const { email } of this.#database.all(`SELECT email FROM contacts WHERE ${untold}`, opening, ticket, call)) {
      await send(email);
      this.#database.run(
        `UPDATE contacts SET last_call = ? WHERE ${untold} AND email = ?`,
        call,
        opening,
        ticket,
        call,
        email,
      );
    }
  }

  deleteExpired() {
    this.#database.run("DELETE FROM contacts WHERE added < datetime('now', ?)", `-${RETENTION_DAYS} days`);
  }

  /**
   * @param {string} opening
   * @param {string} ticket
   * @returns {string[]}
   */
  #emailsForTicket(opening, ticket) {
    return this.#database
      .all("SELECT email FROM contacts WHERE opening = ? AND ticket = ?", opening, ticket)
      .map(({ email }) => email);
  }
}
