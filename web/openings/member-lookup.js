// @ts-check
// Signs a member in on the start page, and saves the tickets that they booked on other devices.

import { currentSession, memberOf } from "../shared/member.js";
import { Problem } from "../shared/session.js";
import { identityOf, isInvalidClaim, mayCarryTo, signIn } from "../shared/sign-in.js";
import { settleClaim } from "../shared/tab-claim.js";

/** @typedef {import("../shared/listing.js").Listed} Listed */
/** @typedef {{tag: string, words: {seats: string, ageRating: string}}} Language */

const OPTIONS = { retryForMs: 10_000 };
/** Keeps a list without cinemas below the member's rate limit. */
const MAX_OPENINGS = 50;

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
    // Loading can reload the page, so it must precede the sign-in, which uses up the claim.
    const { saveTickets } = await import("./ticket-copies.js");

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
        if (state !== "scheduled") await saveTickets(currentSession(opening, OPTIONS), listed, claim, language);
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
