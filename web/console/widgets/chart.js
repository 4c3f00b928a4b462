// @ts-check
// Time-series charts. The y axis starts at zero, and a chart fills its container's width.

import { number } from "../localization/localization.js";
import { draw as svgElement } from "../../seats/element.js";

/** A round number at or above `value`, to use as the top of an axis. @param {number} value */
export function axisMaximum(value) {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 10)));
  return power * ([1, 2, 5].find((step) => step * power >= value) ?? 10);
}

/**
 * Draws a line chart with a y axis from 0 to `maxValue`. An optional dotted line shows a forecast or a comparison.
 * @param {Element} svg The element to draw into
 * @param {number} maxValue
 * @param {number} width
 * @param {number[][]} points `[x, value]`
 * @param {number[][]} [dottedPoints]
 */
export function drawLineChart(svg, maxValue, width, points, dottedPoints = []) {
  const pathData = (/** @type {number[][]} */ series) =>
    series.map(([x, value], index) => `${index ? "L" : "M"}${x} ${maxValue - value}`).join("");
  svg.replaceChildren(
    ...[0, "100%"].map((y) => svgElement("line", { class: "axis", x1: 0, x2: "100%", y1: y, y2: y })),
    svgElement("text", { x: -8, y: "0.75em", "text-anchor": "end" }, number(maxValue)),
    svgElement("text", { x: -8, y: "100%", "text-anchor": "end" }, "0"),
    svgElement(
      "svg",
      { viewBox: `0 0 ${width || 1} ${maxValue || 1}`, preserveAspectRatio: "none", width: "100%", height: "100%" },
      svgElement("path", {
        class: "area",
        d: points.length > 0 ? `${pathData(points)}V${maxValue}H${points[0][0]}z` : "",
      }),
      svgElement("path", { class: "curve", d: pathData(points) }),
      svgElement("path", { class: "ahead", d: pathData(dottedPoints) }),
    ),
  );
}

/** The largest fraction of a chart's width that a forecast may take. */
const MAX_FORECAST_WIDTH_SHARE = 0.5;

/** Scales a series' times to the range 0 to 100, whatever the sale's duration. Extends it with a forecast towards
 * `target`, truncated so that the forecast takes at most `MAX_FORECAST_WIDTH_SHARE` of the width.
 * @param {number[][]} points `[time, value]`, in order @param {number[] | null} [target] The forecast's last point */
export function scaleSeries(points, target = null) {
  const last = points.at(-1);
  if (!last) return { past: [], ahead: [] };
  const [[from], [now, value]] = [points[0], last];
  const to = target ? Math.min(target[0], from + (now - from) / (1 - MAX_FORECAST_WIDTH_SHARE)) : now;
  const scale = (/** @type {number[][]} */ series) =>
    series.map(([time, y]) => [(100 * (time - from)) / (to - from || 1), y]);
  const ahead = target && to > now ? [last, [to, value + ((target[1] - value) * (to - now)) / (target[0] - now)]] : [];
  return { past: scale(points), ahead: scale(ahead) };
}
