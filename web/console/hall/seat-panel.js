// @ts-check
// Beside the plan: whose the chosen seats are, what happened, and what the key may do with them.

import { HOUSE, arrivalOf, awaitedUntil, cancelBooking, cancelSeat, referenceOf, releaseUnpaid } from "../bookings/booking-actions.js";
import { faresOf, typeCounts } from "../prices/fares.js";
import { categoryOf, looks } from "./live-seats.js";
import { acts, button, facts, html, story } from "../widgets/markup.js";
import { moment, say, second, sums, when } from "../localization/localization.js";
import { block, extend, free, hold, namesOf, release, totalOf } from "./seat-actions.js";
import { book } from "./seat-sale.js";
import { showTicket } from "../bookings/ticket-actions.js";

/**
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @typedef {{at: string, event: string, state: string, ticket: string | null, by: string | null, reason: string | null}} Step
 * @typedef {{place: {seat: string}, reason: string | null, sold_from: string | null, booking: Booking | null,
 *   hold: import("../bookings/booking-actions.js").Hold | null, history: Step[]}} Told
 * @typedef {import("./seat-actions.js").Chosen & {hall: import("../../seats/hall.js").Hall, look: import("./hall-drawing.js").Look,
 *   told: Told | null, move: (booking: Booking) => void}} Panel
 */

/** Only the timer of `return_within_s` blocks seats without a key. @param {Step} [step] */
const isWithheld = (step) => step?.event === "SeatsBlocked" && !step.by;
const withheld = () => say("Returned, on sale again soon", "취소표, 판매 대기");

/** @param {Step} step */
function sentence(step) {
  const { event, state } = step;
  if (isWithheld(step)) return withheld();
  if (event === "BookingMoved") {
    return state === "booked" ? say("A booking was moved here", "예매가 이 좌석으로 옮겨짐")
      : say("Its booking was moved away", "예매가 다른 좌석으로 옮겨짐");
  }
  if (state !== "free") return looks()[state];
  if (event === "BookingCancelled") return say("Its booking was cancelled", "예매 취소");
  if (event === "TicketsRemoved") return say("Its holder was removed from the queue", "선점한 방문자가 대기열에서 제외됨");
  if (event === "HoldsExpired") return say("Not booked in time", "시간 안에 예매되지 않음");
  return ["SeatsUnblocked", "HouseSeatsReleased"].includes(event) ? say("Put on sale", "판매 시작") : say("Released", "선점 해제");
}

/** @param {Panel} panel @param {string} ticket */
const visitor = ({ shell }, ticket) => html("a", { href: shell.link("find", { q: ticket }) }, say("a visitor", "방문자"));

/** @param {Panel} panel @param {Told} told */
function whose(panel, { booking, hold: held, reason, sold_from: from, history }) {
  const { shell, hall, prices } = panel;
  if (booking) {
    return facts([
      [say("Booking", "예매 번호"), html("a", { href: shell.link("find", { q: referenceOf(booking) }) },
        html("b", {}, referenceOf(booking)))],
      [say("Seats", "좌석"), namesOf(hall.seatsOf(booking.seats))],
      [say("Ticket type", "권종"), typeCounts(prices.ticket_types, booking.places)],
      [say("Price", "금액"), sums([booking.amount])],
      [say("At the door", "입장"), arrivalOf(booking, shell.zone)],
    ]);
  }
  if (isWithheld(history.at(-1))) {
    return html("p", {}, say("This seat came back during the sale. It goes on sale by itself after a random delay, so that nobody can hand it to a partner.",
      "판매 중에 돌아온 좌석입니다. 특정인에게 넘겨주지 못하도록 무작위 시간이 지난 뒤 자동으로 판매됩니다."));
  }
  return facts(held ? [
    [say("Held by", "선점"), held.ticket === HOUSE ? say("staff", "직원") : visitor(panel, held.ticket)],
    [say("Seats", "좌석"), namesOf(hall.seatsOf(held.seats))],
    [say("Ticket type", "권종"), typeCounts(prices.ticket_types, held.places)],
    [say("Price", "금액"), sums([held.amount])],
    held.pay_by ? [say("Payment", "결제"), awaitedUntil(held.pay_by, shell.zone)] : [say("Until", "해제 시각"), second(held.expires_at, shell.zone)],
  ] : [[say("Reason", "사유"), reason], [say("On sale from", "판매 시작"), from && moment(from, shell.zone)]]);
}

