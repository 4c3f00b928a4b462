// @ts-check
// Check-ins for one showing. The server decides while it is reachable. Offline, the door decides from its stored
// booking list, records its check-ins and payments locally, and uploads them when the connection returns.

import { uuid } from "../../shared/digest.js";
import { checkInsFor, checkedInSeats } from "./arrivals.js";
import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { isRejection } from "./door-connection.js";
import { GuestList, normalizeReference } from "./guest-list.js";
import { ListFeed } from "./list-feed.js";
import { offlineCheckIns, offlinePayments } from "./offline-records.js";
import { isOtherVenue, problemKind } from "../localization/problems.js";

/**
 * @typedef {import("./arrivals.js").CheckIn} CheckIn
 * @typedef {import("./guest-list.js").DoorBooking} DoorBooking
 * @typedef {import("./offline-records.js").DoorPayment} DoorPayment
 * @typedef {import("../localization/localization.js").Price} Price
 * @typedef {import("./offline-records.js").Credential} Credential
 * @typedef {import("./offline-records.js").OfflineCheckIn} OfflineCheckIn
 * @typedef {import("./door-code.js").CodeClaims} CodeClaims
 * @typedef {import("../shell/shell.js").Showing} Showing
 *
 * @typedef {"admitted" | "already" | "elsewhere" | "cancelled" | "replaced" | "unknown" | "unlisted" | "invalid" | "undone"
 *   | "unpaid" | "paid" | "already-paid" | "early" | "late" | "other-venue" | "other-event" | "ambiguous"
 *   | "unnamed-venue" | "exchanged" | "being-exchanged" | "failed"} Outcome
 *
 * @typedef {object} Verdict
 * @property {Outcome} outcome
 * @property {CheckInRegister} [register] The register that decided, which also takes payments and corrections
 * @property {DoorBooking} [guest]
 * @property {CheckIn} [entry]
 * @property {Showing} [booked] The ticket's showing, if this door does not admit it; after an exchange, the new one
 * @property {DoorBooking["exchangedFor"]} [exchangedFor]
 * @property {unknown} [error] Why the door could not act
 * @property {{booked: Showing, register: CheckInRegister, admit: () => Promise<Verdict>}[]} [choices]
 *   The showings to which staff may decide to admit the guest
 * @property {Price} [paid] The amount of a payment that was just taken
 * @property {Price} [unrecorded] The amount of a refused payment
 * @property {string} [refusal] The type of the problem for which the payment was refused
 */

/** @type {Record<string, Outcome>} */
const OUTCOME_BY_PROBLEM_KIND = {
  "already-in": "already",
  "other-showing": "elsewhere",
  "booking-cancelled": "cancelled",
  "exchange-unfinished": "being-exchanged",
  "code-replaced": "replaced",
  "unknown-booking": "unknown",
  "payment-due": "unpaid",
  "nothing-due": "already-paid",
};

/** Whether the server refused a payment because a rolling upgrade is under way. Check-ins still work during one.
 * @param {unknown} error */
const isUpgrading = (error) => error instanceof ApiError && problemKind(error.document) === "older-instances";
/** @param {ApiError} error @returns {Outcome} */
function checkInOutcome({ document }) {
  if (isOtherVenue(document)) return "unnamed-venue";
  if (document.exchanged_for) return "exchanged";
  return OUTCOME_BY_PROBLEM_KIND[problemKind(document)] ?? "invalid";
}

/** The result for a stored booking that admits nobody, or null. @param {DoorBooking} guest @returns {Verdict | null} */
function storedRefusal(guest) {
  if (guest.exchangedFor) return { outcome: "exchanged", guest, exchangedFor: guest.exchangedFor };
  if (guest.cancelled) return { outcome: "cancelled", guest };
  return guest.isBeingExchanged ? { outcome: "being-exchanged", guest } : null;
}

/** @param {Credential} credential @param {CodeClaims | null} [claims] */
const referenceOf = (credential, claims) => ("code" in credential ? (claims?.reference ?? "") : credential.reference);

