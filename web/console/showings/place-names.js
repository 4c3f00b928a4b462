// @ts-check
// The first name of a venue or a hall stays its id. Staff type the name that they see, and requests need the id.

import { hallKey, isSameVenue, venueKey } from "../hall/same-hall.js";

/** @import { Shell } from "../shell/shell.js" */

/** The known venue that has `name` as its shown name or its id. @param {Shell} shell @param {string} [name] */
export function knownVenue({ showings, venue }, name) {
  const known = venueKey(name) ? [...showings, ...(venue.all ?? [])] : [];
  return known.find((it) => isSameVenue(it.venue_name, name)) ?? known.find((it) => isSameVenue(it.venue, name));
}

/** The id and the shown name of the venue that staff call `name`. A new venue's name is its id.
 * @param {Shell} shell @param {string} [name] @returns {{venue?: string, venue_name?: string}} */
export function resolveVenue(shell, name) {
  const known = knownVenue(shell, name);
  return known?.venue && known.venue_name ? { venue: known.venue, venue_name: known.venue_name } : { venue: name };
}

/** Finds a showing in the hall that has been renamed to `name`.
 * @template {{venue?: string | null, hall_name?: string | null}} Located
 * @param {Located[]} showings @param {string | null | undefined} venue @param {string} name */
export const findRenamedHall = (showings, venue, name) =>
  showings.find((it) => it.hall_name && isSameVenue(it.venue, venue) && hallKey(it.hall_name) === hallKey(name));
