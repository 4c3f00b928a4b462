// @ts-check
// The seats that can still be sold. The free seats of a showing that is over do not count.

import { showingEnd } from "../../shared/venue-calendar.js";

/** @import { Shell, Showing } from "../shell/shell.js" */

/** @param {Pick<Shell, "status" | "now">} opening @param {Showing} showing */
export const isOver = (opening, showing) => opening.now() >= showingEnd(showing, opening.status.rules);

/** The seats left in the selected opening. @param {Shell} shell @returns {number} */
export const seatsLeft = ({ status, watch: { sales } }) => sales?.seats_left ?? status.seats.free;
