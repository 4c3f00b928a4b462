// @ts-check
// Finds out that the visitor's last call was missed or withdrawn. That can happen while the page is closed, so only the
// queue ticket's history can tell.

import { newest } from "../shared/as-of.js";
import { Problem } from "../shared/session.js";
import { latestWait } from "../shared/stored-wait.js";

/** @typedef {"missed" | "withdrawn" | null} LostCall */

/** The events after which an earlier call is no longer news. */
const STEPS = ["VenueWaitStarted", "VenueWaitStopped", "VisitorsCalled", "VisitorEntered", "AdmissionsExpired"];

/** @param {{event: string, outcome?: string}[]} events @returns {LostCall} */
export function lostCall(events) {
  const [last, before] = events
    .filter(({ event, outcome }) => STEPS.includes(event) || outcome === "withdrawn")
    .reverse();
  if (last?.outcome) return "withdrawn";

  // The entry that reports the miss as the call's outcome comes a moment later.
  return last?.event === "AdmissionsExpired" && before?.event === "VisitorsCalled" ? "missed" : null;
}

export class CallNews {
  /** @type {LostCall} */
  lost = null;
  #visit;
  #onChange;
  #occasion = "";

  /** @param {import("../waiting-room/visit.js").Visit} visit @param {() => void} onChange */
  constructor(visit, onChange) {
    this.#visit = visit;
    this.#onChange = onChange;
    document.addEventListener("visibilitychange", () => {
      if (document.hidden) return;
      this.#occasion = "";
      this.follow();
    });
  }

  follow() {
    const { missedTurns, place, session } = this.#visit;
    const wait = latestWait(session);
    const state = place.ticket?.state;
    const mayHaveLost = Boolean(wait || missedTurns.count) && ["waiting", "away", "admitted", "spent"].includes(state);

    const occasion = [session.ticket, state, mayHaveLost, wait?.isOver, wait?.call?.showing].join();
    if (occasion === this.#occasion) return;
    this.#occasion = occasion;

    if (mayHaveLost && !wait?.call) void this.#read(occasion, newest(place.ticket.as_of, wait?.asOf));
    else this.lost = null;
  }

  /** @param {string} occasion @param {string | undefined} asOf */
  async #read(occasion, asOf) {
    const history = await this.#visit.session.history(asOf).catch((problem) => {
      if (!(problem instanceof Problem)) throw problem;
    });
    if (occasion !== this.#occasion) return;

    this.lost = history ? lostCall(history.events) : null;
    this.#onChange();
  }
}
