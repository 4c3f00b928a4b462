// @ts-check
// Waits for seats at one venue of a wide sale, without any UI. The visitor is away meanwhile, so they keep their number
// and are not admitted for other venues' seats. The page and the SDK both use it.

import { nameKey } from "./venue-name.js";
import { isOlder } from "../shared/as-of.js";
import { Problem, pause, pollIn } from "../shared/session.js";

const MIN_POLL_MS = 5_000;
/** Visitors return over this time, in the order of their numbers, so that the later ones find the seats gone and are not
 * admitted for nothing. */
const RETURN_SPREAD_MS = 300_000;
const RETURN_SPREAD_NUMBERS = 50_000;
/** Heartbeats stop this long before a turn expires, because one that arrived after it would cause another turn. */
const MISS_MARGIN_MS = 5_000;
const MAX_HEARTBEAT_WAIT_MS = 1_500;
/** If a page is closed while it declines, heartbeats start again after this time. */
const MAX_LEAVING_MS = 30_000;

/**
 * @typedef {object} Wait
 * @property {string | undefined} ticket
 * @property {string} venue
 * @property {string | null} hall Set if only this hall's seats count.
 * @property {boolean} wheelchair Whether reserved wheelchair spaces count.
 * @property {"leaving" | "watching" | "resumed" | "called"} phase
 * @property {number} seen The last count of seats.
 * @property {number} [silentFrom] When heartbeats stop, by the server's clock.
 * @property {number} [returnAt] When to return, if the count is still above `seen`.
 * @property {string} [asOf] Queue tickets from before this log position are outdated.
 * @property {boolean} [hasSeats] Whether the visitor has returned because the count rose, and it is still raised.
 * @property {boolean} [hasLostSeats] Whether others have taken those seats before the visitor's turn.
 *
 * @typedef {Pick<Wait, "venue" | "hall" | "wheelchair">} Target
 * @typedef {{seats_left: number, available: number}} Seats
 * @typedef {{wide: boolean, venues: (Seats & {halls: (Seats & {hall: string})[]})[]}} Counts
 */

/** @param {Seats | undefined} seats @param {boolean} wheelchair */
export const usableSeats = (seats, wheelchair) => (wheelchair ? seats?.seats_left : seats?.available) ?? 0;

/** @param {Counts} counts @param {Target} target */
export function seatsFor({ venues: [venue] }, { hall, wheelchair }) {
  const seats = hall ? venue?.halls.find((each) => nameKey(each.hall) === nameKey(hall)) : venue;
  return usableSeats(seats, wheelchair);
}

/** @param {Omit<Wait, "phase">} wait @returns {Wait} */
const watching = (wait) => ({
  ...wait,
  phase: "watching",
  silentFrom: 0,
  returnAt: undefined,
  hasSeats: undefined,
  hasLostSeats: undefined,
});

export class VenueWatcher {
  #visit;
  #onChange;
  #stopped;
  #wakeController = new AbortController();
  #isPolling = false;

