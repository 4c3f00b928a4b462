// @ts-check
// The last moment at which the visitor may hold seats. A hold prolongs the visit, but not that time, and only the
// writer knows it.

import { Problem, pause } from "../shared/session.js";

/** Too little time to choose other seats. */
const LAST_CHANCE_MS = 10_000;
/** A hold often ends together with the visit, which the queue ticket shows a moment later. */
const VISIT_END_WAIT_MS = 1_000;

export class HoldDeadline {
  #askedFor = "";
  #holdCount = 0;
  #wasAdmitted = false;
  /** Whether the writer has said that the time is over, although the visit goes on. */
  isOver = false;

  /** @param {import("../shared/session.js").Session} session @param {() => void} onChange */
  constructor(session, onChange) {
    this.session = session;
    this.onChange = onChange;
  }

  /** Null unless the visitor is inside. @returns {string | null} */
  get at() {
    const stored = this.session.recall("hold-by");
    return stored && stored.ticket === this.session.ticket ? stored.at : null;
  }

  /** Whether seats that are released now cannot be replaced. */
  get isNear() {
    return this.#leftMs < LAST_CHANCE_MS;
  }

  get #leftMs() {
    return Date.parse(this.at ?? "") - this.session.now();
  }

  /** Call it whenever the queue ticket or the holds change, and every second while inside.
   * @param {{state: string, leave_by?: string | null} | null} ticket @param {number} holdCount The live holds. */
  follow(ticket, holdCount) {
    if (!ticket) return;

    const isFreshEntry = this.#wasAdmitted && Boolean(ticket.leave_by) && !this.session.recall("held");
    this.#wasAdmitted = ticket.state === "admitted";
    if (ticket.state !== "inside") {
      this.#askedFor = "";
      this.isOver = false;
      if (this.at) this.session.forget("hold-by");
      return;
    }

    // Until a hold postpones it, the `leave_by` of an entry is the time itself.
    if (!this.at && ticket.leave_by) this.#store(ticket.leave_by);

    // An outage postpones the time. That shows in the `leave_by` of a visitor without holds, or at zero.
    const occasion = [holdCount === 0 && ticket.leave_by, this.#leftMs <= 0].join();
    const hasHoldEnded = holdCount < this.#holdCount;
    const isNew = occasion !== this.#askedFor && !(holdCount > this.#holdCount && this.#askedFor);
    this.#askedFor = occasion;
    this.#holdCount = holdCount;
    if (hasHoldEnded) void pause(VISIT_END_WAIT_MS).then(() => (this.#askedFor ? this.#ask(ticket) : undefined));
    else if (isNew && !isFreshEntry) void this.#ask(ticket);
  }

  /** @param {string} at */
  #store(at) {
    this.session.remember("hold-by", { ticket: this.session.ticket, at });
  }

  /** @param {{leave_by?: string | null}} ticket */
  async #ask({ leave_by: leaveBy }) {
    try {
      const { hold_by: holdBy } = await this.session.details();
      if (!holdBy || !this.#askedFor) return;

      this.#store(holdBy);
      this.isOver = this.#leftMs <= 0 && Date.parse(leaveBy ?? "") > Date.parse(holdBy);
      this.onChange();
    } catch (problem) {
      // The stored time stays until the next occasion to ask.
      if (!(problem instanceof Problem)) throw problem;
    }
  }
}
