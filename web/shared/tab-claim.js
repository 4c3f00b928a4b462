// @ts-check
// Keeps a page's claim in its tab until the server has accepted or refused it. Otherwise a link or a reload would drop
// the sign-in, and leave the visitor with the previous member's tickets.

import { claimInAddress, currentSignIns, memberOf, nextAttempt } from "./member.js";
import { clearFragment } from "./onward.js";
import { coversBrowser, identityOf, isSignedIn, mayCarryTo } from "./sign-in.js";

/**
 * @typedef {object} TabClaim
 * @property {string} claim Empty once it is refused.
 * @property {string} opening Where it arrived. Empty for the start page.
 * @property {number} attempt
 */

const KEY = "usher-claim";
/** @type {TabClaim | null} */
let latest = null;

/** @param {TabClaim | null} record */
function write(record) {
  latest = record;
  try {
    sessionStorage.setItem(KEY, JSON.stringify(record));
  } catch {
    // Without storage, the claim lasts as long as the page.
  }
}

function read() {
  try {
    latest = JSON.parse(sessionStorage.getItem(KEY) ?? "");
  } catch {
    // Nothing is stored.
  }

  // A later sign-in or sign-out, in any tab, discards the claim.
  if (latest && (currentSignIns()?.attempt ?? 0) > latest.attempt) write(null);
  return latest;
}

/** The unchecked claim that concerns the opening, or the start page. */
function uncheckedClaim(opening = "") {
  const record = read();
  if (!record?.claim) return null;

  const identity = identityOf(record.claim);
  const isCarried = (!record.opening || coversBrowser(identity)) && mayCarryTo(opening, identity);
  return record.opening === opening || isCarried ? record : null;
}

/** The claim to check: that in the page's address, or else the one that an earlier page left unchecked. */
export function takeClaim(opening = "") {
  const claim = claimInAddress();
  if (claim) {
    write({ claim, opening, attempt: nextAttempt() });
    clearFragment();
  }

  return uncheckedClaim(opening);
}

/** Deletes a claim that the server has checked. @param {TabClaim} record */
export function settleClaim(record, isRefused = false) {
  if (read()?.attempt !== record.attempt) return;

  write(isRefused && !isSignedIn(identityOf(record.claim)) ? { ...record, claim: "" } : null);
}

/** Whether somebody else's claim is unchecked, so that the page must not show the member's place and tickets. */
export function isMemberHidden(opening = "") {
  const record = uncheckedClaim(opening);
  return Boolean(record && memberOf(opening) && !isSignedIn(identityOf(record.claim)));
}

/** Whether somebody else's claim was refused, so that the visitor is probably not the member. */
export const isOtherMember = (opening = "") => read()?.claim === "" && Boolean(memberOf(opening));
