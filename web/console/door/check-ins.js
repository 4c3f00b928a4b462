// @ts-check
// @served-as door-book.js
// Who may come in at one showing. usher decides while it can be reached. Without it the
// door decides by its list, notes whom it let in, and tells usher when it is back.

import { uuid } from "../../shared/digest.js";
import { entriesFor as checkInsFor, seatsIn as checkedInSeats } from "./arrivals.js";
import { allBookings } from "./door-list.js";
import { Refused as ApiError } from "../shell/api-client.js";
import { readCode } from "./door-code.js";
import { discard as deleteStored, keep as putStored, kept as listStored } from "../shell/storage.js";
import { kindOf as problemKind } from "../localization/problems.js";

/**
 * @typedef {import("./arrivals.js").CheckIn} CheckIn
 *
 * @typedef {object} DoorBooking A booking
 * @property {string} reference
 * @property {string[]} former The references of its replaced codes
 * @property {boolean} cancelled
 * @property {import("../localization/localization.js").Place[]} places
 * @property {CheckIn[]} entries
 * @property {number} [count] Of one that is known only by its code, which has labels and no seat ids
 *
 * @typedef {{code: string} | {reference: string}} Credential
 * @typedef {{id: string, at: string, door: string, seats?: string[], showing: string, shown: Credential, reference: string,
 *   undo?: true, refused?: Outcome}} OfflineCheckIn A check-in to upload, or with `undo` to take back
 * @typedef {"admitted" | "already" | "elsewhere" | "cancelled" | "replaced" | "unknown" | "unlisted" | "invalid" | "undone"} Outcome
 * @typedef {{outcome: Outcome, guest?: DoorBooking, entry?: CheckIn, showing?: string}} Verdict
 */

/** With a line at the door nobody waits longer. */
const REQUEST_TIMEOUT_MS = 5_000;
const LIST_RETENTION_MS = 14 * 86_400_000;
/** The shape of a stored list. One of another shape is read anew. */
const LIST_FORMAT_VERSION = 2;
/** @type {Record<string, Outcome>} */
const OUTCOMES = {
  "already-in": "already", "other-showing": "elsewhere", "booking-cancelled": "cancelled", "code-replaced": "replaced", "unknown-booking": "unknown",
};

/** @param {string} reference */
const normalizeReference = (reference) => reference.replace(/[\s-]/g, "").toUpperCase();
/** @param {unknown} error */
const isUnavailable = (error) => error instanceof ApiError && (error.status === 0 || error.status === 429 || error.status >= 500);
/** Whether usher refused the ticket, and not the door's key. @param {unknown} error @returns {error is ApiError} */
const isRejection = (error) => error instanceof ApiError && [400, 404, 409, 422].includes(error.status);
/** @param {ApiError} error */
const outcomeOf = (error) => OUTCOMES[problemKind(error.document)] ?? "invalid";

/** @param {DoorBooking} guest */
export const seatsOf = ({ places }) => places.map(({ seat }) => seat);

/** Who booked after the list was read has usher's signature to show. @param {import("./door-code.js").CodeClaims} claims @returns {DoorBooking} */
const bookingFromCode = ({ reference, seats, count = seats.length }) => ({
  reference, former: [], cancelled: false, entries: [], count,
  places: seats.map((seat) => ({ seat, zone: "", row: "", number: "", category: "", price: null })),
});

/** A guest as usher will know them when it has these notes. @param {DoorBooking} guest @param {OfflineCheckIn[]} records @returns {DoorBooking} */
function withOfflineCheckIns(guest, records) {
  const forBooking = records.filter(({ reference }) => reference === guest.reference || guest.former.includes(reference));
  if (forBooking.length === 0) return guest;
  const confirmed = guest.entries.filter((entry) => !forBooking.some(({ id }) => id === entry.check_in));
  const pending = forBooking.filter(({ undo }) => !undo).map(({ id, at, door, seats = [] }) => ({ check_in: id, at, door, seats }));
  return { ...guest, entries: [...confirmed, ...pending] };
}

export class CheckInRegister {
  /** When the list was read; 0: never. */
  listedAt = 0;
  /** Since when usher does not answer; 0: it does. */
  aloneSince = 0;
  /** For their translated names. @type {import("../prices/fares.js").TicketType[]} */
  types = [];
  /** As usher told of them, by their plain reference. @type {Map<string, DoorBooking>} */
  #bookings = new Map();
  /** @type {JsonWebKey[]} */
  #keys = [];
  /** Of this door's last command: a list must be at least as new. */
  #asOf = "";
  /** Who was in an answer while the list was being read, which is then older. @type {Set<string>} */
  #updatedDuringRead = new Set();
  #shell;
  #opening;
  #showing;

