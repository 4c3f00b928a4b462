// The selected showing, its hall and its current seat states. This is the page's only source of hall data, both while
// visitors wait and while they choose seats.

import { Hall } from "./hall.js";
import { SeatFeed } from "./seat-feed.js";
import { Showings, isOver } from "./showings.js";
import { chosenVenue } from "../shared/chosen-venue.js";
import { Problem } from "../shared/session.js";
import { isSameName } from "../shared/showing-name.js";
import { lessSetAside, ownSetAside } from "../shared/stored-wait.js";

export class Auditorium {
  #halls = new Map();
  #hallRequests = new Map();
  #seatFeed = null;
  #showings;
  #showingsById = new Map();
  #status = null;
  #needsHall = true;
  #isStopped = false;
  showing = null;
  /** The selected showing's hall; null until its seat states have loaded. @type {any} */
  hall = null;
  /** Whether the visitor is choosing seats, and so needs seat changes without delay. */
  #isChoosingSeats = false;
  #freeByCategory = null;
  /** Whether a request for the selected showing's plan or seats has failed. */
  #hasFailed = false;
  /** The selected showing's plan name, and the ids of its house seats that have been released for sale. */
  #planName = null;
  #releasedHouseSeats = new Set();

  /** Calls `onHall` when another hall is selected and again when it has loaded, `onShowings` when the list of showings
   * changes, and `onSeats` with the seats that changed. Calls `onTrouble` with each failure, and with null on
   * recovery. `offersChoice` says whether the visitor is asked to choose a showing. */
  constructor(session, feed, { onHall, onShowings, onSeats, onTrouble, offersChoice = () => false }) {
    Object.assign(this, { session, feed, onHall, onSeats, onTrouble, offersChoice });
    this.#showings = new Showings(session, {
      onShowings: () => {
        this.#showingsById = new Map(this.showings.map((details) => [details.showing, details]));
        this.#applyShowingChanges();
        this.selectShowing();
        onShowings();
      },
      onTrouble,
    });
  }

  /** Set to true when the visitor enters. That polls the seats at once, since a waiting page's seat states can be
   * minutes old. */
  set hurries(isUrgent) {
    if (isUrgent && !this.#isChoosingSeats && !this.feed.live) this.#seatFeed?.wake();
    this.#isChoosingSeats = isUrgent;
  }

  get showings() {
    return this.#showings.list;
  }

  /** The log position of `showings`. @returns {string | undefined} */
  get showingsAsOf() {
    return this.#showings.asOf;
  }

  /** Requests the list of showings from the writer if no view can supply it. Call this only for admitted visitors. */
  ensureShowings() {
    void this.#showings.ensure();
  }

  /** Whether the selected showing's seat map cannot be loaded now. The visitor can still hold the best available
   * seats. */
  get isMapUnavailable() {
    return !this.hall && this.showing !== null && (this.#hasFailed || Boolean(this.#status?.seats_stale));
  }

  /** Applies a new opening status. Reloads the showings if their list has changed, and keeps one selected while
   * `needsHall` is true. */
  follow(status, needsHall) {
    const hasRecovered = this.#status?.seats_stale && !status.seats_stale;
    this.#status = status;
    this.#needsHall = needsHall;
    this.#showings.follow(status);
    if (!needsHall || !this.showing) this.selectShowing();
    else if (hasRecovered && !this.hall) this.#seatFeed.wake();
  }

  /** Permanently stops the seat updates. */
  stop() {
    this.#isStopped = true;
    this.#seatFeed?.stop();
  }

  /** Applies staff changes to the selected showing: another plan, new prices or released house seats. */
  #applyShowingChanges() {
    const details = this.showingOf(this.showing);
    if (!details) return;
    if (details.plan !== this.#planName) {
      this.showing = null;
      return void this.look(details.showing);
    }
    this.#applyShowingPrices();
    const touched = [...this.#releasedHouseSeats, ...(details.released ?? [])];
    this.#releasedHouseSeats = new Set(details.released);
    if (touched.length > 0) this.#applySeatChanges(this.#seatFeed, touched);
  }

  /** Applies the selected showing's prices to the hall object, which all showings with the same plan share. */
  #applyShowingPrices() {
    this.hall?.reprice(this.showingOf(this.showing).prices);
  }

  /** Keeps the selected showing, even if it is no longer on sale, because only the visitor may change the selection.
   * Defaults to the first showing on sale if none is selected, or if a default from an earlier page load is past. */
  selectShowing() {
    const recalled = this.showingOf(this.session.recall("showing"));
    const isStaleDefault =
      recalled && !recalled.cancelled && this.isOver(recalled) && recalled.showing !== this.session.recall("picked");
    const previous = (this.showingOf(this.showing) ?? (isStaleDefault ? undefined : recalled))?.showing;
    this.look(this.#needsHall ? (previous ?? this.#defaultShowing?.showing ?? null) : null);
  }

  /** The first showing on sale, at the visitor's cinema if it has one. A visitor who is still to choose among the showings
   * of several cinemas gets none, because its seats would be loaded in vain. */
  get #defaultShowing() {
    const home = chosenVenue();
    const onSale = this.showings.filter((details) => !this.isOver(details));
    if (onSale.some(({ venue }) => venue !== onSale[0].venue) && this.offersChoice()) return undefined;

    return onSale.find(({ venue }) => venue && isSameName(venue, home)) ?? onSale[0] ?? this.showings[0];
  }

  /** The shortest polling interval that the server allows a waiting page. */
  get pollAfterMs() {
    return this.#status.poll_after_ms;
  }

  isOver(details) {
    return isOver(details, this.#status, this.session.now());
  }
  /** Whether the selected showing is cancelled or no longer on sale. */
  get isOff() {
    const details = this.showingOf(this.showing);
    return Boolean(details) && this.isOver(details);
  }
  /** Returns a showing with its hall's name filled in. While the views are down, the showings come from the writer,
   * which omits hall names.
   * @returns {import("./showings.js").Showing | undefined} */
  namedShowing(name) {
    const details = this.showingOf(name);
    return details && { hall: this.knownHall(name)?.name, ...details };
  }
  get isAllCancelled() {
    return this.showings.length > 0 && this.showings.every(({ cancelled }) => cancelled);
  }
  /** @returns {import("./showings.js").Showing | undefined} */
  showingOf(name) {
    return this.#showingsById.get(name);
  }

  /** Whether the visitor chose the selected showing, as opposed to getting it by default. */
  get isPicked() {
    return this.showing !== null && this.showing === this.session.recall("picked");
  }

  /** The cinema that the visitor has come for, if it takes part in this opening. A link to a showing is a later choice
   * than the remembered cinema, but a time in the programme may only be a substitute for it.
   * @returns {string | undefined} */
  get ownVenue() {
    const picked = this.isPicked ? this.showingOf(this.showing) : undefined;
    const linked = picked?.showing === this.session.recall("linked") ? picked : undefined;
    const home = chosenVenue();
    const atHome = this.showings.find(({ venue }) => venue && isSameName(venue, home));
    // Her turn can come before the showings. usher ignores a cinema that does not take part.
    if (this.showings.length === 0) return home;
    return linked?.venue ?? atHome?.venue ?? picked?.venue ?? undefined;
  }

  /** Selects a showing as the visitor's own choice. @param {string} showing */
  pick(showing) {
    this.session.remember("picked", showing);
    this.select(showing);
  }

  /** Selects a showing. A choice that is made before joining is kept through a sign-in. @param {string} showing */
  select(showing) {
    if (!this.session.recall("place")) this.session.remember("picked-at", Date.now());
    void this.look(showing);
  }

  /** Selects a showing, loads its hall and subscribes to its seat changes. */
  async look(showing) {
    if (this.#isStopped || showing === this.showing) return;
    this.#seatFeed?.stop();
    Object.assign(this, { showing, hall: null });
    this.#hasFailed = false;
    const details = this.showingOf(showing);
    if (!this.#hallRequests.has(details?.plan)) this.#halls.delete(showing);
    [this.#planName, this.#releasedHouseSeats] = [details?.plan, new Set(details?.released)];
    this.onHall();
    // Keep the event stream open without a showing, because it also delivers status updates.
    if (showing === null) return void this.feed.watch(null);
    this.session.remember("showing", showing);
    const feed = new SeatFeed(this.session, this.feed, showing, {
      onSeats: (ids) => this.#applySeatChanges(feed, ids),
      onTrouble: (problem) => {
        if (feed !== this.#seatFeed) return;
        if (problem) this.#hasFailed = true;
        // If the seating plan failed to load, retry it after each successful poll of the seats.
        else if (this.#hasFailed && !this.hall) void this.#loadHall(feed);
        this.onTrouble(problem);
      },
      // Waiting visitors poll at a multiple of the server's interval, which grows with the crowd.
      every: () => (this.#isChoosingSeats ? 0 : this.#status.poll_after_ms),
    });
    this.#seatFeed = feed;
    feed.start();
    await this.#loadHall(feed);
  }

  async #loadHall(feed) {
    try {
      await this.hallOf(feed.showing);
      this.#applySeatChanges(feed, []);
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      if (feed === this.#seatFeed) this.#hasFailed = true;
      this.onTrouble(problem);
    }
  }

  #applySeatChanges(feed, ids) {
    if (feed !== this.#seatFeed || feed.version < 0) return;
    const hall = this.#halls.get(this.showing);
    if (!hall) return;
    this.#freeByCategory = null;
    if (this.hall) return void this.onSeats(hall.seatsOf(ids));
    this.hall = hall;
    this.#applyShowingPrices();
    this.onHall();
  }

  /** Loads a showing's hall. Each plan is requested only once. */
  hallOf(showing) {
    const plan = this.showingOf(showing)?.plan;
    if (!plan) return Promise.resolve(null);
    if (!this.#hallRequests.has(plan)) {
      const url = `${this.session.base}/plans/${encodeURIComponent(plan)}`;
      const request = this.session.read(url).then((planDocument) => new Hall(planDocument));
      this.#hallRequests.set(plan, request);
      request.catch(() => this.#hallRequests.delete(plan));
    }
    return this.#hallRequests.get(plan).then((hall) => {
      this.#halls.set(showing, hall);
      return hall;
    });
  }

  /** A showing's hall if it has already been loaded, otherwise null. */
  knownHall(showing) {
    return this.#halls.get(showing) ?? null;
  }

  stateOf = (seat) => this.#seatFeed?.states.get(seat.id);
  /** Whether a visitor can choose the seat. House seats count only once they are released. */
  isFree = (seat) => (!seat.isHouse || this.#releasedHouseSeats.has(seat.id)) && this.stateOf(seat) === "free";

  /** How many of the free seats are set aside for other visitors. */
  get setAside() {
    return Math.max((this.#seatFeed?.setAside ?? 0) - ownSetAside(this.session, this.showing), 0);
  }

  /** The number of seats in each category that the visitor may hold. Seats are set aside in no particular one. */
  get left() {
    const { free } = this;
    return this.#freeCounts.map((count) => Math.min(count, free));
  }

  get #freeCounts() {
    if (!this.#freeByCategory) {
      this.#freeByCategory = this.hall.categories.map(() => 0);
      for (const seat of this.hall.seats) if (this.isFree(seat)) this.#freeByCategory[seat.category] += 1;
    }
    return this.#freeByCategory;
  }

  /** Whether no seat is known to be held or booked, so that none can come back. */
  get isEmpty() {
    if (!this.hall) return !this.isMapUnavailable;
    return this.free > 0 && !this.hall.seats.some((seat) => ["held", "booked"].includes(this.stateOf(seat)));
  }

  get free() {
    const total = this.#freeCounts.reduce((sum, count) => sum + count, 0);
    return lessSetAside(total, this.setAside);
  }

  /** `free`, without the seats that are reserved for wheelchair users, unless the visitor is one. */
  get usable() {
    return lessSetAside(this.hall.seats.filter(this.#usableTest()).length, this.setAside);
  }

  /** Returns a function that says whether this visitor may hold a seat. */
  #usableTest() {
    const startsAt = Date.parse(this.showingOf(this.showing)?.starts_at);
    const releasedAt = startsAt - this.#status.rules.wheelchair_until_s * 1_000;
    const isReserving = this.session.now() < releasedAt && this.session.recall("wheelchair") !== true;
    const unusableKinds = isReserving ? ["wheelchair", "companion"] : [];
    return (seat) => this.isFree(seat) && !unusableKinds.includes(seat.kind);
  }

  /** Whether the selected showing is on sale, but has no seat that this visitor may hold. */
  get isSoldOut() {
    const details = this.showingOf(this.showing);
    if (!this.hall || !details || this.isOff) return false;

    const isUsable = this.#usableTest();
    let needed = ownSetAside(this.session, this.showing) > 0 ? 1 : this.setAside + 1;
    return !this.hall.seats.some((seat) => isUsable(seat) && --needed === 0);
  }

  /** Applies the seat states that the server sent with a refused hold. They are never older than the displayed ones. */
  correct(seats) {
    seats.forEach(({ seat, why }) => this.#seatFeed?.states.set(seat, why));
    this.#freeByCategory = null;
  }

  /** Fetches the seat changes, up to at least the log position `after`. */
  async refresh(after) {
    await this.#seatFeed?.refresh(after).catch(() => {});
  }
}
