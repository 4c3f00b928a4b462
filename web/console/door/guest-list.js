// @ts-check
// The door's copy of one showing's bookings. It is stored for offline use, and shared between this browser's tabs.

import { LIST_PREFIX, storeCopy } from "./door-storage.js";
import { SharedRecord, deleteStored, listStored } from "../shell/storage.js";

/**
 * @typedef {object} DoorBooking A booking, as the door stores it
 * @property {string} [id] Missing if the booking is known only from its code
 * @property {string} reference
 * @property {string[]} former The references of its replaced codes
 * @property {boolean} cancelled
 * @property {import("./door-registers.js").ShowingKey} [exchangedFor] The showing of the booking that replaces it
 * @property {boolean} [isBeingExchanged] Whether it has an unfinished exchange
 * @property {import("../localization/localization.js").Place[]} places
 * @property {import("./arrivals.js").CheckIn[]} entries
 * @property {import("../localization/localization.js").Price} [due] What is left to pay at the venue
 * @property {number} [count]
 *   The seat count of a booking that is known only from its code, which has seat labels but no ids
 * @property {number} [seenAt] When this device learned the booking's state. Of two tabs' copies, the later one wins.
 */

const RETENTION_MS = 14 * 86_400_000;
/** The format version of stored lists. A list with another version is downloaded again. */
const FORMAT_VERSION = 2;

/** @param {string} reference */
export const normalizeReference = (reference) => reference.replace(/[\s-]/g, "").toUpperCase();

/** @param {number} now */
export async function deleteOutdatedLists(now) {
  for (const list of await listStored(LIST_PREFIX))
    if (list.version !== FORMAT_VERSION || list.listedAt < now - RETENTION_MS) await deleteStored(list.name);
}

export class GuestList {
  /** When the list was last downloaded; 0 if never. */
  listedAt = 0;
  /** The showing's ticket types, for their translated names. @type {import("../prices/fares.js").TicketType[]} */
  types = [];
  /** The hall's wheelchair spaces and other special seats, by id. @type {Map<string, string>} */
  kinds = new Map();
  /** @type {JsonWebKey[]} */
  verificationKeys = [];
  /** By normalised reference. @type {Map<string, DoorBooking>} */
  #bookings = new Map();
  #record;
  /** @type {Promise<void> | undefined} */
  #restored;

  /** @param {string} opening @param {string} showing */
  constructor(opening, showing) {
    this.#record = new SharedRecord(`${LIST_PREFIX}${opening}/${showing}`);
  }

  get all() {
    return [...this.#bookings.values()];
  }

  /** Whether the stored list is gone, for example because another tab has signed out. */
  get isDeleted() {
    return this.#record.isDeleted;
  }

  /** @param {string} reference */
  find(reference) {
    return this.#bookings.get(normalizeReference(reference));
  }

  /** Whether a reference belongs to a ticket that was reissued. @param {string} reference */
  isReplaced(reference) {
    return this.all.some(({ former }) => former.map(normalizeReference).includes(normalizeReference(reference)));
  }

  /** Adds or replaces a booking. @param {DoorBooking} booking @param {number} [seenAt] */
  set(booking, seenAt = Date.now()) {
    for (const old of booking.former) this.#bookings.delete(normalizeReference(old));
    this.#bookings.set(normalizeReference(booking.reference), { ...booking, seenAt });
  }

  /** Restores the list from storage, once. */
  restore() {
    this.#restored ??= this.#record.read().then(
      (stored) => this.#merge(stored),
      (error) => reportError(error),
    );
    return this.#restored;
  }

  /** Takes over what other tabs have stored since this one last read or saved the list. */
  async followOtherTabs() {
    if (this.#record.isChangedElsewhere) this.#merge(await this.#record.read().catch((error) => reportError(error)));
  }

  async save() {
    await this.followOtherTabs();
    const { types, kinds, listedAt, verificationKeys: keys } = this;
    const list = {
      name: this.#record.name,
      version: FORMAT_VERSION,
      guests: this.#bookings,
      keys,
      types,
      kinds,
      listedAt,
    };
    await storeCopy(this.#record, list);
  }

  /** @param {{version: number, guests: Map<string, DoorBooking>, keys: JsonWebKey[], types: GuestList["types"], kinds?: GuestList["kinds"], listedAt: number}} [stored] */
  #merge(stored) {
    if (stored?.version !== FORMAT_VERSION) return;
    if (this.kinds.size === 0 && stored.kinds) this.kinds = stored.kinds;
    if (stored.listedAt > this.listedAt)
      ({ keys: this.verificationKeys, types: this.types, listedAt: this.listedAt } = stored);
    const replaced = new Set(this.all.flatMap(({ former }) => former.map(normalizeReference)));
    for (const [key, booking] of stored.guests) {
      const seenAt = booking.seenAt ?? 0;
      if (!replaced.has(key) && seenAt > (this.#bookings.get(key)?.seenAt ?? -1)) this.set(booking, seenAt);
    }
  }
}
