// @ts-check
// The panel beside the seat map: who has the selected seats, their history, and the actions that the key allows.

import {
  STAFF_TICKET,
  checkInSummary,
  awaitingPaymentText,
  cancelBooking,
  cancelSeat,
  referenceOf,
  releaseUnpaid,
} from "../bookings/booking-actions.js";
import { exchangeLink, exchangedForLink, exchangedFromLink } from "../exchange/exchange-link.js";
import { unfinishedExchangePanel } from "../exchange/unfinished-exchange.js";
import { faresOf, typeCounts } from "../prices/fares.js";
import { categoryTitle, seatStateLabels } from "./live-seats.js";
import { actionList, button, definitionList, html, timelineList } from "../widgets/markup.js";
import { formatDateTime, formatTimeWithSeconds, formatTotals, formatShortTime } from "../localization/localization.js";
import { blockSeats, extendHold, holdSeats, seatNames, releaseHold, totalPrice } from "./seat-actions.js";
import { bookSeats } from "./seat-sale.js";
import { blocksOn, putBackInService, putOnSale, takeOutOfService } from "./seat-service.js";
import { showTicket } from "../bookings/ticket-actions.js";
import { methodText, recordPayment, recordPaymentLabel, venuePaymentText } from "../bookings/venue-payment.js";
import { messages } from "./messages/hall.messages.js";

/**
 * @typedef {import("../bookings/booking-actions.js").Booking} Booking
 * @import { SeatDetails, SeatHistoryEntry } from "./seat-details.js"
 * @typedef {import("./seat-actions.js").SeatSelection & {hall: import("../../seats/hall.js").Hall, look: import("./hall-drawing.js").SeatClassifier,
 *   told: SeatDetails | null, blocks: import("../schedule/stated-halls.js").Block[], move: (booking: Booking) => void}} PanelContext
 */

/** The reason with which the `return_within_s` timer blocks a seat. */
const WITHHELD_REASON = "returned; on sale again after a random delay";

/** Whether a seat history entry withholds a returned seat. @param {SeatHistoryEntry} [step] */
const isWithheld = (step) => step?.event === "SeatsBlocked" && !step.by && step.reason === WITHHELD_REASON;
const withheldLabel = () => messages.returnedSeat;

/** @param {SeatHistoryEntry} step */
function historyText(step) {
  const { event, state } = step;
  if (isWithheld(step)) return withheldLabel();
  if (event === "BookingMoved") {
    return state === "booked" ? messages.movedHere : messages.movedAway;
  }
  if (state !== "free") return seatStateLabels()[state];
  if (event === "BookingCancelled") return messages.bookingCancelled;
  if (event === "TicketsRemoved") return messages.holderRemoved;
  if (event === "HoldsExpired") return messages.holdExpired;
  return ["SeatsUnblocked", "HouseSeatsReleased"].includes(event) ? messages.putOnSaleEvent : messages.released;
}

/** @param {PanelContext} panel @param {string} ticket */
const visitorLink = ({ shell }, ticket) =>
  // A venue's key cannot look up a queue ticket.
  shell.isVenueOnly() ? messages.visitor : html("a", { href: shell.link("find", { q: ticket }) }, messages.visitor);

/** @param {PanelContext} panel @param {SeatDetails} seatDetails */
function ownerDetails(panel, { booking, hold: held, reason, sold_from: from, history }) {
  const { shell, hall, prices } = panel;
  if (booking) {
    return definitionList([
      [
        messages.booking,
        html("a", { href: shell.link("find", { q: referenceOf(booking) }) }, html("b", {}, referenceOf(booking))),
      ],
      [messages.seats, seatNames(hall.seatsOf(booking.seats))],
      [messages.ticketType, typeCounts(prices.ticket_types, booking.places)],
      [messages.price, formatTotals([booking.amount])],
      [messages.payment, [venuePaymentText(booking, shell.zone), methodText(booking)].filter(Boolean).join(" · ")],
      [messages.exchange, exchangedFromLink(shell, booking)],
      [messages.checkIn, checkInSummary(booking, shell.zone)],
    ]);
  }
  if (isWithheld(history.at(-1))) {
    return html("p", {}, messages.returnedSeatNote);
  }
  return definitionList(
    held
      ? [
          [
            messages.heldBy,
            held.channel ?? (held.ticket === STAFF_TICKET ? messages.staff : visitorLink(panel, held.ticket)),
          ],
          [messages.seats, seatNames(hall.seatsOf(held.seats))],
          [messages.ticketType, typeCounts(prices.ticket_types, held.places)],
          [messages.price, formatTotals([held.amount])],
          held.pay_by
            ? [messages.payment, awaitingPaymentText(held.pay_by, shell.zone)]
            : [messages.heldUntil, formatTimeWithSeconds(held.expires_at, shell.zone)],
        ]
      : [
          [messages.reason, reason],
          [messages.onSaleFrom, from && formatDateTime(from, shell.zone)],
        ],
  );
}

/** @param {PanelContext} panel */
const isCancelled = (panel) =>
  panel.shell.showings.some(({ showing, cancelled }) => showing === panel.showing && cancelled);

/** @param {PanelContext} panel */
const hasSaleEnded = (panel) => panel.shell.showings.some((it) => it.showing === panel.showing && it.sale_ended);

/** The selected seats that the plan of a sharing showing blocks. Another showing may sell them.
 * @param {PanelContext} panel */
