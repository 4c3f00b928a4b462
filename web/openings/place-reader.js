// @ts-check
// Reads one opening's status, and the visitor's queue ticket and holds there. It sends no heartbeat: only the opening's
// page can call the visitor in, so only that page keeps them in line.

import { ENDED_VERSION } from "./place-loader.js";
import { Problem, pollIn, stored, ticketOf } from "../shared/session.js";
import { StoredList } from "../shared/stored-list.js";

/**
 * @typedef {{hold: string, state: string, showing: string, places: any[], expires_at: string, pay_by?: string}} Hold
 *
 * @typedef {object} Reading
 * @property {any} status
 * @property {any} ticket Null if the device has only holds, or the server does not know its queue ticket.
 * @property {Hold[]} holds Those that are live, or booked without this device knowing.
 */

const LIVE_STATES = ["lobby", "waiting", "away", "admitted", "inside"];
const MIN_RETRY_MS = 5_000;

/** @param {unknown} error */
function nullIfNotFound(error) {
  if (error instanceof Problem && error.kind === "not-found") return null;
  throw error;
}

/** @param {string | undefined} asOf */
const afterParam = (asOf) => (asOf ? `?after=${encodeURIComponent(asOf)}` : "");

/** Whether the queue ticket can still lead to seats. @param {Reading} reading */
export const isInLine = ({ status, ticket }) => LIVE_STATES.includes(ticket?.state) && status.state !== "closed";

export class PlaceReader {
  /** Null while it is not known, or may be outdated. @type {Reading | null} */
  reading = null;
  /** The latest status, or the copy that the opening's page has stored. @type {any} */
  status;
  /** The showings of the holds. @type {import("../seats/showings.js").Showing[]} */
  showings = [];
  /** Whether this page has seen the visitor in line. */
  wasInLine = false;
  /** Whether nothing is left to read. */
  hasEnded = false;
  #showingsVersion = "";
  #dueAt = 0;
  #isReading = false;
  #onChange;

  /** @param {import("./place-loader.js").StoredPlace} place @param {() => void} onChange */
  constructor({ session, version }, onChange) {
    this.session = session;
    this.version = version;
    this.status = session.recall("status");
    this.#onChange = onChange;
  }

  /** Discards the reading if it has missed a poll, as it does while the page is hidden or frozen. */
  discardIfOverdue() {
    if (!this.hasEnded && !this.#isReading && Date.now() > this.#dueAt + MIN_RETRY_MS) this.reading = null;
  }

  async readIfDue() {
    if (this.hasEnded || this.#isReading || document.hidden || Date.now() < this.#dueAt) return;
    this.#isReading = true;

    let minWaitMs = 0;
    try {
      this.#accept(await this.#read());
    } catch (problem) {
      this.reading = null;
      const isProblem = problem instanceof Problem;
      minWaitMs = Math.max(MIN_RETRY_MS, isProblem ? (problem.retryAfterS ?? 0) * 1_000 : 0);
      if (!isProblem) throw problem;
    } finally {
      const intervalMs = Math.max(minWaitMs, this.status?.poll_after_ms ?? 0);
      this.#dueAt = Date.now() + pollIn(intervalMs, this.status?.poll_jitter);
      this.#isReading = false;
      this.#onChange();
    }
  }

  /** @param {Reading | null} reading Null if the opening does not exist. */
  #accept(reading) {
    this.reading = reading;
    this.status = reading?.status;
    if (reading && isInLine(reading)) this.wasInLine = true;
    else if (!reading?.holds.some(({ state }) => state === "live")) {
      this.hasEnded = true;
      this.session.remember(ENDED_VERSION, this.version);
    }
  }

  /** @returns {Promise<Reading | null>} */
  async #read() {
    const found = await this.session.status().catch(nullIfNotFound);
    if (!found) return null;

    const { status } = found;
    const [ticket, holds] = await Promise.all([this.#readTicket(), this.#readHolds()]);
    await this.#readShowings(holds, status.showings_version);
    return { status, ticket, holds };
  }

  async #readTicket() {
    const { session } = this;
    const place = session.recall("place");
    const secret = stored(session.key);
    if (!place || !secret) return null;

    const url = `${session.base}/tickets/${await ticketOf(secret)}${afterParam(place.as_of)}`;
    return session.request("GET", url, { fresh: true }).catch(nullIfNotFound);
  }

  /** @returns {Promise<Hold[]>} */
  async #readHolds() {
    const { session } = this;
    /** @type {StoredList<{hold: string, secret: string, isBooked?: boolean}>} */
    const list = new StoredList(session, "holds", ({ hold }) => hold);

    const read = async (/** @type {{hold: string, secret: string}} */ { hold: id, secret }) => {
      const get = (/** @type {string} */ path) => {
        const url = `${session.base}/${path}${afterParam(session.recall("holds-as-of"))}`;
        return session.request("GET", url, { mine: true, secret, fresh: true }).catch(nullIfNotFound);
      };

      const hold = await get(`holds/${id}`);
      if (hold?.state !== "booked") return hold?.state === "live" && hold;

      // Staff may have moved or cancelled the booking since.
      const booking = await get(`bookings/${hold.booking}`);
      return booking && booking.state !== "cancelled" && { ...hold, showing: booking.showing, places: booking.places };
    };
    return (await Promise.all(list.items.filter(({ isBooked }) => !isBooked).map(read))).filter(Boolean);
  }

  /** @param {Hold[]} holds @param {string} listVersion */
  async #readShowings(holds, listVersion) {
    const ids = [...new Set(holds.map(({ showing }) => showing))].join();
    const version = `${listVersion} ${ids}`;
    if (!ids || version === this.#showingsVersion) return;

    const url = `${this.session.base}/showings?only=${encodeURIComponent(ids)}`;
    this.showings = (await this.session.request("GET", url)).showings;
    this.#showingsVersion = version;
  }
}
