// @ts-check
// Chooses the one notice that explains what is not working. Several requests usually fail at once, and the notice must
// not change with whichever failed last.

/**
 * @typedef {import("../shared/session.js").Problem | null} Failure
 *
 * @typedef {object} Symptoms
 * @property {boolean} hasPlace Whether the notice may say that the visitor's place is kept.
 * @property {Failure} hindrance Why the visitor's current action is being retried.
 * @property {Failure} lastProblem The last failure of any other request, until one succeeds.
 * @property {import("./heartbeat.js").HeartbeatOutcome} heartbeat Null without a live queue ticket.
 * @property {boolean} areViewsDown
 * @property {boolean} areSeatsStale
 * @property {boolean} isTicketDelayed Whether a booking is confirmed, but its admission ticket cannot be loaded.
 * @property {boolean} [isSignInRefused] Whether a refused claim has left the visitor without a place or a ticket.
 * @property {boolean} [isOtherMember] Whether a refused claim has left somebody else signed in.
 * @property {string} scene
 */

/** Whether the visitor has a place that is sure to outlast a lost connection. A turn or a visit can end unseen.
 * @param {{isLive: boolean, ticket: any}} place @param {number} now */
export function keepsPlace({ isLive, ticket }, now) {
  const deadline = ticket?.state === "inside" ? ticket.leave_by : ticket?.state === "admitted" && ticket.enter_by;
  return isLive && !(deadline && Date.parse(deadline) <= now);
}

/**
 * The key of the notice in the language files, or null if all is well.
 * @param {Symptoms} symptoms
 * @returns {string | null}
 */
export function troubleNotice(symptoms) {
  const { hindrance, lastProblem, heartbeat, areViewsDown, areSeatsStale, scene } = symptoms;
  const offline = symptoms.hasPlace ? "offline" : "noConnection";
  const busy = symptoms.hasPlace ? "busy" : "busyWithoutPlace";

  if (hindrance?.status === 0 || heartbeat === "offline") return offline;
  // Heartbeats end with the visit, so the page cannot tell an outage from a lost connection. This notice fits both.
  if (symptoms.isTicketDelayed && !heartbeat) return "ticketDelayed";
  // An answered heartbeat proves that the device is connected, whatever happens to other requests.
  if (lastProblem?.status === 0 && heartbeat !== "answered") return offline;
  if (heartbeat === "failed") return "interrupted";
  if (hindrance?.passing) return hindrance.kind === "too-many-joins" ? "manyJoins" : busy;
  if (symptoms.isTicketDelayed) return "ticketDelayed";
  if (heartbeat && (areViewsDown || areSeatsStale)) {
    if (scene === "inside") return "canStillBook";
    if (areViewsDown) return scene === "turn" ? "canStillEnter" : "updatesDelayed";
  }
  if (lastProblem?.passing) return busy;
  if (symptoms.isOtherMember) return "otherMember";
  if (symptoms.isSignInRefused) return "signInFailed";
  return areSeatsStale ? "seatsStale" : null;
}