const seatsLeftToOthers = ({ shell, showing, seats }) =>
  shell.showings.some((it) => it.showing === showing && it.shares_hall) ? seats.filter(({ reason }) => reason) : [];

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
  if (booking?.unfinished_exchange && coversSelection(booking)) return [];
  if (booking && coversSelection(booking)) {
    return [
      booking.due && actionButton("pay", recordPaymentLabel(), () => recordPayment(shell, booking)),
      actionButton("ticket", messages.printTicket, () => showTicket(shell, booking)),
      exchangeLink(shell, booking),
      !hasSaleEnded(panel) && actionButton("move", messages.moveSeats, () => panel.move(booking)),
      booking.seats.length > 1 &&
        actionButton("cancel-seat", messages.cancelSeat, () => cancelSeat(shell, booking, seats.at(-1)?.id)),
      actionButton("cancel", messages.cancelBooking, () => cancelBooking(shell, booking)),
    ];
  }
  if (held?.pay_by && coversSelection(held))
    return [actionButton("release", messages.releaseUnpaid, () => releaseUnpaid(shell, held))];
  if (held?.ticket === STAFF_TICKET && coversSelection(held)) {
    return [
      actionButton("book", messages.sellSeats, () => bookSeats({ ...panel, seats: hall.seatsOf(held.seats) }, held)),
      actionButton("extend", messages.extendHold, () => extendHold(panel, held.hold)),
      actionButton("release", messages.releaseSeats, () => releaseHold(panel, held.hold)),
    ];
  }
  if (isCancelled(panel) || hasSaleEnded(panel)) return [];
  const isSellable = allInState("free", "house");
  return [
    isSellable && actionButton("book", messages.sellSeats, () => bookSeats(panel)),
    isSellable && actionButton("hold", messages.holdSeats, () => holdSeats(panel)),
    allInState("blocked", "house") &&
      seatsLeftToOthers(panel).length === 0 &&
      actionButton("free", messages.putOnSale, () => putOnSale(panel)),
    isSellable && actionButton("block", messages.blockWithReason, () => blockSeats(panel)),
  ].filter(Boolean);
}

/** The actions on all future showings of the hall. A seat can break while it is sold, so any seat has them.
 * @param {PanelContext} panel */
function futureShowingButtons(panel) {
  if (isCancelled(panel)) return [];
  const { seats, look: stateOf, told: seatDetails } = panel;
  const isBlocked = seats.every((seat) => stateOf(seat) === "blocked") && !isWithheld(seatDetails?.history.at(-1));
  const reason = (isBlocked && seatDetails?.reason) || undefined;
  const blocks = blocksOn(panel.blocks, seats);
  const renderKey = JSON.stringify([seats.map(({ id }) => id), reason, blocks]);

  return [
    button(messages.blockFuture, () => takeOutOfService(panel, blocks[0]?.reason ?? reason), {
      name: "block-future",
      "data-for": renderKey,
    }),
    blocks.length > 0 &&
      seatsLeftToOthers(panel).length === 0 &&
      button(messages.freeFuture, () => putBackInService(panel, blocks), {
        name: "free-future",
        "data-for": renderKey,
      }),
  ];
}

/** Says which of the selected seats are out of service, even if they are sold in this showing.
 * @param {PanelContext} panel */
const serviceNotes = ({ blocks, seats }) =>
  blocksOn(blocks, seats)
    .filter(({ scope }) => scope === "lasting")
    .map((block) => {
      const names = seatNames(seats.filter((seat) => blocksOn([block], [seat]).length > 0));
      return html("p", { "data-note": "out-of-service" }, messages.outOfServiceNote(names, block.reason));
    });

/** @param {PanelContext} panel */
function sharingNote(panel) {
  const seats = seatsLeftToOthers(panel);
  return seats.length > 0 && html("p", { "data-note": "shared" }, messages.leftToOtherShowing(seatNames(seats)));
}

/** @param {PanelContext} panel */
export function seatPanel(panel) {
  const { shell, seats, hall, prices, look: stateOf, told: seatDetails } = panel;
  if (seats.length === 0) return [html("p", {}, messages.selectSeatHint)];
  const joinUnique = (/** @type {(string | false)[]} */ names) => [...new Set(names)].filter(Boolean).join(", ");
  const actions = shell.may("sell") ? [...actionButtons(panel), ...futureShowingButtons(panel)] : [];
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
    html("div", {}, serviceNotes(panel), sharingNote(panel)),
    html("div", {}, seatDetails && ownerDetails(panel, seatDetails)),
    html("div", {}, seatDetails?.booking && unfinishedExchangePanel(shell, seatDetails.booking)),
    html("div", {}, actions.length > 0 && [html("h3", {}, messages.actions), actionList(actions)]),
    html(
      "div",
      {},
      history.length > 0 && [
        html("h3", {}, messages.history),
        timelineList(
          history.map((step) => {
            const actor =
              step.by ??
              step.channel ??
              (step.ticket && step.ticket !== STAFF_TICKET && visitorLink(panel, step.ticket));
            return [
              formatShortTime(step.at, shell.zone),
              [
                exchangedForLink(shell, step) ?? exchangedFromLink(shell, step) ?? historyText(step),
                step.reason && !isWithheld(step) && `: ${step.reason}`,
                actor && [" (", actor, ")"],
              ],
            ];
          }),
        ),
      ],
    ),
  ];
}
