// @ts-check
// The tickets that a member booked on other devices, or that an app has added from a link. This device has only their
// codes, so it cannot cancel them.

import { Problem } from "../shared/session.js";
import { StoredList } from "../shared/stored-list.js";

/** @typedef {any} HoldRecord What `Holds.lookUp` returns. */

export class MemberTickets {
  #holds;
  /** @type {StoredList<{id: string, code: string, isDismissed?: boolean, isLink?: boolean}>} */
  #stored;
  /** By booking id. @type {Map<string, HoldRecord>} */
  #records = new Map();
  /** The bookings whose stored code the server has reported as replaced. @type {Set<string>} */
  #replaced = new Set();

  /** @param {import("../shared/session.js").Session} session @param {import("./holds.js").Holds} holds */
  constructor(session, holds) {
    this.#holds = holds;
    this.#stored = new StoredList(session, "codes", ({ id }) => id);
  }

  /** One record for each ticket. It has no `booking` until the server has confirmed it. @returns {HoldRecord[]} */
  get all() {
    return [...this.#records.values()].filter(({ bookingId }) => !this.#isBookedHere(bookingId));
  }

  /** Those that count towards the member's seat limit. A link can be anybody's. */
  get own() {
    return this.all.filter(({ isLink }) => !isLink);
  }

  /** Whether a ticket is missing because staff have replaced its code. */
  get lacksNewCode() {
    return [...this.#replaced].some((id) => !this.has(id));
  }

  /** @param {string} id @param {string} code */
  addLink(id, code) {
    this.#stored.put({ ...(this.#stored.get(id) ?? { isLink: true }), id, code });
  }

  /** @param {string} id */
  #isBookedHere(id) {
    return this.#holds.all.some(({ bookingId }) => bookingId === id);
  }

  /** @param {string} id */
  has(id) {
    return Boolean(this.#stored.get(id));
  }

  /** Remembers that the member has seen a cancellation. @param {HoldRecord} record */
  dismiss({ bookingId }) {
    const item = this.#stored.get(bookingId);
    if (item) this.#stored.put({ ...item, isDismissed: true });
  }

  /** Loads the tickets that can still change. @param {(record: HoldRecord) => boolean} [isSkipped] */
  review(isSkipped = () => false) {
    return Promise.all(
      this.#stored.items.map(async ({ id, code, isDismissed, isLink }) => {
        const record = this.#records.get(id) ?? { bookingId: id, isDismissed };
        this.#records.set(id, Object.assign(record, { isLink }));
        if (this.#isBookedHere(id) || record.booking?.state === "cancelled" || isSkipped(record)) return;
        try {
          const found = await this.#holds.lookUp(code);
          Object.assign(record, found, { state: "booked", booking: { ...found.booking, booking: id } });
        } catch (problem) {
          if (!(problem instanceof Problem)) throw problem;
          // Only a sign-in gets the new code, and one may have done so meanwhile.
          if (problem.kind !== "code-replaced" || this.#stored.get(id)?.code !== code) return;
          this.#stored.delete(id);
          this.#records.delete(id);
          this.#replaced.add(id);
        }
      }),
    );
  }
}