/** @param {DoorBooking} guest */
export const seatsOf = ({ places }) => places.map(({ seat }) => seat);

/** Builds a booking from a signed code, for a guest who booked after the list was downloaded.
 * @param {CodeClaims} claims @returns {DoorBooking} */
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
  #planOfKinds = "";
  /** The log position of this door's last command. A downloaded list must include it. */
  #lastCommandPosition = "";
  /** Ids of bookings that a check-in response updated during a list download. Their rows in that list are stale.
   * @type {Set<string>} */
  #idsUpdatedDuringDownload = new Set();
  #connection;

  /** @param {import("../shell/opening-client.js").OpeningClient} client @param {string} showing
   * @param {import("./door-connection.js").DoorConnection} connection */
  constructor(client, showing, connection) {
    this.#connection = connection;
    this.client = client;
    this.showing = showing;
    this.list = new GuestList(client.opening, showing);
    this.feed = new ListFeed(connection.api, client.opening, showing);
    this.checkIns = offlineCheckIns(client.opening);
    this.payments = offlinePayments(client.opening);
  }

  /** The showing's title, hall and time, if its opening has loaded. */
  get details() {
    return this.#showingById(this.showing);
  }

  /** @param {string} id */
  #showingById(id) {
    return this.client.allShowings.find(({ showing }) => showing === id);
  }

  /** All bookings, including the offline check-ins that have not been uploaded yet. */
  get guests() {
    const { unsent } = this.checkIns;
    return this.list.all.map((guest) => withOfflineCheckIns(guest, unsent));
  }

  /** Applies this browser's pending check-ins and payments to a booking. @param {DoorBooking} booking */
  #withPendingChanges(booking) {
    const isPaid = this.payments.unsent.some((payment) => payment.booking === booking.id);
    return withOfflineCheckIns(isPaid ? { ...booking, due: undefined } : booking, this.checkIns.unsent);
  }

  /** Whether a booking is, or may be, unpaid. A door code has no payment status, so if guests pay at the venue, a
   * booking known only from its code counts as unpaid unless the showing is free.
   * @param {DoorBooking} guest */
  #mayBeUnpaid({ due, count }) {
    if (count === undefined || this.client.status.rules.payment !== "none") return Boolean(due);
    const listedPlaces = this.list.all.flatMap(({ id, places }) => (id ? places : []));
    return listedPlaces.length === 0 || listedPlaces.some(({ price }) => price?.amount);
  }

  /** @param {any} booking A row of the bookings list, or the response to a check-in
   * @param {number} [seenAt] @returns {DoorBooking} */
  #storeBooking(booking, seenAt) {
    const { booking: id, state, places, check_ins: entries, due, exchanged_for: link } = booking;
    const reference = booking.reference ?? id;
    const known = this.list.find(reference);
    /** @type {string[]} */
    const former = booking.former_references ?? known?.former ?? [];
    const cancelled = state === "cancelled" || places.length === 0;

    // The response to a check-in has no `state`, and says nothing of exchanges.
    const exchangedFor = state ? link && { opening: link.opening, showing: link.showing } : known?.exchangedFor;
    const isBeingExchanged = state ? Boolean(booking.unfinished_exchange) : known?.isBeingExchanged;

    const guest = { id, reference, former, cancelled, exchangedFor, isBeingExchanged, places, entries, due };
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

  /** Sends a check-in to the server, or undoes it if `body` is omitted.
   * @param {string} id @param {object} [body] @param {"admit" | "refuse"} [unpaid] */
  async #sendCheckIn(id, body, unpaid) {
    const url = `/v1/openings/${this.client.opening}/check-ins/${id}${queryString({ unpaid })}`;
    const response = await this.#connection.send(body ? "PUT" : "DELETE", url, body);
    this.#lastCommandPosition = response.as_of;
    this.#idsUpdatedDuringDownload.add(response.booking);
    if (response.showing === this.showing) this.#storeBooking(response);
    this.feed.rewindTo(response.as_of);
    return response;
  }

  /** @param {DoorPayment} payment @param {string} [takenAt] Only for an upload: otherwise the server's clock is better */
  async #sendPayment({ id, booking, amount, method }, takenAt) {
    const query = queryString({ method, taken_at: takenAt });
    const url = `/v1/openings/${this.client.opening}/bookings/${booking}/payment${query}`;
    const response = await this.#connection.send("PUT", url, { amount }, id);
    this.#lastCommandPosition = response.as_of;
    const stored = this.list.all.find((guest) => guest.id === booking);
    if (stored) await this.#amendBooking(stored, { due: undefined });
  }

  /** Whether to decide without the server: the door is offline, or has changes to this booking that are not uploaded.
   * @param {string} key */
  #mustDecideOffline(key) {
    const pending = [...this.checkIns.unsent, ...this.payments.unsent];
    return this.#connection.offlineSince > 0 || pending.some(({ reference }) => normalizeReference(reference) === key);
  }

  /** Checks a ticket that a guest presents. An unpaid one is not admitted yet.
   * @param {Credential} credential @param {CodeClaims | null} claims @param {string} door
   * @param {{checksTime?: boolean}} [options] @returns {Promise<Verdict>} */
  async scan(credential, claims, door, { checksTime } = {}) {
    return { ...(await this.check(credential, door, { claims, checksTime, refusesUnpaid: true })), register: this };
  }

  /** Why a ticket would not admit at its own door either, or null if no reason is known. Checks nobody in.
   * @param {Credential} credential @param {CodeClaims | null} claims @returns {Promise<Verdict | null>} */
  async inquire(credential, claims) {
    const reference = referenceOf(credential, claims);

    if (!this.#connection.offlineSince) {
      try {
        // No showing has this id, and the server says "other-showing" only of a valid ticket. Unlike a read, this
        // works while the views are behind or down.
        await this.#sendCheckIn(uuid(), { ...credential, showing: uuid() });
      } catch (error) {
        if (isRejection(error))
          return checkInOutcome(error) === "elsewhere" ? null : this.#refusedCheckIn(error, reference);
        this.#connection.goOffline(error);
      }
    }

    await this.list.followOtherTabs();
    if (this.list.isReplaced(reference)) return { outcome: "replaced" };
    const guest = this.list.find(reference);
    return guest ? storedRefusal(guest) : null;
  }

  /** Checks a ticket, and records the check-in if it is valid.
   * @param {Credential} credential @param {string} door
   * @param {{claims?: CodeClaims | null, seats?: string[], refusesUnpaid?: boolean, checksTime?: boolean}} [options]
   *   `claims` is the decoded code. `seats` defaults to all seats that are not checked in yet. With `checksTime`,
   *   the request names no showing, so the server admits only around the showing's time.
   * @returns {Promise<Verdict>} */
  async check(credential, door, { claims, seats, refusesUnpaid = false, checksTime = false } = {}) {
    // The server would refuse a venue's key too, but without naming the ticket's venue.
    const booked = claims ? this.#showingById(claims.showing) : undefined;
    if (booked && !this.client.showings.includes(booked)) return { outcome: "elsewhere", booked };

    const id = uuid();
    const { showing } = this;
    await this.list.followOtherTabs();
    const reference = referenceOf(credential, claims);
    const key = normalizeReference(reference);

    if (!this.#mustDecideOffline(key)) {
      try {
        const body = { ...credential, showing: checksTime ? undefined : showing, door, seats };
        const guest = this.#storeBooking(await this.#sendCheckIn(id, body, refusesUnpaid ? "refuse" : "admit"));
        await this.list.save();
        return { outcome: "admitted", guest, entry: guest.entries.find((entry) => entry.check_in === id) };
      } catch (error) {
        if (isRejection(error)) return this.#refusedCheckIn(error, reference);
        this.#connection.goOffline(error);
      }
    }

    if (claims && claims.showing !== showing) return { outcome: "elsewhere", booked };
    if (this.list.isReplaced(key)) return { outcome: "replaced" };
    const storedBooking = this.list.find(key) ?? (claims?.signed && bookingFromCode(claims));
    if (!storedBooking) return { outcome: "unlisted" };
    // A restore from backup can lose a booking and give its reference to a new one, which the old code must not admit.
    if (claims?.booking && storedBooking.id && claims.booking !== storedBooking.id) return { outcome: "unknown" };
    const guest = this.#withPendingChanges(storedBooking);
    const refusal = storedRefusal(guest);
    if (refusal) return refusal;
    const [requestedSeats, checkedIn] = [seats ?? seatsOf(guest), checkedInSeats(guest.entries, seatsOf(guest))];
    const arriving = requestedSeats.filter((seat) => !checkedIn.includes(seat));
    if (arriving.length === 0)
      return { outcome: "already", guest, entry: checkInsFor(guest.entries, requestedSeats[0])[0] };
    if (refusesUnpaid && this.#mayBeUnpaid(guest))
      return { outcome: "unpaid", guest: await this.#amendBooking(storedBooking, {}) };
    // Empty `seats` means the whole booking, so the check-in stays valid if the booking is moved before the upload.
    const entry = {
      at: new Date(this.client.now()).toISOString(),
      door,
      seats: arriving.length < guest.places.length ? arriving : [],
    };
    // Reuse the request's id, so that the check-in counts once if only the response was lost.
    this.checkIns.save({ ...entry, id, showing, shown: credential, reference: guest.reference });
    if (!this.list.find(key)) this.list.set(storedBooking, 0);
    await this.list.save();
    return { outcome: "admitted", guest: this.#withPendingChanges(storedBooking), entry: { ...entry, check_in: id } };
  }

  /** @param {ApiError} error @param {string} reference @returns {Promise<Verdict>} */
  async #refusedCheckIn(error, reference) {
    const { at, door, showing, starts_at: start, booking: id, places, due } = error.document;
    const booked = this.#showingById(showing);
    if (problemKind(error.document) === "wrong-time") {
      // The showing may have been rescheduled since this door read the programme.
      const outcome = this.client.now() < Date.parse(start) ? "early" : "late";
      return { outcome, booked: booked && { ...booked, starts_at: start } };
    }

    const outcome = checkInOutcome(error);
    const guest = this.list.find(reference);
    if (outcome === "exchanged") return { outcome, guest, exchangedFor: error.document.exchanged_for };
    if (outcome !== "unpaid") return { outcome, guest, entry: { at, door, seats: [] }, booked };

    // Store the booking even if the downloaded list lacks it, so that the guest can still pay if the network fails now.
    const unlisted = { reference: reference.toUpperCase(), former: [], cancelled: false, places, entries: [] };
    return { outcome, guest: await this.#amendBooking(unlisted, { id, places, due, count: undefined }) };
  }

  /** Records that a guest has paid the amount due.
   * @param {DoorBooking} guest @param {DoorPayment["method"]} [method] @returns {Promise<Verdict>} */
  async pay(guest, method) {
    const { id: booking, reference, due: amount } = guest;
    if (!booking || !amount) return { outcome: "already-paid", guest };
    const payment = { id: uuid(), booking, reference, amount, method, at: new Date(this.client.now()).toISOString() };
    // The list may have changed since the ticket was scanned, through a download or in another tab of this browser.
    await this.list.followOtherTabs();
    const listed = this.list.find(reference);
    const current = this.#withPendingChanges(listed?.id === booking ? listed : guest);
    const ended = storedRefusal(current);
    if (ended)
      return { ...ended, unrecorded: amount, refusal: current.cancelled ? "booking-cancelled" : "exchange-unfinished" };
    if (!current.due) return { outcome: "already-paid", guest: current, unrecorded: amount };
    // While the door is online, the server checks the amount, because the list may be older than the scan's result.
    if (this.#connection.offlineSince && current.due.amount !== amount.amount)
      return { outcome: "unpaid", guest: current, unrecorded: amount, refusal: "payment-due" };
    /** @type {Verdict} */
    const paid = { outcome: "paid", guest: { ...guest, due: undefined }, paid: amount };
    if (!this.#connection.offlineSince) {
      try {
        await this.#sendPayment(payment);
        return paid;
      } catch (error) {
        if (isRejection(error))
          return {
            ...(await this.#refusedPayment(error, guest)),
            unrecorded: amount,
            refusal: problemKind(error.document),
          };
        if (!isUpgrading(error)) this.#connection.goOffline(error);
      }
    }
    // Queue the payment under the failed request's id, so that it is recorded once even if only the response was lost.
    this.payments.save(payment);
    return paid;
  }

  /** @param {ApiError} error @param {DoorBooking} guest @returns {Promise<Verdict>} */
  async #refusedPayment(error, guest) {
    const outcome = checkInOutcome(error);
    if (["exchanged", "being-exchanged"].includes(outcome)) return this.#refusedCheckIn(error, guest.reference);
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
        this.#connection.goOffline(error);
      }
    }
    // Queue the reversal even if the check-in is still pending: the server may have recorded it and only the response
    // was lost.
    this.checkIns.save({
      id,
      undo: true,
      at: new Date(this.client.now()).toISOString(),
      door: "",
      showing: this.showing,
      shown: { reference },
      reference,
    });
    this.checkIns.forget({ id });
  }

  /** Uploads an offline payment. A refused payment stays stored, because the door has already taken the money.
   * @param {DoorPayment} payment */
  async uploadPayment(payment) {
    try {
      await this.#sendPayment(payment, payment.at);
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
  async uploadCheckIn(record) {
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
      // `id-reused` means that the online attempt, which named no seats or no showing, was recorded and only its response was lost.
      if (problemKind(error.document) !== "id-reused") refused = checkInOutcome(error);
    }
    if (refused && !undo) this.checkIns.save({ ...record, refused });
    else this.checkIns.forget(record);
  }

  /** @param {number} intervalMs */
  isListDue(intervalMs) {
    return Math.abs(this.client.now() - this.list.listedAt) >= intervalMs;
  }

  /** Brings the stored list up to date. @param {JsonWebKey[] | null} verificationKeys Stored with it, for offline use */
  async downloadList(verificationKeys) {
    const { list } = this;
    const requestedAt = Date.now();
    this.#idsUpdatedDuringDownload.clear();
    const { bookings, isWhole, confirm } = await this.feed.read(this.details?.plan, this.#lastCommandPosition);

    const kept = bookings.filter((row) => !this.#idsUpdatedDuringDownload.has(row.booking));
    for (const booking of kept) this.#storeBooking(booking, requestedAt);
    // A discarded row may have a later change than the response that replaced it, so it must be read again.
    if (kept.length === bookings.length) confirm();

    const stored = JSON.stringify([list.types, list.verificationKeys]);
    list.types = await this.client.ticketTypes({ showing: this.showing, places: list.all.flatMap((it) => it.places) });
    if (verificationKeys) list.verificationKeys = verificationKeys;
    list.listedAt = this.client.now();
    // A stadium's list is too large to write every few seconds.
    const hasChanged = isWhole || kept.length > 0 || stored !== JSON.stringify([list.types, list.verificationKeys]);
    if (hasChanged || list.isDeleted) await list.save();

    // Nothing waits for the plan, which is large for a stadium.
    void this.#loadSeatKinds().catch(ignoreApiError);
  }

  async #loadSeatKinds() {
    const plan = this.details?.plan;
    if (!plan || plan === this.#planOfKinds) return;

    const { seats } = await this.client.hall(plan);
    this.#planOfKinds = plan;
    this.list.kinds = new Map(seats.flatMap(({ id, kind }) => (kind && kind !== "house" ? [[id, kind]] : [])));
    if (this.list.kinds.size > 0) await this.list.save();
  }
}
