// @ts-check
// @served-as door-book.js
// Who may come in at one showing. usher decides while it can be reached. Without it the
// door decides by its list, notes whom it let in, and tells usher when it is back.

import { uuid } from "../../shared/digest.js";
import { entriesFor, seatsIn } from "./arrivals.js";
import { allBookings } from "./door-list.js";
import { Refused } from "../shell/api-client.js";
import { readCode } from "./door-code.js";
import { discard, keep, kept } from "../shell/storage.js";
import { kindOf } from "../localization/problems.js";

/**
 * @typedef {import("./arrivals.js").Entry} Entry
 *
 * @typedef {object} Guest A booking
 * @property {string} reference
 * @property {string[]} former The references of its replaced codes
 * @property {boolean} cancelled
 * @property {import("../localization/localization.js").Place[]} places
 * @property {Entry[]} entries
 * @property {number} [count] Of one that is known only by its code, which has labels and no seat ids
 *
 * @typedef {{code: string} | {reference: string}} Shown
 * @typedef {{id: string, at: string, door: string, seats?: string[], showing: string, shown: Shown, reference: string,
 *   undo?: true, refused?: Outcome}} Note A check-in to upload, or with `undo` to take back
 * @typedef {"admitted" | "already" | "elsewhere" | "cancelled" | "replaced" | "unknown" | "unlisted" | "invalid" | "undone"} Outcome
 * @typedef {{outcome: Outcome, guest?: Guest, entry?: Entry, showing?: string}} Verdict
 */

/** With a line at the door nobody waits longer. */
const PATIENCE_MS = 5_000;
const KEPT_MS = 14 * 86_400_000;
/** The shape of a stored list. One of another shape is read anew. */
const VERSION = 2;
/** @type {Record<string, Outcome>} */
const OUTCOMES = {
  "already-in": "already", "other-showing": "elsewhere", "booking-cancelled": "cancelled", "code-replaced": "replaced", "unknown-booking": "unknown",
};

/** @param {string} reference */
const plain = (reference) => reference.replace(/[\s-]/g, "").toUpperCase();
/** @param {unknown} fault */
const isSilence = (fault) => fault instanceof Refused && (fault.status === 0 || fault.status === 429 || fault.status >= 500);
/** Whether usher refused the ticket, and not the door's key. @param {unknown} fault @returns {fault is Refused} */
const isJudgement = (fault) => fault instanceof Refused && [400, 404, 409, 422].includes(fault.status);
/** @param {Refused} fault */
const outcomeOf = (fault) => OUTCOMES[kindOf(fault.document)] ?? "invalid";

/** @param {Guest} guest */
export const seatsOf = ({ places }) => places.map(({ seat }) => seat);

/** Who booked after the list was read has usher's signature to show. @param {import("./door-code.js").Coded} coded @returns {Guest} */
const guestOf = ({ reference, seats, count = seats.length }) => ({
  reference, former: [], cancelled: false, entries: [], count,
  places: seats.map((seat) => ({ seat, zone: "", row: "", number: "", category: "", price: null })),
});

/** A guest as usher will know them when it has these notes. @param {Guest} guest @param {Note[]} notes @returns {Guest} */
function withNotes(guest, notes) {
  const own = notes.filter(({ reference }) => reference === guest.reference || guest.former.includes(reference));
  if (own.length === 0) return guest;
  const told = guest.entries.filter((entry) => !own.some(({ id }) => id === entry.check_in));
  const noted = own.filter(({ undo }) => !undo).map(({ id, at, door, seats = [] }) => ({ check_in: id, at, door, seats }));
  return { ...guest, entries: [...told, ...noted] };
}

export class DoorBook {
  /** When the list was read; 0: never. */
  listedAt = 0;
  /** Since when usher does not answer; 0: it does. */
  aloneSince = 0;
  /** For their translated names. @type {import("../prices/fares.js").TicketType[]} */
  types = [];
  /** As usher told of them, by their plain reference. @type {Map<string, Guest>} */
  #guests = new Map();
  /** @type {JsonWebKey[]} */
  #keys = [];
  /** Of this door's last command: a list must be at least as new. */
  #asOf = "";
  /** Who was in an answer while the list was being read, which is then older. @type {Set<string>} */
  #answered = new Set();
  #shell;
  #opening;
  #showing;

