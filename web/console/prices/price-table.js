// @ts-check
// Reads one price table for several halls.

import { base64 } from "../widgets/draft-fields.js";
import { priceListFor } from "./price-sheets.js";
import { ticketTypesError } from "./ticket-types.js";

/** @typedef {import("./fares.js").Prices} Prices */

/**
 * Parses a price table on the server. Prices that the table omits keep their value from `sheet`.
 * @param {import("../shell/api-client.js").ApiClient} api
 * @param {import("../plans/file-errors.js").Upload} upload
 * @param {import("./price-sheets.js").PriceSheet} sheet
 * @param {any} seating One of the halls, whose seats the table may name
 * @param {string[]} otherCategories The categories of all halls, which the table may also name
 * @returns {Promise<{faults: import("../plans/file-errors.js").FileError[], standard: Prices, bands: Record<string, Prices>, ignored: {lines: number[], columns: string[]}}>}
 */
export async function readPriceTable(api, upload, sheet, seating, otherCategories) {
  /** @type {string[]} */
  const own = (seating.categories ?? []).map((/** @type {{name: string}} */ { name }) => name);
  const added = [...new Set(otherCategories)].filter((name) => name && !own.includes(name));
  // Omit incomplete ticket types, which the server would report as an error in the plan.
  const known = ticketTypesError(sheet.types, sheet.currency) ? { ...sheet, types: [] } : sheet;
  const widened = {
    seating: { ...seating, categories: [...(seating.categories ?? []), ...added.map((name) => ({ name }))] },
    details: priceListFor(known, undefined, [...own, ...added], new Set()),
  };
  const check = await api.command("POST", "/v1/plan-checks", {
    plan: await base64(new Blob([JSON.stringify(widened)])),
    prices: upload.bytes,
    currency: sheet.currency || undefined,
    ...upload.answers,
  });
  return {
    faults: check.faults,
    standard: check.plan?.details ?? {},
    bands: check.bands ?? {},
    ignored: { lines: check.ignored_lines, columns: check.ignored_columns },
  };
}
