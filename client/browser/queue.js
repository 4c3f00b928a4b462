// @ts-check
// The queue store: the state and commands of a `Visit`, kept consistent across a browser's tabs.

import { currentKey, currentSession, guestKey, memberOf } from "../../web/shared/member.js";
import { Session } from "../../web/shared/session.js";
import { WaitFollower } from "../../web/venues/wait-follower.js";
import { aheadNow } from "../../web/waiting-room/place.js";
import { Visit } from "../../web/waiting-room/visit.js";
import { UsherError } from "../errors.js";
import { Store, closedError, reuse, toUsherError } from "./store.js";
import { isMemberHidden } from "./unchecked-sign-ins.js";

/** @import { QueueOptions, QueueState, VenueRequest } from "../browser.js" */
/** @import { Problem } from "../../web/shared/session.js" */

/** @type {Omit<QueueState, "isBusy" | "error">} */
const INITIAL_STATE = {
  phase: "loading",
  status: null,
  member: null,
  ticket: null,
  number: null,
  estimatedNumber: null,
  ahead: null,
  eta: null,
  deadline: null,
  isWaitlisted: false,
  hasDeclined: false,
  awaitedVenue: null,
  call: null,
  isDeviceOnly: false,
  hasMoved: false,
  missedTurns: null,
  isSaved: true,
  connectionError: null,
};

/** Whether the visitor or the sale has moved on, so that an earlier refusal says nothing about the next command.
 * @param {Pick<QueueState, "phase" | "status">} before @param {Pick<QueueState, "phase" | "status">} after */
export const hasMovedOn = (before, after) =>
  before.phase !== "loading" &&
  (before.phase !== after.phase || (before.status?.state !== "open" && after.status?.state === "open"));

/** @param {import("../../web/shared/stored-wait.js").Wait} wait */
const describeWait = ({ venue, seats, wheelchair, ahead }) => ({ venue, hall: null, seats, wheelchair, ahead });

export class QueueController {
  /** Called with each opening status, including the stored copy that is used during an outage. */
  onStatus = (/** @type {any} */ _status) => {};
  /** Called when the codes of the member's tickets have been stored. @type {() => Promise<unknown> | void} */
  onCodes = () => {};
  /** Resolves once the seats store has tried to load this device's holds and bookings. @type {Promise<unknown>} */
  purchasesLoaded = Promise.resolve();
  /** This queue's store, and its seats store if it has one. @type {Pick<Store<any>, "clearError">[]} */
  stores = [];
  /** The latest `already-served` refusal, until a join succeeds. @type {Problem | null} */
  servedRefusal = null;
  #closeController = new AbortController();
  closed = this.#closeController.signal;
  /** @type {QueueState["connectionError"]} */
  #connectionError = null;
  /** @type {Promise<void> | null} */
  #joining = null;
  #hasStarted = false;
  #handovers;
  /** @type {WaitFollower} */
  #waitFollower;

  /** @param {QueueOptions} options @param {() => void} onStart */
  constructor({ baseUrl, opening, retryForMs = 120_000 }, onStart) {
    if (typeof baseUrl !== "string" || !opening) throw new TypeError("`createQueue` needs `baseUrl` and `opening`.");

    const options = { baseUrl: baseUrl.replace(/\/+$/, ""), retryForMs };
    this.session = isMemberHidden(opening)
      ? new Session(opening, { ...options, key: guestKey(opening) })
      : currentSession(opening, options);
    this.#handovers = this.session.recall("handovers");
    /** @type {Store<Omit<QueueState, "isBusy" | "error">>} */
    this.store = new Store({
      initial: INITIAL_STATE,
      read: (previous) => this.#read(previous),
      start: () => {
        onStart();
        return this.#start();
      },
      outdatesError: hasMovedOn,
      closed: this.closed,
      onUseAfterClose: this.reportClosed,
    });
    this.stores.push(this.store);
    const { publish } = this.store;
    const onChange = () => {
      this.#waitFollower.follow();
      publish();
    };
    const announce = (/** @type {any} */ status) => {
      this.onStatus(status);
      onChange();
    };
    this.visit = new Visit(this.session, {
      onRejoin: async (endedAs) => {
        this.session.remember("last-visit", endedAs);
        await this.session.beginAnew();
        this.visit.place.forget();
      },
      onStatus: (status) => {
        this.session.noteServerTime(status.server_time);
        announce(status);
      },
      onStoredStatus: announce,
      onTicket: onChange,
      onHeartbeat: publish,
      onViewHealth: publish,
      onTrouble: this.onTrouble,
    });
    this.#waitFollower = new WaitFollower(this.visit, onChange);
  }

  /** False once somebody else uses the browser, or a sign-in has handed this member more of what it had stored. */
  get isCurrent() {
    const { session } = this;
    const key = isMemberHidden(session.opening) ? guestKey(session.opening) : currentKey(session.opening);
    return session.key === key && session.recall("handovers") === this.#handovers;
  }

  /** The latest known fields of the queue ticket, or null. @returns {any} */
  get ticket() {
    return this.visit.place.ticket;
  }

  /** The state in which the last visit ended, also after a refused join has replaced its queue ticket.
   * @returns {string | null} */
  get lastVisitState() {
    return this.visit.place.isOver ? this.ticket.state : this.session.recall("last-visit");
  }

  onTrouble = (/** @type {Problem | null} */ problem) => {
    // Requests fail after `close()` without being sent, which says nothing about the connection.
    if (this.closed.aborted) return;
    this.#connectionError = problem && toUsherError(problem);
    if (!problem) this.clearErrors({ onlyIfRetryable: true });
    this.store.publish();
  };

