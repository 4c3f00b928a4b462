// @ts-check
// The page's side of signing in and out. A page serves one person, and reloads when somebody else takes over.

import { button, element, fill as renderIfChanged } from "../seats/element.js";
import {
  claimInAddress,
  currentKey,
  currentSession,
  followMember,
  guestKey,
  memberOf,
  signOut,
  takeSignOut,
} from "../shared/member.js";
import { clearFragment, organiserUrl } from "../shared/onward.js";
import { Problem, Session, pause } from "../shared/session.js";
import { fetchMemberCodes, isInvalidClaim, memberId, signIn } from "../shared/sign-in.js";
import { isMemberHidden, isOtherMember, settleClaim, takeClaim } from "../shared/tab-claim.js";

/** How long the page holds back the queue for a server that is slow to find tickets. */
const MAX_WAIT_MS = 3_000;
/** Long enough to repeat a request whose response was lost. */
const RETRY_SIGN_IN_FOR_MS = 10_000;
/** If the sign-in page has not loaded by then, the member may continue without it. */
const SIGN_IN_HANGS_AFTER_MS = 4_000;
/** A member who is back from the sign-in page within this time is not sent there again. */
const RENEWAL_LASTS_MS = 600_000;

/** @typedef {{holdsWish: boolean}} Join How the member was about to join when they left for a claim. */

export class Membership {
  /** The claim whose tickets have not been requested yet. @type {string | null} */
  #claim = null;
  #links = element("span", { class: "links" });
  #isLeaving = false;
  #isSignInHanging = false;
  /** The join to continue, now that its claim has arrived. @type {Join | undefined} */
  pendingJoin;
  isLoading = false;
  /** Whether the server could not be asked about the claim. */
  hasFailed = false;
  /** Whether the server has refused the latest claim, so the member's place and tickets may be missing. */
  isRefused = false;

  /** Signs in or out as the page's address says. @param {string} opening */
  static async start(opening) {
    takeSignOut();
    const record = takeClaim(opening);
    if (!record) return new Membership(opening);

    const { claim, attempt } = record;
    let isRefused = false;
    const isUsable = await signIn(opening, claim, { retryForMs: RETRY_SIGN_IN_FOR_MS }, attempt).catch((problem) => {
      if (!(problem instanceof Problem)) throw problem;
      isRefused = isInvalidClaim(problem);
      return false;
    });
    if (isUsable || isRefused) settleClaim(record, isRefused);

    const membership = new Membership(opening);
    const isMember = Boolean(memberOf(opening));
    // Where a claim is required, a join with this one is refused too, and the page then explains that.
    if (isUsable || (isRefused && !isMember)) membership.#use(claim);
    else membership.hasFailed = !isRefused;
    membership.isRefused = isRefused;
    return membership;
  }

  /** @param {string} opening */
  constructor(opening) {
    const isHidden = isMemberHidden(opening);
    this.session = isHidden ? new Session(opening, { key: guestKey(opening) }) : currentSession(opening);
    document.getElementById("attention")?.after(this.#links);
    followMember(() => {
      // The Back button can restore this page from the sign-in page.
      this.#isLeaving = false;
      if (isMemberHidden(opening) === isHidden && (isHidden || currentKey(opening) === this.session.key)) return;

      this.session.stop();
      document.body.hidden = true;
      // The address can have the previous member's ticket.
      if (!claimInAddress()) clearFragment();
      location.reload();
    });
  }

  /** @param {string} claim */
  #use(claim) {
    this.isRefused = false;
    this.session.useClaim(claim);
    if (memberOf(this.session.opening)) this.#claim = claim;
    this.pendingJoin = this.#renewal?.join;
    this.session.forget("renewal");
  }

