// @ts-check
// Halls as the console draws them, one mark a seat: small to look at, large to work in.

import { say } from "../localization/localization.js";
import { drawn } from "../../seats/areas.js";
import { draw } from "../../seats/element.js";
import { Hall, extentOf } from "../../seats/hall.js";

/**
 * @typedef {object} Seat
 * @property {string} id
 * @property {string} label
 * @property {string} number
 * @property {number} x
 * @property {number} y
 * @property {number} category
 * @property {string | null} kind
 * @property {boolean} isHouse
 * @property {string | null} reason
 * @property {import("../localization/localization.js").Price | null} price
 * @property {{name: string, seats: Seat[]}} row
 *
 * @typedef {(seat: Seat) => string} Look A seat's class
 */

/** A seat's square in a drawing's units, whatever the plan's are. */
const SIDE = 25;
/** More seats than these are neither read one by one nor quick as an element each. */
export const LEGIBLE = 1_500;
/** Seats that share paths: a change draws so many again, and not a stadium. */
const BATCH = 1_000;

/** @param {{seating: any, details?: any, front?: string | null, stage_drawn?: boolean}} plan */
export function hallOf({ details, front, ...plan }) {
  return new Hall({ ...plan, front, details: { category_prices: {}, seat_prices: {}, kinds: {}, blocked: {}, ...details } });
}

/** A seat is a square, a wheelchair place is round, and what is not on sale is small.
 * @param {number} x @param {number} y @param {string} look @param {string | null} [kind] */
export function outline(x, y, look, kind) {
  if (look === "blocked") return `M${x + 8} ${y + 8}l9 9m0-9l-9 9`;
  if (look === "house") return `M${x + 8} ${y + 8}h9v9h-9z`;
  if (kind === "wheelchair") return `M${x + 2} ${y + 12.5}a10.5 10.5 0 1 0 21 0a10.5 10.5 0 1 0-21 0z`;
  return `M${x + 2} ${y + 6}q0-4 4-4h13q4 0 4 4v13q0 4-4 4h-13q-4 0-4-4z`;
}

/** From a plan's units to a drawing's, and back.
 * @param {Hall} hall @param {{left: number, right: number, top: number, bottom: number}} extent */
function frameOf(hall, { left, right, top, bottom }) {
  const scale = SIDE / (hall.pitch ?? 1);
  return {
    width: Math.round((right - left) * scale) + SIDE,
    height: Math.round((bottom - top) * scale) + SIDE,
    transform: `translate(${SIDE / 2} ${SIDE / 2}) scale(${scale}) translate(${-left} ${-top})`,
    corner: (/** @type {Seat} */ { x, y }) => [Math.round((x - left) * scale), Math.round((y - top) * scale)],
    inPlan: (/** @type {DOMPoint} */ { x, y }) => ({ x: left + (x - SIDE / 2) / scale, y: top + (y - SIDE / 2) / scale }),
  };
}

/** A hall to look at: a path for each look, so that forty halls are two hundred elements.
 * @param {Hall} hall @param {Look} look */
export function small(hall, look) {
  const { width, height, corner, inPlan } = frameOf(hall, extentOf(hall.seats));
  const batches = Array.from({ length: Math.ceil(hall.seats.length / BATCH) }, (_, at) => (
    { seats: /** @type {Seat[]} */ (hall.seats.slice(at * BATCH, (at + 1) * BATCH)), group: draw("g", {}), shown: "" }));
  const svg = /** @type {SVGSVGElement} */ (draw("svg", { viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true" }));
  svg.append(...batches.map(({ group }) => group));
  // Nobody sees the round corners of a stadium's seats, and they take long to paint.
  /** @type {typeof outline} */
  const mark = hall.seats.length > LEGIBLE ? (x, y) => `M${x + 2} ${y + 2}h21v21h-21z` : outline;
  const show = (/** @type {Look} */ lookOf) => {
    for (const batch of batches) {
      const looks = batch.seats.map((seat) => lookOf(seat));
      if (looks.join() === batch.shown) continue;
      batch.shown = looks.join();
      /** @type {Record<string, string>} */
      const paths = {};
      batch.seats.forEach((seat, at) => {
        const [x, y] = corner(seat);
        paths[looks[at]] = (paths[looks[at]] ?? "") + mark(x, y, looks[at], seat.kind);
      });
      batch.group.replaceChildren(...Object.entries(paths).map(([name, d]) => draw("path", { class: name, d })));
    }
  };
  const pointedAt = (/** @type {MouseEvent} */ { clientX, clientY }) =>
    inPlan(new DOMPoint(clientX, clientY).matrixTransform(svg.getScreenCTM()?.inverse()));
  show(look);
  return { svg, show, width, pointedAt };
}

/** The names of rows at both sides, where a row is a line that no other name shares.
 * @param {Seat[]} seats @param {ReturnType<typeof frameOf>} frame */
function rowNames(seats, { corner, width }) {
  /** @type {Map<number, string>} */
  const names = new Map();
  for (const seat of seats.filter(({ row }) => row.seats[0].y === row.seats.at(-1)?.y)) {
    const [, y] = corner(seat.row.seats[0]);
    names.set(y, (names.get(y) ?? seat.row.name) === seat.row.name ? seat.row.name : "");
  }
  return [...names].flatMap(([y, name]) => [-14, width + 14].map((x) => draw("text", { class: "row", x, y: y + 17 }, name)));
}

/**
 * A hall, or some of its seats, with an element and a number for each. Too many are drawn small.
 * @param {Hall} hall @param {Look} look @param {Seat[]} [seats]
 * @returns {{svg: SVGElement, show: (look: Look) => void, groups: Map<Seat, SVGElement>}}
 */
export function large(hall, look, seats = hall.seats) {
  if (seats.length > LEGIBLE) return { ...small(hall, look), groups: new Map() };
  const isWhole = seats.length === hall.seats.length;
  const frame = frameOf(hall, (isWhole && hall.drawn) || extentOf(seats));
  const { width, height, corner } = frame;
  const groups = new Map(seats.map((seat) => {
    const [x, y] = corner(seat);
    return [seat, draw("g", { "data-seat": seat.id },
      // A blocked seat is two strokes, and is pressed like any other.
      draw("rect", { x, y, width: SIDE, height: SIDE, fill: "transparent" }),
      draw("path", {}), draw("text", { x: x + 12.5, y: y + 16.5 }, seat.number.slice(-3)))];
  }));
  const svg = draw("svg", { viewBox: `-28 -34 ${width + 56} ${height + 42}`, role: "group", "aria-label": hall.name || say("Hall", "상영관") });
  if (isWhole) svg.append(draw("g", { transform: frame.transform }, drawn(hall.areas)));
  if (isWhole && !hall.stageDrawn && hall.front === "top") {
    svg.append(draw("path", { class: "screen", d: `M20 -12Q${width / 2} -30 ${width - 20} -12` }),
      draw("text", { class: "row", x: width / 2, y: -4 }, say("Front", "앞")));
  }
  svg.append(...rowNames(seats, frame), ...groups.values());
  svg.style.setProperty("--units", String(width + 56));
  svg.style.setProperty("--shape", String((width + 56) / (height + 42)));
  const show = (/** @type {Look} */ lookOf) => groups.forEach((group, seat) => {
    const now = lookOf(seat);
    if (group.dataset.state === now) return;
    const [x, y] = corner(seat);
    group.dataset.state = now;
    group.children[1].setAttribute("d", outline(x, y, now, seat.kind));
    group.children[1].setAttribute("class", now);
  });
  show(look);
  return { svg, show, groups };
}
