// @ts-check
// The alarms that turn the status banner red. Each needs immediate attention, and only the first active one is shown.

import {
  counted as formatCount,
  number,
  people as formatPeople,
  say as localize,
  when as formatShortTime,
} from "../localization/localization.js";
import { concentration as dominantSource, liveTickets } from "../sources/source-report.js";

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

/** @param {import("./sale-monitor.js").Receiver} receiver @param {number} now */
export const isReceiverFailing = ({ next }, now) =>
  next !== null && next.attempts > 0 && now - Date.parse(next.since) > WEBHOOK_FAILURE_ALARM_MS;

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
      says: localize(
        `No figures since ${formatShortTime(since, sale.zone)}.`,
        `${formatShortTime(since, sale.zone)}부터 현황을 받지 못했습니다.`,
      ),
      more: localize("What you see is old.", "화면의 숫자는 지난 것입니다."),
    }
  );
}

/** @type {Alarm} */
const untrustedProxyAlarm = ({ watch: monitor }) =>
  monitor.instances.some((instance) => instance.proxy) && {
    name: "proxy",
    says: localize("Everybody is being refused.", "모든 방문자가 거절되고 있습니다."),
    more: localize("The proxy hides their addresses.", "프록시가 주소를 가려 모두 한 사람으로 보입니다."),
  };

/** @type {Alarm} */
const noAddressesAlarm = ({ watch: monitor }) =>
  Boolean(monitor.policy?.max_per_source) &&
  monitor.instances.some((instance) => instance.unwell.includes("sources")) && {
    name: "no-addresses",
    says: localize("The limit per address is not working.", "주소별 한도가 적용되지 않고 있습니다."),
    more: localize("The proxy does not pass on visitors' addresses.", "프록시가 방문자의 주소를 전달하지 않습니다."),
  };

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
  const free = number(status.rate.capacity - occupied);
  return (
    flowDocument.buckets
      .slice(-NO_ADMISSIONS_ALARM_S / flowDocument.bucket_s - 1)
      .every(({ admitted }) => admitted === 0) && {
      name: "stuck",
      says: localize("Nobody has been let in for 2 minutes.", "2분째 아무도 입장하지 못하고 있습니다."),
      more: localize(
        `${formatPeople(status.waiting)} in line, room for ${free}. After a sudden speed-up, admissions can wait up to 9 minutes for pages to check in.`,
        `${formatPeople(status.waiting)}이 기다리고, 안에는 ${free}자리가 비어 있습니다. 입장 속도를 갑자기 높이면 대기 화면이 다시 접속할 때까지 최대 9분 동안 입장이 늦어질 수 있습니다.`,
      ),
    }
  );
}

/** @type {Alarm} */
function serverClockAlarm({ watch: monitor }) {
  const skewMs = Math.max(...monitor.instances.map(({ clock_off_ms: ms }) => Math.abs(ms ?? 0)));
  return (
    skewMs > MAX_CLOCK_SKEW_MS && {
      name: "clock",
      says: localize(
        `A server's clock is ${formatSeconds(skewMs)} seconds off.`,
        `서버 시계가 ${formatSeconds(skewMs)}초 틀립니다.`,
      ),
      more: localize("Turns and holds may end too early.", "입장 순서와 선점이 일찍 끝날 수 있습니다."),
    }
  );
}

/** @type {Alarm} */
function receiverFailingAlarm(sale) {
  const found = sale.watch.receivers?.find((receiver) => isReceiverFailing(receiver, sale.now()));
  if (!found?.next) return null;
  const [since, messages] = [formatShortTime(found.next.since, sale.zone), formatCount(found.waiting, "message", "건")];
  return {
    name: "silent",
    says: localize(
      `“${found.receiver}” has taken nothing since ${since}.`,
      `“${found.receiver}”에서 ${since}부터 응답이 없습니다.`,
    ),
    more: localize(`${messages} still to be told.`, `${messages}이 전달을 기다립니다.`),
  };
}

