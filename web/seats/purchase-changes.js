// @ts-check
// Detects what staff have changed in a hold or a booking. A visitor who only waits does not download this.

import { Changes, valuesOf } from "./changes.js";

export class PurchaseChanges {
  #session;
  #auditorium;
  #changes;

  /** @param {ConstructorParameters<typeof Changes>} sources */
  constructor(...sources) {
    [this.#session, this.#auditorium] = sources;
    this.#changes = new Changes(...sources);
  }

  /** @param {any} record An element of `Holds.all` or `Holds.found`. */
  of({ hold, booking, showing, places, asOf, isFound }) {
    if (booking?.state === "cancelled") return [];

    const details = this.#auditorium.showingOf(showing);
    const reference = (!isFound && booking?.reference) || undefined;
    const current = { ...(details && valuesOf(details)), seats: places, reference };
    return this.#changes.compare(hold ?? booking.booking, current, {
      asOf,
      savedShowing: () => this.#savedShowing(booking?.booking),
      areSeatsOwnChoice: !booking,
    });
  }

  /** A booking's seats with their prices. The server lists none once it is cancelled, so these are the last that
   * this device saw. @param {any} record An element of `Holds.all` or `Holds.found`. */
  lastPlaces({ hold, booking, places }) {
    return places.length > 0 ? places : (this.#session.recall(`seen:${hold ?? booking.booking}`)?.last?.seats ?? []);
  }

  /** @param {string} [bookingId] @returns {import("./showings.js").Showing | undefined} */
  #savedShowing(bookingId) {
    const tickets = bookingId && this.#session.recall("tickets");
    return Array.isArray(tickets) ? tickets.find((ticket) => ticket?.id === bookingId)?.showing : undefined;
  }
}
