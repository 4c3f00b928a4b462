// A hall as it is drawn and walked through, made once of its plan: where each
// seat stands, what is beside it, what it costs.

import { corners } from "./areas.js";
import { separateBlocks } from "./blocks.js";
import { SpatialGrid } from "./cells.js";
import { Fares } from "./fares.js";
import { UUID, labelOf } from "./seat-names.js";
import { sectionsOf } from "./sections.js";

/** Beyond this many times the usual gap of two seats there is an aisle. */
export const AISLE = 1.5;
/** A row that stands so much nearer than seats do is drawn over them. */
const TIGHT = 0.5;

/** How many looks there are for price categories: see `.tone-1` and its siblings in fans.css. */
const TONES = 8;
/** The shape of a tone's seats. The tones of one shape differ in lightness, so none depends on colour vision. */
export const shapeOf = (tone) => ["circle", "square", "diamond"][Math.floor((tone - 1) / 3)];

/** In halls with more seats one looks at a section at a time. */
const LARGE = 1_500;

const add = (a, b) => ({ x: (a?.x ?? 0) + (b?.x ?? 0), y: (a?.y ?? 0) + (b?.y ?? 0) });
const distance = (a, b) => Math.hypot(a.x - b.x, a.y - b.y);

function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor((sorted.length - 1) / 2)];
}

/** How far each seat is from the one that is nearest to it, in whichever row; those
 * that are farther than `far` are left out. */
function gapsOf(seats, far) {
  const cells = new SpatialGrid(far);
  for (const seat of seats) cells.add(seat);
  const gapOf = (seat) => cells.near(seat).reduce((least, other) => (other === seat ? least : Math.min(least, distance(seat, other))), Infinity);
  return seats.map(gapOf).filter((gap) => gap > 0 && gap <= far);
}

/** "Table 3", of the plan's "Table %s". */
const filled = (label, number) => label?.replaceAll("%s", number) ?? null;

export class Hall {
  /** `plan` is what `GET .../plans/{plan}` answers. */
  constructor({ seating, details, front, stage_drawn: stageDrawn = false }) {
    this.name = seating.name;
    /** `{name, title, color, price}`, in the plan's order; `title` is for people. */
    this.categories = seating.categories.map(({ name, color }) => ({ name, title: UUID.test(name) ? "" : name, color }));
    /** What is drawn beside the seats, and whether the stage is among it. */
    this.areas = seating.zones.flatMap(({ areas = [], position }) => areas.map((area) => ({ ...area, position: add(position, area.position) })));
    this.stageDrawn = stageDrawn;
    /** Front to back: `{name, zone, seats}`. */
    this.rows = [];
    for (const zone of seating.zones) {
      for (const row of zone.rows) this.#addRow(zone, row, details);
    }
    this.seats = this.rows.flatMap((row) => row.seats);
    this.byId = new Map(this.seats.map((seat) => [seat.id, seat]));
    this.fares = new Fares(details);
    this.reprice();
    this.#tellApart();
    this.#place(front);
    for (const row of this.rows) this.#seatTogether(row.seats);
    this.sections = sectionsOf(this.seats, this);
    this.sectionOf = new Map(this.sections.flatMap((section) => section.seats.map((seat) => [seat, section])));
    /** Whether rows are known apart only with their zone's name. */
    this.manyZones = new Set(this.rows.map((row) => row.zone)).size > 1;
    this.kinds = [...new Set(this.seats.map(({ kind }) => kind))].filter(Boolean);
    const amount = (at) => this.categories[at].price?.amount ?? 0;
    /** The categories that seats have, the dearest first. */
    this.used = [...new Set(this.seats.map(({ category }) => category))].sort((a, b) => amount(b) - amount(a) || a - b);
    assignTones(this.categories, this.used);
    /** Whether it is looked at section by section. */
    this.isLarge = this.seats.length > LARGE && this.sections.length > 1;
  }

