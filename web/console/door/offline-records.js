// @ts-check
// The check-ins and payments that a door recorded while offline. They stay in this browser until they are uploaded.

/**
 * @typedef {object} DoorPayment
 * @property {string} id The idempotency key, which every attempt reuses
 * @property {string} booking
 * @property {string} reference
 * @property {import("../localization/localization.js").Price} amount
 * @property {import("../bookings/payment-method.js").Method} [method] Missing in the records of releases up to 0.8.0
 * @property {string} at
 * @property {string} [refused] The type of the problem for which the server did not record it
 */
/**
 * @typedef {{code: string} | {reference: string}} Credential
 * @typedef {{id: string, at: string, door: string, seats?: string[], showing: string, shown: Credential, reference: string,
 *   undo?: true, refused?: import("./check-ins.js").Outcome}} OfflineCheckIn A check-in; with `undo`, its reversal
 */

// Records outlive an upgrade or a rollback, so their keys and fields must not change.
const CHECK_INS = "usher-door";
const PAYMENTS = "usher-door-payment";

/** One opening's records. Each has its own storage key, so that tabs do not overwrite each other's.
 * @template {{id: string, at: string, undo?: true, refused?: string}} Item */
class OfflineRecords {
  #keyPrefix;

  /** @param {string} kind @param {string} opening */
  constructor(kind, opening) {
    this.#keyPrefix = `${kind}/${opening}/`;
  }

  /** @returns {Item[]} */
  get #all() {
    const items = Object.entries(localStorage).filter(([name]) => name.startsWith(this.#keyPrefix));
    return items.map(([, record]) => JSON.parse(record)).sort((a, b) => a.at.localeCompare(b.at));
  }

  get unsent() {
    return this.#all.filter(({ refused }) => !refused);
  }

  /** The records that the server refused. Staff must settle them with the guest. */
  get refused() {
    return this.#all.filter(({ refused }) => refused);
  }

  /** @param {{id: string, undo?: true}} record */
  #keyOf({ id, undo }) {
    return this.#keyPrefix + id + (undo ? "/undo" : "");
  }

  /** @param {Item} record */
  save(record) {
    localStorage.setItem(this.#keyOf(record), JSON.stringify(record));
  }

  /** @param {{id: string, undo?: true}} record */
  forget(record) {
    localStorage.removeItem(this.#keyOf(record));
  }
}

/** @param {string} opening @returns {OfflineRecords<OfflineCheckIn>} */
export const offlineCheckIns = (opening) => new OfflineRecords(CHECK_INS, opening);

/** @param {string} opening @returns {OfflineRecords<DoorPayment>} */
export const offlinePayments = (opening) => new OfflineRecords(PAYMENTS, opening);

/** The ids of all openings for which this browser has records. */
export function openingsWithRecords() {
  const keys = Object.keys(localStorage).map((key) => key.split("/"));
  return [...new Set(keys.filter(([kind]) => [CHECK_INS, PAYMENTS].includes(kind)).map(([, opening]) => opening))];
}
