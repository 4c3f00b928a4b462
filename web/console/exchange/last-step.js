// @ts-check
// The end of an exchange: it is done, it is unfinished, or another till's counts instead.

import { nullIfNotFound, readRefund } from "./exchange-bookings.js";
import { findLink, oldSummary, stepParams, ticketSummary } from "./exchange-frame.js";
import { otherBookingName } from "./exchange-link.js";
import { askedSettlement, reversalText, settlementText } from "./settlement.js";
import { unfinishedExchangePanel } from "./unfinished-exchange.js";
import { referenceOf } from "../bookings/booking-actions.js";
import { showTicket } from "../bookings/ticket-actions.js";
import { formatTotals } from "../localization/localization.js";
import { button, html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Content } from "../widgets/markup.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 */

/** @param {string} name @param {Content[]} content */
const step = (name, ...content) => html("div", { "data-step": name }, ...content);

/** Tells the till that came second that its exchange does not count. It does not show the other till's ticket, which
 * staff would take for their own. @param {Shell} shell @param {Located} old */
export function undoneStep(shell, old) {
  const settlement = askedSettlement(shell);
  const href = shell.link("exchange", stepParams(old));

  return step(
    "undone",
    html("h2", {}, messages.otherTillWon(referenceOf(old.booking))),
    html("p", {}, messages.otherTillNote),
    html("p", { class: "alarm" }, html("b", {}, settlement ? reversalText(settlement) : messages.reverseAnyMoney)),
    html("p", { class: "acts" }, html("a", { class: "button", href, "data-action": "show-other" }, messages.showOther)),
  );
}

/** @param {Shell} shell @param {Located} old */
export const interruptedStep = async (shell, old) =>
  step(
    "interrupted",
    html("h2", {}, messages.interrupted(referenceOf(old.booking))),
    unfinishedExchangePanel(shell, old.booking, old.client),
    await oldSummary(old),
  );

/** @param {Shell} shell @param {Located["booking"]} booking In the selected opening
 * @param {boolean} offersTicket */
async function newTicket(shell, booking, offersTicket) {
  const located = { client: shell.selected, booking };
  const reference = referenceOf(booking);
  const isValid = booking.state === "booked";

  return [
    isValid
      ? await ticketSummary(messages.newBooking(reference), shell.selected, booking)
      : html("p", {}, messages.newEnded(reference)),
    html(
      "p",
      { class: "acts" },
      isValid &&
        offersTicket &&
        button(messages.printTicket, () => showTicket(shell, booking), { class: "main", name: "ticket" }),
      findLink(shell, located, messages.showNewBooking),
    ),
  ];
}

/** Only the till that sent the exchange, and so has its id in the URL, is told what to settle.
 * @param {Shell} shell @param {Located} old @param {Schemas["ExchangeLink"]} link
 *   In the selected opening, if the key covers it */
export async function doneStep(shell, old, link) {
  const [booking, refund] = await Promise.all([
    shell.covers(link.opening) ? shell.fresh(`/bookings/${link.booking}`).catch(nullIfNotFound) : null,
    readRefund(old.client, old.booking.booking),
  ]);
  const newName = otherBookingName({ ...link, reference: booking?.reference });
  const isSender = shell.asked.get("new") === link.booking;

  if (!isSender && !shell.asked.has("finished"))
    return step(
      "already",
      html("h2", {}, messages.alreadyExchanged(referenceOf(old.booking), newName)),
      html("p", { class: "alarm" }, html("b", {}, messages.settleNothing)),
      booking && (await newTicket(shell, booking, false)),
    );

  const settled = settlementText({ difference: link.difference, method: booking?.method });
  return step(
    "done",
    html("h2", {}, messages.done(referenceOf(old.booking), newName)),
    isSender || !link.difference?.amount
      ? html("p", {}, messages.recorded, " ", html("b", {}, settled))
      : html("p", {}, messages.settledAtStart(settled)),
    refund?.state === "due" && html("p", { class: "online" }, messages.shopRefunds(formatTotals([refund.amount]))),
    booking && (await newTicket(shell, booking, true)),
  );
}
