// @ts-check
// Tracks why the last join was refused, until a later phase may allow it. Also schedules a deferred join, which is sent
// automatically after the draw.

/** A deferred join is delayed randomly by up to this long. Otherwise all visitors who share an address would join at
 * once. */
const MAX_JITTER_MS = 5_000;
/** How far the clocks of two servers may differ. */
const MAX_CLOCK_SKEW_MS = 2_000;
/** The refusals that may no longer apply once the next phase starts. */
export const PHASE_REFUSALS = ["claim-needed", "not-in-group"];

/** @typedef {{state: string, server_time: string, rules: {next_phase_at?: string}}} Status */

export class Refusal {
  /** The error kind of the last refused join, such as `claim-needed`, or null. @type {string | null} */
  kind = null;
  /** Whether the server offered to accept the join after the draw. */
  mayDefer = false;
  /** When the next sales phase starts, according to the opening's last status. @type {string | undefined} */
  #nextPhaseAt;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #deferredJoinTimer;

  /**
   * @param {Pick<import("../shared/session.js").Session, "remember" | "recall" | "forget">} session
   * @param {() => void} join
   */
  constructor(session, join) {
    this.session = session;
    this.join = join;
  }

  /** Whether the page will join automatically after the draw. */
  get isDeferred() {
    return this.session.recall("deferred") === true;
  }

  defer() {
    this.clear();
    this.session.remember("deferred", true);
  }

  /** Records that a join was refused. @param {{kind: string, document: {retry_at?: string | null}}} problem */
  note({ kind, document }) {
    this.settle();
    this.kind = kind;
    this.mayDefer = kind === "source-limit" && Boolean(document.retry_at);
  }

  clear() {
    [this.kind, this.mayDefer] = [null, false];
  }

  /** Clears the refusal and cancels any deferred join. Called when a join gets a response. */
  settle() {
    this.clear();
    clearTimeout(this.#deferredJoinTimer);
    this.#deferredJoinTimer = undefined;
    this.session.forget("deferred");
  }

  /**
   * Clears the refusal when the next phase starts, and sends a deferred join after the draw. Uses the opening's status
   * instead of `retry_at`, because staff can reschedule both the draw and a phase.
   * @param {Status} status
   */
  follow({ state, server_time: now, rules: { next_phase_at: next } }) {
    const awaited = this.#nextPhaseAt;
    this.#nextPhaseAt = next;
    const hasStarted =
      awaited && next !== awaited && (!next || Date.parse(awaited) <= Date.parse(now) + MAX_CLOCK_SKEW_MS);
    if (hasStarted && PHASE_REFUSALS.includes(this.kind ?? "")) this.clear();
    if (state === "scheduled") return;
    if (state === "draining" || state === "closed") return void this.session.forget("deferred");
    // After the draw there is nothing to defer: the visitor can simply join.
    if (this.mayDefer) this.clear();
    if (this.isDeferred) this.#deferredJoinTimer ??= setTimeout(this.join, Math.random() * MAX_JITTER_MS);
  }
}
