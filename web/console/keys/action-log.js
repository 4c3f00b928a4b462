// @ts-check
// @served-as acts.js
// The list of staff actions recorded in the log: who did what, and when.

import { html, story as timelineList } from "../widgets/markup.js";
import {
  counted as formatCount,
  moment as formatDateTime,
  say as localize,
  when as formatShortTime,
} from "../localization/localization.js";

/** @type {Record<string, [string, string] | undefined>} */
const ACTION_LABELS = {
  OpeningScheduled: ["published the opening", "티켓 오픈 공개"],
  OpeningRescheduled: ["changed title or times", "제목·시간 변경"],
  OpeningOpened: ["opened the sale", "판매 시작"],
  OpeningPaused: ["paused", "입장 일시 중지"],
  OpeningResumed: ["let people in again", "다시 입장 시작"],
  OpeningDrained: ["closed the line", "대기열 마감"],
  OpeningClosed: ["ended the sale", "판매 종료"],
  DrawHeld: ["brought the draw's round", "추첨 난수 전달"],
  PolicyChanged: ["changed the rules", "규칙 변경"],
  MessageChanged: ["changed the message", "안내 변경"],
  GateChanged: ["changed the gate", "게이트 변경"],
  VisitorsAdmitted: ["let people in by hand", "수동 입장"],
  TicketsRemoved: ["removed from the queue", "대기열에서 제외"],
  SourceRuled: ["changed a source's rule", "접속지 규칙 변경"],
  PlanAdded: ["added a plan", "배치도 추가"],
  ShowingAdded: ["added a showing", "회차 추가"],
  ShowingChanged: ["changed a showing", "회차 변경"],
  HallChanged: ["changed a hall", "배치도 교체"],
  SeatsBlocked: ["blocked seats", "좌석 판매 중지"],
  SeatsUnblocked: ["put seats on sale", "좌석 판매 시작"],
  HouseSeatsReleased: ["put the house's seats on sale", "초대석 판매 전환"],
  SeatsHeld: ["held seats", "좌석 선점"],
  HoldSwapped: ["held other seats", "선점 좌석 변경"],
  HoldExtended: ["held seats for longer", "선점 연장"],
  HoldReleased: ["released seats", "선점 해제"],
  BookingConfirmed: ["booked", "예매"],
  BookingMoved: ["moved a booking", "예매 좌석 이동"],
  BookingCancelled: ["cancelled a booking", "예매 취소"],
  PaymentStarted: ["started a payment", "결제 시작"],
  PaymentEnded: ["ended a payment", "결제 중단"],
  CheckInUndone: ["undid a check-in", "입장 취소"],
  CodeReplaced: ["replaced a ticket's code", "코드 재발급"],
  RefundPaid: ["marked a refund as paid", "환불 완료 표시"],
};

/** @param {string} event */
export const actionLabel = (event) => localize(...(ACTION_LABELS[event] ?? [event, event]));

/** Rewrites an action's terse `detail` text from the API in readable form.
 * @param {string} event @param {string} detail @param {string | undefined} zone */
function detailText(event, detail, zone) {
  if (event === "TicketsRemoved") {
    const tickets = (/** @type {string} */ count) => formatCount(Number(count), "queue ticket", "장");
    return detail
      .replace(/^(\w+) × (\d+)/, (_, source, count) =>
        localize(`${tickets(count)} of source ${source}`, `접속지 ${source}의 대기표 ${tickets(count)}`),
      )
      .replace(/^([0-9a-f]{12})[0-9a-f]{52}/, localize("queue ticket $1…", "대기표 $1…"));
  }
  if (event === "GateChanged") {
    return detail
      .replace("bypass", localize("everybody passes", "모두 통과"))
      .replace("queue", localize("visitors queue", "대기열 적용"))
      .replace("rollover", localize("replacing an older opening", "이전 오픈 대체 중"));
  }
  if (event === "SourceRuled") {
    /** @type {Record<string, string>} */
    const rules = {
      exempt: localize("is exempt", "한도 면제"),
      blocked: localize("is blocked", "차단"),
      limited: localize("has the usual limit", "한도 다시 적용"),
    };
    return detail.replace(/^(\w+) (\w+)/, (_, source, rule) => `${source} ${rules[rule] ?? rule}`);
  }
  const startTimes = (/** @type {string} */ json) =>
    [...json.matchAll(/"starts_at":"([\d:.TZ-]+)"/g)].map(([, at]) => formatDateTime(at, zone)).join("; ");
  return event === "PolicyChanged"
    ? detail.replace(/phases \[\{.*?\}\]/, (json) => `phases (${startTimes(json)})`)
    : detail;
}

/** @param {import("../shell/shell.js").Shell} shell */
export const actionLog = ({ watch: monitor, zone }) => [
  html("h3", {}, localize("History", "작업 이력")),
  timelineList(
    monitor.acts.map(({ at, who, what, detail }) => [
      formatShortTime(at, zone),
      [html("b", {}, who), ` ${actionLabel(what)}`, detail && `: ${detailText(what, detail, zone)}`],
    ]),
  ),
];

/** @deprecated Use `actionLabel`. */
export const deedOf = actionLabel;
/** @deprecated Use `actionLog`. */
export const whoDidWhat = actionLog;
