// @ts-check
// The seats store: the selected showing's live seats, and the visitor's holds and bookings.

import { Allowance, takesJoins } from "../../web/seats/allowance.js";
import { Auditorium } from "../../web/seats/auditorium.js";
import { HoldDeadline } from "../../web/seats/hold-deadline.js";
import { pause } from "../../web/shared/session.js";
import { UsherError } from "../errors.js";
import { Purchases } from "./purchases.js";
import { hasMovedOn } from "./queue.js";
import { SeatList } from "./seat-list.js";
import { Store, reuse } from "./store.js";
import { visitors } from "./visitor.js";

/** @import { Queue, Seats, SeatsState, Showing } from "../browser.js" */
/** @import { Problem } from "../../web/shared/session.js" */
/** @typedef {Omit<SeatsState, "isBusy" | "error">} State */

const TICK_MS = 1_000;
/** How long a hold command waits for the list of showings to load. */
const SHOWINGS_TIMEOUT_MS = 15_000;
/** How long a refused command waits for the holds to reload before it rejects. */
const REVIEW_TIMEOUT_MS = 1_500;

/** @type {State} */
const INITIAL_STATE = {
  showings: [],
  showing: null,
  hall: null,
  seats: [],
  setAside: 0,
  seatsAllowed: 0,
  canJoin: false,
  holdBy: null,
  holds: [],
  lostHold: null,
  bookings: [],
  isLoadingHolds: false,
};

/** What a refused command was about. Once that changes, its error no longer applies. @param {State} state */
const subjectOf = ({ showing, holds, seatsAllowed }) =>
  [showing?.showing, seatsAllowed, holds.map(({ id }) => id)].join();

class SeatsController {
  #seatList = new SeatList();
  #wasStreaming = false;
  #wasInside = false;
  #showingsLoaded = new AbortController();
  /** What the visitor was allowed at each refused join. @type {WeakMap<Problem, string>} */
  #allowanceAtRefusal = new WeakMap();

  /** A showing that was selected before the list had it. No other is shown or held meanwhile. @type {string | null} */
  awaitedShowing = null;

  /** @param {import("./queue.js").QueueController} queue */
  constructor(queue) {
    this.queue = queue;
    /** @type {Store<State>} */
    this.store = new Store({
      initial: INITIAL_STATE,
      read: (previous) => this.#read(previous),
      start: () => this.#start(),
      outdatesError: (before, after) => before.showing !== null && subjectOf(before) !== subjectOf(after),
      closed: queue.closed,
      onUseAfterClose: queue.reportClosed,
    });
    queue.stores.push(this.store);
    const { publish } = this.store;
    /** @type {Auditorium} */
    this.auditorium = new Auditorium(queue.session, queue.visit.feed, {
      onHall: publish,
      onShowings: () => {
        if (this.auditorium.showingOf(this.awaitedShowing)) this.select(/** @type {string} */ (this.awaitedShowing));
        this.#showingsLoaded.abort();
        publish();
        // Cancelling a showing ends its holds and bookings.
        if (this.auditorium.showings.some(({ cancelled }) => cancelled)) this.purchases.review(this.store.isBusy);
      },
      onSeats: (/** @type {{id: string}[]} */ seats) => this.#onSeats(seats),
      // Failed seat requests are expected while the status has `seats_stale`, and say nothing about the connection.
      onTrouble: (/** @type {Problem | null} */ problem) => queue.visit.status?.seats_stale || queue.onTrouble(problem),
    });
    /** @type {Purchases} */
    this.purchases = new Purchases(queue, this.auditorium, publish);
    this.holdDeadline = new HoldDeadline(queue.session, publish);
    this.allowance = new Allowance(queue.session, this.purchases.holds, this.auditorium);
    queue.onCodes = () => this.store.start().then(() => this.purchases.reviewMemberTickets());
  }

