// @ts-check
// What the server lets this visitor do next: how many more seats they may hold, and whether they may join again. It
// mirrors `check_seat_limit` and `transfer_place` in crates/opening, for the page and the SDK.
//
// The server counts seats per person. Without an entry claim, each queue ticket is a new person. With one, all of a
// person's seats in the opening count until they are cancelled, including those of showings that are over.

/**
 * @typedef {any} HoldRecord An element of `Holds.all`.
 * @typedef {{max_seats: number, rejoin?: boolean, claim_needed?: boolean, presale?: boolean}} Rules
 */

/** Whether the opening lets anybody get in line now. @param {{state: string, ended?: boolean}} status */
export const takesJoins = ({ state, ended }) => ["scheduled", "drawing", "open", "paused"].includes(state) && !ended;

/** @param {HoldRecord[]} records */
const seatCount = (records) => records.reduce((sum, { seats }) => sum + seats.length, 0);

export class Allowance {
  #session;
  #holds;
  #auditorium;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {import("./holds.js").Holds} holds
   * @param {Pick<import("./auditorium.js").Auditorium, "showingOf">} auditorium
   */
  constructor(session, holds, auditorium) {
    this.#session = session;
    this.#holds = holds;
    this.#auditorium = auditorium;
  }

  /**
   * How many more seats the visitor may hold: in this visit, or in the next if this one is over.
   * @param {Rules} rules
   * @param {boolean} isVisitOver
   */
  seats(rules, isVisitOver) {
    const counted = this.#countedRecords(rules, isVisitOver);
    const held = counted.filter(({ state }) => state === "live");
    return Math.max(rules.max_seats - seatCount(held) - seatCount(this.#booked(counted)), 0);
  }

  /**
   * Whether the server accepts a new queue ticket from a visitor whose last one has ended in `state`.
   * @param {Rules} rules
   * @param {string} state
   */
  mayRejoin(rules, state) {
    if (!this.#isIdentified(rules)) return true;
    const counted = this.#countedRecords(rules, true);
    const bookedCount = seatCount(this.#booked(counted));
    if (rules.rejoin && bookedCount < rules.max_seats) return true;
    return (state === "left" && bookedCount === 0) || this.#hasLostShowing(counted);
  }

  /** Whether the server knows the visitor as the person who made the device's last visit.
   * @param {Rules} rules */
  #isIdentified({ rejoin, claim_needed: needsClaim, presale }) {
    const session = this.#session;
    if (!session.person) return false;
    // An opening ignores claims unless a rule needs them. Once it has identified people, it keeps doing so.
    if (rejoin || needsClaim || presale) session.noteClaimsIdentify();
    return session.claimsIdentify;
  }

  /** @param {Rules} rules @param {boolean} isVisitOver @returns {HoldRecord[]} */
  #countedRecords(rules, isVisitOver) {
    const session = this.#session;
    const isIdentified = this.#isIdentified(rules);
    const own = this.#holds.all.filter(({ secret, person }) =>
      secret === session.secret ? isIdentified || !isVisitOver : isIdentified && session.isPerson(person),
    );
    return isIdentified ? [...this.#holds.member.own, ...own] : own;
  }

  /** @param {HoldRecord[]} records */
  #booked(records) {
    return records.filter(
      (record) => record.state === "booked" && record.booking?.state !== "cancelled" && !this.#isCalledOff(record),
    );
  }

  /** Whether the venue has cancelled a showing of the person's since their last booking, even if it is reinstated.
   * @param {HoldRecord[]} records */
  #hasLostShowing(records) {
    const bookings = records.filter(({ booking }) => booking);
    const latest = bookings.filter(({ secret }) => secret === bookings.at(-1).secret);
    const candidates = [...latest, this.#holds.lost].filter((each) => each && !each.isOwnCancellation);
    if (candidates.some((each) => each.wasCalledOff || this.#isCalledOff(each))) return true;
    // A showing that was cancelled and reinstated while this device was away looks like a booking that staff cancelled.
    // Only the server can tell them apart, so a member who has just signed in may try.
    return this.#session.hasClaim && candidates.some(({ booking }) => booking?.state === "cancelled");
  }

  /** @param {{showing: string}} record */
  #isCalledOff({ showing }) {
    return Boolean(this.#auditorium.showingOf(showing)?.cancelled);
  }
}
