// @ts-check
// What staff have changed since this device first saw a showing, a hold or a booking. The first sight is stored, so
// a change is also reported after a reload.

import { beginning } from "./showings.js";

/** @typedef {{startsAt?: string, venue?: string, seats?: string[], reference?: string}} Sight */

export class Changes {
  /** @type {Map<string, Sight>} */
  #first = new Map();

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    this.session = session;
  }

  /**
   * A sentence for each change.
   * @param {{words: any, tag: string}} language
   * @param {string} id What is looked at.
   * @param {import("./showings.js").Showing} showing
   * @param {{seats: string[], reference: string}} [booking]
   * @returns {string[]}
   */
  of({ words, tag }, id, showing, booking) {
    const now = { startsAt: showing.starts_at, venue: showing.venue ?? "", ...booking };
    const known = this.#first.get(id) ?? this.session.recall(`seen:${id}`) ?? {};
    const first = { ...now, ...known };
    if (Object.keys(first).length > Object.keys(known).length) this.session.remember(`seen:${id}`, first);
    this.#first.set(id, first);
    return [
      first.startsAt !== now.startsAt && words.timeChanged(beginning(tag, { ...showing, starts_at: first.startsAt })),
      first.venue && first.venue !== now.venue && words.venueChanged(first.venue),
      booking && String([...first.seats].sort()) !== String([...booking.seats].sort()) && words.seatsChanged,
      booking && first.reference !== booking.reference && words.newCode,
    ].filter(Boolean);
  }
}
