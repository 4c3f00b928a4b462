// @ts-check
// Check-ins for one showing. The server decides while it is reachable. Offline, the door decides from its stored
// booking list, records its check-ins and payments locally, and uploads them when the connection returns.

import { uuid } from "../../shared/digest.js";
import { checkInsFor, checkedInSeats } from "./arrivals.js";
import { allBookings } from "./door-list.js";
import { ApiError } from "../shell/api-client.js";
import { readCode } from "./door-code.js";
import { GuestList, normalizeReference } from "./guest-list.js";
import { OfflinePayments } from "./offline-payments.js";
import { problemKind } from "../localization/problems.js";

/**
 * @typedef {import("./arrivals.js").CheckIn} CheckIn
 * @typedef {import("./guest-list.js").DoorBooking} DoorBooking
 * @typedef {import("./offline-payments.js").DoorPayment} DoorPayment
 * @typedef {import("../localization/localization.js").Price} Price
 *
 * @typedef {{code: string} | {reference: string}} Credential
 * @typedef {{id: string, at: string, door: string, seats?: string[], showing: string, shown: Credential, reference: string,
 *   undo?: true, refused?: Outcome}} OfflineCheckIn A check-in that awaits upload; with `undo`, its reversal
 * @typedef {"admitted" | "already" | "elsewhere" | "cancelled" | "replaced" | "unknown" | "unlisted" | "invalid" | "undone"
 *   | "unpaid" | "paid" | "already-paid"} Outcome
 * @typedef {{outcome: Outcome, guest?: DoorBooking, entry?: CheckIn, showing?: string, paid?: Price, unrecorded?: Price}} Verdict
 *   `paid` is the amount of a payment that was just recorded. `unrecorded` is the amount of a refused payment.
 */

/** The timeout of the door's requests. It is short, because guests are waiting at the door. */
const REQUEST_TIMEOUT_MS = 5_000;
/** @type {Record<string, Outcome>} */
const OUTCOME_BY_PROBLEM_KIND = {
  "already-in": "already",
  "other-showing": "elsewhere",
  "booking-cancelled": "cancelled",
  "code-replaced": "replaced",
  "unknown-booking": "unknown",
  "payment-due": "unpaid",
  "nothing-due": "already-paid",
};

/** @param {unknown} error */
const isUnavailable = (error) =>
  error instanceof ApiError && (error.status === 0 || error.status === 429 || error.status >= 500);
/** Whether the server rejected the admission ticket itself, as opposed to the door's key.
 * @param {unknown} error @returns {error is ApiError} */
const isRejection = (error) => error instanceof ApiError && [400, 404, 409, 422].includes(error.status);
/** Whether the server refused a payment because a rolling upgrade is under way. Check-ins still work during one.
 * @param {unknown} error */
const isUpgrading = (error) => error instanceof ApiError && problemKind(error.document) === "older-instances";
/** @param {ApiError} error */
const checkInOutcome = (error) => OUTCOME_BY_PROBLEM_KIND[problemKind(error.document)] ?? "invalid";

/** @param {DoorBooking} guest */
export const seatsOf = ({ places }) => places.map(({ seat }) => seat);

/** Builds a booking from a signed code, for a guest who booked after the list was downloaded.
 * @param {import("./door-code.js").CodeClaims} claims @returns {DoorBooking} */
const bookingFromCode = ({ reference, seats, count = seats.length }) => ({
  reference,
  former: [],
  cancelled: false,
  entries: [],
  count,
  places: seats.map((seat) => ({ seat, zone: "", row: "", number: "", category: "", price: null })),
});

/** Applies pending offline check-ins and reversals to a booking, as the server will once they are uploaded.
 * @param {DoorBooking} guest @param {OfflineCheckIn[]} records @returns {DoorBooking} */
