// @ts-check

import { setTimeout as sleep } from "node:timers/promises";
import { PATIENCE_MS as TIMEOUT_MS } from "../service.mjs";

/** The shortest server-side deadline for a test that must take one step before it, and then waits for it to pass. */
export const SAFE_DEADLINE_S = 30;

/**
 * Polls until `probe` returns a truthy value, and returns that value. An error from `probe` ends the wait.
 * @template T
 * @param {string | (() => string)} condition Describes the awaited condition in the timeout error.
 * @param {() => T | Promise<T>} probe
 * @returns {Promise<Exclude<T, false | null | undefined>>}
 */
export async function waitUntil(condition, probe, intervalMs = 100) {
  for (const deadline = Date.now() + TIMEOUT_MS; ; await sleep(intervalMs)) {
    const result = await probe();
    if (result) return /** @type {any} */ (result);
    if (Date.now() > deadline) {
      throw new Error(`timed out waiting until ${typeof condition === "string" ? condition : condition()}`);
    }
  }
}

/**
 * Retries `check` until it stops throwing, and returns its result. A timeout reports the last error.
 * @template T
 * @param {() => Promise<T>} check
 */
export async function eventually(check) {
  let lastError = new Error();
  const attempt = () =>
    check().then(
      (value) => ({ value }),
      (error) => void (lastError = error),
    );
  return (await waitUntil(() => `this check passes: ${lastError.stack}`, attempt)).value;
}
