// @ts-check
// Runs the waiting room's real scheduling code for many visitors, without a browser, on a virtual clock. The server is
// simulated, because a sample of pages has to represent a million visitors.

import { createHash } from "node:crypto";
import { SeatFeed } from "../../seats/seat-feed.js";
import { Problem } from "../../shared/session.js";
import { DrawCheck } from "../../waiting-room/draw-check.js";
import { Feed } from "../../waiting-room/feed.js";
import { Heartbeat } from "../../waiting-room/heartbeat.js";
import { Place } from "../../waiting-room/place.js";
import { ReceiptKeeper } from "../../waiting-room/receipt.js";

const TICK_MS = 50;
export const UNCACHEABLE_KINDS = ["heartbeat", "ticket", "proof", "receipt"];

/** The server's polling intervals under the default policy. benches/requests.mjs checks them against a real usher. */
export const intervals = {
  /** The status polling interval, as computed in query/src/status/polling.rs. @param {number} queueSize */
  statusMs: (queueSize, withinMs = 50_000) =>
    Math.min(2_000 + Math.max(Math.min(queueSize, 10_000), Math.floor(queueSize / 10)), withinMs * 0.8),
  /** The queue ticket polling interval, as computed in query/src/queue/tickets.rs. @param {number} ahead */
  ticketMs: (ahead) => Math.min(2_000 + 20 * ahead, 300_000),
  /** The heartbeat interval, as computed in command/src/presence/heartbeat_interval.rs before it subtracts up to an eighth as jitter.
   * @param {number} ahead */
  heartbeatS: (ahead) => Math.min(10 + Math.floor(ahead / 500), 200),
};

const sha256 = (/** @type {string} */ hex) => createHash("sha256").update(hex, "hex").digest("hex");
const flushMicrotasks = () => new Promise((resolve) => setImmediate(resolve));

/** Replaces the timers and other globals that the page's scheduling code uses with fakes, until `restore` is called. */
class VirtualClock {
  now = 0;
  /** @type {Map<number, {run: (() => void) | null}[]>} */
  #timers = new Map();
  #realGlobals = Object.getOwnPropertyDescriptors(globalThis);
  #realNow = Date.now;
  #fakeGlobals = {
    setTimeout: (/** @type {() => void} */ run, ms = 0) => {
      const [dueAt, timer] = [this.now + Math.max(Math.ceil(ms / TICK_MS), 1) * TICK_MS, { run }];
      if (!this.#timers.get(dueAt)?.push(timer)) this.#timers.set(dueAt, [timer]);
      return timer;
    },
    clearTimeout: (/** @type {{run: null} | 0} */ timer) => timer && (timer.run = null),
    // Hides WebCrypto, as on plain HTTP, because its promises resolve in real time rather than virtual time.
    crypto: {},
    addEventListener: () => {},
    document: { addEventListener: () => {} },
    EventSource: undefined,
  };