  /** @param {import("../shell/shell.js").Shell} shell @param {string} showing */
  constructor(shell, showing) {
    this.#shell = shell;
    this.#opening = shell.opening;
    this.#showing = showing;
  }

  get #listName() { return `door/${this.#opening}/${this.#showing}`; }
  get #notesName() { return `usher-door/${this.#opening}/`; }

  /** Goes on with the list that this browser had. */
  async recall() {
    for (const list of await kept("door/")) {
      if (list.version !== VERSION || list.listedAt < this.#shell.now() - KEPT_MS) await discard(list.name);
      else if (list.name === this.#listName) ({ guests: this.#guests, keys: this.#keys, types: this.types, listedAt: this.listedAt } = list);
    }
  }

  /** A phone that is full still gives its verdict. */
  #keep() {
    const list = { name: this.#listName, version: VERSION, guests: this.#guests, keys: this.#keys, types: this.types, listedAt: this.listedAt };
    return keep(list.name, list).catch((fault) => reportError(fault));
  }

  /** What this browser did alone, at any showing. Each is an item of its own, so that no tab
   * overwrites another's. @returns {Note[]} */
  get notes() {
    const own = Object.entries(localStorage).filter(([name]) => name.startsWith(this.#notesName));
    return own.map(([, note]) => JSON.parse(note)).sort((a, b) => a.at.localeCompare(b.at));
  }

  get unsent() { return this.notes.filter(({ refused }) => !refused); }

  /** With what this browser has not told usher yet. */
  get guests() {
    const { unsent } = this;
    return [...this.#guests.values()].map((guest) => withNotes(guest, unsent));
  }

  /** @param {Pick<Note, "id" | "undo">} note */
  #nameOf({ id, undo }) { return this.#notesName + id + (undo ? "/undo" : ""); }

  /** @param {Note} note */
  #note(note) { localStorage.setItem(this.#nameOf(note), JSON.stringify(note)); }

  /** @param {Pick<Note, "id" | "undo">} note */
  forget(note) { localStorage.removeItem(this.#nameOf(note)); }

  /** @param {any} booking as usher lists it, or answers a check-in @returns {Guest} */
  #learn({ booking, reference, former_references: listed, state, places, check_ins: entries }) {
    const name = reference ?? booking;
    /** @type {string[]} */
    const former = listed ?? this.#guests.get(plain(name))?.former ?? [];
    const guest = { reference: name, former, cancelled: state === "cancelled" || places.length === 0, places, entries };
    for (const old of former) this.#guests.delete(plain(old));
    this.#guests.set(plain(name), guest);
    return guest;
  }

  /** Makes a check-in, or without a `body` undoes it. @param {string} id @param {object} [body] */
  async #tell(id, body) {
    const url = `/v1/openings/${this.#opening}/check-ins/${id}`;
    const answer = await this.#shell.desk.request(body ? "PUT" : "DELETE", url, body, { timeoutMs: PATIENCE_MS });
    this.#asOf = answer.as_of;
    this.#answered.add(answer.booking);
    if (answer.showing === this.#showing) this.#learn(answer);
    return answer;
  }

  /** usher cannot judge a booking of which it lacks notes. @param {string} key */
  #decidesAlone(key) { return this.aloneSince > 0 || this.unsent.some(({ reference }) => plain(reference) === key); }

  /** @param {unknown} fault */
  #goAlone(fault) {
    if (!isSilence(fault)) throw fault;
    this.aloneSince ||= this.#shell.now();
  }

  /** @param {Shown} shown @param {string} door @param {string[]} [seats] Otherwise all that are not in yet @returns {Promise<Verdict>} */
  async check(shown, door, seats) {
    const [id, showing] = [uuid(), this.#showing];
    const coded = "code" in shown ? await readCode(shown.code, this.#keys) : null;
    if ("code" in shown && coded?.opening !== this.#opening) return { outcome: "invalid" };
    const key = plain("code" in shown ? coded?.reference ?? "" : shown.reference);

    if (!this.#decidesAlone(key)) {
      try {
        const guest = this.#learn(await this.#tell(id, { ...shown, showing, door, seats }));
        await this.#keep();
        return { outcome: "admitted", guest, entry: guest.entries.find((entry) => entry.check_in === id) };
      } catch (fault) {
        if (isJudgement(fault)) {
          const told = fault.document;
          return { outcome: outcomeOf(fault), guest: this.#guests.get(key), entry: { at: told.at, door: told.door, seats: [] }, showing: told.showing };
        }
        this.#goAlone(fault);
      }
    }

    if (coded && coded.showing !== showing) return { outcome: "elsewhere", showing: coded.showing };
    if ([...this.#guests.values()].some(({ former }) => former.some((old) => plain(old) === key))) return { outcome: "replaced" };
    const known = this.#guests.get(key) ?? (coded?.signed && guestOf(coded));
    if (!known) return { outcome: "unlisted" };
    const guest = withNotes(known, this.unsent);
    if (guest.cancelled) return { outcome: "cancelled", guest };
    const [wanted, inside] = [seats ?? seatsOf(guest), seatsIn(guest.entries, seatsOf(guest))];
    const arriving = wanted.filter((seat) => !inside.includes(seat));
    if (arriving.length === 0) return { outcome: "already", guest, entry: entriesFor(guest.entries, wanted[0])[0] };
    // A whole booking stays whole if it is moved meanwhile.
    const entry = { at: new Date(this.#shell.now()).toISOString(), door, seats: arriving.length < guest.places.length ? arriving : [] };
    // Under the same id: if only the answer was lost, they count once.
    this.#note({ ...entry, id, showing, shown, reference: guest.reference });
    this.#guests.set(key, known);
    await this.#keep();
    return { outcome: "admitted", guest: withNotes(known, this.unsent), entry: { ...entry, check_in: id } };
  }

  /** Takes a check-in back. @param {Guest} guest @param {string} id */
  async undo({ reference }, id) {
    if (!this.#decidesAlone(plain(reference))) {
      try {
        await this.#tell(id);
        return await this.#keep();
      } catch (fault) {
        this.#goAlone(fault);
      }
    }
    // Also for one that is only noted: usher may have got it, and only its answer was lost.
    this.#note({ id, undo: true, at: new Date(this.#shell.now()).toISOString(), door: "", showing: this.#showing, shown: { reference }, reference });
    this.forget({ id });
  }

  /** Tells usher what this door did alone, and learns what the others did. */
  async catchUp() {
    try {
      for (const note of this.unsent) await this.#deliver(note);
      // A long list is read less often: every 20 s with a thousand bookings.
      const isDue = Math.abs(this.#shell.now() - this.listedAt) >= Math.min(this.#guests.size * 20, 60_000);
      if (isDue || this.aloneSince) await this.#list();
      this.aloneSince = 0;
    } catch (fault) {
      // A view that lags keeps nobody from asking usher about a ticket.
      if (fault instanceof Refused && kindOf(fault.document) === "view-behind") this.aloneSince = 0;
      else this.#goAlone(fault);
    }
  }

  /** usher records what a door did alone even if the ticket was void by then, which the door should know. @param {Note} note */
  async #deliver(note) {
    const { id, shown, showing, door, at, seats = [], undo } = note;
    /** @type {Outcome | undefined} */
    let refused;
    try {
      const told = await this.#tell(id, undo ? undefined : { ...shown, showing, door, at, seats });
      if (told.seats.length === 0) refused = "cancelled";
      else if ((told.reference ?? told.booking) !== note.reference) refused = "replaced";
      await this.#keep();
    } catch (fault) {
      if (!isJudgement(fault)) throw fault;
      // The first attempt named no seats, and was recorded although its answer was lost.
      if (kindOf(fault.document) !== "id-reused") refused = outcomeOf(fault);
    }
    if (refused && !undo) this.#note({ ...note, refused });
    else this.forget(note);
  }

  async #list() {
    const shell = this.#shell;
    this.#answered.clear();
    const bookings = await allBookings(shell.desk, this.#opening, { showing: this.#showing, ...(this.#asOf && { after: this.#asOf }) });
    for (const booking of bookings.filter((listed) => !this.#answered.has(listed.booking))) this.#learn(booking);
    this.types = await shell.ticketTypes({ showing: this.#showing, places: bookings.flatMap(({ places }) => places) });
    try {
      this.#keys = (await shell.desk.read("/.well-known/usher-receipts.json")).keys;
    } catch (fault) {
      // An usher without keys for receipts gives no codes either.
      if (!isJudgement(fault)) throw fault;
    }
    this.listedAt = shell.now();
    await this.#keep();
  }
}
