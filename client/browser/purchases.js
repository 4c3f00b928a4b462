// @ts-check
// Keeps a visitor's holds and bookings up to date, and describes them as plain data.

import { HoldSchedule } from "../../web/seats/hold-schedule.js";
import { Holds } from "../../web/seats/holds.js";
import { PurchaseChanges } from "../../web/seats/purchase-changes.js";
import { hasEnded, inTicketOrder, usedSeats } from "../../web/seats/ticket-order.js";
import { StoredList } from "../../web/shared/stored-list.js";
import { UsherError } from "../errors.js";
import { ignoreProblem, reuse } from "./store.js";

/** @import { Booking, Hold, Showing } from "../browser.js" */
/** @typedef {any} HoldRecord An element of `Holds.all`. */

export class Purchases {
  #queue;
  #onChange;
  #auditorium;
  #changes;
  /** The bookings as this device last saw them. @type {StoredList<Booking>} */
  #copies;
  /** What this tab last saved of each booking. @type {Map<string, Booking>} */
  #lastSaved = new Map();
  #hasLoaded = false;

  /**
   * @param {import("./queue.js").QueueController} queue
   * @param {import("../../web/seats/auditorium.js").Auditorium} auditorium
   * @param {() => void} onChange
   */
  constructor(queue, auditorium, onChange) {
    this.#queue = queue;
    this.#auditorium = auditorium;
    this.#onChange = onChange;
    this.#changes = new PurchaseChanges(queue.session, auditorium);
    this.#copies = new StoredList(queue.session, "bookings", ({ id }) => id);
    this.holds = new Holds(queue.session, queue.onTrouble);
    this.schedule = new HoldSchedule(queue.session, this.holds, auditorium);
  }

  /** @param {HoldRecord} record @returns {Hold} */
  describeHold = (record) => ({
    id: record.hold,
    showing: record.showing,
    places: record.places,
    expiresAt: record.expiresAt,
    isPaying: Boolean(record.paying),
    payBy: record.payBy ?? null,
    changes: this.#changes.of(record),
  });

  /** @param {HoldRecord} record @returns {Booking} */
  describeBooking = (record) => {
    const { booking, showing, places, code } = record;
    const { exchanged_for: link, newShowing = null } = booking;
    return {
      id: booking.booking,
      reference: booking.reference,
      state: booking.state,
      exchangedFor: link ? { ...link, showingDetails: newShowing } : null,
      showing,
      showingDetails: this.#showingOf(showing, booking.booking),
      places,
      usedSeats: usedSeats(record),
      isFromOtherDevice: Boolean(record.isFound),
      code: code && booking.state === "booked" ? { text: code.code, qr: code.qr, size: code.size } : null,
      isPast: this.isPast(record),
      changes: this.#changes.of(record),
      isSavedCopy: false,
    };
  };

  /** A booking's showing: the current one, or else the one that was saved with it.
   * @param {string} showing @param {string} bookingId @returns {Showing | null} */
  #showingOf(showing, bookingId) {
    const details = this.#auditorium.showingOf(showing) ?? this.#copies.get(bookingId)?.showingDetails;
    return details?.showing === showing ? /** @type {Showing} */ (details) : null;
  }

  /** Earlier releases saved fewer fields. @param {Booking} saved @returns {Booking} */
  #describeCopy(saved) {
    const { session, visit } = this.#queue;
    const showingDetails = this.#showingOf(saved.showing, saved.id);
    return {
      ...saved,
      showingDetails,
      exchangedFor: saved.exchangedFor ?? null,
      usedSeats: saved.usedSeats ?? [],
      isFromOtherDevice: saved.isFromOtherDevice ?? false,
      isPast: saved.isPast || hasEnded(showingDetails ?? undefined, session.now(), visit.status?.rules),
      changes: saved.changes ?? [],
      isSavedCopy: true,
    };
  }

  isPast = (/** @type {{showing: string}} */ { showing }) =>
    hasEnded(this.#auditorium.showingOf(showing), this.#queue.session.now(), this.#queue.visit.status?.rules);

  /** The current bookings, each of which is also saved on this device. @returns {Booking[]} */
  get bookings() {
    const bookings = [...this.holds.all, ...this.holds.member.all].flatMap((record) => {
      if (record.booking) {
        const booking = this.describeBooking(record);
        this.#save(booking);
        return [booking];
      }
      const saved = this.#hasLoaded && record.bookingId && this.#copies.get(record.bookingId);
      return saved ? [this.#describeCopy(saved)] : [];
    });
    return inTicketOrder(bookings, ({ showingDetails, state, isPast }) => ({
      showing: showingDetails ?? undefined,
      isCancelled: state === "cancelled",
      isPast,
    }));
  }

  /** Saves only what has changed in this tab, so that an idle tab does not overwrite a newer copy.
   * @param {Booking} booking */
  #save(booking) {
    const last = this.#lastSaved.get(booking.id);
    if (reuse(last, booking) === last) return;
    this.#lastSaved.set(booking.id, booking);
    this.#copies.put(booking);
  }

  get isLoading() {
    return this.holds.all.some(({ state, booking }) => !booking && ["unknown", "booked"].includes(state));
  }

  /** Loads the holds and bookings from this device's storage, including changes by other tabs.
   * @param {string} [asOf] */
  load(asOf) {
    this.holds.adopt(asOf);
    this.#hasLoaded = true;
    const reviewed = this.review(false);
    this.#onChange();
    return reviewed;
  }

  /** @param {boolean} isBusy @param {(record: HoldRecord) => boolean} [isSkipped] */
  review(isBusy, isSkipped = () => false) {
    const due = this.schedule.startReview(isBusy).filter((record) => !isSkipped(record));
    return Promise.all([...due.map((record) => this.reload(record)), this.reviewMemberTickets(isSkipped)]);
  }

  /** @param {(record: HoldRecord) => boolean} [isSkipped] */
  reviewMemberTickets(isSkipped) {
    return this.holds.member.review(isSkipped).then(this.#onChange);
  }

  /** @param {HoldRecord} record */
  async reload(record) {
    const { visit } = this.#queue;
    const before = record.state;
    await this.holds.look(record).catch(ignoreProblem);
    if (["expired", "released"].includes(record.state)) {
      if (record.state !== before && this.holds.all.at(-1) === record) this.holds.rememberLost(record);
      if (visit.status) this.schedule.forgetIfFinal(record, visit.status);
    }
    if (record.booking && record.code === undefined) this.loadCode(record);
    this.#onChange();
    // Reload the queue ticket, because the visit may have ended with the hold.
    if (before === "live" && record.state !== "live") await visit.refreshTicket(record.asOf);
  }

  /** @param {string} code */
  async addTicket(code) {
    const { session } = this.#queue;
    const { booking } = await session.send("POST", `${session.base}/codes`, { mine: false, body: { code } });
    this.holds.member.addLink(booking, code);
    await this.reviewMemberTickets();
  }

  /** Loads a booking's admission code, unless it is known. @param {HoldRecord} record */
  loadCode(record) {
    this.holds.showAtDoor(record).then(this.#onChange, ignoreProblem);
  }

  /**
   * @param {"hold" | "booking"} kind
   * @param {string} id
   * @returns {HoldRecord}
   */
  require(kind, id) {
    const record = this.holds.all.find((each) => (kind === "hold" ? each.hold : each.bookingId) === id);
    if (record) return record;
    const detail = `The ${kind} has ended, or is not this device's. Use an id from the current \`${kind}s\`.`;
    throw new UsherError(404, { type: `urn:usher:problem:unknown-${kind}`, detail });
  }
}
