// @ts-check
// Recording that a refund was paid.

import { askForMethod } from "./payment-method.js";
import { refundId } from "./refund-id.js";
import { findExchangeOf } from "../exchange/exchange-refunds.js";
import { html } from "../widgets/markup.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { formatDateTime, formatTotals } from "../localization/localization.js";
import { queryString } from "../shell/opening-client.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages as exchangeMessages } from "../exchange/messages/exchange.messages.js";
import { messages } from "./messages/bookings.messages.js";

/**
 * @import { Shell } from "../shell/shell.js"
 * @import { VenueRefund } from "../exchange/exchange-refunds.js"
 * @import { DialogOptions } from "../widgets/dialogs.js"
 */

/** @param {Shell} shell @param {string} refund @param {import("./payment-method.js").Method} [method] */
export async function recordRefund(shell, refund, method, opening = shell.opening) {
  const { zone } = shell;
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

/** Asks how a refund came out of the till, and records it. One that belongs to an exchange leads to that instead.
 * @param {Shell} shell @param {VenueRefund} refund @param {DialogOptions} dialog */
async function payFromTill(shell, refund, dialog) {
  const { opening } = shell;
  const { exchange, isComplete } = await findExchangeOf(shell, refund);
  if (shell.opening !== opening) return;

  if (exchange) {
    const title = exchangeMessages.refundOfExchangeTitle;
    const lines = [exchangeMessages.refundOfExchange];
    if (await confirmDialog({ ...dialog, title, lines, yes: exchangeMessages.finishButton }))
      await shell.go("exchange", exchange);
    return;
  }

  const warning = !isComplete && html("b", { class: "alarm" }, exchangeMessages.exchangeUnchecked);
  const method = await askForMethod({ ...dialog, lines: [warning, ...(dialog.lines ?? [])] }, messages.refundedBy);
  if (method) await recordRefund(shell, refund.refund, method);
}

/** Asks whether a refund was paid, and how if it comes out of the till. Then records it.
 * @param {Shell} shell @param {import("../shell/shell.js").Schemas["ListedRefund"]} row */
export async function markRefunded(shell, row) {
  const { refund, reference, showing, payment_place: place } = row;
  const dialog = {
    title: messages.markRefundedTitle(formatTotals([row.amount])),
    subject: [reference && `${reference} · `, ...showingSubject(shell, showing)],
    lines: [
      place === "venue" && messages.refundFromTill,
      place === "online" && messages.refundOnline,
      messages.markRefundedNote,
    ],
    no: messages.notYet,
  };

  if (place === "venue") {
    await payFromTill(shell, row, dialog);
  } else if (await confirmDialog({ ...dialog, yes: messages.markRefunded })) {
    await recordRefund(shell, refund);
  }
}

/** Follows the cancellation of seats that were paid for at the venue, while the guest is still at the counter.
 * @param {Shell} shell @param {import("../shell/shell.js").Schemas["BookingDocument"]} remaining The booking after the cancellation
 * @param {string} amount Formatted */
export async function offerRefund(shell, remaining, amount) {
  const { booking, reference, showing, seats } = remaining;
  const dialog = {
    title: messages.giveBackTitle(amount),
    subject: [reference && `${reference} · `, ...showingSubject(shell, showing)],
    lines: [messages.refundFromTill, messages.refundLater],
    no: messages.notYet,
  };

  await payFromTill(shell, { ...remaining, refund: refundId(booking, seats.length) }, dialog);
}
