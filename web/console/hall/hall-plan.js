// @ts-check
// The plan that staff work in, by pointer and by arrow keys. Of a stadium it shows all
// seats small, and large those around the one that was pointed at.

import { LEGIBLE, large, small } from "./hall-drawing.js";
import { categoryOf, looks } from "./live-seats.js";
import { html } from "../widgets/markup.js";
import { say } from "../localization/localization.js";
import { nearest } from "../../seats/hall.js";

/** @typedef {import("./hall-drawing.js").Seat} Seat */

/** How many seats to the sides and up and down a part of a large hall reaches. */
const [ACROSS, DOWN] = [11, 5];

export class HallPlan {
  figure = html("figure", { class: "plan" });
  #near = html("div", { class: "near" });
  /** @type {ReturnType<typeof large> | null} */
  #part = null;
  /** @type {ReturnType<typeof small> | null} */
  #whole = null;
  /** Where the keyboard is. @type {Seat} */
  #at;
  #hall;
  #screen;

  /**
   * @param {import("../../seats/hall.js").Hall} hall
   * @param {{look: (seat: Seat) => string, marks: (seat: Seat) => string, pick: (seat: Seat, adds: boolean) => unknown}} screen
   */
  constructor(hall, screen) {
    this.#hall = hall;
    this.#screen = screen;
    this.#at = hall.seats[0];
    if (hall.seats.length > LEGIBLE) {
      const whole = this.#whole = small(hall, screen.look);
      whole.svg.addEventListener("click", (event) => this.reveal(nearest(hall.seats, whole.pointedAt(event))));
      this.figure.append(html("figcaption", { class: "soft" },
        say("Point at a part of the hall to see its seats.", "좌석을 보려면 구역을 누르세요.")), whole.svg);
    }
    this.figure.append(this.#near);
    this.#near.addEventListener("click", (event) => {
      const seat = this.#seatOf(event);
      if (seat) screen.pick(this.#at = seat, event.shiftKey);
    });
    this.#near.addEventListener("keydown", (event) => this.#press(event));
  }

  /** @param {Event} event @returns {Seat | undefined} */
  #seatOf({ target }) {
    return this.#hall.byId.get(/** @type {Element} */ (target).closest("[data-seat]")?.getAttribute("data-seat"));
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const seat = this.#seatOf(event);
    const picks = event.key === "Enter" || event.key === " ";
    const next = seat && (picks ? seat : this.#hall.step(seat, event.key));
    if (!next) return;
    event.preventDefault();
    if (picks) this.#screen.pick(next, event.shiftKey);
    else this.reveal(next)?.focus();
  }

  /** Brings a seat into sight. @param {Seat} seat */
  reveal(seat) {
    this.#at = seat;
    if (!this.#part?.groups.has(seat)) this.#drawAround(seat);
    this.mark();
    const group = this.#part?.groups.get(seat);
    group?.scrollIntoView({ block: "nearest", inline: "nearest" });
    return group;
  }

  /** @param {Seat} seat */
  #drawAround(seat) {
    const { seats, pitch = 1 } = this.#hall;
    const isNear = (/** @type {Seat} */ { x, y }) => Math.abs(x - seat.x) <= ACROSS * pitch && Math.abs(y - seat.y) <= DOWN * pitch;
    this.#part = large(this.#hall, this.#screen.look, this.#whole ? seats.filter(isNear).slice(0, LEGIBLE) : seats);
    this.#near.replaceChildren(this.#part.svg);
    this.show();
  }

  /** Seats have changed. */
  show() {
    const [{ look }, names, part] = [this.#screen, looks(), this.#part];
    this.#whole?.show((seat) => (part?.groups.has(seat) ? `${look(seat)} within` : look(seat)));
    part?.show(look);
    part?.groups.forEach((group, seat) => {
      group.setAttribute("role", "button");
      group.setAttribute("aria-label", `${seat.label}, ${categoryOf(this.#hall, seat.category)}, ${names[look(seat)]}`);
    });
  }

  /** What is chosen has changed. */
  mark() {
    this.#part?.groups.forEach((group, seat) => {
      const marks = this.#screen.marks(seat);
      const wanted = { class: marks, tabindex: seat === this.#at ? "0" : "-1", "aria-pressed": String(marks === "open" || marks === "to") };
      for (const [name, value] of Object.entries(wanted)) {
        if (group.getAttribute(name) !== value) group.setAttribute(name, value);
      }
    });
  }
}
