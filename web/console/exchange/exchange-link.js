// @ts-check
// The links from a booking to its exchange, and to the other booking of a finished one.

import { ignoreApiError } from "../shell/api-client.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @typedef {Schemas["ExchangeLink"] & {reference?: string | null}} OtherBooking
 *   It has a `reference` only if the key may read that booking.
 * @typedef {{exchanged_from?: OtherBooking | null, exchanged_for?: OtherBooking | null}} Exchanged
 */

/** @param {Shell} shell @param {{booking: string}} booking */
export const exchangeLink = (shell, { booking }) =>
  html(
    "a",
    { class: "button", href: shell.link("exchange", { from: shell.opening, booking }), "data-action": "exchange" },
    messages.exchangeButton,
  );

/** Returns a function that adds the references to a booking's links. It reads each one once, because screens poll.
 * @param {Shell} shell */
export function exchangeAnnotator(shell) {
  /** @type {Map<string, string | null>} */
  const references = new Map();

  /** @param {OtherBooking | null} [link] */
  async function withReference(link) {
    if (!link || !shell.covers(link.opening)) return link;

    if (!references.has(link.booking)) {
      const other = await shell.list.client(link.opening).fresh(`/bookings/${link.booking}`).catch(ignoreApiError);
      if (other) references.set(link.booking, other.reference);
    }
    return { ...link, reference: references.get(link.booking) };
  }

  /** @template {Exchanged} Row @param {Row} booking @returns {Promise<Row & Exchanged>} */
  return async (booking) => ({
    ...booking,
    exchanged_from: await withReference(booking.exchanged_from),
    exchanged_for: await withReference(booking.exchanged_for),
  });
}

/** The other booking's reference, or else its opening. @param {OtherBooking} link */
export const otherBookingName = ({ reference, opening }) => reference ?? messages.bookingIn(opening);

/** @param {Shell} shell @param {OtherBooking} link @param {(name: string) => string} describe */
function otherBookingLink(shell, link, describe) {
  const text = describe(otherBookingName(link));
  const href = shell.link("find", { opening: link.opening, q: link.reference });
  return html(link.reference ? "a" : "span", { href: link.reference && href, "data-exchanged": link.booking }, text);
}

/** @param {Shell} shell @param {Exchanged} booking */
export const exchangedForLink = (shell, { exchanged_for: link }) =>
  link && otherBookingLink(shell, link, messages.exchangedFor);

/** @param {Shell} shell @param {Exchanged} booking */
export const exchangedFromLink = (shell, { exchanged_from: link }) =>
  link && otherBookingLink(shell, link, messages.exchangedFrom);
