// @ts-check
// Polls the data that the console needs besides an opening's status, and tracks how long conditions have lasted.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";
import { roomTaken, viewAgeMs } from "./alarms.js";
import { Flow } from "../flow.js";
import { seatsLeft } from "../hall/seats-left.js";
import { paceOf, soldOverTime } from "./pace.js";
import { listedShowingsParam } from "../showings/showing-search.js";
import { SourceReport } from "../sources/source-report.js";

/**
 * @typedef {import("../shell/shell.js").Schemas} Schemas
 * @typedef {import("../shell/shell.js").Status} Status
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{free: number, kept: number, blocked: number, held: number, booked: number, sold: number,
 *   takings: Schemas["Takings"], house_booked: number, house_value: Price[]}} SalesFigures
 * @typedef {SalesFigures & {showing: string, bookings: number, guests_in: number, seats_changed: number, categories: (SalesFigures & {category: string})[]}} ShowingSales
 * @typedef {{id: string, type: string, since: string, attempts: number, fault: string | null}} Webhook
 * @typedef {{receiver: string, waiting: number, next: Webhook | null, dead_count: number, dead: Webhook[]}} Receiver
 * @typedef {{requests_per_s: number, errors_per_s: number, p99_ms: number | null, clock_off_ms: number | null,
 *   proxy: {address: string, refused: number} | null, unwell: string[], heardAt: number}} InstanceVitals
 */

/** Together with the status and the list of openings, an idle console sends fewer than 40 requests a minute. */
const INTERVALS = {
  health: { idleMs: 20_000 },
  flow: { idleMs: 60_000 },
  sales: { idleMs: 60_000, changeMs: 20_000 },
  actionsAndPolicy: { busyMs: 6_000, idleMs: 120_000, changeMs: 60_000 },
  // The report is expensive, and has one row per minute.
  report: { busyMs: 30_000, idleMs: 60_000 },
};
/** Views that are this old are watched closely, so that the alarm is not late. */
const SUSPECT_VIEW_AGE_MS = 3_000;
/** A server instance that has not responded for this long is dropped from the list of instances. */
const INSTANCE_EXPIRY_MS = 30_000;
const MAX_QUEUE_LENGTH_SAMPLES = 2_000;

export class SaleMonitor {
  flow = new Flow();
  sources;
  /** The latest response of `/flow`. @type {Schemas["FlowDocument"] | null} */
  flowing = null;
  /** @type {{total: SalesFigures & {bookings: number}, seats_left?: number, showings: ShowingSales[], as_of: string} | null} */
  sales = null;
  /** How many of the seats left in `sales` are set aside for called fans. */
  setAside = 0;
  /** @type {Record<string, Schemas["ViewDocument"] & {ageMs: number, end: number, since: number}>} */
  views = {};
  /** The webhook receivers, or null if the last request for them failed. @type {Receiver[] | null} */
  receivers = null;
  /** The other openings that have rejected webhooks. Only the Webhooks screen asks for them.
   * @type {{opening: string, dead_count: number}[]} */
  deadElsewhere = [];
  /** The staff actions, newest first. @type {Schemas["ActDocument"][]} */
  acts = [];
  /** @type {Schemas["RulesDocument"] | null} */
  policy = null;
  /** The cumulative sales series: `[time, seats booked]` at minute boundaries. @type {number[][]} */
  sold = [];
  /** The queue length series: `[time, visitors waiting]`, sampled since this page opened. @type {number[][]} */
  line = [];
  serverAheadMs = 0;
  /** The time at which polling started to fail, or null if the last poll succeeded. @type {number | null} */
  unheardSince = null;
  /**
   * The time since which visitors have been waiting although the seat window has free capacity.
   * @type {number | null}
   */
  roomSince = null;
  /**
   * The operator's message to visitors from before the seats sold out. While the current message equals it, the
   * sell-out counts as unannounced.
   * @type {string | null}
   */
  earlierMessage = null;
  /** The sites behind the gate, as last reported. @type {Schemas["GateSite"][]} */
  #allGateSites = [];
  /** @type {Map<string, InstanceVitals>} */
  #vitalsByInstance = new Map();
  /** @type {import("./pace.js").SoldMinute[]} */
  #salesByMinute = [];
  #hasReport = false;
  #polls;
  #shell;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.sources = new SourceReport(shell.activity);