  /** The recent visit to the sign-in page that has brought no claim yet. @returns {{join?: Join} | null} */
  get #renewal() {
    const renewal = this.session.recall("renewal");
    return Date.now() - renewal?.at < RENEWAL_LASTS_MS ? renewal : null;
  }

  /** What a member without a fresh claim can do about it; null for anybody else. */
  withoutClaim() {
    if (!memberOf(this.session.opening)) return null;

    this.session.dropExpiredClaim();
    if (this.session.hasClaim) return null;
    return organiserUrl("sign-in") && (this.#isLeaving || !this.#renewal) ? "renew" : "continue";
  }

  /** Whether the next join will lack the visitor's claim. Drops a guest's refused claim if the opening needs none.
   * @param {{claim_needed: boolean}} rules */
  continuesWithoutClaim(rules) {
    if (rules.claim_needed) return false;
    if (memberOf(this.session.opening)) return this.withoutClaim() === "continue";

    if (this.isRefused) this.session.useClaim(null);
    return this.isRefused;
  }

  get isOtherMember() {
    return isOtherMember(this.session.opening);
  }

  /** Makes signing out the main action, if a join would be in another member's name.
   * @param {any} shown The scene. @param {any} words */
  offerSignOut(shown, words) {
    const join = [shown.action, shown.second].find((each) => ["join", "again"].includes(each?.does));
    if (!join || !this.isOtherMember || this.withoutClaim() !== "continue") return;

    shown.action = { does: "signOut", text: words.signOut };
    shown.second = join;
  }

  /** Whether a member's place was taken without their claim, so that its ticket will be on this device only. */
  get hasGuestsPlace() {
    return Boolean(memberOf(this.session.opening)) && this.session.person === null;
  }

  /** Leaves for the organiser's sign-in page. Calls `onHang` if this page is still there after a few seconds.
   * @param {string} language @param {() => void} onHang @param {Join} [join] */
  requestClaim(language, onHang, join) {
    this.#isLeaving = true;
    this.session.remember("renewal", { at: Date.now(), join });
    location.assign(organiserUrl("sign-in", { opening: this.session.opening, language }) ?? "");

    setTimeout(() => {
      if (!this.#isLeaving) return;
      this.#isLeaving = false;
      this.#isSignInHanging = true;
      onHang();
    }, SIGN_IN_HANGS_AFTER_MS);
  }

  /** Cancels the way to a sign-in page that hangs. It could otherwise replace this page at any time. */
  stopLeaving() {
    if (this.#isSignInHanging) stop();
    this.#isSignInHanging = false;
  }

  /** Follows a link to the page that is already open. Returns whether it brought the same member a new claim. */
  followAddress() {
    takeSignOut();
    const claim = claimInAddress();
    if (!claim) return false;

    const { opening } = this.session;
    if (memberId(claim) !== memberOf(opening) || isMemberHidden(opening) || this.isOtherMember) {
      document.body.hidden = true;
      location.reload();
      return false;
    }
    clearFragment();
    this.#use(claim);
    return true;
  }

  /**
   * Requests the member's tickets, once for each claim.
   * @param {{state: string}} status
   * @param {() => Promise<unknown>} onCodes
   * @param {() => void} onChange
   */
  async findTickets({ state }, onCodes, onChange) {
    const claim = this.#claim;
    this.#claim = null;
    // Nobody has a ticket before the draw, which is when the crowd arrives.
    if (!claim || ["scheduled", "drawing"].includes(state)) return;
    this.isLoading = true;
    const loaded = fetchMemberCodes(this.session, claim).then(onCodes, (problem) => {
      if (!(problem instanceof Problem)) throw problem;
      this.isRefused = isInvalidClaim(problem);
      onChange();
    });
    await Promise.race([loaded, pause(MAX_WAIT_MS)]);
    this.isLoading = false;
    onChange();
  }

  /** @param {any} words @param {(() => void) | null} onSignIn Null if the page has no use for a sign-in link. */
  render(words, onSignIn) {
    const isSignedIn = Boolean(memberOf(this.session.opening));
    const offersSignIn = Boolean(onSignIn) && (!isSignedIn || this.isRefused || this.withoutClaim() === "continue");
    this.#links.hidden = !isSignedIn && !offersSignIn;
    renderIfChanged(this.#links, [words.signIn, isSignedIn, offersSignIn], () => [
      ...(offersSignIn ? [button("sign-in", words.signIn, onSignIn, { class: "link" })] : []),
      ...(isSignedIn ? [button("sign-out", words.signOut, signOut, { class: "link" })] : []),
    ]);
  }
}
