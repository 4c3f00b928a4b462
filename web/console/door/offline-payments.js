// @ts-check
// The payments that a door took while offline. They stay in this browser until they are uploaded.

/**
 * @typedef {object} DoorPayment
 * @property {string} id The idempotency key, which every attempt reuses
 * @property {string} booking
 * @property {string} reference
 * @property {import("../localization/localization.js").Price} amount
 * @property {string} at
 * @property {string} [refused] The type of the problem for which the server did not record it
 */

export class OfflinePayments {
  #keyPrefix;

  /** @param {string} opening */
  constructor(opening) {
    this.#keyPrefix = `usher-door-payment/${opening}/`;
  }

  /** Each payment has its own storage key, so that tabs do not overwrite each other's. @returns {DoorPayment[]} */
  get #all() {
    const items = Object.entries(localStorage).filter(([name]) => name.startsWith(this.#keyPrefix));
    return items.map(([, payment]) => JSON.parse(payment)).sort((a, b) => a.at.localeCompare(b.at));
  }

  get unsent() {
    return this.#all.filter(({ refused }) => !refused);
  }

  /** The payments that the door took but the server refused to record. Staff must settle them with the guest. */
  get refused() {
    return this.#all.filter(({ refused }) => refused);
  }

  /** @param {DoorPayment} payment */
  save(payment) {
    localStorage.setItem(this.#keyPrefix + payment.id, JSON.stringify(payment));
  }

  /** @param {DoorPayment} payment */
  forget({ id }) {
    localStorage.removeItem(this.#keyPrefix + id);
  }
}
