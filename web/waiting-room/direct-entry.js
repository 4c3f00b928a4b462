// @ts-check
// Enters the seat window automatically for a visitor who is admitted right after joining. Visitors who had to wait must
// confirm their turn, because they may be away, and entering starts their time limit for choosing seats.

/** How long after tapping the join button the visitor is assumed to be still looking at the page. */
const PRESENT_FOR_MS = 20_000;

/** @typedef {{state: string, sold_out: boolean, serving_number: number, admitted: number, called?: number, inside: number, rate: {capacity: number}}} Status */

/** Visitors who are called for their venue take no room until they enter. @param {Status} status */
export const isWindowFull = ({ admitted, called = 0, inside, rate }) => admitted - called + inside >= rate.capacity;

export class DirectEntry {
  #until = 0;

  /** Records that the visitor has just joined the queue by tapping the join button. @param {number} now */
  expect(now) {
    this.#until = now + PRESENT_FOR_MS;
  }

  /**
   * Whether to enter the seat window automatically now. Returns true at most once per call to `expect`.
   * @param {{ticket: {state: string, number?: number, ahead?: number | null} | null, status: Status | null, isVisible: boolean, now: number}} state
   */
  isDue({ ticket, status, isVisible, now }) {
    if (now >= this.#until || !ticket || !status) return false;
    // The opening's serving number can reach this visitor's number before their queue ticket shows the admission.
    const isCalled = ticket.state === "admitted" || status.serving_number >= (ticket.number ?? Infinity);
    const mustWait = !isCalled && (Boolean(ticket.ahead) || isWindowFull(status) || status.state === "paused");
    const isPossible = isVisible && !mustWait && !status.sold_out;
    if (!isPossible || ticket.state !== "waiting") this.#until = 0;
    return isPossible && ticket.state === "admitted";
  }
}
