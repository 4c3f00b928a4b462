// @ts-check
// Who is signed in on this browser, and under which storage key each person's state in an opening is kept.
//
// An opening's first user gets the key that releases before 0.6.0 use, so that a personal device also works with their
// pages during a rolling release. Everybody else gets a key of their own.

import { clearFragment } from "./onward.js";
import { Session, stored } from "./session.js";

/** The member's hash, and the openings in which they have presented a claim.
 * @typedef {{id: string | null, openings: string[]}} Member */

const device = new Session("", { key: "usher-device" });
/** `storage` events reach only the other tabs. @type {Set<() => void>} */
const listeners = new Set();

/** Null if nobody has ever signed in or out here. @returns {Member | null} */
export const currentMember = () => device.recall("member");

/** @param {Member} member */
export function setMember(member) {
  device.remember("member", member);
  for (const listener of listeners) listener();
}

/** Hides the member's places and tickets in all openings, until they sign in again. */
export const signOut = () => setMember({ id: null, openings: [] });

/** The member who is signed in to the opening, if any. @param {string} opening */
export function memberOf(opening) {
  const member = currentMember();
  return member?.openings.includes(opening) ? member.id : null;
}

/** @param {string} opening */
export const firstKey = (opening) => `usher:${opening}`;
/** @param {string} opening @returns {string | null} */
export const firstKeyOwner = (opening) => device.recall(`owner:${opening}`);
/** @param {string} opening @param {string} id */
export const takeFirstKey = (opening, id) => device.remember(`owner:${opening}`, id);

/** @param {string} opening @param {string} id A member's hash, or `guest`. */
export const keyOf = (opening, id) => (firstKeyOwner(opening) === id ? firstKey(opening) : `usher@${id}:${opening}`);

/** The key of whoever uses the opening now. @param {string} opening */
export function currentKey(opening) {
  const id = memberOf(opening);
  // What a member stored under an earlier release is shown as before, until somebody signs in or out.
  const isTaken = firstKeyOwner(opening) || (currentMember() && stored(`${firstKey(opening)}:signed-in`));
  return id || isTaken ? keyOf(opening, id ?? "guest") : firstKey(opening);
}

/** Calls `listener` whenever somebody may have signed in or out, in any tab.
 * @param {() => void} listener @param {AbortSignal} [signal] */
export function followMember(listener, signal) {
  listeners.add(listener);
  signal?.addEventListener("abort", () => listeners.delete(listener));
  const onStorage = (/** @type {StorageEvent} */ { key }) => key === `${device.key}:member` && listener();
  globalThis.addEventListener?.("storage", onStorage, { signal });
  // A page that the Back button restores has missed the events.
  globalThis.addEventListener?.("pageshow", listener, { signal });
}

/** Signs out if the page's address ends in `#sign-out`. */
export function takeSignOut() {
  if (location.hash !== "#sign-out") return;
  clearFragment();
  signOut();
}
