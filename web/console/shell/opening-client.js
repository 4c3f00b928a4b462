// @ts-check
// One opening's status, showings and seating plans, and the requests below its URL.

import { hallOf } from "../hall/hall-drawing.js";
import { withOverrides, priceListOf } from "../prices/fares.js";
import { saveFile } from "../widgets/markup.js";

/** @import { QueryParams, Shell, Showing, Status } from "./shell.js" */

/**
 * For this long after a command, reads wait until the view includes the command. Afterwards they stop waiting, so that
 * a stuck view shows stale data instead of none.
 */
const READ_YOUR_WRITES_MS = 15_000;
/**
 * API paths served by the history and analytics views. The server may pause those views under heavy load, and reads
 * must not wait for them to include a command then.
 */
const DEFERRABLE_VIEW_PATHS = /^\/(report|visitors|tickets\/\w+\/history)$/;

/** @param {QueryParams} params */
export function queryString(params) {
  const entries = Object.entries(params).filter(([, value]) => (value ?? "") !== "");
  return entries.length > 0 ? `?${new URLSearchParams(entries.map(([name, value]) => [name, String(value)]))}` : "";
}

/** The server keeps the queue tickets of a closed opening in their last state, but nobody waits any more.
 * @param {Status} status @returns {Status} */
const withoutTurnedAway = (status) =>
  status.state === "closed" ? { ...status, lobby: 0, waiting: 0, away: 0, admitted: 0, called: 0 } : status;

export class OpeningClient {
  /** Ordered by start. For a venue's key, only that venue's. @type {Showing[]} */
  showings = [];
  /** Includes the venues that the key does not reach. @type {Showing[]} */
  allShowings = [];
  /** @type {Status | null} */
  #status = null;
  /** @type {Status["showings_version"]} */
  #showingsVersion;
  /** @type {Map<string, Promise<{hall: import("../../seats/hall.js").Hall, prices: import("../prices/fares.js").PriceList}>>} */
  #plans = new Map();
  #lastCommand = { asOf: "", until: 0 };
  #shell;

  /** @param {Shell} shell @param {string} opening */
  constructor(shell, opening) {
    this.#shell = shell;
    this.opening = opening;
  }

  /** Whether the status and the showings are known. */
  get isLoaded() {
    return this.#showingsVersion !== undefined;
  }
  get isVenueOnly() {
    return this.#shell.isVenueOnly(this.opening);
  }
  /** The compact status. Null until it has been read. */
  get status() {
    return /** @type {Status} */ (this.#status);
  }
  /** The venue's time zone: that of the first showing that has one. */
  get zone() {
    return this.showings.find(({ time_zone: zone }) => zone)?.time_zone ?? undefined;
  }
  /** The position of this console's last command, while reads should wait for it. */
  get after() {
    return Date.now() < this.#lastCommand.until ? this.#lastCommand.asOf : null;
  }
  now() {
    return this.#shell.now();
  }

  /** Starts from a stored copy, unless the opening has loaded already.
   * @param {{status: Status, showings: Showing[]}} stored */
  restore({ status, showings }) {
    if (this.isLoaded) return;
    this.#status = status;
    this.#setShowings(showings, status.showings_version);
  }

  /** @param {Showing[]} showings @param {Status["showings_version"]} version */
  #setShowings(showings, version) {
    const { opening } = this;
    this.allShowings = showings;
    this.#showingsVersion = version;
    this.showings = this.isVenueOnly
      ? showings.filter(({ venue }) => this.#shell.reaches({ opening, venue }))
      : showings;
  }

  /** Reloads the status, and the showings if they have changed. */
  async refresh() {
    const status = await this.fresh("", { compact: true });
    await this.#loadShowings(status);
    this.#status = withoutTurnedAway(status);
  }

  /** Takes the status from the list of openings, unless a newer one is known.
   * @param {Status} listed */
  async update(listed) {
    const newest = () =>
      this.#status && Date.parse(this.#status.server_time) >= Date.parse(listed.server_time) ? this.#status : listed;
    await this.#loadShowings(newest());
    this.#status = withoutTurnedAway(newest());
  }

  /** @param {Status} status */
  async #loadShowings({ showings_version: version, as_of: after }) {
    if (version === this.#showingsVersion) return;
    /** @type {{showings: Showing[]}} */
    const { showings } = await this.read("/showings", { after });
    showings.sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
    this.#setShowings(showings, version);
  }

  /** @param {string} path May already contain a query string @param {QueryParams} params */
  #url(path, params) {
    const query = queryString(params).replace("?", path.includes("?") ? "&" : "?");
    return `/v1/openings/${encodeURIComponent(this.opening)}${path}${query}`;
  }

  /** Sends a GET request for a path below the opening. @param {string} path @param {QueryParams} [params]
   * @returns {Promise<any>} */
  read(path, params = {}) {
    return this.#shell.desk.read(this.#url(path, params));
  }

  /** Like `read`, but waits until the view includes this console's last command (read-your-writes).
   * @param {string} path @param {QueryParams} [params] */
  fresh(path, params = {}) {
    const isDeferred =
      DEFERRABLE_VIEW_PATHS.test(path) && Object.values(this.#shell.watch.views).some((view) => view.deferred);
    return this.read(path, { after: isDeferred ? null : this.after, ...params });
  }

  /** Records the log position of an accepted command, so that reads through `fresh()` wait for it.
   * @param {string} asOf */
  saw(asOf) {
    this.#lastCommand = { asOf, until: Date.now() + READ_YOUR_WRITES_MS };
    this.#shell.activity.markChanged();
    this.#shell.watch.hurry();
  }

  /** Loads a seating plan and caches it, since plans are immutable. Uses the download timeout, because a stadium's plan
   * is large.
   * @param {string} name */
  plan(name) {
    const plans = this.#plans;
    const plan =
      plans.get(name) ??
      this.#shell.desk
        .file(this.#url(`/plans/${name}`, { after: this.status.as_of }))
        .then(async (file) => JSON.parse(await file.text()))
        .then((planDocument) => ({ hall: hallOf(planDocument), prices: priceListOf(planDocument) }));
    plans.set(name, plan);
    plan.catch(() => plans.delete(name));
    return plan;
  }

  /** @param {string} plan */
  async hall(plan) {
    return (await this.plan(plan)).hall;
  }

  /** The ticket types of a hold's or booking's showing. Loads the showing's plan only if a seat has a ticket type.
   * @param {{showing: string, places: import("../localization/localization.js").Place[]}} holdOrBooking */
  async ticketTypes({ showing, places }) {
    const match =
      places.some((place) => place.ticket_type) && this.showings.find((candidate) => candidate.showing === showing);
    return match ? withOverrides((await this.plan(match.plan)).prices, match.prices).ticket_types : [];
  }

  /** Downloads a file from the opening and saves it as `name`.
   * @param {string} path @param {QueryParams} params @param {string} name */
  async save(path, params, name) {
    saveFile(await this.#shell.desk.file(this.#url(path, params)), name);
  }

  /** Sends a command. Throws `ApiError` if it fails.
   * @param {string} method @param {string} path @param {unknown} [body] @param {string} [reason]
   * @returns {Promise<any>} */
  async command(method, path, body, reason) {
    const response = await this.#shell.desk.command(method, this.#url(path, { reason: reason?.trim() }), body);
    if (response.as_of) this.saw(response.as_of);
    return response;
  }
}