/** @param {Panel} panel */
function deeds(panel) {
  const { shell, seats, look, hall, prices, told } = panel;
  const { booking, hold: held } = told ?? {};
  const all = (/** @type {string[]} */ ...states) => seats.every((seat) => states.includes(look(seat)));
  const covers = (/** @type {{seats: string[]}} */ what) => seats.every(({ id }) => what.seats.includes(id));
  // What looks the same is not drawn again, so a button says for what it is.
  const subject = JSON.stringify([seats.map(({ id }) => [id, faresOf(prices, id)]), booking, held]);
  /** @param {string} name @param {string} text @param {() => unknown} act */
  const deed = (name, text, act) => button(text, act, { name, "data-for": subject });
  if (booking && covers(booking)) {
    return [
      deed("ticket", say("Print or resend the ticket…", "티켓 인쇄, 재전송…"), () => showTicket(shell, booking)),
      deed("move", say("Move to other seats…", "다른 좌석으로 옮기기…"), () => panel.move(booking)),
      booking.seats.length > 1 && deed("cancel-seat", say("Cancel one seat…", "좌석 하나만 취소…"), () => cancelSeat(shell, booking, seats.at(-1)?.id)),
      deed("cancel", say("Cancel the booking…", "예매 취소…"), () => cancelBooking(shell, booking)),
    ];
  }
  if (held?.pay_by && covers(held)) return [deed("release", say("Release seats…", "선점 해제…"), () => releaseUnpaid(shell, held))];
  if (held?.ticket === HOUSE && covers(held)) {
    return [
      deed("book", say("Book for somebody…", "손님을 위해 예매…"), () => book({ ...panel, seats: hall.seatsOf(held.seats) }, held)),
      deed("extend", say("Hold for longer", "더 잡아 두기"), () => extend(panel, held.hold)),
      deed("release", say("Release seats", "선점 해제"), () => release(panel, held.hold)),
    ];
  }
  const sells = all("free", "house");
  return [
    sells && deed("book", say("Book for somebody…", "손님을 위해 예매…"), () => book(panel)),
    sells && deed("hold", say("Hold for a while", "잠시 잡아 두기"), () => hold(panel)),
    all("blocked", "house") && deed("free", say("Put on sale", "판매로 전환"), () => free(panel)),
    sells && deed("block", say("Block, with a reason…", "판매 중지 (사유 입력)…"), () => block(panel)),
  ].filter(Boolean);
}

/** @param {Panel} panel */
export function seatPanel(panel) {
  const { shell, seats, hall, prices, look, told } = panel;
  if (seats.length === 0) return [html("p", {}, say("Choose a seat to see whose it is.", "좌석을 고르면 누구의 자리인지 보입니다."))];
  const each = (/** @type {(string | false)[]} */ names) => [...new Set(names)].filter(Boolean).join(", ");
  const may = shell.may("sell") ? deeds(panel) : [];
  const history = seats.length === 1 && told ? told.history : [];
  return [
    html("header", {}, html("h2", { class: namesOf(seats).length > 4 && "long" }, namesOf(seats)), html("p", {},
      html("b", {}, isWithheld(history.at(-1)) ? withheld() : each(seats.map((seat) => looks()[look(seat)]))), html("br"),
      each([...seats.map(({ category }) => categoryOf(hall, category)), !told?.booking && !told?.hold && totalOf(prices, seats)]))),
    html("div", {}, told && whose(panel, told)),
    html("div", {}, may.length > 0 && [html("h3", {}, say("You may", "할 수 있는 일")), acts(may)]),
    html("div", {}, history.length > 0 && [html("h3", {}, say("History", "좌석 이력")), story(history.map((step) => {
      const who = step.by ?? (step.ticket && step.ticket !== HOUSE && visitor(panel, step.ticket));
      return [when(step.at, shell.zone), [sentence(step), step.reason && !isWithheld(step) && `: ${step.reason}`, who && [" (", who, ")"]]];
    }))]),
  ];
}