  reportClosed = () => {
    if (this.#connectionError?.kind !== "queue-closed") this.#connectionError = closedError();
    this.store.publish();
  };

  /** @param {{onlyIfRetryable?: boolean}} [options] */
  clearErrors(options) {
    for (const store of this.stores) store.clearError(options);
  }

  /** Calls `listener` when another tab stores a new value under the session's key plus `suffix`.
   * @param {string} suffix @param {() => void} listener */
  #onOtherTab(suffix, listener) {
    const onStorage = (/** @type {StorageEvent} */ { key }) => key === this.session.key + suffix && listener();
    globalThis.addEventListener?.("storage", onStorage, { signal: this.closed });
  }

  /** Runs a command, and has the other tabs reload the queue ticket. @template T @param {() => Promise<T>} command */
  run(command) {
    this.clearErrors();
    return this.store.run(
      async () => {
        const result = await command();
        this.onTrouble(null);
        this.session.remember("ticket-as-of", this.ticket?.as_of);
        return result;
      },
      (refusal) => this.visit.refreshAfter(refusal),
    );
  }

  /** Concurrent calls share one join request. Otherwise each could create its own secret and take a place in the queue.
   * @param {string} [claim] */
  join(claim) {
    this.#joining ??= this.run(async () => {
      if (claim) this.session.useClaim(claim);
      await this.visit.join(this.onTrouble).catch((/** @type {Problem} */ problem) => {
        if (problem.kind === "already-served") this.servedRefusal = problem;
        throw problem;
      });
      this.servedRefusal = null;
      this.session.forget("last-visit");
    }).finally(() => {
      this.#joining = null;
    });
    return this.#joining;
  }

  /** @param {string} [venue] */
  async enter(venue) {
    const pass = await this.run(() => this.visit.enter(this.onTrouble, venue));
    // An app offers seats next, and `seatsAllowed` depends on what has become of earlier bookings.
    await this.purchasesLoaded;
    return pass;
  }

  /** @param {VenueRequest} request */
  async waitForVenue({ venue, seats = 1, wheelchair = false }) {
    const { session } = this;

    // usher would take a misspelt venue for a plain decline, and the turn would be gone.
    const url = `${session.base}/venues?venue=${encodeURIComponent(venue ?? "")}`;
    const counts = await session.request("GET", url).catch(() => null);
    if (counts?.wide && counts.venues.length === 0) {
      const detail = "No showing is on sale there. Pass the `venue` of one of the opening's showings.";
      throw new UsherError(422, { type: "urn:usher:problem:invalid", field: "venue", detail });
    }

    await this.visit.decline(this.onTrouble, { venue, seats, wheelchair });
  }

  async leave() {
    const { session, onTrouble } = this;
    const isInside = this.ticket?.state === "inside";
    this.visit.place.told(await (isInside ? session.leaveWindow(onTrouble) : session.leave(onTrouble)));
  }

  /** @param {Error} reason What unfinished commands reject with. */
  close(reason) {
    this.#closeController.abort(reason);
    this.visit.stop();
  }

  async #start() {
    const { session, visit } = this;
    let secretLoaded = session.begin();
    this.#onOtherTab("", () => {
      const formerTicket = session.ticket;
      secretLoaded = session.begin().then(() => {
        // A different ticket means that the other tab has joined again, so forget the finished visit's place.
        if (session.ticket !== formerTicket) visit.place.forget();
        this.store.publish();
      });
    });
    this.#onOtherTab(":ticket-as-of", () =>
      secretLoaded.then(() => visit.refreshTicket(session.recall("ticket-as-of"))),
    );
    await secretLoaded;
    this.#waitFollower.listen(this.closed);
    await visit.start();
    this.#hasStarted = true;
    this.store.publish();
  }

  /** @param {Pick<QueueState, "eta" | "awaitedVenue" | "call">} [previous] */
  #read(previous) {
    const { ticket } = this;
    const { status, place } = this.visit;
    const isLoading = !status || !this.#hasStarted || (!ticket && place.isLive);
    const awaited = !isLoading && place.isWaitingForVenue ? place.awaited : null;
    // The API says `waiting` for a visitor who waits for a venue, but apps have been written for `away`.
    const phase = isLoading ? "loading" : awaited ? "away" : (ticket?.state ?? "outside");
    // The ticket can still have fields from an earlier state, so read only those that apply to the current phase.
    const isQueued = phase === "waiting" || phase === "away";
    const deadline = phase === "admitted" ? ticket.enter_by : phase === "inside" ? ticket.leave_by : null;
    const hasPosition = isQueued && typeof ticket.ahead === "number";
    const call = phase === "admitted" || phase === "inside" ? place.awaited?.call : null;
    const member = memberOf(this.session.opening);
    return {
      phase,
      status,
      member,
      ticket: ticket ? (this.session.ticket ?? null) : null,
      number: ticket?.number ?? null,
      estimatedNumber: ticket?.number ? null : place.estimatedNumber,
      ahead: hasPosition ? aheadNow(ticket, place.served, status.serving_number) : null,
      eta: reuse(previous?.eta, (isQueued && !place.views.isDown && !status.held_up && ticket.eta) || null),
      deadline: deadline ?? null,
      isWaitlisted: isQueued && place.isWaitlisted,
      hasDeclined: isQueued && place.hasDeclined,
      awaitedVenue: reuse(previous?.awaitedVenue, awaited && describeWait(awaited)),
      call: reuse(previous?.call, call ?? null),
      isDeviceOnly: Boolean(member) && place.isLive && this.session.person === null,
      hasMoved: phase === "left" && Boolean(ticket.moved_to),
      missedTurns: this.visit.missedTurns.count,
      isSaved: this.session.isSaved,
      connectionError: this.#connectionError,
    };
  }
}
