// @ts-check
// The openings that a key may see at this device's venue. Those that have not closed are polled; closed ones are loaded on
// request.

import { ApiError, ignoreApiError } from "./api-client.js";
import { openingOfNextShowing } from "./next-showing.js";
import { OpeningClient, queryString } from "./opening-client.js";
import { Poll } from "./polling.js";

/**
 * @import { QueryParams, Status } from "./shell.js"
 * @typedef {{openings: Status[], next: string | null}} Page
 */

const POLL_INTERVAL_MS = 10_000;
const IDLE_POLL_INTERVAL_MS = 30_000;
const MAX_PAGE_SIZE = 100;
/** How many openings a chain's list starts with while no venue is chosen. */
const CHAIN_LIST_SIZE = 20;
const ONSALE_INTERVALS = { busyMs: 60_000, idleMs: 180_000 };

/** Joins lists that are ordered by id. The result ends where the first incomplete one does, so that its cursor suits
 * them all. @param {Page[]} pages @returns {Page} */
function mergePages(pages) {
  const [next = null] = pages.flatMap((page) => page.next ?? []).sort();
  const statusById = new Map(pages.flatMap(({ openings }) => openings).map((status) => [status.opening, status]));

  const openings = [...statusById.values()].filter(({ opening }) => next === null || opening <= next);
  return { openings: openings.sort((a, b) => (a.opening < b.opening ? -1 : 1)), next };
}

export class OpeningsList {
  hasMore = true;
  /** Whether the list lacks some openings that have not closed. */
  isPartial = false;
  #shell;
  /** @type {Map<string, Status>} */
  #statusById = new Map();
  /** The filters that `#statusById` was read with. */
  #listedFilters = [""];
  #chainListSize = CHAIN_LIST_SIZE;
  /** @type {string | null} */
  #closedOpeningsCursor = null;
  #poll;
  #pendingRead = Promise.resolve();
  /** @type {{venue?: string, until: number, page: Promise<Page>} | null} */
  #current = null;
  /** @type {Map<string, OpeningClient>} */
  #clients = new Map();
  /** The latest result of `current`, by venue. @type {Map<string | undefined, OpeningClient[]>} */
  #lastCurrent = new Map();
  /** The sales at several venues, which lead a partial list. @type {Status[]} */
  #onsales = [];
  #onsalePoll;

