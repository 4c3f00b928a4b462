// The hall, or a section of it, as a drawing that can be walked through with the
// keyboard: a grid of rows and seats. A free seat has its number, and the tone of
// its category; one that is gone is a dark dot.

import { drawAreas } from "./areas.js";
import { draw } from "./element.js";
import { distance, extentOf, middle } from "./hall.js";
import { figure } from "./seat-figure.js";
import { rowName } from "./seat-names.js";
import { Zoom } from "./zoom.js";

/** Below so many pixels a seat is too small to be pointed at. */
const POINTABLE = 24;

const round = (value) => Math.round(value * 100) / 100;

/** Where a row's name stands: a little farther on than its last seat. */
function beyond(before, last, pitch, side) {
  const length = before ? distance(before, last) : 0;
  const [x, y] = length > 0 ? [(last.x - before.x) / length, (last.y - before.y) / length] : [side, 0];
  return { x: last.x + x * pitch * 1.15, y: last.y + y * pitch * 1.15 };
}

export class SeatMap {
  #figures = new Map();
  #current = null;

  /** Draws `hall` into `box`, or a section of it. `onChoose` gets a seat that was
   * chosen by key or pointer, `onBeyond` one of another section that a key leads to. */
  constructor(box, hall, { section = null, onChoose, onBeyond }) {
    Object.assign(this, { box, hall, onChoose, onBeyond });
    this.seats = section?.seats ?? hall.seats;
    // Room for the rows' names, and for the screen where the plan draws none.
    const { pitch, front } = hall;
    const { left, right, top, bottom } = section ? extentOf(this.seats) : hall.drawn;
    const room = (side, usual) => pitch * (front === side && !hall.stageDrawn && !section ? 3 : usual);
    const [x1, y1] = [left - room("left", 2), top - room("top", 1.2)];
    const [x2, y2] = [right + room("right", 2), bottom + room("bottom", 1.2)];
    this.extent = { x: x1, y: y1, width: x2 - x1, height: y2 - y1 };
    const { x, y, width, height } = this.extent;
    this.svg = draw("svg", { role: "grid", "aria-multiselectable": "true", "aria-describedby": "map-help", viewBox: [x, y, width, height].map(round).join(" ") });
    const rows = new Map(this.seats.map((seat) => [seat.row, []]));
    this.seats.forEach((seat) => rows.get(seat.row).push(seat));
    this.rows = [...rows.keys()];
    if (!section) this.svg.append(drawAreas(hall.areas), this.#screen());
    this.svg.append(...[...rows].map(([row, seats]) => this.#row(row, seats)));
    this.svg.addEventListener("click", (event) => this.#clicked(event));
    this.svg.addEventListener("keydown", (event) => this.#pressed(event));
    this.svg.addEventListener("focusin", (event) => this.#focused(event));
    this.zoom = new Zoom(box, this.svg, { extent: this.extent, focus: section ? middle(this.seats) : hall.focus, unit: pitch });
    this.rowSeats = [...rows.values()].filter(([{ row }]) => row.name && !row.label);
    this.pinned = this.svg.appendChild(draw("g", { class: "pinned", "aria-hidden": "true" }));
    box.addEventListener("scroll", this.#pinRowNames);
    this.#pinRowNames();
  }

  /** Names the rows at the left edge while their own names are scrolled out of view. */
  #pinRowNames = () => {
    const { pitch } = this.hall;
    const edge = this.extent.x + this.box.scrollLeft / this.zoom.scale;
    this.pinned.replaceChildren(...this.rowSeats.flatMap((seats) => {
      const visible = seats.filter(({ x }) => x > edge);
      if (visible.length === 0 || seats.every(({ x }) => x > edge + pitch)) return [];
      const { y, row } = visible.reduce((a, b) => (a.x < b.x ? a : b));
      const width = pitch * (0.3 + 0.3 * row.name.length);
      return [
        draw("rect", { x: round(edge), y: round(y - pitch / 2), width, height: pitch }),
        draw("text", { class: "row-name", x: round(edge + width / 2), y: round(y + pitch * 0.17), "font-size": pitch * 0.5 }, row.name),
      ];
    }));
  };

  end() {
    this.box.removeEventListener("scroll", this.#pinRowNames);
    this.zoom.end();
    this.box.replaceChildren();
  }

  // The screen, in front of the seats: drawn as if it were above them, and turned.
  #screen() {
    const { hall: { pitch, front, stageDrawn, left, right, top, bottom } } = this;
    const turn = { top: 0, right: 90, bottom: 180, left: 270 }[front];
    this.screenName = draw("text", { y: pitch * (front === "bottom" ? 0.1 : 0.6), "font-size": pitch * 0.5 });
    if (stageDrawn || turn === undefined) return draw("g", {});
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    const across = turn % 180 === 0;
    const half = ((across ? right - left : bottom - top) + 4 * pitch) * 0.32;
    const away = (across ? bottom - top : right - left) / 2 + pitch * 1.7;
    const line = draw("path", { d: `M${-half},0Q0,${-pitch / 2} ${half},0`, "stroke-width": pitch * 0.14 });
    // Nobody reads upside down.
    const name = draw("g", front === "bottom" ? { transform: "rotate(180)" } : {}, this.screenName);
    return draw("g", { class: "screen", "aria-hidden": "true", transform: `translate(${round(x)} ${round(y)}) rotate(${turn}) translate(0 ${round(-away)})` }, line, name);
  }

  #row(row, itsSeats) {
    const { pitch } = this.hall;
    const name = ({ x, y }) => draw("text", { class: "row-name", "aria-hidden": "true", x: round(x), y: round(y + pitch * 0.17), "font-size": pitch * 0.5 }, row.name);
    const seats = itsSeats.map((seat) => {
      const { tone } = this.hall.categories[seat.category];
      const element = draw("g", {
        class: `seat tone-${tone}`, role: "gridcell", tabindex: -1, "data-seat": seat.id,
        transform: `translate(${round(seat.x)} ${round(seat.y)}) scale(${round(pitch * 0.45)})`,
      }, ...figure(seat, tone));
      this.#figures.set(seat.id, element);
      return element;
    });
    // At both ends, whichever way the row runs; in the middle of a table.
    const ends = [beyond(itsSeats[1], itsSeats[0], pitch, -1), beyond(itsSeats.at(-2), itsSeats.at(-1), pitch, 1)];
    const inside = middle(itsSeats);
    const isTable = row.label && itsSeats.every((seat) => distance(seat, inside) > pitch);
    const labels = row.name ? (isTable ? [inside] : ends).map(name) : [];
    return draw("g", { role: "row" }, ...labels, ...seats);
  }

  /** What the drawing is called, in the page's language. */
  name(words, hallName = this.hall.name) {
    this.svg.setAttribute("aria-label", words.map(hallName));
    if (this.screenName) this.screenName.textContent = words.screen;
    [...this.svg.querySelectorAll("[role=row]")].forEach((element, i) => {
      const row = this.rows[i];
      element.setAttribute("aria-label", rowName(words, this.hall.manyZones ? row.zone : "", row));
    });
  }

  /** Shows a seat in a state; `label` is what a screen reader says of it. */
  show(seat, state, label) {
    const element = this.#figures.get(seat.id);
    if (!element) return;
    element.setAttribute("aria-label", label);
    if (element.dataset.state === state) return;
    element.dataset.state = state;
    element.setAttribute("aria-selected", String(state === "chosen" || state === "mine"));
    element.setAttribute("aria-disabled", String(state !== "free" && state !== "chosen"));
  }

  /** Points at seats that could be taken instead. */
  suggest(seats) {
    this.svg.querySelectorAll("[data-suggested]").forEach((element) => delete element.dataset.suggested);
    seats.filter(({ id }) => this.#figures.has(id)).forEach(({ id }) => { this.#figures.get(id).dataset.suggested = ""; });
  }

  /** Lets all other categories than this step back; null: none. */
  dim(category) {
    this.seats.forEach((seat) => this.#figures.get(seat.id).classList.toggle("other", category !== null && seat.category !== category));
  }

  /** Whether a seat is drawn here. */
  has(seat) { return this.#figures.has(seat.id); }

  reveal(seats) {
    [...seats.filter((seat) => this.has(seat))].reverse().forEach((seat) => this.zoom.reveal(seat));
  }

  /** Makes a seat the one that Tab comes to. */
  makeCurrent(seat) {
    if (this.#current) this.#figures.get(this.#current.id).setAttribute("tabindex", -1);
    this.#current = seat;
    this.#figures.get(seat.id).setAttribute("tabindex", 0);
  }

  get current() { return this.#current; }

  focus(seat) {
    this.makeCurrent(seat);
    this.#figures.get(seat.id).focus({ preventScroll: true });
    this.zoom.reveal(seat);
  }

  #seatOf(event) {
    const element = event.target.closest("[data-seat]");
    return element && this.hall.byId.get(element.dataset.seat);
  }

  // In a drawing that is too small to point at a seat, one points at a place
  // to see it nearer.
  #clicked(event) {
    const seat = this.#seatOf(event);
    if (this.zoom.pixels < POINTABLE) {
      this.zoom.to(this.zoom.comfortable, { x: event.clientX, y: event.clientY });
      return;
    }
    if (!seat) return;
    this.makeCurrent(seat);
    this.onChoose(seat);
  }

  #focused(event) {
    const seat = this.#seatOf(event);
    if (!seat) return;
    if (seat !== this.#current) this.makeCurrent(seat);
    if (event.target.matches(":focus-visible")) this.zoom.reveal(seat);
  }

  #pressed(event) {
    const seat = this.#seatOf(event);
    if (!seat || event.altKey || event.metaKey) return;
    const { key } = event;
    if (key === " " || key === "Enter") this.onChoose(seat);
    else if (key === "+" || key === "=") this.zoom.nearer();
    else if (key === "-") this.zoom.farther();
    else {
      const to = this.hall.step(seat, key);
      if (!to) return;
      if (this.has(to)) this.focus(to);
      else this.onBeyond(to);
    }
    event.preventDefault();
  }
}
