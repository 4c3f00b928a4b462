// @ts-check
// Draws a hall as dots: free seats and the visitor's own are lit, and taken ones are dark. A section's seats of the
// same style share one SVG path, so that a slow phone can redraw it every second.

import { draw as svgElement } from "./element.js";
import { seatsForText } from "./figures.js";
import { shapeOf } from "./hall.js";

/** The distance between seats in SVG units, regardless of the plan's units. */
const SEAT_PITCH = 25;
const DRAWING_MARGIN = 13;
/** The drawing's minimum width, in SVG units. */
const MIN_DRAWING_WIDTH = 14 * SEAT_PITCH;
/** The number of frames in the animation that reveals the visitor's number after the draw. */
const ANIMATION_STEPS = 16;
const ANIMATION_STEP_MS = 120;

/**
 * @typedef {{id: string, x: number, y: number, category: number}} Seat
 * @typedef {{seats: Seat[], rows: {seats: Seat[]}[], sections: {at: number, seats: Seat[]}[], sectionOf: Map<Seat, {at: number, seats: Seat[]}>,
 *   categories: {tone: number}[], left: number, right: number, top: number, bottom: number, gap: number}} Hall
 */

export class LiveHall {
  /** @type {Hall | null} */
  #hall = null;
  /** Identifies what is currently drawn, so that an identical redraw is skipped. */
  #contentKey = "";
  /** @type {Map<number, Element>} */
  #sections = new Map();
  /** @type {(seat: Seat) => string | undefined} */
  #seatStateOf = () => undefined;
  #animationTimer = 0;

  /** @param {SVGSVGElement} svg */
  constructor(svg) {
    this.svg = svg;
  }

  /**
   * @param {Hall} hall
   * @param {string} contentKey
   */
  #switchContent(hall, contentKey) {
    if (this.#hall === hall && this.#contentKey === contentKey) return false;
    clearTimeout(this.#animationTimer);
    if (this.#hall !== hall) {
      const scale = SEAT_PITCH / hall.gap;
      const [width, height] = [(hall.right - hall.left) * scale, (hall.bottom - hall.top) * scale];
      // Pad a very small hall, so that its seats are not drawn larger than those of a normal one.
      const sideMargin = Math.max(MIN_DRAWING_WIDTH - width, 0) / 2 + DRAWING_MARGIN;
      this.svg.setAttribute(
        "viewBox",
        [-sideMargin, -DRAWING_MARGIN, width + 2 * sideMargin, height + 2 * DRAWING_MARGIN].map(Math.round).join(" "),
      );
    }
    [this.#hall, this.#contentKey] = [hall, contentKey];
    this.#sections.clear();
    return true;
  }

  /**
   * @param {string} className
   * @param {Seat[]} seats
   */
  #seatLayer(className, seats) {
    const { left = 0, top = 0, gap = 1 } = this.#hall ?? {};
    const scale = SEAT_PITCH / gap;
    // A square line cap on a diagonal stroke draws a diamond.
    const stroke = className.includes("diamond") ? "l.01 .01" : "h.01";
    const dotPath = (/** @type {Seat} */ { x, y }) =>
      `M${Math.round((x - left) * scale)} ${Math.round((y - top) * scale)}${stroke}`;
    return svgElement("path", { class: className, d: seats.map(dotPath).join("") });
  }

  /**
   * @param {Seat[]} lit
   * @param {string} otherClass
   */
  #drawLitSeats(lit, otherClass) {
    const litSet = new Set(lit);
    const others = (this.#hall?.seats ?? []).filter((seat) => !litSet.has(seat));
    this.svg.replaceChildren(
      this.#seatLayer(otherClass, others),
      ...["halo far", "halo", "lit"].map((className) => this.#seatLayer(className, lit)),
    );
  }

  /**
   * Shows a number or a countdown in lit seats. Returns false if it does not fit into the hall.
   * @param {Hall} hall
   * @param {string} text
   */
  figure(hall, text) {
    const contentKey = `figure ${text}`;
    if (this.#hall === hall && this.#contentKey === contentKey) return true;
    const lit = seatsForText(hall, text);
    if (lit && this.#switchContent(hall, contentKey)) this.#drawLitSeats(lit, "unlit");
    return Boolean(lit);
  }

  /**
   * Animates the draw: random seats flicker, then settle into the visitor's number. No other number is ever shown.
   * Returns false if the number does not fit.
   * @param {Hall} hall
   * @param {string} text
   */
  gather(hall, text) {
    const contentKey = `drawn ${text}`;
    if (this.#hall === hall && this.#contentKey === contentKey) return true;
    const lit = seatsForText(hall, text);
    if (!lit || !this.#switchContent(hall, contentKey)) return Boolean(lit);
    const order = [...lit].sort(() => Math.random() - 0.5);
    let step = matchMedia("(prefers-reduced-motion: reduce)").matches ? ANIMATION_STEPS : 0;
    const nextFrame = () => {
      if (step >= ANIMATION_STEPS) return this.#drawLitSeats(lit, "cheer");
      const settledCount = Math.floor((lit.length * step) / ANIMATION_STEPS);
      const flickering = hall.seats.filter(() => Math.random() < (lit.length - settledCount) / hall.seats.length);
      this.#drawLitSeats([...new Set([...order.slice(0, settledCount), ...flickering])], "unlit");
      step += 1;
      this.#animationTimer = window.setTimeout(nextFrame, ANIMATION_STEP_MS);
    };
    nextFrame();
    return true;
  }

  /**
   * Shows seat availability. `stateOf` returns a seat's current state.
   * @param {Hall} hall
   * @param {(seat: Seat) => string | undefined} stateOf
   */
  seats(hall, stateOf) {
    this.#seatStateOf = stateOf;
    if (!this.#switchContent(hall, "seats")) return;
    for (const section of hall.sections) this.#sections.set(section.at, svgElement("g", {}));
    this.svg.replaceChildren(...this.#sections.values());
    hall.sections.forEach((section) => this.#drawSection(section));
  }

  /**
   * Redraws the sections that contain the changed seats.
   * @param {Seat[]} seats
   */
  changed(seats) {
    if (this.#contentKey !== "seats") return;
    new Set(seats.map((seat) => this.#hall?.sectionOf.get(seat))).forEach(
      (section) => section && this.#drawSection(section),
    );
  }

  /** @param {{at: number, seats: Seat[]}} section */
  #drawSection({ at, seats }) {
    /** @type {Map<string, Seat[]>} */
    const seatsByClass = new Map();
    for (const seat of seats) {
      const state = this.#seatStateOf(seat);
      const tone = this.#hall?.categories[seat.category].tone;
      const className = state === "free" ? `free tone-${tone} ${shapeOf(tone)}` : state === "held" ? "paying" : "gone";
      const group = seatsByClass.get(className);
      if (group) group.push(seat);
      else seatsByClass.set(className, [seat]);
    }
    this.#sections
      .get(at)
      ?.replaceChildren(...[...seatsByClass].map(([className, group]) => this.#seatLayer(className, group)));
  }

  /**
   * Highlights the visitor's own seats.
   * @param {Hall} hall
   * @param {Seat[]} ownSeats
   */
  own(hall, ownSeats) {
    if (!this.#switchContent(hall, `own ${ownSeats.map(({ id }) => id).join(" ")}`)) return;
    const ownSet = new Set(ownSeats);
    this.svg.replaceChildren(
      this.#seatLayer(
        "gone",
        hall.seats.filter((seat) => !ownSet.has(seat)),
      ),
      ...["halo far", "halo", "mine"].map((className) => this.#seatLayer(className, ownSeats)),
    );
  }
}
