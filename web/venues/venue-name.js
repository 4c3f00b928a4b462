// @ts-check
// Compares the names of venues and halls as the server does: without case, spaces and punctuation.

/** @param {string | null} [name] */
export const nameKey = (name) =>
  (name ?? "")
    .normalize("NFC")
    .toLowerCase()
    .replace(/[^\p{Alphabetic}\p{N}+]/gu, "");

/** @template {{venue: string}} Venue @param {Venue[]} venues @param {string | null} [name] */
export function findVenue(venues, name) {
  const key = nameKey(name);
  return venues.find(({ venue }) => nameKey(venue) === key);
}
