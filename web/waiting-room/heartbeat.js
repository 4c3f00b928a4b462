// @ts-check
// Says "still here" at the pace that the server asks for. Far back in the queue, the response also has the position
// and the time of the latest news, and the page is quiet: it makes no other request.

import { Problem, pause, spread } from "../shared/session.js";

const AGAIN_MS = 5_000;

/** @typedef {{ahead: number | null, serving_number: number, lobby: number, news_at: string}} Quiet */

export class Heartbeat {
  #wake = new AbortController();
  #dueAt = Infinity;

  /**
   * @param {Pick<import("../shared/session.js").Session, "heartbeat">} session
   * @param {{ticket: {state: string} | null, isOver: boolean, ask: (after?: string) => Promise<void>}} place
   * @param {(quiet: Quiet | null) => void} onQuiet hears after each heartbeat whether the page is quiet
   */
  constructor(session, place, onQuiet) {
    this.session = session;
    this.place = place;
    this.onQuiet = onQuiet;
  }

  async start() {
    for (;;) {
      // Before the request, so that a visitor who returns meanwhile gets a fresh answer.
      [this.#wake, this.#dueAt] = [new AbortController(), Infinity];
      const wait = await this.#send();
      this.#dueAt = Date.now() + wait;
      await pause(wait, this.#wake.signal);
    }
  }

  beat() { this.#wake.abort(); }

  /** Browsers wake the timers of hidden pages once a minute, but deliver events at once. */
  beatIfDue() {
    if (Date.now() >= this.#dueAt) this.beat();
  }

  /** Returns the milliseconds until the next heartbeat. */
  async #send() {
    const { place } = this;
    const roughly = (/** @type {number} */ ms) => spread(ms) * 0.95;
    if (!place.ticket || place.isOver) {
      this.onQuiet(null);
      return roughly(AGAIN_MS);
    }
    try {
      const { state, next_in_s: nextInS, quiet = null, as_of: asOf } = await this.session.heartbeat();
      const dueAt = Date.now() + nextInS * 1_000;
      if (state !== place.ticket?.state) await place.ask(asOf);
      this.onQuiet(quiet);
      // The server has spread a quiet interval already, and holds the visitor's turn only until it ends.
      return quiet ? Math.max(dueAt - Date.now(), 0) : roughly(nextInS * 1_000);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.onQuiet(null);
      if (problem.status === 410 || problem.status === 404) await place.ask();
      return roughly(Math.max((problem.retryAfterS ?? 0) * 1_000, AGAIN_MS));
    }
  }
}
