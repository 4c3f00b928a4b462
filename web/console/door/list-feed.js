// @ts-check
// Reads a showing's bookings for a door: all of them at first, and then only those that have changed.

import { readBookings } from "./door-list.js";
import { ApiError } from "../shell/api-client.js";

/** The server refuses a position from before a restore, but cannot tell if its disk was put back by other means. */
const WHOLE_LIST_EVERY_MS = 30 * 60_000;

/** Matches the offset in a position of one partition. After a restore, a list's position goes on with a mark of it. */
const OFFSET = /\.(\d+)/;

/** @param {string} asOf */
const offsetOf = (asOf) => Number(OFFSET.exec(asOf)?.[1]);

export class ListFeed {
  /** What the door's list is known to include. Null if it must be read whole.
   * @type {{position: string, wholeAt: number, plan: string | undefined} | null} */
  #known = null;
  #api;
  #opening;
  #showing;

  /** @param {import("../shell/api-client.js").ApiClient} api @param {string} opening @param {string} showing */
  constructor(api, opening, showing) {
    this.#api = api;
    this.#opening = opening;
    this.#showing = showing;
  }

  restart() {
    this.#known = null;
  }

  /** Call this after storing a command's response. It may be older than a row that was read while it was on its way.
   * @param {string} position The command's */
  rewindTo(position) {
    const offset = offsetOf(position);
    if (this.#known && offset < offsetOf(this.#known.position))
      this.#known = { ...this.#known, position: this.#known.position.replace(OFFSET, `.${offset}`) };
  }

  /**
   * Returns the changed bookings. They are read again until `confirm` is called, so call it once all are stored.
   * @param {string | undefined} plan The showing's. With another plan, seats have other labels without having changed.
   * @param {string} after A position that the list must include, or an empty text
   * @returns {Promise<{bookings: any[], isWhole: boolean, confirm: () => void}>}
   */
  async read(plan, after) {
    const isUsable =
      this.#known && this.#known.plan === plan && Math.abs(Date.now() - this.#known.wholeAt) < WHOLE_LIST_EVERY_MS;
    const known = isUsable ? this.#known : null;

    const filters = { showing: this.#showing, changed_after: known?.position ?? "start", ...(after && { after }) };
    const changes = await readBookings(this.#api, this.#opening, filters).catch((error) => {
      if (known && error instanceof ApiError && error.document.field === "changed_after") return null;
      throw error;
    });
    if (!changes || (known && offsetOf(changes.asOf) < offsetOf(known.position))) {
      this.restart();
      return this.read(plan, after);
    }

    const { bookings, asOf } = changes;
    const confirm = () => {
      // A restart during the read stays in force.
      if (!known || this.#known === known)
        this.#known = { position: asOf, wholeAt: known?.wholeAt ?? Date.now(), plan };
    };
    return { bookings, isWhole: !known, confirm };
  }
}
