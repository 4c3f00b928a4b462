// @ts-check
// Chooses the showing, and with it the opening, that staff at the venue deal with next.

/** @typedef {import("./shell.js").Showing} Showing */

/** A showing counts as current for this long after its start, for latecomers. */
export const LATE_ARRIVAL_MS = 3_600_000;

/** Splits showings into `next` (current and upcoming, soonest first) and `earlier` (past, latest first).
 * @template {Showing} T @param {T[]} showings @param {number} now */
export function byRelevance(showings, now) {
  const sorted = [...showings].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  const isPast = (/** @type {Showing} */ { starts_at: at }) => Date.parse(at) + LATE_ARRIVAL_MS <= now;
  return { next: sorted.filter((showing) => !isPast(showing)), earlier: sorted.filter(isPast).reverse() };
}

/** The first current or upcoming showing that is not cancelled, or else the latest one. Of those with the same
 * start, it prefers one whose sale has not ended.
 * @template {Showing} T @param {T[]} showings @param {number} now @returns {T | undefined} */
export function nextShowing(showings, now) {
  const scheduled = showings.filter(({ cancelled }) => !cancelled);
  const { next, earlier } = byRelevance(scheduled, now);
  const ranked = next.length > 0 ? next : earlier;
  const isFirstOnSale = (/** @type {Showing} */ it) =>
    !it.sale_ended && Date.parse(it.starts_at) === Date.parse(ranked[0].starts_at);
  return ranked.find(isFirstOnSale) ?? ranked[0];
}

/** @template {{showings: Showing[]}} Opening @param {Opening[]} openings @param {number} now */
export function openingOfNextShowing(openings, now) {
  const all = openings.flatMap(({ showings }) => showings);
  const next = nextShowing(all, now);
  return next && openings.find(({ showings }) => showings.includes(next));
}
