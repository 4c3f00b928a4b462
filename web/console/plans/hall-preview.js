// @ts-check
// A draft's hall as a drawing in the colours of its categories, and its figures.

import { LEGIBLE, hallOf, large } from "../hall/hall-drawing.js";
import { html } from "../widgets/markup.js";
import { counted, number, say } from "../localization/localization.js";
import { draw } from "../../seats/element.js";
import { extentOf } from "../../seats/hall.js";

/** @typedef {import("../hall/hall-drawing.js").Seat} Seat */

/** As many as before-and-after-sale.css has colours. */
const TINTS = 6;

/** @returns {[import("./hall-layout.js").Kind, string][]} */
export const kindNames = () => [
  ["wheelchair", say("Wheelchair spaces", "휠체어석")], ["companion", say("Companion seats", "동반석")], ["restricted_view", say("Restricted view", "시야 제한석")],
  ["house", say("House seats", "보유석")], ["blocked", say("Not for sale", "판매 안 함")],
];

/** A large hall is drawn without text, so each section gets its name. @param {SVGElement} svg @param {import("../../seats/hall.js").Hall} hall */
function nameSections(svg, hall) {
  const { width, height } = /** @type {SVGSVGElement} */ (svg).viewBox.baseVal;
  const [whole, pitch] = [extentOf(hall.seats), hall.pitch ?? 1];
  const scale = width / (whole.right - whole.left + pitch);
  const size = Math.max(width, height) / 55;
  /** @type {Map<string, Seat[][]>} */
  const sections = new Map();
  for (const { zone, seats } of hall.rows) sections.set(zone, [...sections.get(zone) ?? [], seats]);
  for (const [name, rows] of sections.size > 1 ? sections : []) {
    const { left, right, top } = extentOf(rows.flat());
    const text = draw("text", { class: "section", x: ((left + right + pitch) / 2 - whole.left) * scale, y: (top - whole.top) * scale - size / 4 }, name);
    text.style.fontSize = `${size}px`;
    svg.append(text);
  }
  svg.setAttribute("viewBox", `${-size} ${-1.5 * size} ${width + 2 * size} ${height + 1.5 * size}`);
  svg.classList.add("arena");
}

/** @param {{seating: any, details?: any}} plan */
export function preview(plan) {
  const hall = hallOf({ ...plan, front: plan.details?.front });
  const seats = /** @type {Seat[]} */ (hall.seats);
  const twice = new Set(seats.filter((seat) => hall.byId.get(seat.id) !== seat).map(({ id }) => id));
  const tint = (/** @type {number} */ category) => `tint-${category % TINTS}`;
  const { svg } = large(hall, ({ id, reason, isHouse, category }) => (twice.has(id) ? "fault" : reason ? "blocked" : isHouse ? "house" : `free ${tint(category)}`));
  if (seats.length > LEGIBLE) nameSections(svg, hall);
  const count = (/** @type {(seat: Seat) => unknown} */ fits) => seats.filter(fits).length;
  const categories = hall.used.map((at) => html("span", { class: `swatch ${tint(at)}` }, `${hall.categories[at].title} (${number(count(({ category }) => category === at))})`));
  return {
    seats,
    figure: html("figure", { class: "drop" }, svg),
    figures: [
      [say("Seats", "좌석"), `${counted(seats.length, "seat", "석")}, ${counted(hall.rows.length, "row", "열")}`],
      [say("Categories", "등급"), categories],
      ...kindNames().map(([kind, name]) => [name, count(({ id, reason }) => (reason ? "blocked" : plan.details?.kinds[id]) === kind) || null]),
    ],
  };
}
