// @ts-check
// What each list shows, and what it can be narrowed by.

import { HOUSE, arrivalOf, awaitedUntil, markPaidBack, referenceOf, releaseUnpaid } from "../bookings/booking-actions.js";
import { button, html } from "../widgets/markup.js";
import { moment, number, placeNames, say, showingName, sums } from "../localization/localization.js";
import { listed } from "../showings/showing-search.js";

/**
 * @typedef {{name: string, label: string, choices?: Record<string, string>}} Filter
 * @typedef {[head: string, cell: (row: any) => any, look?: string]} Column `wider` ones are left out on a phone.
 * @typedef {{title: string, filters: Filter[], columns: Column[]}} List
 */

const words = () => /** @type {Record<string, Record<string, string>>} */ ({
  booking: { booked: say("booked", "예매됨"), cancelled: say("cancelled", "취소됨") },
  came: { yes: say("came in", "입장함"), no: say("did not come", "미입장"), twice: say("came in twice", "두 번 입장") },
  refund: { due: say("due", "환불 대상"), paid: say("refunded", "환불 완료") },
  hold: { live: say("held", "선점 중"), released: say("released", "선점 해제"), expired: say("expired", "시간 초과"), booked: say("booked", "예매됨") },
  reached: {
    joined: say("came", "대기"), admitted: say("was let in", "입장 차례"), entered: say("came in", "입장"),
    held: say("held seats", "좌석 선택"), booked: say("bought", "예매"),
  },
  visitor: {
    lobby: say("in the lobby", "대기실"), waiting: say("waiting", "대기 중"), away: say("away", "자리 비움"), admitted: say("may enter", "입장 가능"),
    inside: say("inside", "입장 중"), done: say("done", "예매 완료"), left: say("left", "이탈"), spent: say("out without a booking", "예매 없이 종료"),
  },
  why: {
    cancelled: say("the booking was cancelled", "예매 취소"),
    "seats-taken": say("paid late, and the seats were gone", "늦은 결제, 좌석이 이미 팔림"),
    "too-late": say("paid too late", "결제 시간 초과"),
    "hold-released": say("seats released while paying", "결제 중에 좌석을 포기함"),
    "already-booked": say("paid twice for one booking", "같은 예매에 두 번 결제"),
    "other-seats": say("paid for other seats than were held", "선점한 좌석과 다른 좌석을 결제"),
    "too-many-seats": say("more seats than one person may have", "1인당 좌석 수 초과"),
  },
});

/** @param {import("../shell/shell.js").Showing} showing */
const nameOf = (showing) => `${showingName(showing)}, ${moment(showing.starts_at, showing.time_zone)}`;

/** @param {import("../shell/shell.js").Shell} shell @param {string} [chosen] */
export const showingChoices = (shell, chosen) => Object.fromEntries(listed(shell, chosen).map((one) => [one.showing, nameOf(one)]));

/** @param {import("../shell/shell.js").Shell} shell @returns {Record<string, List>} */
export function listsOf(shell) {
  const named = words();
  const showingOf = (/** @type {string} */ id) => shell.showings.filter(({ showing }) => showing === id).map(nameOf)[0] ?? id;
  const found = (/** @type {string} */ q, text = q) => q && html("a", { href: shell.link("find", { q }) }, text);
  const when = (/** @type {string | null} */ at) => (at ? moment(at, shell.zone) : "");
  const [state, payment, reference, door] = [say("State", "상태"), say("Payment", "결제"), say("Reference", "예매 번호"), say("At the door", "입장")];
  const byShowing = { name: "showing", label: say("Showing", "회차"), choices: showingChoices(shell) };
  const byPayment = { name: "payment_reference", label: payment };
  const byState = (/** @type {Record<string, string>} */ choices) => ({ name: "state", label: state, choices });
  /** @type {Column[]} */
  const [showing, seats, amount, visitor] = [
    [byShowing.label, (row) => showingOf(row.showing), "wider"],
    [say("Seats", "좌석"), (row) => [placeNames(row.places), row.types && html("small", {}, ` (${row.types})`)]],
    [say("Amount", "금액"), (row) => sums([row.amount]), "n"],
    [say("Visitor", "방문자"), ({ ticket }) => (ticket === HOUSE ? say("the house", "극장") : found(ticket, ticket.slice(0, 12)))],
  ];

  /** @param {any} row */
  function paidBack(row) {
    if (row.state === "paid" || !shell.may("sell")) return `${named.refund[row.state]} ${when(row.paid_at)}`;
    const mark = () => markPaidBack(shell, row.refund, sums([row.amount]));
    return button(say("Mark as refunded…", "환불 완료로 표시…"), mark, { name: "paid", value: row.refund });
  }

  /** @param {import("../bookings/booking-actions.js").Hold} row */
  function holdState(row) {
    if (row.state !== "live" || !row.pay_by) return named.hold[row.state];
    return [awaitedUntil(row.pay_by, shell.zone), " ",
      shell.may("sell") && button(say("Release seats…", "선점 해제…"), () => releaseUnpaid(shell, row), { name: "release", value: row.hold })];
  }

  /** @type {List} */
  const bookings = {
    title: say("Bookings", "예매"),
    filters: [byShowing, byState(named.booking), { name: "checked_in", label: door, choices: named.came }, { name: "reference", label: reference }],
    columns: [
      [reference, (row) => found(referenceOf(row))], showing, seats, amount,
      [say("Booked", "예매 시각"), (row) => when(row.booked_at), "wider"],
      [payment, (row) => row.payment_reference, "wider"],
      [state, (row) => (row.late && row.state === "booked" ? say("paid late, kept", "늦은 결제, 좌석 유지") : named.booking[row.state])],
      [door, (row) => arrivalOf(row, shell.zone), "wider"],
    ],
  };
  return {
    bookings,
    refunds: {
      title: say("Refunds", "환불"),
      filters: [byShowing, byState(named.refund), byPayment],
      columns: [
        [payment, (row) => found(row.payment_reference)], amount, [say("Reason", "사유"), (row) => named.why[row.reason] ?? row.reason],
        [seats[0], seats[1], "wider"], [say("Since", "발생"), (row) => when(row.due_at), "wider"], [state, paidBack],
      ],
    },
    holds: {
      title: say("Holds", "선점"),
      filters: [byShowing, byState(named.hold)],
      columns: [visitor, showing, seats, amount, [say("Until", "만료"), (row) => when(row.expires_at), "wider"], [state, holdState]],
    },
    visitors: {
      title: say("Visitors", "방문자"),
      filters: [{ name: "reached", label: say("Got as far as", "도달 단계"), choices: named.reached }],
      columns: [
        visitor, [say("Number", "대기 번호"), (row) => (row.number === null ? "" : number(row.number)), "n"],
        [say("Got as far as", "도달 단계"), (row) => named.reached[row.reached]], [state, (row) => named.visitor[row.state] ?? ""],
      ],
    },
  };
}
