// @ts-check
// Makes a seating plan from rows and seats per row, as they were typed.

import { say } from "../localization/localization.js";

/**
 * @typedef {"wheelchair" | "companion" | "restricted_view" | "house" | "blocked"} Kind
 *
 * @typedef {object} Layout
 * @property {string} name
 * @property {string} rows How many
 * @property {string} seats How many in a row
 * @property {keyof typeof ALPHABETS} naming
 * @property {string} aisles The positions in a row after which there is one
 * @property {string} crossAisles The rows behind which there is one
 * @property {string} gaps The positions without a seat
 * @property {boolean} skipsGaps Whether seats are numbered without counting the gaps
 * @property {{name: string, seats: string, priced?: string}[]} categories The first has the seats that no other names.
 *   `priced` is the name under which its prices are stored
 * @property {Record<Kind, string>} kinds
 *
 * @typedef {{row: number, position: number, number: number}} Spot
 */

export const [MOST_ROWS, MOST_SEATS] = [100, 100];
const ALPHABETS = { letters: "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "without-i-o": "ABCDEFGHJKLMNPQRSTUVWXYZ", numbers: "" };
const PITCH = 30;

/** @param {string} name @returns {Layout} */
export const blankLayout = (name) => ({
  name, rows: "10", seats: "12", naming: "letters", aisles: "", crossAisles: "", gaps: "", skipsGaps: false,
  categories: [{ name: say("Standard", "일반석"), seats: "" }],
  kinds: { wheelchair: "", companion: "", restricted_view: "", house: "", blocked: "" },
});

/** What was typed cannot be built. */
class LayoutError extends Error {}

/** A to Z, then AA; or 1, 2, 3. @param {number} at @param {string} alphabet @returns {string} */
function rowName(at, alphabet) {
  if (!alphabet) return String(at + 1);
  const { length } = alphabet;
  return (at < length ? "" : rowName(Math.floor(at / length) - 1, alphabet)) + alphabet[at % length];
}

/** @param {string} text @param {number} most @param {string} problem */
function count(text, most, problem) {
  if (!/^\d+$/.test(text.trim()) || Number(text) < 1 || Number(text) > most) throw new LayoutError(problem);
  return Number(text);
}

/** The items of a list with commas or spaces. `..`, `~` and dashes are all kept as `-`. @param {string} text */
const items = (text) => text.normalize("NFKC").toUpperCase().replace(/\s*(\.\.|[~–-])\s*/g, "-").replace(/열\s*(?=\d+번)/g, "-").replace(/[열번]/g, "")
  .split(/[\s,;]+/).filter(Boolean);

/**
 * The spots that a list names. With lettered rows: `A`, `A-C`, `A1`, `A1-4`, and the block `A1-C4`. Numbered rows
 * take a colon before the seat, since `3-7` is a range of rows: `3:7`, `3:1-4`.
 * @param {string} text @param {string[]} rows @param {Spot[]} spots @param {"position" | "number"} by
 */
function named(text, rows, spots, by) {
  const end = /^\d/.test(rows[0]) ? String.raw`(\d+)(?::(\d+))?` : String.raw`([A-Z]+)(?:[:-]?(\d+))?`;
  const [seatRange, range] = [new RegExp(String.raw`^${end}-(\d+)$`), new RegExp(`^${end}(?:-${end})?$`)];
  return items(text).flatMap((item) => {
    const short = seatRange.exec(item);
    const [, firstRow = "", first, lastRow = firstRow, last] = short?.[2] ? [item, short[1], short[2], short[1], short[3]] : range.exec(item) ?? [];
    const has = (/** @type {string} */ row, /** @type {string | undefined} */ seat) =>
      spots.some((spot) => rows[spot.row] === row && (!seat || spot[by] === Number(seat)));
    const isHalfBlock = lastRow !== firstRow && !first !== !last;
    if (isHalfBlock || !has(firstRow, first) || !has(lastRow, last)) {
      throw new LayoutError(say(`This hall has no row or seat ${item}`, `이 상영관에 없는 열 또는 좌석입니다: ${item}`));
    }
    const isWithin = (/** @type {number} */ value, /** @type {number[]} */ ...ends) => Math.min(...ends) <= value && value <= Math.max(...ends);
    const [top, bottom] = [rows.indexOf(firstRow), rows.indexOf(lastRow)];
    return spots.filter((spot) => isWithin(spot.row, top, bottom) && (!first || isWithin(spot[by], Number(first), Number(last ?? first))));
  });
}

/** The row names, and the spots that have a seat. @param {Layout} layout */
function floorOf(layout) {
  const depth = count(layout.rows, MOST_ROWS, say(`A hall has 1 to ${MOST_ROWS} rows`, `열 수는 1~${MOST_ROWS}입니다`));
  const width = count(layout.seats, MOST_SEATS, say(`A row has 1 to ${MOST_SEATS} seats`, `한 열의 좌석 수는 1~${MOST_SEATS}입니다`));
  const rows = Array.from({ length: depth }, (_, at) => rowName(at, ALPHABETS[layout.naming]));
  const all = rows.flatMap((_, row) => Array.from({ length: width }, (__, at) => ({ row, position: at + 1, number: at + 1 })));
  const gaps = new Set(named(layout.gaps, rows, all, "position"));
  const spots = all.filter((spot) => !gaps.has(spot));
  if (spots.length === 0) throw new LayoutError(say("No seat is left", "남은 좌석이 없습니다"));
  if (layout.skipsGaps) spots.forEach((spot, at) => { spot.number = spots[at - 1]?.row === spot.row ? spots[at - 1].number + 1 : 1; });
  const aisles = items(layout.aisles).map((item) =>
    count(item, width - 1, say(`There can be no aisle after seat ${item}`, `통로를 둘 수 없는 좌석 번호입니다: ${item}`)));
  const crossAisles = items(layout.crossAisles).map((item) => {
    if (!rows.includes(item)) throw new LayoutError(say(`This hall has no row ${item}`, `이 상영관에 없는 열입니다: ${item}`));
    return rows.indexOf(item);
  });
  const offset = (/** @type {number} */ at, /** @type {number[]} */ breaks) => PITCH * (at + new Set(breaks.filter((after) => after < at)).size);
  return { rows, spots, x: (/** @type {Spot} */ { position }) => offset(position, aisles), y: (/** @type {number} */ row) => offset(row, crossAisles) };
}

/** @param {Layout} layout */
function build(layout) {
  const name = layout.name.trim();
  if (!name) throw new LayoutError(say("The hall needs a name", "상영관 이름이 필요합니다"));
  const { rows, spots, x, y } = floorOf(layout);
  const idOf = (/** @type {Spot} */ { row, number }) => `${rows[row]}${layout.naming === "numbers" ? "-" : ""}${number}`;
  const names = layout.categories.map((category) => category.name.trim().normalize());
  if (names.includes("") || new Set(names).size < names.length) throw new LayoutError(say("Each category needs its own name", "등급마다 서로 다른 이름이 필요합니다"));
  const categories = new Map(layout.categories.flatMap(({ seats }, at) => named(seats, rows, spots, "number").map((spot) => [spot, names[at]])));
  const categoryOf = (/** @type {Spot} */ spot) => categories.get(spot) ?? names[0];
  const empty = names.slice(1).find((category) => !spots.some((spot) => categoryOf(spot) === category));
  if (empty) throw new LayoutError(say(`The category ${empty} has no seats`, `좌석이 없는 등급입니다: ${empty}`));
  /** @type {{kinds: Record<string, string>, blocked: Record<string, string>, front: string}} */
  const details = { kinds: {}, blocked: {}, front: "top" };
  for (const [kind, seats] of Object.entries(layout.kinds)) {
    for (const id of named(seats, rows, spots, "number").map(idOf)) {
      if (kind === "blocked") details.blocked[id] = say("not for sale", "판매하지 않는 좌석");
      else if ((details.kinds[id] ??= kind) !== kind) throw new LayoutError(say(`${id} has two kinds`, `종류가 두 가지로 지정된 좌석입니다: ${id}`));
    }
  }
  const seat = (/** @type {Spot} */ spot) => ({ seat_guid: idOf(spot), seat_number: String(spot.number), position: { x: x(spot), y: 0 }, category: categoryOf(spot) });
  const placed = rows.map((label, at) => ({ row_number: label, position: { x: 0, y: y(at) }, seats: spots.filter(({ row }) => row === at).map(seat) }));
  const zones = [{ name: "", rows: placed.filter(({ seats }) => seats.length > 0) }];
  return { seating: { name, categories: names.map((category) => ({ name: category, color: "" })), zones }, details };
}

/** The plan, or what is wrong with the layout. @param {Layout} layout @returns {{plan?: ReturnType<typeof build>, problem?: string}} */
export function planOf(layout) {
  try {
    return { plan: build(layout) };
  } catch (error) {
    if (error instanceof LayoutError) return { problem: error.message };
    throw error;
  }
}
