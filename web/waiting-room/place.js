// The own ticket: asked for seldom. The opening's status, which all share,
// tells in between how far the line has moved, and when it may be one's turn.

import { backDelayMs, estimateRank } from "./rank.js";
import { ViewHealth } from "./view-health.js";
import { isOlder, newest } from "../shared/as-of.js";
import { Problem, isTicketOver, longestPollIn, pause, pollIn } from "../shared/session.js";
import { currentWait, storeWait } from "../shared/stored-wait.js";

const QUEUED = ["waiting", "away"];
const UNDRAWN = ["scheduled", "drawing"];
const AGAIN_MS = 5_000;
/** The `poll_after_ms` of a visitor who is inside. */
const INSIDE_POLL_MS = 10_000;
/** No status announces a call, so a visitor who waits for a venue polls: this often for each place from its front, and
 * several times within the five minutes of the shortest call. */
const VENUE_POLL_MS = 3_000;
const MAX_VENUE_POLL_MS = 48_000;
/** For so long it is told why a position rose. */
const RISEN_MS = 60_000;
/** A visitor whose number arrives sooner than this is not shown an estimate. */
const SHOW_ESTIMATE_MS = 3_000;
/** How far the page's idea of the server's time can be off. */
const CLOCK_ERROR_MS = 3_000;
/** How long the page waits for the view's details before it acts on the writer's state alone. */
const VIEW_WAIT_MS = 1_500;
/** What a heartbeat does not report. The values from an earlier state would be wrong. */
const NO_DETAILS = { position: null, ahead: null, eta: null, chance: null, enter_by: null, leave_by: null };

/** How many are ahead by now, of `ahead` when `served` was the serving number:
 * as large a part of them as there are numbers left between. */
export function aheadNow({ ahead, number }, served, servedNow) {
  const between = number - served - 1;
  if (served === null || between <= 0 || servedNow <= served) return ahead;
  return Math.ceil((ahead * Math.max(number - servedNow - 1, 0)) / between);
}

export class Place {
  /** As far as it is known; null: there is none. @type {any} */
  ticket = null;
  /** The serving number when the ticket was asked for; null: not known yet. */
  served = null;
  isWaitlistRefused = false;
  /** The finished draw, if it was fetched for the estimate. */
  draw = null;
  /** Shown until the exact number is fetched; null if that takes only a moment. */
  estimatedNumber = null;
  #roseAt = -Infinity;
  #status = null;
  #asking = null;
  #timer = 0;
  #dueAt = Infinity;
  /** Counts what other answers told of the ticket. */
  #told = 0;
  /** The serving number that made the page ask. */
  #heeded = 0;
  /** When the ticket was first known to exist, by the server's clock. */
  #knownAt = null;
  #hasDeferred = false;
  #isStopped = false;
  /** Set while the first request after the draw is postponed: the lowest plausible number, and when it was estimated. */
  #deferral = null;
  /** The live ticket that this device knew before the page was loaded, until the server has confirmed or denied it. */
  #unconfirmed;

  /** `onTicket` hears of each change, `onTrouble` of each failure. */
  constructor(session, { onTicket, onTrouble }) {
    Object.assign(this, { session, onTicket, onTrouble });
    this.views = new ViewHealth(session);
    this.#unconfirmed = session.recall("place");
  }

