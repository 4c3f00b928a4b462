// @ts-check
// The business day and a showing's end. tests/rules/cases.json checks them against their Rust and SQL versions.

/** The local hour at which a business day starts. Cinemas count a show at 01:10 on Saturday towards Friday. */
export const DAY_START_HOUR = 5;

/** The business day of a venue's wall-clock time, or an empty string if the time is incomplete.
 * @param {string} local Such as `2035-03-02T01:10` */
export function businessDay(local) {
  const ms = Date.parse(`${local}Z`) - DAY_START_HOUR * 3_600_000;
  return Number.isNaN(ms) ? "" : new Date(ms).toISOString().slice(0, 10);
}

/** What a stored policy means by omitting `sold_until_s`. */
export const OMITTED_SOLD_UNTIL_S = 86_400;

/** When a showing ends, in milliseconds. Without an end time, it ends when its sale does, but not before it starts.
 * @param {{starts_at: string, ends_at?: string | null}} showing
 * @param {{sold_until_s?: number}} [rules] */
export const showingEnd = (showing, { sold_until_s: soldUntilS = OMITTED_SOLD_UNTIL_S } = {}) =>
  showing.ends_at ? Date.parse(showing.ends_at) : Date.parse(showing.starts_at) + Math.max(soldUntilS, 0) * 1_000;