  /** @param {import("./shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.#poll = new Poll(shell.activity, { busyMs: POLL_INTERVAL_MS, idleMs: IDLE_POLL_INTERVAL_MS });
    this.#onsalePoll = new Poll(shell.activity, ONSALE_INTERVALS);
  }

  /** @returns {Status[]} */
  get all() {
    const { isLoaded, status } = this.#shell;
    const listed = [...this.#leadingOnsales, ...this.#statusById.values(), ...(isLoaded ? [status] : [])];
    const statusById = new Map(listed.map((it) => [it.opening, it]));
    return [...statusById.values()].filter(({ opening }) => this.#shell.rights.reachesAnyOf(opening));
  }

  /** A partial list is ordered by id, so a national onsale would be behind hundreds of the venues' weeks. */
  get #leadingOnsales() {
    return this.isPartial ? this.#onsales.filter(({ opening }) => this.#shell.covers(opening)) : [];
  }

  /** @param {string} opening @returns {OpeningClient} */
  client(opening) {
    const client = this.#clients.get(opening) ?? new OpeningClient(this.#shell, opening);
    this.#clients.set(opening, client);
    return client;
  }

  /** The `after` parameter with which a query across openings waits for this console's last commands. */
  get after() {
    return [...this.#clients.values()].flatMap((client) => client.after ?? []).join("_");
  }

  /** The end of each request's query. A key needs one for each of its venues.
   * @param {string | undefined} atVenue The empty name selects the openings without a venue */
  #filters(atVenue) {
    return this.#shell.rights.filters(atVenue).map(({ prefixes, venue }) => {
      const byPrefix = prefixes.length > 0 ? `&prefix=${encodeURIComponent(prefixes.join())}` : "";
      return venue === undefined ? byPrefix : `${byPrefix}&venue=${encodeURIComponent(venue)}`;
    });
  }

  /** @param {QueryParams} params @param {string[]} filters */
  async #fetch(params, filters, count = Infinity) {
    return mergePages(await Promise.all(filters.map((filter) => this.#fetchFiltered(params, filter, count))));
  }

  /** Reads pages until it has `count` openings. @param {QueryParams} params @param {string} filter @param {number} count */
  async #fetchFiltered(params, filter, count) {
    /** @type {Page} */
    const all = { openings: [], next: null };
    do {
      const limit = Math.min(MAX_PAGE_SIZE, count - all.openings.length);
      const query = queryString({ ...params, compact: true, limit, cursor: all.next ?? params.cursor });
      const page = await this.#shell.desk.read(`/v1/openings${query}${filter}`);
      all.openings.push(...page.openings);
      all.next = page.next;
    } while (all.next && all.openings.length < count);
    return all;
  }

  /**
   * A venue's current openings that the key may see, ordered by id and without rehearsals. A sale can close long before
   * its showings, so this includes closed openings.
   * @param {string | undefined} venue Undefined for all venues
   * @param {{reload?: boolean}} [options] `reload` bypasses the cache
   * @returns {Promise<OpeningClient[]>}
   */
  async current(venue, { reload = false } = {}) {
    if (reload || !this.#current || this.#current.venue !== venue || Date.now() >= this.#current.until) {
      const page = this.#fetch({ current: true, after: reload ? this.after : null }, this.#filters(venue));
      this.#current = { venue, until: Date.now() + POLL_INTERVAL_MS, page };
      page.catch(() => {
        this.#current = null;
      });
    }

    const { openings } = await this.#current.page;
    const clients = await Promise.all(
      openings.map(async (status) => {
        const client = this.client(status.opening);
        // The server's list can be a second old, and so lack a colleague's last change to the showings.
        await (reload ? client.refresh() : client.update(status));
        // A status has no showings while the booking view is unavailable.
        if (!client.isLoaded) throw new ApiError(503, { type: "view-unavailable" });
        return client;
      }),
    );
    this.#lastCurrent.set(venue, clients);
    return clients;
  }

  /** What `current` last returned, for a screen that is waiting for it. @param {string | undefined} venue */
  lastCurrent(venue) {
    return this.#lastCurrent.get(venue) ?? [];
  }

  /** The current openings at this device's venue. A large chain has none until a venue is chosen. */
  async nearby() {
    await this.look();
    const { name } = this.#shell.venue;
    return !name && this.isPartial ? [] : this.current(name || undefined);
  }

  /** Reloads the openings that have not closed, unless they were read recently. */
  look({ reload = false } = {}) {
    if (reload) this.#poll.hurry();
    if (!this.#poll.take()) return this.#pendingRead;

    this.#pendingRead = this.#readUnclosed();
    this.#pendingRead.catch(() => this.#poll.hurry());
    return this.#pendingRead;
  }

  async #readUnclosed() {
    const { venue } = this.#shell;
    await venue.look();

    const { name } = venue;
    const params = { closed: false, rehearsals: true };
    const count = venue.hasSeveral && !name ? this.#chainListSize : Infinity;
    let filters = this.#filters(name || undefined);
    const page = await this.#fetch(params, filters, count).catch((error) => {
      // The plain list does not need Postgres, and staff must still reach a running sale.
      if (!filters.some(Boolean) || error.status !== 503) throw error;
      filters = [""];
      return this.#fetch(params, filters);
    });
    if (this.#shell.rights.hasVenueEntries && filters.some(Boolean)) await this.#loadShowings(page);
    if (page.next) await this.#onsalePoll.run(() => this.#readOnsales()).catch(ignoreApiError);
    if (name === venue.name) this.#storeUnclosed(page, filters);
  }

  /** The showings say which openings a venue's key manages. They are read again only after a change. @param {Page} page */
  #loadShowings({ openings }) {
    return Promise.all(openings.map((status) => this.client(status.opening).update(status).catch(ignoreApiError)));
  }

  async #readOnsales() {
    /** @type {import("./shell.js").Schemas["OnsalesDocument"]} */
    const { onsales } = await this.#shell.desk.read("/v1/onsales");
    this.#onsales = onsales.filter(({ programme }) => programme && programme.venues > 1).map(({ status }) => status);
  }

  /** @param {Page} page @param {string[]} filters */
  #storeUnclosed({ openings, next }, filters) {
    if (filters.join() !== this.#listedFilters.join()) {
      this.#statusById.clear();
      this.#closedOpeningsCursor = null;
      this.hasMore = true;
    }
    this.#listedFilters = filters;
    this.isPartial = Boolean(next);

    // An opening that is missing from the new list has closed, unless it is beyond the list's end.
    for (const [opening, status] of this.#statusById) {
      if (next && opening > next && status.state !== "closed") this.#statusById.delete(opening);
      else this.#statusById.set(opening, { ...status, state: "closed" });
    }
    for (const status of openings) this.#statusById.set(status.opening, status);
  }

  /** Loads more openings that have not closed. */
  extend() {
    this.#chainListSize += MAX_PAGE_SIZE;
    return this.look({ reload: true });
  }

  /** Loads the next page of closed openings. */
  async more() {
    const params = { closed: true, rehearsals: true, cursor: this.#closedOpeningsCursor };
    const { openings, next } = await this.#fetch(params, this.#listedFilters, MAX_PAGE_SIZE);

    for (const status of openings) this.#statusById.set(status.opening, status);
    this.#closedOpeningsCursor = next;
    this.hasMore = Boolean(next);
  }

  /** The id of the opening to select by default. At the door and the box office, it is the one with the next showing.
   * At a large chain's head office, it is the national onsale. Otherwise it is the `nearest`, or a closed one if all
   * have closed.
   * @returns {Promise<string>} */
  async first() {
    const shell = this.#shell;
    await this.look();
    if (shell.isFrontOfHouse) {
      if (shell.venue.isUndecided && (this.isPartial || shell.screen === "door")) return "";

      const nearby = (await this.nearby().catch(ignoreApiError)) ?? [];
      const atVenue = nearby.map(({ opening, showings }) => ({ opening, showings: shell.venue.preferred(showings) }));
      const next = openingOfNextShowing(atVenue, shell.now());
      if (next) return next.opening;
    }

    const onsale = this.#leadingOnsales.find(({ opening }) => shell.offers(shell.screen, opening));
    if (onsale) return onsale.opening;

    if (this.all.length === 0 && this.hasMore) await this.more();
    return this.nearest(shell.screen);
  }

  /** The id of the listed opening that opens closest to now, among those in which the key may use `screen`. Openings that
   * a venue's key only shares come after its own, and rehearsals last. Empty if there is none.
   * @param {string} screen */
  nearest(screen) {
    const shell = this.#shell;
    const rank = (/** @type {Status} */ { opening, rehearsal }) => (rehearsal ? 2 : Number(shell.isVenueOnly(opening)));
    const distanceFromNowMs = (/** @type {Status} */ { opens_at: opensAt }) =>
      Math.abs(Date.parse(opensAt) - Date.now());

    const offered = this.all.filter(({ opening }) => shell.offers(screen, opening));
    return offered.sort((a, b) => rank(a) - rank(b) || distanceFromNowMs(a) - distanceFromNowMs(b))[0]?.opening ?? "";
  }
}
