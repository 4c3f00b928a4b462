// @ts-check
// A showing's seats as they are now: asked for whole once, and then what changed.

import { Refused } from "../shell/api-client.js";
import { say } from "../localization/localization.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** What a seat can show. @returns {Record<string, string>} */
export const looks = () => ({
  free: say("Free", "판매 가능"),
  held: say("Held", "선택·결제 중"),
  booked: say("Sold", "판매 완료"),
  house: say("Kept by the house", "초대석"),
  blocked: say("Blocked", "판매 중지"),
});

/** A name that an editor made up is only counted.
 * @param {import("../../seats/hall.js").Hall} hall @param {number} at @returns {string} */
export const categoryOf = (hall, at) => hall.categories[at]?.title || say(`Category ${at + 1}`, `등급 ${at + 1}`);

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
    const ask = (/** @type {number | null} */ since) => this.#shell.fresh(`/showings/${this.#showing}/seats`, { since });
    const { seats, version } = await ask(this.#version).catch((fault) => {
      // A view that was made again does not know this version.
      if (fault instanceof Refused && fault.status === 404) return ask(null);
      throw fault;
    });
    const released = new Set(this.#shell.showings.find(({ showing }) => showing === this.#showing)?.released);
    const changed = seats.length > 0 || released.size !== this.#released.size;
    for (const { seat, state } of seats) this.#states.set(seat, state);
    [this.#version, this.#released] = [version, released];
    return changed;
  }
}
