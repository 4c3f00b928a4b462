// @ts-check
// Keeps the stored wait for a venue up to date, without any UI. The page and the SDK both use it. Only the writer says
// what a queue ticket waits for, so this asks it seldom, and leaves it to the polled queue ticket to announce a call.

import { isOlder } from "../shared/as-of.js";
import { Problem, pollIn } from "../shared/session.js";
import { WAIT_NAME, latestWait, storeWait } from "../shared/stored-wait.js";

/** How often the count of those ahead is read again: less often the further back the visitor is. */
const REFRESH_MS = 60_000;
const REFRESH_MS_PER_AHEAD = 2_000;
const MAX_REFRESH_MS = 600_000;
const RETRY_MS = 10_000;

export class WaitFollower {
  #visit;
  #onChange;
  /** The state of the queue ticket that `#dueAt` was set for. */
  #occasion = "";
  /** When to read the details next; 0 for at once, even in a hidden tab. */
  #dueAt = Infinity;
  #isReading = false;
  /** @type {unknown} */
  #adopted;

  /** @param {import("../waiting-room/visit.js").Visit} visit @param {() => void} onChange */
  constructor(visit, onChange) {
    this.#visit = visit;
    this.#onChange = onChange;
  }

  /** Reacts to the other tabs, and to a phone that is unlocked. @param {AbortSignal} [signal] */
  listen(signal) {
    const { session, place } = this.#visit;

    const onStorage = (/** @type {StorageEvent} */ { key }) => {
      if (key !== `${session.key}:${WAIT_NAME}`) return;
      const asOf = latestWait(session)?.asOf;
      if (isOlder(place.ticket?.as_of, asOf)) void place.ask(asOf);
      this.#onChange();
    };
    const onVisibilityChange = () => {
      if (document.hidden || !place.awaited) return;
      this.#dueAt = 0;
      this.follow();
    };
    globalThis.addEventListener?.("storage", onStorage, { signal });
    globalThis.document?.addEventListener("visibilitychange", onVisibilityChange, { signal });
  }

  /** Call it whenever the queue ticket or the status has been read. */
  follow() {
    const { place, session, status } = this.#visit;
    const { ticket } = place;
    if (!ticket || !status || place.isOver) return;
    this.#adopt();

    const occasion = [session.ticket, ticket.state, ticket.enter_by, ticket.leave_by, Boolean(place.awaited)].join();
    if (occasion !== this.#occasion) {
      this.#occasion = occasion;
      // A wait that began on another device, or on a page of 0.9.0, is not stored here. It follows a turn.
      const hasHadTurn = ticket.state === "waiting" && ticket.number && ticket.number <= status.serving_number;
      this.#dueAt = place.awaited || (hasHadTurn && status.rules.decline) ? 0 : Infinity;
    }

    const isDue = this.#dueAt === 0 || (Date.now() >= this.#dueAt && !globalThis.document?.hidden);
    if (isDue && !this.#isReading) void this.#read();
  }

  async #read() {
    const { place, session } = this.#visit;
    this.#isReading = true;
    this.#dueAt = Infinity;

    let delayMs = RETRY_MS;
    try {
      // Without heartbeats, only this response can show that the views have fallen behind.
      place.views.noteHeartbeat({ state: "", as_of: (await session.details({ retries: false })).as_of });
      this.#adopt();
      const wait = place.awaited;
      delayMs = wait ? Math.min(REFRESH_MS + REFRESH_MS_PER_AHEAD * wait.ahead, MAX_REFRESH_MS) : Infinity;
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      delayMs = problem.passing ? Math.max(delayMs, (problem.retryAfterS ?? 0) * 1_000) : Infinity;
    }

    this.#isReading = false;
    this.#dueAt = Math.min(this.#dueAt, Date.now() + pollIn(delayMs));
    this.#onChange();
  }

  /** Stores the latest details, which are also read for missed turns and for the last moment to hold. */
  #adopt() {
    const { heartbeat, place, session } = this.#visit;
    const details = session.latestDetails;
    if (!details || details === this.#adopted || details.ticket !== session.ticket) return;
    this.#adopted = details;

    const stage = () => [Boolean(place.awaited), place.awaited?.call?.showing].join();
    const before = stage();
    storeWait(session, details);
    if (stage() === before) return;

    // A visitor who has missed their call is not skipped.
    if (!place.awaited) session.forget("declined");
    heartbeat.beat();
    if (isOlder(place.ticket.as_of, details.as_of)) void place.ask(details.as_of);
  }
}
