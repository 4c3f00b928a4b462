// @ts-check
// Signs a member in to an opening, for the page and the SDK. Anybody can write a claim, or find an old one in the
// browser's history, so nothing that is stored goes to a member before the server has accepted theirs.

import {
  currentKey,
  currentMember,
  firstKey,
  firstKeyOwner,
  keyOf,
  memberOf,
  setMember,
  takeFirstKey,
} from "./member.js";
import { Problem, Session, personOf, store, stored, ticketOf } from "./session.js";
import { StoredList } from "./stored-list.js";

/** What is stored about the current queue ticket, besides its secret. */
const PLACE_NAMES = ["place", "person", "waitlisted", "declined", "held", "slow-payment", "receipt", "draw", "lobby"];
/** The server checks the claim before it gives one of these refusals. */
const AFTER_VALID_CLAIM = ["unknown-ticket", "subjects-destroyed", "archived"];

/** The member whom a claim names, the same in every opening. @param {string} claim */
export const memberId = (claim) => personOf(claim, "");

/** @param {Session} session @param {string} name @returns {StoredList<any>} */
const listOf = (session, name) => new StoredList(session, name, (item) => item.hold ?? item.link ?? item.id);

/** @param {Session} from @param {Session} to @param {string[]} names */
function move(from, to, names) {
  for (const name of names) {
    const value = from.recall(name);
    from.forget(name);
    to.remember(name, value);
  }
}

/**
 * Whether the claim's member joined with `secret`; null if the server cannot tell. Rejects if the claim is invalid.
 * @param {Session} session @param {string} secret @param {string} claim
 * @returns {Promise<boolean | null>}
 */
async function isSamePerson(session, secret, claim) {
  try {
    const url = `${session.base}/tickets/${await ticketOf(secret)}/details`;
    return (await session.send("POST", url, { secret, body: { claim } })).same_person;
  } catch (problem) {
    if (problem instanceof Problem && AFTER_VALID_CLAIM.includes(problem.kind)) return null;
    throw problem;
  }
}

/**
 * Whether a queue ticket that has no owner on this device goes to the claim's member.
 * @param {Session} from @param {string} secret @param {string} claim
 */
async function isMembers(from, secret, claim) {
  const isSame = await isSamePerson(from, secret, claim);
  if (isSame !== null) return isSame;
  const isCurrent = secret === stored(from.key);
  // A guest who signs in during their visit keeps it. Earlier releases did not store `unused`.
  if (isCurrent && from.recall("unused") === false && from.recall("place") && !from.wasSignedIn) {
    const { state } = await from.request("GET", `${from.base}/tickets/${await ticketOf(secret)}`, { fresh: true });
    return !["done", "left", "spent"].includes(state);
  }
  // The opening has no pseudonym to compare, but 0.5.0 recorded whose claim it had accepted.
  const records = [
    ...listOf(from, "holds").items.filter((hold) => hold.secret === secret),
    ...(isCurrent ? [from] : []),
  ];
  return records.every(({ person }) => person === personOf(claim, from.opening));
}

/**
 * The member's secrets among those that a guest or an earlier release has stored, and whether there is nothing else.
 * @param {Session} from @param {string} claim
 */
async function findOwn(from, claim) {
  const isUnused = from.recall("unused") && !from.recall("person");
  const all = [!isUnused && stored(from.key), ...listOf(from, "holds").items.map(({ secret }) => secret)].filter(
    Boolean,
  );
  /** @type {string[]} */
  const secrets = [];
  try {
    for (const secret of new Set(all)) if (await isMembers(from, secret, claim)) secrets.push(secret);
  } catch (problem) {
    // The rest stays where it is, and the next sign-in asks again.
    if (!(problem instanceof Problem) || problem.kind === "claim-refused") throw problem;
  }
  const hasLinks = from.recall("codes") || listOf(from, "tickets").items.some(({ link }) => link);
  return { from, secrets, isAll: !hasLinks && all.every((secret) => secrets.includes(secret)) };
}

/** Moves the holds, bookings and place that belong to `secrets`.
 * @param {Session} from @param {Session} to @param {string[]} secrets */
function handOver(from, to, secrets) {
  if (secrets.length > 0) to.remember("handovers", to.recall("handovers") + 1);
  for (const { hold, secret, bookingId } of listOf(from, "holds").items) {
    if (!secrets.includes(secret)) continue;
    for (const [name, id] of Object.entries({ holds: hold, tickets: bookingId, bookings: bookingId })) {
      const item = listOf(from, name).get(id);
      if (item) listOf(to, name).put(item);
      listOf(from, name).delete(id);
    }
    move(from, to, [`seen:${hold}`]);
  }
  const secret = stored(from.key);
  const isNewer = !to.recall("person") || (from.recall("place") && !to.recall("place"));
  if (!secrets.includes(secret) || !isNewer) return;
  if (from.wasSignedIn) to.remember("signed-in", true);
  move(from, to, PLACE_NAMES);
  store(to.key, secret);
  store(from.key, "");
}

/**
 * Makes `currentKey(opening)` the key of the claim's member. Any other member is signed out at once, also if this then
 * fails with a `Problem`.
 * @param {string} opening @param {string} claim @param {{baseUrl?: string, retryForMs?: number}} options
 * @returns {Promise<boolean>} False if a sign-out or another member's sign-in came in between.
 */
export async function signIn(opening, claim, options) {
  const id = memberId(claim);
  const sessionAt = (/** @type {string} */ key) => new Session(opening, { ...options, key });
  const previous = sessionAt(currentKey(opening));
  if (currentMember()?.id !== id) setMember({ id, openings: [] });
  const isNew = memberOf(opening) !== id;
  const ownSecret = stored(keyOf(opening, id));
  if (isNew && ownSecret) await isSamePerson(previous, ownSecret, claim);
  const first = firstKeyOwner(opening) ? null : await findOwn(sessionAt(firstKey(opening)), claim);
  const guest = isNew ? await findOwn(sessionAt(keyOf(opening, "guest")), claim) : null;

  const member = currentMember();
  if (member?.id !== id) return false;
  if (first?.isAll && !ownSecret) takeFirstKey(opening, id);
  const own = sessionAt(keyOf(opening, id));
  for (const found of [first, guest]) if (found && found.from.key !== own.key) handOver(found.from, own, found.secrets);
  if (previous.recall("picked-at")) move(previous, own, ["showing", "picked", "picked-at"]);
  // A join that a guest has scheduled must not use up one of the member's visits.
  own.forget("deferred");
  setMember({ id, openings: [...new Set([...member.openings, opening])] });
  return true;
}

/**
 * Stores the codes of the member's tickets from all devices, for `MemberTickets`. Does nothing if the installation or
 * the opening does not give them out.
 * @param {Session} session @param {string} claim
 */
export async function fetchMemberCodes(session, claim) {
  try {
    const { tickets } = await session.send("POST", `${session.base}/member-tickets`, { mine: false, body: { claim } });
    for (const { booking: id, code } of tickets) listOf(session, "codes").put({ id, code });
    if (tickets.length === 0) return;
    session.remember("signed-in", true);
    if (!session.recall("person")) session.remember("person", { id: personOf(claim, session.opening) });
    session.noteClaimsIdentify();
  } catch (problem) {
    if (!(problem instanceof Problem) || ![404, 410].includes(problem.status)) throw problem;
  }
}
