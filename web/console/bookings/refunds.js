// @ts-check
// Paying a refund at the venue. It is recorded before the money is handed over, because only the server knows whether
// somebody else has just paid it.

import { askForMethod, methodLabel, withMethod } from "./payment-method.js";
import { refundId } from "./refund-id.js";
import { howPaid } from "../exchange/exchange-link.js";
import { button, html } from "../widgets/markup.js";
import { formatDateTime, formatTotals } from "../localization/localization.js";
import { problemKind } from "../localization/problems.js";
import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { sendUntilAnswered } from "../shell/late-outcome.js";
import { queryString } from "../shell/opening-client.js";
import { showingSubject } from "../showings/showing-label.js";
import { messages } from "./messages/bookings.messages.js";

/**
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @import { Attributes } from "../widgets/markup.js"
 * @import { DialogOptions } from "../widgets/dialogs.js"
 * @typedef {{refund: string, amount: string, reference?: string | null, showing: string, isTakeOver?: boolean}} Payout
 *   `amount` is formatted, and empty if only the shop knows it.
 */

/** Asks for the method, records the refund, and says whether to hand the money over.
 * @param {Shell} shell @param {Payout} payout @param {Pick<DialogOptions, "title" | "lines">} dialog */
async function payFromTill(shell, { refund, amount, reference, showing, isTakeOver }, { title, lines = [] }) {
  const { opening, zone } = shell;
  const subject = [reference && `${reference} · `, ...showingSubject(shell, showing)];
  const dialog = { title, subject, lines: [...lines, messages.recordFirst], no: messages.notYet };
  const method = await askForMethod(dialog, messages.refundedBy);
  if (!method) return;

  const query = queryString({ reason: shell.reason.trim(), method, take_over: isTakeOver || null });
  const payout = withMethod(amount || messages.thePayment, method);
  try {
    const url = `/v1/openings/${opening}/refunds/${refund}/payment${query}`;
    const response = await sendUntilAnswered(shell, messages.refundUnconfirmed(payout), url);
    if (!response) return;

    const { status, document, isRetry } = response;
    shell.reason = "";
    shell.saw(opening, document.as_of);

    // A first attempt gets 200 only if this key has recorded the refund before, perhaps on another device.
    if (status === 201 || isRetry) shell.tell(messages.markedRefunded(payout, reference));
    else shell.tell(messages.alreadyRefunded(formatDateTime(document.paid_at, zone)), true);
  } catch (error) {
    if (!(error instanceof ApiError && problemKind(error.document) === "already-repaid")) throw error;

    const describe = error.document.by_staff ? messages.refundedByOtherTill : messages.refundedByShop;
    shell.tell(describe(formatDateTime(error.document.paid_at, zone)), true);
  } finally {
    void shell.refresh();
  }
}

/** @param {Shell} shell @param {Schemas["ListedRefund"]} row */
async function paymentOf(shell, row) {
  if (row.payment_method || row.reason !== "cancelled") return methodLabel(row.payment_method);

  // A refund has no method if a part of the payment is an exchange's credit.
  const booking = await shell.selected.fresh(`/bookings/${row.booking}`).catch(ignoreApiError);
  return booking && howPaid(shell, booking);
}

/** @param {Shell} shell @param {Schemas["ListedRefund"]} row */
async function payListedRefund(shell, row) {
  const amount = formatTotals([row.amount]);

  if (row.payment_place === "venue") {
    const paidBy = await paymentOf(shell, row);
    const lines = [messages.refundFromTill, paidBy && messages.wasPaidBy(paidBy)];
    return payFromTill(shell, { ...row, amount }, { title: messages.refundTitle(amount), lines });
  }

  const lines = row.failed
    ? [messages.refundFailedNote]
    : [html("b", { class: "alarm" }, messages.refundOnline), messages.takeOverNote];
  return payFromTill(shell, { ...row, amount, isTakeOver: true }, { title: messages.takeOverTitle(amount), lines });
}

/** The button of a due refund. An online payment is the shop's to repay, so staff can only take that over.
 * @param {Shell} shell @param {Schemas["ListedRefund"]} row
 * @param {string} text @param {Attributes} attributes Both for a payment at the venue */
export function refundButton(shell, row, text, attributes) {
  const pay = () => payListedRefund(shell, row);
  if (row.payment_place === "venue") return button(text, pay, attributes);

  const label = row.failed ? messages.repayFailed : messages.takeOver;
  return button(label(formatTotals([row.amount])), pay, { ...attributes, name: "take-over" });
}

/** Follows the cancellation of seats that were paid for at the venue, while the guest is still at the counter.
 * @param {Shell} shell @param {Schemas["BookingDocument"]} remaining The booking after the cancellation
 * @param {string} amount Formatted @param {string} paidBy The payment's method, if it is known */
export function offerRefund(shell, { booking, reference, showing, seats }, amount, paidBy) {
  const payout = { refund: refundId(booking, seats.length), amount, reference, showing };
  const lines = [messages.refundFromTill, paidBy && messages.wasPaidBy(paidBy), messages.refundLater];
  return payFromTill(shell, payout, { title: messages.giveBackTitle(amount), lines });
}
