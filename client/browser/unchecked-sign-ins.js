// @ts-check
// This tab's sign-ins that usher has neither accepted nor refused. Somebody else may be at the browser, so they hide
// the previous member, also after a timeout or a reload. The pages do the same in web/shared/tab-claim.js.

import { currentSignIns, memberOf, nextAttempt } from "../../web/shared/member.js";
import { Problem } from "../../web/shared/session.js";
import { coversBrowser, identityOf, isInvalidClaim, isSignedIn, mayCarryTo, signIn } from "../../web/shared/sign-in.js";

/** @typedef {import("../../web/shared/member.js").Identity & {opening: string, attempt: number}} UncheckedSignIn */

const STORAGE_KEY = "usher-unchecked-sign-ins";
/** Set while storage is forbidden or full. @type {UncheckedSignIn[] | null} */
let unsaved = null;
/** @type {Set<() => void>} */
const listeners = new Set();

/** @returns {UncheckedSignIn[]} */
function read() {
  try {
    return unsaved ?? JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]");
  } catch {
    return [];
  }
}

/** @param {UncheckedSignIn[]} signIns */
function write(signIns) {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(signIns));
    unsaved = null;
  } catch {
    unsaved = signIns;
  }

  for (const listener of listeners) listener();
}

/** Calls `listener` whenever a sign-in begins or is checked. @param {() => void} listener @param {AbortSignal} signal */
export function followUncheckedSignIns(listener, signal) {
  listeners.add(listener);
  signal.addEventListener("abort", () => listeners.delete(listener));
}

/** Whether the stores must not show the place and tickets of the opening's member. @param {string} opening */
export function isMemberHidden(opening) {
  if (!memberOf(opening)) return false;

  // A later sign-in or sign-out, in any tab, has decided who uses the browser.
  const decidedAttempt = currentSignIns()?.attempt ?? 0;
  return read()
    .filter((it) => it.attempt > decidedAttempt && !isSignedIn(it))
    .some((it) => it.opening === opening || (coversBrowser(it) && mayCarryTo(opening, it)));
}

/** Signs the claim's member in, and hides any other member before the first request is sent.
 * @param {string} opening @param {string} claim @param {import("../../web/shared/sign-in.js").Options} options */
export async function hideMemberAndSignIn(opening, claim, options) {
  const identity = identityOf(claim);
  const attempt = nextAttempt();
  // The numbering of attempts restarts if the app clears `localStorage`.
  const earlier = read().filter((it) => it.attempt < attempt && (it.id !== identity.id || it.opening !== opening));
  write([...earlier, { ...identity, opening, attempt }]);

  try {
    await signIn(opening, claim, options, attempt);
    write(read().filter((it) => it.attempt > attempt));
  } catch (error) {
    if (error instanceof Problem && isInvalidClaim(error)) write(read().filter((it) => it.attempt !== attempt));
    throw error;
  }
}
