// @ts-check
// Generates a seating plan from the layout form's values, such as the number of rows and seats per row.

import { say as localize } from "../localization/localization.js";

/**
 * @typedef {"wheelchair" | "companion" | "restricted_view" | "house" | "blocked"} Kind
 *
 * @typedef {object} Layout
 * @property {string} name
 * @property {string} rows The number of rows
 * @property {string} seats The number of seats per row
 * @property {keyof typeof ROW_NAME_ALPHABETS} naming
 * @property {string} aisles The seat positions that are followed by an aisle
 * @property {string} crossAisles The rows that are followed by an aisle
 * @property {string} gaps The positions without a seat
 * @property {boolean} skipsGaps Whether seats are numbered without counting the gaps
 * @property {{name: string, seats: string, priced?: string}[]} categories
 *   The first category gets all seats that no other one lists.
 *   `priced` is the name under which a category's prices are stored, so that they survive a rename.
 * @property {Record<Kind, string>} kinds
 *
 * @typedef {{row: number, position: number, number: number}} GridCell
 */

export const [MOST_ROWS, MOST_SEATS] = [100, 100];
const ROW_NAME_ALPHABETS = {
  letters: "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
  "without-i-o": "ABCDEFGHJKLMNPQRSTUVWXYZ",
  numbers: "",
};
const SEAT_PITCH = 30;

/** @param {string} name @returns {Layout} */
export const blankLayout = (name) => ({
  name,
  rows: "10",
  seats: "12",
  naming: "letters",
  aisles: "",
  crossAisles: "",
  gaps: "",
  skipsGaps: false,
  categories: [{ name: localize("Standard", "일반석"), seats: "" }],
  kinds: { wheelchair: "", companion: "", restricted_view: "", house: "", blocked: "" },
});

/** The layout form's values do not describe a valid hall. */
class LayoutError extends Error {}

/** The name of the row at `index`: A to Z, then AA; or 1, 2, 3 if `alphabet` is empty.
 * @param {number} index @param {string} alphabet @returns {string} */
function rowName(index, alphabet) {
  if (!alphabet) return String(index + 1);
  const { length } = alphabet;
  return (index < length ? "" : rowName(Math.floor(index / length) - 1, alphabet)) + alphabet[index % length];
}

/** @param {string} text @param {number} max @param {string} problem */
function parseCount(text, max, problem) {
  if (!/^\d+$/.test(text.trim()) || Number(text) < 1 || Number(text) > max) throw new LayoutError(problem);
  return Number(text);
}

/** Splits a list at commas and spaces. Normalises the range marks `..`, `~` and dashes to `-`. @param {string} text */
const splitList = (text) =>
  text
    .normalize("NFKC")
    .toUpperCase()
    .replace(/\s*(\.\.|[~–-])\s*/g, "-")
    .replace(/열\s*(?=\d+번)/g, "-")
    .replace(/[열번]/g, "")
    .split(/[\s,;]+/)
    .filter(Boolean);

/**
 * Resolves a seat list to grid cells. With lettered rows it accepts `A`, `A-C`, `A1`, `A1-4` and the block `A1-C4`.
 * Numbered rows need a colon before the seat, since `3-7` is a range of rows: `3:7`, `3:1-4`.
 * @param {string} text @param {string[]} rows @param {GridCell[]} cells @param {"position" | "number"} seatKey
 */
function parseCells(text, rows, cells, seatKey) {
  const endpointPattern = /^\d/.test(rows[0]) ? String.raw`(\d+)(?::(\d+))?` : String.raw`([A-Z]+)(?:[:-]?(\d+))?`;
  const [seatRange, range] = [
    new RegExp(String.raw`^${endpointPattern}-(\d+)$`),
    new RegExp(`^${endpointPattern}(?:-${endpointPattern})?$`),
  ];
  return splitList(text).flatMap((item) => {
    const seatRangeMatch = seatRange.exec(item);
    const [, firstRow = "", first, lastRow = firstRow, last] = seatRangeMatch?.[2]
      ? [item, seatRangeMatch[1], seatRangeMatch[2], seatRangeMatch[1], seatRangeMatch[3]]
      : (range.exec(item) ?? []);
    const exists = (/** @type {string} */ row, /** @type {string | undefined} */ seat) =>
      cells.some((cell) => rows[cell.row] === row && (!seat || cell[seatKey] === Number(seat)));
    const isHalfBlock = lastRow !== firstRow && !first !== !last;
    if (isHalfBlock || !exists(firstRow, first) || !exists(lastRow, last)) {
      throw new LayoutError(
        localize(`This hall has no row or seat ${item}`, `이 상영관에 없는 열 또는 좌석입니다: ${item}`),
      );
    }
    const isWithin = (/** @type {number} */ value, /** @type {number[]} */ ...bounds) =>
      Math.min(...bounds) <= value && value <= Math.max(...bounds);
    const [top, bottom] = [rows.indexOf(firstRow), rows.indexOf(lastRow)];
    return cells.filter(
      (cell) =>
        isWithin(cell.row, top, bottom) && (!first || isWithin(cell[seatKey], Number(first), Number(last ?? first))),
    );
  });
}

