// @ts-check
// The end of an exchange: its result, or the offer to finish one that was interrupted.

import { findLink, oldSummary, replaceStep, stepParams, ticketSummary } from "./exchange-frame.js";
import { sellerOf } from "./exchange-sales.js";
import { finishExchange } from "./exchange-steps.js";
import { creditOf, recordedCredit } from "./settlement.js";
import { agreedText, balanceText, reversalText } from "./settlement-text.js";
import { forgetExchange, keepExchange, latestResultOf } from "./unfinished-exchanges.js";
import { isCheckedIn, paymentState, referenceOf } from "../bookings/booking-actions.js";
import { showTicket } from "../bookings/ticket-actions.js";
import { formatTotals, money } from "../localization/localization.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { latestExchange } from "../shell/saved-settings.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Located } from "./exchange-bookings.js"
 * @import { Refund, Sale } from "./exchange-sales.js"
 * @import { Content } from "../widgets/markup.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** @param {Shell} shell @param {Located} old @param {Pick<Exchange, "sale" | "settlement" | "method">} agreed
 * @returns {Exchange} */
export const newExchange = ({ me }, { client, booking }, agreed) => ({
  old: {
    opening: client.opening,
    booking: booking.booking,
    reference: referenceOf(booking),
    terms: paymentState(booking),
  },
  key: me.name,
  ...agreed,
});

/** Rebuilds an exchange that began on another device.
 * @param {Shell} shell @param {Located} old @param {Sale} sold @param {Refund | null} oldRefund
 * @returns {Promise<Exchange>} */
export async function exchangeOfSale(shell, old, sold, oldRefund) {
  const { client, booking, method, price } = sold;
  const [{ hold }, key] = await Promise.all([client.fresh(`/bookings/${booking.booking}`), sellerOf(sold)]);
  const sale = { opening: client.opening, showing: booking.showing, hold, booking: booking.booking };
  const settlement = { price, credit: recordedCredit(old, oldRefund) };
  return { ...newExchange(shell, old, { sale, settlement, method }), key };
}

let runningRecords = 0;
/** Whether this tab is sending an exchange's commands. */
export const isRecording = () => runningRecords > 0;

/** Runs the exchange's commands, and shows the step that follows from their result. If a request fails, the exchange
 * stays stored. @param {Shell} shell @param {Located} old @param {Exchange} exchange */
export async function record(shell, old, exchange, commands = finishExchange) {
  const { opening, showing } = exchange.sale;
  let isUndone = false;
  shell.tell("");
  keepExchange(exchange);
  runningRecords += 1;

  try {
    const outcome = await commands(shell, exchange);
    forgetExchange(exchange);
    latestExchange.keep({ exchange, outcome });
    if ("failure" in outcome) shell.tell(messages.failures[outcome.failure], true);
    isUndone = "failure" in outcome && outcome.failure === "exchanged-elsewhere";
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    shell.tell(errorMessage(error), true);
  } finally {
    runningRecords -= 1;
  }

  const isStillShown = shell.screen === "exchange" && shell.asked.get("booking") === old.booking.booking;
  if (isStillShown) replaceStep(shell, old, { opening, showing, undone: isUndone ? 1 : null });
}

/** @param {string} name @param {Content[]} content */
export const step = (name, ...content) => html("div", { "data-step": name }, ...content);

/** @param {Located} sale */
export async function newSummary({ client, booking }, title = messages.newBooking(referenceOf(booking))) {
  if (booking.state !== "booked") return html("p", {}, messages.newCancelled(referenceOf(booking)));

  if (!client.isLoaded) await client.refresh();
  return ticketSummary(title, client, booking);
}

/** @param {Shell} shell @param {Exchange} exchange */
export const otherKeyWarning = ({ me }, { key }) =>
  key && key !== me.name && html("p", { class: "alarm" }, messages.begunWithOtherKey(key));

/** Tells the till that came second that its exchange does not count. It does not show the other till's ticket, which
 * staff would take for their own. @param {Shell} shell @param {Located} old */
export function undoneStep(shell, old) {
  const exchange = latestResultOf(old.booking.booking)?.exchange;
  const href = shell.link("exchange", stepParams(old));

  return step(
    "undone",
    html("h2", {}, messages.undone(referenceOf(old.booking))),
    html("p", {}, messages.undoneNote),
    exchange && html("p", { class: "alarm" }, messages.toReverse, " ", html("b", {}, reversalText(exchange))),
    html("p", { class: "acts" }, html("a", { class: "button", href, "data-action": "show-other" }, messages.showOther)),
  );
}

/** Offers to finish an exchange that began on this device, with the method that was stated then.
 * @param {Shell} shell @param {Located} old @param {Exchange} exchange */
