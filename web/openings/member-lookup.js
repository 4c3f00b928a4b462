// @ts-check
// Signs a member in on the start page, and saves the tickets that they booked on other devices.

import { seatList, seatOfPlace } from "../seats/seat-names.js";
import { currentSession, memberOf } from "../shared/member.js";
import { Problem } from "../shared/session.js";
import { fetchMemberCodes, identityOf, isInvalidClaim, listOf, mayCarryTo, signIn } from "../shared/sign-in.js";
import { settleClaim } from "../shared/tab-claim.js";

/** @typedef {import("../shared/listing.js").Listed} Listed */
/** @typedef {{tag: string, words: {seats: string}}} Language */

const OPTIONS = { retryForMs: 10_000 };
/** Keeps a list without cinemas below the member's rate limit. */
const MAX_OPENINGS = 50;

/** Saves enough of each ticket to list it and to open the door. The opening's page adds the rest.
 * @param {Listed} listed @param {string} claim @param {Language} language */
async function saveTickets({ opening, title, titles }, claim, { tag, words }) {
  const session = currentSession(opening, OPTIONS);
  const tickets = await fetchMemberCodes(session, claim);
  if (!tickets) return;

  const copies = listOf(session, "tickets");
  for (const { id, isLink } of listOf(session, "codes").items) {
    const copy = copies.get(id);
    if (copy && !isLink && !tickets.some(({ booking }) => booking === id))
      copies.put({ ...copy, isCancelled: true, code: null });
  }

  const changed = tickets.filter(({ booking, code }) => copies.get(booking)?.code?.code !== code);
  if (changed.length === 0) return;

  const { showings } = await session.showings();
  for (const { booking: id, reference, showing, places, code, qr, qr_size: size } of changed) {
    const seats = seatList(tag, places.map(seatOfPlace));
    copies.put({
      id,
      reference,
      opening,
      title,
      titles,
      seats,
      showing: showings.find((/** @type {any} */ each) => each.showing === showing),
      isCancelled: false,
      changes: [],
      facts: [[words.seats, seats]],
      code: { code, qr, size },
      savedAt: session.now(),
    });
  }
}

export class MemberLookup {
  #record;
  /** The opening that accepted the claim. @type {string | undefined} */
  #acceptedIn;
  /** While it is `checking`, the stored tickets may be the previous member's.
   * @type {"checking" | "accepted" | "failed"} */
  state = "checking";

  /** @param {import("../shared/tab-claim.js").TabClaim} record */
  constructor(record) {
    this.#record = record;
  }

  /** @param {Listed[]} openings @param {Language} language @param {() => void} onChange */
  async search(openings, language, onChange) {
    const { claim, attempt } = this.#record;
    const identity = identityOf(claim);
    const { id } = identity;
    let isRefused = false;
    let hasFailed = false;

    for (const listed of openings.slice(0, MAX_OPENINGS)) {
      const { opening, state } = listed;
      const hasSignedOut = this.#acceptedIn && memberOf(this.#acceptedIn) !== id;
      if (hasSignedOut) return;
      if (!mayCarryTo(opening, identity)) continue;

      try {
        const isSignedIn = this.#acceptedIn && memberOf(opening) === id;
        if (!isSignedIn && !(await signIn(opening, claim, OPTIONS, attempt))) break;
        settleClaim(this.#record);
        this.#acceptedIn = opening;
        this.state = "accepted";
        onChange();
        if (state !== "scheduled") await saveTickets(listed, claim, language);
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        isRefused = isInvalidClaim(problem);
        // Another opening may still accept a claim whose audience is an opening's id.
        hasFailed = problem.passing || problem.document.reason === "expired";
        if (hasFailed) break;
      }
    }

    if (isRefused) settleClaim(this.#record, true);
    if (hasFailed || !this.#acceptedIn) this.state = "failed";
    onChange();
  }
}