function withOfflineCheckIns(guest, records) {
  if (records.length === 0) return guest;
  const references = [guest.reference, ...guest.former].map(normalizeReference);
  const forBooking = records.filter(({ reference }) => references.includes(normalizeReference(reference)));
  if (forBooking.length === 0) return guest;
  const confirmed = guest.entries.filter((entry) => !forBooking.some(({ id }) => id === entry.check_in));
  const pending = forBooking
    .filter(({ undo }) => !undo)
    .map(({ id, at, door, seats = [] }) => ({ check_in: id, at, door, seats }));
  return { ...guest, entries: [...confirmed, ...pending] };
}

export class CheckInRegister {
  /** When the server became unreachable; 0 while online. */
  aloneSince = 0;
  /** The log position of this door's last command. A downloaded list must include it. */
  #lastCommandPosition = "";
  /** Ids of bookings that a check-in response updated during a list download. Their rows in that list are stale.
   * @type {Set<string>} */
  #idsUpdatedDuringDownload = new Set();
  #shell;
  #opening;
  #showing;

  /** @param {import("../shell/shell.js").Shell} shell @param {string} showing */
  constructor(shell, showing) {
    this.#shell = shell;
    this.#opening = shell.opening;
    this.#showing = showing;
    this.list = new GuestList(shell.opening, showing);
    this.payments = new OfflinePayments(shell.opening);
  }