export async function interruptedStep(shell, old, exchange) {
  async function dismiss() {
    const dialog = { title: messages.dismissTitle, lines: [messages.dismissNote], danger: true };
    if (!(await confirmDialog({ ...dialog, no: messages.keepReminder, yes: messages.dismiss }))) return;

    forgetExchange(exchange);
    await shell.go("find", { opening: old.client.opening, q: referenceOf(old.booking) });
  }

  return step(
    "interrupted",
    html("h2", {}, messages.interrupted(exchange.old.reference)),
    html("p", {}, messages.interruptedNote),
    html("p", {}, messages.agreed, " ", html("b", {}, agreedText(exchange))),
    otherKeyWarning(shell, exchange),
    await oldSummary(old),
    html(
      "p",
      { class: "acts" },
      button(messages.finish, () => record(shell, old, exchange), { class: "main", name: "finish" }),
      button(messages.dismissButton, dismiss, { name: "dismiss" }),
    ),
  );
}

/** Offers to finish an exchange that began on another device, with the method of its sale.
 * @param {Shell} shell @param {Located} old @param {Sale} replacement @param {Refund | null} oldRefund */
async function foundUnfinishedStep(shell, old, replacement, oldRefund) {
  const exchange = await exchangeOfSale(shell, old, replacement, oldRefund);

  return step(
    "interrupted",
    html("h2", {}, messages.interrupted(referenceOf(old.booking))),
    html("p", {}, messages.begunElsewhere),
    html("p", {}, messages.agreed, " ", html("b", {}, agreedText(exchange))),
    otherKeyWarning(shell, exchange),
    await newSummary(replacement),
    old.booking.state === "booked" && (await oldSummary(old)),
    html(
      "p",
      { class: "acts" },
      button(messages.finish, () => record(shell, old, exchange), { class: "main", name: "finish" }),
    ),
  );
}

/** @param {Shell} shell @param {Located} old @param {Sale} replacement */
const usedMeanwhileStep = async (shell, old, replacement) =>
  step(
    "refused",
    html("h2", {}, messages.usedMeanwhile(referenceOf(old.booking))),
    html("p", { class: "alarm" }, messages.usedMeanwhileNote),
    html(
      "p",
      {},
      messages.onlyReverse,
      " ",
      html(
        "b",
        {},
        reversalText({
          method: replacement.method,
          settlement: { price: replacement.price, credit: creditOf(old.booking) },
        }),
      ),
    ),
    await newSummary(replacement),
    html("p", { class: "acts" }, findLink(shell, replacement, messages.showNewBooking)),
  );

/** What was recorded, and what remains to be put right.
 * @param {Located} old @param {Sale} replacement @param {Refund | null} oldRefund */
function moneyNotes(old, { booking, price, method }, oldRefund) {
  const recorded = (/** @type {string} */ text) => html("p", {}, messages.recorded, " ", html("b", {}, text));
  const latest = latestResultOf(old.booking.booking);
  if (latest?.exchange.sale.booking !== booking.booking || !("correction" in latest.outcome))
    return recorded(agreedText({ settlement: { price, credit: recordedCredit(old, oldRefund) }, method }));

  const { correction, refundedElsewhere } = latest.outcome;
  if (refundedElsewhere) {
    return [
      html("p", {}, messages.agreed, " ", html("b", {}, agreedText(latest.exchange))),
      html("p", { class: "alarm" }, messages.refundedElsewhere(money(refundedElsewhere))),
    ];
  }
  return [
    recorded(agreedText(latest.exchange)),
    correction.length > 0 && html("p", { class: "alarm" }, messages.correction(balanceText(correction))),
  ];
}

/** The step of a booking for which new seats have been sold.
 * @param {Shell} shell @param {Located} old @param {Sale} replacement In the selected opening
 * @param {Refund | null} oldRefund */
export async function replacedStep(shell, old, replacement, oldRefund) {
  const { booking } = old;
  const isValid = booking.state === "booked";
  const isDue = oldRefund?.state === "due";
  if (isValid && isCheckedIn(booking)) return usedMeanwhileStep(shell, old, replacement);
  if (isValid || (isDue && oldRefund.payment_place === "venue"))
    return foundUnfinishedStep(shell, old, replacement, oldRefund);

  return step(
    "done",
    html("h2", {}, messages.done(referenceOf(booking), referenceOf(replacement.booking))),
    moneyNotes(old, replacement, oldRefund),
    isDue && html("p", { class: "online" }, messages.shopRefunds(formatTotals([oldRefund.amount]))),
    await newSummary(replacement),
    html(
      "p",
      { class: "acts" },
      replacement.booking.state === "booked" &&
        button(messages.printTicket, () => showTicket(shell, replacement.booking), { class: "main", name: "ticket" }),
      findLink(shell, replacement, messages.showNewBooking),
    ),
  );
}
