// @ts-check
// The end of an exchange: its result, or the offer to finish one that was interrupted.

import { readRefund } from "./exchange-bookings.js";
import { balanceText, findLink, methodButtons, oldSummary, replaceStep, ticketSummary } from "./exchange-frame.js";
import { finishExchange } from "./exchange-steps.js";
import { balanceOf, creditOf, pricesOf } from "./settlement.js";
import { forgetExchange } from "./unfinished-exchanges.js";
import { isCheckedIn, paymentState, referenceOf } from "../bookings/booking-actions.js";
import { methodLabels } from "../bookings/payment-method.js";
import { showTicket } from "../bookings/ticket-actions.js";
import { formatTotals, money } from "../localization/localization.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Exchange } from "./unfinished-exchanges.js"
 * @import { Located } from "./exchange-bookings.js"
 * @import { Outcome } from "./exchange-steps.js"
 * @import { Content } from "../widgets/markup.js"
 * @import { Shell } from "../shell/shell.js"
 */

/** The exchange that this page recorded last. The server does not know what the guest was asked to pay.
 * @type {{exchange: Exchange, outcome: Outcome} | null} */
let latest = null;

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

/** "Collect ₩2,000 (Cash)". @param {Exchange} exchange */
function agreedText({ settlement, method }) {
  const balance = balanceOf(settlement);
  return balanceText(balance) + (balance.length > 0 ? ` (${methodLabels()[method]})` : "");
}

/** Runs the exchange's commands, and shows the step that follows from their result.
 * @param {Shell} shell @param {Located} old @param {Exchange} exchange */
export async function record(shell, old, exchange) {
  const { opening, showing } = exchange.sale;
  shell.tell("");

  try {
    const outcome = await finishExchange(shell, exchange);
    latest = { exchange, outcome };
    if ("failure" in outcome) shell.tell(messages.failures[outcome.failure], true);
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    shell.tell(errorMessage(error), true);
  }

  const isStillShown = shell.screen === "exchange" && shell.asked.get("booking") === old.booking.booking;
  if (isStillShown) replaceStep(shell, old, { opening, showing });
}

/** @param {string} name @param {Content[]} content */
const step = (name, ...content) => html("div", { "data-step": name }, ...content);

/** @param {Located} replacement */
const newSummary = ({ client, booking }) => ticketSummary(messages.newBooking(referenceOf(booking)), client, booking);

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
    exchange.key !== shell.me.name && html("p", { class: "alarm" }, messages.begunWithOtherKey(exchange.key)),
    await oldSummary(old),
    html(
      "p",
      { class: "acts" },
      button(messages.finish, () => record(shell, old, exchange), { class: "main", name: "finish" }),
      button(messages.dismissButton, dismiss, { name: "dismiss" }),
    ),
  );
}

/** Offers to finish an exchange that began on another device. Only that one knows the method.
 * @param {Shell} shell @param {Located} old @param {Located} replacement @param {Exchange["settlement"]["credit"]} credit */
async function foundUnfinishedStep(shell, old, replacement, credit) {
  const { client, booking } = replacement;
  const { hold } = await client.fresh(`/bookings/${booking.booking}`);
  const sale = { opening: client.opening, showing: booking.showing, hold, booking: booking.booking };
  const settlement = { price: pricesOf(booking.places), credit };

  return step(
    "interrupted",
    html("h2", {}, messages.interrupted(referenceOf(old.booking))),
    html("p", {}, messages.begunElsewhere),
    html("p", {}, messages.agreed, " ", html("b", {}, balanceText(balanceOf(settlement)))),
    await newSummary(replacement),
    await oldSummary(old),
    methodButtons(settlement, (method) => record(shell, old, newExchange(shell, old, { sale, settlement, method }))),
  );
}

/** @param {Shell} shell @param {Located} old @param {Located} replacement */
const usedMeanwhileStep = async (shell, old, replacement) =>
  step(
    "refused",
    html("h2", {}, messages.usedMeanwhile(referenceOf(old.booking))),
    html("p", { class: "alarm" }, messages.usedMeanwhileNote),
    await newSummary(replacement),
    html("p", { class: "acts" }, findLink(shell, replacement, messages.showNewBooking)),
  );

/** What was recorded, and what remains to be put right.
 * @param {Located} old @param {Exchange["settlement"]} settlement As the server has it */
function moneyNotes({ booking }, settlement) {
  const recorded = (/** @type {string} */ text) => html("p", {}, messages.recorded, " ", html("b", {}, text));
  if (latest?.exchange.old.booking !== booking.booking || !("correction" in latest.outcome))
    return recorded(balanceText(balanceOf(settlement)));

  const { correction, refundedElsewhere } = latest.outcome;
  return [
    recorded(agreedText(latest.exchange)),
    correction.length > 0 && html("p", { class: "alarm" }, messages.correction(balanceText(correction))),
    refundedElsewhere && html("p", { class: "alarm" }, messages.refundedElsewhere(money(refundedElsewhere))),
  ];
}

/** The step of a booking for which new seats have been sold.
 * @param {Shell} shell @param {Located} old @param {Located} replacement In the selected opening */
export async function replacedStep(shell, old, replacement) {
  const { client, booking } = old;
  if (booking.state === "booked") {
    if (isCheckedIn(booking)) return usedMeanwhileStep(shell, old, replacement);
    return foundUnfinishedStep(shell, old, replacement, creditOf(booking));
  }

  const refund = await readRefund(client, booking.booking);
  const isDue = refund?.state === "due";
  const isAtVenue = refund?.payment_place === "venue";
  const credit = isAtVenue ? pricesOf([{ price: refund.amount }]) : [];
  if (isDue && isAtVenue) return foundUnfinishedStep(shell, old, replacement, credit);

  return step(
    "done",
    html("h2", {}, messages.done(referenceOf(booking), referenceOf(replacement.booking))),
    moneyNotes(old, { price: pricesOf(replacement.booking.places), credit }),
    isDue && html("p", { class: "online" }, messages.shopRefunds(formatTotals([refund.amount]))),
    await newSummary(replacement),
    html(
      "p",
      { class: "acts" },
      button(messages.printTicket, () => showTicket(shell, replacement.booking), { class: "main", name: "ticket" }),
      findLink(shell, replacement, messages.showNewBooking),
    ),
  );
}
