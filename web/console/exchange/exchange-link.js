// @ts-check
// The links from a booking to its exchange, and to the other booking of a finished one, with how its credit was paid.

import { methodLabel, withMethod } from "../bookings/payment-method.js";
import { money } from "../localization/localization.js";
import { ignoreApiError } from "../shell/api-client.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Booking } from "../bookings/booking-actions.js"
 * @import { Price } from "../localization/localization.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @typedef {{amount?: Price, method?: string | null}} Payment A negative amount was given back.
 * @typedef {Schemas["ExchangeLink"] & {reference?: string | null, payments?: Payment[]}} OtherBooking
 *   It has a `reference` only if the key may read that booking. `payments` led to the credit.
 * @typedef {{exchanged_from?: OtherBooking | null, exchanged_for?: OtherBooking | null}} Exchanged
 */

/** @param {Shell} shell @param {{booking: string}} booking */
export const exchangeLink = (shell, { booking }) =>
  html(
    "a",
    { class: "button", href: shell.link("exchange", { from: shell.opening, booking }), "data-action": "exchange" },
    messages.exchangeButton,
  );

/** Returns a function that reads a link's booking, if the key may. It reads each one once, because screens poll.
 * @param {Shell} shell */
function otherBookingReader(shell) {
  /** @type {Map<string, Booking>} */
  const known = new Map();

  /** @param {Schemas["ExchangeLink"]} link */
  return async ({ opening, booking }) => {
    if (!known.has(booking) && shell.covers(opening)) {
      const other = await shell.list.client(opening).fresh(`/bookings/${booking}`).catch(ignoreApiError);
      if (other) known.set(booking, other);
    }
    return known.get(booking);
  };
}

/** Follows a chain of exchanges back to the first payment, and lists the money that changed hands since, oldest first.
 * @param {ReturnType<typeof otherBookingReader>} read @param {Partial<Booking>} booking
 * @param {Payment["amount"]} [price] What it cost, for a booking that was bought without a credit
 * @returns {Promise<Payment[]>} */
async function paymentsFor(read, { method, exchanged_from: link }, price) {
  if (!link?.credit) return [{ amount: price, method }];

  const earlier = await paymentsFor(read, (await read(link)) ?? {}, link.credit);
  return link.difference?.amount ? [...earlier, { amount: link.difference, method }] : earlier;
}

/** "₩27,000 (Card), then ₩5,000 given back (Cash)". @param {Payment[]} payments */
const paymentsText = (payments) =>
  payments
    .map(({ amount, method }) => {
      if (!amount) return methodLabel(method);

      const text = money({ ...amount, amount: Math.abs(amount.amount) });
      return withMethod(amount.amount < 0 ? messages.givenBack(text) : text, method);
    })
    .reduce((earlier, later) => messages.oneThenOther(earlier, later));

/** How a booking was paid at the venue, including an exchange's credit. Empty if that is not known.
 * @param {Shell} shell @param {Booking} booking */
export const howPaid = async (shell, booking) => paymentsText(await paymentsFor(otherBookingReader(shell), booking));

/** Returns a function that adds to a booking's links what only the other bookings say. @param {Shell} shell */
export function exchangeAnnotator(shell) {
  const read = otherBookingReader(shell);

  /** @param {OtherBooking | null} [link] */
  const withReference = async (link) => link && { ...link, reference: (await read(link))?.reference };

  /** @param {OtherBooking | null} [link] */
  const withPayments = async (link) =>
    link?.credit ? { ...link, payments: await paymentsFor(read, (await read(link)) ?? {}, link.credit) } : link;

  /** @template {Exchanged} Row @param {Row} booking @returns {Promise<Row & Exchanged>} */
  return async (booking) => ({
    ...booking,
    exchanged_from: await withPayments(await withReference(booking.exchanged_from)),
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

/** @param {OtherBooking} link */
function creditText({ credit, payments }) {
  if (!credit || !payments) return "";

  const paid = paymentsText(payments);
  return ` · ${payments.length > 1 ? messages.creditFrom(money(credit), paid) : messages.credit(paid)}`;
}

/** @param {Shell} shell @param {Exchanged} booking */
export const exchangedFromLink = (shell, { exchanged_from: link }) =>
  link &&
  html("span", { class: "exchanged-from" }, otherBookingLink(shell, link, messages.exchangedFrom), creditText(link));
