// @ts-check
// The board of lights below an onsale: a figure, or one light for each cinema.

import { draw } from "../seats/element.js";
import { seatsForText } from "../seats/figures.js";

/** @typedef {{x: number, y: number}} Light */

const FIGURE_ROWS = 11;
const MIN_FIGURE_COLUMNS = 25;
const DIGIT_COLUMNS = 6;
/** The board of cinemas is about this many times as wide as high. */
const CINEMAS_ASPECT = 3;

const range = (/** @type {number} */ count) => [...Array(count).keys()];

/** @param {string} kind @param {Light[]} all @param {Light[]} lit */
function board(kind, all, lit) {
  const dots = (/** @type {Light[]} */ lights) =>
    draw("path", { d: lights.map(({ x, y }) => `M${x} ${y}h.001`).join("") });
  const size = (/** @type {keyof Light} */ axis) => Math.max(...all.map((light) => light[axis])) + 1;

  const attributes = { class: `lights ${kind}`, viewBox: `-.5 -.5 ${size("x")} ${size("y")}`, "aria-hidden": "true" };
  return draw("svg", attributes, dots(all), dots(lit), dots(lit));
}

/** @param {string} text Digits and colons. */
export function figureLights(text) {
  const columns = Math.max(MIN_FIGURE_COLUMNS, DIGIT_COLUMNS * text.length + 1);
  const rows = range(FIGURE_ROWS).map((y) => ({ seats: range(columns).map((x) => ({ x, y })) }));

  return board(
    "digits",
    rows.flatMap(({ seats }) => seats),
    seatsForText({ rows, left: 0, gap: 1 }, text) ?? [],
  );
}

/** @param {boolean[]} haveSeats One for each cinema. */
export function cinemaLights(haveSeats) {
  const columns = Math.ceil(Math.sqrt(haveSeats.length * CINEMAS_ASPECT));
  const all = haveSeats.map((_, index) => ({ x: index % columns, y: Math.floor(index / columns) }));

  return board(
    "cinemas",
    all,
    all.filter((_, index) => haveSeats[index]),
  );
}
