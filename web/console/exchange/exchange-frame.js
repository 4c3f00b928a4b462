// @ts-check
// What all steps of an exchange share: their URLs, and how they present the bookings and the money.

import { referenceOf } from "../bookings/booking-actions.js";
import { isPaidOnline } from "../bookings/venue-payment.js";
import { formatTotals, placeNames } from "../localization/localization.js";
import { typeCounts } from "../prices/fares.js";
import { showingLabel } from "../showings/showing-label.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { QueryParams, Shell } from "../shell/shell.js"
 */

/** The URL parameters of a step. They hold all that staff have chosen, so that a reload keeps it.
 * @param {Located} old @param {QueryParams} [step] */
export const stepParams = ({ client, booking }, step) => ({ from: client.opening, booking: booking.booking, ...step });

/** Shows another step in place of this one, so that the browser's Back does not return to it.
 * @param {Shell} shell @param {Located} old @param {QueryParams} [step] */
export function replaceStep(shell, old, step) {
  history.replaceState(null, "", shell.link("exchange", stepParams(old, step)));
  void shell.mount();
}

/** @param {Shell} shell @param {Located} located @param {string} text */
export const findLink = (shell, { client, booking }, text) =>
  html("a", { class: "button", href: shell.link("find", { opening: client.opening, q: referenceOf(booking) }) }, text);

/** Describes a booking or a hold.
 * @param {string} title @param {OpeningClient} client
 * @param {Parameters<OpeningClient["ticketTypes"]>[0]} tickets */
export async function ticketSummary(title, client, tickets) {
  const { showing: id, places } = tickets;
  const showing = client.showings.find((candidate) => candidate.showing === id);
  const types = typeCounts(await client.ticketTypes(tickets), places);
  const details = [placeNames(places), types, formatTotals(places.map(({ price }) => price))].filter(Boolean);

  return html(
    "div",
    { class: "tickets" },
    html("h3", {}, title),
    html("p", {}, showing ? showingLabel(showing) : id),
    details.length > 0 && html("p", {}, details.join(" · ")),
  );
}

/** @param {Located} old */
export const oldSummary = ({ client, booking }) =>
  ticketSummary(messages.oldBooking(referenceOf(booking)), client, booking);

/** Says that an online payment is not carried over. @param {Located} old */
export const onlineNotice = ({ booking }) =>
  isPaidOnline(booking) && html("p", { class: "online" }, messages.shopRefunds(formatTotals([booking.amount])));
