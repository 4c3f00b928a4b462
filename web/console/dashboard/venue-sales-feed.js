// @ts-check
// Follows an opening's sales by venue, for the dashboard.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";
import { sumSeats } from "../showings/share-sold.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */

/** A change of the opening's totals causes a read too. */
const INTERVALS = { busyMs: 10_000, idleMs: 300_000 };

/** Whether the server could not count the waiting fans. @param {Schemas["VenueSalesDocument"] | null} sales */
export const lacksWaitingFans = (sales) => Boolean(sales?.venues.some((venue) => venue.asked_to_wait === null));

export class VenueSalesFeed {
  /** The last response that could be read. @type {Schemas["VenueSalesDocument"] | null} */
  sales = null;
  isUnavailable = false;
  #totals = "";
  /** How many visitors were away before the last two reads. */
  #awayAtReads = [0, 0];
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

  refresh() {
    const { sales } = this.#shell.watch;
    const totals = JSON.stringify([
      sales && sumSeats([sales.total]),
      sales?.seats_left,
      this.#shell.status.showings_version,
    ]);
    if (totals !== this.#totals || this.isUnavailable || this.#mayMissWaitingFans()) this.#poll.hurry();
    this.#totals = totals;

    return this.#poll.run(() => this.#read());
  }

  /** A fan who waits counts as away, which does not keep the opening busy. Her count may lag behind the status, so it is
   * read twice after a change. */
  #mayMissWaitingFans() {
    const isCurrent = this.#awayAtReads.every((away) => away === this.#shell.status.away);

    return (!isCurrent || lacksWaitingFans(this.sales)) && Math.abs(Date.now() - this.#readAt) >= INTERVALS.busyMs;
  }

  async #read() {
    this.#awayAtReads = [this.#awayAtReads[1], this.#shell.status.away];
    this.#readAt = Date.now();

    const response = await this.#shell.fresh("/sales/venues").catch(ignoreApiError);
    this.sales = response ?? this.sales;
    this.isUnavailable = !response;
    this.#onRead();
  }
}
