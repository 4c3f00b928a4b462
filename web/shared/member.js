// @ts-check
// Who is signed in on this browser, and under which storage key each person's state in an opening is kept.
// docs/integrate/members.md has the table of transitions.
//
// An opening's first user gets the key under which releases before 0.6.0 stored everybody's state, so that a personal
// device keeps it. Everybody else gets a key of their own.

import { clearFragment } from "./onward.js";
import { Session, stored } from "./session.js";

/**
 * @typedef {{id: string, issuer?: string}} Identity `id` is the member's hash.
 *
 * @typedef {object} SignIns Release 0.6.0 stored only `id` and `openings`.
 * @property {string | null} id The browser's member.
 * @property {string[]} openings Where that member has presented a claim.
 * @property {string} [issuer]
 * @property {(Identity & {opening: string})[]} [claims] Whose claim each opening has had last.
 * @property {Identity[]} [members] Each issuer's member, since `id` was set.
 * @property {number} [attempt] The sign-in or sign-out that set `id`.
 */

const device = new Session("", { key: "usher-device" });
/** `storage` events reach only the other tabs. @type {Set<() => void>} */
const listeners = new Set();

/** Null if nobody has ever signed in or out here. @returns {SignIns | null} */
export const currentSignIns = () => device.recall("member");

/** @param {SignIns} signIns */
export function setSignIns(signIns) {
  device.remember("member", signIns);
  for (const listener of listeners) listener();
}

/** Numbers sign-ins and sign-outs as they begin, so that a slow one cannot undo a later one. @returns {number} */
export function nextAttempt() {
  device.remember("attempts", device.recall("attempts") + 1);
  return device.recall("attempts");
}

/** Hides the members' places and tickets in all openings, until they sign in again. */
export const signOut = () => setSignIns({ id: null, openings: [], attempt: nextAttempt() });

/** @param {string} opening */
export const lastClaimIn = (opening) => currentSignIns()?.claims?.find((claim) => claim.opening === opening);

/** The member who is signed in to the opening, if any. @param {string} opening */
export function memberOf(opening) {
  const { id = null, issuer, openings = [] } = currentSignIns() ?? {};
  // 0.6.0 stored a refused claim's member without openings. It also let a member queue elsewhere as a guest, and an
  // upgrade must not hide that place.
  const isCovered =
    issuer || openings.includes(opening) || (openings.length > 0 && !stored(`${guestKey(opening)}:place`));
  return lastClaimIn(opening)?.id ?? (isCovered ? id : null);
}

/** @param {string} opening */
export const firstKey = (opening) => `usher:${opening}`;
/** @param {string} opening @returns {string | null} */
export const firstKeyOwner = (opening) => device.recall(`owner:${opening}`);
/** @param {string} opening @param {string} id */
export const takeFirstKey = (opening, id) => device.remember(`owner:${opening}`, id);

/** @param {string} opening @param {string} id A member's hash, or `guest`. */
export const keyOf = (opening, id) => (firstKeyOwner(opening) === id ? firstKey(opening) : `usher@${id}:${opening}`);

/** @param {string} opening */
export function guestKey(opening) {
  // What a member stored under an earlier release is shown as before, until somebody signs in or out.
  const isTaken = firstKeyOwner(opening) || (currentSignIns() && stored(`${firstKey(opening)}:signed-in`));
  return isTaken ? keyOf(opening, "guest") : firstKey(opening);
}

/** The key of whoever uses the opening now. @param {string} opening */
export function currentKey(opening) {
  const id = memberOf(opening);
  return id ? keyOf(opening, id) : guestKey(opening);
}

/** The session of whoever uses the opening now.
 * @param {string} opening @param {{baseUrl?: string, retryForMs?: number}} [options] */
export function currentSession(opening, options) {
  const session = new Session(opening, { ...options, key: currentKey(opening) });
  if (memberOf(opening)) session.guest = new Session(opening, { key: guestKey(opening) });
  return session;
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

export const claimInAddress = () => new URLSearchParams(location.hash.slice(1)).get("claim");

/** Signs out if the page's address ends in `#sign-out`. */
export function takeSignOut() {
  if (location.hash !== "#sign-out") return;
  clearFragment();
  signOut();
}
