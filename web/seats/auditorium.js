// Which showing is looked at, its hall, and what its seats are now. All that the page
// shows of a hall comes from here, while people wait as well as when they choose.

import { Hall } from "./hall.js";
import { SeatFeed } from "./seat-feed.js";
import { Showings, isOver } from "./showings.js";
import { Problem } from "../shared/session.js";

/** The most showings that a request can name. */
const MAX_SHOWINGS_PER_REQUEST = 100;

export class Auditorium {
  #halls = new Map();
  #hallRequests = new Map();
  #seatFeed = null;
  #showings;
  #status = null;
  #needsHall = true;
  showing = null;
  /** The hall that is looked at, once its seats are known. */
  hall = null;
  /** Whether somebody chooses here, to whom a seat matters at once. */
  #isUrgent = false;
  #freeByCategory = null;
  /** The plan of the showing that is looked at, and which of the house's seats are on sale there. */
  #plan = null;
  #released = new Set();

  /** `onHall` hears that another hall is looked at, and when it is there; `onShowings`
   * that there is another list of them; `onSeats` which seats have changed; `onTrouble`
   * each failure, and null when well. */
  constructor(session, feed, { onHall, onShowings, onSeats, onTrouble }) {
    Object.assign(this, { session, feed, onHall, onSeats, onTrouble });
    this.#showings = new Showings(session, { onShowings: () => { this.#applyShowingChanges(); this.#selectShowing(); onShowings(); }, onTrouble });
  }

  /** A waiting page's seats can be minutes old, so they are polled as soon as the visitor enters. */
  set hurries(isUrgent) {
    if (isUrgent && !this.#isUrgent && !this.feed.live) this.#seatFeed?.wake();
    this.#isUrgent = isUrgent;
  }

  get showings() { return this.#showings.list; }

  /** Takes note of a status: asks for the showings where there is another list of
   * them, and looks at one as long as somebody `looks`. */
  follow(status, needsHall) {
    this.#status = status;
    this.#needsHall = needsHall;
    this.#showings.follow(status);
    if (!needsHall || !this.showing) this.#selectShowing();
  }

  /** Staff may have given the showing another hall, changed its prices, or put the house's seats on sale. */
  #applyShowingChanges() {
    const details = this.showingOf(this.showing);
    if (!details) return;
    if (details.plan !== this.#plan) {
      this.showing = null;
      return void this.look(details.showing);
    }
    this.#reprice();
    const touched = [...this.#released, ...details.released ?? []];
    this.#released = new Set(details.released);
    if (touched.length > 0) this.#applySeatChanges(this.#seatFeed, touched);
  }

  /** Showings with the same plan share a hall, which has the prices of the one that is looked at. */
  #reprice() { this.hall?.reprice(this.showingOf(this.showing).prices); }

  /** The showing that was looked at before, even if it is no longer sold: only the visitor changes it. Else the
   * first that is sold. */
  #selectShowing() {
    const { list } = this.#showings;
    const previous = [this.showing, this.session.recall("showing")].find((name) => this.showingOf(name));
    this.look(this.#needsHall ? previous ?? (list.find((details) => !this.isOver(details)) ?? list[0])?.showing ?? null : null);
  }

  /** The number of seats left by showing, for at least `wanted`. One URL for all visitors caches best, unless the list is long.
   * @param {string[]} showingIds
   * @returns {Promise<Record<string, number>>} */
  async seatsLeft(showingIds) {
    if (showingIds.length === 0) return {};
    const only = this.showings.length > MAX_SHOWINGS_PER_REQUEST && showingIds.length <= MAX_SHOWINGS_PER_REQUEST ? `&only=${showingIds.join(",")}` : "";
    return (await this.session.request("GET", `${this.session.base}/showings?seats_left=true${only}`)).seats_left;
  }
  /** How often the server allows a waiting page to ask. */
  get pollAfterMs() { return this.#status.poll_after_ms; }

  isOver(details) { return isOver(details, this.#status, this.session.now()); }
  /** Whether the showing that is looked at is cancelled or no longer sold. */
  get isOff() {
    const details = this.showingOf(this.showing);
    return Boolean(details) && this.isOver(details);
  }
  get isAllCancelled() { return this.showings.length > 0 && this.showings.every(({ cancelled }) => cancelled); }
  /** @returns {import("./showings.js").Showing | undefined} */
  showingOf(name) { return this.showings.find(({ showing }) => showing === name); }

  /** Looks at another showing. */
  async look(showing) {
    if (showing === this.showing) return;
    this.#seatFeed?.stop();
    Object.assign(this, { showing, hall: null });
    const details = this.showingOf(showing);
    if (!this.#hallRequests.has(details?.plan)) this.#halls.delete(showing);
    [this.#plan, this.#released] = [details?.plan, new Set(details?.released)];
    this.onHall();
    // The service's news come by the same connection.
    if (showing === null) return void this.feed.watch(null);
    this.session.remember("showing", showing);
    const feed = new SeatFeed(this.session, this.feed, showing, {
      onSeats: (ids) => this.#applySeatChanges(feed, ids),
      onTrouble: this.onTrouble,
      // While many wait, all look seldom.
      every: () => (this.#isUrgent ? 0 : this.#status.poll_after_ms),
    });
    this.#seatFeed = feed;
    feed.start();
    try {
      await this.hallOf(showing);
      this.#applySeatChanges(feed, []);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.onTrouble(problem);
      // The next status tries again.
      feed.stop();
      if (this.#seatFeed === feed) this.showing = null;
    }
  }

  #applySeatChanges(feed, ids) {
    if (feed !== this.#seatFeed || feed.version < 0) return;
    const hall = this.#halls.get(this.showing);
    if (!hall) return;
    this.#freeByCategory = null;
    if (this.hall) return void this.onSeats(hall.seatsOf(ids));
    this.hall = hall;
    this.#reprice();
    this.onHall();
  }

  /** The hall of a showing, asked for once. */
  hallOf(showing) {
    const plan = this.showingOf(showing)?.plan;
    if (!plan) return Promise.resolve(null);
    if (!this.#hallRequests.has(plan)) {
      const url = `${this.session.base}/plans/${encodeURIComponent(plan)}`;
      const request = this.session.request("GET", url).then((planDocument) => new Hall(planDocument));
      this.#hallRequests.set(plan, request);
      request.catch(() => this.#hallRequests.delete(plan));
    }
    return this.#hallRequests.get(plan).then((hall) => {
      this.#halls.set(showing, hall);
      return hall;
    });
  }

  /** The same, if it is there. */
  knownHall(showing) { return this.#halls.get(showing) ?? null; }

  stateOf = (seat) => this.#seatFeed?.states.get(seat.id);
  /** What the house keeps is for nobody here. */
  isFree = (seat) => (!seat.isHouse || this.#released.has(seat.id)) && this.stateOf(seat) === "free";

  /** How many seats of each category are free. */
  get left() {
    if (!this.#freeByCategory) {
      this.#freeByCategory = this.hall.categories.map(() => 0);
      for (const seat of this.hall.seats) if (this.isFree(seat)) this.#freeByCategory[seat.category] += 1;
    }
    return this.#freeByCategory;
  }

  get free() { return this.left.reduce((sum, left) => sum + left, 0); }

  /** What a refusal says of seats: the drawing may be behind it, and is never ahead. */
  correct(seats) {
    seats.forEach(({ seat, why }) => this.#seatFeed?.states.set(seat, why));
    this.#freeByCategory = null;
  }

  /** Asks what has changed, true of `after`. */
  async refresh(after) { await this.#seatFeed?.refresh(after).catch(() => {}); }
}
