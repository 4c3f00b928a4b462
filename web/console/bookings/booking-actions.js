// @ts-check
// Box office actions on a booking, shared by all screens that show one.

import { checkedInSeats } from "../door/arrivals.js";
import { howPaid } from "../exchange/exchange-link.js";
import { typeCounts } from "../prices/fares.js";
import { selectInput } from "../widgets/draft-fields.js";
import { loggedField } from "../widgets/logged-field.js";
import { field, html, redraw } from "../widgets/markup.js";
import { confirmDialog, reasonField } from "../widgets/dialogs.js";
import { formatDateTime, placeNames, formatTotals, formatShortTime } from "../localization/localization.js";
import { STAFF_TICKET, takingsPart } from "./takings.js";
import { offerRefund } from "./refunds.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/bookings.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Schemas["ListedBooking"]} Booking
 * @typedef {import("../shell/shell.js").Schemas["ListedHold"]} Hold
 */

export { STAFF_TICKET };

/** @param {Pick<Booking, "reference" | "booking">} booking */
export const referenceOf = ({ reference, booking }) => reference ?? booking;

/** Whether any of a booking's guests has checked in. @param {Booking} booking */
export const isCheckedIn = ({ check_ins: entries, seats }) => checkedInSeats(entries, seats).length > 0;

/** Describes when and at which door a booking's guests checked in.
 * @param {Booking} booking @param {string | undefined} zone */
export function checkInSummary({ check_ins: entries, seats }, zone) {
  const { length } = checkedInSeats(entries, seats);
  const partialPrefix = length > 0 && length < seats.length ? messages.someOfSeats(length, seats.length) : "";
  return (
    partialPrefix + entries.map(({ at, door }) => `${formatShortTime(at, zone)}, ${door}`).join("; ") ||
    messages.notCheckedIn
  );
}

/** @param {string} payBy @param {string | undefined} zone */
export const awaitingPaymentText = (payBy, zone) => messages.awaitingPayment(formatDateTime(payBy, zone));

/** @param {Booking} booking @param {Booking["places"]} places */
function refundSentence(booking, places) {
  const part = takingsPart(booking, false);
  if (part === "due" || places.every(({ price }) => price?.amount === 0)) return messages.noRefundDue;
  const amount = formatTotals(places.map(({ price }) => price));
  return amount && (part === "collected" ? messages.refundDueAtVenue(amount) : messages.refundDue(amount));
}

/** @param {Shell} shell */
const withholdsReturnedSeats = ({ watch: monitor, status }) =>
  Boolean(monitor.policy?.return_within_s) && status.state !== "closed";

/**
 * Lists the consequences of cancelling the given seats (`places`) of a booking.
 * @param {Shell} shell @param {Booking} booking @param {Booking["places"]} places @param {boolean} willBlock
 */
function cancellationConsequences(shell, booking, places, willBlock) {
  const [seats, checkedInNames] = [
    placeNames(places),
    placeNames(places.filter(({ seat }) => checkedInSeats(booking.check_ins, [seat]).length > 0)),
  ];
  return [
    checkedInNames && html("b", { class: "alarm" }, messages.alreadyCheckedIn(checkedInNames)),
    willBlock
      ? messages.seatsWillBeBlocked(seats)
      : withholdsReturnedSeats(shell)
        ? messages.seatsReturnAfterDelay(seats)
        : messages.seatsReturnNow(seats),
    refundSentence(booking, places),
    messages.irreversible,
  ];
}

/** What a cancellation's refund depends on. @param {Pick<Booking, "seats" | "due" | "paid_at">} booking */
const paymentState = ({ seats, due, paid_at: paidAt }) => JSON.stringify([[...seats].sort(), due?.amount, paidAt]);

/** Tells staff that their command was not sent, because its dialog was out of date.
 * @param {Shell} shell @param {string} message */
function reportChange(shell, message) {
  shell.tell(message, true);
  void shell.refresh();
  return null;
}

/** Reads a booking again, because another till may have changed it. If it is cancelled, says so and returns null.
 * @param {Shell} shell @param {Booking} shown @returns {Promise<Booking | null>} */
async function currentBooking(shell, shown) {
  await shell.watch.loadPolicy();
  const current = await shell.fresh(`/bookings/${shown.booking}`);
  if (current.state === "cancelled") return reportChange(shell, messages.alreadyCancelled(referenceOf(shown)));
  return { ...shown, ...current, due: current.due };
}

/** Builds the cancellation dialog's fields, with a list of consequences that updates as they change.
 * @param {Shell} shell @param {Booking} booking @param {() => Booking["places"]} places */
