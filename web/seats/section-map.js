// @ts-check
// The overview of a large hall, which shows sections with their names, prices and free seats. A brighter section has
// more free seats.

import { draw as svgElement, fill as renderIfChanged } from "./element.js";
import { extentOf } from "./hall.js";
import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";
import { number } from "../shared/words.js";

/** CSS classes for a section's share of free seats, from lowest to highest. */
const AVAILABILITY_CLASSES = ["few", "some", "many"];
/**
 * The font size and line height of section labels, in screen pixels. The font size matches `.section-label` in
 * seats.css.
 */
const [FONT_PX, LINE_PX] = [11, 13];
/** The minimum width of a typical section, in screen pixels; the overview scrolls instead of shrinking further.
 * `SEAT_PX` per seat lowers it for sections with few seats. */
const [SECTION_PX, SEAT_PX] = [40, 8];

/** @typedef {{x: number, y: number, width: number, height: number}} Area A rectangle, given by its centre and size. */

/** An upper estimate of a text's width in pixels. Measuring would force a layout on every seat change.
 * @param {string} text */
const estimateTextWidth = (text) =>
  [...text].reduce(
    (sum, letter) => sum + (letter >= "\u2e80" ? 1 : /[ ,.]/.test(letter) ? 0.35 : /[MW₩]/.test(letter) ? 1 : 0.66),
    0,
  ) * FONT_PX;

/** @param {Area} a @param {Area} b */
const rectanglesOverlap = (a, b) =>
  Math.abs(a.x - b.x) * 2 < a.width + b.width && Math.abs(a.y - b.y) * 2 < a.height + b.height;

/**
 * Chooses the label lines that fit in each section. The first line may overflow its section, but labels never overlap.
 * @param {{area: Area, lines: string[]}[]} sections In pixels, with the most important line first.
 * @returns {string[][]}
 */
export function fitLabels(sections) {
  /** @type {(Area | null)[]} */
  const labelAreas = sections.map(() => null);
  const fittedLines = sections.map(() => /** @type {string[]} */ ([]));
  for (const lineIndex of [0, 1, 2]) {
    sections.forEach(({ area, lines }, sectionIndex) => {
      if (!lines[lineIndex] || fittedLines[sectionIndex].length < lineIndex) return;
      const candidateLines = lines.slice(0, lineIndex + 1);
      const label = {
        ...area,
        width: Math.max(...candidateLines.map(estimateTextWidth)),
        height: candidateLines.length * LINE_PX,
      };
      if (lineIndex > 0 && (estimateTextWidth(lines[lineIndex]) > area.width || label.height > area.height)) return;
      if (labelAreas.some((other, index) => other && index !== sectionIndex && rectanglesOverlap(label, other))) return;
      [labelAreas[sectionIndex], fittedLines[sectionIndex]] = [label, candidateLines];
    });
  }
  return fittedLines;
}

export class SectionMap {
  /** Screen pixels per unit of the plan. */
  #pixelsPerPlanUnit = 0;