  /** Whether the visitor has a place, or probably has one. */
  get isLive() { return this.ticket ? !this.isOver : Boolean(this.#unconfirmed); }

  /** Whether more are ahead than shortly before: somebody came back whose place was kept. */
  get hasRisen() { return Date.now() - this.#roseAt < RISEN_MS; }

  get isOver() { return isTicketOver(this.ticket); }

  /** Takes note of what a command's answer says of the ticket. */
  told(ticket) {
    this.#told += 1;
    // The short interval of a turn is over.
    if (ticket.state === "inside") {
      this.#dueAt = Infinity;
      this.#askIn(pollIn(INSIDE_POLL_MS));
    }
    this.#take(ticket);
  }

  stop() {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** A new visitor has no ticket yet. */
  forget() {
    this.#told += 1;
    [this.ticket, this.served, this.#heeded, this.#unconfirmed] = [null, null, 0, null];
    this.session.forget("place");
    [this.estimatedNumber, this.#knownAt, this.#hasDeferred, this.#deferral] = [null, null, false, null];
  }

  /** The ticket's document does not say so, so this device remembers it. */
  get isWaitlisted() { return this.session.recall("waitlisted") === true; }

  /** Whether the visitor has passed up the free seats since their last admission. */
  get hasDeclined() { return this.session.recall("declined") === true; }

  /** The visitor's wait for one venue, if any. It lasts through a call, until the first hold. */
  get awaited() { return this.isLive ? currentWait(this.session) : null; }

  /** Whether the visitor waits for a venue, and has not been called. */
  get isWaitingForVenue() { return Boolean(this.awaited) && QUEUED.includes(this.ticket?.state); }

  /** The server keeps a wait for a venue without heartbeats. While the views are down, only they can tell of a call. */
  get needsHeartbeats() { return this.isLive && !(this.awaited && this.ticket?.state === "waiting" && !this.views.isDown); }

  /** Gives the turn back and keeps the number. `wait` has a venue to wait for, and the party. Resolves to the
   * response's `as_of`. */
  async decline(onTrouble, wait) {
    const { waits_for: waitsFor, ...declined } = await this.session.decline(onTrouble, wait);
    storeWait(this.session, { waits_for: waitsFor, as_of: declined.as_of });
    this.session.remember("declined", true);
    if (waitsFor) this.session.forget("waitlisted");
    this.told({ ...NO_DETAILS, ...declined });
    return declined.as_of;
  }

  async joinWaitlist(onTrouble) {
    try {
      const { as_of: asOf } = await this.session.joinWaitlist(onTrouble);
      this.session.remember("waitlisted", true);
      this.isWaitlistRefused = false;
      this.told({ as_of: asOf });
    } catch (problem) {
      this.isWaitlistRefused = problem.kind === "no-waitlist";
      throw problem;
    }
  }

  /** Takes note of the state in a heartbeat's response. The view has more details, so it gets a moment to answer. */
  async noteState(state, asOf) {
    const [known, { ticket }] = [this.ticket?.state, this.session];
    if (state === known || isOlder(asOf, this.ticket?.as_of)) return;
    // The draw changes the state of the whole lobby at once.
    if (known === "lobby" && state === "waiting") {
      if (this.#status) this.#follow(this.#status);
      if (!this.views.isDown) return;
    } else {
      await this.askBriefly(asOf);
    }
    if (state === this.ticket?.state || ticket !== this.session.ticket) return;
    const { number = null, state: before, ...deadlines } = this.#unconfirmed ?? this.ticket ?? {};
    this.#take({ ticket, number, ...NO_DETAILS, ...(state === before && deadlines), state, as_of: asOf });
  }

  /** The writer does not know the ticket. */
  async noteUnknown() {
    if (this.ticket) return this.ask();
    this.forget();
    this.onTicket();
  }

  /** Like `ask`, but does not wait for a view that is slow or down. Whether the view has answered. */
  async askBriefly(after) {
    const answered = this.ask(after).then(() => !this.views.isDown);
    return !this.views.isDown && Promise.race([answered, pause(VIEW_WAIT_MS)]);
  }

  #save(before) {
    const fields = (ticket) => ({ state: ticket?.state, number: ticket?.number, enter_by: ticket?.enter_by, leave_by: ticket?.leave_by });
    if (JSON.stringify(fields(before)) === JSON.stringify(fields(this.ticket))) return;
    if (this.isOver) this.session.forget("place");
    else this.session.remember("place", { ...fields(this.ticket), as_of: this.ticket.as_of });
  }

  #take(ticket) {
    const before = this.ticket;
    if (isOlder(ticket.as_of, before?.as_of) && ticket.state !== before.state) return;
    // A visitor on the waitlist is away only after missing their turn, which takes them off it.
    if (ticket.state === "away" && this.isWaitlisted) this.session.forget("waitlisted");
    if (ticket.state && !QUEUED.includes(ticket.state)) this.session.forget("declined");
    this.ticket = { ...before, ...ticket, as_of: newest(ticket.as_of, before?.as_of) };
    this.#unconfirmed = null;
    this.#save(before);
    this.#knownAt ??= this.session.now();
    this.onTicket();
  }

  /** Asks now, true of `after` where it is given; one request at a time. */
  ask(after) {
    if (this.#asking && after) return this.#asking.then(() => this.ask(after));
    this.#asking ??= this.#ask(newest(after, this.ticket?.as_of)).finally(() => { this.#asking = null; });
    return this.#asking;
  }

  async #ask(after) {
    clearTimeout(this.#timer);
    [this.#dueAt, this.#deferral] = [Infinity, null];
    const [told, served] = [this.#told, this.#status?.serving_number ?? null];
    try {
      const ticket = await this.session.ticketNow(after);
      this.views.noteOutcome("ticket", null);
      this.views.noteTicket(ticket.as_of);
      // A command or a heartbeat was answered meanwhile, and this may be from before it.
      if (told !== this.#told || isOlder(ticket.as_of, this.ticket?.as_of)) return this.#askIn(0);
      // After a reload, a stalled view can be behind what this device knew. The first heartbeat decides.
      if (isOlder(ticket.as_of, this.#unconfirmed?.as_of)) return;
      const before = this.ticket?.ahead ?? null;
      if (before !== null && ticket.ahead > aheadNow(this.ticket, this.served, served)) this.#roseAt = Date.now();
      this.served = served;
      this.#take(ticket);
      if (this.#changes) this.#askIn(this.#pollWaitMs(ticket));
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.views.noteOutcome("ticket", problem);
      if (problem.status === 404) return;
      this.onTrouble(problem);
      this.#askIn(this.#retryWaitMs(problem), after);
    }
  }

  #pollWaitMs({ state, number, poll_after_ms: pollAfterMs }) {
    if (this.isWaitingForVenue) return pollIn(Math.min(VENUE_POLL_MS * (1 + this.awaited.ahead), MAX_VENUE_POLL_MS));
    const wait = pollIn(pollAfterMs, this.#status?.poll_jitter);
    // The serving number passed this visitor while they were away, so the status will not announce their turn.
    const isPassed = QUEUED.includes(state) && number <= this.#status?.serving_number;
    return isPassed ? Math.min(wait, longestPollIn(this.#status)) : wait;
  }

  #retryWaitMs({ retryAfterS = 0 }) {
    return Math.max(pollIn(retryAfterS * 1_000), Math.min(pollIn(AGAIN_MS), longestPollIn(this.#status)));
  }

  /** Takes note of the opening's status: asks at once when the line has come as
   * far as the own number. Of what concerns all at the same moment, each page
   * asks at a moment of its own. */
  follow(status) {
    this.views.noteStatus(status);
    this.#follow(status);
  }

  #follow(status) {
    const changed = this.#status !== null && this.#status.state !== status.state;
    this.#status = status;
    // After a reload the ticket may be known first.
    if (this.ticket) this.served ??= status.serving_number;
    if (!this.#changes) return;
    const { number } = this.ticket;
    if (!number && !this.#hasDeferred) {
      this.#defer();
    } else if (this.#deferral) {
      this.#askWhenDue();
    } else if (QUEUED.includes(this.ticket.state) && number > this.#heeded && status.serving_number >= number) {
      this.#heeded = status.serving_number;
      this.ask(status.as_of);
    } else if (changed || (this.#dueAt === Infinity && !this.#asking)) {
      this.#askIn(Math.random() * status.poll_after_ms + backDelayMs(number ?? 0, status.serving_number), status.as_of);
    }
  }

  /** Postpones the first request after the draw by the estimated number. */
  async #defer() {
    const deferral = { lowest: null, at: null };
    [this.#hasDeferred, this.#deferral] = [true, deferral];
    // A claim can take over a place after the lobby has closed. The draw then sorted the former ticket.
    const mayHaveMoved = this.session.wasSignedIn && this.#knownAt > Date.parse(this.#status.opens_at) - CLOCK_ERROR_MS;
    this.draw = mayHaveMoved ? null : await this.#finishedDraw();
    const rank = this.draw ? await estimateRank(this.draw, this.session.ticket) : { lowest: 0 };
    if (this.#deferral !== deferral) return;
    Object.assign(deferral, { lowest: rank.lowest, at: Date.now() });
    this.#askWhenDue();
    if (backDelayMs(rank.lowest, this.#status.serving_number) < SHOW_ESTIMATE_MS) return;
    // The standard deviation is at most 500 in a lobby of a million.
    this.estimatedNumber = Math.round(rank.expected / 1_000) * 1_000;
    this.onTicket();
  }

  /** Null if there is none, as in an opening that was closed before its draw. */
  async #finishedDraw() {
    for (;;) {
      try {
        const draw = await this.session.draw(this.#status.as_of);
        return draw.order_root ? draw : null;
      } catch (problem) {
        if (!(problem instanceof Problem)) throw problem;
        if (!problem.passing || this.#isStopped) return null;
        this.onTrouble(problem);
        await pause(this.#retryWaitMs(problem));
      }
    }
  }

  #askWhenDue() {
    const [{ lowest, at }, status] = [this.#deferral, this.#status];
    if (at === null) return;
    const wait = at + backDelayMs(lowest, status.serving_number) - Date.now();
    if (wait > 0) this.#askIn(wait, status.as_of);
    else this.ask(status.as_of);
  }

  /** Whether the ticket may change without a word of the visitor's: in the
   * lobby it does not before the draw. */
  get #changes() {
    if (!this.ticket || this.isOver) return false;
    return Boolean(this.ticket.number) || !UNDRAWN.includes(this.#status?.state);
  }

  #askIn(ms, after) {
    if (this.#isStopped || Date.now() + ms >= this.#dueAt) return;
    this.#dueAt = Date.now() + ms;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.ask(after), ms);
  }
}
