// @ts-check
// Runs in the fan's pages, and lets the walk decide when time passes there and whether a tab is in front.

/**
 * @typedef {object} PageClock
 * @property {() => Promise<boolean>} idle Waits until no request or short timer is pending. False if that takes over
 *   a second, or the page unloads.
 * @property {(aheadMs: number) => boolean} advance Sets the clock so far ahead of the real one, and fires the due
 *   timers. While a request is pending, does nothing and returns false, because the jump would make it time out.
 * @property {(isHidden: boolean) => void} setHidden
 */

/**
 * Timers of a second or more, which are the polls, fire only in `advance`. A walk therefore makes the same requests on a
 * slow machine as on a fast one. This function is sent to the browser, so it can use nothing outside itself.
 * @param {number} seed
 */
export function installPageClock(seed) {
  if (location.protocol === "about:") return;

  const LONG_MS = 1_000;
  const real = { now: Date.now, setTimeout, clearTimeout, fetch };
  /** @type {Map<number, {run: () => void, dueAt: number, everyMs?: number}>} */
  const longTimers = new Map();
  /** @type {Set<unknown>} */
  const pending = new Set();
  let aheadMs = Number(localStorage.getItem("walk-ahead-ms"));
  let lastLongId = 1e9;
  let randomState = seed;
  let isHidden = false;
  let isUnloading = false;

  /** @param {() => void} run @param {number} ms @param {number} [everyMs] */
  function setLongTimer(run, ms, everyMs) {
    longTimers.set(++lastLongId, { run, dueAt: aheadMs + ms, everyMs });
    return lastLongId;
  }

  /** @param {() => void} run */
  function setTimer(run, ms = 0) {
    if (ms >= LONG_MS) return setLongTimer(run, ms);

    const id = real.setTimeout.call(window, () => pending.delete(id) && run(), ms);
    pending.add(id);
    return id;
  }

  /** @param {number} id */
  function clearTimer(id) {
    longTimers.delete(id);
    pending.delete(id);
    real.clearTimeout.call(window, id);
  }

  /** @template T @param {Promise<T>} promise */
  function track(promise) {
    pending.add(promise);
    return promise.finally(() => pending.delete(promise));
  }

  const { json } = Response.prototype;
  Response.prototype.json = function () {
    return track(json.call(this));
  };
  const { digest } = SubtleCrypto.prototype;
  SubtleCrypto.prototype.digest = function (algorithm, data) {
    return track(digest.call(this, algorithm, data));
  };
  Date.now = () => real.now() + aheadMs;
  Math.random = () => (randomState = (randomState * 48_271) % 2_147_483_647) / 2_147_483_647;
  Object.defineProperties(document, {
    hidden: { get: () => isHidden },
    visibilityState: { get: () => (isHidden ? "hidden" : "visible") },
  });
  Reflect.get(window, "navigation").addEventListener("navigate", (/** @type {any} */ event) => {
    isUnloading ||= !event.destination.sameDocument && event.downloadRequest === null;
  });

  /** @type {PageClock} */
  const pageClock = {
    async idle() {
      const deadline = real.now() + LONG_MS;

      // The second frame delivers what the first one's layout has caused, such as an intersection.
      for (let calmFrames = 0; calmFrames < 2; calmFrames = pending.size > 0 ? 0 : calmFrames + 1) {
        if (real.now() > deadline && pending.size > 0) return false;
        await new Promise((resolve) => real.setTimeout.call(window, resolve, 10));
        if (pending.size === 0) await new Promise(requestAnimationFrame);
      }
      return !isUnloading;
    },
    advance(ms) {
      if (pending.size > 0) return false;

      aheadMs = ms;
      localStorage.setItem("walk-ahead-ms", String(ms));

      const due = [...longTimers].filter(([, { dueAt }]) => dueAt <= ms).sort(([, a], [, b]) => a.dueAt - b.dueAt);
      for (const [id, timer] of due) {
        if (timer.everyMs) timer.dueAt = ms + timer.everyMs;
        setTimer(() => longTimers.has(id) && (timer.everyMs || longTimers.delete(id)) && timer.run());
      }
      return true;
    },
    setHidden(hides) {
      isHidden = hides;
      document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    },
  };

  Object.assign(window, {
    pageClock,
    setTimeout: setTimer,
    setInterval: (/** @type {() => void} */ run, /** @type {number} */ ms) => setLongTimer(run, ms, ms),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    fetch: (/** @type {string} */ url, /** @type {RequestInit} */ init) => track(real.fetch.call(window, url, init)),
  });
}