  /** @param {import("../shell/shell.js").Shell} shell @param {string} showing */
  constructor(shell, showing) {
    this.#shell = shell;
    this.#opening = shell.opening;
    this.#showing = showing;
  }

  get #listKey() { return `door/${this.#opening}/${this.#showing}`; }
  get #offlineKeyPrefix() { return `usher-door/${this.#opening}/`; }

  /** Goes on with the list that this browser had. */
  async recall() {
    for (const list of await listStored("door/")) {
      if (list.version !== LIST_FORMAT_VERSION || list.listedAt < this.#shell.now() - LIST_RETENTION_MS) await deleteStored(list.name);
      else if (list.name === this.#listKey) ({ guests: this.#bookings, keys: this.#keys, types: this.types, listedAt: this.listedAt } = list);
    }
  }

  /** A phone that is full still gives its verdict. */
  #saveList() {
    const list = { name: this.#listKey, version: LIST_FORMAT_VERSION, guests: this.#bookings, keys: this.#keys, types: this.types, listedAt: this.listedAt };
    return putStored(list.name, list).catch((error) => reportError(error));
  }

  /** What this browser did alone, at any showing. Each is an item of its own, so that no tab
   * overwrites another's. @returns {OfflineCheckIn[]} */
  get notes() {
    const items = Object.entries(localStorage).filter(([name]) => name.startsWith(this.#offlineKeyPrefix));
    return items.map(([, record]) => JSON.parse(record)).sort((a, b) => a.at.localeCompare(b.at));
  }

  get unsent() { return this.notes.filter(({ refused }) => !refused); }

  /** With what this browser has not told usher yet. */
  get guests() {
    const { unsent } = this;
    return [...this.#bookings.values()].map((guest) => withOfflineCheckIns(guest, unsent));
  }

  /** @param {Pick<OfflineCheckIn, "id" | "undo">} record */
  #offlineKey({ id, undo }) { return this.#offlineKeyPrefix + id + (undo ? "/undo" : ""); }

  /** @param {OfflineCheckIn} record */
  #saveOffline(record) { localStorage.setItem(this.#offlineKey(record), JSON.stringify(record)); }

  /** @param {Pick<OfflineCheckIn, "id" | "undo">} record */
  forget(record) { localStorage.removeItem(this.#offlineKey(record)); }

  /** @param {any} booking as usher lists it, or answers a check-in @returns {DoorBooking} */
  #storeBooking({ booking, reference, former_references: formerReferences, state, places, check_ins: entries }) {
    const name = reference ?? booking;
    /** @type {string[]} */
    const former = formerReferences ?? this.#bookings.get(normalizeReference(name))?.former ?? [];
    const guest = { reference: name, former, cancelled: state === "cancelled" || places.length === 0, places, entries };
    for (const old of former) this.#bookings.delete(normalizeReference(old));
    this.#bookings.set(normalizeReference(name), guest);
    return guest;
  }

  /** Makes a check-in, or without a `body` undoes it. @param {string} id @param {object} [body] */
  async #sendCheckIn(id, body) {
    const url = `/v1/openings/${this.#opening}/check-ins/${id}`;
    const response = await this.#shell.desk.request(body ? "PUT" : "DELETE", url, body, { timeoutMs: REQUEST_TIMEOUT_MS });
    this.#asOf = response.as_of;
    this.#updatedDuringRead.add(response.booking);
    if (response.showing === this.#showing) this.#storeBooking(response);
    return response;
  }

  /** usher cannot judge a booking of which it lacks notes. @param {string} key */
  #mustDecideOffline(key) { return this.aloneSince > 0 || this.unsent.some(({ reference }) => normalizeReference(reference) === key); }

  /** @param {unknown} error */
  #goOffline(error) {
    if (!isUnavailable(error)) throw error;
    this.aloneSince ||= this.#shell.now();
  }

  /** @param {Credential} credential @param {string} door @param {string[]} [seats] Otherwise all that are not in yet @returns {Promise<Verdict>} */
  async check(credential, door, seats) {
    const [id, showing] = [uuid(), this.#showing];
    const claims = "code" in credential ? await readCode(credential.code, this.#keys) : null;
    if ("code" in credential && claims?.opening !== this.#opening) return { outcome: "invalid" };
    const key = normalizeReference("code" in credential ? claims?.reference ?? "" : credential.reference);

    if (!this.#mustDecideOffline(key)) {
      try {
        const guest = this.#storeBooking(await this.#sendCheckIn(id, { ...credential, showing, door, seats }));
        await this.#saveList();
        return { outcome: "admitted", guest, entry: guest.entries.find((entry) => entry.check_in === id) };
      } catch (error) {
        if (isRejection(error)) {
          const problem = error.document;
          return { outcome: outcomeOf(error), guest: this.#bookings.get(key), entry: { at: problem.at, door: problem.door, seats: [] }, showing: problem.showing };
        }
        this.#goOffline(error);
      }
    }

    if (claims && claims.showing !== showing) return { outcome: "elsewhere", showing: claims.showing };
    if ([...this.#bookings.values()].some(({ former }) => former.some((old) => normalizeReference(old) === key))) return { outcome: "replaced" };
    const storedBooking = this.#bookings.get(key) ?? (claims?.signed && bookingFromCode(claims));
    if (!storedBooking) return { outcome: "unlisted" };
    const guest = withOfflineCheckIns(storedBooking, this.unsent);
    if (guest.cancelled) return { outcome: "cancelled", guest };
    const [requestedSeats, checkedIn] = [seats ?? seatsOf(guest), checkedInSeats(guest.entries, seatsOf(guest))];
    const arriving = requestedSeats.filter((seat) => !checkedIn.includes(seat));
    if (arriving.length === 0) return { outcome: "already", guest, entry: checkInsFor(guest.entries, requestedSeats[0])[0] };
    // A whole booking stays whole if it is moved meanwhile.
    const entry = { at: new Date(this.#shell.now()).toISOString(), door, seats: arriving.length < guest.places.length ? arriving : [] };
    // Under the same id: if only the answer was lost, they count once.
    this.#saveOffline({ ...entry, id, showing, shown: credential, reference: guest.reference });
    this.#bookings.set(key, storedBooking);
    await this.#saveList();
    return { outcome: "admitted", guest: withOfflineCheckIns(storedBooking, this.unsent), entry: { ...entry, check_in: id } };
  }

  /** Takes a check-in back. @param {DoorBooking} guest @param {string} id */
  async undo({ reference }, id) {
    if (!this.#mustDecideOffline(normalizeReference(reference))) {
      try {
        await this.#sendCheckIn(id);
        return await this.#saveList();
      } catch (error) {
        this.#goOffline(error);
      }
    }
    // Also for one that is only noted: usher may have got it, and only its answer was lost.
    this.#saveOffline({ id, undo: true, at: new Date(this.#shell.now()).toISOString(), door: "", showing: this.#showing, shown: { reference }, reference });
    this.forget({ id });
  }

  /** Tells usher what this door did alone, and learns what the others did. */
  async catchUp() {
    try {
      for (const record of this.unsent) await this.#upload(record);
      // A long list is read less often: every 20 s with a thousand bookings.
      const isDue = Math.abs(this.#shell.now() - this.listedAt) >= Math.min(this.#bookings.size * 20, 60_000);
      if (isDue || this.aloneSince) await this.#downloadList();
      this.aloneSince = 0;
    } catch (error) {
      // A view that lags keeps nobody from asking usher about a ticket.
      if (error instanceof ApiError && problemKind(error.document) === "view-behind") this.aloneSince = 0;
      else this.#goOffline(error);
    }
  }

  /** usher records what a door did alone even if the ticket was void by then, which the door should know. @param {OfflineCheckIn} record */
  async #upload(record) {
    const { id, shown: credential, showing, door, at, seats = [], undo } = record;
    /** @type {Outcome | undefined} */
    let refused;
    try {
      const response = await this.#sendCheckIn(id, undo ? undefined : { ...credential, showing, door, at, seats });
      if (response.seats.length === 0) refused = "cancelled";
      else if ((response.reference ?? response.booking) !== record.reference) refused = "replaced";
      await this.#saveList();
    } catch (error) {
      if (!isRejection(error)) throw error;
      // The first attempt named no seats, and was recorded although its answer was lost.
      if (problemKind(error.document) !== "id-reused") refused = outcomeOf(error);
    }
    if (refused && !undo) this.#saveOffline({ ...record, refused });
    else this.forget(record);
  }

  async #downloadList() {
    const shell = this.#shell;
    this.#updatedDuringRead.clear();
    const bookings = await allBookings(shell.desk, this.#opening, { showing: this.#showing, ...(this.#asOf && { after: this.#asOf }) });
    for (const booking of bookings.filter((row) => !this.#updatedDuringRead.has(row.booking))) this.#storeBooking(booking);
    this.types = await shell.ticketTypes({ showing: this.#showing, places: bookings.flatMap(({ places }) => places) });
    try {
      this.#keys = (await shell.desk.read("/.well-known/usher-receipts.json")).keys;
    } catch (error) {
      // An usher without keys for receipts gives no codes either.
      if (!isRejection(error)) throw error;
    }
    this.listedAt = shell.now();
    await this.#saveList();
  }
}

/** @deprecated Use `CheckInRegister`. */
export const DoorBook = CheckInRegister;
/** @typedef {CheckInRegister} DoorBook */
