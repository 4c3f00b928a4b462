// @ts-check
// Detects what staff have changed in a showing, a hold or a booking, for the page and the SDK. The device stores the
// values that it last saw, and the ones that those replaced, so that a change is still reported after a reload.

import { isOlder, newest } from "../shared/as-of.js";

/**
 * @typedef {import("./showings.js").Showing} Showing
 * @typedef {import("../../client/browser.js").BookingChange} Change
 * @typedef {Change["kind"]} Kind
 * @typedef {Partial<Record<Kind, any>>} Values A value is left out while it is unknown.
 * @typedef {{last: Values, previous: Values, showingAsOf?: string, purchaseAsOf?: string}} Seen
 */

/** @param {{seat: string}[]} places */
const seatIds = (places) => JSON.stringify(places.map(({ seat }) => seat).sort());

/** A venue or hall is stored as its id, with its name if it has been renamed. A rename moves nobody.
 * @param {string} [id] @param {string} [name] */
const placeValue = (id, name) => (id && name ? { id, name } : id);
const isOtherPlace = (/** @type {any} */ before, /** @type {any} */ now) => (before.id ?? before) !== (now.id ?? now);

/** Whether a value has changed in a way that matters to a visitor. Details that were only added do not count.
 * @type {Record<Kind, (before: any, now: any) => boolean>} */
const DIFFERS = {
  film: (before, now) => before.title !== now.title,
  time: (before, now) =>
    before.starts_at !== now.starts_at || Boolean(before.ends_at && now.ends_at && before.ends_at !== now.ends_at),
  venue: (before, now) => before !== "" && isOtherPlace(before, now),
  hall: isOtherPlace,
  seats: (before, now) => seatIds(before) !== seatIds(now),
  reference: (before, now) => before !== now,
};
const KINDS = /** @type {Kind[]} */ (Object.keys(DIFFERS));

/** @param {Showing} showing @returns {Values} */
export const valuesOf = ({ title, titles, starts_at, ends_at, venue, venue_name, hall, hall_name }) => ({
  film: { title, titles },
  time: { starts_at, ends_at },
  venue: placeValue(venue, venue_name) ?? "",
  hall: placeValue(hall, hall_name) ?? undefined,
});

/**
 * Converts the snapshot that releases before 0.5.0 stored.
 * @param {any} snapshot
 * @param {Showing} [savedShowing] The showing on the saved ticket, because a snapshot has no film.
 * @returns {Seen}
 */
const fromSnapshot = ({ startsAt, venue, hall, seats, reference }, savedShowing) => ({
  last: {
    film: savedShowing && valuesOf(savedShowing).film,
    time: startsAt && { starts_at: startsAt },
    venue,
    hall,
    seats: seats?.map((/** @type {string} */ seat) => ({ seat, zone: "", row: "", number: "" })),
    reference: reference || undefined,
  },
  previous: {},
});

export class Changes {
  #session;
  #auditorium;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {Pick<import("./auditorium.js").Auditorium, "showingOf" | "showingsAsOf">} auditorium
   */
  constructor(session, auditorium) {
    this.#session = session;
    this.#auditorium = auditorium;
  }

  /** The changes to a showing since this device first displayed it. @param {Showing} showing */
  ofShowing(showing) {
    return this.compare(`showing:${showing.showing}`, valuesOf(showing));
  }

  /**
   * Stores the current values of a showing or a purchase, and returns how they differ from earlier ones.
   * @param {string} id
   * @param {Values} current
   * @param {{asOf?: string, savedShowing?: () => Showing | undefined, areSeatsOwnChoice?: boolean}} [purchase] Only the visitor can swap a
   *   hold's seats.
   * @returns {Change[]}
   */
  compare(id, current, { asOf, savedShowing, areSeatsOwnChoice } = {}) {
    const stored = this.#session.recall(`seen:${id}`) ?? this.#session.guest?.recall(`seen:${id}`) ?? {};
    const storedJson = JSON.stringify(stored);
    /** @type {Seen} */
    const seen = stored.last ? stored : fromSnapshot(stored, savedShowing?.());
    const { showingsAsOf } = this.#auditorium;
    const known = KINDS.filter((kind) => current[kind] !== undefined);
    // Another tab may have seen a newer state than this one, which must not count as a change back.
    const isShowingStale = isOlder(showingsAsOf, seen.showingAsOf);
    const isPurchaseStale = isOlder(asOf, seen.purchaseAsOf);
    for (const kind of known) {
      if (isPurchaseStale || (isShowingStale && kind !== "seats" && kind !== "reference")) continue;
      const isChanged = seen.last[kind] !== undefined && DIFFERS[kind](seen.last[kind], current[kind]);
      if (isChanged && !(kind === "seats" && areSeatsOwnChoice)) seen.previous[kind] = seen.last[kind];
      seen.last[kind] = current[kind];
    }
    if (JSON.stringify(seen) !== storedJson) {
      seen.showingAsOf = newest(seen.showingAsOf, showingsAsOf);
      seen.purchaseAsOf = newest(seen.purchaseAsOf, asOf);
      this.#session.remember(`seen:${id}`, seen);
    }
    return known
      .filter((kind) => seen.previous[kind] !== undefined && DIFFERS[kind](seen.previous[kind], current[kind]))
      .map((kind) => ({ kind, previous: seen.previous[kind].name ?? seen.previous[kind] }));
  }
}
