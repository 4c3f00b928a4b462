// @ts-check
// Follows a link with `?showing=ID`, which selects that showing, and `?join=`, which is true by default with a showing.

/** Whether joining uses up a member's only turn, which a look at the seats must not do.
 * @param {{claim_needed?: boolean, rejoin: boolean}} rules */
export const hasOneTurn = (rules) => rules.claim_needed && !rules.rejoin;

export class EntryLink {
  #joins;

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    const url = new URL(location.href);
    const params = url.searchParams;
    const join = params.get("join");
    this.showing = params.get("showing");
    this.#joins = join ? join === "true" : Boolean(this.showing);
    if (!join && !this.showing) return;

    // Otherwise a reload would join again.
    params.delete("showing");
    params.delete("join");
    history.replaceState(history.state, "", url);
    if (!this.showing) return;

    session.remember("showing", this.showing);
    session.remember("picked", this.showing);
    session.remember("picked-at", Date.now());
  }

  /** Whether to join now. Returns true at most once.
   * @param {import("../seats/auditorium.js").Auditorium} auditorium @param {any} status */
  isDue(auditorium, status) {
    const { showing } = this;
    if (!this.#joins || !status || (showing && auditorium.showings.length === 0)) return false;
    this.#joins = false;

    const details = auditorium.showingOf(showing);
    return (details ? !auditorium.isOver(details) : !showing) && !status.sold_out && !hasOneTurn(status.rules);
  }
}
