// @ts-check
// What turns the line red: only what needs somebody now. The first that is true wins.

import { counted, number, people, say, when } from "../localization/localization.js";
import { concentration, liveTickets } from "../sources/source-report.js";

/**
 * @typedef {Pick<import("../shell/shell.js").Shell, "status" | "watch" | "zone" | "now">} Evening
 * @typedef {{name: string, says: string, more: string}} Call
 * @typedef {(evening: Evening) => Call | false | null | undefined} Alarm
 */

const STUCK_S = 120;
/** Whoever joins a quiet line waits a moment, and that is no alarm. */
const ROOM_MS = 10_000;
const CLOCK_MS = 2_000;
const SILENT_MS = 5 * 60_000;
export const OLD_MS = 15_000;
const PAUSE_MS = 10 * 60_000;

const seconds = (/** @type {number} */ ms) => number(Math.round(Math.abs(ms) / 1_000));

/** How old the figures are that visitors and staff see. @param {Evening["watch"]} watch */
export const ageOf = ({ views }) => Math.max(views.queue?.ageMs ?? 0, views.booking?.ageMs ?? 0);

/** @param {import("./sale-monitor.js").Receiver} receiver @param {number} now */
export const isSilent = ({ next }, now) => next !== null && next.attempts > 0 && now - Date.parse(next.since) > SILENT_MS;

/** The pause that lasts. @param {Evening} evening */
export function pauseOf({ status, watch }) {
  const last = watch.acts.find(({ what }) => what === "OpeningPaused" || what === "OpeningResumed");
  return status.state === "paused" && last?.what === "OpeningPaused" ? last : null;
}

/** @type {Alarm} */
function unheard(evening) {
  const since = evening.watch.unheardSince;
  return since !== null && evening.now() - since > OLD_MS && {
    name: "unheard",
    says: say(`No figures since ${when(since, evening.zone)}.`, `${when(since, evening.zone)}부터 현황을 받지 못했습니다.`),
    more: say("What you see is old.", "화면의 숫자는 지난 것입니다."),
  };
}

/** @type {Alarm} */
const proxy = ({ watch }) => watch.instances.some((instance) => instance.proxy) && {
  name: "proxy",
  says: say("Everybody is being refused.", "모든 방문자가 거절되고 있습니다."),
  more: say("The proxy hides their addresses.", "프록시가 주소를 가려 모두 한 사람으로 보입니다."),
};

/** @type {Alarm} */
function stuck(evening) {
  const { status, watch } = evening;
  const { flowing, roomSince, policy } = watch;
  if (!flowing || roomSince === null || evening.now() - roomSince < ROOM_MS || ageOf(watch) > OLD_MS) return null;
  const taken = status.admitted + status.inside;
  // The rules keep people back for whom no seat would be left.
  if (status.sold_out || (policy?.only_while_seats_last && taken > 0)) return null;
  const free = number(status.rate.capacity - taken);
  return flowing.buckets.slice(-STUCK_S / flowing.bucket_s - 1).every(({ admitted }) => admitted === 0) && {
    name: "stuck",
    says: say("Nobody has been let in for 2 minutes.", "2분째 아무도 입장하지 못하고 있습니다."),
    more: say(`${people(status.waiting)} in line, room for ${free}. After a sudden speed-up, admissions can wait up to 9 minutes for pages to check in.`,
      `${people(status.waiting)}이 기다리고, 안에는 ${free}자리가 비어 있습니다. 입장 속도를 갑자기 높이면 대기 화면이 다시 접속할 때까지 최대 9분 동안 입장이 늦어질 수 있습니다.`),
  };
}

/** @type {Alarm} */
function clock({ watch }) {
  const off = Math.max(...watch.instances.map(({ clock_off_ms: ms }) => Math.abs(ms ?? 0)));
  return off > CLOCK_MS && {
    name: "clock",
    says: say(`A server's clock is ${seconds(off)} seconds off.`, `서버 시계가 ${seconds(off)}초 틀립니다.`),
    more: say("Turns and holds may end too early.", "입장 순서와 선점이 일찍 끝날 수 있습니다."),
  };
}

