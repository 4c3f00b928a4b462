// @ts-check
// Generates a seating plan from the layout form's values, such as the number of rows and seats per row.

import { messages } from "./messages/plans.messages.js";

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

export const MOST_ROWS = 100;
export const MOST_SEATS = 100;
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
  categories: [{ name: messages.standardCategory, seats: "" }],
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
      throw new LayoutError(messages.unknownRowOrSeat(item));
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
  const rowCount = parseCount(layout.rows, MOST_ROWS, messages.rowLimit(MOST_ROWS));
  const seatsPerRow = parseCount(layout.seats, MOST_SEATS, messages.seatLimit(MOST_SEATS));
  const rows = Array.from({ length: rowCount }, (_, index) => rowName(index, ROW_NAME_ALPHABETS[layout.naming]));
  const all = rows.flatMap((_, row) =>
    Array.from({ length: seatsPerRow }, (__, index) => ({ row, position: index + 1, number: index + 1 })),
  );
  const gaps = new Set(parseCells(layout.gaps, rows, all, "position"));
  const cells = all.filter((cell) => !gaps.has(cell));
  if (cells.length === 0) throw new LayoutError(messages.noSeatsLeft);
  if (layout.skipsGaps)
    cells.forEach((cell, index) => {
      cell.number = cells[index - 1]?.row === cell.row ? cells[index - 1].number + 1 : 1;
    });
  const aisles = splitList(layout.aisles).map((item) => parseCount(item, seatsPerRow - 1, messages.invalidAisle(item)));
  const crossAisles = splitList(layout.crossAisles).map((item) => {
    if (!rows.includes(item)) throw new LayoutError(messages.unknownRow(item));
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
  if (!name) throw new LayoutError(messages.hallNameMissing);
  const { rows, spots, x, y } = buildGrid(layout);
  const idOf = (/** @type {GridCell} */ { row, number }) =>
    `${rows[row]}${layout.naming === "numbers" ? "-" : ""}${number}`;
  const names = layout.categories.map((category) => category.name.trim().normalize());
  if (names.includes("") || new Set(names).size < names.length) throw new LayoutError(messages.duplicateCategory);
  const categories = new Map(
    layout.categories.flatMap(({ seats }, index) =>
      parseCells(seats, rows, spots, "number").map((cell) => [cell, names[index]]),
    ),
  );
  const categoryOf = (/** @type {GridCell} */ cell) => categories.get(cell) ?? names[0];
  const empty = names.slice(1).find((category) => !spots.some((cell) => categoryOf(cell) === category));
  if (empty) throw new LayoutError(messages.emptyCategory(empty));
  /** @type {{kinds: Record<string, string>, blocked: Record<string, string>, front: string}} */
  const details = { kinds: {}, blocked: {}, front: "top" };
  for (const [kind, seats] of Object.entries(layout.kinds)) {
    for (const id of parseCells(seats, rows, spots, "number").map(idOf)) {
      if (kind === "blocked") details.blocked[id] = messages.notForSaleReason;
      else if ((details.kinds[id] ??= kind) !== kind) throw new LayoutError(messages.conflictingSeatKinds(id));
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
