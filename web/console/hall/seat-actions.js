// @ts-check
// Box office actions on selected seats: hold, extend, release, block and put on sale.

import { faresOf } from "../prices/fares.js";
import { loggedField } from "../widgets/logged-field.js";
import { html } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatTotals } from "../localization/localization.js";
import { uuid } from "../../shared/digest.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/hall.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("./hall-drawing.js").Seat} Seat
 * @typedef {{shell: import("../shell/shell.js").Shell, showing: string, seats: Seat[], prices: import("../prices/fares.js").PriceList}} SeatSelection
 */

const MAX_NAMED_SEATS = 8;

/** @param {Seat[]} seats */
export const seatNames = (seats) =>
  seats.length > MAX_NAMED_SEATS ? units.seats(seats.length) : seats.map(({ label }) => label).join(", ");
/** The formatted total for `seats` at the current standard prices.
 * @param {SeatSelection["prices"]} prices @param {Seat[]} seats */
export const totalPrice = (prices, seats) => formatTotals(seats.map(({ id }) => faresOf(prices, id)[0].price));
/** @param {Seat[]} seats */
export const idsOf = (seats) => seats.map(({ id }) => id);

/** @param {SeatSelection} selection */
export const holdSeats = ({ shell, showing, seats }) =>
  shell.send(`${messages.seatsHeld} ${seatNames(seats)}`, "PUT", `/holds/${uuid()}`, { showing, seats: idsOf(seats) });

/** @param {SeatSelection} selection @param {string} holdId */
export const extendHold = ({ shell }, holdId) =>
  shell.send(messages.holdExtended, "PUT", `/holds/${holdId}/extensions/${uuid()}`);

/** @param {SeatSelection} selection @param {string} holdId */
export const releaseHold = ({ shell }, holdId) => shell.send(messages.seatsReleased, "DELETE", `/holds/${holdId}`);

/** @param {SeatSelection} selection */
export async function blockSeats({ shell, showing, seats }) {
  const reason = html("input", { name: "reason", required: true, maxlength: 200, autocomplete: "off" });
  const isConfirmed = await confirmDialog({
    title: messages.blockTitle(seatNames(seats)),
    subject: showingSubject(shell, showing),
    fields: [loggedField(messages.reason, reason, "wide")],
    no: messages.cancel,
    yes: messages.blockSeats,
  });
  const successMessage = `${messages.seatsBlocked} ${seatNames(seats)}`;
  if (isConfirmed)
    await shell.send(successMessage, "PATCH", `/showings/${showing}/seats`, {
      block: idsOf(seats),
      reason: reason.value,
    });
}
