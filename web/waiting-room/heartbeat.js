// @ts-check
// Sends heartbeats at the interval that the server asks for.

import { Problem, pause, spread as withJitter } from "../shared/session.js";

const RETRY_DELAY_MS = 5_000;

export class Heartbeat {
  #wakeController = new AbortController();
  #nextHeartbeatAt = Infinity;
  #isFirstHeartbeat = true;

  /**
   * @param {Pick<import("../shared/session.js").Session, "heartbeat">} session
   * @param {Pick<import("./place.js").Place, "ticket" | "isOver" | "ask" | "noteState">} place
   */
  constructor(session, place) {
    this.session = session;
    this.place = place;
  }

  async start() {
    for (;;) {
      // Reset the wake-up signal before sending, so that `beat()` during the request still triggers another heartbeat.
      [this.#wakeController, this.#nextHeartbeatAt] = [new AbortController(), Infinity];
      const wait = withJitter(await this.#send()) * 0.95;
      this.#nextHeartbeatAt = Date.now() + wait;
      await pause(wait, this.#wakeController.signal);
    }
  }

  /** Sends the next heartbeat immediately. */
  beat() {
    this.#wakeController.abort();
  }

  /** Sends a heartbeat if it is overdue. Call it on events: browsers throttle the timers of hidden pages, but not their
   * events. */
  beatIfDue() {
    if (Date.now() >= this.#nextHeartbeatAt) this.beat();
  }

  /** Sends one heartbeat, and returns the milliseconds until the next. */
  async #send() {
    const { place } = this;
    if (!place.ticket || place.isOver) return RETRY_DELAY_MS;
    try {
      const { state, next_in_s: nextInS, as_of: asOf } = await this.session.heartbeat();
      await place.noteState(state, asOf);
      // Randomise the first interval. Otherwise a crowd that joins within a minute sends its heartbeats in waves.
      const share = this.#isFirstHeartbeat ? Math.random() : 1;
      this.#isFirstHeartbeat = false;
      return nextInS * 1_000 * share;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.status === 410 || problem.status === 404) await place.ask();
      return Math.max((problem.retryAfterS ?? 0) * 1_000, RETRY_DELAY_MS);
    }
  }
}
