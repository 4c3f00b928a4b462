// @ts-check
// Reads the old booking of an exchange, and its refund.

import { refundId } from "../bookings/refund-id.js";
import { ApiError } from "../shell/api-client.js";

/**
 * @import { Booking } from "../bookings/booking-actions.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { Schemas } from "../shell/shell.js"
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
