// @ts-check
// Email addresses of visitors on usher's waitlist, kept until it is their turn.

import { Database } from "./database.mjs";

const SCHEMA = `CREATE TABLE IF NOT EXISTS contacts (
  opening TEXT NOT NULL, ticket TEXT NOT NULL, email TEXT NOT NULL, added TEXT NOT NULL DEFAULT (datetime()),
  PRIMARY KEY (opening, ticket, email))`;
/**
 * The most email addresses stored per queue ticket. Queue tickets are public, so a new address must never replace an
 * earlier one.
 */
const MAX_EMAILS_PER_TICKET = 3;
/** Email addresses of visitors who are never admitted are deleted after this many days. */
const RETENTION_DAYS = 180;

export class Waitlist {
  #database;

  /** @param {string} file */
  constructor(file) {
    this.#database = new Database(file, [SCHEMA]);
  }

  /**
   * @param {{opening: string, ticket: string, email: string}} contact
   * @returns {boolean} false if the ticket has too many addresses
   */
  add({ opening, ticket, email }) {
    const existing = this.#emailsForTicket(opening, ticket);
    if (existing.includes(email)) return true;
    return (
      existing.length < MAX_EMAILS_PER_TICKET &&
      this.#database.run("INSERT INTO contacts (opening, ticket, email) VALUES (?, ?, ?)", opening, ticket, email)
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
