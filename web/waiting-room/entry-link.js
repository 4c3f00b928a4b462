// @ts-check
// Follows a link with `?showing=ID`, which selects that showing, and `?join=`, which is true by default with a showing.

import { element, say as setText } from "../seats/element.js";
import { beginning as formatStart } from "../seats/showings.js";
import { showingName } from "../shared/showing-name.js";
import { sentences } from "../shared/words.js";

/** @typedef {import("../seats/auditorium.js").Auditorium} Auditorium */

/** Whether joining uses up a member's only turn, which a look at the seats must not do.
 * @param {{claim_needed?: boolean, rejoin: boolean}} rules */
export const hasOneTurn = (rules) => rules.claim_needed && !rules.rejoin;

export class EntryLink {
  #joins;
  #session;
  /** The linked showing, until it turns out to be on sale or the visitor moves on. @type {string | null} */
  #unconfirmed;
  #notice = element("p", { id: "link-notice", class: "say", role: "status", hidden: true });

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    const url = new URL(location.href);
    const params = url.searchParams;
    const join = params.get("join");
    this.showing = params.get("showing");
    this.#joins = join ? join === "true" : Boolean(this.showing);
    this.#session = session;
    this.#unconfirmed = this.showing;
    document.getElementById("seat-notice")?.before(this.#notice);
    if (!join && !this.showing) return;

    // Otherwise a reload would join again.
    params.delete("showing");
    params.delete("join");
    history.replaceState(history.state, "", url);
    if (!this.showing) return;

    session.remember("showing", this.showing);
    session.remember("picked", this.showing);
    session.remember("linked", this.showing);
    session.remember("picked-at", Date.now());
  }

  /** Whether to join now. Returns true at most once.
   * @param {Auditorium} auditorium @param {any} status */
  isDue(auditorium, status) {
    const { showing } = this;
    if (!this.#joins || !status || (showing && auditorium.showings.length === 0)) return false;
    this.#joins = false;

    const details = auditorium.showingOf(showing);
    return (details ? !auditorium.isOver(details) : !showing) && !status.sold_out && !hasOneTurn(status.rules);
  }

  /** Says so if the link leads to no showing that is on sale. Call it after the hall is rendered.
   * @param {Auditorium} auditorium @param {{view: string, tag: string, words: any}} page */
  render(auditorium, { view, tag, words }) {
    if (view === "mine" || this.#session.recall("picked") !== this.showing) this.#unconfirmed = null;
    const showing = this.#unconfirmed;
    if (!showing || auditorium.showings.length === 0) return setText(this.#notice, null);

    const details = auditorium.showingOf(showing);
    if (details && !auditorium.isOver(details)) {
      this.#unconfirmed = null;
      setText(this.#notice, null);
      // A showing that has just been added can be missing from the first list.
      if (auditorium.showing) queueMicrotask(() => void auditorium.look(showing));
      return;
    }

    const isToldByHall = auditorium.showing === showing && !document.getElementById("showing-notice")?.hidden;
    const hasOthers = auditorium.showings.some((other) => !auditorium.isOver(other));
    const problem = details
      ? `${formatStart(tag, details)} · ${showingName(tag, details)}: ${details.cancelled ? words.showingCancelled : words.saleOver}`
      : words.showingUnknown;
    setText(this.#notice, isToldByHall ? null : sentences([problem, hasOthers && words.chooseOther]));
  }
}
