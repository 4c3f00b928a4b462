// @ts-check
// The openings that a key may see. Those that have not closed are polled; closed ones are loaded on request.

import { current as fetchUnclosedOpenings, page as fetchOpeningsPage } from "../../shared/listing.js";
import { ApiError, ignoreApiError } from "./api-client.js";
import { openingOfNextShowing } from "./next-showing.js";
import { OpeningClient } from "./opening-client.js";

/** @typedef {import("./shell.js").Status} Status */

const POLL_INTERVAL_MS = 10_000;
/** Closed openings rarely change. They are also read again whenever an opening closes. */
const CLOSED_POLL_INTERVAL_MS = 300_000;
/** How long a closed opening stays current after its sale and its showings, for late questions and refunds. */
const STAYS_CURRENT_MS = 7 * 86_400_000;

/** @param {Status} status @param {number} since */
function isCurrent(status, since) {
  if (status.rehearsal) return false;
  if (status.state !== "closed") return true;
  const hasClosedRecently = Date.parse(status.closes_at) >= since;
  if (status.last_showing_at) return hasClosedRecently || Date.parse(status.last_showing_at) >= since;
  if (status.seats_unknown) return true;
  // The opening has no showings, or the status comes from an instance of 0.5.0, which omits `last_showing_at`.
  return status.ended || status.cancelled ? hasClosedRecently : status.seats.free + status.seats.booked > 0;
}

export class OpeningsList {
  hasMore = true;
  #shell;
  /** @type {Map<string, Status>} */
  #statusById = new Map();
  /** @type {string | null} */
  #closedOpeningsCursor = null;
  #nextReadAt = 0;
  #pendingRead = Promise.resolve();
  #nextClosedReadAt = 0;
  /** @type {Promise<Status[]>} */
  #allClosed = Promise.resolve([]);
  /** @type {Map<string, OpeningClient>} */
  #clients = new Map();

  /** @param {import("./shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
  }

  /** @returns {Status[]} */
  get all() {
    const { isLoaded, status } = this.#shell;
    const statusById = isLoaded ? new Map(this.#statusById).set(status.opening, status) : this.#statusById;
    return [...statusById.values()].filter(({ opening }) => this.#shell.covers(opening));
  }

  /** @param {string} opening @returns {OpeningClient} */
  client(opening) {
    const client = this.#clients.get(opening) ?? new OpeningClient(this.#shell, opening);
    this.#clients.set(opening, client);
    return client;
  }

  /**
   * All current openings that the key may see, ordered by id and without rehearsals. A sale can close long before its
   * showings, so this includes closed openings.
   * @param {{reload?: boolean}} [options] `reload` bypasses the cache
   * @returns {Promise<OpeningClient[]>}
   */
  async current({ reload = false } = {}) {
    const since = this.#shell.now() - STAYS_CURRENT_MS;
    if (reload) {
      this.#nextReadAt = 0;
      this.#nextClosedReadAt = 0;
    }
    await this.look();
    const closed = await this.#closed();
    const statusById = new Map([...this.all, ...closed].map((status) => [status.opening, status]));
    const statuses = [...statusById.values()]
      .filter((status) => this.#shell.covers(status.opening) && isCurrent(status, since))
      .sort((a, b) => (a.opening < b.opening ? -1 : 1));
    return Promise.all(
      statuses.map(async (status) => {
        const client = this.client(status.opening);
        // The server's list can be a second old, and so lack this console's last change to the showings.
        await (reload ? client.refresh() : client.update(status));
        // A status has no showings while the booking view is unavailable.
        if (!client.isLoaded) throw new ApiError(503, { type: "view-unavailable" });
        return client;
      }),
    );
  }

  #closed() {
    if (Date.now() < this.#nextClosedReadAt) return this.#allClosed;
    this.#nextClosedReadAt = Date.now() + CLOSED_POLL_INTERVAL_MS;
    this.#allClosed = this.#fetchAllClosed();
    this.#allClosed.catch(() => {
      this.#nextClosedReadAt = 0;
    });
    return this.#allClosed;
  }

  async #fetchAllClosed() {
    /** @type {Status[]} */
    const statuses = [];
    /** @type {string | null} */
    let cursor = null;
    do {
      const page = await fetchOpeningsPage((url) => this.#shell.desk.read(url), { closed: true, cursor });
      statuses.push(.../** @type {Status[]} */ (page.openings));
      cursor = page.next;
    } while (cursor);
    if (statuses.some((status) => status.seats_unknown)) this.#nextClosedReadAt = Date.now() + POLL_INTERVAL_MS;
    return statuses;
  }

  #fetchPage = (/** @type {string} */ url) => this.#shell.desk.read(`${url}&rehearsals=true`);

  /** @param {import("../../shared/listing.js").Listed[]} statuses */
  #storeStatuses(statuses) {
    for (const status of statuses) this.#statusById.set(status.opening, /** @type {Status} */ (status));
  }

  /** Reloads the openings that have not closed, unless they were read recently. */
  look() {
    if (Date.now() < this.#nextReadAt) return this.#pendingRead;
    this.#nextReadAt = Date.now() + POLL_INTERVAL_MS;
    this.#pendingRead = fetchUnclosedOpenings(this.#fetchPage).then((statuses) => {
      // An opening that is missing from the new list has closed.
      const listed = new Set(statuses.map(({ opening }) => opening));
      for (const [opening, status] of this.#statusById) {
        if (listed.has(opening) || status.state === "closed") continue;
        this.#statusById.set(opening, { ...status, state: "closed" });
        this.#nextClosedReadAt = 0;
      }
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

  /** The id of the opening to select by default. At the door and the box office, it is the one with the next showing.
   * Otherwise it is the one that opens closest to now, with rehearsals last, or a closed one if all have closed.
   * @returns {Promise<string>} */
  async first() {
    const shell = this.#shell;
    await this.look();
    if (["door", "hall"].includes(shell.screen) || shell.me.role === "box-office") {
      const next = openingOfNextShowing((await this.current().catch(ignoreApiError)) ?? [], shell.now());
      if (next) return next.opening;
    }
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
