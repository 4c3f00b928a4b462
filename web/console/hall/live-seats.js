// @ts-check
// A showing's seats as they are now: asked for whole once, and then what changed.

import { Refused as ApiError } from "../shell/api-client.js";
import { say as localize } from "../localization/localization.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** What a seat can show. @returns {Record<string, string>} */
export const seatStateLabels = () => ({
  free: localize("Free", "판매 가능"),
  held: localize("Held", "선택·결제 중"),
  booked: localize("Sold", "판매 완료"),
  house: localize("Kept by the house", "초대석"),
  blocked: localize("Blocked", "판매 중지"),
});

/** A name that an editor made up is only counted.
 * @param {import("../../seats/hall.js").Hall} hall @param {number} index @returns {string} */
export const categoryTitle = (hall, index) => hall.categories[index]?.title || localize(`Category ${index + 1}`, `등급 ${index + 1}`);

export class LiveSeats {
  /** @type {Map<string, string>} */
  #states = new Map();
  /** The house's seats that went on sale. */
  #released = new Set();
  /** @type {number | null} */
  #version = null;
  #shell;
  #showing;

  /** @param {import("../shell/shell.js").Shell} shell @param {string} showing */
  constructor(shell, showing) {
    this.#shell = shell;
    this.#showing = showing;
  }

  /** @param {Seat} seat */
  look = ({ id, isHouse }) => {
    const state = this.#states.get(id) ?? "blocked";
    return state === "free" && isHouse && !this.#released.has(id) ? "house" : state;
  };

  /** Whether anything changed. */
  async read() {
    const fetchSeats = (/** @type {number | null} */ since) => this.#shell.fresh(`/showings/${this.#showing}/seats`, { since });
    const { seats, version } = await fetchSeats(this.#version).catch((error) => {
      // A view that was made again does not know this version.
      if (error instanceof ApiError && error.status === 404) return fetchSeats(null);
      throw error;
    });
    const released = new Set(this.#shell.showings.find(({ showing }) => showing === this.#showing)?.released);
    const changed = seats.length > 0 || released.size !== this.#released.size;
    for (const { seat, state } of seats) this.#states.set(seat, state);
    [this.#version, this.#released] = [version, released];
    return changed;
  }
}

/** @deprecated Use `seatStateLabels`. */
export const looks = seatStateLabels;
/** @deprecated Use `categoryTitle`. */
export const categoryOf = categoryTitle;
