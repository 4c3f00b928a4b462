// @ts-check
// The columns and filters of each list on the lists screen.

import {
  HOUSE as STAFF_TICKET,
  arrivalOf as checkInSummary,
  awaitedUntil as awaitingPaymentText,
  markPaidBack as markRefunded,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { button, html } from "../widgets/markup.js";
import {
  moment as formatDateTime,
  number,
  placeNames,
  say as localize,
  showingName,
  sums as formatTotals,
} from "../localization/localization.js";
import { listed as listedShowings } from "../showings/showing-search.js";

/**
 * @typedef {{name: string, label: string, choices?: Record<string, string>}} Filter
 * @typedef {[head: string, cell: (row: any) => any, look?: string]} Column
 *   Columns with the class `wider` are hidden on phones.
 * @typedef {{title: string, filters: Filter[], columns: Column[]}} List
 */

const columnValueLabels = () =>
  /** @type {Record<string, Record<string, string>>} */ ({
    booking: { booked: localize("booked", "예매됨"), cancelled: localize("cancelled", "취소됨") },
    came: {
      yes: localize("came in", "입장함"),
      no: localize("did not come", "미입장"),
      twice: localize("came in twice", "두 번 입장"),
    },
    refund: { due: localize("due", "환불 대상"), paid: localize("refunded", "환불 완료") },
    hold: {
      live: localize("held", "선점 중"),
      released: localize("released", "선점 해제"),
      expired: localize("expired", "시간 초과"),
      booked: localize("booked", "예매됨"),
    },
    reached: {
      joined: localize("came", "대기"),
      admitted: localize("was let in", "입장 차례"),
      entered: localize("came in", "입장"),
      held: localize("held seats", "좌석 선택"),
      booked: localize("bought", "예매"),
    },
    visitor: {
      lobby: localize("in the lobby", "대기실"),
      waiting: localize("waiting", "대기 중"),
      away: localize("away", "자리 비움"),
      admitted: localize("may enter", "입장 가능"),
      inside: localize("inside", "입장 중"),
      done: localize("done", "예매 완료"),
      left: localize("left", "이탈"),
      spent: localize("out without a booking", "예매 없이 종료"),
    },
    why: {
      cancelled: localize("the booking was cancelled", "예매 취소"),
      "showing-cancelled": localize("the showing was cancelled", "회차 취소"),
      "seats-taken": localize("paid late, and the seats were gone", "늦은 결제, 좌석이 이미 팔림"),
      "too-late": localize("paid too late", "결제 시간 초과"),
      "hold-released": localize("seats released while paying", "결제 중에 좌석을 포기함"),
      "already-booked": localize("paid twice for one booking", "같은 예매에 두 번 결제"),
      "other-seats": localize("paid for other seats than were held", "선점한 좌석과 다른 좌석을 결제"),
      "too-many-seats": localize("more seats than one person may have", "1인당 좌석 수 초과"),
    },
  });

/** @param {import("../shell/shell.js").Showing} showing */
const showingLabel = (showing) => `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;

/** @param {import("../shell/shell.js").Shell} shell @param {string} [chosen] */
export const showingChoices = (shell, chosen) =>
  Object.fromEntries(listedShowings(shell, chosen).map((showing) => [showing.showing, showingLabel(showing)]));

/** @param {import("../shell/shell.js").Shell} shell @returns {Record<string, List>} */
export function listDefinitions(shell) {
  const labels = columnValueLabels();
  const showingOf = (/** @type {string} */ id) =>
    shell.showings.filter(({ showing }) => showing === id).map(showingLabel)[0] ?? id;
  const searchLink = (/** @type {string} */ query, text = query) =>
    query && html("a", { href: shell.link("find", { q: query }) }, text);
  const timeText = (/** @type {string | null} */ at) => (at ? formatDateTime(at, shell.zone) : "");
  const [state, payment, reference, door] = [
    localize("State", "상태"),
    localize("Payment", "결제"),
    localize("Reference", "예매 번호"),
    localize("At the door", "입장"),
  ];
  const byShowing = { name: "showing", label: localize("Showing", "회차"), choices: showingChoices(shell) };
  const byPayment = { name: "payment_reference", label: payment };
  const byState = (/** @type {Record<string, string>} */ choices) => ({ name: "state", label: state, choices });
  /** @type {Column[]} */
  const [showing, seats, amount, visitor] = [
    [byShowing.label, (row) => showingOf(row.showing), "wider"],
    [localize("Seats", "좌석"), (row) => [placeNames(row.places), row.types && html("small", {}, ` (${row.types})`)]],
    [localize("Amount", "금액"), (row) => formatTotals([row.amount]), "n"],
    [
      localize("Visitor", "방문자"),
      ({ ticket, channel }) =>
        channel ?? (ticket === STAFF_TICKET ? localize("the house", "극장") : searchLink(ticket, ticket.slice(0, 12))),
    ],
  ];

  /** @param {any} row */
  function refundState(row) {
    if (row.state === "paid" || !shell.may("sell")) return `${labels.refund[row.state]} ${timeText(row.paid_at)}`;
    const onClick = () => markRefunded(shell, row.refund, formatTotals([row.amount]));
    return button(localize("Mark as refunded…", "환불 완료로 표시…"), onClick, { name: "paid", value: row.refund });
  }

  /** @param {import("../bookings/booking-actions.js").Hold} row */
  function holdState(row) {
    if (row.state !== "live" || !row.pay_by) return labels.hold[row.state];
    return [
      awaitingPaymentText(row.pay_by, shell.zone),
      " ",
      shell.may("sell") &&
        button(localize("Release seats…", "선점 해제…"), () => releaseUnpaid(shell, row), {
          name: "release",
          value: row.hold,
        }),
    ];
  }

  /** @type {List} */
  const bookings = {
    title: localize("Bookings", "예매"),
    filters: [
      byShowing,
      byState(labels.booking),
      { name: "checked_in", label: door, choices: labels.came },
      { name: "reference", label: reference },
    ],
    columns: [
      [reference, (row) => searchLink(referenceOf(row))],
      showing,
      seats,
      amount,
      [localize("Booked", "예매 시각"), (row) => timeText(row.booked_at), "wider"],
      [payment, (row) => row.payment_reference, "wider"],
      [
        state,
        (row) =>
          row.late && row.state === "booked"
            ? localize("paid late, kept", "늦은 결제, 좌석 유지")
            : labels.booking[row.state],
      ],
      [door, (row) => checkInSummary(row, shell.zone), "wider"],
    ],
  };
  return {
    bookings,
    refunds: {
      title: localize("Refunds", "환불"),
      filters: [byShowing, byState(labels.refund), byPayment],
      columns: [
        [payment, (row) => searchLink(row.payment_reference)],
        amount,
        [localize("Reason", "사유"), (row) => labels.why[row.cause ?? row.reason] ?? row.reason],
        [seats[0], seats[1], "wider"],
        [localize("Since", "발생"), (row) => timeText(row.due_at), "wider"],
        [state, refundState],
      ],
    },
    holds: {
      title: localize("Holds", "선점"),
      filters: [byShowing, byState(labels.hold)],
      columns: [
        visitor,
        showing,
        seats,
        amount,
        [localize("Until", "만료"), (row) => timeText(row.expires_at), "wider"],
        [state, holdState],
      ],
    },
    visitors: {
      title: localize("Visitors", "방문자"),
      filters: [{ name: "reached", label: localize("Got as far as", "도달 단계"), choices: labels.reached }],
      columns: [
        visitor,
        [localize("Number", "대기 번호"), (row) => (row.number === null ? "" : number(row.number)), "n"],
        [localize("Got as far as", "도달 단계"), (row) => labels.reached[row.reached]],
        [state, (row) => labels.visitor[row.state] ?? ""],
      ],
    },
  };
}

/** @deprecated Use `listDefinitions`. */
export const listsOf = listDefinitions;