  get #isInside() {
    return this.queue.ticket?.state === "inside";
  }

  get #canJoin() {
    const { status, place } = this.queue.visit;
    if (!status || !takesJoins(status) || place.isLive) return false;
    if (!place.isOver && this.#isStillRefused(status.rules)) return false;
    const lastVisitState = this.queue.lastVisitState ?? (this.purchases.holds.member.own.length > 0 && "done");
    return !lastVisitState || this.allowance.mayRejoin(status.rules, lastVisitState);
  }

  /** The server also counts bookings from other devices, so its refusal stands until the rules or the bookings change.
   * @param {import("../../web/seats/allowance.js").Rules} rules */
  #isStillRefused(rules) {
    const { servedRefusal } = this.queue;
    if (!servedRefusal) return false;
    const current = [rules.rejoin, this.allowance.seats(rules, true), this.allowance.mayRejoin(rules, "done")].join();
    if (!this.#allowanceAtRefusal.has(servedRefusal)) this.#allowanceAtRefusal.set(servedRefusal, current);
    return this.#allowanceAtRefusal.get(servedRefusal) === current;
  }

  get #reservesWheelchairSpaces() {
    const showing = this.auditorium.showingOf(this.auditorium.showing);
    const untilS = this.queue.visit.status?.rules.wheelchair_until_s;
    if (!showing || typeof untilS !== "number") return false;
    return this.queue.session.now() < Date.parse(showing.starts_at) - untilS * 1_000;
  }

  /**
   * Runs a command on a hold, and brings the seats, the queue ticket and the other tabs up to date.
   * @param {() => Promise<any>} command Resolves to the hold's record.
   */
  run(command) {
    const { queue, auditorium, purchases, store } = this;
    queue.clearErrors();
    return store.run(
      async () => {
        const record = await command();
        queue.onTrouble(null);
        if (!queue.visit.feed.live) void auditorium.refresh(record.asOf);
        if (record.booking) purchases.loadCode(record);
        store.publish();
        // A booking can end the visit.
        if (record.booking && this.#isInside) await queue.visit.refreshTicket(record.asOf);
        return record;
      },
      async (/** @type {Problem} */ { kind, document }) => {
        const reviewed = new AbortController();
        void purchases.review(true, purchases.isPast).then(() => reviewed.abort());
        await pause(REVIEW_TIMEOUT_MS, reviewed.signal);
        if (["gone", "not-inside", "wrong-state"].includes(kind)) await queue.visit.refreshTicket(document.as_of);
        if (kind === "seats-taken") await auditorium.refresh(document.as_of);
      },
    );
  }

  /**
   * @param {"hold" | "booking"} kind
   * @param {string} id
   * @param {(record: any) => Promise<unknown>} change
   */
  change(kind, id, change) {
    return this.run(async () => {
      const record = this.purchases.require(kind, id);
      await change(record);
      return record;
    });
  }

  /** @param {string} showing */
  select(showing) {
    const { auditorium, queue } = this;
    const isListed = Boolean(auditorium.showingOf(showing));
    if (!isListed && auditorium.showings.length > 0) {
      throw new RangeError(`No showing ${showing}. Use an id from \`showings\`.`);
    }

    const wasAwaited = this.awaitedShowing !== null;
    this.awaitedShowing = isListed ? null : showing;
    if (isListed) auditorium.select(showing);
    if ((wasAwaited || !isListed) && queue.visit.status) queue.onStatus(queue.visit.status);
  }

  /** Returns the selected showing's id. If none is selected yet, first waits for the list of showings to load. */
  async selectedShowing() {
    const { auditorium, queue } = this;
    if (!auditorium.showing) await pause(SHOWINGS_TIMEOUT_MS, this.#showingsLoaded.signal);
    if (auditorium.showing) return auditorium.showing;
    const detail = this.awaitedShowing
      ? `No showing ${this.awaitedShowing}.`
      : "No showing is selected. Pass `showing`.";
    const problem = { type: "urn:usher:problem:unknown-showing", detail };
    throw queue.store.getSnapshot().connectionError ?? new UsherError(404, problem);
  }

  async #start() {
    const { queue, auditorium, purchases, store } = this;
    await queue.store.start();
    if (queue.closed.aborted) return;
    queue.onStatus = (status) => auditorium.follow(status, !queue.visit.place.isOver && !this.awaitedShowing);
    if (queue.visit.status) queue.onStatus(queue.visit.status);
    let queueState = queue.store.getSnapshot();
    queue.store.subscribe((next) => {
      if (hasMovedOn(queueState, next)) store.clearError();
      queueState = next;
      this.#onQueueChange();
    });
    purchases.holds.followOtherTabs((/** @type {string} */ asOf) => purchases.load(asOf), queue.closed);
    queue.purchasesLoaded = purchases.load();

    const timer = setInterval(() => this.#tick(), TICK_MS);
    const onVisible = () => document.hidden || purchases.review(store.isBusy);
    globalThis.document?.addEventListener("visibilitychange", onVisible, { signal: queue.closed });
    queue.closed.addEventListener("abort", () => {
      clearInterval(timer);
      auditorium.stop();
    });
  }

  #onQueueChange() {
    // Leaving releases the holds.
    const hasLeft = this.#wasInside && !this.#isInside;
    this.#wasInside = this.#isInside;
    this.auditorium.hurries = this.#isInside;
    if (hasLeft) this.purchases.load(this.queue.ticket?.as_of);
    this.holdDeadline.follow(this.queue.ticket, this.purchases.holds.live.length);
    this.store.publish();
  }

  /** Reloads a live hold as soon as one of its seats is no longer held, instead of waiting for the next poll.
   * @param {{id: string}[]} changed */
  #onSeats(changed) {
    const { auditorium, purchases, store } = this;
    store.publish();
    if (store.isBusy) return;
    const ended = new Set(changed.filter((seat) => auditorium.stateOf(seat) !== "held").map(({ id }) => id));
    for (const record of purchases.holds.live) {
      const hasEnded = record.seats.some((/** @type {string} */ id) => ended.has(id));
      if (hasEnded && record.showing === auditorium.showing) void purchases.reload(record);
    }
  }

  #tick() {
    const { auditorium, purchases, store } = this;
    const { status, feed } = this.queue.visit;
    if (!status) return;
    // Seats are polled rarely while the event stream is live, so poll at once when the stream disconnects. Setting
    // `hurries` to false and then to true triggers that poll.
    if (this.#wasStreaming && !feed.live) auditorium.hurries = false;
    this.#wasStreaming = feed.live;
    auditorium.hurries = this.#isInside;
    this.holdDeadline.follow(this.queue.ticket, purchases.holds.live.length);
    if (["admitted", "inside"].includes(this.queue.ticket?.state)) auditorium.ensureShowings();
    if (purchases.schedule.isReviewDue(status))
      void purchases.review(store.isBusy, (record) => record.booking && purchases.isPast(record));
    if (store.isBusy) return;
    const visit = this.#isInside ? this.queue.ticket : null;
    for (const record of purchases.schedule.startPoll(status, visit)) void purchases.reload(record);
  }

  /** @param {State} [previous] @returns {State} */
  #read(previous) {
    const { auditorium, purchases } = this;
    const { status, place } = this.queue.visit;
    purchases.holds.noteCancelledShowings(auditorium);
    const { lost } = purchases.holds;
    const holds = purchases.holds.live.map(purchases.describeHold);
    const { bookings } = purchases;
    const own = [...holds, ...bookings.filter(({ state }) => state === "booked")];
    const seatsAllowed = status ? this.allowance.seats(status.rules, place.isOver) : 0;
    const ownHere = own.filter(({ showing }) => showing === auditorium.showing).flatMap(({ places }) => places);
    const isSaleOver = auditorium.isOff || status?.state === "closed";
    const obstacle = isSaleOver ? "sale-over" : !this.#isInside ? "not-inside" : seatsAllowed ? null : "seat-limit";
    this.#seatList.update(
      auditorium,
      new Set(ownHere.map(({ seat }) => seat)),
      obstacle,
      this.#reservesWheelchairSpaces,
    );
    return {
      showings: /** @type {Showing[]} */ (auditorium.showings),
      showing: /** @type {Showing | undefined} */ (auditorium.showingOf(auditorium.showing)) ?? null,
      hall: this.#seatList.hall,
      seats: this.#seatList.seats,
      setAside: auditorium.setAside,
      seatsAllowed,
      canJoin: this.#canJoin,
      holdBy: this.#isInside ? this.holdDeadline.at : null,
      holds: reuse(previous?.holds, holds),
      lostHold: reuse(
        previous?.lostHold,
        lost ? { showing: lost.showing, places: lost.places, wasPaying: lost.wasPaying } : null,
      ),
      bookings: reuse(previous?.bookings, bookings),
      isLoadingHolds: purchases.isLoading && !this.store.isBusy,
    };
  }
}

