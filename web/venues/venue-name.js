// @ts-check
// Compares the names of venues and halls as the server does: without case, spaces and punctuation.

import { shownVenue } from "../shared/showing-name.js";

/** @param {string | null} [name] */
export const nameKey = (name) =>
  (name ?? "")
    .normalize("NFC")
    .toLowerCase()
    .replace(/[^\p{Alphabetic}\p{N}+]/gu, "");

/** @template {import("../shared/showing-name.js").Located} Venue @param {Venue[]} venues @param {string | null} [id] */
export function findVenue(venues, id) {
  const key = nameKey(id);
  return venues.find(({ venue }) => nameKey(venue) === key);
}

/** The name by which people know the venue `id`, or the id if `located` does not have it.
 * @param {import("../shared/showing-name.js").Located[] | null} located Venues or showings @param {string} id */
export const shownVenueOf = (located, id) => shownVenue(findVenue(located ?? [], id) ?? { venue: id });