    const poll = (/** @type {keyof typeof INTERVALS} */ name) => new Poll(shell.activity, INTERVALS[name]);
    this.#polls = {
      health: poll("health"),
      flow: poll("flow"),
      sales: poll("sales"),
      actionsAndPolicy: poll("actionsAndPolicy"),
      report: poll("report"),
    };
  }

  /** A venue's key gets no report, flow, staff actions, sources or webhooks in an opening that it shares. */
  get #seesWholeSale() {
    return !this.#shell.isVenueOnly();
  }

  get instances() {
    return [...this.#vitalsByInstance.values()];
  }

  /** The sites whose visitors queue in the selected opening: the configured one, or a successor such as `shop--17`. */
  get gateSites() {
    const configured = this.#shell.opening.replace(/--\d+$/, "");
    return this.#allGateSites.filter(({ opening }) => opening === configured);
  }

  /** Makes the next refresh reload the staff actions and the policy. Called after a command. */
  hurry() {
    this.#polls.actionsAndPolicy.hurry();
  }

  /** Fetches the latest data, and updates the series and timers. @param {Status} status */
  async look(status) {
    const shell = this.#shell;
    if (this.#seesWholeSale) void this.#readReport();
    await Promise.all([
      this.#seesWholeSale && this.#polls.flow.run(() => this.#readFlow(status)),
      this.#polls.sales.run(() => this.#readSales()),
      this.#polls.health.run(() => this.#readHealth()),
      this.#readActionsAndPolicy(),
    ]);
    // This request is not awaited, so that a busy writer does not delay the other figures.
    if (shell.watch === this && this.#seesWholeSale) void this.sources.look(shell);

    const now = shell.now();
    this.line.push([now, status.lobby + status.waiting]);
    if (this.line.length > MAX_QUEUE_LENGTH_SAMPLES) this.line = this.line.filter((_, index) => index % 2 === 0);
    const hasRoom = ["open", "draining"].includes(status.state) && roomTaken(status) < status.rate.capacity;
    this.roomSince = hasRoom && status.waiting > 0 ? (this.roomSince ?? now) : null;
    if (!status.sold_out) this.earlierMessage = status.message;
  }

  /** @param {Status} status */
  async #readFlow(status) {
    this.flowing = await this.#shell.fresh("/flow");
    this.flow.add(this.flowing, status.serving_number, this.#shell.now());
  }

  /** The `only` parameter for a request that needs just the totals. It cannot be empty. */
  get #oneShowing() {
    return { only: this.#shell.showings[0]?.showing };
  }

  async #readSales() {
    const shell = this.#shell;
    const linked = shell.showings.find(({ showing }) => showing === shell.asked.get("showing"));
    const only = linked ? { only: linked.showing } : this.#oneShowing;

    [this.sales, this.setAside] = await Promise.all([
      shell.fresh("/sales", shell.listsShowings ? listedShowingsParam(shell) : only),
      this.#readSetAside(),
    ]);
  }

  /** The status counts the seats at all venues, but the sales of a venue's key have only its own. */
  async #readSetAside() {
    const shell = this.#shell;
    const total = shell.status.seats.set_aside ?? 0;
    if (total === 0 || this.#seesWholeSale) return total;

    /** @type {Schemas["VenueSeatsDocument"] | null} */
    const seats = await shell.fresh("/venues").catch(ignoreApiError);
    const own = seats?.venues.filter(({ venue }) => shell.reaches({ opening: shell.opening, venue })) ?? [];
    return own.reduce((sum, venue) => sum + (venue.set_aside ?? 0), 0);
  }

  async #readHealth() {
    const readReceivers = async () => {
      const params = { elsewhere: this.#shell.screen === "webhooks" || null };
      const found = this.#seesWholeSale
        ? await this.#shell.read("/webhooks", params).catch(ignoreApiError)
        : { receivers: [] };
      this.receivers = found?.receivers ?? null;
      this.deadElsewhere = found?.dead_elsewhere ?? [];
    };
    await Promise.all([this.#readViewLag(), this.#readInstanceVitals().catch(ignoreApiError), readReceivers()]);
    if (viewAgeMs(this) > SUSPECT_VIEW_AGE_MS) this.#polls.health.hurry();
  }

  async #readViewLag() {
    const requestedAt = Date.now();
    /** @type {Schemas["ViewsDocument"]} */
    const { views, server_time: time } = await this.#shell.read("/views");
    const now = Date.parse(time);
    // Count only the clock difference that the request's round-trip time cannot explain.
    this.serverAheadMs = now - Math.min(Math.max(now, requestedAt), Date.now());
    // A busy view always lags a little, so remember the log's end position and when it was seen. The view's age is the
    // time since then, until the view reaches that position.
    this.views = Object.fromEntries(
      Object.entries(views).map(([name, view]) => {
        const previous = this.views[name];
        const { end, since } =
          view.behind && view.position < previous?.end
            ? previous
            : { end: view.position + (view.behind ?? 0), since: now };
        return [name, { ...view, end, since, ageMs: now - Math.min(since, Date.parse(view.seen_at ?? time)) }];
      }),
    );
  }

  // The load balancer routes GET to a `query` instance and POST to a `command` instance, so both methods are used.
  async #readInstanceVitals() {
    for (const [name, { heardAt }] of this.#vitalsByInstance) {
      if (Date.now() - heardAt > INSTANCE_EXPIRY_MS) this.#vitalsByInstance.delete(name);
    }
    for (const method of ["GET", "POST"]) {
      const vitals = await this.#shell.desk.request(method, "/v1/vitals");
      this.#vitalsByInstance.set(`${vitals.role} ${vitals.instance}`, { ...vitals, heardAt: Date.now() });
      // `query` does not have the gate.
      if (vitals.role !== "query") this.#allGateSites = vitals.gate_sites;
      if (vitals.role === "serve") return;
    }
  }

  /** Reads the policy, if no poll has yet. */
  async loadPolicy() {
    if (!this.policy) await this.#readActionsAndPolicy();
  }

  #readActionsAndPolicy() {
    if (!this.policy) this.#polls.actionsAndPolicy.hurry();
    return this.#polls.actionsAndPolicy.run(async () => {
      [{ acts: this.acts }, { policy: this.policy }] = await Promise.all([
        this.#seesWholeSale ? this.#shell.fresh("/acts") : { acts: [] },
        this.#shell.fresh("/policy"),
      ]);
    });
  }

  // Callers do not await this, because the report feeds only a chart and a forecast.
  async #readReport() {
    const isCurrent = this.#hasReport && (this.sold.at(-1)?.[1] ?? 0) === this.sales?.total.booked;
    if (isCurrent || !this.#polls.report.take()) return;

    const report = await this.#shell.read("/report", this.#oneShowing).catch(ignoreApiError);
    if (!report) return;
    this.#hasReport = true;
    this.#salesByMinute = report.sell_through;
    this.sold = soldOverTime(report.sell_through);
  }

  get pace() {
    return paceOf(
      this.#salesByMinute,
      { ...(this.sales?.total ?? this.#shell.status.seats), free: seatsLeft(this.#shell) },
      this.#shell.status,
      this.#shell.now(),
    );
  }
}
