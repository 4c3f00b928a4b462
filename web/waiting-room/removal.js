// @ts-check
// Finds out whether an operator or the address's limit removed the queue ticket. Only the ticket's history has this, so it is read
// once after the ticket has ended, and the result is stored.

import { Problem, pause, spread as withJitter } from "../shared/session.js";

const MAX_ATTEMPTS = 5;
const FIRST_RETRY_MS = 2_000;

export class Removal {
  /** The queue ticket whose history has been requested. */
  #requestedTicket = "";
  /** Whether the first request for the history is still in flight. */
  isLoading = false;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {() => void} onChange
   */
  constructor(session, onChange) {
    this.session = session;
    this.onChange = onChange;
  }

  /** @returns {{reason: string | null, isAbandoned?: boolean} | null} */
  get #storedRemoval() {
    const stored = this.session.recall("removal");
    return stored && stored.ticket === this.session.ticket ? stored : null;
  }

  /** The operator's reason; null if the ticket was not removed. */
  get reason() {
    return this.#storedRemoval?.reason ?? null;
  }

  /** Whether the place went to a newcomer from the same address while the visitor was away. */
  get isAbandoned() {
    return Boolean(this.#storedRemoval?.isAbandoned);
  }

  /** Looks up the removal reason once the queue ticket has ended, retrying with backoff.
   * @param {{state: string, as_of?: string}} place */
  async follow({ state, as_of: asOf }) {
    const { ticket = "" } = this.session;
    if (!["spent", "done"].includes(state) || this.#requestedTicket === ticket || this.#storedRemoval) return;
    this.#requestedTicket = ticket;
    this.isLoading = true;
    for (let attempt = 0; attempt < MAX_ATTEMPTS && ticket === this.session.ticket; attempt++) {
      const isAnswered = await this.#fetchRemovalReason(ticket, asOf);
      this.isLoading = false;
      this.onChange();
      if (isAnswered) return;
      await pause(withJitter(FIRST_RETRY_MS * 2 ** attempt));
    }
  }

  /**
   * @param {string} ticket
   * @param {string | undefined} asOf
   * @returns {Promise<boolean>} False if the request failed temporarily and should be retried.
   */
  async #fetchRemovalReason(ticket, asOf) {
    try {
      /** @type {import("./story.js").History} */
      const { events } = await this.session.history(asOf);
      this.session.remember("removal", {
        ticket,
        reason: events.find(({ event }) => event === "TicketsRemoved")?.reason ?? null,
        isAbandoned: events.some(({ event }) => event === "TicketsAbandoned"),
      });
      return true;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      return !problem.passing;
    }
  }
}
