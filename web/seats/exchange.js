// @ts-check
// What a fan may know of the booking that the box office exchanged hers for: its showing, but no reference or code.

import { Problem } from "../shared/session.js";

/** @typedef {{exchanged_for?: {opening: string, showing: string}}} MaybeExchanged */

/** Adds the new showing's film, time and hall to an exchanged booking, as `newShowing`. It may be in another opening.
 * @template {MaybeExchanged} Booking
 * @param {import("../shared/session.js").Session} session @param {Booking} booking
 * @returns {Promise<Booking & {newShowing?: import("./showings.js").Showing}>} */
export async function withNewShowing(session, booking) {
  if (!booking.exchanged_for) return booking;

  const { opening, showing } = booking.exchanged_for;
  try {
    const newShowing = await session.read(`${session.baseUrl}/v1/openings/${opening}/showings/${showing}`);
    return { ...booking, newShowing };
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    // The old ticket must stop looking valid, even if the new showing cannot be named.
    return booking;
  }
}
