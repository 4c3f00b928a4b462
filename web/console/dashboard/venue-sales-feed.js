// @ts-check
// Follows an opening's sales by venue, for the dashboard.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";
import { sumSeats } from "../showings/share-sold.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */
/**
 * @typedef {Schemas["VenueSales"] & {set_aside: number}} VenueSales Its `seats_left` are without those set aside.
 * @typedef {Omit<Schemas["VenueSalesDocument"], "venues"> & {venues: VenueSales[]}} Sales
 */

/** A change of the opening's totals causes a read too. */
const INTERVALS = { busyMs: 10_000, idleMs: 300_000 };

/** Whether the server could not count the waiting fans. @param {Schemas["VenueSalesDocument"] | null} sales */
export const lacksWaitingFans = (sales) => Boolean(sales?.venues.some((venue) => venue.asked_to_wait === null));

export class VenueSalesFeed {
  /** The last response that could be read. @type {Sales | null} */
  sales = null;
  isUnavailable = false;
  #totals = "";
  /** How many visitors were away before the last two reads. */
  #awayAtReads = [0, 0];
  /** How many seats were set aside before the last two reads. */
  #setAsideAtReads = [0, 0];
  #readAt = 0;
  #shell;
  #poll;
  #onRead;

  /** @param {Shell} shell @param {() => void} onRead */
  constructor(shell, onRead) {
    this.#shell = shell;
    this.#poll = new Poll(shell.activity, INTERVALS);
    this.#onRead = onRead;
  }

  get #setAside() {
    return this.#shell.status.seats.set_aside ?? 0;
  }

  refresh() {
    const { sales } = this.#shell.watch;
    const totals = JSON.stringify([
      sales && sumSeats([sales.total]),
      sales?.seats_left,
      this.#setAside,
      this.#shell.status.showings_version,
    ]);
    if (totals !== this.#totals || this.isUnavailable || this.#mayMissWaitingFans()) this.#poll.hurry();
    this.#totals = totals;

    return this.#poll.run(() => this.#read());
  }

  /** A fan who waits counts as away, which does not keep the opening busy. Her count may lag behind the status, so it is
   * read twice after a change, as are the seats that are set aside. */
  #mayMissWaitingFans() {
    const isCurrent =
      this.#awayAtReads.every((away) => away === this.#shell.status.away) &&
      this.#setAsideAtReads.every((seats) => seats === this.#setAside);

    return (!isCurrent || lacksWaitingFans(this.sales)) && Math.abs(Date.now() - this.#readAt) >= INTERVALS.busyMs;
  }

  async #read() {
    this.#awayAtReads = [this.#awayAtReads[1], this.#shell.status.away];
    this.#setAsideAtReads = [this.#setAsideAtReads[1], this.#setAside];
    this.#readAt = Date.now();

    const response = await this.#readSales().catch(ignoreApiError);
    this.sales = response ?? this.sales;
    this.isUnavailable = !response;
    this.#onRead();
  }

  /** Only the public list of venues says where seats are set aside. @returns {Promise<Sales>} */
  async #readSales() {
    /** @type {[Schemas["VenueSalesDocument"], Schemas["VenueSeatsDocument"] | null]} */
    const [sales, seats] = await Promise.all([
      this.#shell.fresh("/sales/venues"),
      this.#setAside > 0 ? this.#shell.fresh("/venues") : null,
    ]);
    const setAsideAt = new Map(seats?.venues.map(({ venue, set_aside }) => [venue, set_aside]));

    const venues = sales.venues.map((venue) => {
      const setAside = setAsideAt.get(venue.venue) ?? 0;
      return { ...venue, set_aside: setAside, seats_left: Math.max(venue.seats_left - setAside, 0) };
    });
    return { ...sales, venues };
  }
}
