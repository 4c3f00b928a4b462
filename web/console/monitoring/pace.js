// @ts-check
// How fast seats sell after cancellations, and when the last one goes at that pace.

/** @typedef {{minute: string, booked: number, cancelled: number}} SoldMinute One showing's seats in the report's `sell_through` */

const MINUTE_MS = 60_000;
const PACE_WINDOW_MS = 10 * MINUTE_MS;
/** Short enough to notice that a rush has turned into an exchange of seats. */
const RECENT_WINDOW_MS = 2 * MINUTE_MS;

/** `[time, seats booked]` at the start and end of each minute with a change. @param {SoldMinute[]} minutes */
export function soldOverTime(minutes) {
  /** @type {Map<number, number>} */
  const changes = new Map();
  for (const { minute, booked, cancelled } of minutes) changes.set(Date.parse(minute), (changes.get(Date.parse(minute)) ?? 0) + booked - cancelled);
  let sum = 0;
  return [...changes].sort(([a], [b]) => a - b).flatMap(([at, change]) => [[at, sum], [at + MINUTE_MS, sum += change]]);
}

/** Whether cancellations undo at least half of the bookings since `from`. What remains of the pace is then mostly noise.
 * @param {SoldMinute[]} minutes @param {number} from */
function isOffsetByCancellations(minutes, from) {
  const recent = minutes.filter(({ minute }) => Date.parse(minute) >= from);
  const [booked, cancelled] = /** @type {const} */ (["booked", "cancelled"]).map((name) => recent.reduce((sum, row) => sum + row[name], 0));
  return cancelled > 0 && 2 * cancelled >= booked;
}

/** `goneAt` is null unless the seats will sell out before the close.
 * @param {SoldMinute[]} minutes @param {{booked: number, free: number, held: number}} seats Now
 * @param {{state: string, opens_at: string, closes_at: string}} status @param {number} now */
export function paceOf(minutes, { booked, free, held }, { state, opens_at: opensAt, closes_at: closesAt }, now) {
  // The report counts whole minutes.
  const from = Math.max(Math.floor((now - PACE_WINDOW_MS) / MINUTE_MS) * MINUTE_MS, Date.parse(opensAt));
  if (minutes.length === 0 || now - from < MINUTE_MS) return { perMinute: 0, goneAt: null };
  const bookedBefore = minutes.filter(({ minute }) => Date.parse(minute) + MINUTE_MS <= from).reduce((sum, row) => sum + row.booked - row.cancelled, 0);
  const perMs = Math.max(booked - bookedBefore, 0) / (now - from);
  const soldOutAt = now + (free + held) / perMs;
  const willSellOut = free > 0 && state === "open" && soldOutAt < Date.parse(closesAt) && !isOffsetByCancellations(minutes, from) && !isOffsetByCancellations(minutes, now - RECENT_WINDOW_MS);
  return { perMinute: perMs * MINUTE_MS, goneAt: willSellOut ? soldOutAt : null };
}
