// @ts-check
// The columns and filters of each list on the lists screen.

import {
  STAFF_TICKET,
  checkInSummary,
  awaitingPaymentText,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { methodLabel, withMethod } from "../bookings/payment-method.js";
import { refundButton } from "../bookings/refunds.js";
import { venueSourceText, paymentText, recordPayment, recordPaymentLabel } from "../bookings/venue-payment.js";
import { exchangeAnnotator, exchangedForLink, exchangedFromLink } from "../exchange/exchange-link.js";
import { unfinishedExchangePanel } from "../exchange/unfinished-exchange.js";
import { button, html } from "../widgets/markup.js";
import { formatDateTime, number, placeNames, formatTotals } from "../localization/localization.js";
import { listedShowings } from "../showings/showing-search.js";
import { showingLabel, showingLabelOf } from "../showings/showing-label.js";
import { messages } from "./messages/lists.messages.js";

/**
 * @typedef {import("../shell/shell.js").Schemas["ListedRefund"]} Refund
 * @typedef {{name: string, label: string, choices?: Record<string, string>}} Filter
 * @typedef {[head: string, cell: (row: any) => any, look?: string]} Column
 *   Phones hide columns with the class `wider`, and show elements with the class `narrower` instead.
 * @typedef {{title: string, order?: string, filters: Filter[], columns: Column[], annotate?: (row: any) => Promise<object>}} List
 *   `annotate` returns the row with what its columns need from other requests.
 */

const columnValueLabels = () =>
  /** @type {Record<string, Record<string, string>>} */ ({
    booking: { booked: messages.booked, cancelled: messages.cancelled },
    came: { yes: messages.checkedIn, no: messages.notCheckedIn, twice: messages.checkedInTwice },
    refund: { due: messages.refundDue, paid: messages.refunded },
    hold: { live: messages.held, released: messages.released, expired: messages.expired, booked: messages.booked },
    reached: {
      joined: messages.reachedJoined,
      admitted: messages.reachedAdmitted,
      entered: messages.reachedEntered,
      held: messages.reachedHeld,
      booked: messages.reachedBooked,
    },
    visitor: {
      lobby: messages.visitorInLobby,
      waiting: messages.visitorWaiting,
      away: messages.visitorAway,
      admitted: messages.visitorAdmitted,
      inside: messages.visitorInside,
      done: messages.visitorDone,
      left: messages.visitorLeft,
      spent: messages.visitorEnded,
    },
    why: {
      cancelled: messages.refundCancelled,
      "showing-cancelled": messages.refundShowingCancelled,
      "seats-taken": messages.refundSeatsTaken,
      "too-late": messages.refundTooLate,
      "hold-released": messages.refundHoldReleased,
      "already-booked": messages.refundPaidTwice,
      "other-seats": messages.refundOtherSeats,
      "too-many-seats": messages.refundOverLimit,
    },
  });

/** @param {import("../shell/shell.js").Shell} shell @param {string} [chosen] */
export const showingChoices = (shell, chosen) =>
  Object.fromEntries(listedShowings(shell, chosen).map((showing) => [showing.showing, showingLabel(showing)]));

/** @param {import("../shell/shell.js").Shell} shell @returns {Record<string, List>} */
export function listDefinitions(shell) {
  const labels = columnValueLabels();
  const onPhones = (/** @type {import("../widgets/markup.js").Child} */ content) =>
    html("small", { class: "narrower" }, content);
  const showingOnPhones = (/** @type {{showing: string}} */ row) => onPhones(showingLabelOf(shell, row.showing));
  const searchLink = (/** @type {string} */ query, text = query) =>
    query && html("a", { href: shell.link("find", { q: query }) }, text);
  // A venue's key cannot look up a queue ticket.
  const visitorLink = (/** @type {string} */ ticket) =>
    shell.isVenueOnly() ? ticket.slice(0, 12) : searchLink(ticket, ticket.slice(0, 12));
  const timeText = (/** @type {string | null} */ at) => (at ? formatDateTime(at, shell.zone) : "");
  const [state, payment, reference, door] = [messages.status, messages.payment, messages.reference, messages.checkIn];
  const byShowing = { name: "showing", label: messages.showing, choices: showingChoices(shell) };
  const byPayment = { name: "payment_reference", label: payment };
  const byState = (/** @type {Record<string, string>} */ choices) => ({ name: "state", label: state, choices });
  /** @type {Column[]} */
  const [showing, seats, amount, visitor] = [
    [byShowing.label, (row) => showingLabelOf(shell, row.showing), "wider"],
    [
      messages.seats,
      (row) => [showingOnPhones(row), placeNames(row.places), row.types && html("small", {}, ` (${row.types})`)],
    ],
    [messages.amount, (row) => formatTotals([row.amount]), "n"],
    [
      messages.visitor,
      ({ ticket, channel }) => channel ?? (ticket === STAFF_TICKET ? messages.boxOffice : visitorLink(ticket)),
    ],
  ];

  /** @param {Refund} row */
  const refundPayment = (row) =>
    row.payment_place === "venue"
      ? [venueSourceText(row), methodLabel(row.payment_method)].filter(Boolean).join(" · ")
      : html("span", {}, `${messages.online} `, searchLink(row.payment_reference));

  /** @param {Refund} row */
  function refundState(row) {
    if (row.state === "due" && shell.may("sell"))
      return refundButton(shell, row, messages.markRefunded, { name: "paid", value: row.refund });

    const text = `${row.taken_over ? messages.takenOver : labels.refund[row.state]} ${timeText(row.paid_at)}`;
    return withMethod(text, row.method);
  }

  /** @param {import("../bookings/booking-actions.js").Hold} row */
  function holdState(row) {
    if (row.state !== "live" || !row.pay_by) return labels.hold[row.state];
    return [
      awaitingPaymentText(row.pay_by, shell.zone),
      " ",
      shell.may("sell") &&
        button(messages.releaseSeats, () => releaseUnpaid(shell, row), { name: "release", value: row.hold }),
    ];
  }

  /** @param {import("../bookings/booking-actions.js").Booking} row */
  function bookingState(row) {
    if (row.unfinished_exchange) return unfinishedExchangePanel(shell, row);
    if (row.exchanged_for) return exchangedForLink(shell, row);
    if (!row.due) return row.late && row.state === "booked" ? messages.paidLate : labels.booking[row.state];
    // `data-for` holds the amount due, so that a new amount changes the markup and `redraw` replaces the button.
    const attributes = { name: "pay", value: row.booking, "data-for": row.due.amount };
    return [
      html("b", {}, messages.unpaid),
      " ",
      shell.may("sell") && button(recordPaymentLabel(), () => recordPayment(shell, row), attributes),
    ];
  }

  /** @type {List} */
  const bookings = {
    title: messages.bookings,
    order: "newest",
    annotate: exchangeAnnotator(shell),
    filters: [
      byShowing,
      byState(labels.booking),
      { name: "unpaid", label: payment, choices: { true: messages.unpaid } },
      { name: "checked_in", label: door, choices: labels.came },
      { name: "reference", label: reference },
    ],
    columns: [
      [reference, (row) => searchLink(referenceOf(row))],
      showing,
      seats,
      amount,
      [messages.bookedAt, (row) => timeText(row.booked_at), "wider"],
      [payment, (row) => paymentText(row, shell), "wider"],
      [
        state,
        (row) => [bookingState(row), row.exchanged_from && html("div", {}, exchangedFromLink(shell, row))].flat(),
      ],
      [door, (row) => checkInSummary(row, shell.zone), "wider"],
    ],
  };
  return {
    bookings,
    refunds: {
      title: messages.refunds,
      filters: [byShowing, byState(labels.refund), byPayment],
      columns: [
        // A payment that never became a booking has no booking reference.
        [reference, (row) => [row.reference && searchLink(row.reference), onPhones(refundPayment(row))]],
        showing,
        [seats[0], seats[1], "wider"],
        amount,
        [payment, refundPayment, "wider"],
        [messages.reason, (row) => [showingOnPhones(row), labels.why[row.cause ?? row.reason] ?? row.reason]],
        [messages.dueSince, (row) => timeText(row.due_at), "wider"],
        [state, refundState],
      ],
    },
    holds: {
      title: messages.holds,
      filters: [byShowing, byState(labels.hold)],
      columns: [
        visitor,
        showing,
        seats,
        amount,
        [messages.expires, (row) => timeText(row.expires_at), "wider"],
        [state, holdState],
      ],
    },
    visitors: {
      title: messages.visitors,
      filters: [{ name: "reached", label: messages.furthestStep, choices: labels.reached }],
      columns: [
        visitor,
        [messages.queueNumber, (row) => (row.number === null ? "" : number(row.number)), "n"],
        [messages.furthestStep, (row) => labels.reached[row.reached]],
        [state, (row) => labels.visitor[row.state] ?? ""],
      ],
    },
  };
}
