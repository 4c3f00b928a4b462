// @ts-check
// Draws seating plans as SVG: a small read-only overview, or a detailed interactive map.

import { drawCategorySymbol, hasSeveralCategories, toneClass } from "./category-marks.js";
import { drawAreas } from "../../seats/areas.js";
import { draw as svgElement } from "../../seats/element.js";
import { Hall, extentOf } from "../../seats/hall.js";
import { messages } from "./messages/hall.messages.js";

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
 * @typedef {(seat: Seat) => string} SeatClassifier Returns a seat's CSS class
 */

/** The side of a seat's square in SVG units, regardless of the plan's units. */
const SEAT_SIZE = 25;
/** The most seats in a detailed map. With more, seat numbers are illegible and one element per seat is too slow. */
export const MAX_DETAILED_SEATS = 1_500;
/** Seats share SVG paths in batches of this size, so that a change redraws one batch instead of a whole stadium. */
const SEATS_PER_BATCH = 1_000;

/** @param {{seating: any, details?: any, front?: string | null, stage_drawn?: boolean}} plan */
export function hallOf({ details, front, ...plan }) {
  return new Hall({
    ...plan,
    front,
    details: { category_prices: {}, seat_prices: {}, kinds: {}, blocked: {}, ...details },
  });
}

/**
 * The SVG path of a seat: a square, a circle for a wheelchair space, or a small symbol if it is not on sale.
 * @param {number} x @param {number} y @param {string} seatClass @param {string | null} [kind]
 */
export function seatPath(x, y, seatClass, kind) {
  if (seatClass === "blocked") return `M${x + 8} ${y + 8}l9 9m0-9l-9 9`;
  if (seatClass === "house") return `M${x + 8} ${y + 8}h9v9h-9z`;
  if (kind === "wheelchair") return `M${x + 2} ${y + 12.5}a10.5 10.5 0 1 0 21 0a10.5 10.5 0 1 0-21 0z`;
  return `M${x + 2} ${y + 6}q0-4 4-4h13q4 0 4 4v13q0 4-4 4h-13q-4 0-4-4z`;
}

/** Conversions between plan coordinates and SVG coordinates.
 * @param {Hall} hall @param {{left: number, right: number, top: number, bottom: number}} extent */
function coordinateFrame(hall, { left, right, top, bottom }) {
  const scale = SEAT_SIZE / (hall.pitch ?? 1);
  return {
    width: Math.round((right - left) * scale) + SEAT_SIZE,
    height: Math.round((bottom - top) * scale) + SEAT_SIZE,
    transform: `translate(${SEAT_SIZE / 2} ${SEAT_SIZE / 2}) scale(${scale}) translate(${-left} ${-top})`,
    corner: (/** @type {Seat} */ { x, y }) => [Math.round((x - left) * scale), Math.round((y - top) * scale)],
    inPlan: (/** @type {DOMPoint} */ { x, y }) => ({
      x: left + (x - SEAT_SIZE / 2) / scale,
      y: top + (y - SEAT_SIZE / 2) / scale,
    }),
  };
}

/** Draws a read-only overview with one path per seat class, so that forty halls need only about two hundred elements.
 * @param {Hall} hall @param {SeatClassifier} classify */
export function drawOverview(hall, classify) {
  const { width, height, corner, inPlan } = coordinateFrame(hall, extentOf(hall.seats));
  const batches = Array.from({ length: Math.ceil(hall.seats.length / SEATS_PER_BATCH) }, (_, index) => ({
    seats: /** @type {Seat[]} */ (hall.seats.slice(index * SEATS_PER_BATCH, (index + 1) * SEATS_PER_BATCH)),
    group: svgElement("g", {}),
    shown: "",
  }));
  const svg = /** @type {SVGSVGElement} */ (
    svgElement("svg", { viewBox: `0 0 ${width} ${height}`, "aria-hidden": "true" })
  );
  svg.append(...batches.map(({ group }) => group));
  // Large halls use plain squares: rounded corners are invisible at that scale, and slow to paint.
  /** @type {typeof seatPath} */
  const pathOf = hall.seats.length > MAX_DETAILED_SEATS ? (x, y) => `M${x + 2} ${y + 2}h21v21h-21z` : seatPath;
  const show = (/** @type {SeatClassifier} */ classOf) => {
    for (const batch of batches) {
      const classes = batch.seats.map((seat) => classOf(seat));
      if (classes.join() === batch.shown) continue;
      batch.shown = classes.join();
      /** @type {Record<string, string>} */
      const paths = {};
      batch.seats.forEach((seat, index) => {
        const [x, y] = corner(seat);
        paths[classes[index]] = (paths[classes[index]] ?? "") + pathOf(x, y, classes[index], seat.kind);
      });
      batch.group.replaceChildren(...Object.entries(paths).map(([name, d]) => svgElement("path", { class: name, d })));
    }
  };
  const pointedAt = (/** @type {MouseEvent} */ { clientX, clientY }) =>
    inPlan(new DOMPoint(clientX, clientY).matrixTransform(svg.getScreenCTM()?.inverse()));
  show(classify);
  return { svg, show, width, pointedAt };
}

