// @ts-check
// Recording that a refund was paid.

import { askForMethod } from "./payment-method.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime } from "../localization/localization.js";
import { queryString } from "../shell/opening-client.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/bookings.messages.js";

/** @import { Shell } from "../shell/shell.js" */

/** The id of the refund that a cancellation makes due. @param {string} booking @param {number} seatsLeft */
export const refundId = (booking, seatsLeft) => `${booking}.${seatsLeft}`;

/** @param {Shell} shell @param {string} refund @param {import("./payment-method.js").Method} [method] */
async function recordRefund(shell, refund, method) {
  const { opening, zone } = shell;
  const query = queryString({ reason: shell.reason.trim(), method });
  shell.tell("");
  const url = `/v1/openings/${opening}/refunds/${refund}/payment${query}`;
  const { status, document } = await shell.desk.commandWithStatus("PUT", url);
  shell.reason = "";
  shell.saw(opening, document.as_of);

  // The writer answers 201 only to the first till, however close the second one is.
  if (status === 201) shell.tell(messages.markedRefunded);
  else shell.tell(messages.alreadyRefunded(formatDateTime(document.paid_at, zone)), true);
  void shell.refresh();
}

/** Asks whether a refund was paid, and how if it comes out of the till. Then records it.
 * @param {Shell} shell @param {string} refund
 * @param {string} amount The formatted amount; empty if only the shop knows it
 * @param {{reference: string | null, showing: string, payment_place?: string}} owedFor */
export async function markRefunded(shell, refund, amount, { reference, showing, payment_place: place }) {
  const dialog = {
    title: messages.markRefundedTitle(amount),
    subject: [reference && `${reference} · `, ...showingSubject(shell, showing)],
    lines: [
      place === "venue" && messages.refundFromTill,
      place === "online" && messages.refundOnline,
      messages.markRefundedNote,
    ],
    no: messages.notYet,
  };

  if (place === "venue") {
    const method = await askForMethod(dialog, messages.refundedBy);
    if (method) await recordRefund(shell, refund, method);
  } else if (await confirmDialog({ ...dialog, yes: messages.markRefunded })) {
    await recordRefund(shell, refund);
  }
}

/** Follows the cancellation of seats that were paid for at the venue, while the guest is still at the counter.
 * @param {Shell} shell @param {{booking: string, reference: string | null, showing: string, seats: string[]}} remaining
 *   The booking after the cancellation
 * @param {string} amount Formatted */
export async function offerRefund(shell, { booking, reference, showing, seats }, amount) {
  const dialog = {
    title: messages.giveBackTitle(amount),
    subject: [reference && `${reference} · `, ...showingSubject(shell, showing)],
    lines: [messages.refundFromTill, messages.refundLater],
    no: messages.notYet,
  };

  const method = await askForMethod(dialog, messages.refundedBy);
  if (method) await recordRefund(shell, refundId(booking, seats.length), method);
}
