// @ts-check
// Finds the showings, cinemas and seats that a text names.

import { VENUES } from "./world.mjs";

/** @import { Showing, Truth } from "./world.mjs" */

/** The first showing in `text`, by its time of day. @param {string} text @param {Truth} truth */
export function namedShowing(text, { showings }) {
  const times = text.match(/\b\d\d?:\d\d [AP]M/g) ?? [];
  return times.map((time) => showings.find((showing) => showing.time === time)).find(Boolean);
}

/** The first cinema in `text`. @param {string} text */
export const namedVenue = (text) => text.match(new RegExp(VENUES.join("|")))?.[0];

/** The seats in `text`, in the form of `seatList`. @param {string} text */
export const namedSeats = (text) => seatList(text.match(/\b[AB][1-4]\b/g) ?? []);

/** @param {string[]} seats */
export const seatList = (seats) => [...new Set(seats)].sort().join(" ");

/** @param {{showing: string, seats: string[]}} purchase @param {Truth} truth */
export function describePurchase({ showing, seats }, { showings }) {
  const { time, venue } = /** @type {Showing} */ (showings.find((each) => each.showing === showing));
  return `${seatList(seats)} of ${time} at ${venue}`;
}

/** Whether `text` names exactly this hold's or booking's showing and seats.
 * @param {string} text @param {{showing: string, seats: string[]}} purchase @param {Truth} truth */
export const namesPurchase = (text, { showing, seats }, truth) =>
  namedShowing(text, truth)?.showing === showing && namedSeats(text) === seatList(seats);