/** @type {Alarm} */
function deadLettersAlarm({ watch: monitor }) {
  const found = monitor.receivers?.find(({ dead_count: dead }) => dead > 0);
  if (!found) return null;
  const messages = formatCount(found.dead_count, "message", "건");
  return {
    name: "refused",
    says: localize(`“${found.receiver}” refused ${messages}.`, `“${found.receiver}”에서 ${messages}을 거절했습니다.`),
    more: localize("Nothing of that is sent again by itself.", "자동으로 다시 보내지 않습니다."),
  };
}

/** @type {Alarm} */
const viewLagAlarm = ({ watch: monitor }) =>
  viewAgeMs(monitor) > STALE_AFTER_MS && {
    name: "lagging",
    says: localize(
      `These figures are ${formatSeconds(viewAgeMs(monitor))} seconds old.`,
      `화면의 숫자가 ${formatSeconds(viewAgeMs(monitor))}초 전 것입니다.`,
    ),
    more: localize("Visitors' pages lag behind, too.", "방문자의 화면도 늦습니다."),
  };

/** @type {Alarm} */
function dominantSourceAlarm({ watch: monitor }) {
  const found = dominantSource(monitor.sources.report, monitor.policy?.max_per_source);
  if (!found) return null;
  const [fromSource, total] = [liveTickets(found.source), found.total].map(number);
  return {
    name: found.isNearlyAll ? "one-source" : "concentrated",
    says: localize(
      `One address has ${fromSource} of ${total} queue tickets.`,
      `대기표 ${total}장 중 ${fromSource}장이 한 주소에서 왔습니다.`,
    ),
    more: found.isNearlyAll
      ? localize("It may be a proxy that usher does not trust.", "등록되지 않은 프록시일 수 있습니다.")
      : localize("It may be a script, or a shared network.", "매크로이거나 공용 네트워크일 수 있습니다."),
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
      says: localize(
        `Sold out, with ${formatPeople(status.waiting)} still in line.`,
        `매진되었는데 ${formatPeople(status.waiting)}이 아직 기다립니다.`,
      ),
      more: localize("Tell them, so that they can go home.", "돌아가실 수 있게 알려 주세요."),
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
      says: localize(
        `Still paused, since ${formatShortTime(pause.at, sale.zone)}.`,
        `${formatShortTime(pause.at, sale.zone)}부터 계속 멈춰 있습니다.`,
      ),
      more: localize(
        `${formatPeople(sale.status.waiting)} in line.`,
        `${formatPeople(sale.status.waiting)}이 기다립니다.`,
      ),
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
    says: localize(
      `The server's clock and this device's are ${formatSeconds(skewMs)} seconds apart.`,
      `서버와 이 기기의 시계가 ${formatSeconds(skewMs)}초 다릅니다.`,
    ),
    more: localize("One of them is wrong.", "둘 중 하나가 틀렸습니다."),
  };

/** @param {SaleContext} sale @returns {Banner | null} */
export function activeAlarm(sale) {
  const alarms = [
    noDataAlarm,
    untrustedProxyAlarm,
    admissionsStuckAlarm,
    serverClockAlarm,
    receiverFailingAlarm,
    deadLettersAlarm,
    viewLagAlarm,
    dominantSourceAlarm,
    noAddressesAlarm,
    soldOutAlarm,
    longPauseAlarm,
    deviceClockAlarm,
  ];
  return alarms.map((alarm) => alarm(sale)).find(Boolean) || null;
}

/** @deprecated Use `STALE_AFTER_MS`. */
export const OLD_MS = STALE_AFTER_MS;
/** @deprecated Use `viewAgeMs`. */
export const ageOf = viewAgeMs;
/** @deprecated Use `isReceiverFailing`. */
export const isSilent = isReceiverFailing;
/** @deprecated Use `currentPause`. */
export const pauseOf = currentPause;
/** @deprecated Use `activeAlarm`. */
export const alarmOf = activeAlarm;
