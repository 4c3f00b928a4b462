// @ts-check
// Paying at the venue: a booking's payment status, and the dialog that records the payment.

import { confirmDialog } from "../widgets/dialogs.js";
import { money, placeNames, formatShortTime } from "../localization/localization.js";
import { showingLabelOf } from "../showings/showing-label.js";
import { STAFF_TICKET } from "./booking-actions.js";
import { messages } from "./messages/bookings.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./booking-actions.js").Booking} Booking
 */

/** Whether a showing has ended. Without an end, it ends when its sale does, but not before it starts.
 * @param {Shell} shell @param {string} id */
function hasEnded(shell, id) {
  const showing = shell.showings.find((candidate) => candidate.showing === id);
  if (!showing) return false;
  const endOfSale = Date.parse(showing.starts_at) + Math.max(shell.status.rules.sold_until_s, 0) * 1_000;
  return shell.now() >= (showing.ends_at ? Date.parse(showing.ends_at) : endOfSale);
}

/** Returns the amount due at the venue, or the time when it was paid. Empty if the booking is not paid at the venue.
 * @param {Booking} booking @param {string | undefined} zone */
export function venuePaymentText({ due, paid_at: paidAt }, zone) {
  if (due) return messages.amountDue(money(due));
  return paidAt ? messages.paidAtVenue(formatShortTime(paidAt, zone)) : "";
}

/** The payment reference of a booking that its visitor confirmed without paying online. */
const NO_PAYMENT_PATTERN = /^none(-[\da-f-]{36})?$/;
/** The built-in API key's name. A box office sale without a note has its key's name as the payment reference. */
const OPERATOR_KEY_NAME = "operator";

/** @typedef {{payment_reference: string, ticket: string}} Payer */

/** Whether a row's payment reference identifies a payment in a shop or a sales channel. @param {Payer} row */
export const isOnlinePayment = ({ payment_reference: payment, ticket }) =>
  ticket !== STAFF_TICKET && !NO_PAYMENT_PATTERN.test(payment);

/** Returns "at the venue", "at the box office" or, for an online payment, its reference. @param {Payer} row */
export function paymentSourceText({ payment_reference: payment, ticket }) {
  if (ticket !== STAFF_TICKET) return NO_PAYMENT_PATTERN.test(payment) ? messages.atVenue : payment;
  const hasNote = payment !== OPERATOR_KEY_NAME && !NO_PAYMENT_PATTERN.test(payment);
  return hasNote ? `${messages.atBoxOffice} (${payment})` : messages.atBoxOffice;
}

/** Describes the payment of any booking. @param {Booking} booking @param {Shell} shell */
export function paymentText(booking, shell) {
  if (booking.due && hasEnded(shell, booking.showing)) return messages.neverCollected(money(booking.due));
  const isPaid = booking.ticket === STAFF_TICKET || isOnlinePayment(booking);
  return venuePaymentText(booking, shell.zone) || (isPaid ? paymentSourceText(booking) : messages.noPayment);
}

/** The label of the button that calls `recordPayment`. */
export const recordPaymentLabel = () => messages.recordPaymentButton;

/** Asks for confirmation, then records that the amount due was paid. The server refuses if the amount has changed.
 * @param {Shell} shell @param {Booking} booking */
export async function recordPayment(shell, { booking, reference, showing, places, due }) {
  if (!due) return;
  const [amount, name] = [money(due), reference ?? booking];
  const isConfirmed = await confirmDialog({
    title: messages.recordPaymentTitle(amount, name),
    subject: showingLabelOf(shell, showing),
    lines: [placeNames(places), messages.recordPaymentNote, messages.irreversible],
    no: messages.notYet,
    yes: messages.recordPayment,
  });
  if (isConfirmed)
    await shell.send(messages.paymentRecorded(amount, name), "PUT", `/bookings/${booking}/payment`, { amount: due });
}
