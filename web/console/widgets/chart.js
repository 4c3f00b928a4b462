// @ts-check
// Figures over time, drawn from zero and as wide as their place.

import { number } from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";

/** A round number at or above `value`, for an axis. @param {number} value */
export function axisMaximum(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 10)));
  return power * ([1, 2, 5].find((step) => step * power >= value) ?? 10);
}

/**
 * A curve from 0 to `top`, and dotted a second one: where it leads, or what it is compared with.
 * @param {Element} svg An `svg`
 * @param {number} maxValue
 * @param {number} width
 * @param {number[][]} points `[x, value]`
 * @param {number[][]} [dottedPoints]
 */
export function drawLineChart(svg, maxValue, width, points, dottedPoints = []) {
  const pathData = (/** @type {number[][]} */ series) => series.map(([x, value], index) => `${index ? "L" : "M"}${x} ${maxValue - value}`).join("");
  svg.replaceChildren(
    ...[0, "100%"].map((y) => svgElement("line", { class: "axis", x1: 0, x2: "100%", y1: y, y2: y })),
    svgElement("text", { x: -8, y: "0.75em", "text-anchor": "end" }, number(maxValue)),
    svgElement("text", { x: -8, y: "100%", "text-anchor": "end" }, "0"),
    svgElement("svg", { viewBox: `0 0 ${width || 1} ${maxValue || 1}`, preserveAspectRatio: "none", width: "100%", height: "100%" },
      svgElement("path", { class: "area", d: points.length > 0 ? `${pathData(points)}V${maxValue}H${points[0][0]}z` : "" }),
      svgElement("path", { class: "curve", d: pathData(points) }),
      svgElement("path", { class: "ahead", d: pathData(dottedPoints) })));
}

/** The share of a chart's width that a forecast may take. */
const FORECAST_SHARE = 0.5;

/** Spreads a series over a width of 100, from its first point to its last, however long the sale lasts.
 * A forecast continues it, and is cut where it would squeeze the series.
 * @param {number[][]} points `[time, value]`, in order @param {number[] | null} [target] Where the forecast ends */
export function scaleSeries(points, target = null) {
  const last = points.at(-1);
  if (!last) return { past: [], ahead: [] };
  const [[from], [now, value]] = [points[0], last];
  const to = target ? Math.min(target[0], from + (now - from) / (1 - FORECAST_SHARE)) : now;
  const scale = (/** @type {number[][]} */ series) => series.map(([time, y]) => [100 * (time - from) / (to - from || 1), y]);
  const ahead = target && to > now ? [last, [to, value + (target[1] - value) * (to - now) / (target[0] - now)]] : [];
  return { past: scale(points), ahead: scale(ahead) };
}

/** @deprecated Use `axisMaximum`. */
export const ceiling = axisMaximum;
/** @deprecated Use `drawLineChart`. */
export const curve = drawLineChart;
/** @deprecated Use `scaleSeries`. */
export const fitted = scaleSeries;
