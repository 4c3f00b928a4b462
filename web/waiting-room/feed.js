// The opening's public status, as it changes: by server-sent events where
// they work, else by polling at the pace that the server asks for.

import { openEventSource } from "../shared/events.js";
import { Problem, longestPollIn, pause, pollIn, spread } from "../shared/session.js";

const SLOWEST_MS = 30_000;
/** If nobody has said by then which seats are looked at, the page listens without. */
const LISTEN_MS = 2_000;
/** Events that fail so often in a row are given up for this page. */
const GIVE_UP_AFTER = 3;

export class Feed {
  #stopped = false;
  #failures = 0;
  #source = null;
  /** The showing whose seats are told too, and who hears of them. */
  #watched = null;
  /** When the newest status was made, by the server's clock. */
  #madeAt = 0;
  #wake = new AbortController();
  #status = null;
  /** Whether the next poll was put off because events came. */
  #reliesOnEvents = false;
  /** When the stream's latest event came. */
  heardAt = 0;

  /** `onStatus` gets each status, `onTrouble` each failure and null when well;
   * `onBeat` hears every sign of the service's. */
  constructor(session, { onStatus, onTrouble, onBeat }) {
    Object.assign(this, { session, onStatus, onTrouble, onBeat });
  }

  /** Asks from now on, and listens once it is known to what: see `watch`. */
  start() {
    this.#poll();
    setTimeout(() => { if (!this.#source) this.watch(null); }, LISTEN_MS);
  }

  stop() {
    this.#stopped = true;
    this.#source?.close();
    this.#wake.abort();
  }

  /** Looks at once. */
  look() {
    this.#wake.abort();
  }

  /** Listens, and hears of a showing's seats by the same connection; of none with
   * null. `onSeats` gets each change, `onReset` that some are missing, `onDisconnect` that the stream failed. */
  watch(showing, listeners) {
    this.#watched = showing === null ? null : { showing, ...listeners };
    this.#source?.close();
    this.#failures = 0;
    this.#listen();
  }

  /** Whether events come. */
  get live() {
    return this.#source !== null && this.#source.readyState === EventSource.OPEN;
  }

  #listen() {
    if (this.#stopped || typeof EventSource === "undefined") return;
    const watched = this.#watched;
    const asked = new URLSearchParams({ compact: "true" });
    if (watched) asked.set("showing", watched.showing);
    const source = openEventSource(`${this.session.base}/updates?${asked}`);
    this.#source = source;
    source.addEventListener("status", (event) => {
      this.#failures = 0;
      const status = JSON.parse(event.data);
      this.#told(status, Date.parse(status.server_time));
    });
    for (const name of ["status", "seats", "beat"]) {
      source.addEventListener(name, () => {
        this.heardAt = Date.now();
        this.onBeat();
      });
    }
    source.addEventListener("seats", (event) => watched?.onSeats(JSON.parse(event.data)));
    source.addEventListener("reset", () => {
      this.look();
      watched?.onReset();
    });
    source.addEventListener("error", () => {
      this.#failures += 1;
      watched?.onDisconnect();
      if (source.readyState === EventSource.CLOSED || this.#failures >= GIVE_UP_AFTER) {
        source.close();
        if (this.#reliesOnEvents) this.look();
      }
    });
  }

  #told(status, madeAt) {
    this.onTrouble(null);
    [this.#madeAt, this.#status] = [madeAt, status];
    this.onStatus(status);
  }

  // A stream can stall unnoticed, so polling continues beside it. Each timer is set after a response, never from
  // another timer: Chrome runs the chained timers of a hidden tab only once a minute.
  async #poll() {
    let failed = 0;
    while (!this.#stopped) {
      let wait = SLOWEST_MS;
      try {
        const { status, madeAt } = await this.session.status();
        failed = 0;
        // An answer that was kept on its way may be older than what an event told.
        if (madeAt >= this.#madeAt) this.#told(status, madeAt);
        else this.onTrouble(null);
        this.#reliesOnEvents = this.live;
        wait = this.live ? longestPollIn(status) : pollIn(status.poll_after_ms, status.poll_jitter);
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        this.onTrouble(problem);
        failed += 1;
        const backoff = Math.min(spread(Math.min(1_000 * 2 ** failed, SLOWEST_MS)), longestPollIn(this.#status));
        wait = Math.max(spread((problem.retryAfterS ?? 0) * 1_000), backoff);
      }
      if (this.#stopped) return;
      this.#wake = new AbortController();
      await pause(wait, this.#wake.signal);
    }
  }
}
