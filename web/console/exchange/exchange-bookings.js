// @ts-check
// Reads the two bookings of an exchange. The new one's payment reference names the old one, so any till can find it.

import { exchangePaymentReference } from "../bookings/venue-payment.js";
import { refundId } from "../bookings/refunds.js";
import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";

/**
 * @import { Booking } from "../bookings/booking-actions.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 * @typedef {{client: OpeningClient, booking: Booking}} Located
 */

/** @param {unknown} error */
export function nullIfNotFound(error) {
  if (error instanceof ApiError && error.status === 404) return null;
  throw error;
}

/** Returns the booking's row in the list, because only that says who booked it.
 * @param {OpeningClient} client @param {string} id @returns {Promise<Booking>} */
export async function readBooking(client, id) {
  const { reference, payment_reference: payment, as_of: after } = await client.fresh(`/bookings/${id}`);

  /** @type {{bookings: Booking[]}} */
  const { bookings } = await client.read("/bookings", {
    after,
    ...(reference ? { reference } : { payment_reference: payment }),
  });
  const row = bookings.find(({ booking }) => booking === id);
  if (!row) throw new ApiError(404, { type: "unknown-booking" });
  return row;
}

/** The refund for a booking's last seats, if their cancellation made one due.
 * @param {OpeningClient} client @param {string} booking @returns {Promise<Schemas["ListedRefund"] | null>} */
export const readRefund = (client, booking) => client.fresh(`/refunds/${refundId(booking, 0)}`).catch(nullIfNotFound);

/** The valid booking that was sold in exchange for `booking`, if there is one.
 * @param {Shell} shell @param {string} booking @returns {Promise<Located | undefined>} */
export async function findReplacement({ desk, list, selected }, booking) {
  const payment = exchangePaymentReference(booking);
  const query = queryString({ q: payment, opening: selected.opening, after: list.after });

  // The search needs the directory. While that is unavailable, the counter must still work.
  /** @type {Schemas["SearchDocument"] | null} */
  const found = await desk.read(`/v1/search${query}`).catch(ignoreApiError);
  const inSelected = async () => (await selected.fresh("/bookings", { payment_reference: payment })).bookings;
  /** @type {{opening: string, paid_bookings: Booking[]}[]} */
  const openings = found?.openings ?? [{ opening: selected.opening, paid_bookings: await inSelected() }];

  return openings
    .flatMap(({ opening, paid_bookings: rows }) => rows.map((row) => ({ client: list.client(opening), booking: row })))
    .find((it) => it.booking.state === "booked");
}
