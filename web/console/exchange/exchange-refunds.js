// @ts-check
// Recognises a due refund that belongs to an unfinished exchange. The guest has had that money as a credit, so a till
// that paid it out would pay twice.

import { competingSales, creditedSale, findSales } from "./exchange-sales.js";
import { findUncreditedExchange, openingOf } from "./uncredited-sales.js";
import { refundId } from "../bookings/refund-id.js";
import { replacedBookingOf } from "../bookings/venue-payment.js";
import { ignoreApiError } from "../shell/api-client.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/exchange.messages.js";

/**
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @typedef {{refund: string, booking: string, payment_reference: string, due_at?: string | null}} VenueRefund
 * @typedef {{from: string, booking: string}} ExchangeParams The old booking's opening and id
 */

/** Whether a listed refund could belong to an exchange at all. @param {Schemas["ListedRefund"]} refund */
export const isDueAtVenue = ({ state, payment_place: place }) => state === "due" && place === "venue";

/** Finds the exchange of a due refund in the selected opening. The refund is the old booking's, or that of a new
 * booking which does not replace it. `isComplete` is false if the other openings could not be searched.
 * @param {Shell} shell @param {VenueRefund} refund
 * @returns {Promise<{exchange?: ExchangeParams, isComplete: boolean}>} */
export async function findExchangeOf(shell, { refund, booking, payment_reference: payment, due_at: dueAt = null }) {
  const { opening } = shell;
  const uncredited = await findUncreditedExchange(shell, { booking, payment_reference: payment });
  if (uncredited) return { exchange: uncredited.params, isComplete: true };
  if (refund !== refundId(booking, 0)) return { isComplete: true };

  const { sales, isComplete } = await findSales(shell, booking);
  if (creditedSale(sales, { due_at: dueAt })) return { exchange: { from: opening, booking }, isComplete };

  const old = replacedBookingOf(payment);
  const competing = old ? competingSales((await findSales(shell, old)).sales) : [];
  if (!old || !competing.some((sale) => sale.booking.booking === booking)) return { isComplete };

  return { exchange: { from: await openingOf(shell, old), booking: old }, isComplete };
}

/** Returns a function that adds `exchange` to a listed refund that has one. It searches once for each refund, because
 * screens poll their rows. `markRefunded` searches again before any money moves.
 * @param {Shell} shell */
export function exchangeAnnotator(shell) {
  /** @type {Map<string, ExchangeParams | undefined>} */
  const known = new Map();

  /** @param {Schemas["ListedRefund"]} row */
  return async (row) => {
    // A cancelled showing has hundreds of refunds, so only those of exchanges' new bookings are searched.
    const mayBelong = row.cause === "cancelled" || replacedBookingOf(row.payment_reference);
    if (!isDueAtVenue(row) || !mayBelong) return { ...row, exchange: undefined };
    if (known.has(row.refund)) return { ...row, exchange: known.get(row.refund) };

    const found = await findExchangeOf(shell, row).catch(ignoreApiError);
    if (found?.isComplete) known.set(row.refund, found.exchange);
    return { ...row, exchange: found?.exchange };
  };
}

/** @param {Shell} shell @param {ExchangeParams} exchange */
export const finishExchangeLink = (shell, exchange) =>
  html(
    "a",
    { class: "button", href: shell.link("exchange", exchange), "data-action": "finish-exchange" },
    messages.finishButton,
  );