  /** Gives categories and seats their standard prices, under a showing's `prices` if it has any. */
  reprice(prices) {
    this.fares = new Fares(this.fares.plan, prices);
    for (const category of this.categories) category.price = this.fares.ofCategory(category.name);
    for (const seat of this.seats) seat.price = this.fares.standard(seat.id, this.categories[seat.category].name);
  }

  /** The ticket types that are sold for a seat, with their prices. */
  offers(seat) { return this.fares.offers(seat.id, this.categories[seat.category].name); }

  /** Seats without a category share a nameless one, which has no price. */
  #categoryOf({ category }) {
    const known = (wanted) => this.categories.findIndex(({ name }) => name === wanted);
    if (known(category) >= 0) return known(category);
    return known("") >= 0 ? known("") : this.categories.push({ name: "", title: "", color: "" }) - 1;
  }

  #addRow(zone, row, details) {
    const from = add(zone.position, row.position);
    const made = { name: row.row_number, label: filled(row.row_label, row.row_number), zone: zone.name, block: zone, seats: [] };
    for (const listed of row.seats) {
      // A generated id says nothing to people: such a seat is counted in its row.
      const seat = !listed.seat_number && UUID.test(listed.seat_guid) ? { ...listed, seat_number: String(made.seats.length + 1) } : listed;
      const called = filled(row.seat_label, seat.seat_number);
      const category = this.#categoryOf(seat);
      made.seats.push({
        id: seat.seat_guid,
        number: seat.seat_number || seat.seat_guid,
        called,
        label: labelOf(made, seat, called),
        row: made,
        ...add(from, seat.position),
        category,
        kind: details.kinds[seat.seat_guid] === "house" ? null : details.kinds[seat.seat_guid] ?? null,
        isHouse: details.kinds[seat.seat_guid] === "house",
        /** Why it is not sold, in the operator's words, or from when on it is. */
        reason: details.blocked[seat.seat_guid] ?? null,
        opensAt: Date.parse(details.opens_at?.[seat.seat_guid] ?? "") || null,
        price: null,
        before: null,
        after: null,
      });
    }
    if (made.seats.length > 0) this.rows.push(made);
  }

  // Two floors may both have a seat A1.
  #tellApart() {
    const known = new Map();
    for (const seat of this.seats) known.set(seat.label, (known.get(seat.label) ?? 0) + 1);
    for (const seat of this.seats.filter(({ label }) => known.get(label) > 1)) {
      if (seat.row.zone) seat.label = `${seat.row.zone} ${seat.label}`;
    }
  }

  // How far apart seats stand, and the extent. A plan that says of no seat
  // where it stands is set out in straight rows.
  #place(front) {
    const { x, y } = this.seats[0];
    if (this.seats.every((seat) => seat.x === x && seat.y === y)) {
      this.rows.forEach((row, r) => row.seats.forEach((seat, s) => Object.assign(seat, { x: s, y: r })));
    }
    const gaps = this.rows.flatMap(({ seats }) => seats.slice(1).map((seat, i) => distance(seat, seats[i]))).filter((gap) => gap > 0);
    this.gap = gaps.length > 0 ? median(gaps) : 1;
    const blocks = [...new Set(this.rows.map(({ block }) => block))];
    if (blocks.length > 1) separateBlocks(blocks.map((one) => this.rows.filter(({ block }) => block === one).flatMap(({ seats }) => seats)), this.gap);
    const between = this.rows.slice(1).map((row, i) => Math.abs(row.seats[0].y - this.rows[i].seats[0].y)).filter((gap) => gap > 0);
    this.rowGap = between.length > 0 ? median(between) : this.gap;
    /** The side of a seat's square. */
    this.pitch = Math.max(Math.min(this.gap, this.rowGap), this.gap * TIGHT);
    // Around a table the next seat in the list may be across it, and a nearer one
    // beside it. One that was put on top of another by mistake makes no seat small.
    const nearest = gapsOf(this.seats, this.pitch).sort((a, b) => a - b);
    if (nearest.length > 0) this.pitch = nearest[Math.floor(nearest.length / 20)];
    Object.assign(this, extentOf(this.seats));
    /** The same of all that is drawn. */
    this.drawn = extentOf([...this.seats, ...this.areas.flatMap(corners)]);
    /** On which side of the seats people look: where the first row is, if nobody says. */
    this.front = front ?? (this.rows[0].seats[0].y <= this.rows.at(-1).seats[0].y ? "top" : "bottom");
    const { left, right, top, bottom } = this;
    const back = (from, to) => from + (to - from) * (2 / 3);
    /** Where people like to sit. */
    this.focus = {
      x: { left: back(left, right), right: back(right, left) }[this.front] ?? (left + right) / 2,
      y: { top: back(top, bottom), bottom: back(bottom, top) }[this.front] ?? (top + bottom) / 2,
    };
  }

  #seatTogether(seats) {
    for (let i = 1; i < seats.length; i++) {
      if (distance(seats[i - 1], seats[i]) > this.gap * AISLE) continue;
      seats[i].before = seats[i - 1];
      seats[i - 1].after = seats[i];
    }
  }

  seatsOf(ids) { return ids.map((id) => this.byId.get(id)).filter(Boolean); }

  /** Where a key leads from a seat; null when the key is none of ours. */
  step(seat, key) {
    const { seats } = seat.row;
    const i = seats.indexOf(seat);
    switch (key) {
      case "ArrowLeft": return seats[i - 1] ?? seat;
      case "ArrowRight": return seats[i + 1] ?? seat;
      case "Home": return seats[0];
      case "End": return seats.at(-1);
      case "ArrowUp": return this.#across(seat, -1);
      case "ArrowDown": return this.#across(seat, 1);
      case "PageUp": return nearest(this.seats, { x: seat.x, y: this.top - (this.bottom - this.top) * 9 });
      case "PageDown": return nearest(this.seats, { x: seat.x, y: this.bottom + (this.bottom - this.top) * 9 });
      default: return null;
    }
  }

  // The seat above or below in the drawing, in whichever order the plan has them.
  #across(seat, down) {
    const far = (other) => (other.y - seat.y) * down;
    const beyond = this.seats.filter((other) => other.row !== seat.row && far(other) > this.pitch / 2);
    const cost = (other) => far(other) + 2 * Math.abs(other.x - seat.x);
    return beyond.reduce((best, other) => (best && cost(best) <= cost(other) ? best : other), null) ?? seat;
  }
}

/** Gives each category in `used`, dearest first, a tone of its own. If there are too many, those with the same price
 * share one, and beyond that the tones repeat. */
function assignTones(categories, used) {
  const keyOf = (category) => (used.length > TONES && category.price?.amount) || category;
  const keys = [...new Set(used.map((at) => keyOf(categories[at])))];
  for (const category of categories) category.tone = (Math.max(0, keys.indexOf(keyOf(category))) % TONES) + 1;
}

/** What some places take up. */
export function extentOf(places) {
  const [xs, ys] = [places.map(({ x }) => x), places.map(({ y }) => y)];
  const least = (values) => values.reduce((a, b) => Math.min(a, b));
  const most = (values) => values.reduce((a, b) => Math.max(a, b));
  return { left: least(xs), right: most(xs), top: least(ys), bottom: most(ys) };
}

/** The seat that stands nearest to a place. */
export function nearest(seats, place) {
  return seats.reduce((best, seat) => (distance(seat, place) < distance(best, place) ? seat : best));
}

/** The middle of some seats. */
export function middle(seats) {
  const sum = seats.reduce(add, { x: 0, y: 0 });
  return { x: sum.x / seats.length, y: sum.y / seats.length };
}

export { distance };
