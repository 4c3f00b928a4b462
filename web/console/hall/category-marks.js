// @ts-check
// Tells a hall's price categories apart on the seat map. Each has a symbol as well as a colour, because colour alone fails
// colour-blind staff and high contrast modes.

import { draw as svgElement } from "../../seats/element.js";

/** @typedef {import("../../seats/hall.js").Hall} Hall */

/** A circle, a triangle, a bar and a diamond, each 5 units wide and drawn from its top centre. */
const SYMBOLS = [
  "a2.4 2.4 0 1 0 .01 0z",
  "l2.8 4.8h-5.6z",
  "m-2.6 1.4h5.2v2h-5.2z",
  "m0-.3l2.8 2.8l-2.8 2.8l-2.8-2.8z",
];
const SYMBOL_PITCH = 6;
const MAX_REPEATS = 3;
/** The number of `tone-` classes in the style sheet. It differs from that of the symbols, so they pair up differently. */
const TONES = 5;

/** @param {Hall} hall */
export const hasSeveralCategories = (hall) => hall.used.length > 1;

/** The CSS class that colours a category's free seats. @param {Hall} hall @param {number} category */
export const toneClass = (hall, category) => `tone-${hall.used.indexOf(category) % TONES}`;

/** Draws a category's symbol at the top of a seat. From the fifth category on, it is drawn twice or three times.
 * @param {Hall} hall @param {number} category @param {number} x The seat's centre @param {number} y The symbol's top */
export function drawCategorySymbol(hall, category, x, y) {
  const rank = hall.used.indexOf(category);
  const repeats = (Math.floor(rank / SYMBOLS.length) % MAX_REPEATS) + 1;
  const left = x - ((repeats - 1) * SYMBOL_PITCH) / 2;

  const symbol = SYMBOLS[rank % SYMBOLS.length];
  const d = Array.from({ length: repeats }, (_, index) => `M${left + index * SYMBOL_PITCH} ${y}${symbol}`).join("");
  return svgElement("path", { class: "symbol", d });
}