/** @type {WeakMap<Queue, Seats>} Two stores of one queue would overwrite each other's stored holds. */
const stores = new WeakMap();

/** @type {typeof import("../browser.js").createSeats} */
export function createSeats(queue) {
  const visitor = visitors.get(queue);
  if (!visitor) throw new TypeError("`createSeats` needs the result of `createQueue`.");
  const seats = stores.get(queue) ?? seatsOf(visitor);
  stores.set(queue, seats);
  return seats;
}

/** @param {import("./visitor.js").Visitor} visitor @returns {Seats} */
function seatsOf(visitor) {
  let controller = new SeatsController(visitor.controller);
  /** The present person's controller. */
  const current = () => {
    const queue = visitor.controller;
    if (controller.queue !== queue) {
      const { store: previous, awaitedShowing } = controller;
      controller = new SeatsController(queue);
      controller.awaitedShowing = awaitedShowing;
      controller.store.takeOver(previous);
    }
    return controller;
  };
  visitor.onSwitch = current;
  const commands = () => commandsOf(current());
  return {
    subscribe: (listener) => current().store.subscribe(listener),
    getSnapshot: () => current().store.getSnapshot(),
    getServerSnapshot: controller.store.getServerSnapshot,
    select: (showing) => commands().select(showing),
    hold: (request) => commands().hold(request),
    swap: (id, request) => commands().swap(id, request),
    extend: (id) => commands().extend(id),
    release: (id) => commands().release(id),
    startPayment: (id, options) => commands().startPayment(id, options),
    confirm: (id) => commands().confirm(id),
    cancel: (id) => commands().cancel(id),
    addTicket: (code) => commands().addTicket(code),
  };
}