  /** @param {import("../waiting-room/visit.js").Visit} visit @param {() => void} onChange @param {AbortSignal} [stopped] */
  constructor(visit, onChange, stopped) {
    this.#visit = visit;
    this.#onChange = onChange;
    this.#stopped = stopped;
    stopped?.addEventListener("abort", () => this.#wakeController.abort());
  }

  /** Reacts to the other tabs, and to a phone that is unlocked. */
  listen() {
    const { session } = this.#visit;
    const options = { signal: this.#stopped };

    const onStorage = (/** @type {StorageEvent} */ { key }) => {
      if (key !== `${session.key}:awaited`) return;
      const { place } = this.#visit;
      if (isOlder(place.ticket?.as_of, place.awaited?.asOf)) void place.ask(place.awaited?.asOf);
      this.follow();
      this.#onChange();
    };
    globalThis.addEventListener?.("storage", onStorage, options);
    globalThis.document?.addEventListener("visibilitychange", () => this.#wakeController.abort(), options);
  }

  /** The seats left at a venue; null if they cannot be read now. @param {string} venue @returns {Promise<Counts | null>} */
  read(venue) {
    const { session } = this.#visit;
    return session.request("GET", `${session.base}/venues?venue=${encodeURIComponent(venue)}`).catch(() => null);
  }

  /**
   * Declines the turn. Unless the server marks the visitor away, that is all.
   * @param {Target} target Its hall is ignored unless the venue's other halls have seats.
   * @param {Counts | null} counts From `read`.
   * @param {import("../waiting-room/visit.js").OnRetry} onRetry
   */
  async start(target, counts, onRetry) {
    const wholeVenue = { ...target, hall: null };
    const watched = counts && seatsFor(counts, wholeVenue) > seatsFor(counts, target) ? target : wholeVenue;
    const wait = { ...watched, ticket: this.#visit.session.ticket, seen: counts ? seatsFor(counts, watched) : 0 };

    await this.#goAway(wait, onRetry, () => this.#end());
  }

  /**
   * @param {Omit<Wait, "phase">} wait
   * @param {import("../waiting-room/visit.js").OnRetry} onRetry
   * @param {() => void} onPresent Called if the server does not mark the visitor away.
   */
  async #goAway(wait, onRetry, onPresent) {
    const { session, place, heartbeat } = this.#visit;

    // A heartbeat that arrived after the decline would undo it.
    session.remember("awaited", { ...wait, phase: "leaving", silentFrom: session.now() });
    await Promise.race([heartbeat.request?.catch(() => {}), pause(MAX_HEARTBEAT_WAIT_MS)]);

    try {
      const asOf = await place.decline(onRetry, true, wait.venue);
      if (place.ticket.state === "away") this.#store({ ...watching(wait), asOf });
      else onPresent();
      await this.#visit.refreshTicket(asOf);
    } catch (problem) {
      // Without a response the visitor may be away, which `follow` finds out.
      if (!(problem instanceof Problem && problem.passing)) onPresent();
      throw problem;
    }
  }

  /** Call it whenever the queue ticket or the status has changed. */
  follow() {
    const { place, status } = this.#visit;
    const wait = place.awaited;
    if (!wait || !place.ticket || !status || isOlder(place.ticket.as_of, wait.asOf)) return;

    const next = status.state === "closed" ? null : this.#next(wait, place.ticket);
    if (!next) return this.#end();
    if (next.phase !== wait.phase || next.silentFrom !== wait.silentFrom)
      this.#store({ ...next, asOf: place.ticket.as_of });
    if (this.#polledWait) void this.#poll();
  }

  /** The wait that fits the queue ticket; null if it is over.
   * @param {Wait} wait @param {{state: string, enter_by?: string | null}} ticket @returns {Wait | null} */
  #next(wait, { state, enter_by: enterBy }) {
    if (wait.phase === "leaving") {
      if (state === "away") return watching(wait);
      return this.#visit.session.now() - (wait.silentFrom ?? 0) < MAX_LEAVING_MS ? wait : null;
    }
    if (state === "inside") return null;
    if (state === "admitted") {
      return { ...wait, phase: "called", silentFrom: enterBy ? Date.parse(enterBy) - MISS_MARGIN_MS : undefined };
    }
    // The seats that caused a missed turn must not cause the next, so the count starts anew.
    if (wait.phase === "called") return state === "away" ? { ...watching(wait), seen: Number.MAX_SAFE_INTEGER } : null;
    return wait;
  }

  /** @param {object} wait */
  #store(wait) {
    this.#visit.session.remember("awaited", wait);
    // The page follows the wait while it renders.
    queueMicrotask(() => {
      this.follow();
      this.#onChange();
    });
  }

  #end() {
    this.#visit.session.forget("awaited");
    this.#visit.heartbeat.beat();
    queueMicrotask(this.#onChange);
  }

  /** The wait, while the venue's count matters: until the turn, unless the visitor has given up on the venue. */
  get #polledWait() {
    const wait = this.#visit.place.awaited;
    const hasReturnedForSeats = wait?.phase === "resumed" && (wait.hasSeats || wait.hasLostSeats);
    return wait?.phase === "watching" || hasReturnedForSeats ? wait : null;
  }

  async #poll() {
    if (this.#isPolling) return;
    this.#isPolling = true;
    const { place, session } = this.#visit;

    while (this.#polledWait && !this.#stopped?.aborted) {
      this.#wakeController = new AbortController();
      const counts = await this.read(place.awaited?.venue ?? "");
      const wait = this.#polledWait;
      if (wait) await this.#compare(counts, wait);
      if (!this.#polledWait) break;

      const intervalMs = pollIn(Math.max(MIN_POLL_MS, this.#visit.status.poll_after_ms));
      const untilReturnMs =
        counts && place.isWatching ? (place.awaited?.returnAt ?? Infinity) - session.now() : Infinity;
      await pause(Math.min(intervalMs, untilReturnMs), this.#wakeController.signal);
    }
    this.#isPolling = false;
  }

  /** @param {Counts | null} counts @param {Wait} wait */
  async #compare(counts, wait) {
    const { place, session, status } = this.#visit;
    if (counts?.wide === false) return this.#end();
    if (!counts) return;

    const seats = seatsFor(counts, wait);
    if (wait.phase === "resumed") {
      await this.#compareAfterReturn(seats, wait);
    } else if (seats <= wait.seen) {
      if (seats < wait.seen || wait.returnAt) this.#store({ ...wait, seen: seats, returnAt: undefined });
    } else if (!wait.returnAt) {
      const share = place.ticket.number / Math.max(status.serving_number, RETURN_SPREAD_NUMBERS);
      this.#store({ ...wait, returnAt: session.now() + share * RETURN_SPREAD_MS });
    } else if (wait.returnAt <= session.now()) {
      this.#visit.resume(true);
    }
  }

  /** Goes back to watching if the seats that the visitor returned for are gone. The server allows that only while it
   * remembers their decline, which a change of the showings ends. They then stay in the queue.
   * @param {number} seats @param {Wait} wait */
  async #compareAfterReturn(seats, wait) {
    const hasSeats = seats > wait.seen;
    const next = { ...wait, hasSeats, hasLostSeats: !hasSeats, seen: Math.min(seats, wait.seen) };
    if (hasSeats === wait.hasSeats && next.seen === wait.seen) return;
    if (hasSeats || wait.hasLostSeats) return this.#store(next);

    const stayInQueue = () => {
      this.#store(next);
      this.#visit.heartbeat.beat();
    };
    await this.#goAway(next, undefined, stayInQueue).catch((problem) => {
      if (!(problem instanceof Problem)) throw problem;
    });
  }
}
