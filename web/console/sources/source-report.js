// @ts-check
// Polls the report of the sources with the most queue tickets, and detects a source with a suspicious share.

import { ignoreApiError } from "../shell/api-client.js";
import { Poll } from "../shell/polling.js";

/**
 * @typedef {{source: string, tickets: number, signed_in: number, removed: number, rule: "limited" | "exempt" | "blocked", held_seats?: number}} Source
 * @typedef {{tickets: number, sources: Source[]}} Report
 */

/**
 * The source report is polled rarely, because it comes from the opening's writer, which also decides every join and
 * hold.
 */
const POLL_INTERVAL_MS = 10_000;
const IDLE_POLL_INTERVAL_MS = 60_000;
/** Bounds on the ticket count that makes a source suspicious. Without a minimum, one household would be a large share
 * of an almost empty queue. */
const [MIN_TICKET_THRESHOLD, MAX_TICKET_THRESHOLD] = [3, 10];
const [LARGE_SHARE, NEARLY_ALL_SHARE] = [0.1, 0.9];

/** @param {Source} source */
export const liveTickets = ({ tickets, signed_in: signedIn }) => tickets + signedIn;

/** Finds a source with so many anonymous queue tickets that an operator should review it. Signed-in visitors alone
 * never trigger this.
 * @param {Report | null | undefined} report @param {number | null | undefined} limit The policy's `max_per_source` */
export function dominantSource(report, limit) {
  if (!report || !limit) return null;
  const threshold = Math.max(
    Math.min(Math.max(limit, MIN_TICKET_THRESHOLD), MAX_TICKET_THRESHOLD),
    LARGE_SHARE * report.tickets,
  );
  const source = report.sources.find(({ rule, tickets }) => rule === "limited" && tickets >= threshold);
  return source
    ? { source, total: report.tickets, isNearlyAll: liveTickets(source) >= NEARLY_ALL_SHARE * report.tickets }
    : null;
}

export class SourceReport {
  /** The latest report, or null if none is available. @type {Report | null} */
  report = null;
  hasFailed = false;
  #poll;
  /** Incremented on each request and each local change to the report, so that an outdated response is discarded. */
  #latestUpdateNumber = 0;

  /** @param {import("../shell/polling.js").Activity} activity */
  constructor(activity) {
    this.#poll = new Poll(activity, { busyMs: POLL_INTERVAL_MS, idleMs: IDLE_POLL_INTERVAL_MS });
  }

  /** Fetches a new report if one is due. @param {import("../shell/shell.js").Shell} shell */
  async look({ desk: api, opening, status, watch: monitor }) {
    if (status.state === "closed" || !monitor.policy?.max_per_source) {
      this.#latestUpdateNumber += 1;
      this.report = null;
      return;
    }
    if (document.visibilityState !== "visible" || !this.#poll.take()) return;
    const version = ++this.#latestUpdateNumber;
    const report = await api
      .request(
        "POST",
        `/v1/openings/${encodeURIComponent(opening)}/source-reports`,
        {},
        { timeoutMs: POLL_INTERVAL_MS },
      )
      .catch(ignoreApiError);
    if (version === this.#latestUpdateNumber) [this.report, this.hasFailed] = [report, report === null];
  }

  /** Applies a command's result to the cached report, so that it shows before the next poll. @param {Source} changed */
  update(changed) {
    this.#latestUpdateNumber += 1;
    const existing = this.report?.sources.find(({ source }) => source === changed.source);
    if (!this.report || !existing) return;
    this.report.tickets += liveTickets(changed) - liveTickets(existing);
    Object.assign(existing, changed, liveTickets(changed) === 0 && { held_seats: 0 });
  }
}
