// @ts-check
// The page's side of signing in and out. A page serves one person, and reloads when somebody else takes over.

import { button, element, fill as renderIfChanged } from "../seats/element.js";
import { currentKey, followMember, memberOf, signOut, takeSignOut } from "../shared/member.js";
import { clearFragment } from "../shared/onward.js";
import { Problem, Session, pause } from "../shared/session.js";
import { fetchMemberCodes, memberId, signIn } from "../shared/sign-in.js";

/** How long the page holds back the queue for a server that is slow to check a claim or to find tickets. */
const MAX_WAIT_MS = 3_000;

const claimInAddress = () => new URLSearchParams(location.hash.slice(1)).get("claim");
/** A claim that lasts too long gives no tickets, but is valid for joining. @param {Problem} problem */
const isInvalidClaim = ({ kind, document }) => kind === "claim-refused" && document.reason !== "long-lived";

export class Membership {
  /** The claim whose tickets have not been requested yet. @type {string | null} */
  #claim = null;
  #links = element("span", { class: "links" });
  isLoading = false;
  /** Whether the server could not be asked about the claim. */
  hasFailed = false;
  /** Whether the server has refused the latest claim, so the member's place and tickets may be missing. */
  isRefused = false;

  /** Signs in or out as the page's address says. @param {string} opening */
  static async start(opening) {
    takeSignOut();
    const claim = claimInAddress();
    if (!claim) return new Membership(opening);
    clearFragment();
    let isRefused = false;
    const isUsable = await signIn(opening, claim, { retryForMs: MAX_WAIT_MS }).catch((problem) => {
      if (!(problem instanceof Problem)) throw problem;
      // A join with this claim is refused too, and the page then explains that.
      isRefused = isInvalidClaim(problem);
      return isRefused;
    });
    const membership = new Membership(opening);
    if (isUsable) membership.#use(claim);
    else membership.hasFailed = true;
    membership.isRefused = isRefused;
    return membership;
  }

  /** @param {string} opening */
  constructor(opening) {
    this.session = new Session(opening, { key: currentKey(opening) });
    document.getElementById("attention")?.after(this.#links);
    followMember(() => {
      if (currentKey(opening) === this.session.key) return;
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
  }

  /** Follows a link to the page that is already open. Returns whether it brought the same member a new claim. */
  followAddress() {
    takeSignOut();
    const claim = claimInAddress();
    if (!claim) return false;
    if (memberId(claim) !== memberOf(this.session.opening)) {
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
    const offersSignIn = Boolean(onSignIn) && (!isSignedIn || this.isRefused);
    this.#links.hidden = !isSignedIn && !offersSignIn;
    renderIfChanged(this.#links, [words.signIn, isSignedIn, offersSignIn], () => [
      ...(offersSignIn ? [button("sign-in", words.signIn, onSignIn, { class: "link" })] : []),
      ...(isSignedIn ? [button("sign-out", words.signOut, signOut, { class: "link" })] : []),
    ]);
  }
}
