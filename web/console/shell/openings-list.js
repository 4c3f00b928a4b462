// @ts-check
// The openings that a key may select. Current and upcoming ones are polled; closed ones are loaded on request, one page
// at a time.

import { current as fetchCurrentOpenings, page as fetchOpeningsPage } from "../../shared/listing.js";

/** @typedef {import("./shell.js").Status} Status */

const POLL_INTERVAL_MS = 10_000;

export class OpeningsList {
  hasMore = true;
  #shell;
  /** @type {Map<string, Status>} */
  #statusById = new Map();
  /** @type {string | null} */
  #closedOpeningsCursor = null;
  #nextReadAt = 0;
  #pendingRead = Promise.resolve();

  /** @param {import("./shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
  }

  /** @returns {Status[]} */
  get all() {
    const {
      isLoaded,
      status,
      me: { prefixes },
    } = this.#shell;
    const statusById = isLoaded ? new Map(this.#statusById).set(status.opening, status) : this.#statusById;
    return [...statusById.values()].filter(
      ({ opening }) => prefixes.length === 0 || prefixes.some((prefix) => opening.startsWith(prefix)),
    );
  }

  #fetchPage = (/** @type {string} */ url) => this.#shell.desk.read(`${url}&rehearsals=true`);

  /** @param {import("../../shared/listing.js").Listed[]} statuses */
  #storeStatuses(statuses) {
    for (const status of statuses) this.#statusById.set(status.opening, /** @type {Status} */ (status));
  }

  /** Reloads the current and upcoming openings, unless they were read recently. */
  look() {
    if (Date.now() < this.#nextReadAt) return this.#pendingRead;
    this.#nextReadAt = Date.now() + POLL_INTERVAL_MS;
    this.#pendingRead = fetchCurrentOpenings(this.#fetchPage).then((statuses) => {
      // An opening that is missing from the new list has closed.
      this.#statusById.forEach((status) => {
        status.state = "closed";
      });
      this.#storeStatuses(statuses);
    });
    this.#pendingRead.catch(() => {
      this.#nextReadAt = 0;
    });
    return this.#pendingRead;
  }

  /** Loads the next page of closed openings. */
  async more() {
    const { openings, next } = await fetchOpeningsPage(this.#fetchPage, {
      closed: true,
      cursor: this.#closedOpeningsCursor,
    });
    this.#storeStatuses(openings);
    [this.#closedOpeningsCursor, this.hasMore] = [next, Boolean(next)];
  }

  /** The id of the opening to select by default: the one that opens closest to now, with rehearsals last. If no opening
   * is current, as on the morning after a sale, it is a closed one.
   * @returns {Promise<string>} */
  async first() {
    await this.look();
    if (this.all.length === 0 && this.hasMore) await this.more();
    const distanceFromNowMs = (/** @type {Status} */ { opens_at: opensAt }) =>
      Math.abs(Date.parse(opensAt) - Date.now());
    return (
      this.all.sort(
        (a, b) =>
          Number(a.rehearsal ?? false) - Number(b.rehearsal ?? false) || distanceFromNowMs(a) - distanceFromNowMs(b),
      )[0]?.opening ?? ""
    );
  }
}
