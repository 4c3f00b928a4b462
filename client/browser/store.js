// @ts-check
// Publishes the state of the mutable protocol objects as immutable snapshots, and tracks the commands that change it.

import { Problem } from "../../web/shared/session.js";
import { UsherError } from "../errors.js";

/** @param {Problem} problem */
export const toUsherError = ({ status, document }) => new UsherError(status, document);

/**
 * Returns `previous` if `next` has the same content, so that frameworks can compare by identity.
 * @template T
 * @param {T | undefined} previous
 * @param {T} next
 */
export const reuse = (previous, next) =>
  JSON.stringify(previous) === JSON.stringify(next) ? /** @type {T} */ (previous) : next;

export const closedError = () =>
  new UsherError(0, {
    type: "urn:usher:problem:queue-closed",
    detail:
      "`close()` has stopped this queue for good. Create the queue outside your components, and do not close it in an " +
      "effect's cleanup, which React's StrictMode runs at once.",
  });

export const signedOutError = () =>
  new UsherError(401, {
    type: "urn:usher:problem:signed-out",
    detail: "Somebody signed in or out during this command, which may have taken effect. Sign in again to see.",
  });

/** Ignores an API error of a read that is repeated later. @param {unknown} error */
export function ignoreProblem(error) {
  if (!(error instanceof Problem)) throw error;
}

/**
 * @template {object} State
 * @typedef {object} Source
 * @property {State} initial The state before anything is known, which is the same on a server and in every browser.
 * @property {(previous?: State) => State} read Computes the current state.
 * @property {() => Promise<void>} start Runs once, before the first subscription or command.
 * @property {(before: State, after: State) => boolean} outdatesError Whether the last command's error no longer applies.
 * @property {AbortSignal} closed Its reason is the error for the commands that it cuts short.
 * @property {() => void} onUseAfterClose
 */

/** @template {object} State */
export class Store {
  /** @type {Set<(state: any) => void>} */
  #listeners = new Set();
  /** @type {any} */
  #snapshot;
  #serverSnapshot;
  /** @type {Promise<void> | undefined} */
  #started;
  #commandCount = 0;
  /** @type {UsherError | null} */
  #error = null;
  #source;

  /** @param {Source<State>} source */
  constructor(source) {
    this.#source = source;
    this.#serverSnapshot = { ...source.initial, isBusy: false, error: null };
  }

  get isBusy() {
    return this.#commandCount > 0;
  }

  start = () => (this.#started ??= this.#source.start());

  /** @returns {State & import("../browser.js").Activity} */
  getSnapshot = () => (this.#snapshot ??= this.#compute());

  getServerSnapshot = () => this.#serverSnapshot;

  subscribe = (/** @type {(state: State & import("../browser.js").Activity) => void} */ listener) => {
    if (this.#source.closed.aborted) this.#source.onUseAfterClose();
    const listeners = this.#listeners;
    listener(this.getSnapshot());
    listeners.add(listener);
    // A server-side render subscribes only to read the state, and has unsubscribed before a timer can fire.
    if (globalThis.document) void this.start();
    else if (!this.#started) setTimeout(() => this.#listeners.size > 0 && this.start());
    return () => void listeners.delete(listener);
  };

  /** Takes the subscribers of the previous person's store, and sends them this one's state.
   * @param {Store<State>} previous */
  takeOver(previous) {
    this.#listeners = previous.#listeners;
    previous.#listeners = new Set();
    if (previous.#started || this.#listeners.size > 0) void this.start();
    this.#notify();
  }

  /** Clears the last command's error, or only a temporary one. */
  clearError({ onlyIfRetryable = false } = {}) {
    if (!this.#error || (onlyIfRetryable && !this.#error.isRetryable)) return;
    this.#error = null;
    this.publish();
  }

  /** Notifies the listeners if the state has changed. */
  publish = () => {
    const [previous, next] = [this.getSnapshot(), this.#compute()];
    if (previous.error && previous.error === next.error && this.#source.outdatesError(previous, next))
      next.error = this.#error = null;
    if (Object.entries(next).every(([key, value]) => Reflect.get(previous, key) === value)) return;
    this.#snapshot = next;
    this.#notify();
  };

  #notify() {
    for (const listener of this.#listeners) {
      try {
        listener(this.getSnapshot());
      } catch (error) {
        // Rethrow asynchronously. Throwing here would stop the heartbeat or polling loop that published the change.
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }

  /**
   * Runs a command, and shows its progress and failure in the state.
   * @template T
   * @param {() => Promise<T>} command
   * @param {(refusal: Problem) => Promise<unknown>} onRefusal Brings the state up to date before the command rejects.
   */
  async run(command, onRefusal) {
    const { closed } = this.#source;
    this.#commandCount += 1;
    this.#error = null;
    this.publish();
    try {
      if (closed.aborted) throw closed.reason;
      await this.start();
      return await command();
    } catch (error) {
      if (error instanceof Problem && !error.passing) await onRefusal(error);
      const isCutShort = closed.aborted && error instanceof Problem && error.passing;
      const failure = isCutShort ? closed.reason : error instanceof Problem ? toUsherError(error) : error;
      if (failure instanceof UsherError) this.#error = failure;
      throw failure;
    } finally {
      this.#commandCount -= 1;
      this.publish();
    }
  }

  #compute() {
    return { ...this.#source.read(this.#snapshot), isBusy: this.isBusy, error: this.#error };
  }
}
