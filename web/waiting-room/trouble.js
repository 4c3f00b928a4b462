// @ts-check
// Chooses the one notice that explains what is not working. Several requests usually fail at once, and the notice must
// not change with whichever failed last.

/**
 * @typedef {import("../shared/session.js").Problem | null} Failure
 *
 * @typedef {object} Symptoms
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

/**
 * The key of the notice in the language files, or null if all is well.
 * @param {Symptoms} symptoms
 * @returns {string | null}
 */
export function troubleNotice(symptoms) {
  const { hindrance, lastProblem, heartbeat, areViewsDown, areSeatsStale, scene } = symptoms;
  if (hindrance?.status === 0 || heartbeat === "offline") return "offline";
  // Heartbeats end with the visit, so the page cannot tell an outage from a lost connection. This notice fits both.
  if (symptoms.isTicketDelayed && !heartbeat) return "ticketDelayed";
  // An answered heartbeat proves that the device is connected, whatever happens to other requests.
  if (lastProblem?.status === 0 && heartbeat !== "answered") return "offline";
  if (heartbeat === "failed") return "interrupted";
  if (hindrance?.passing) return hindrance.kind === "too-many-joins" ? "manyJoins" : "busy";
  if (symptoms.isTicketDelayed) return "ticketDelayed";
  if (heartbeat && (areViewsDown || areSeatsStale)) {
    if (scene === "inside") return "canStillBook";
    if (areViewsDown) return scene === "turn" ? "canStillEnter" : "updatesDelayed";
  }
  if (lastProblem?.passing) return "busy";
  if (symptoms.isOtherMember) return "otherMember";
  if (symptoms.isSignInRefused) return "signInFailed";
  return areSeatsStale ? "seatsStale" : null;
}
