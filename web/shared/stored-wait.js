// @ts-check
// This device's copy of the visitor's wait for one venue, which all tabs share. The server has the wait itself.

import { isOlder } from "./as-of.js";

/**
 * @typedef {object} Wait
 * @property {string} venue
 * @property {number} seats
 * @property {boolean} wheelchair
 * @property {number} ahead The visitors with lower numbers who wait for the same venue.
 * @property {{showing: string, seats: number}} [call] The seats that are set aside for the visitor.
 *
 * @typedef {Wait & {ticket: string, asOf: string, isOver: boolean}} StoredWait
 * @typedef {{waits_for?: Wait, call?: Wait["call"], as_of: string}} WaitResponse
 * @typedef {import("./session.js").Session} Session
 */

export const WAIT_NAME = "venue-wait";

/** A queue ticket's latest wait, even if it is over. @param {Session} session @returns {StoredWait | null} */
export function latestWait(session, ticket = session.ticket) {
  const wait = session.recall(WAIT_NAME);
  return wait && wait.ticket === ticket ? wait : null;
}

/** @param {Session} session */
export function currentWait(session, ticket = session.ticket) {
  const wait = latestWait(session, ticket);
  return wait?.isOver ? null : wait;
}

/** Stores what a response says about the wait. Without `waits_for`, there is none.
 * @param {Session} session @param {WaitResponse} response */
export function storeWait(session, { waits_for: waitsFor, call, as_of: asOf }) {
  const known = latestWait(session);
  if (isOlder(asOf, known?.asOf) || (!waitsFor && !currentWait(session))) return;

  session.remember(WAIT_NAME, { ...known, ...waitsFor, call, ticket: session.ticket, asOf, isOver: !waitsFor });
}

/** The seats of a showing that are set aside for this visitor. @param {Session} session @param {string | null} showing */
export function ownSetAside(session, showing) {
  const call = currentWait(session)?.call;
  return call && call.showing === showing ? call.seats : 0;
}

/** How many of some free seats the visitor may hold. Counts can be older than the visitor's own call.
 * @param {number} free @param {number} setAside For anybody. @param {number} own Set aside for this visitor. */
export const lessSetAside = (free, setAside = 0, own = 0) => Math.max(free - setAside, 0) + own;