/** @type {Alarm} */
function silent(evening) {
  const found = evening.watch.receivers?.find((receiver) => isSilent(receiver, evening.now()));
  if (!found?.next) return null;
  const [since, messages] = [when(found.next.since, evening.zone), counted(found.waiting, "message", "건")];
  return {
    name: "silent",
    says: say(`“${found.receiver}” has taken nothing since ${since}.`, `“${found.receiver}”에서 ${since}부터 응답이 없습니다.`),
    more: say(`${messages} still to be told.`, `${messages}이 전달을 기다립니다.`),
  };
}

/** @type {Alarm} */
function refused({ watch }) {
  const found = watch.receivers?.find(({ dead_count: dead }) => dead > 0);
  if (!found) return null;
  const messages = counted(found.dead_count, "message", "건");
  return {
    name: "refused",
    says: say(`“${found.receiver}” refused ${messages}.`, `“${found.receiver}”에서 ${messages}을 거절했습니다.`),
    more: say("Nothing of that is sent again by itself.", "자동으로 다시 보내지 않습니다."),
  };
}

/** @type {Alarm} */
const lagging = ({ watch }) => ageOf(watch) > OLD_MS && {
  name: "lagging",
  says: say(`These figures are ${seconds(ageOf(watch))} seconds old.`, `화면의 숫자가 ${seconds(ageOf(watch))}초 전 것입니다.`),
  more: say("Visitors' pages lag behind, too.", "방문자의 화면도 늦습니다."),
};

/** @type {Alarm} */
function concentrated({ watch }) {
  const found = concentration(watch.sources.report, watch.policy?.max_per_source);
  if (!found) return null;
  const [own, total] = [liveTickets(found.source), found.total].map(number);
  return {
    name: found.isNearlyAll ? "one-source" : "concentrated",
    says: say(`One address has ${own} of ${total} queue tickets.`, `대기표 ${total}장 중 ${own}장이 한 주소에서 왔습니다.`),
    more: found.isNearlyAll ? say("It may be a proxy that usher does not trust.", "등록되지 않은 프록시일 수 있습니다.")
      : say("It may be a script, or a shared network.", "매크로이거나 공용 네트워크일 수 있습니다."),
  };
}

/** @type {Alarm} */
function soldOut({ status, watch }) {
  const isTold = status.message !== null && status.message !== watch.earlierMessage;
  return status.sold_out && status.waiting > 0 && status.state !== "closed" && !isTold && {
    name: "sold-out",
    says: say(`Sold out, with ${people(status.waiting)} still in line.`, `매진되었는데 ${people(status.waiting)}이 아직 기다립니다.`),
    more: say("Tell them, so that they can go home.", "돌아가실 수 있게 알려 주세요."),
  };
}

/** @type {Alarm} */
function forgotten(evening) {
  const pause = pauseOf(evening);
  return pause && evening.now() - Date.parse(pause.at) > PAUSE_MS && {
    name: "paused",
    says: say(`Still paused, since ${when(pause.at, evening.zone)}.`, `${when(pause.at, evening.zone)}부터 계속 멈춰 있습니다.`),
    more: say(`${people(evening.status.waiting)} in line.`, `${people(evening.status.waiting)}이 기다립니다.`),
  };
}

/** A server without a database has only this device to be compared with, which may be the
 * one that is wrong: so this hides no other alarm. @type {Alarm} */
const clocksApart = ({ watch: { instances, serverAheadMs: off } }) =>
  Math.abs(off) > CLOCK_MS && instances.every(({ clock_off_ms: ms }) => ms === null) && {
    name: "clock",
    says: say(`The server's clock and this device's are ${seconds(off)} seconds apart.`,
      `서버와 이 기기의 시계가 ${seconds(off)}초 다릅니다.`),
    more: say("One of them is wrong.", "둘 중 하나가 틀렸습니다."),
  };

/** @param {Evening} evening @returns {Call | null} */
export function alarmOf(evening) {
  const alarms = [unheard, proxy, stuck, clock, silent, refused, lagging, concentrated, soldOut, forgotten, clocksApart];
  return alarms.map((alarm) => alarm(evening)).find(Boolean) || null;
}
