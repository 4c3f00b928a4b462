// @ts-check
// Why the last join was refused, until a later phase may lift that, and the wait for a place behind the draw.

/** Everyone behind one address joins at the same moment otherwise. */
const MAX_JITTER_MS = 5_000;
/** How far the clocks of two servers may differ. */
const SKEW_MS = 2_000;
/** Refusals that depend on the phase. */
export const PHASE_REFUSALS = ["claim-needed", "not-in-group"];

/** @typedef {{state: string, server_time: string, rules: {next_phase_at?: string}}} Status */

export class Refusal {
  /** The problem's kind. @type {string | null} */
  kind = null;
  /** Whether the server has a place behind the draw. */
  mayDefer = false;
  /** The phase that the visitor waits for. @type {string | undefined} */
  #nextPhaseAt;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /**
   * @param {Pick<import("../shared/session.js").Session, "remember" | "recall" | "forget">} session
   * @param {() => void} join
   */
  constructor(session, join) {
    this.session = session;
    this.join = join;
  }

  /** Whether the page will join by itself. */
  get isDeferred() { return this.session.recall("deferred") === true; }

  defer() {
    this.clear();
    this.session.remember("deferred", true);
  }

  /** @param {{kind: string, document: {retry_at?: string | null}}} problem */
  note({ kind, document }) {
    this.settle();
    this.kind = kind;
    this.mayDefer = kind === "source-limit" && Boolean(document.retry_at);
  }

  clear() { [this.kind, this.mayDefer] = [null, false]; }

  /** A join has its answer, so nothing is left to wait for. */
  settle() {
    this.clear();
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.session.forget("deferred");
  }

  /**
   * Follows the status instead of `retry_at`, because staff can move both the draw and a phase.
   * @param {Status} status
   */
  follow({ state, server_time: now, rules: { next_phase_at: next } }) {
    const awaited = this.#nextPhaseAt;
    this.#nextPhaseAt = next;
    const hasStarted = awaited && next !== awaited && (!next || Date.parse(awaited) <= Date.parse(now) + SKEW_MS);
    if (hasStarted && PHASE_REFUSALS.includes(this.kind ?? "")) this.clear();
    if (state === "scheduled") return;
    if (state === "draining" || state === "closed") return void this.session.forget("deferred");
    // An offer that was not taken before the draw is an ordinary join now.
    if (this.mayDefer) this.clear();
    if (this.isDeferred) this.#timer ??= setTimeout(this.join, Math.random() * MAX_JITTER_MS);
  }
}

/** @deprecated Use `PHASE_REFUSALS`. */
export const BY_PHASE = PHASE_REFUSALS;
