// @ts-check
// Paying at the venue: a booking's payment status, and the dialog that records the payment.

import { askForMethod, methodLabel } from "./payment-method.js";
import { sendUntilAnswered } from "../shell/late-outcome.js";
import { queryString } from "../shell/opening-client.js";
import { money, placeNames, formatShortTime } from "../localization/localization.js";
import { showingSubject } from "../showings/showing-label.js";
import { STAFF_TICKET, takingsPart } from "./takings.js";
import { showingEnd } from "../../shared/venue-calendar.js";
import { messages } from "./messages/bookings.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./booking-actions.js").Booking} Booking
 */

/** @param {Shell} shell @param {string} id */
function hasEnded(shell, id) {
  const showing = shell.showings.find((candidate) => candidate.showing === id);
  return showing !== undefined && showingEnd(showing, shell.status.rules) <= shell.now();
}

/** Returns the amount due at the venue, or the time when it was paid. Empty if the booking is not paid at the venue.
 * @param {Booking} booking @param {string | undefined} zone */
export function venuePaymentText({ due, paid_at: paidAt }, zone) {
  if (due) return messages.amountDue(money(due));
  return paidAt ? messages.paidAtVenue(formatShortTime(paidAt, zone)) : "";
}

/** The placeholder that the visitors' pages send as a payment reference. It means nothing to staff. */
const NO_PAYMENT_PATTERN = /^none(-[\da-f-]{36})?$/;
/** The built-in API key's name. A box office sale without a note has its key's name as the payment reference. */
const OPERATOR_KEY_NAME = "operator";

/** Whether cancelling a booking leaves a refund to the shop or a sales channel. @param {Booking} booking */
export const isPaidOnline = (booking) =>
  takingsPart(booking, false) === "paid_online" &&
  !NO_PAYMENT_PATTERN.test(booking.payment_reference) &&
  booking.amount?.amount !== 0;

/** Names the box office or the venue, with the payment reference if it says anything.
 * @param {{payment_reference: string, ticket: string}} row */
export function venueSourceText({ payment_reference: payment, ticket }) {
  const source = ticket === STAFF_TICKET ? messages.atBoxOffice : messages.atVenue;
  return payment === OPERATOR_KEY_NAME || NO_PAYMENT_PATTERN.test(payment) ? source : `${source} (${payment})`;
}

/** How staff took a booking's money. After an exchange with a credit, that is only the difference.
 * @param {Booking} booking */
export function methodText({ method, exchanged_from: exchange }) {
  const label = methodLabel(method);
  return label && exchange?.credit ? messages.differenceBy(label) : label;
}

/** Describes the payment of any booking. @param {Booking} booking @param {Shell} shell */
export function paymentText(booking, shell) {
  const { due, payment_reference: payment } = booking;
  const part = takingsPart(booking, Boolean(due) && hasEnded(shell, booking.showing));
  if (due && part === "never_collected") return messages.neverCollected(money(due));
  if (part === "paid_online") return NO_PAYMENT_PATTERN.test(payment) ? messages.noPayment : payment;

  const source = venuePaymentText(booking, shell.zone) || venueSourceText(booking);
  return [source, methodText(booking)].filter(Boolean).join(" · ");
}

/** The label of the button that calls `recordPayment`. */
export const recordPaymentLabel = () => messages.recordPaymentButton;

/** Asks how the amount due was paid, and records that. The server refuses if the amount has changed.
 * @param {Shell} shell @param {Booking} booking */
export async function recordPayment(shell, { booking, reference, showing, places, due }) {
  if (!due) return;
  const [amount, name] = [money(due), reference ?? booking];
  const dialog = {
    title: messages.recordPaymentTitle(amount, name),
    subject: showingSubject(shell, showing),
    lines: [placeNames(places), messages.recordPaymentNote, messages.irreversible],
    no: messages.notYet,
  };
  const method = await askForMethod(dialog, messages.paidBy);
  if (!method) return;

  const { opening } = shell;
  const query = queryString({ reason: shell.reason.trim(), method });
  try {
    const url = `/v1/openings/${opening}/bookings/${booking}/payment${query}`;
    const response = await sendUntilAnswered(shell, messages.paymentUnconfirmed(amount, name), url, { amount: due });
    if (!response) return;

    shell.reason = "";
    shell.saw(opening, response.document.as_of);
    shell.tell(messages.paymentRecorded(amount, name));
  } finally {
    void shell.refresh();
  }
}
