// @ts-check
// The panel beside the seat map: who has the selected seats, their history, and the actions that the key allows.

import {
  HOUSE as STAFF_TICKET,
  arrivalOf as checkInSummary,
  awaitedUntil as awaitingPaymentText,
  cancelBooking,
  cancelSeat,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { faresOf, typeCounts } from "../prices/fares.js";
import { categoryOf as categoryTitle, looks as seatStateLabels } from "./live-seats.js";
import { acts as actionList, button, facts as definitionList, html, story as timelineList } from "../widgets/markup.js";
import {
  moment as formatDateTime,
  say as localize,
  second as formatTimeWithSeconds,
  sums as formatTotals,
  when as formatShortTime,
} from "../localization/localization.js";
import {
  block as blockSeats,
  extend as extendHold,
  free as putOnSale,
  hold as holdSeats,
  namesOf as seatNames,
  release as releaseHold,
  totalOf as totalPrice,
} from "./seat-actions.js";
import { book as bookSeats } from "./seat-sale.js";
import { showTicket } from "../bookings/ticket-actions.js";

/**
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @typedef {{at: string, event: string, state: string, ticket: string | null, channel?: string, by: string | null, reason: string | null}} SeatHistoryEntry
 * @typedef {{place: {seat: string}, reason: string | null, sold_from: string | null, booking: Booking | null,
 *   hold: import("../bookings/booking-actions.js").Hold | null, history: SeatHistoryEntry[]}} SeatDetails
 * @typedef {import("./seat-actions.js").SeatSelection & {hall: import("../../seats/hall.js").Hall, look: import("./hall-drawing.js").SeatClassifier,
 *   told: SeatDetails | null, move: (booking: Booking) => void}} PanelContext
 */

/**
 * Whether a seat history entry withholds a returned seat. An entry that blocks a seat without naming a staff key must
 * be one, because only the `return_within_s` timer does that.
 * @param {SeatHistoryEntry} [step]
 */
const isWithheld = (step) => step?.event === "SeatsBlocked" && !step.by;
const withheldLabel = () => localize("Returned, on sale again soon", "취소표, 판매 대기");

/** @param {SeatHistoryEntry} step */
function historyText(step) {
  const { event, state } = step;
  if (isWithheld(step)) return withheldLabel();
  if (event === "BookingMoved") {
    return state === "booked"
      ? localize("A booking was moved here", "예매가 이 좌석으로 옮겨짐")
      : localize("Its booking was moved away", "예매가 다른 좌석으로 옮겨짐");
  }
  if (state !== "free") return seatStateLabels()[state];
  if (event === "BookingCancelled") return localize("Its booking was cancelled", "예매 취소");
  if (event === "TicketsRemoved")
    return localize("Its holder was removed from the queue", "선점한 방문자가 대기열에서 제외됨");
  if (event === "HoldsExpired") return localize("Not booked in time", "시간 안에 예매되지 않음");
  return ["SeatsUnblocked", "HouseSeatsReleased"].includes(event)
    ? localize("Put on sale", "판매 시작")
    : localize("Released", "선점 해제");
}

/** @param {PanelContext} panel @param {string} ticket */
const visitorLink = ({ shell }, ticket) =>
  html("a", { href: shell.link("find", { q: ticket }) }, localize("a visitor", "방문자"));

/** @param {PanelContext} panel @param {SeatDetails} seatDetails */
function ownerDetails(panel, { booking, hold: held, reason, sold_from: from, history }) {
  const { shell, hall, prices } = panel;
  if (booking) {
    return definitionList([
      [
        localize("Booking", "예매 번호"),
        html("a", { href: shell.link("find", { q: referenceOf(booking) }) }, html("b", {}, referenceOf(booking))),
      ],
      [localize("Seats", "좌석"), seatNames(hall.seatsOf(booking.seats))],
      [localize("Ticket type", "권종"), typeCounts(prices.ticket_types, booking.places)],
      [localize("Price", "금액"), formatTotals([booking.amount])],
      [localize("At the door", "입장"), checkInSummary(booking, shell.zone)],
    ]);
  }
  if (isWithheld(history.at(-1))) {
    return html(
      "p",
      {},
      localize(
        "This seat came back during the sale. It goes on sale by itself after a random delay, so that nobody can hand it to a partner.",
        "판매 중에 돌아온 좌석입니다. 특정인에게 넘겨주지 못하도록 무작위 시간이 지난 뒤 자동으로 판매됩니다.",
      ),
    );
  }
  return definitionList(
    held
      ? [
          [
            localize("Held by", "선점"),
            held.channel ??
              (held.ticket === STAFF_TICKET ? localize("staff", "직원") : visitorLink(panel, held.ticket)),
          ],
          [localize("Seats", "좌석"), seatNames(hall.seatsOf(held.seats))],
          [localize("Ticket type", "권종"), typeCounts(prices.ticket_types, held.places)],
          [localize("Price", "금액"), formatTotals([held.amount])],
          held.pay_by
            ? [localize("Payment", "결제"), awaitingPaymentText(held.pay_by, shell.zone)]
            : [localize("Until", "해제 시각"), formatTimeWithSeconds(held.expires_at, shell.zone)],
        ]
      : [
          [localize("Reason", "사유"), reason],
          [localize("On sale from", "판매 시작"), from && formatDateTime(from, shell.zone)],
        ],
  );
}

/** @param {PanelContext} panel */
function actionButtons(panel) {
  const { shell, seats, look: stateOf, hall, prices, told: seatDetails } = panel;
  const { booking, hold: held } = seatDetails ?? {};
  const allInState = (/** @type {string[]} */ ...states) => seats.every((seat) => states.includes(stateOf(seat)));
  const coversSelection = (/** @type {{seats: string[]}} */ holdOrBooking) =>
    seats.every(({ id }) => holdOrBooking.seats.includes(id));
  // `redraw` keeps an element and its old listener if its markup is unchanged. The `data-for` attribute forces a new
  // button when the selection changes.
  const renderKey = JSON.stringify([seats.map(({ id }) => [id, faresOf(prices, id)]), booking, held]);
  /** @param {string} name @param {string} text @param {() => unknown} action */
  const actionButton = (name, text, action) => button(text, action, { name, "data-for": renderKey });
  if (booking && coversSelection(booking)) {
    return [
      actionButton("ticket", localize("Print or resend the ticket…", "티켓 인쇄, 재전송…"), () =>
        showTicket(shell, booking),
      ),
      actionButton("move", localize("Move to other seats…", "다른 좌석으로 옮기기…"), () => panel.move(booking)),
      booking.seats.length > 1 &&
        actionButton("cancel-seat", localize("Cancel one seat…", "좌석 하나만 취소…"), () =>
          cancelSeat(shell, booking, seats.at(-1)?.id),
        ),
      actionButton("cancel", localize("Cancel the booking…", "예매 취소…"), () => cancelBooking(shell, booking)),
    ];
  }
  if (held?.pay_by && coversSelection(held))
    return [actionButton("release", localize("Release seats…", "선점 해제…"), () => releaseUnpaid(shell, held))];
  if (held?.ticket === STAFF_TICKET && coversSelection(held)) {
    return [
      actionButton("book", localize("Book for somebody…", "손님을 위해 예매…"), () =>
        bookSeats({ ...panel, seats: hall.seatsOf(held.seats) }, held),
      ),
      actionButton("extend", localize("Hold for longer", "더 잡아 두기"), () => extendHold(panel, held.hold)),
      actionButton("release", localize("Release seats", "선점 해제"), () => releaseHold(panel, held.hold)),
    ];
  }
  const isSellable = allInState("free", "house");
  return [
    isSellable && actionButton("book", localize("Book for somebody…", "손님을 위해 예매…"), () => bookSeats(panel)),
    isSellable && actionButton("hold", localize("Hold for a while", "잠시 잡아 두기"), () => holdSeats(panel)),
    allInState("blocked", "house") &&
      actionButton("free", localize("Put on sale", "판매로 전환"), () => putOnSale(panel)),
    isSellable &&
      actionButton("block", localize("Block, with a reason…", "판매 중지 (사유 입력)…"), () => blockSeats(panel)),
  ].filter(Boolean);
}

/** @param {PanelContext} panel */
export function seatPanel(panel) {
  const { shell, seats, hall, prices, look: stateOf, told: seatDetails } = panel;
  if (seats.length === 0)
    return [html("p", {}, localize("Choose a seat to see whose it is.", "좌석을 고르면 누구의 자리인지 보입니다."))];
  const joinUnique = (/** @type {(string | false)[]} */ names) => [...new Set(names)].filter(Boolean).join(", ");
  const actions = shell.may("sell") ? actionButtons(panel) : [];
  const history = seats.length === 1 && seatDetails ? seatDetails.history : [];
  return [
    html(
      "header",
      {},
      html("h2", { class: seatNames(seats).length > 4 && "long" }, seatNames(seats)),
      html(
        "p",
        {},
        html(
          "b",
          {},
          isWithheld(history.at(-1))
            ? withheldLabel()
            : joinUnique(seats.map((seat) => seatStateLabels()[stateOf(seat)])),
        ),
        html("br"),
        joinUnique([
          ...seats.map(({ category }) => categoryTitle(hall, category)),
          !seatDetails?.booking && !seatDetails?.hold && totalPrice(prices, seats),
        ]),
      ),
    ),
    html("div", {}, seatDetails && ownerDetails(panel, seatDetails)),
    html("div", {}, actions.length > 0 && [html("h3", {}, localize("You may", "할 수 있는 일")), actionList(actions)]),
    html(
      "div",
      {},
      history.length > 0 && [
        html("h3", {}, localize("History", "좌석 이력")),
        timelineList(
          history.map((step) => {
            const actor =
              step.by ??
              step.channel ??
              (step.ticket && step.ticket !== STAFF_TICKET && visitorLink(panel, step.ticket));
            return [
              formatShortTime(step.at, shell.zone),
              [historyText(step), step.reason && !isWithheld(step) && `: ${step.reason}`, actor && [" (", actor, ")"]],
            ];
          }),
        ),
      ],
    ),
  ];
}