/** @param {SeatsController} controller @returns {Omit<Seats, keyof import("../browser.js").Store<State>>} */
function commandsOf(controller) {
  const { queue } = controller;
  const { holds, describeHold, describeBooking } = controller.purchases;
  const take = async (/** @type {{showing?: string}} */ request) => {
    const record = await holds.take({ ...request, showing: request.showing ?? (await controller.selectedShowing()) });
    holds.forgetLost();
    return record;
  };
  return {
    select: (showing) => controller.select(showing),
    hold: (request) => controller.run(() => take(request)).then(describeHold),
    swap: (id, request) => controller.change("hold", id, (record) => holds.swap(record, request)).then(describeHold),
    extend: (id) => controller.change("hold", id, (record) => holds.extend(record)).then(describeHold),
    release: async (id) => void (await controller.change("hold", id, (record) => holds.release(record))),
    async startPayment(id, { isRetry = false } = {}) {
      let pass = "";
      const { paymentId } = await controller.change("hold", id, async (record) => {
        if (isRetry) holds.forgetPayments();
        await holds.startPayment(record);
        pass = await queue.visit.enter(queue.onTrouble);
      });
      return { opening: queue.session.opening, hold: id, payment: paymentId, pass };
    },
    addTicket: (code) =>
      controller.store.run(
        () => controller.purchases.addTicket(code),
        async () => {},
      ),
    confirm: (id) => controller.change("hold", id, (record) => holds.confirm(record)).then(describeBooking),
    cancel: (id) => controller.change("booking", id, (record) => holds.cancel(record)).then(describeBooking),
  };
}
