// @ts-check
// Groups showings as the visitors' showing picker does: by region and venue, then by start time.

import { shownVenue } from "../../shared/showing-name.js";

/**
 * @template {{showing: string}} Row
 * @param {Row[]} rows
 * @param {{showing: string, starts_at: string, venue?: string | null, venue_name?: string | null,
 *   region?: string | null}[]} showings
 * @param {string} language
 * @returns {{venue: string, rows: Row[]}[]} Showings without a venue come last, under an empty name.
 */
export function groupByVenue(rows, showings, language) {
  const showingById = new Map(showings.map((showing) => [showing.showing, showing]));
  const venueOf = (/** @type {Row} */ { showing }) =>
    [showingById.get(showing)?.region, shownVenue(showingById.get(showing) ?? {})].filter(Boolean).join(" · ");
  const startOf = (/** @type {Row} */ { showing }) => Date.parse(showingById.get(showing)?.starts_at ?? "") || 0;
  const { compare } = new Intl.Collator(language, { numeric: true });
  /** @type {Map<string, Row[]>} */
  const groups = new Map(rows.map((row) => [venueOf(row), []]));
  for (const row of [...rows].sort((a, b) => startOf(a) - startOf(b))) groups.get(venueOf(row))?.push(row);
  return [...groups]
    .sort(([a], [b]) => Number(!a) - Number(!b) || compare(a, b))
    .map(([venue, venueRows]) => ({ venue, rows: venueRows }));
}
