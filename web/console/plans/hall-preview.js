// @ts-check
// The preview of a draft's hall: a drawing coloured by category, and seat counts.

import { MAX_DETAILED_SEATS, hallOf, drawDetailed } from "../hall/hall-drawing.js";
import { html } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";
import { extentOf } from "../../seats/hall.js";
import { messages } from "./messages/plans.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../hall/hall-drawing.js").Seat} Seat */

/** The number of `tint-N` colours in before-and-after-sale.css. */
const CATEGORY_COLOUR_COUNT = 6;

/** @returns {[import("./hall-layout.js").Kind, string][]} */
export const kindNames = () => [
  ["wheelchair", messages.wheelchairSpaces],
  ["companion", messages.companionSeats],
  ["restricted_view", messages.restrictedView],
  ["house", messages.houseSeats],
  ["blocked", messages.notForSale],
];

/** Labels each section of a large hall, whose overview has no other text.
 * @param {SVGElement} svg @param {import("../../seats/hall.js").Hall} hall */
function labelSections(svg, hall) {
  const { width, height } = /** @type {SVGSVGElement} */ (svg).viewBox.baseVal;
  const [extent, pitch] = [extentOf(hall.seats), hall.pitch ?? 1];
  const scale = width / (extent.right - extent.left + pitch);
  const size = Math.max(width, height) / 55;
  /** @type {Map<string, Seat[][]>} */
  const sections = new Map();
  for (const { zone, seats } of hall.rows) sections.set(zone, [...(sections.get(zone) ?? []), seats]);
  for (const [name, rows] of sections.size > 1 ? sections : []) {
    const { left, right, top } = extentOf(rows.flat());
    const text = svgElement(
      "text",
      {
        class: "section",
        x: ((left + right + pitch) / 2 - extent.left) * scale,
        y: (top - extent.top) * scale - size / 4,
      },
      name,
    );
    text.style.fontSize = `${size}px`;
    svg.append(text);
  }
  svg.setAttribute("viewBox", `${-size} ${-1.5 * size} ${width + 2 * size} ${height + 1.5 * size}`);
  svg.classList.add("arena");
}

/** @param {{seating: any, details?: any}} plan */
export function hallPreview(plan) {
  const hall = hallOf({ ...plan, front: plan.details?.front });
  const seats = /** @type {Seat[]} */ (hall.seats);
  const duplicateIds = new Set(seats.filter((seat) => hall.byId.get(seat.id) !== seat).map(({ id }) => id));
  const tint = (/** @type {number} */ category) => `tint-${category % CATEGORY_COLOUR_COUNT}`;
  const { svg } = drawDetailed(hall, ({ id, reason, isHouse, category }) =>
    duplicateIds.has(id) ? "fault" : reason ? "blocked" : isHouse ? "house" : `free ${tint(category)}`,
  );
  if (seats.length > MAX_DETAILED_SEATS) labelSections(svg, hall);
  const count = (/** @type {(seat: Seat) => unknown} */ predicate) => seats.filter(predicate).length;
  const categories = hall.used.map((categoryIndex) =>
    html(
      "span",
      { class: `swatch ${tint(categoryIndex)}` },
      `${hall.categories[categoryIndex].title} (${number(count(({ category }) => category === categoryIndex))})`,
    ),
  );
  return {
    seats,
    figure: html("figure", { class: "drop" }, svg),
    figures: [
      [messages.seats, `${units.seats(seats.length)}, ${units.rows(hall.rows.length)}`],
      [messages.categories, categories],
      ...kindNames().map(([kind, name]) => [
        name,
        count(({ id, reason }) => (reason ? "blocked" : plan.details?.kinds[id]) === kind) || null,
      ]),
    ],
  };
}
