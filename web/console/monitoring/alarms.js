// @ts-check
// The alarms that turn the status banner red. Each needs immediate attention, and only the first active one is shown.

import { number, formatPeople, formatShortTime } from "../localization/localization.js";
import { dominantSource, liveTickets } from "../sources/source-report.js";
import { messages } from "./messages/monitoring.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {Pick<import("../shell/shell.js").Shell, "status" | "watch" | "zone" | "now">} SaleContext
 * @typedef {{name: string, says: string, more: string}} Banner `says` is the headline and `more` the detail.
 * @typedef {(sale: SaleContext) => Banner | false | null | undefined} Alarm
 */

const NO_ADMISSIONS_ALARM_S = 120;
/**
 * How long visitors may wait despite free capacity before an alarm. A short wait after joining a quiet queue is normal.
 */
const FREE_CAPACITY_GRACE_MS = 10_000;
const MAX_CLOCK_SKEW_MS = 2_000;
const WEBHOOK_FAILURE_ALARM_MS = 5 * 60_000;
export const STALE_AFTER_MS = 15_000;
const LONG_PAUSE_MS = 10 * 60_000;

const formatSeconds = (/** @type {number} */ ms) => number(Math.round(Math.abs(ms) / 1_000));

/**
 * The age of the data in the queue and booking views, which supply the numbers that visitors and staff see.
 * @param {SaleContext["watch"]} monitor
 */
export const viewAgeMs = ({ views }) => Math.max(views.queue?.ageMs ?? 0, views.booking?.ageMs ?? 0);

/** A pending webhook's `fault` while the views cannot supply its amounts. */
export const WAITING_FOR_VIEWS = "waiting for the views";

/** @param {import("./sale-monitor.js").Receiver} receiver @param {number} now */
export const isReceiverFailing = ({ next }, now) =>
  next !== null &&
  next.attempts > 0 &&
  next.fault !== WAITING_FOR_VIEWS &&
  now - Date.parse(next.since) > WEBHOOK_FAILURE_ALARM_MS;

/** The staff action that started the current pause, or null if there is none. @param {SaleContext} sale */
export function currentPause({ status, watch: monitor }) {
  const last = monitor.acts.find(({ what }) => what === "OpeningPaused" || what === "OpeningResumed");
  return status.state === "paused" && last?.what === "OpeningPaused" ? last : null;
}

/** @type {Alarm} */
function noDataAlarm(sale) {
  const since = sale.watch.unheardSince;
  return (
    since !== null &&
    sale.now() - since > STALE_AFTER_MS && {
      name: "unheard",
      says: messages.noData(formatShortTime(since, sale.zone)),
      more: messages.noDataDetail,
    }
  );
}

/** The hostnames of sites behind the gate, for a message. @param {{url: string}[]} sites */
export const siteNames = (sites) => sites.map(({ url }) => new URL(url).host).join(", ");

/** @type {Alarm} */
function bypassAlarm({ watch: monitor }) {
  const sites = monitor.gateSites.filter(({ bypass }) => bypass);
  return (
    sites.length > 0 && { name: "bypass", says: messages.bypassed(siteNames(sites)), more: messages.bypassedDetail }
  );
}

/** @type {Alarm} */
const salesPausedAlarm = ({ status }) =>
  status.sales_paused && { name: "restored", says: messages.salesPaused, more: messages.salesPausedDetail };

/** Whether any instance reports a problem with `part` of its readiness.
 * @param {SaleContext} sale @param {string} part */
const isReported = ({ watch }, part) => watch.instances.some(({ unwell }) => unwell?.includes(part));

/** @type {Alarm} */
const visitorsCutOffAlarm = (sale) =>
  isReported(sale, "visitors") && { name: "cut-off", says: messages.cutOff, more: messages.cutOffDetail };

/** @type {Alarm} */
const absenceAlarm = (sale) =>
  isReported(sale, "absence") && { name: "cut-off", says: messages.absence, more: messages.absenceDetail };

/** @type {Alarm} */
const clockStepAlarm = (sale) =>
  isReported(sale, "clock") && { name: "clock", says: messages.clockStep, more: messages.clockStepDetail };

/** @type {Alarm} */
const logAheadAlarm = (sale) =>
  isReported(sale, "log-time") && { name: "clock", says: messages.logAhead, more: messages.logAheadDetail };

/** @type {Alarm} */
const untrustedProxyAlarm = ({ watch: monitor }) =>
  monitor.instances.some((instance) => instance.proxy) && {
    name: "proxy",
    says: messages.allRefused,
    more: messages.allRefusedDetail,
  };

/** @type {Alarm} */
const noAddressesAlarm = (sale) =>
  Boolean(sale.watch.policy?.max_per_source) &&
  isReported(sale, "sources") && { name: "no-addresses", says: messages.noAddresses, more: messages.noAddressesDetail };

/** @param {SaleContext["watch"]} monitor */
const hasNoRecentAdmissions = ({ flowing: flowDocument }) =>
  flowDocument?.buckets
    .slice(-NO_ADMISSIONS_ALARM_S / flowDocument.bucket_s - 1)
    .every(({ admitted }) => admitted === 0);

/** The visitors who take room in the seat window. Called fans take none until they enter.
 * @param {SaleContext["status"]} status */
export const roomTaken = ({ admitted, called = 0, inside }) => admitted - called + inside;

/** The banner for a seat window that is full of visitors who have not come in. @type {Alarm} */
export const heldUpBanner = ({ status }) =>
  status.held_up && {
    name: "held-up",
    says: messages.heldUp,
    more: messages.heldUpDetail(formatPeople(status.admitted - (status.called ?? 0)), formatPeople(status.waiting)),
  };