/** Computes the row names, the grid cells that have a seat, and their coordinates. @param {Layout} layout */
function buildGrid(layout) {
  const rowCount = parseCount(
    layout.rows,
    MOST_ROWS,
    localize(`A hall has 1 to ${MOST_ROWS} rows`, `열 수는 1~${MOST_ROWS}입니다`),
  );
  const seatsPerRow = parseCount(
    layout.seats,
    MOST_SEATS,
    localize(`A row has 1 to ${MOST_SEATS} seats`, `한 열의 좌석 수는 1~${MOST_SEATS}입니다`),
  );
  const rows = Array.from({ length: rowCount }, (_, index) => rowName(index, ROW_NAME_ALPHABETS[layout.naming]));
  const all = rows.flatMap((_, row) =>
    Array.from({ length: seatsPerRow }, (__, index) => ({ row, position: index + 1, number: index + 1 })),
  );
  const gaps = new Set(parseCells(layout.gaps, rows, all, "position"));
  const cells = all.filter((cell) => !gaps.has(cell));
  if (cells.length === 0) throw new LayoutError(localize("No seat is left", "남은 좌석이 없습니다"));
  if (layout.skipsGaps)
    cells.forEach((cell, index) => {
      cell.number = cells[index - 1]?.row === cell.row ? cells[index - 1].number + 1 : 1;
    });
  const aisles = splitList(layout.aisles).map((item) =>
    parseCount(
      item,
      seatsPerRow - 1,
      localize(`There can be no aisle after seat ${item}`, `통로를 둘 수 없는 좌석 번호입니다: ${item}`),
    ),
  );
  const crossAisles = splitList(layout.crossAisles).map((item) => {
    if (!rows.includes(item))
      throw new LayoutError(localize(`This hall has no row ${item}`, `이 상영관에 없는 열입니다: ${item}`));
    return rows.indexOf(item);
  });
  const offset = (/** @type {number} */ index, /** @type {number[]} */ breaks) =>
    SEAT_PITCH * (index + new Set(breaks.filter((after) => after < index)).size);
  return {
    rows,
    spots: cells,
    x: (/** @type {GridCell} */ { position }) => offset(position, aisles),
    y: (/** @type {number} */ row) => offset(row, crossAisles),
  };
}

/** @param {Layout} layout */
function planFromLayout(layout) {
  const name = layout.name.trim();
  if (!name) throw new LayoutError(localize("The hall needs a name", "상영관 이름이 필요합니다"));
  const { rows, spots, x, y } = buildGrid(layout);
  const idOf = (/** @type {GridCell} */ { row, number }) =>
    `${rows[row]}${layout.naming === "numbers" ? "-" : ""}${number}`;
  const names = layout.categories.map((category) => category.name.trim().normalize());
  if (names.includes("") || new Set(names).size < names.length)
    throw new LayoutError(localize("Each category needs its own name", "등급마다 서로 다른 이름이 필요합니다"));
  const categories = new Map(
    layout.categories.flatMap(({ seats }, index) =>
      parseCells(seats, rows, spots, "number").map((cell) => [cell, names[index]]),
    ),
  );
  const categoryOf = (/** @type {GridCell} */ cell) => categories.get(cell) ?? names[0];
  const empty = names.slice(1).find((category) => !spots.some((cell) => categoryOf(cell) === category));
  if (empty) throw new LayoutError(localize(`The category ${empty} has no seats`, `좌석이 없는 등급입니다: ${empty}`));
  /** @type {{kinds: Record<string, string>, blocked: Record<string, string>, front: string}} */
  const details = { kinds: {}, blocked: {}, front: "top" };
  for (const [kind, seats] of Object.entries(layout.kinds)) {
    for (const id of parseCells(seats, rows, spots, "number").map(idOf)) {
      if (kind === "blocked") details.blocked[id] = localize("not for sale", "판매하지 않는 좌석");
      else if ((details.kinds[id] ??= kind) !== kind)
        throw new LayoutError(localize(`${id} has two kinds`, `종류가 두 가지로 지정된 좌석입니다: ${id}`));
    }
  }
  const seat = (/** @type {GridCell} */ cell) => ({
    seat_guid: idOf(cell),
    seat_number: String(cell.number),
    position: { x: x(cell), y: 0 },
    category: categoryOf(cell),
  });
  const planRows = rows.map((label, index) => ({
    row_number: label,
    position: { x: 0, y: y(index) },
    seats: spots.filter(({ row }) => row === index).map(seat),
  }));
  const zones = [{ name: "", rows: planRows.filter(({ seats }) => seats.length > 0) }];
  return { seating: { name, categories: names.map((category) => ({ name: category, color: "" })), zones }, details };
}

/** Returns the plan for a layout, or a `problem` message if the layout is invalid.
 * @param {Layout} layout @returns {{plan?: ReturnType<typeof planFromLayout>, problem?: string}} */
export function buildPlan(layout) {
  try {
    return { plan: planFromLayout(layout) };
  } catch (error) {
    if (error instanceof LayoutError) return { problem: error.message };
    throw error;
  }
}

/** @deprecated Use `buildPlan`. */
export const planOf = buildPlan;
