// @ts-check
// A large hall as its sections, with their names, prices and seats left. The brighter a section, the more is left.

import { draw, fill } from "./element.js";
import { extentOf } from "./hall.js";
import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";
import { number } from "../shared/words.js";

/** How much of a section is left, as its light. */
const LIGHTS = ["few", "some", "many"];
/** Sizes in screen pixels. The font's matches `.section-label` in seats.css. */
const [FONT_PX, LINE_PX] = [11, 13];
/** The overview scrolls rather than making a typical section narrower than this, unless that has only a few seats. */
const [SECTION_PX, SEAT_PX] = [40, 8];

/** @typedef {{x: number, y: number, width: number, height: number}} Area A centre and a size. */

/** An upper estimate, since measuring would force a layout for every changed seat. @param {string} text */
const widthOf = (text) => [...text].reduce((sum, letter) => sum + (letter >= "\u2e80" ? 1 : /[ ,.]/.test(letter) ? 0.35 : /[MW₩]/.test(letter) ? 1 : 0.66), 0) * FONT_PX;

/** @param {Area} a @param {Area} b */
const overlap = (a, b) => Math.abs(a.x - b.x) * 2 < a.width + b.width && Math.abs(a.y - b.y) * 2 < a.height + b.height;

/**
 * The lines that each section has room for. The first may stick out of its section, but no label touches another.
 * @param {{area: Area, lines: string[]}[]} sections In pixels, with the most important line first.
 * @returns {string[][]}
 */
export function fitted(sections) {
  /** @type {(Area | null)[]} */
  const taken = sections.map(() => null);
  const shown = sections.map(() => /** @type {string[]} */ ([]));
  for (const nth of [0, 1, 2]) {
    sections.forEach(({ area, lines }, at) => {
      if (!lines[nth] || shown[at].length < nth) return;
      const wanted = lines.slice(0, nth + 1);
      const label = { ...area, width: Math.max(...wanted.map(widthOf)), height: wanted.length * LINE_PX };
      if (nth > 0 && (widthOf(lines[nth]) > area.width || label.height > area.height)) return;
      if (taken.some((other, index) => other && index !== at && overlap(label, other))) return;
      [taken[at], shown[at]] = [label, wanted];
    });
  }
  return shown;
}

export class SectionMap {
  /** Screen pixels per unit of the plan. */
  #scale = 0;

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
    this.svg = draw("svg", { class: "sections", role: "group", viewBox: [left - gap, top - rowGap, width, height].join(" ") });
    this.sections = hall.sections.map((/** @type {any} */ section) => {
      const rows = new Map(section.seats.map((/** @type {any} */ seat) => [seat.row, []]));
      section.seats.forEach((/** @type {any} */ seat) => rows.get(seat.row).push(`${seat.x} ${seat.y}`));
      const d = [...rows.values()].map((places) => `M${places.join("L")}h.01`).join("");
      // A dark edge sets it apart from the one beside it.
      const floor = [["edge", 1.7], ["floor", 1.15]].map(([look, wide]) => draw("path", { class: look, d, "stroke-width": Math.max(gap, rowGap) * Number(wide) }));
      const extent = extentOf(section.seats);
      const area = {
        x: (extent.left + extent.right) / 2, y: (extent.top + extent.bottom) / 2,
        width: extent.right - extent.left + gap, height: extent.bottom - extent.top + rowGap,
      };
      const button = draw("g", { role: "button" }, ...floor);
      const open = () => button.getAttribute("aria-disabled") !== "true" && onOpen(section);
      button.addEventListener("click", open);
      button.addEventListener("keydown", (event) => {
        const { key } = /** @type {KeyboardEvent} */ (event);
        if (key !== "Enter" && key !== " ") return;
        event.preventDefault();
        open();
      });
      this.svg.append(button);
      return { section, button, area, label: draw("text", { "aria-hidden": "true" }), lines: [] };
    });
    // After all floors, which would otherwise cover their neighbours' labels.
    this.svg.append(...this.sections.map((/** @type {any} */ { label }) => label));
    box.replaceChildren(this.svg);
    const widths = this.sections.map((/** @type {any} */ { area }) => area.width).sort((/** @type {number} */ a, /** @type {number} */ b) => a - b);
    const least = Math.min(SECTION_PX / widths[Math.floor(widths.length / 2)], SEAT_PX / gap);
    this.sizes = new ResizeObserver(() => {
      const isFirst = this.#scale === 0;
      this.#scale = Math.max(Math.min(box.clientWidth / width, box.clientHeight / height), least);
      const { style } = /** @type {SVGElement} */ (this.svg);
      Object.assign(style, { minWidth: `${width * least}px`, minHeight: `${height * least}px` });
      // Texts are as large in every hall.
      style.setProperty("--pixel", `${1 / this.#scale}px`);
      if (isFirst) box.scrollTo((box.scrollWidth - box.clientWidth) / 2, 0);
      this.#label();
    });
    this.sizes.observe(box);
  }

  end() {
    this.sizes.disconnect();
    this.svg.remove();
  }

  /**
   * Says what is left of some sections.
   * @param {{words: any, tag: string, only: number | null, isFree: (seat: any) => boolean, changed?: Set<any>}} now
   */
  render({ words, tag, only, isFree, changed }) {
    this.svg.setAttribute("aria-label", words.sections);
    for (const drawn of this.sections) {
      const { section, button, label } = drawn;
      if (changed && !changed.has(section)) continue;
      const free = section.seats.filter(isFree).length;
      const cost = this.hall.categories[section.category].price;
      const light = free === 0 ? "none" : LIGHTS[Math.min(Math.floor((free / section.seats.length) * 4), 2)];
      const isOther = only !== null && only !== section.category;
      button.setAttribute("class", `section ${light}${isOther ? " other" : ""}`);
      button.setAttribute("tabindex", free > 0 ? "0" : "-1");
      button.setAttribute("aria-disabled", String(free === 0));
      const says = free > 0 ? words.left(number(tag, free)) : words.soldOut;
      button.setAttribute("aria-label", words.section(section.zone, categoryName(words, this.hall, section.category), cost && money(tag, cost), says));
      label.setAttribute("class", `section-label${isOther ? " other" : ""}`);
      const name = (this.hall.manyZones && section.zone) || categoryName(words, this.hall, section.category);
      drawn.lines = (free > 0 ? [name, cost && money(tag, cost), says] : [name, "✕"]).filter(Boolean);
    }
    this.#label();
  }

  #label() {
    const scale = this.#scale;
    if (scale === 0) return;
    const inPixels = (/** @type {Area} */ { x, y, width, height }) => ({ x: x * scale, y: y * scale, width: width * scale, height: height * scale });
    fitted(this.sections.map((/** @type {any} */ { area, lines }) => ({ area: inPixels(area), lines }))).forEach((lines, at) => {
      const { label, area: { x, y } } = this.sections[at];
      fill(label, [lines, scale], () => lines.map((line, nth) => draw("tspan", { x, y: y + ((nth - (lines.length - 1) / 2) * LINE_PX) / scale }, line)));
    });
  }
}
