// @ts-check
// The seats left in showings whose seat maps are not loaded.

import { Problem, pause, pollIn } from "../shared/session.js";
import { lessSetAside, ownSetAside } from "../shared/stored-wait.js";

/**
 * @typedef {import("./showings.js").Showing} Showing
 * @typedef {{seats_left: number, available: number}} Counts Without the seats that are set aside for anybody.
 */

const POLL_MS = 5_000;
/** Waiting visitors reload the seats left this many times less often than the status. */
const WAITING_POLL_FACTOR = 4;
/** A search for seats reads one request's worth of showings at a time, and gives up after a large cinema's week. */
const SEARCH_STEP = 100;
const MAX_SEARCHED = 500;
/** The most showings that the `only` query parameter accepts. */
const MAX_SHOWINGS_PER_REQUEST = 100;

export class SeatCounts {
  #auditorium;
  /** @type {Map<string, Counts>} */
  #byShowing = new Map();

  /** @param {import("./auditorium.js").Auditorium} auditorium */
  constructor(auditorium) {
    this.#auditorium = auditorium;
  }

  /** How many seats this visitor may hold; undefined if that is unknown.
   * @param {string} showing @param {boolean} [wheelchair] By default, the visitor's setting. */
  usable(showing, wheelchair) {
    const { session } = /** @type {any} */ (this.#auditorium);
    const seats = this.#byShowing.get(showing);
    const count = (wheelchair ?? session.recall("wheelchair")) ? "seats_left" : "available";
    return seats && seats[count] + ownSetAside(session, showing);
  }

  /** Whether any seat is free, even if it is reserved for wheelchair users. @param {string} showing */
  hasFreeSeats(showing) {
    return Boolean(this.#byShowing.get(showing)?.seats_left);
  }

  /** @param {string[]} showingIds */
  async #read(showingIds) {
    const { session, showings } = /** @type {any} */ (this.#auditorium);
    const isAll = showingIds.length === showings.length;
    const step = isAll ? Infinity : MAX_SHOWINGS_PER_REQUEST;
    /** @type {[string, Counts][]} */
    const counts = [];

    for (let first = 0; first < showingIds.length; first += step) {
      const only = isAll ? "" : `&only=${showingIds.slice(first, first + step).join(",")}`;
      const url = `${session.base}/showings?seats_left=true${only}`;
      const { seats_left: left, available, set_aside: setAside = {} } = await session.request("GET", url);
      for (const id of Object.keys(left)) {
        const less = (/** @type {number} */ free) => lessSetAside(free, setAside[id]);
        counts.push([id, { seats_left: less(left[id]), available: less(available[id]) }]);
      }
    }
    return counts;
  }

  /** Returns whether the counts have arrived. @param {string[]} showings @param {AbortSignal} signal */
  async load(showings, signal) {
    const left = await this.#read(showings).catch((problem) => {
      if (!(problem instanceof Problem)) throw problem;
      return null;
    });
    if (signal.aborted) return false;

    // Earlier counts stay, so that scrolling back shows them until they are reloaded. A failure clears all counts.
    this.#byShowing = new Map(left && [...this.#byShowing, ...left]);
    return Boolean(left);
  }

  /** Reloads the counts until it finds a showing with seats. @param {Showing[]} showings @param {AbortSignal} signal */
  async firstWithSeats(showings, signal) {
    for (let start = 0; start < Math.min(showings.length, MAX_SEARCHED); start += SEARCH_STEP) {
      const part = showings.slice(start, start + SEARCH_STEP);
      // Sorted, so that visitors with different preferences share a cacheable URL.
      const hasLoaded = await this.load(part.map(({ showing }) => showing).sort(), signal);
      if (!hasLoaded) break;

      const found = part.find(({ showing }) => this.usable(showing));
      if (found) return found;
    }
    return undefined;
  }

  /** Waits until the next poll is due. @param {boolean} isInside @param {AbortSignal} signal */
  untilDue(isInside, signal) {
    const factor = isInside ? 1 : WAITING_POLL_FACTOR;
    return pause(pollIn(Math.max(POLL_MS, factor * this.#auditorium.pollAfterMs)), signal);
  }
}
