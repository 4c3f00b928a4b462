// @ts-check
// The seats that can still be sold. The free seats of a showing that is over do not count.

import { showingEnd } from "../../shared/venue-calendar.js";

/** @import { Shell, Showing } from "../shell/shell.js" */

/** @param {Pick<Shell, "status" | "now">} opening @param {Showing} showing */
export const isOver = (opening, showing) => opening.now() >= showingEnd(showing, opening.status.rules);

/** The seats left in the selected opening. @param {Shell} shell @returns {number} */
export function seatsLeft({ status, watch: { sales } }) {
  // An instance of 0.5.0 omits `seats_left`. Its status leaves out past showings, but includes house seats.
  return sales?.seats_left ?? Math.min(status.seats.free, sales?.total.free ?? Infinity);
}
