// @ts-check
// Decides when the console reads something again. A chain leaves hundreds of consoles open all day, so they ask often
// only while something happens.

/** @import { Status } from "./shell.js" */

/** An opening stays busy for this long after a change, so that views which lag a little can follow. */
const SETTLE_MS = 10_000;
/** How many changes in quick succession a poll follows at once, before it slows down to its `changeMs`. */
const CHANGE_BURST = 3;
/** The fields of a status that differ although nothing has happened in its opening. */
const VOLATILE_FIELDS = new Set(["server_time", "as_of", "estimate", "admitted_in_last_5_min"]);

/** The device's clock may have been set back since. @param {number} time */
const msSince = (time) => Math.abs(Date.now() - time);

/** Whether anything is happening in the selected opening. */
export class Activity {
  /** The log's position. It advances with every event of the opening, but also with those of others. */
  position = "";
  #content = "";
  #hasVisitors = false;
  #changedAt = 0;

  get isBusy() {
    return this.#hasVisitors || msSince(this.#changedAt) < SETTLE_MS;
  }

  markChanged() {
    this.#changedAt = Date.now();
  }

  /** @param {Status} status */
  observe(status) {
    const content = JSON.stringify(status, (name, value) => (VOLATILE_FIELDS.has(name) ? undefined : value));
    if (content !== this.#content) this.markChanged();

    this.#content = content;
    this.#hasVisitors = status.lobby + status.waiting + status.admitted + status.inside > 0;
    this.position = status.as_of;
  }

  /** For a screen that does not follow the sale. */
  ignoreSale() {
    this.#hasVisitors = false;
    this.#changedAt = 0;
  }
}

/**
 * @typedef {object} Intervals
 * @property {number} [busyMs] Between reads while the opening is busy. By default, every refresh reads.
 * @property {number} idleMs Between reads otherwise
 * @property {number} [changeMs] If set, a new log position also causes a read, on average at most this often
 */

/** The schedule of one repeated read. */
export class Poll {
  #readAt = 0;
  #position = "";
  /** Each read for a change adds `changeMs` to this time, which limits their rate. */
  #chargedUntil = 0;
  #activity;
  #intervals;

  /** @param {Activity} activity @param {Intervals} intervals */
  constructor(activity, intervals) {
    this.#activity = activity;
    this.#intervals = intervals;
  }

  /** Makes the next read due. */
  hurry() {
    this.#readAt = 0;
  }

  /** Returns whether a read is due, and if so, counts it as made. */
  take() {
    const { busyMs = 0, idleMs } = this.#intervals;
    const isDue = msSince(this.#readAt) >= (this.#activity.isBusy ? busyMs : idleMs) || this.#takeChange();
    if (!isDue) return false;

    this.#readAt = Date.now();
    this.#position = this.#activity.position;
    return true;
  }

  /** Calls `read` if it is due. After a failure, it is due again at once. @param {() => Promise<unknown>} read */
  async run(read) {
    if (!this.take()) return;
    try {
      await read();
    } catch (error) {
      this.hurry();
      throw error;
    }
  }

  #takeChange() {
    const { changeMs } = this.#intervals;
    if (!changeMs || this.#position === this.#activity.position) return false;

    const chargedUntil = Math.max(this.#chargedUntil, Date.now()) + changeMs;
    if (chargedUntil > Date.now() + CHANGE_BURST * changeMs) return false;
    this.#chargedUntil = chargedUntil;
    return true;
  }
}

/** Returns the `refresh` of a screen that reads its own data.
 * @param {{activity: Activity}} shell @param {() => Promise<unknown>} read @param {number} [busyMs] */
export function polled({ activity }, read, busyMs = 0) {
  const poll = new Poll(activity, { busyMs, idleMs: 30_000, changeMs: 20_000 });
  return () => poll.run(read);
}
