// @ts-check
// A visitor who has declined a turn is skipped until a seat comes back, even while newcomers get in. A guest can then
// swap their number for a new place.

import { newSecret, ticketOf } from "../shared/session.js";
import { isWindowFull } from "../waiting-room/direct-entry.js";

/** How long the server may take to admit a visitor who has returned, and the status to show it. */
export const ADMISSION_DELAY_MS = 7_000;

/**
 * @typedef {import("../waiting-room/direct-entry.js").Status & {waiting: number, rate: {limit_per_minute: number | null}}} Status
 * @typedef {{at: number, lastNumber: number}} Return When the visitor returned, and about the last number in the queue then.
 */

/** @param {Status} status @param {number} now @returns {Return} */
export const noteReturn = (status, now) => ({ at: now, lastNumber: status.serving_number + status.waiting });

/**
 * Whether somebody who had joined when the visitor returned would have been admitted by now. No response says that a
 * visitor is skipped, so this is what shows it.
 * @param {Return} returned @param {Status} status @param {number} now
 */
export function isNewcomerFaster({ at, lastNumber }, status, now) {
  const waitedMs = now - at - ADMISSION_DELAY_MS;
  if (status.state !== "open" || status.sold_out || waitedMs < 0) return false;

  const { limit_per_minute: limit } = status.rate;
  const queueMs = limit ? (status.waiting * 60_000) / limit : 0;
  return status.serving_number > lastNumber || (!isWindowFull(status) && waitedMs >= queueMs);
}

/**
 * Joins with a new secret, and gives the old place up only once that has succeeded. Throws the join's refusal.
 * @param {import("../waiting-room/visit.js").Visit} visit
 * @param {(secret: string) => Promise<void>} onJoined Switches the page to the new place.
 * @param {import("../waiting-room/visit.js").OnRetry} onRetry
 */
export async function swapPlace(visit, onJoined, onRetry) {
  const { session, place, heartbeat } = visit;
  await visit.refreshTicket();
  if (place.ticket.state !== "waiting") return;

  const former = { url: /** @type {string} */ (session.place), secret: session.secret };
  const secret = newSecret();
  const url = `${session.base}/tickets/${await ticketOf(secret)}`;
  await session.send("PUT", url, { mine: false, body: {}, onTrouble: onRetry });
  await onJoined(secret);

  // A heartbeat of the old place that was answered after it has left would end the new one on this page.
  await heartbeat.request?.catch(() => {});
  // If this fails, the old place is marked away for its silence, and holds nobody up.
  void session.send("DELETE", former.url, { secret: former.secret }).catch(() => {});
}
