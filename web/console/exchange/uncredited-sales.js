// @ts-check
// Recognises a new booking whose guest has paid only the difference, and has not given up the old booking for it.
// Refunding its whole price would pay out the old booking's price too.

import { nullIfNotFound, readBooking, readRefund } from "./exchange-bookings.js";
import { creditedSale, findSales } from "./exchange-sales.js";
import { recordedCredit } from "./settlement.js";
import { replacedBookingOf } from "../bookings/venue-payment.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Refund, Sale } from "./exchange-sales.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 */

/** @param {Located} old @param {Refund | null} oldRefund @param {Sale[]} sales @param {Sale} sale */
export function isUncredited(old, oldRefund, sales, sale) {
  const wasPaidAfterSale = Date.parse(old.booking.paid_at ?? "") > Date.parse(sale.booking.booked_at ?? "");
  if (wasPaidAfterSale || recordedCredit(old, oldRefund).length === 0) return false;

  return old.booking.state === "booked" || creditedSale(sales, oldRefund) !== sale;
}

/** Falls back to the selected opening. @param {Shell} shell @param {string} booking */
export async function openingOf({ desk, opening }, booking) {
  /** @type {Schemas["SearchDocument"] | null} */
  const found = await desk.read(`/v1/search${queryString({ q: booking, opening })}`).catch(ignoreApiError);
  return found?.openings.find((it) => it.booking)?.opening ?? opening;
}

/** Returns the exchange in which a booking was sold, if the old booking's price has not been credited to it.
 * @param {Shell} shell @param {{booking: string, payment_reference: string}} sold */
export async function findUncreditedExchange(shell, { booking, payment_reference: payment }) {
  const id = replacedBookingOf(payment);
  if (!id) return undefined;

  const client = shell.list.client(await openingOf(shell, id));
  const [oldBooking, { sales }] = await Promise.all([
    readBooking(client, id).catch(nullIfNotFound),
    findSales(shell, id),
  ]);
  const sale = sales.find((it) => it.booking.booking === booking);
  if (!oldBooking || !sale) return undefined;

  const old = { client, booking: oldBooking };
  const oldRefund = oldBooking.state === "cancelled" ? await readRefund(client, id) : null;
  if (!isUncredited(old, oldRefund, sales, sale)) return undefined;

  const settlement = { price: sale.price, credit: recordedCredit(old, oldRefund) };
  return { params: { from: client.opening, booking: id }, settlement, method: sale.method };
}
