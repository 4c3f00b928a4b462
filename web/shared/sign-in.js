// @ts-check
// Signs a member in, for the page and the SDK. Anybody can write a claim, or find an old one in the
// browser's history, so nothing that is stored goes to a member before the server has accepted theirs.

import {
  currentKey,
  currentSignIns,
  firstKey,
  firstKeyOwner,
  keyOf,
  lastClaimIn,
  memberOf,
  nextAttempt,
  setSignIns,
  takeFirstKey,
} from "./member.js";
import {
  Problem,
  Session,
  isTicketOver,
  newSecret,
  payloadOf,
  personOf,
  store,
  stored,
  storedKeys,
  ticketOf,
} from "./session.js";
import { StoredList } from "./stored-list.js";

/** @import { Identity, SignIns } from "./member.js" */
/** @typedef {{baseUrl?: string, retryForMs?: number}} Options */

const SHOWING_NAMES = ["showing", "picked", "picked-at"];
/** These follow a guest who signs in, but never go from one member to another. */
const WISH_NAMES = ["wish", "wheelchair"];
/** What is stored about the current queue ticket, besides its secret. */
const PLACE_NAMES = [
  "place",
  "person",
  "waitlisted",
  "declined",
  "venue-wait",
  "hold-by",
  "held",
  "slow-payment",
  "receipt",
  "draw",
  "lobby",
];
/** The server checks the claim before it gives one of these refusals. */
const AFTER_VALID_CLAIM = ["unknown-ticket", "subjects-destroyed", "archived"];

/** The member whom a claim names, the same in every opening. @param {string} claim */
export const memberId = (claim) => personOf(claim, "");

/** A claim that lasts too long gives no tickets, but is valid for joining. @param {Problem} problem */
export const isInvalidClaim = ({ kind, document }) => kind === "claim-refused" && document.reason !== "long-lived";

/** One person's list, without the guests' items. @param {Session} session @param {string} name @returns {StoredList<any>} */
export const listOf = ({ opening, key }, name) =>
  new StoredList(new Session(opening, { key }), name, (item) => item.hold ?? item.link ?? item.id);

/** A guest keeps what they have booked, even if a member continues their visit. @param {any} hold */
const isGuestsBooking = ({ isBooked, person }) => isBooked && person === null;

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
  const isCurrent = secret === stored(from.key);
  // A guest who signs in during their visit keeps it. Earlier releases did not store `unused`.
  if (isCurrent && from.recall("unused") === false && from.recall("place") && !from.wasSignedIn) {
    // If the view cannot tell, the visit is taken to be under way, so that a sign-in never costs a place.
    const ticket = await from
      .request("GET", `${from.base}/tickets/${await ticketOf(secret)}`, { fresh: true })
      .catch(() => null);
    return !isTicketOver(ticket);
  }

  const isSame = await isSamePerson(from, secret, claim);
  if (isSame !== null) return isSame;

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
  const holds = listOf(from, "holds").items;
  const all = [!isUnused && stored(from.key), ...holds.map((hold) => !isGuestsBooking(hold) && hold.secret)].filter(
    Boolean,
  );
  /** @type {string[]} */
  const secrets = [];
  try {
    for (const secret of new Set(all)) if (await isMembers(from, secret, claim)) secrets.push(secret);
  } catch (problem) {
    // The rest stays where it is, and the next sign-in asks again.
    if (!(problem instanceof Problem)) throw problem;
  }
  const hasLinks = from.recall("codes") || listOf(from, "tickets").items.some(({ link }) => link);
  return {
    from,
    secrets,
    isAll: !hasLinks && !holds.some(isGuestsBooking) && all.every((secret) => secrets.includes(secret)),
  };
}

/** Moves the holds, bookings and place that belong to `secrets`.
 * @param {Session} from @param {Session} to @param {string[]} secrets */
