// @ts-check
// Draws a plan's areas other than seats, such as the stage, a bar or a label. Their colours are muted, so that seats
// and text stand out in both the light and the dark theme.

import { draw as svgElement } from "./element.js";

/** @typedef {{x: number, y: number}} Point */
/**
 * @typedef {{shape: string, position: Point, rotation: number, color: string, border_color: string,
 *   rectangle?: {width: number, height: number}, circle?: {radius: number}, ellipse?: {radius: Point},
 *   polygon?: {points: Point[]}, text?: {text: string, position: Point, size?: number}}} Area
 */

/** @param {string} color */
const safeColor = (color) => (/^#(?:[0-9a-f]{3}|[0-9a-f]{6})$/i.test(color) ? color : "#999999");

/** @param {Area} area */
function drawShape({ shape, rectangle, circle, ellipse, polygon, color, border_color: border }) {
  const attributes = { class: "area", fill: safeColor(color), stroke: border ? safeColor(border) : "none" };
  if (shape === "rectangle" && rectangle) return svgElement("rect", { ...attributes, ...rectangle });
  if (shape === "circle" && circle) return svgElement("circle", { ...attributes, r: circle.radius });
  if (shape === "ellipse" && ellipse)
    return svgElement("ellipse", { ...attributes, rx: ellipse.radius.x, ry: ellipse.radius.y });
  if (shape === "polygon" && polygon)
    return svgElement("polygon", { ...attributes, points: polygon.points.map(({ x, y }) => `${x},${y}`).join(" ") });
  return null;
}

/**
 * The corner points of an area, in plan coordinates.
 * @param {Area} area
 * @returns {Point[]}
 */
export function corners({ shape, position, rotation, rectangle, circle, ellipse, polygon, text }) {
  const cornersAround = (/** @type {Point} */ { x, y }) => [
    { x: -x, y: -y },
    { x, y: -y },
    { x, y },
    { x: -x, y },
  ];
  const localCorners =
    shape === "rectangle" && rectangle
      ? [
          { x: 0, y: 0 },
          { x: rectangle.width, y: 0 },
          { x: rectangle.width, y: rectangle.height },
          { x: 0, y: rectangle.height },
        ]
      : shape === "circle" && circle
        ? cornersAround({ x: circle.radius, y: circle.radius })
        : shape === "ellipse" && ellipse
          ? cornersAround(ellipse.radius)
          : shape === "polygon" && polygon
            ? polygon.points
            : [text?.position ?? { x: 0, y: 0 }];
  const [sin, cos] = [Math.sin((rotation * Math.PI) / 180), Math.cos((rotation * Math.PI) / 180)];
  return localCorners.map(({ x, y }) => ({ x: position.x + x * cos - y * sin, y: position.y + x * sin + y * cos }));
}

/**
 * Draws the areas as an SVG group, to be placed behind the seats.
 * @param {Area[]} areas
 */
export function drawAreas(areas) {
  const elements = areas.map((area) => {
    const {
      position: { x, y },
      rotation,
      text,
    } = area;
    const label = text?.text
      ? svgElement(
          "text",
          { class: "area-text", x: text.position.x, y: text.position.y, "font-size": text.size ?? 16 },
          text.text,
        )
      : null;
    const parts = [drawShape(area), label].filter((part) => part !== null);
    return svgElement("g", { transform: `translate(${x} ${y}) rotate(${rotation})` }, ...parts);
  });
  return svgElement("g", { "aria-hidden": "true" }, ...elements);
}