function cancellationForm(shell, booking, places) {
  const [reason, consequenceList] = [reasonField(), html("ul", { "aria-live": "polite" })];
  const blockReasonInput = html("input", { name: "block", maxlength: 200, autocomplete: "off", oninput: show });
  function show() {
    redraw(
      consequenceList,
      cancellationConsequences(shell, booking, places(), blockReasonInput.value.trim() !== "").map(
        (line) => line && html("li", {}, line),
      ),
    );
  }
  /** @param {string} successMessage @param {string} path */
  async function send(successMessage, path) {
    const { opening } = shell;
    const current = await currentBooking(shell, booking);
    if (!current) return null;
    if (paymentState(current) !== paymentState(booking)) return reportChange(shell, messages.bookingChanged);
    const blockReason = blockReasonInput.value.trim();
    const prices = places().map(({ price }) => price);
    const remaining = await shell.send(
      successMessage,
      "DELETE",
      blockReason ? `${path}?block=${encodeURIComponent(blockReason)}` : path,
      undefined,
      reason.input.value,
      opening,
    );

    const isOwedHere = takingsPart(booking, false) === "collected" && prices.some((price) => price?.amount);
    if (remaining && isOwedHere && shell.opening === opening)
      await offerRefund(shell, remaining, formatTotals(prices), await howPaid(shell, current));
    return remaining;
  }
  show();
  return {
    show,
    send,
    fields: [consequenceList, loggedField(messages.blockReason, blockReasonInput, "wide"), reason.label],
  };
}

/** @param {Shell} shell @param {Booking} shown @param {string} [seat] The preselected seat */
export async function cancelSeat(shell, shown, seat) {
  const booking = await currentBooking(shell, shown);
  if (!booking) return;
  if (seat && !booking.seats.includes(seat)) return void reportChange(shell, messages.bookingChanged);
  const name = referenceOf(booking);
  const types = await shell.ticketTypes(booking);
  const describe = (/** @type {Booking["places"][number]} */ place) =>
    [placeNames([place]), typeCounts(types, [place]), formatTotals([place.price])].filter(Boolean).join(" · ");
  const seatSelect = selectInput(
    "seat",
    booking.places.map((place) => [place.seat, describe(place)]),
    seat ?? booking.seats[0],
  );
  const places = () => booking.places.filter((place) => place.seat === seatSelect.value);
  const { show, send, fields } = cancellationForm(shell, booking, places);
  seatSelect.addEventListener("change", show);
  const isConfirmed = await confirmDialog({
    title: messages.cancelSeatTitle(name),
    subject: showingSubject(shell, booking.showing),
    fields: [field(messages.seat, seatSelect), ...fields],
    danger: true,
    no: messages.keepSeat,
    yes: messages.cancelSeat,
  });
  const successMessage = messages.seatCancelled(placeNames(places()));
  if (isConfirmed)
    await send(successMessage, `/bookings/${booking.booking}/seats/${encodeURIComponent(seatSelect.value)}`);
}

/** Asks for confirmation, then releases a hold that awaits a slow payment such as a bank transfer.
 * @param {Shell} shell @param {Hold} hold */
export async function releaseUnpaid(shell, { hold, showing, places }) {
  await shell.watch.loadPolicy();
  const [seats, reason] = [placeNames(places), reasonField()];
  const isConfirmed = await confirmDialog({
    title: messages.releaseTitle(seats),
    subject: showingSubject(shell, showing),
    lines: [
      messages.releaseUnpaid,
      withholdsReturnedSeats(shell) && messages.releaseAfterDelay,
      messages.latePaymentRefund,
    ],
    fields: [reason.label],
    danger: true,
    no: messages.keepHold,
    yes: messages.releaseSeats,
  });
  if (isConfirmed) await shell.send(messages.seatsReleased, "DELETE", `/holds/${hold}`, undefined, reason.input.value);
}

/** @param {Shell} shell @param {Booking} shown */
export async function cancelBooking(shell, shown) {
  const booking = await currentBooking(shell, shown);
  if (!booking) return null;
  const name = referenceOf(booking);
  const { send, fields } = cancellationForm(shell, booking, () => booking.places);
  const isConfirmed = await confirmDialog({
    title: messages.cancelBookingTitle(name),
    subject: showingSubject(shell, booking.showing),
    fields,
    danger: true,
    no: messages.keepBooking,
    yes: messages.cancelBooking,
  });
  const successMessage = messages.bookingCancelled(name);
  return isConfirmed ? send(successMessage, `/bookings/${booking.booking}`) : null;
}
