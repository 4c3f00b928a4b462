// @ts-check
// Computes the net sales rate after cancellations, and forecasts when the seats will sell out.

/** @typedef {{minute: string, booked: number, cancelled: number}} SoldMinute
 *   One showing's sales in one minute, from the report's `sell_through` */

const MINUTE_MS = 60_000;
const PACE_WINDOW_MS = 10 * MINUTE_MS;
/** A shorter window than `PACE_WINDOW_MS`, to detect early that cancellations have started to offset bookings. */
const RECENT_WINDOW_MS = 2 * MINUTE_MS;

/** The cumulative sales series: `[time, seats booked]` at the start and end of each minute with a change.
 * @param {SoldMinute[]} minutes */
export function soldOverTime(minutes) {
  /** @type {Map<number, number>} */
  const changes = new Map();
  for (const { minute, booked, cancelled } of minutes)
    changes.set(Date.parse(minute), (changes.get(Date.parse(minute)) ?? 0) + booked - cancelled);
  let sum = 0;
  return [...changes]
    .sort(([a], [b]) => a - b)
    .flatMap(([at, change]) => [
      [at, sum],
      [at + MINUTE_MS, (sum += change)],
    ]);
}

/** Whether cancellations offset at least half of the bookings since `from`. The net sales rate is then mostly noise.
 * @param {SoldMinute[]} minutes @param {number} from */
function isOffsetByCancellations(minutes, from) {
  const recent = minutes.filter(({ minute }) => Date.parse(minute) >= from);
  const [booked, cancelled] = /** @type {const} */ (["booked", "cancelled"]).map((name) =>
    recent.reduce((sum, row) => sum + row[name], 0),
  );
  return cancelled > 0 && 2 * cancelled >= booked;
}

/** Returns the net seats sold per minute, and the forecast sell-out time `goneAt`. That is null unless the seats will
 * sell out before the opening closes.
 * @param {SoldMinute[]} minutes @param {{booked: number, free: number, held: number}} seats The current counts
 * @param {{state: string, opens_at: string, closes_at: string}} status @param {number} now */
export function paceOf(minutes, { booked, free, held }, { state, opens_at: opensAt, closes_at: closesAt }, now) {
  // Start at a minute boundary, because the report has one row per minute.
  const from = Math.max(Math.floor((now - PACE_WINDOW_MS) / MINUTE_MS) * MINUTE_MS, Date.parse(opensAt));
  if (minutes.length === 0 || now - from < MINUTE_MS) return { perMinute: 0, goneAt: null };
  const bookedBefore = minutes
    .filter(({ minute }) => Date.parse(minute) + MINUTE_MS <= from)
    .reduce((sum, row) => sum + row.booked - row.cancelled, 0);
  const perMs = Math.max(booked - bookedBefore, 0) / (now - from);
  const soldOutAt = now + (free + held) / perMs;
  const willSellOut =
    free > 0 &&
    state === "open" &&
    soldOutAt < Date.parse(closesAt) &&
    !isOffsetByCancellations(minutes, from) &&
    !isOffsetByCancellations(minutes, now - RECENT_WINDOW_MS);
  return { perMinute: perMs * MINUTE_MS, goneAt: willSellOut ? soldOutAt : null };
}
