// @ts-check
// How many turns the visitor has missed. Only the server knows, because a sleeping phone does not see a turn go by.

import { Problem } from "../shared/session.js";

/** The shortest `enter_within_s`. Nobody can miss a turn sooner after joining. */
const MIN_TURN_MS = 5_000;

export class MissedTurns {
  /** Null until the server has answered for the present turn or absence. @type {number | null} */
  count = null;
  /** When this page began to join with a new place. */
  joinedAt = 0;
  #askedFor = "";

  /** @param {import("../shared/session.js").Session} session @param {() => void} onChange */
  constructor(session, onChange) {
    this.session = session;
    this.onChange = onChange;
  }

  /** @param {{state: string, enter_by?: string | null} | null} ticket */
  async follow(ticket) {
    // The deadline tells two turns apart if the page saw nothing between them.
    const turn = ticket && ["admitted", "away"].includes(ticket.state) ? `${ticket.state} ${ticket.enter_by}` : "";
    if (turn === this.#askedFor) return;
    this.#askedFor = turn;
    this.count = turn && Date.now() - this.joinedAt < MIN_TURN_MS ? 0 : null;
    if (!turn || this.count === 0) return;
    try {
      const { missed } = await this.session.details();
      if (turn !== this.#askedFor) return;
      this.count = missed;
      this.onChange();
    } catch (problem) {
      // The count stays unknown for this turn.
      if (!(problem instanceof Problem)) throw problem;
    }
  }
}
