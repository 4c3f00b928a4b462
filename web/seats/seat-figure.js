// @ts-check
// The drawing of one seat, in the map and in the legends.

import { draw } from "./element.js";
import { shapeOf } from "./hall.js";

/** What is shown of a seat that somebody took from the visitor's choice. */
const CROSS = "M-0.36,-0.36L0.36,0.36M-0.36,0.36L0.36,-0.36";
/** @type {Record<string, string>} */
const KINDS = {
  wheelchair:
    "M-0.16,-0.62A0.13,0.13 0 1 1 -0.159,-0.62M-0.14,-0.4L-0.08,0.08H0.32L0.52,0.5M-0.1,-0.18H0.24M-0.3,-0.1A0.4,0.4 0 1 0 0.3,0.46",
  companion:
    "M-0.3,-0.4A0.17,0.17 0 1 1 -0.299,-0.4M0.34,-0.4A0.17,0.17 0 1 1 0.341,-0.4M-0.66,0.44Q-0.6,-0.04 -0.3,-0.04Q0,-0.04 0,0.44M0.04,0.44Q0.1,-0.04 0.34,-0.04Q0.64,-0.04 0.68,0.44",
  restricted_view: "M-0.6,0Q0,-0.6 0.6,0Q0,0.6 -0.6,0ZM-0.5,0.5L0.5,-0.5",
};

/** @type {Record<string, [string, object]>} */
const SHAPES = {
  circle: ["circle", { r: 0.94 }],
  square: ["rect", { x: -0.86, y: -0.86, width: 1.72, height: 1.72, rx: 0.12 }],
  diamond: ["path", { d: "M0,-1.1L1.1,0L0,1.1L-1.1,0Z" }],
};

/** @param {{kind: string | null, number?: string}} seat @param {number} tone */
export function figure({ kind, number }, tone) {
  const [shape, geometry] = SHAPES[shapeOf(tone)];
  const sign = kind
    ? draw("path", { class: "kind", d: KINDS[kind], transform: "translate(0 0.06) scale(0.82)" })
    : draw("text", { class: "number", y: 0.3 }, number ?? "");
  return [draw(shape, { class: "shape", ...geometry }), draw("path", { class: "cross", d: CROSS }), sign];
}

/** A small picture for the legend.
 * @param {string} state @param {{tone?: number, kind?: string | null}} look */
export function sample(state, { tone = 1, kind = null } = {}) {
  const seat = draw("g", { class: `seat tone-${tone}`, "data-state": state }, ...figure({ kind }, tone));
  return draw("svg", { class: "mark", viewBox: "-1.5 -1.5 3 3", "aria-hidden": "true", focusable: "false" }, seat);
}