  constructor() {
    for (const [name, value] of Object.entries(this.#fakeGlobals))
      Object.defineProperty(globalThis, name, { value, configurable: true });
    Date.now = () => this.now;
  }

  async tick() {
    await flushMicrotasks();
    this.now += TICK_MS;
    for (const timer of this.#timers.get(this.now) ?? []) timer.run?.();
    this.#timers.delete(this.now);
    await flushMicrotasks();
  }

  restore() {
    for (const name of Object.keys(this.#fakeGlobals)) {
      if (name in this.#realGlobals) Object.defineProperty(globalThis, name, this.#realGlobals[name]);
      else Reflect.deleteProperty(globalThis, name);
    }
    Date.now = this.#realNow;
  }
}

/** One visitor's page, with its components connected as in waiting-room.js. */
class SimulatedPage {
  /** The virtual times at which the page first learned its queue number and its admission. */
  numberKnownAt = Infinity;
  admissionKnownAt = Infinity;
  /** Whether the serving number passed this visitor without admitting them. */
  isSkipped = false;
  wasSignedIn = false;

  /** @param {SimulatedCrowd} crowd @param {string} ticket @param {number} number @param {boolean} hasStream */
  constructor(crowd, ticket, number, hasStream) {
    this.crowd = crowd;
    this.ticket = ticket;
    this.number = number;
    this.hasStream = hasStream;
    /** @type {any} */
    const session = this.#createSession();
    const [drawCheck, receipts, onTrouble] = [new DrawCheck(session, () => {}), new ReceiptKeeper(session), () => {}];
    /** @type {unknown} */
    let status = null;
    const onTicket = () => {
      const current = /** @type {any} */ (place.ticket);
      if (current.number) this.numberKnownAt = Math.min(this.numberKnownAt, Date.now());
      if (current.state === "admitted") this.admissionKnownAt = Math.min(this.admissionKnownAt, Date.now());
      if (status) drawCheck.follow(status, current, place.draw);
      receipts.follow(current);
    };
    /** @type {Place} */
    const place = new Place(session, { onTicket, onTrouble });
    this.place = place;
    this.onStatus = (/** @type {unknown} */ latest) => {
      status = latest;
      place.follow(status);
      drawCheck.follow(status, place.ticket, place.draw);
    };
    const feed = new Feed(session, {
      onStatus: this.onStatus,
      onTrouble: (/** @type {Problem | null} */ problem) => place.views.noteOutcome("status", problem),
      onBeat: () => {},
    });
    const heartbeat = new Heartbeat(session, place);
    place.views.onChange = () => heartbeat.hurry();
    Object.defineProperty(feed, "live", { value: hasStream });
    this.join = () => {
      place.told({ ticket, state: "lobby", number: null });
      feed.start();
      heartbeat.start();
      new SeatFeed(session, feed, "evening", {
        onSeats: () => {},
        onTrouble,
        every: () => crowd.status().poll_after_ms,
      }).start();
    };
  }

  #ticketResponse() {
    const { crowd, ticket, number } = this;
    if (crowd.state === "scheduled")
      return { ticket, state: "lobby", number: null, ahead: null, poll_after_ms: 10_000 };
    const isPassed = number <= crowd.servingNumber;
    if (isPassed && !this.isSkipped) return { ticket, state: "admitted", number, ahead: null, poll_after_ms: 2_000 };
    const ahead = number - 1 - (isPassed ? 0 : crowd.servingNumber);
    return { ticket, state: "waiting", number, ahead, poll_after_ms: intervals.ticketMs(ahead) };
  }

  #createSession() {
    const { crowd } = this;
    const wasSignedIn = () => this.wasSignedIn;
    const stored = new Map();
    const jitterFraction = Math.random();
    const mockEndpoint = (/** @type {string} */ kind, /** @type {() => unknown} */ respond) => async () => {
      crowd.requests.push({ kind, at: Date.now() });
      const needsView = !["heartbeat", "receipt"].includes(kind);
      const isBehind = crowd.viewFailure === "stalled" && kind !== "status";
      if (crowd.isDown || (needsView && (crowd.viewFailure === "down" || isBehind))) throw new Problem(503);
      return respond();
    };
    return {
      ticket: this.ticket,
      get wasSignedIn() {
        return wasSignedIn();
      },
      now: () => Date.now(),
      remember: (/** @type {string} */ name, /** @type {unknown} */ value) => stored.set(name, value),
      recall: (/** @type {string} */ name) => stored.get(name) ?? null,
      forget: (/** @type {string} */ name) => stored.delete(name),
      status: mockEndpoint("status", () => ({ status: crowd.status(), madeAt: Date.now() })),
      request: mockEndpoint("seats", () => null),
      draw: mockEndpoint("draw", () =>
        crowd.state === "scheduled" ? { ...crowd.draw, seed: null, order_root: null } : crowd.draw,
      ),
      ticketNow: mockEndpoint("ticket", () => this.#ticketResponse()),
      heartbeat: mockEndpoint("heartbeat", () => {
        const { state, ahead } = this.#ticketResponse();
        const intervalS = intervals.heartbeatS(ahead ?? crowd.size);
        return { state, next_in_s: intervalS - Math.floor(jitterFraction * (Math.floor(intervalS / 8) + 1)) };
      }),
      // The proof and the receipt are invalid placeholders. That does not affect which requests the page sends.
      proof: mockEndpoint("proof", () => ({ ticket: this.ticket, cohort: null, order: { index: -1 } })),
      receipt: mockEndpoint("receipt", () => ({ receipt: "e30.e30.e30" })),
      receiptKeys: mockEndpoint("keys", () => ({ keys: [] })),
    };
  }
}

export class SimulatedCrowd {
  state = "scheduled";
  servingNumber = 0;
  /** While this flag is set, the simulated server responds to every request with 503. */
  isDown = false;
  /** @type {"down" | "stalled" | null} */
  viewFailure = null;
  #opensAt = 86_400_000;
  /** The stale status fields served while the views are stalled. @type {{state?: string, serving_number?: number}} */
  #frozen = {};
  /** @type {{kind: string, at: number}[]} */
  requests = [];
  #clock = new VirtualClock();

  /**
   * Creates a lobby of `size` visitors. `sample` of them are simulated, and join during the next `joinS` seconds.
   * @param {{size: number, sample: number, streamingShare?: number, pollWithinMs?: number, joinS?: number}} options
   *   `streamingShare` is the fraction of pages that have an event stream.
   */
  constructor({ size, sample, streamingShare = 0, pollWithinMs = 50_000, joinS = 60 }) {
    this.size = size;
    this.pollWithinMs = pollWithinMs;
    this.weight = size / sample;
    const [seed, root, randomness] = ["01", "02", "03"].map(sha256);
    this.draw = {
      seed,
      seed_commitment: sha256(seed),
      cohort_root: root,
      order_root: root,
      beacon: { round: 1, randomness },
      count: size,
    };
    // Runs the real draw algorithm over the whole lobby, so that the pages' number estimates have a realistic error.
    const ticketOf = (/** @type {number} */ index) => index.toString(16).padStart(64, "0");
    const hashPrefix = createHash("sha256").update(seed + root + randomness, "hex");
    const sortKeys = Float64Array.from({ length: size }, (_, index) =>
      hashPrefix.copy().update(ticketOf(index), "hex").digest().readUIntBE(0, 6),
    );
    const sampleIndexByKey = new Map(Array.from(sortKeys.subarray(0, sample), (key, index) => [key, index]));
    /** The simulated pages, sorted by queue number. @type {SimulatedPage[]} */
    this.pages = [];
    sortKeys.sort().forEach((key, rank) => {
      const index = sampleIndexByKey.get(key);
      if (index !== undefined)
        this.pages.push(new SimulatedPage(this, ticketOf(index), rank + 1, index < streamingShare * sample));
    });
    for (const page of this.pages) setTimeout(page.join, Math.random() * joinS * 1_000);
  }

  status() {
    return {
      state: this.state,
      serving_number: this.servingNumber,
      opens_at: new Date(this.#opensAt).toISOString(),
      poll_after_ms: intervals.statusMs(this.size, this.pollWithinMs),
      poll_jitter: 0.25,
      poll_within_ms: this.pollWithinMs,
      ...this.#frozen,
    };
  }

  /** Makes the views fail or stall, so that only the writer's responses stay up to date.
   * @param {"down" | "stalled"} failure */
  failViews(failure) {
    this.viewFailure = failure;
    this.#frozen = { state: this.state, serving_number: this.servingNumber };
  }

  /** Updates the opening's status and pushes it to the pages that have an event stream. Returns the virtual time.
   * @param {{state?: string, servingNumber?: number}} change */
  updateOpening(change) {
    if (this.state === "scheduled" && change.state) this.#opensAt = this.viewFailure ? Date.now() : 0;
    Object.assign(this, change);
    for (const page of this.pages) if (page.hasStream && page.place.ticket) page.onStatus(this.status());
    return Date.now();
  }

  /** @param {number} seconds */
  async run(seconds) {
    for (const end = Date.now() + seconds * 1_000; Date.now() < end;) await this.#clock.tick();
  }

  /**
   * Returns requests per second, scaled to the whole crowd, for each window of `windowS` seconds from `since` until
   * now.
   * @param {string[]} kinds @param {number} since @param {number} windowS
   */
  rates(kinds, since, windowS) {
    const rates = Array.from({ length: Math.floor((Date.now() - since) / 1_000 / windowS) }, () => 0);
    for (const { kind, at: requestedAt } of this.requests) {
      const window = Math.floor((requestedAt - since) / 1_000 / windowS);
      if (window in rates && kinds.includes(kind)) rates[window] += this.weight / windowS;
    }
    return rates;
  }

  stop() {
    this.#clock.restore();
  }
}