  get #offlineKeyPrefix() {
    return `usher-door/${this.#opening}/`;
  }

  /** This browser's offline check-ins, for all showings. Each has its own storage key, so that tabs do not overwrite
   * each other's.
   * @returns {OfflineCheckIn[]} */
  get notes() {
    const items = Object.entries(localStorage).filter(([name]) => name.startsWith(this.#offlineKeyPrefix));
    return items.map(([, record]) => JSON.parse(record)).sort((a, b) => a.at.localeCompare(b.at));
  }

  /** The offline check-ins that still await upload. */
  get unsent() {
    return this.notes.filter(({ refused }) => !refused);
  }

  /** All bookings, including the offline check-ins that have not been uploaded yet. */
  get guests() {
    const { unsent } = this;
    return this.list.all.map((guest) => withOfflineCheckIns(guest, unsent));
  }

  /** Applies this browser's pending check-ins and payments to a booking. @param {DoorBooking} booking */
  #withPendingChanges(booking) {
    const isPaid = this.payments.unsent.some((payment) => payment.booking === booking.id);
    return withOfflineCheckIns(isPaid ? { ...booking, due: undefined } : booking, this.unsent);
  }

  /** Whether a booking is, or may be, unpaid. A door code has no payment status, so if guests pay at the venue, a
   * booking known only from its code counts as unpaid unless the showing is free.
   * @param {DoorBooking} guest */
  #mayBeUnpaid({ due, count }) {
    if (count === undefined || this.#shell.status.rules.payment !== "none") return Boolean(due);
    const listedPlaces = this.list.all.flatMap(({ id, places }) => (id ? places : []));
    return listedPlaces.length === 0 || listedPlaces.some(({ price }) => price?.amount);
  }

  /** @param {Pick<OfflineCheckIn, "id" | "undo">} record */
  #offlineStorageKey({ id, undo }) {
    return this.#offlineKeyPrefix + id + (undo ? "/undo" : "");
  }

  /** @param {OfflineCheckIn} record */
  #saveOffline(record) {
    localStorage.setItem(this.#offlineStorageKey(record), JSON.stringify(record));
  }

  /** Deletes an offline check-in from this browser. @param {Pick<OfflineCheckIn, "id" | "undo">} record */
  forget(record) {
    localStorage.removeItem(this.#offlineStorageKey(record));
  }

  /** @param {any} booking A row of the bookings list, or the response to a check-in
   * @param {number} [seenAt] @returns {DoorBooking} */
  #storeBooking(
    { booking, reference, former_references: formerReferences, state, places, check_ins: entries, due },
    seenAt,
  ) {
    const name = reference ?? booking;
    /** @type {string[]} */
    const former = formerReferences ?? this.list.find(name)?.former ?? [];
    const cancelled = state === "cancelled" || places.length === 0;
    const guest = { id: booking, reference: name, former, cancelled, places, entries, due };
    this.list.set(guest, seenAt);
    return guest;
  }

  /** Merges the fields from a partial server response into a stored booking.
   * @param {DoorBooking} guest @param {Partial<DoorBooking>} change */
  async #amendBooking(guest, change) {
    const amended = { ...(this.list.find(guest.reference) ?? guest), ...change };
    this.list.set(amended);
    if (amended.id) this.#idsUpdatedDuringDownload.add(amended.id);
    await this.list.save();
    return this.#withPendingChanges(amended);
  }

  /** Sends a check-in to the server, or undoes it if `body` is omitted. @param {string} id @param {object} [body] */
  async #sendCheckIn(id, body, refusesUnpaid = false) {
    const url = `/v1/openings/${this.#opening}/check-ins/${id}${refusesUnpaid ? "?unpaid=refuse" : ""}`;
    const response = await this.#shell.desk.request(body ? "PUT" : "DELETE", url, body, {
      timeoutMs: REQUEST_TIMEOUT_MS,
    });
    this.#lastCommandPosition = response.as_of;
    this.#idsUpdatedDuringDownload.add(response.booking);
    if (response.showing === this.#showing) this.#storeBooking(response);
    return response;
  }

  /** @param {DoorPayment} payment */
  async #sendPayment({ id, booking, amount }) {
    const url = `/v1/openings/${this.#opening}/bookings/${booking}/payment`;
    const response = await this.#shell.desk.request("PUT", url, { amount }, { id, timeoutMs: REQUEST_TIMEOUT_MS });
    this.#lastCommandPosition = response.as_of;
    const stored = this.list.all.find((guest) => guest.id === booking);
    if (stored) await this.#amendBooking(stored, { due: undefined });
  }

  /** Whether to decide without the server: the door is offline, or has changes to this booking that are not uploaded.
   * @param {string} key */
  #mustDecideOffline(key) {
    const pending = [...this.unsent, ...this.payments.unsent];
    return this.aloneSince > 0 || pending.some(({ reference }) => normalizeReference(reference) === key);
  }

  /** @param {unknown} error */
  #goOffline(error) {
    if (!isUnavailable(error)) throw error;
    this.aloneSince ||= this.#shell.now();
  }

  /** Checks a ticket, and records the check-in if it is valid.
   * @param {Credential} credential @param {string} door
   * @param {string[]} [seats] Defaults to all seats that are not checked in yet
   * @returns {Promise<Verdict>} */
  async check(credential, door, seats, { refusesUnpaid = false } = {}) {
    const [id, showing] = [uuid(), this.#showing];
    await this.list.followOtherTabs();
    const claims = "code" in credential ? await readCode(credential.code, this.list.verificationKeys) : null;
    if ("code" in credential && claims?.opening !== this.#opening) return { outcome: "invalid" };
    const reference = "code" in credential ? (claims?.reference ?? "") : credential.reference;
    const key = normalizeReference(reference);

    if (!this.#mustDecideOffline(key)) {
      try {
        const response = await this.#sendCheckIn(id, { ...credential, showing, door, seats }, refusesUnpaid);
        const guest = this.#storeBooking(response);
        await this.list.save();
        return { outcome: "admitted", guest, entry: guest.entries.find((entry) => entry.check_in === id) };
      } catch (error) {
        if (isRejection(error)) return this.#refusedCheckIn(error, reference);
        this.#goOffline(error);
      }
    }

    if (claims && claims.showing !== showing) return { outcome: "elsewhere", showing: claims.showing };
    if (this.list.all.some(({ former }) => former.some((old) => normalizeReference(old) === key)))
      return { outcome: "replaced" };
    const storedBooking = this.list.find(key) ?? (claims?.signed && bookingFromCode(claims));
    if (!storedBooking) return { outcome: "unlisted" };
    // A restore from backup can lose a booking and give its reference to a new one, which the old code must not admit.
    if (claims?.booking && storedBooking.id && claims.booking !== storedBooking.id) return { outcome: "unknown" };
    const guest = this.#withPendingChanges(storedBooking);
    if (guest.cancelled) return { outcome: "cancelled", guest };
    const [requestedSeats, checkedIn] = [seats ?? seatsOf(guest), checkedInSeats(guest.entries, seatsOf(guest))];
    const arriving = requestedSeats.filter((seat) => !checkedIn.includes(seat));
    if (arriving.length === 0)
      return { outcome: "already", guest, entry: checkInsFor(guest.entries, requestedSeats[0])[0] };
    if (refusesUnpaid && this.#mayBeUnpaid(guest))
      return { outcome: "unpaid", guest: await this.#amendBooking(storedBooking, {}) };
    // Empty `seats` means the whole booking, so the check-in stays valid if the booking is moved before the upload.
    const entry = {
      at: new Date(this.#shell.now()).toISOString(),
      door,
      seats: arriving.length < guest.places.length ? arriving : [],
    };
    // Reuse the request's id, so that the check-in counts once if only the response was lost.
    this.#saveOffline({ ...entry, id, showing, shown: credential, reference: guest.reference });
    if (!this.list.find(key)) this.list.set(storedBooking, 0);
    await this.list.save();
    return { outcome: "admitted", guest: this.#withPendingChanges(storedBooking), entry: { ...entry, check_in: id } };
  }

  /** @param {ApiError} error @param {string} reference @returns {Promise<Verdict>} */
  async #refusedCheckIn(error, reference) {
    const [outcome, { at, door, showing, booking: id, places, due }] = [checkInOutcome(error), error.document];
    const guest = this.list.find(reference);
    if (outcome !== "unpaid") return { outcome, guest, entry: { at, door, seats: [] }, showing };
    // Store the booking even if the downloaded list lacks it, so that the guest can still pay if the network fails now.
    const unlisted = { reference: reference.toUpperCase(), former: [], cancelled: false, places, entries: [] };
    return { outcome, guest: await this.#amendBooking(unlisted, { id, places, due, count: undefined }) };
  }

  /** Records that a guest has paid the amount due. @param {DoorBooking} guest @returns {Promise<Verdict>} */
  async pay(guest) {
    const { id: booking, reference, due: amount } = guest;
    if (!booking || !amount) return { outcome: "already-paid", guest };
    const payment = { id: uuid(), booking, reference, amount, at: new Date(this.#shell.now()).toISOString() };
    // The list may have changed since the ticket was scanned, through a download or in another tab of this browser.
    await this.list.followOtherTabs();
    const listed = this.list.find(reference);
    const current = this.#withPendingChanges(listed?.id === booking ? listed : guest);
    if (current.cancelled) return { outcome: "cancelled", guest: current, unrecorded: amount };
    if (!current.due) return { outcome: "already-paid", guest: current, unrecorded: amount };
    // While the door is online, the server checks the amount, because the list may be older than the scan's result.
    if (this.aloneSince && current.due.amount !== amount.amount)
      return { outcome: "unpaid", guest: current, unrecorded: amount };
    /** @type {Verdict} */
    const paid = { outcome: "paid", guest: { ...guest, due: undefined }, paid: amount };
    if (!this.aloneSince) {
      try {
        await this.#sendPayment(payment);
        return paid;
      } catch (error) {
        if (isRejection(error)) return { ...(await this.#refusedPayment(error, guest)), unrecorded: amount };
        if (!isUpgrading(error)) this.#goOffline(error);
      }
    }
    // Queue the payment under the failed request's id, so that it is recorded once even if only the response was lost.
    this.payments.save(payment);
    return paid;
  }

  /** @param {ApiError} error @param {DoorBooking} guest @returns {Promise<Verdict>} */
  async #refusedPayment(error, guest) {
    const outcome = checkInOutcome(error);
    // Only these three outcomes report the booking's payment status. After any other, the amount stays due.
    if (!["unpaid", "already-paid", "cancelled"].includes(outcome)) return { outcome: "unpaid", guest };
    const { due, places = guest.places } = error.document;
    const change = { due, places, cancelled: outcome === "cancelled" };
    return { outcome, guest: await this.#amendBooking(guest, change) };
  }

  /** Undoes a check-in. @param {DoorBooking} guest @param {string} id */
  async undo({ reference }, id) {
    if (!this.#mustDecideOffline(normalizeReference(reference))) {
      try {
        await this.#sendCheckIn(id);
        return await this.list.save();
      } catch (error) {
        this.#goOffline(error);
      }
    }
    // Queue the reversal even if the check-in is still pending: the server may have recorded it and only the response
    // was lost.
    this.#saveOffline({
      id,
      undo: true,
      at: new Date(this.#shell.now()).toISOString(),
      door: "",
      showing: this.#showing,
      shown: { reference },
      reference,
    });
    this.forget({ id });
  }

  /** Uploads this door's offline payments and check-ins, and downloads those of the other doors. */
  async catchUp() {
    await this.list.followOtherTabs();
    try {
      for (const payment of this.payments.unsent) await this.#uploadPayment(payment);
      for (const record of this.unsent) await this.#uploadCheckIn(record);
      // Longer lists are downloaded less often: every 20 s for a thousand bookings.
      const isDue = Math.abs(this.#shell.now() - this.list.listedAt) >= Math.min(this.list.all.length * 20, 60_000);
      if (isDue || this.aloneSince) await this.#downloadList();
      this.aloneSince = 0;
    } catch (error) {
      // A `view-behind` error delays only the booking list. The server can still decide check-ins, so stay online.
      if (error instanceof ApiError && problemKind(error.document) === "view-behind") this.aloneSince = 0;
      else this.#goOffline(error);
    }
  }

  /** Uploads an offline payment. A refused payment stays stored, because the door has already taken the money.
   * @param {DoorPayment} payment */
  async #uploadPayment(payment) {
    try {
      await this.#sendPayment(payment);
      this.payments.forget(payment);
    } catch (error) {
      if (isUpgrading(error)) return;
      if (!isRejection(error)) throw error;
      this.payments.save({ ...payment, refused: problemKind(error.document) || "unknown" });
    }
  }

  /** Uploads an offline check-in. The server records it even if the ticket had become invalid; the record is then kept
   * and marked `refused`, so that door staff find out.
   * @param {OfflineCheckIn} record */
  async #uploadCheckIn(record) {
    const { id, shown: credential, showing, door, at, seats = [], undo } = record;
    /** @type {Outcome | undefined} */
    let refused;
    try {
      const response = await this.#sendCheckIn(id, undo ? undefined : { ...credential, showing, door, at, seats });
      if (response.seats.length === 0) refused = "cancelled";
      else if (normalizeReference(response.reference ?? response.booking) !== normalizeReference(record.reference))
        refused = "replaced";
      await this.list.save();
    } catch (error) {
      if (!isRejection(error)) throw error;
      // `id-reused` means that the online attempt, which listed no seats, was recorded and only its response was lost.
      if (problemKind(error.document) !== "id-reused") refused = checkInOutcome(error);
    }
    if (refused && !undo) this.#saveOffline({ ...record, refused });
    else this.forget(record);
  }

  async #downloadList() {
    const [shell, requestedAt] = [this.#shell, Date.now()];
    this.#idsUpdatedDuringDownload.clear();
    const bookings = await allBookings(shell.desk, this.#opening, {
      showing: this.#showing,
      ...(this.#lastCommandPosition && { after: this.#lastCommandPosition }),
    });
    for (const booking of bookings.filter((row) => !this.#idsUpdatedDuringDownload.has(row.booking)))
      this.#storeBooking(booking, requestedAt);
    this.list.types = await shell.ticketTypes({
      showing: this.#showing,
      places: bookings.flatMap(({ places }) => places),
    });
    try {
      this.list.verificationKeys = (await shell.desk.read("/.well-known/usher-receipts.json")).keys;
    } catch (error) {
      // A server without receipt keys issues no ticket codes either, so no keys are needed.
      if (!isRejection(error)) throw error;
    }
    this.list.listedAt = shell.now();
    await this.list.save();
  }
}
