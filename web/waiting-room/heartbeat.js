// @ts-check
// Sends heartbeats at the interval that the server asks for.

import { Problem, pause, spread as withJitter } from "../shared/session.js";

const RETRY_DELAY_MS = 5_000;
/** Within this time of a turn's or visit's deadline, heartbeats are sent every `NEAR_DEADLINE_GAP_MS`. Only heartbeats
 * reveal an outage, and the page must tell the visitor about it before the countdown reaches zero. */
const NEAR_DEADLINE_MS = 30_000;
const NEAR_DEADLINE_GAP_MS = 10_000;

/** @typedef {"answered" | "failed" | "offline" | null} HeartbeatOutcome */

/** @param {Problem} problem @returns {HeartbeatOutcome} */
function outcomeOf(problem) {
  // A silent server also sends no response, so blame the connection only if the browser knows that it has none.
  if (problem.status === 0 && globalThis.navigator?.onLine === false) return "offline";
  return problem.passing ? "failed" : "answered";
}

export class Heartbeat {
  #wakeController = new AbortController();
  #nextHeartbeatAt = Infinity;
  #isFirstHeartbeat = true;
  #isStopped = false;
  /** The last heartbeat's outcome; null while none are sent. @type {HeartbeatOutcome} */
  outcome = null;

  /**
   * @param {Pick<import("../shared/session.js").Session, "heartbeat" | "now">} session
   * @param {import("./place.js").Place} place
   * @param {() => void} [onOutcome] Called when `outcome` changes.
   */
  constructor(session, place, onOutcome = () => {}) {
    this.session = session;
    this.place = place;
    this.onOutcome = onOutcome;
  }

  async start() {
    while (!this.#isStopped) {
      // Reset the wake-up signal before sending, so that `beat()` during the request still triggers another heartbeat.
      [this.#wakeController, this.#nextHeartbeatAt] = [new AbortController(), Infinity];
      const intervalMs = withJitter(await this.#send()) * 0.95;
      const wait = Math.min(intervalMs, this.place.views.maxHeartbeatGapMs(), this.#maxGapForDeadlineMs());
      this.#nextHeartbeatAt = Date.now() + wait;
      await pause(wait, this.#wakeController.signal);
    }
  }

  stop() {
    this.#isStopped = true;
    this.#wakeController.abort();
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

  /** Sends the next heartbeat earlier when the views go down. All pages detect the outage at the same time, so each
   * adds a random delay. */
  hurry() {
    const [gapMs, wakeController] = [this.place.views.maxHeartbeatGapMs(), this.#wakeController];
    if (this.#nextHeartbeatAt - Date.now() > gapMs) setTimeout(() => wakeController.abort(), Math.random() * gapMs);
  }

  #maxGapForDeadlineMs() {
    const { state, enter_by: enterBy, leave_by: leaveBy } = this.place.ticket ?? {};
    const deadline = state === "admitted" ? enterBy : state === "inside" && leaveBy;
    if (!deadline) return Infinity;
    return Math.max(Date.parse(deadline) - NEAR_DEADLINE_MS - this.session.now(), NEAR_DEADLINE_GAP_MS);
  }

  /** @param {HeartbeatOutcome} outcome */
  #report(outcome) {
    if (outcome === this.outcome) return;
    this.outcome = outcome;
    this.onOutcome();
  }

  /** Sends one heartbeat, and returns the milliseconds until the next. */
  async #send() {
    const { place } = this;
    if (!place.needsHeartbeats) {
      this.#report(null);
      return RETRY_DELAY_MS;
    }
    try {
      const response = await this.session.heartbeat();
      const { state, next_in_s: nextInS, as_of: asOf } = response;
      this.#report(response.interrupted ? "failed" : "answered");
      place.views.noteHeartbeat(response);
      await place.noteState(state, asOf);
      // Randomise the first interval. Otherwise a crowd that joins within a minute sends its heartbeats in waves.
      const share = this.#isFirstHeartbeat ? Math.random() : 1;
      this.#isFirstHeartbeat = false;
      return nextInS * 1_000 * share;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.#report(outcomeOf(problem));
      if (problem.status === 410) await place.noteState(problem.document.state, problem.document.as_of);
      if (problem.status === 404) await place.noteUnknown();
      return Math.max((problem.retryAfterS ?? 0) * 1_000, RETRY_DELAY_MS);
    }
  }
}
