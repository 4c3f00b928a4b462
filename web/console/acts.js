// @ts-check
// Who did what, as the log has it.

import { html, story } from "./markup.js";
import { say, when } from "./say.js";

/** @type {Record<string, [string, string] | undefined>} */
const DEEDS = {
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
  VisitorsAdmitted: ["let people in by hand", "수동 입장"],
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
export const deedOf = (event) => say(...DEEDS[event] ?? [event, event]);

/** @param {import("./shell.js").Shell} shell */
export const whoDidWhat = ({ watch, zone }) => [
  html("h3", {}, say("History", "작업 이력")),
  story(watch.acts.map(({ at, who, what, detail }) => [when(at, zone), [html("b", {}, who), ` ${deedOf(what)}`, detail && `: ${detail}`]])),
];
