// @ts-check
// Reads a seat's booking and history, with the other bookings of their exchanges.

import { exchangeAnnotator } from "../exchange/exchange-link.js";

/**
 * @import { Booking, Hold } from "../bookings/booking-actions.js"
 * @import { Exchanged } from "../exchange/exchange-link.js"
 * @typedef {{at: string, event: string, state: string, ticket: string | null, booking: string | null, channel?: string,
 *   by: string | null, reason: string | null} & Exchanged} SeatHistoryEntry
 * @typedef {{place: {seat: string}, reason: string | null, sold_from: string | null, booking: (Booking & Exchanged) | null,
 *   hold: Hold | null, history: SeatHistoryEntry[]}} SeatDetails
 */

/** @param {import("../shell/shell.js").Shell} shell */
export function seatDetailsReader(shell) {
  const withExchanges = exchangeAnnotator(shell);

  /** @param {string} showing @param {string} seat @returns {Promise<SeatDetails>} */
  return async (showing, seat) => {
    /** @type {SeatDetails} */
    const details = await shell.fresh(`/showings/${showing}/seats/${encodeURIComponent(seat)}`);
    const booking = details.booking && (await withExchanges(details.booking));
    return { ...details, booking, history: await Promise.all(details.history.map(withExchanges)) };
  };
}