function handOver(from, to, secrets) {
  if (secrets.length > 0) to.remember("handovers", to.recall("handovers") + 1);
  for (const record of listOf(from, "holds").items) {
    const { hold, secret, bookingId } = record;
    if (!secrets.includes(secret) || isGuestsBooking(record)) continue;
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
  move(from, to, [...PLACE_NAMES, ...SHOWING_NAMES, ...WISH_NAMES]);
  store(to.key, secret);
  store(from.key, "");
}

/**
 * Asks what the claim's member gets of an opening's unowned state. Resolves to the function that hands it over.
 * @param {string} opening @param {string} claim @param {Options} options
 */
async function prepareHandover(opening, claim, options) {
  const id = memberId(claim);
  const sessionAt = (/** @type {string} */ key) => new Session(opening, { ...options, key });
  const first = firstKeyOwner(opening) ? null : await findOwn(sessionAt(firstKey(opening)), claim);
  const guest = memberOf(opening) ? null : await findOwn(sessionAt(keyOf(opening, "guest")), claim);

  return () => {
    if (first?.isAll && !firstKeyOwner(opening) && !stored(keyOf(opening, id))) takeFirstKey(opening, id);
    const own = sessionAt(keyOf(opening, id));
    for (const found of [first, guest])
      if (found && found.from.key !== own.key) handOver(found.from, own, found.secrets);
  };
}

/** The openings that may have a guest's visit, or what a member stored before 0.6.0. */
const openingsToHandOver = () =>
  storedKeys().flatMap((key) => key.match(/^usher(?:@guest)?:([^:]+):(?:place|signed-in)$/)?.[1] ?? []);

/**
 * Whether the server has accepted the claim. False if it cannot be asked, and the claim reveals nothing in this
 * opening: an overload must not keep a newcomer out of the queue. Otherwise rejects.
 * @param {Session} session @param {string} claim
 */
async function verify(session, claim) {
  try {
    await isSamePerson(session, newSecret(), claim);
    return true;
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;

    const id = memberId(claim);
    const member = memberOf(session.opening);
    const isUnanswered = problem.passing && (member ?? id) === id;
    if (isUnanswered && (member === id || !stored(keyOf(session.opening, id)))) return false;
    throw problem;
  }
}

/** Whom a claim names, unverified. @param {string} claim @returns {Identity} */
export const identityOf = (claim) => ({ id: memberId(claim), issuer: payloadOf(claim)?.iss });

/** Everybody who is signed in. 0.6.0 stored only the browser's member. */
function signedInMembers() {
  const signIns = currentSignIns();
  return signIns ? [signIns, ...(signIns.members ?? [])] : [];
}

/** @param {Identity} identity */
export const isSignedIn = ({ id }) => signedInMembers().some((member) => member.id === id);

/** Two members of one issuer are two people, so the browser has changed hands. @param {Identity} identity */
const replacesMember = ({ id, issuer }) =>
  signedInMembers().some((member) => issuer && member.issuer === issuer && member.id !== id);

/** A claim that arrived on another page must not displace the same person's sign-in with another issuer.
 * @param {string} opening @param {Identity} identity */
export const mayCarryTo = (opening, identity) =>
  (lastClaimIn(opening)?.issuer ?? identity.issuer) === identity.issuer || replacesMember(identity);

/** Whether an accepted claim covers the browser, and not only its opening. @param {Identity} identity */
export const coversBrowser = (identity) =>
  (currentSignIns()?.issuer ?? identity.issuer) === identity.issuer || replacesMember(identity);

/** @param {SignIns} signIns @param {string} opening @param {Identity} identity @returns {SignIns} */
function withClaim(signIns, opening, identity) {
  const others = (signIns.claims ?? []).filter((claim) => claim.opening !== opening);
  const members = [...(signIns.members ?? []).filter(({ issuer }) => issuer !== identity.issuer), identity];
  const openings = signIns.openings.filter((other) => other !== opening);
  if (signIns.id === identity.id) openings.push(opening);
  return { ...signIns, openings, members, claims: [...others, { opening, ...identity }] };
}

/**
 * Makes `currentKey(opening)` the key of the claim's member. Changes nothing if it fails with a `Problem`.
 * @param {string} opening @param {string} claim @param {Options} options
 * @param {number} attempt Taken when the claim arrived.
 * @returns {Promise<boolean>} False if a sign-out or another member's sign-in came in between.
 */
export async function signIn(opening, claim, options, attempt = nextAttempt()) {
  const id = memberId(claim);
  const previous = new Session(opening, { ...options, key: currentKey(opening) });
  const previousId = memberOf(opening);
  // A member who opens their own link again, perhaps offline at the door, need not wait for the server.
  if (previousId === id) previous.retryForMs = 0;
  const isAccepted = await verify(previous, claim);
  const identity = { id, issuer: isAccepted ? payloadOf(claim).iss : undefined };

  const covered = new Set([opening, ...(isAccepted && coversBrowser(identity) ? openingsToHandOver() : [])]);
  const handovers = await Promise.all([...covered].map((each) => prepareHandover(each, claim, options)));

  let signIns = currentSignIns() ?? { id: null, openings: [] };
  const isOvertaken = (signIns.attempt ?? 0) > attempt && signIns.id !== id && coversBrowser(identity);
  if (isOvertaken) return false;

  for (const handover of handovers) handover();
  const own = new Session(opening, { key: keyOf(opening, id) });
  if (previous.recall("picked-at")) move(previous, own, SHOWING_NAMES);
  const wishes = WISH_NAMES.filter((name) => previous.recall(name));
  if (!previousId) move(previous, own, wishes);
  // A join that a guest has scheduled must not use up one of the member's visits.
  own.forget("deferred");

  if (isAccepted && coversBrowser(identity))
    signIns = { ...(signIns.id === id ? signIns : { openings: [] }), ...identity, attempt };
  setSignIns(isAccepted || previousId !== id ? withClaim(signIns, opening, identity) : signIns);
  return true;
}

/**
 * Stores the codes of the member's tickets from all devices, for `MemberTickets`. Does nothing if the installation or
 * the opening does not give them out.
 * @param {Session} session @param {string} claim
 * @returns {Promise<any[] | undefined>} The tickets, if they are given out.
 */
export async function fetchMemberCodes(session, claim) {
  try {
    const { tickets } = await session.send("POST", `${session.base}/member-tickets`, { mine: false, body: { claim } });
    for (const { booking: id, code } of tickets) listOf(session, "codes").put({ id, code });
    if (tickets.length === 0) return tickets;
    session.remember("signed-in", true);
    if (!session.recall("person")) session.remember("person", { id: personOf(claim, session.opening) });
    session.noteClaimsIdentify();
    return tickets;
  } catch (problem) {
    if (!(problem instanceof Problem) || ![404, 410].includes(problem.status)) throw problem;
  }
}
