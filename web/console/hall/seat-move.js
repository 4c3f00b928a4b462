// @ts-check
// The form that moves a booking to other seats. The booking keeps its old seats until the form is submitted.

import { referenceOf } from "../bookings/booking-actions.js";
import { faresOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { actionList, button, form, html, redraw } from "../widgets/markup.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/hall.messages.js";
import { units } from "../localization/messages/units.messages.js";
import { idsOf, seatNames, totalPrice } from "./seat-actions.js";
import { takeOutOfService } from "./seat-service.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/**
 * @param {import("../shell/shell.js").Shell} shell
 * @param {{booking: import("../bookings/booking-actions.js").Booking, from: Seat[], look: (seat: Seat) => string, list: import("../prices/fares.js").PriceList}} options
 * @param {(seats: Seat[]) => unknown} onEnd Called with the booking's seats after the move is completed or abandoned
 */
export function startMove(shell, { booking, from, look: stateOf, list: priceList }, onEnd) {
  /** @param {Seat[]} seats */
  const priceSignature = (seats) =>
    seats
      .map(({ id }) => faresOf(priceList, id)[0].price)
      .map((price) => `${price?.amount} ${price?.currency}`)
      .sort()
      .join();
  /** @type {Seat[]} */
  let targetSeats = [];
  const count = units.seats(from.length);
  const prices = new Set(from.map((seat) => priceSignature([seat])));
  const [comparisonTable, blockReasonInput] = [
    html("table", { class: "swap" }),
    html("input", { name: "block", maxlength: 200, autocomplete: "off", oninput: show }),
  ];
  // None is ticked at first: staff reach a booking through any of its seats, so the selected one may be sound.
  const blockChoices = from.map((seat) => {
    const checkbox = html("input", { type: "checkbox", name: "block-seat", value: seat.id, onchange: show });
    return { seat, checkbox, label: html("label", { class: "tick" }, checkbox, seat.label) };
  });
  const blockField = html(
    "fieldset",
    {},
    html("legend", {}, messages.seatsToBlock),
    blockChoices.map(({ label }) => label),
  );
  const inFuture = html("input", { type: "checkbox", name: "block-in-future" });
  const inFutureField = html("label", { class: "tick" }, inFuture, messages.alsoBlockFuture);
  const submitButton = html("button", { class: "main" }, messages.moveBooking);
  const isEligible = (/** @type {Seat} */ seat) =>
    from.includes(seat) || (["free", "house"].includes(stateOf(seat)) && prices.has(priceSignature([seat])));

  const blockReason = () => blockReasonInput.value.trim();
  const vacated = () => blockChoices.filter(({ seat }) => !targetSeats.includes(seat));
  const ticked = () => vacated().filter(({ checkbox }) => checkbox.checked);
  const asksWhichToBlock = () => blockReason() !== "" && vacated().length > 1;

  function showBlockChoices() {
    inFutureField.hidden = blockReason() === "";
    blockField.hidden = !asksWhichToBlock();
    for (const { seat, label } of blockChoices) label.hidden = targetSeats.includes(seat);
    blockReasonInput.setCustomValidity(asksWhichToBlock() && ticked().length === 0 ? messages.chooseSeatsToBlock : "");
  }

  function show() {
    showBlockChoices();

    const row = (/** @type {string} */ name, /** @type {Seat[]} */ seats) =>
      html(
        "tr",
        {},
        html("th", { scope: "row" }, name),
        html("td", {}, seatNames(seats)),
        html("td", {}, totalPrice(priceList, seats)),
      );
    const headers = html(
      "tr",
      {},
      html("td", {}),
      [messages.seats, messages.listPrice].map((text) => html("th", { scope: "col" }, text)),
    );
    redraw(comparisonTable, headers, row(messages.currentSeats, from), row(messages.newSeats, targetSeats));
    submitButton.disabled =
      priceSignature(targetSeats) !== priceSignature(from) || targetSeats.every((seat) => from.includes(seat));
  }

  async function send() {
    const successMessage = messages.bookingMoved(referenceOf(booking), seatNames(targetSeats));
    const blocksSome = asksWhichToBlock() && ticked().length < vacated().length;
    const body = {
      seats: idsOf(targetSeats),
      block: blockReason() || undefined,
      block_seats: blocksSome ? ticked().map(({ seat }) => seat.id) : undefined,
    };
    const broken = (asksWhichToBlock() ? ticked() : vacated()).map(({ seat }) => seat);
    if (!(await shell.send(successMessage, "PATCH", `/bookings/${booking.booking}`, body))) return;

    await onEnd(targetSeats);
    if (body.block && inFuture.checked)
      await takeOutOfService({ shell, showing: booking.showing, seats: broken }, body.block);
  }

  show();
  return {
    panel: form(
      { id: "move" },
      send,
      html("header", {}, html("h2", { class: "long" }, referenceOf(booking))),
      html("p", { class: "subject" }, showingSubject(shell, booking.showing)),
      html("p", {}, messages.moveInstructions(count)),
      comparisonTable,
      loggedField(messages.moveBlockReason, blockReasonInput, "wide"),
      blockField,
      inFutureField,
      actionList([submitButton, button(messages.cancelMove, () => onEnd(from))]),
      html("p", { class: "soft" }, messages.moveNote),
    ),
    marks: (/** @type {Seat} */ seat) =>
      targetSeats.includes(seat) ? "to" : from.includes(seat) ? "from" : isEligible(seat) ? "" : "faint",
    /** @param {Seat} seat */
    pick(seat) {
      if (targetSeats.includes(seat)) targetSeats = targetSeats.filter((other) => other !== seat);
      else if (isEligible(seat)) targetSeats = [...targetSeats, seat].slice(-from.length);
      show();
    },
  };
}
