// @ts-check
// Finds the bookings that were sold in exchange for an old one. Their payment references name the old booking and the
// method, so any till can find them. There are several if two tills exchanged the booking at once.

import { pricesOf } from "./settlement.js";
import { methodChoices } from "../bookings/payment-method.js";
import { refundId } from "../bookings/refund-id.js";
import { exchangePaymentReference } from "../bookings/venue-payment.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";

/**
 * @import { Located } from "./exchange-bookings.js"
 * @import { Method } from "../bookings/payment-method.js"
 * @import { Price } from "./settlement.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 *
 * @typedef {Schemas["ListedRefund"]} Refund
 * @typedef {Located & {method: Method, price: Price[], refund?: Refund, dueRefunds: Refund[]}} Sale
 *   `price` is what it was sold for. `refund` is that of its last seats, if it has been cancelled.
 */

/** @param {Shell} shell @param {string} payment */
async function searchSelectedOpening({ selected }, payment) {
  const [{ bookings }, { refunds }] = await Promise.all(
    ["/bookings", "/refunds"].map((list) => selected.fresh(list, { payment_reference: payment })),
  );
  return { opening: selected.opening, paid_bookings: bookings, refunds };
}

/** @param {Shell} shell @param {string} old @param {Method} method */
async function findSalesBy(shell, old, method) {
  const { desk, list, selected } = shell;
  const payment = exchangePaymentReference(old, method);
  const query = queryString({ q: payment, opening: selected.opening, after: list.after });

  // The search needs the directory. While that is unavailable, the counter must still work.
  /** @type {Schemas["SearchDocument"] | null} */
  const found = await desk.read(`/v1/search${query}`).catch(ignoreApiError);
  /** @type {Pick<Schemas["OpeningMatches"], "opening" | "paid_bookings" | "refunds">[]} */
  const openings = found?.openings ?? [await searchSelectedOpening(shell, payment)];

  /** @type {Sale[]} */
  const sales = openings.flatMap(({ opening, paid_bookings: bookings, refunds }) =>
    bookings.map((booking) => {
      const own = refunds.filter((refund) => refund.booking === booking.booking);
      const kept = booking.state === "booked" ? booking.places : [];
      const price = pricesOf([...kept, ...own.map(({ amount }) => ({ price: amount }))]);
      const refund = own.find((it) => it.refund === refundId(booking.booking, 0));
      const dueRefunds = own.filter(({ state }) => state === "due");
      return { client: list.client(opening), booking, method, price, refund, dueRefunds };
    }),
  );
  return { sales, isComplete: found !== null };
}

/** Every till must arrive at the same order. @param {Sale} a @param {Sale} b */
const byTimeOfSale = ({ booking: a }, { booking: b }) =>
  Date.parse(a.booked_at ?? "") - Date.parse(b.booked_at ?? "") || (a.booking < b.booking ? -1 : 1);

/** Returns the sales, earliest first. `isComplete` is false if only the selected opening could be searched.
 * @param {Shell} shell @param {string} old The old booking's id */
export async function findSales(shell, old) {
  const found = await Promise.all(methodChoices().map(([method]) => findSalesBy(shell, old, method)));
  return {
    sales: found.flatMap(({ sales }) => sales).sort(byTimeOfSale),
    isComplete: found.every(({ isComplete }) => isComplete),
  };
}

/** @param {Sale[]} sales */
export const validSales = (sales) => sales.filter(({ booking }) => booking.state === "booked");

/** The sale that the old booking's refund was set against. Cancelling that sale later does not take the credit back.
 * @param {Sale[]} sales @param {Pick<Refund, "due_at"> | null} oldRefund @returns {Sale | undefined} */
export function creditedSale(sales, oldRefund) {
  const cancelledAt = (/** @type {Pick<Refund, "due_at"> | null} */ refund) => Date.parse(refund?.due_at ?? "");
  return validSales(sales)[0] ?? sales.find(({ refund }) => refund && cancelledAt(refund) > cancelledAt(oldRefund));
}

/** The sales that are valid or have a refund due, if there are several and at least one is valid. Otherwise none.
 * @param {Sale[]} sales */
export function competingSales(sales) {
  const open = sales.filter(({ booking, refund }) => booking.state === "booked" || refund?.state === "due");
  return open.length > 1 && validSales(open).length > 0 ? open : [];
}

/** The name of the key whose drawer has a sale's money, if the seat's history is available.
 * @param {Sale} sale @returns {Promise<string | undefined>} */
export async function sellerOf({ client, booking, refund }) {
  // A cancelled booking no longer lists its seats.
  const seat = booking.seats[0] ?? refund?.seats[0];
  if (!seat) return undefined;

  const path = `/showings/${booking.showing}/seats/${encodeURIComponent(seat)}`;
  /** @type {Schemas["StaffSeatDocument"] | null} */
  const details = await client.fresh(path).catch(ignoreApiError);
  return (
    details?.history.find((it) => it.booking === booking.booking && it.event === "BookingConfirmed")?.by ?? undefined
  );
}
