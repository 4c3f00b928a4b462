// @ts-check
// @served-as watch.js
// What the console knows of the running evening beside its status, and since when things are so.

import { without as ignoreApiError } from "../shell/api-client.js";
import { Flow } from "../flow.js";
import { paceOf, soldOverTime } from "./pace.js";
import { onlyListed as listedShowingsParam } from "../showings/showing-search.js";
import { SourceReport } from "../sources/source-report.js";

/**
 * @typedef {import("../shell/shell.js").Schemas} Schemas
 * @typedef {import("../shell/shell.js").Status} Status
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {{free: number, kept: number, held: number, booked: number, sold: number, revenue: Price[],
 *   house_booked: number, house_value: Price[]}} SalesFigures
 * @typedef {SalesFigures & {showing: string, bookings: number, categories: (SalesFigures & {category: string})[]}} ShowingSales
 * @typedef {{id: string, type: string, since: string, attempts: number, fault: string | null}} Webhook
 * @typedef {{receiver: string, waiting: number, next: Webhook | null, dead_count: number, dead: Webhook[]}} Receiver
 * @typedef {{requests_per_s: number, errors_per_s: number, p99_ms: number | null, clock_off_ms: number | null,
 *   proxy: {address: string, refused: number} | null, unwell: string[], heardAt: number}} InstanceVitals
 */

const SLOW_POLL_MS = 6_000;
/** The report is heavy, and changes by the minute. */
const REPORT_POLL_MS = 30_000;
/** An instance that did not answer for so long is not counted any more. */
const INSTANCE_EXPIRY_MS = 30_000;
const MAX_QUEUE_POINTS = 2_000;

export class SaleMonitor {
  flow = new Flow();
  sources = new SourceReport();
  /** @type {Schemas["FlowDocument"] | null} */
  flowing = null;
  /** @type {{total: SalesFigures & {bookings: number}, showings: ShowingSales[]} | null} */
  sales = null;
  /** @type {Record<string, Schemas["ViewDocument"] & {ageMs: number, end: number, since: number}>} */
  views = {};
  /** Null while they cannot be read. @type {Receiver[] | null} */
  receivers = null;
  /** @type {Schemas["ActDocument"][]} */
  acts = [];
  /** @type {Schemas["RulesDocument"] | null} */
  policy = null;
  /** `[time, seats booked]` at the ends of minutes. @type {number[][]} */
  sold = [];
  /** `[time, people in line]`, since this page looks. @type {number[][]} */
  line = [];
  serverAheadMs = 0;
  /** @type {number | null} */
  unheardSince = null;
  /** Since when people wait although there is room. @type {number | null} */
  roomSince = null;
  /** The message while seats were left: it cannot have said that there are none. @type {string | null} */
  earlierMessage = null;
  /** @type {Map<string, InstanceVitals>} */
  #instances = new Map();
  /** @type {import("./pace.js").SoldMinute[]} */
  #soldMinutes = [];
  #nextReadAt = { seldom: 0, report: 0 };
  #shell;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
  }

  get instances() { return [...this.#instances.values()]; }

  /** After a command, what is seldom read is read at once. */
  hurry() { this.#nextReadAt.seldom = 0; }

  /** @param {Status} status */
  async look(status) {
    const shell = this.#shell;
    this.#readReport();
    const [flowDocument, sales] = await Promise.all([
      shell.fresh("/flow"), shell.fresh("/sales", listedShowingsParam(shell)), this.#readViews(), this.#readVitals().catch(ignoreApiError), this.#readActionsAndPolicy(),
      shell.read("/webhooks").catch(ignoreApiError).then((response) => { this.receivers = response?.receivers ?? null; }),
    ]);
    // Not awaited, so that a busy writer does not delay the other figures.
    if (shell.watch === this) void this.sources.look(shell);
    const now = shell.now();
    [this.flowing, this.sales] = [flowDocument, sales];
    this.flow.add(flowDocument, status.serving_number, now);
    this.line.push([now, status.lobby + status.waiting]);
    if (this.line.length > MAX_QUEUE_POINTS) this.line = this.line.filter((_, index) => index % 2 === 0);
    const hasRoom = ["open", "draining"].includes(status.state) && status.admitted + status.inside < status.rate.capacity;
    this.roomSince = hasRoom && status.waiting > 0 ? this.roomSince ?? now : null;
    if (!status.sold_out) this.earlierMessage = status.message;
  }

  async #readViews() {
    const requestedAt = Date.now();
    /** @type {Schemas["ViewsDocument"]} */
    const { views, server_time: time } = await this.#shell.read("/views");
    const now = Date.parse(time);
    // Only what the way there and back cannot explain.
    this.serverAheadMs = now - Math.min(Math.max(now, requestedAt), Date.now());
    // A busy view is always a little behind: it is as old as the end of the log that it has not reached yet.
    this.views = Object.fromEntries(Object.entries(views).map(([name, view]) => {
      const previous = this.views[name];
      const { end, since } = view.behind && view.position < previous?.end ? previous : { end: view.position + (view.behind ?? 0), since: now };
      return [name, { ...view, end, since, ageMs: now - Math.min(since, Date.parse(view.seen_at ?? time)) }];
    }));
  }

  // A balancer takes GET to `query`, and POST to `command`.
  async #readVitals() {
    for (const [name, { heardAt }] of this.#instances) {
      if (Date.now() - heardAt > INSTANCE_EXPIRY_MS) this.#instances.delete(name);
    }
    for (const method of ["GET", "POST"]) {
      const vitals = await this.#shell.desk.request(method, "/v1/vitals");
      this.#instances.set(`${vitals.role} ${vitals.instance}`, { ...vitals, heardAt: Date.now() });
      if (vitals.role === "serve") return;
    }
  }

  async #readActionsAndPolicy() {
    if (Date.now() < this.#nextReadAt.seldom && this.policy) return;
    this.#nextReadAt.seldom = Date.now() + SLOW_POLL_MS;
    [{ acts: this.acts }, { policy: this.policy }] = await Promise.all([this.#shell.fresh("/acts"), this.#shell.fresh("/policy")]);
  }

  // Nothing waits for it: it is a chart and a guess.
  async #readReport() {
    if (Date.now() < this.#nextReadAt.report) return;
    this.#nextReadAt.report = Date.now() + REPORT_POLL_MS;
    const report = await this.#shell.read("/report", listedShowingsParam(this.#shell)).catch(ignoreApiError);
    if (report) [this.#soldMinutes, this.sold] = [report.sell_through, soldOverTime(report.sell_through)];
  }

  get pace() {
    return paceOf(this.#soldMinutes, this.sales?.total ?? this.#shell.status.seats, this.#shell.status, this.#shell.now());
  }
}

/** @deprecated Use `SaleMonitor`. */
export const Watch = SaleMonitor;