/** Missed turns normally free the seat window within two minutes. @type {Alarm} */
const heldUpAlarm = (sale) =>
  hasNoRecentAdmissions(sale.watch) && viewAgeMs(sale.watch) <= STALE_AFTER_MS && heldUpBanner(sale);

/** @type {Alarm} */
function admissionsStuckAlarm(sale) {
  const { status, watch: monitor } = sale;
  const { flowing: flowDocument, roomSince, policy } = monitor;
  if (
    !flowDocument ||
    roomSince === null ||
    sale.now() - roomSince < FREE_CAPACITY_GRACE_MS ||
    viewAgeMs(monitor) > STALE_AFTER_MS
  )
    return null;
  const occupied = status.admitted + status.inside;
  // With `only_while_seats_last`, the policy deliberately holds back visitors for whom no seat would be left.
  if (status.sold_out || (policy?.only_while_seats_last && occupied > 0)) return null;
  const free = number(status.rate.capacity - roomTaken(status));
  return (
    hasNoRecentAdmissions(monitor) && {
      name: "stuck",
      says: messages.stalled,
      more: messages.stalledDetail(formatPeople(status.waiting), free),
    }
  );
}

/** @type {Alarm} */
function serverClockAlarm({ watch: monitor }) {
  const skewMs = Math.max(...monitor.instances.map(({ clock_off_ms: ms }) => Math.abs(ms ?? 0)));
  return (
    skewMs > MAX_CLOCK_SKEW_MS && {
      name: "clock",
      says: messages.serverClock(formatSeconds(skewMs)),
      more: messages.serverClockDetail,
    }
  );
}

/** @type {Alarm} */
function receiverFailingAlarm(sale) {
  const found = sale.watch.receivers?.find((receiver) => isReceiverFailing(receiver, sale.now()));
  if (!found?.next) return null;
  const [since, pending] = [formatShortTime(found.next.since, sale.zone), units.messages(found.waiting)];
  return {
    name: "silent",
    says: messages.receiverDown(found.receiver, since),
    more: messages.receiverDownDetail(pending),
  };
}

/** @type {Alarm} */
function deadLettersAlarm({ watch: monitor }) {
  const found = monitor.receivers?.find(({ dead_count: dead }) => dead > 0);
  if (!found) return null;
  const rejected = units.messages(found.dead_count);
  return {
    name: "refused",
    says: messages.webhooksRejected(found.receiver, rejected),
    more: messages.webhooksRejectedDetail,
  };
}

/** @type {Alarm} */
const viewLagAlarm = ({ watch: monitor }) =>
  viewAgeMs(monitor) > STALE_AFTER_MS && {
    name: "lagging",
    says: messages.lagging(formatSeconds(viewAgeMs(monitor))),
    more: messages.laggingDetail,
  };

/** @type {Alarm} */
function dominantSourceAlarm({ watch: monitor }) {
  const found = dominantSource(monitor.sources.report, monitor.policy?.max_per_source);
  if (!found) return null;
  const [fromSource, total] = [liveTickets(found.source), found.total].map(number);
  return {
    name: found.isNearlyAll ? "one-source" : "concentrated",
    says: messages.concentrated(fromSource, total),
    more: found.isNearlyAll ? messages.concentratedProxy : messages.concentratedBot,
  };
}

/** @type {Alarm} */
function soldOutAlarm({ status, watch: monitor }) {
  const isAnnounced = status.message !== null && status.message !== monitor.earlierMessage;
  return (
    status.sold_out &&
    status.waiting > 0 &&
    status.state !== "closed" &&
    !isAnnounced && {
      name: "sold-out",
      says: messages.soldOut(formatPeople(status.waiting)),
      more: messages.soldOutDetail,
    }
  );
}

/** @type {Alarm} */
function longPauseAlarm(sale) {
  const pause = currentPause(sale);
  return (
    pause &&
    sale.now() - Date.parse(pause.at) > LONG_PAUSE_MS && {
      name: "paused",
      says: messages.stillPaused(formatShortTime(pause.at, sale.zone)),
      more: messages.stillPausedDetail(formatPeople(sale.status.waiting)),
    }
  );
}

/** A server without a database can compare its clock only with this device's, which may be the wrong one. This alarm
 * therefore has the lowest priority.
 * @type {Alarm} */
const deviceClockAlarm = ({ watch: { instances, serverAheadMs: skewMs } }) =>
  Math.abs(skewMs) > MAX_CLOCK_SKEW_MS &&
  instances.every(({ clock_off_ms: ms }) => ms === null) && {
    name: "clock",
    says: messages.deviceClock(formatSeconds(skewMs)),
    more: messages.deviceClockDetail,
  };

/** @param {SaleContext} sale @returns {Banner | null} */
export function activeAlarm(sale) {
  const alarms = [
    noDataAlarm,
    salesPausedAlarm,
    visitorsCutOffAlarm,
    absenceAlarm,
    bypassAlarm,
    untrustedProxyAlarm,
    admissionsStuckAlarm,
    heldUpAlarm,
    clockStepAlarm,
    serverClockAlarm,
    receiverFailingAlarm,
    deadLettersAlarm,
    viewLagAlarm,
    dominantSourceAlarm,
    noAddressesAlarm,
    soldOutAlarm,
    longPauseAlarm,
    logAheadAlarm,
    deviceClockAlarm,
  ];
  return alarms.map((alarm) => alarm(sale)).find(Boolean) || null;
}
