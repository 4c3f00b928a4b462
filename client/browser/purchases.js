// @ts-check
// Keeps a visitor's holds and bookings up to date, and describes them as plain data.

import { Changes } from "../../web/seats/changes.js";
import { HoldSchedule } from "../../web/seats/hold-schedule.js";
import { Holds } from "../../web/seats/holds.js";
import { hasEnded, inTicketOrder } from "../../web/seats/ticket-order.js";
import { Problem } from "../../web/shared/session.js";
import { StoredList } from "../../web/shared/stored-list.js";
import { UsherError } from "../errors.js";
import { reuse } from "./store.js";

/** @import { Booking, Hold } from "../browser.js" */
/** @typedef {any} HoldRecord An element of `Holds.all`. */

/** Ignores an API error from reading a hold or booking, because `HoldSchedule` repeats the read later.
 * @param {unknown} error */
function ignoreProblem(error) {
  if (!(error instanceof Problem)) throw error;
}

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
    this.#changes = new Changes(queue.session, auditorium);
    this.#copies = new StoredList(queue.session, "bookings", ({ id }) => id);
    this.holds = new Holds(queue.session, queue.onTrouble);
    this.schedule = new HoldSchedule(queue.session, this.holds);
  }

  /** @param {HoldRecord} record @returns {Hold} */
  describeHold = (record) => ({
    id: record.hold,
    showing: record.showing,
    places: record.places,
    expiresAt: record.expiresAt,
    isPaying: Boolean(record.paying),
    payBy: record.payBy ?? null,
    changes: this.#changes.ofPurchase(record),
  });

  /** @param {HoldRecord} record @returns {Booking} */
  describeBooking = (record) => {
    const { booking, showing, places, code } = record;
    return {
      id: booking.booking,
      reference: booking.reference,
      state: booking.state,
      showing,
      places,
      code: code && booking.state === "booked" ? { text: code.code, qr: code.qr, size: code.size } : null,
      isPast: this.isPast(record),
      changes: this.#changes.ofPurchase(record),
      isSavedCopy: false,
    };
  };

  isPast = (/** @type {{showing: string}} */ { showing }) =>
    hasEnded(this.#auditorium.showingOf(showing), this.#queue.session.now(), this.#queue.visit.status?.rules);

  /** The current bookings, each of which is also saved on this device. @returns {Booking[]} */
  get bookings() {
    const bookings = this.holds.all.flatMap((record) => {
      if (record.booking) {
        const booking = this.describeBooking(record);
        this.#save(booking);
        return [booking];
      }
      const saved = this.#hasLoaded && record.bookingId && this.#copies.get(record.bookingId);
      return saved
        ? [{ ...saved, isPast: saved.isPast || this.isPast(saved), changes: saved.changes ?? [], isSavedCopy: true }]
        : [];
    });
    return inTicketOrder(bookings, ({ showing, state, isPast }) => ({
      showing: this.#auditorium.showingOf(showing),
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
    this.#onChange();
    void this.review(false);
  }

  /** @param {boolean} isBusy @param {(record: HoldRecord) => boolean} [isSkipped] */
  review(isBusy, isSkipped = () => false) {
    const due = this.schedule.startReview(isBusy).filter((record) => !isSkipped(record));
    return Promise.all(due.map((record) => this.reload(record)));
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
