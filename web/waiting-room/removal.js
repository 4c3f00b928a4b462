// @ts-check
// Whether an operator removed the queue ticket, and why. Only its history says so. That is read once, after the
// ticket has ended, and the result is stored.

import { Problem, pause, spread as withJitter } from "../shared/session.js";

const ATTEMPTS = 5;
const FIRST_RETRY_MS = 2_000;

export class Removal {
  /** The ticket whose history was requested. */
  #requestedTicket = "";
  /** Whether the first request is under way. */
  isLoading = false;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {() => void} onChange
   */
  constructor(session, onChange) {
    this.session = session;
    this.onChange = onChange;
  }

  /** @returns {{reason: string | null} | null} */
  get #stored() {
    const stored = this.session.recall("removal");
    return stored && stored.ticket === this.session.ticket ? stored : null;
  }

  /** The operator's reason; null if the ticket was not removed. */
  get reason() { return this.#stored?.reason ?? null; }

  /** @param {{state: string, as_of?: string}} place */
  async follow({ state, as_of: asOf }) {
    const { ticket = "" } = this.session;
    if (!["spent", "done"].includes(state) || this.#requestedTicket === ticket || this.#stored) return;
    this.#requestedTicket = ticket;
    this.isLoading = true;
    for (let attempt = 0; attempt < ATTEMPTS && ticket === this.session.ticket; attempt++) {
      const isAnswered = await this.#read(ticket, asOf);
      this.isLoading = false;
      this.onChange();
      if (isAnswered) return;
      await pause(withJitter(FIRST_RETRY_MS * 2 ** attempt));
    }
  }

  /**
   * @param {string} ticket
   * @param {string | undefined} asOf
   * @returns {Promise<boolean>} Whether the answer is final.
   */
  async #read(ticket, asOf) {
    try {
      /** @type {import("./story.js").History} */
      const { events } = await this.session.history(asOf);
      this.session.remember("removal", { ticket, reason: events.find(({ event }) => event === "TicketsRemoved")?.reason ?? null });
      return true;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      return !problem.passing;
    }
  }
}
