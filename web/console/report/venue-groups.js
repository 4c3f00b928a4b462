// @ts-check
// Showings in the order in which fans pick them: by region and venue, then by date and time.

/**
 * @template {{showing: string}} Row
 * @param {Row[]} rows
 * @param {{showing: string, starts_at: string, venue?: string | null, region?: string | null}[]} showings
 * @param {string} language
 * @returns {{venue: string, rows: Row[]}[]} Showings without a venue come last, under an empty name.
 */
export function byVenue(rows, showings, language) {
  const known = new Map(showings.map((one) => [one.showing, one]));
  const venueOf = (/** @type {Row} */ { showing }) => [known.get(showing)?.region, known.get(showing)?.venue].filter(Boolean).join(" · ");
  const startOf = (/** @type {Row} */ { showing }) => Date.parse(known.get(showing)?.starts_at ?? "") || 0;
  const { compare } = new Intl.Collator(language, { numeric: true });
  /** @type {Map<string, Row[]>} */
  const groups = new Map(rows.map((row) => [venueOf(row), []]));
  for (const row of rows.toSorted((a, b) => startOf(a) - startOf(b))) groups.get(venueOf(row))?.push(row);
  return [...groups].sort(([a], [b]) => Number(!a) - Number(!b) || compare(a, b)).map(([venue, own]) => ({ venue, rows: own }));
}
