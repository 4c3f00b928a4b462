// @ts-check
// Downloads the parts of a page. In a bundle, it stands behind every `import()`: see src/pages/bundle.rs.

import { backoffMs, pause } from "./session.js";

/** @typedef {(modules: object[]) => void} Part Runs its modules, and adds their exports to `modules`. */

/** An import cannot be cancelled. After this long another starts beside it, and the first to finish is used. */
const STALLED_AFTER_MS = 6_000;
const RELOAD_KEY = "usher-reload";
/** While two releases serve side by side, a reload may not help. Each doubles the time until the next. */
const FIRST_RELOAD_INTERVAL_MS = 30_000;

function reloadForOtherRelease() {
  try {
    const [notBefore, intervalMs] = JSON.parse(sessionStorage.getItem(RELOAD_KEY) ?? `[0,${FIRST_RELOAD_INTERVAL_MS}]`);
    if (Date.now() < notBefore) return;

    localStorage.setItem(RELOAD_KEY, "");
    localStorage.removeItem(RELOAD_KEY);
    sessionStorage.setItem(RELOAD_KEY, JSON.stringify([Date.now() + intervalMs, 2 * intervalMs]));
    location.reload();
  } catch {
    // Storage is blocked or full, so a reload would lose the visitor's place.
  }
}

/** A failed import does not tell its status. Only another release responds with 404. @param {string} url */
async function checkRelease(url) {
  const response = await fetch(url, { method: "HEAD" }).catch(() => null);
  if (response?.status === 404) reloadForOtherRelease();
}

/** @param {string} url @returns {Promise<Part>} */
async function download(url) {
  const attempts = [];
  for (let attempt = 0; ; attempt++) {
    // Browsers remember a failed import by its URL.
    attempts.push(import(attempt ? `${url}?retry=${attempt}` : url));
    const loaded = await Promise.race([Promise.any(attempts), pause(STALLED_AFTER_MS)]).catch(() => null);
    if (loaded) return loaded.default;

    if (attempt > 0) void checkRelease(url);
    await pause(backoffMs(attempt));
  }
}

/**
 * Returns a function that loads a module by its index, however many attempts that takes.
 * @param {object[]} modules The exports of the modules that have run.
 * @param {Record<number, string[]>} filesOf The files that each module needs, in the order in which they must run.
 * @param {string} scriptUrl
 */
export function partLoader(modules, filesOf, scriptUrl) {
  /** @type {Record<string, Promise<Part>>} */
  const downloads = {};
  const hasRun = new Set();

  return async (/** @type {number} */ index) => {
    const parts = filesOf[index].map(
      (file) => (downloads[file] ??= download(new URL(`../parts/${file}`, scriptUrl).href)),
    );
    for (const part of await Promise.all(parts)) {
      if (!hasRun.has(part)) part(modules);
      hasRun.add(part);
    }
    return modules[index];
  };
}