  /**
   * @param {HTMLElement} box
   * @param {any} hall
   * @param {(section: any) => void} onOpen
   */
  constructor(box, hall, onOpen) {
    Object.assign(this, { onOpen });
    this.hall = hall;
    const { left, right, top, bottom, gap, rowGap } = hall;
    const [width, height] = [right - left + 2 * gap, bottom - top + 2 * rowGap];
    this.svg = svgElement("svg", {
      class: "sections",
      role: "group",
      viewBox: [left - gap, top - rowGap, width, height].join(" "),
    });
    this.sections = hall.sections.map((/** @type {any} */ section) => {
      const rows = new Map(section.seats.map((/** @type {any} */ seat) => [seat.row, []]));
      section.seats.forEach((/** @type {any} */ seat) => rows.get(seat.row).push(`${seat.x} ${seat.y}`));
      const d = [...rows.values()].map((places) => `M${places.join("L")}h.01`).join("");
      // A dark outline separates the section from its neighbours.
      const shapes = [
        ["edge", 1.7],
        ["floor", 1.15],
      ].map(([className, widthFactor]) =>
        svgElement("path", { class: className, d, "stroke-width": Math.max(gap, rowGap) * Number(widthFactor) }),
      );
      const extent = extentOf(section.seats);
      const area = {
        x: (extent.left + extent.right) / 2,
        y: (extent.top + extent.bottom) / 2,
        width: extent.right - extent.left + gap,
        height: extent.bottom - extent.top + rowGap,
      };
      const button = svgElement("g", { role: "button" }, ...shapes);
      const open = () => button.getAttribute("aria-disabled") !== "true" && onOpen(section);
      button.addEventListener("click", open);
      button.addEventListener("keydown", (event) => {
        const { key } = /** @type {KeyboardEvent} */ (event);
        if (key !== "Enter" && key !== " ") return;
        event.preventDefault();
        open();
      });
      this.svg.append(button);
      return { section, button, area, label: svgElement("text", { "aria-hidden": "true" }), lines: [] };
    });
    // Append the labels last, so that no section's shape covers a neighbour's label.
    this.svg.append(...this.sections.map((/** @type {any} */ { label }) => label));
    box.replaceChildren(this.svg);
    const widths = this.sections
      .map((/** @type {any} */ { area }) => area.width)
      .sort((/** @type {number} */ a, /** @type {number} */ b) => a - b);
    const minScale = Math.min(SECTION_PX / widths[Math.floor(widths.length / 2)], SEAT_PX / gap);
    this.sizes = new ResizeObserver(() => {
      const isFirst = this.#pixelsPerPlanUnit === 0;
      this.#pixelsPerPlanUnit = Math.max(Math.min(box.clientWidth / width, box.clientHeight / height), minScale);
      const { style } = /** @type {SVGElement} */ (this.svg);
      Object.assign(style, { minWidth: `${width * minScale}px`, minHeight: `${height * minScale}px` });
      // The CSS variable `--pixel` keeps the labels at the same size on screen at every scale.
      style.setProperty("--pixel", `${1 / this.#pixelsPerPlanUnit}px`);
      if (isFirst) box.scrollTo((box.scrollWidth - box.clientWidth) / 2, 0);
      this.#renderLabels();
    });
    this.sizes.observe(box);
  }

  end() {
    this.sizes.disconnect();
    this.svg.remove();
  }

  /**
   * Updates the availability and labels of the `changed` sections, or of all if that is omitted.
   * @param {{words: any, tag: string, only: number | null, isFree: (seat: any) => boolean, changed?: Set<any>}} state
   */
  render({ words, tag, only: categoryFilter, isFree, changed }) {
    this.svg.setAttribute("aria-label", words.sections);
    for (const entry of this.sections) {
      const { section, button, label } = entry;
      if (changed && !changed.has(section)) continue;
      const free = section.seats.filter(isFree).length;
      const cost = this.hall.categories[section.category].price;
      const availabilityClass =
        free === 0 ? "none" : AVAILABILITY_CLASSES[Math.min(Math.floor((free / section.seats.length) * 4), 2)];
      const isFilteredOut = categoryFilter !== null && categoryFilter !== section.category;
      button.setAttribute("class", `section ${availabilityClass}${isFilteredOut ? " other" : ""}`);
      button.setAttribute("tabindex", free > 0 ? "0" : "-1");
      button.setAttribute("aria-disabled", String(free === 0));
      const availabilityText = free > 0 ? words.left(number(tag, free)) : words.soldOut;
      button.setAttribute(
        "aria-label",
        words.section(
          section.zone,
          categoryName(words, this.hall, section.category),
          cost && money(tag, cost),
          availabilityText,
        ),
      );
      label.setAttribute("class", `section-label${isFilteredOut ? " other" : ""}`);
      const name = (this.hall.manyZones && section.zone) || categoryName(words, this.hall, section.category);
      entry.lines = (free > 0 ? [name, cost && money(tag, cost), availabilityText] : [name, "✕"]).filter(Boolean);
    }
    this.#renderLabels();
  }

  #renderLabels() {
    const scale = this.#pixelsPerPlanUnit;
    if (scale === 0) return;
    const inPixels = (/** @type {Area} */ { x, y, width, height }) => ({
      x: x * scale,
      y: y * scale,
      width: width * scale,
      height: height * scale,
    });
    fitLabels(this.sections.map((/** @type {any} */ { area, lines }) => ({ area: inPixels(area), lines }))).forEach(
      (lines, index) => {
        const {
          label,
          area: { x, y },
        } = this.sections[index];
        renderIfChanged(label, [lines, scale], () =>
          lines.map((line, lineIndex) =>
            svgElement("tspan", { x, y: y + ((lineIndex - (lines.length - 1) / 2) * LINE_PX) / scale }, line),
          ),
        );
      },
    );
  }
}
