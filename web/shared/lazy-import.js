// @ts-check

import { backoffMs, pause } from "./session.js";

/** An import cannot be cancelled. After this long another starts beside it, and the first to finish is used. */
const STALLED_AFTER_MS = 6_000;

/**
 * Imports a module that has no side effects, however many attempts that takes.
 * @template Module
 * @param {(attempt: number) => Promise<Module>} load Browsers remember a failed import, so every attempt after
 *   attempt 0 needs a URL of its own.
 * @returns {Promise<Module>}
 */
export async function importWithRetry(load) {
  const attempts = [];
  for (let attempt = 0; ; attempt++) {
    attempts.push(load(attempt));
    const loaded = await Promise.race([Promise.any(attempts), pause(STALLED_AFTER_MS)]).catch(() => null);
    if (loaded) return loaded;

    await pause(backoffMs(attempt));
  }
}
