// @ts-check
// Keeps the screen on near the front of the queue, because a locked phone suspends the page and misses its turn.

import { aheadNow } from "./place.js";

const NEAR_AHEAD = 50;
const NEAR_MS = 600_000;

/**
 * Whether the visitor's turn has come or can come soon. A wait for returned seats can take days, and does not count.
 * @param {string} scene
 * @param {{ticket: any, served: number | null}} place
 * @param {{serving_number: number}} status
 * @param {number} now
 */
export function isNearFront(scene, { ticket, served }, status, now) {
  if (!["waiting", "drawn", "paused"].includes(scene)) return ["turn", "away", "drawing", "queued"].includes(scene);
  return aheadNow(ticket, served, status.serving_number) <= NEAR_AHEAD || Date.parse(ticket.eta?.early) - now < NEAR_MS;
}

export class WakeLock {
  #isWanted = false;
  /** @type {Promise<WakeLockSentinel | void> | undefined} */
  #lock;

  constructor() {
    // Browsers release the lock of a hidden page, and Safari may grant one only after a tap.
    for (const event of ["visibilitychange", "click"]) document.addEventListener(event, () => this.#renew());
  }

  /** @param {boolean} isWanted */
  set(isWanted) {
    if (isWanted === this.#isWanted) return;
    this.#isWanted = isWanted;
    this.#renew();
  }

  #renew() {
    void this.#lock?.then((lock) => lock?.release());
    // Older browsers have no lock, and a phone that saves power refuses it. The page warns of a locked screen anyway.
    this.#lock = this.#isWanted && !document.hidden ? navigator.wakeLock?.request("screen").catch(() => {}) : undefined;
  }
}
