// The states of a showing's seats as they change: by the page's server-sent
// events where they work, else by asking what changed since.

import { Problem, pause, spread } from "../shared/session.js";

/** A stream that is silent for this long has stalled, because the server sends an event every 20 seconds. */
const SURE_MS = 30_000;
const POLL_MS = 2_000;
const SLOWEST_MS = 15_000;

export class SeatFeed {
  #stopped = false;
  #asking = null;
  #wake = new AbortController();
  /** The latest version that the stream has told of, unless it may have left out a later one. */
  #streamVersion = Infinity;
  /** What every seat is, by id. */
  states = new Map();
  version = -1;
  /** How many of the free seats are set aside for called visitors. */
  setAside = 0;

  /** `onSeats` gets the ids of the seats that changed, `onTrouble` each
   * failure and null when well; `every` returns the status interval, or 0 while the visitor is choosing seats. */
  constructor(session, feed, showing, { onSeats, onTrouble, every = () => 0 }) {
    Object.assign(this, { session, feed, showing, onSeats, onTrouble, every });
    this.url = `${session.base}/showings/${encodeURIComponent(showing)}/seats`;
  }

  start() {
    this.feed.watch(this.showing, {
      onSeats: (document) => {
        this.#streamVersion = document.version;
        this.#take(document);
      },
      onReset: () => {
        this.#streamVersion = Infinity;
        this.#wake.abort();
      },
      // Waiting pages keep their timers, because a whole crowd can lose its streams at once.
      onDisconnect: () => { if (this.every() === 0) this.wake(); },
    });
    this.#poll();
  }

  stop() {
    this.#stopped = true;
    this.#wake.abort();
  }

  /** Polls now, and takes the next interval from `every`. */
  wake() { if (!this.#asking) this.#wake.abort(); }

  /** Asks what changed, true of `after` where it is given. */
  refresh(after) {
    if (after) return this.#ask(after);
    this.#asking ??= this.#ask().finally(() => { this.#asking = null; });
    return this.#asking;
  }

  async #ask(after) {
    const asked = new URLSearchParams();
    if (this.version >= 0) asked.set("since", this.version);
    if (after) asked.set("after", after);
    const query = String(asked) && `?${asked}`;
    try {
      this.#take(await this.session.request("GET", `${this.url}${query}`));
    } catch (problem) {
      // This version is not known there: from the start, then.
      if (!(problem instanceof Problem) || problem.status !== 404 || this.version < 0) throw problem;
      this.version = -1;
      this.#take(await this.session.request("GET", this.url));
    }
  }

  // Changes are taken where they follow on what is known.
  #take(document) {
    if (!document || this.#stopped) return;
    const whole = document.since === undefined;
    if (!whole && document.since > this.version) {
      this.#wake.abort();
      return;
    }
    if (document.version <= this.version) return;
    const changed = document.seats.filter(({ seat, state }) => this.states.get(seat) !== state);
    changed.forEach(({ seat, state }) => this.states.set(seat, state));
    this.version = document.version;
    this.setAside = document.set_aside ?? 0;
    this.onSeats(changed.map(({ seat }) => seat));
  }

  async #poll() {
    let failed = 0;
    while (!this.#stopped) {
      const silentMs = this.feed.live && this.#streamVersion <= this.version ? Date.now() - this.feed.heardAt : SURE_MS;
      let wait;
      this.#wake = new AbortController();
      try {
        if (silentMs >= SURE_MS) await this.refresh();
        const untilStallMs = silentMs < SURE_MS ? SURE_MS - silentMs : SURE_MS;
        wait = Math.max(POLL_MS, this.feed.live ? untilStallMs : 0, 4 * this.every());
        failed = 0;
        this.onTrouble(null);
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        this.onTrouble(problem);
        failed += 1;
        wait = Math.max((problem.retryAfterS ?? 0) * 1_000, Math.min(1_000 * 2 ** failed, SLOWEST_MS));
      }
      await pause(spread(wait), this.#wake.signal);
    }
  }
}
