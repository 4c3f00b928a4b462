// @ts-check
// Decides what of an earlier visit still matters to somebody who comes back.

/** After this long, an open page stops explaining how a visit ended, and a showing chosen without joining is dropped. */
const RELEVANT_FOR_MS = 6 * 3_600_000;

export class LastVisit {
  #session;
  /** The queue ticket's last live state, unless an earlier page has shown its end. @type {string | undefined} */
  #state;
  #seenAt = 0;

  /** @param {Pick<import("../shared/session.js").Session, "recall" | "forget">} session */
  constructor(session) {
    this.#session = session;
    this.#state = session.recall("place")?.state;
  }

  /** @param {{ticket: {state: string} | null, isLive: boolean}} place @param {number} now */
  follow({ ticket, isLive }, now) {
    if (!isLive && now - this.#session.recall("picked-at") > RELEVANT_FOR_MS) this.#session.forget("picked");
    if (!ticket) return;
    // Somebody who lost their place while waiting is told so, however late they come back.
    if (isLive || (this.#state && this.#state !== "inside")) this.#seenAt = now;
    this.#state = isLive ? ticket.state : undefined;
  }

  /** Whether a visit has ended without a booking, and that is no news to the visitor.
   * @param {{state: string, moved_to?: string | null} | null} ticket @param {number} now */
  isOld(ticket, now) {
    return ["spent", "left"].includes(ticket?.state ?? "") && !ticket?.moved_to && now - this.#seenAt > RELEVANT_FOR_MS;
  }
}