/**
 * Draws row labels on both sides of the map. Skips rows that are not horizontal, or that share their y coordinate with
 * a differently named row.
 * @param {Seat[]} seats @param {ReturnType<typeof coordinateFrame>} frame
 */
function drawRowLabels(seats, { corner, width }) {
  /** @type {Map<number, string>} */
  const names = new Map();
  for (const seat of seats.filter(({ row }) => row.seats[0].y === row.seats.at(-1)?.y)) {
    const [, y] = corner(seat.row.seats[0]);
    names.set(y, (names.get(y) ?? seat.row.name) === seat.row.name ? seat.row.name : "");
  }
  return [...names].flatMap(([y, name]) =>
    [-14, width + 14].map((x) => svgElement("text", { class: "row", x, y: y + 17 }, name)),
  );
}

/** A free seat of a category, for a legend. @param {Hall} hall @param {number} category */
export const drawCategorySample = (hall, category) =>
  svgElement(
    "svg",
    { viewBox: `0 0 ${SEAT_SIZE} ${SEAT_SIZE}`, "aria-hidden": "true" },
    svgElement("path", { class: `free ${toneClass(hall, category)}`, d: seatPath(0, 0, "free") }),
    svgElement("g", { transform: "translate(12.5 12.5) scale(1.2)" }, drawCategorySymbol(hall, category, 0, -2.4)),
  );

/**
 * Draws a hall, or some of its seats, with a numbered element per seat. Falls back to `drawOverview` if there are too
 * many.
 * @param {Hall} hall @param {SeatClassifier} classify @param {Seat[]} [seats]
 * @param {boolean} [marksCategories] Whether to give each price category its symbol and colour
 * @returns {{svg: SVGElement, show: (look: SeatClassifier) => void, groups: Map<Seat, SVGElement>}}
 */
export function drawDetailed(hall, classify, seats = hall.seats, marksCategories = false) {
  if (seats.length > MAX_DETAILED_SEATS) return { ...drawOverview(hall, classify), groups: new Map() };
  const isWholeHall = seats.length === hall.seats.length;
  const frame = coordinateFrame(hall, (isWholeHall && hall.drawn) || extentOf(seats));
  const { width, height, corner } = frame;
  const isMarked = marksCategories && hasSeveralCategories(hall);
  const groups = new Map(
    seats.map((seat) => {
      const [x, y] = corner(seat);
      return [
        seat,
        svgElement(
          "g",
          { "data-seat": seat.id },
          // A transparent hit area, so that a blocked seat, drawn as a thin cross, is as easy to click as any other.
          svgElement("rect", { x, y, width: SEAT_SIZE, height: SEAT_SIZE, fill: "transparent" }),
          svgElement("path", {}),
          svgElement("text", { x: x + 12.5, y: y + (isMarked ? 19 : 16.5) }, seat.number.slice(-3)),
          ...(isMarked ? [drawCategorySymbol(hall, seat.category, x + 12.5, y + 4.5)] : []),
        ),
      ];
    }),
  );
  const svg = svgElement("svg", {
    viewBox: `-28 -34 ${width + 56} ${height + 42}`,
    role: "group",
    "aria-label": hall.name || messages.hall,
  });
  if (isWholeHall) svg.append(svgElement("g", { transform: frame.transform }, drawAreas(hall.areas)));
  if (isWholeHall && !hall.stageDrawn && hall.front === "top") {
    svg.append(
      svgElement("path", { class: "screen", d: `M20 -12Q${width / 2} -30 ${width - 20} -12` }),
      svgElement("text", { class: "row", x: width / 2, y: -4 }, messages.front),
    );
  }
  svg.append(...drawRowLabels(seats, frame), ...groups.values());
  svg.style.setProperty("--units", String(width + 56));
  svg.style.setProperty("--shape", String((width + 56) / (height + 42)));
  const show = (/** @type {SeatClassifier} */ classOf) =>
    groups.forEach((group, seat) => {
      const seatClass = classOf(seat);
      if (group.dataset.state === seatClass) return;
      const [x, y] = corner(seat);
      group.dataset.state = seatClass;
      group.children[1].setAttribute("d", seatPath(x, y, seatClass, seat.kind));
      group.children[1].setAttribute("class", isMarked ? `${seatClass} ${toneClass(hall, seat.category)}` : seatClass);
    });
  show(classify);
  return { svg, show, groups };
}
