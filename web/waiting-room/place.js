// The own ticket: asked for seldom. The opening's status, which all share,
// tells in between how far the line has moved, and when it may be one's turn.

import { Problem, pollIn } from "../shared/session.js";

const OVER = ["done", "left", "spent"];
export const UNDRAWN = ["scheduled", "drawing"];
const AGAIN_MS = 5_000;
/** For so long it is told why a position rose. */
const RISEN_MS = 60_000;
/** A shorter time says little about the queue's speed. */
const MEASURED_MS = 60_000;

/** How many are ahead by now, of `ahead` when `served` was the serving number:
 * as large a part of them as there are numbers left between. */
export function aheadNow({ ahead, number }, served, servedNow) {
  const between = number - served - 1;
  if (served === null || between <= 0 || servedNow <= served) return ahead;
  return Math.ceil((ahead * Math.max(number - servedNow - 1, 0)) / between);
}

/** When the turn comes at the speed between two heartbeats; null if they tell none. */
function etaOf(before, now) {
  // The serving number also passes visitors who are away, and the position also falls when visitors leave.
  const admitted = before?.ahead ? Math.min(now.serving_number - before.serving_number, before.ahead - now.ahead) : 0;
  if (admitted <= 0 || now.at - before.at < MEASURED_MS) return null;
  const expected = new Date(now.at + ((now.ahead + 1) * (now.at - before.at)) / admitted).toISOString();
  return { expected, early: expected, late: expected };
}

export class Place {
  /** As far as it is known; null: there is none. */
  ticket = null;
  /** The serving number when the ticket was asked for; null: not known yet. */
  served = null;
  isWaitlistRefused = false;
  #roseAt = -Infinity;
  #status = null;
  #asking = null;
  #timer = 0;
  #dueAt = Infinity;
  /** Counts what other answers told of the ticket. */
  #told = 0;
  /** The serving number that made the page ask. */
  #heeded = 0;
  /** While the page is quiet: what the last heartbeat said, and when. */
  #quiet = null;

  /** `onTicket` hears of each change, `onTrouble` of each failure. */
  constructor(session, { onTicket, onTrouble }) {
    Object.assign(this, { session, onTicket, onTrouble });
  }

  /** Whether more are ahead than shortly before: somebody came back whose place was kept. */
  get hasRisen() { return Date.now() - this.#roseAt < RISEN_MS; }

  get isOver() { return OVER.includes(this.ticket?.state); }

  /** Takes note of what a command's answer says of the ticket. */
  told(ticket) {
    this.#told += 1;
    this.#take(ticket);
  }

  /** A new visitor has no ticket yet. */
  forget() {
    this.#told += 1;
    [this.ticket, this.served, this.#heeded] = [null, null, 0];
  }

  /** How many turns were missed, as far as this device saw it. */
  get missed() { return this.session.recall("missed") ?? 0; }

  /** The ticket's document does not say so, so this device remembers it. */
  get isWaitlisted() { return this.session.recall("waitlisted") === true; }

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

  /** Takes the position from a heartbeat instead of asking for it; asks again with null. */
  setQuiet(quiet) {
    const [before, now] = [this.#quiet, this.session.now()];
    this.#quiet = quiet && { ...quiet, at: now };
    if (!quiet) {
      if (before && this.#changes) this.ask();
      return;
    }
    // After a join, the first request for the place may still be under way.
    if (quiet.ahead === null || !Number.isInteger(this.ticket?.ahead)) return;
    if (!before) this.#cancel();
    const { ahead, serving_number: served } = quiet;
    this.ticket = { ...this.ticket, ahead, position: ahead + 1, eta: etaOf(before, this.#quiet) ?? this.ticket.eta };
    this.served = served;
  }

  #take(ticket) {
    // A visitor on the waitlist is away only after missing their turn, which takes them off it.
    if (ticket.state === "away" && (this.ticket?.state === "admitted" || this.isWaitlisted)) {
      this.session.remember("missed", this.missed + 1);
      this.session.forget("waitlisted");
    }
    this.ticket = { ...this.ticket, ...ticket };
    this.onTicket();
  }

  /** Asks now, true of `after` where it is given; one request at a time. */
  ask(after) {
    if (this.#asking && after) return this.#asking.then(() => this.ask(after));
    this.#asking ??= this.#ask(after ?? this.ticket?.as_of).finally(() => { this.#asking = null; });
    return this.#asking;
  }

  async #ask(after) {
    this.#cancel();
    const [told, served] = [this.#told, this.#status?.serving_number ?? null];
    try {
      const ticket = await this.session.ticketNow(after);
      // A command was answered meanwhile, and this may be from before it.
      if (told !== this.#told) return this.#askIn(0);
      const before = this.ticket?.ahead ?? null;
      if (before !== null && ticket.ahead > aheadNow(this.ticket, this.served, served)) this.#roseAt = Date.now();
      this.served = served;
      this.#take(ticket);
      if (this.#changes && !this.#quiet) this.#askIn(pollIn(ticket.poll_after_ms, this.#status?.poll_jitter));
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (problem.status === 404) return;
      this.onTrouble(problem);
      this.#askIn(pollIn(Math.max((problem.retryAfterS ?? 0) * 1_000, AGAIN_MS)));
    }
  }

  /** Takes note of the opening's status: asks at once when the line has come as
   * far as the own number. Of what concerns all at the same moment, each page
   * asks at a moment of its own. */
  follow(status) {
    const before = this.#status?.state;
    // A quiet page hears of the draw from its heartbeat, and may have its place already.
    const isKnown = this.#quiet && UNDRAWN.includes(before) && this.ticket?.eta;
    const changed = before !== undefined && before !== status.state && !isKnown;
    this.#status = status;
    // After a reload the ticket may be known first.
    if (this.ticket) this.served ??= status.serving_number;
    if (!this.#changes) return;
    const { number } = this.ticket;
    if (number > this.#heeded && status.serving_number >= number) {
      this.#heeded = status.serving_number;
      this.ask(status.as_of);
    } else if (changed || (this.#dueAt === Infinity && !this.#asking && !this.#quiet)) {
      this.#askIn(Math.random() * status.poll_after_ms, status.as_of);
    }
  }

  /** Whether the ticket may change without a word of the visitor's: in the
   * lobby it does not before the draw. */
  get #changes() {
    if (!this.ticket || this.isOver) return false;
    return Boolean(this.ticket.number) || !UNDRAWN.includes(this.#status?.state);
  }

  #cancel() {
    clearTimeout(this.#timer);
    this.#dueAt = Infinity;
  }

  #askIn(ms, after) {
    if (Date.now() + ms >= this.#dueAt) return;
    this.#dueAt = Date.now() + ms;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.ask(after), ms);
  }
}
