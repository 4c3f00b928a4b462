// @ts-check
// One visitor's side of the queue protocol, without any UI: it connects the status feed, the queue ticket and the
// heartbeats. The waiting room page and the SDK in client/ both run on it.

import { Feed } from "./feed.js";
import { Heartbeat } from "./heartbeat.js";
import { MissedTurns } from "./missed-turns.js";
import { Place } from "./place.js";
import { StatusCopy } from "./status-copy.js";
import { isTicketOver } from "../shared/session.js";
import { latestWait, storeWait } from "../shared/stored-wait.js";

/**
 * @typedef {import("../shared/session.js").Problem} Problem
 * @typedef {((problem: Problem) => void) | undefined} OnRetry Called with each failed attempt of a command.
 *
 * @typedef {object} VisitListeners
 * @property {(status: any) => void} onStatus A status has arrived from the server.
 * @property {(status: any) => void} onStoredStatus The views are down, and the device's copy of the status stands in.
 * @property {() => void} onTicket The queue ticket has changed.
 * @property {() => void} onHeartbeat The outcome of heartbeats has changed.
 * @property {() => void} onViewHealth The views have gone down or recovered.
 * @property {(problem: Problem | null) => void} onTrouble A read has failed, or null after a successful one.
 * @property {(endedAs: string) => Promise<void>} onRejoin Must replace the secret, whose queue ticket has ended.
 */

export class Visit {
  /** The opening's latest status; null until one is known. @type {any} */
  status = null;
  #listeners;
  #statusCopy;
  #stopController = new AbortController();

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {VisitListeners} listeners
   */
  constructor(session, listeners) {
    this.session = session;
    this.#listeners = listeners;
    this.#statusCopy = new StatusCopy(session);
    this.place = new Place(session, { onTicket: () => this.#onTicket(), onTrouble: listeners.onTrouble });
    this.missedTurns = new MissedTurns(session, listeners.onTicket);
    this.heartbeat = new Heartbeat(session, this.place, listeners.onHeartbeat);
    this.feed = new Feed(session, {
      onStatus: (/** @type {any} */ status) => this.#onStatus(status),
      onTrouble: (/** @type {Problem | null} */ problem) => {
        this.place.views.noteOutcome("status", problem);
        listeners.onTrouble(problem);
      },
      onBeat: () => this.heartbeat.beatIfDue(),
    });
    this.place.views.onChange = () => {
      this.heartbeat.hurry();
      this.#useStatusCopy();
      listeners.onViewHealth();
    };
  }

  /** Loads this device's queue ticket, if any, then starts polling and heartbeats. Call `session.begin()` first. */
  async start() {
    const { place, feed, heartbeat } = this;
    const { signal } = this.#stopController;
    const catchUp = () => {
      heartbeat.beat();
      feed.look();
    };
    const onVisibilityChange = () => {
      if (document.visibilityState === "visible") catchUp();
    };
    // Browsers can be wrong about being offline, as on a VPN or a local network, so let a request decide.
    for (const event of ["online", "offline"]) globalThis.addEventListener?.(event, catchUp, { signal });
    globalThis.document?.addEventListener("visibilitychange", onVisibilityChange, { signal });
    if (this.session.known) await (place.isLive ? place.askBriefly() : place.ask());
    if (signal.aborted) return;
    feed.start();
    void heartbeat.start();
  }

  /** Ends all requests and timers. The visitor keeps their place until they are marked away. */
  stop() {
    this.#stopController.abort();
    for (const part of [this.session, this.feed, this.heartbeat, this.place]) part.stop();
  }

  /** Reloads the queue ticket after a command, from the view or, if that fails, by sending a heartbeat.
   * @param {string} [asOf] */
  async refreshTicket(asOf) {
    if (!(await this.place.askBriefly(asOf))) this.heartbeat.beat();
  }

  /** Reloads the status and the queue ticket, because a refused command means that the page's copy of one is outdated.
   * @param {Problem} refusal */
  async refreshAfter(refusal) {
    this.feed.look();
    await this.refreshTicket(refusal.document.as_of);
  }

  /**
   * Takes a place, with a new queue ticket if the last one has ended.
   * @param {OnRetry} onRetry
   * @param {() => void} [onAccepted] Called before the new queue ticket is announced.
   */
  async join(onRetry, onAccepted) {
    // The queue ticket may have ended unnoticed: another tab left the queue, or reading the queue ticket failed.
    let joined = this.place.isOver ? this.place.ticket : await this.#sendJoin(onRetry);
    if (isTicketOver(joined)) {
      await this.#listeners.onRejoin(joined.state);
      joined = await this.#sendJoin(onRetry);
    }

    onAccepted?.();
    this.place.told(joined);
    this.heartbeat.beat();
    // The lobby has no positions to ask for.
    if (joined.state !== "lobby") await this.place.askBriefly(joined.as_of);
  }

  /**
   * Enters the seat window, or renews the pass of a visitor who is inside.
   * @param {OnRetry} onRetry
   * @param {string} [venue] The venue that the visitor has come for; by default the one that they waited for.
   * @returns {Promise<string>} The pass.
   */
  async enter(onRetry, venue = latestWait(this.session)?.venue) {
    const { state, leave_by, as_of, pass } = await this.session.enter(onRetry, venue);
    this.place.told({ state, leave_by, as_of });
    return pass;
  }

  /** Gives the turn back. With `wait`, the visitor then waits for a venue, if `place.awaited` says so.
   * @param {OnRetry} onRetry @param {{venue: string, seats: number, wheelchair: boolean}} [wait] */
  async decline(onRetry, wait) {
    await this.refreshTicket(await this.place.decline(onRetry, wait));
  }

  /** Returns a visitor who waits for a venue to the queue. @param {OnRetry} onRetry */
  async stopWaiting(onRetry) {
    const { place, session } = this;
    if (!place.isWaitingForVenue) return;

    const ticket = await session.command("DELETE", "/venue-wait", { onTrouble: onRetry });
    // A call that came first stands.
    if (ticket.state === "waiting") storeWait(session, { as_of: ticket.as_of });
    session.forget("declined");
    place.told(ticket);
    this.heartbeat.beat();
    await place.askBriefly(ticket.as_of);
  }

  /** @param {OnRetry} onRetry */
  #sendJoin(onRetry) {
    // A claim can take over an older place.
    if (!this.session.hasClaim && !this.place.isLive) this.missedTurns.joinedAt = Date.now();
    return this.session.join(onRetry);
  }

  /** @param {any} status */
  #onStatus(status) {
    this.status = status;
    if (this.place.ticket) this.#statusCopy.update(status, this.place.isLive);
    this.place.follow(status);
    this.#listeners.onStatus(status);
  }

  #onTicket() {
    void this.missedTurns.follow(this.place.ticket);
    if (this.place.ticket && this.status) this.#statusCopy.update(this.status, this.place.isLive);
    this.#listeners.onTicket();
    this.#useStatusCopy();
  }

  /** Uses the status stored on the device if the page was reloaded while the views are down, so that the visitor can
   * continue. Does nothing until the visitor's queue ticket is known. */
  #useStatusCopy() {
    const { stored } = this.#statusCopy;
    if (this.status || !stored || !this.place.ticket || !this.place.views.isDown) return;
    this.status = stored;
    this.place.views.noteStatus(stored);
    this.#listeners.onStoredStatus(stored);
  }
}
