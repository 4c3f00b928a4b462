// @ts-check
// Renders digits on a seat map by using seats as pixels, like light sticks at a concert. Each glyph is nine pixels high
// and never crosses an aisle.

/** @typedef {{x: number, y: number}} Seat */
/** @typedef {(Seat | undefined)[][]} Grid */

/** Bitmap fonts for the digits 0 to 9. Each base-32 character is one row of a glyph, and its bits are the pixels. */
const WIDE_FONT = {
  size: 5,
  signs: [
    "ehhhhhhhe",
    "4c444444e",
    "eh11248gv",
    "eh11611he",
    "26aaiiv22",
    "vgguh11he",
    "ehgguhhhe",
    "v11224488",
    "ehhhehhhe",
    "ehhhf11he",
  ],
};
const NARROW_FONT = {
  size: 4,
  signs: [
    "699999996",
    "262222227",
    "69112488f",
    "691161196",
    "135599f11",
    "f88e11196",
    "6988e9996",
    "f11222444",
    "699969996",
    "699971196",
  ],
};
const GLYPH_HEIGHT = 9;
/** The glyph height plus a blank row above and below, which is required when a pixel spans several seats. */
const PADDED_GLYPH_HEIGHT = GLYPH_HEIGHT + 2;
/** In a large hall a pixel is a square block of seats, at most this many wide. */
const MAX_PIXEL_SIZE = 8;

/**
 * Divides the hall into a grid of pixels (`lights`) of `size` by `size` seats. A block with a missing seat is unusable.
 * @param {{rows: {seats: Seat[]}[], left: number, gap: number}} hall
 * @param {number} size
 * @returns {{lights: (Seat[] | undefined)[][], width: number}}
 */
function pixelGrid(hall, size) {
  const rows = [...hall.rows].sort((a, b) => a.seats[0].y - b.seats[0].y);
  /** @type {Seat[][][]} */
  const blocks = [];
  let width = 0;
  rows.forEach(({ seats }, rowIndex) => {
    const row = Math.floor(rowIndex / size);
    blocks[row] ??= [];
    for (const seat of seats) {
      const column = Math.floor(Math.round((seat.x - hall.left) / hall.gap) / size);
      (blocks[row][column] ??= []).push(seat);
      width = Math.max(width, column + 1);
    }
  });
  return { lights: blocks.map((row) => row.map((block) => (block.length === size * size ? block : undefined))), width };
}

/**
 * Chooses each glyph's start column so that none crosses an aisle and the spacing is as even as possible.
 * @param {(at: number, width: number) => boolean} fits
 * @param {number[]} widths
 * @param {number} gridWidth
 * @returns {{cost: number, at: number[]} | null}
 */
function layOutGlyphs(fits, widths, gridWidth) {
  const gap = widths.length > 3 ? 1 : 2;
  const totalWidth = widths.reduce((sum, width) => sum + width + gap, -gap);
  let from = (gridWidth - totalWidth) / 2;
  const ideal = widths.map((width) => {
    const start = from;
    from += width + gap;
    return start;
  });
  /** The cheapest placement of the glyphs so far, keyed by the first column that is free for the next glyph.
   * @type {Map<number, {cost: number, at: number[]}>} */
  let best = new Map([[0, { cost: 0, at: [] }]]);
  widths.forEach((width, glyphIndex) => {
    /** @type {typeof best} */
    const next = new Map();
    for (const [start, { cost, at }] of best) {
      for (let column = start; column + width <= gridWidth; column += 1) {
        if (!fits(column, width)) continue;
        const placement = { cost: cost + (column - ideal[glyphIndex]) ** 2, at: [...at, column] };
        const end = column + width + 1;
        if (placement.cost < (next.get(end)?.cost ?? Infinity)) next.set(end, placement);
      }
    }
    best = next;
  });
  return [...best.values()].reduce(
    (/** @type {{cost: number, at: number[]} | null} */ cheapest, placement) =>
      cheapest && cheapest.cost <= placement.cost ? cheapest : placement,
    null,
  );
}

/**
 * The seats to light in order to show `text` (digits and colons) in the middle of a hall; null if it does not fit.
 * @template {Seat} T
 * @param {{rows: {seats: T[]}[], left: number, gap: number}} hall
 * @param {string} text
 * @returns {T[] | null}
 */
export function seatsForText(hall, text) {
  const minSize = hall.rows.length < GLYPH_HEIGHT ? 0 : 1;
  for (
    let size = Math.min(Math.max(Math.floor(hall.rows.length / PADDED_GLYPH_HEIGHT), minSize), MAX_PIXEL_SIZE);
    size > 0;
    size -= 1
  ) {
    const { lights, width } = pixelGrid(hall, size);
    const top = Math.floor((lights.length - GLYPH_HEIGHT) / 2);
    const fits = (/** @type {number} */ start, /** @type {number} */ glyphWidth) => {
      for (let row = top; row < top + GLYPH_HEIGHT; row += 1) {
        for (let column = start; column < start + glyphWidth; column += 1) if (!lights[row]?.[column]) return false;
      }
      return true;
    };
    const layout = [WIDE_FONT, NARROW_FONT]
      .flatMap((font) => {
        const placed = layOutGlyphs(
          fits,
          [...text].map((character) => (character === ":" ? 1 : font.size)),
          width,
        );
        return placed ? [{ set: font, ...placed }] : [];
      })
      .sort((a, b) => a.cost - b.cost)[0];
    if (!layout) continue;
    const lit = [...text].flatMap((character, i) => {
      const light = (/** @type {number} */ row, /** @type {number} */ column) =>
        lights[top + row][layout.at[i] + column] ?? [];
      if (character === ":") return [...light(2, 0), ...light(6, 0)];
      return [...layout.set.signs[Number(character)]].flatMap((digit, row) => {
        const bits = parseInt(digit, 32);
        return Array.from({ length: layout.set.size }, (_, column) =>
          (bits >> (layout.set.size - 1 - column)) & 1 ? light(row, column) : [],
        ).flat();
      });
    });
    return /** @type {T[]} */ (lit);
  }
  return null;
}
