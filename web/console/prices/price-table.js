// @ts-check
// Reads a price table for halls that have the same prices.

import { base64 } from "../widgets/draft-fields.js";
import { fileErrorList, priceTemplateHint } from "../plans/file-errors.js";
import { awaitsConfirmation, checkPlanFiles, encodingNotice } from "../plans/table-encoding.js";
import { nameKey } from "../../venues/venue-name.js";
import { priceListFor } from "./price-sheets.js";
import { ticketTypesError } from "./ticket-types.js";

/**
 * @typedef {import("./fares.js").Prices} Prices
 * @typedef {import("../plans/file-errors.js").Upload & {faults: import("../plans/file-errors.js").FileError[], encoding?: import("../plans/table-encoding.js").LegacyEncoding}} PendingTable
 *   A table that has errors, or whose names staff have yet to confirm
 * @typedef {{venue?: string, hall?: string}} PriceGroup The rows with one Venue and Hall. The general rows have neither
 * @typedef {{for_venue: string[], for_hall: string[]}} HallNames
 *
 * @typedef {object} PriceTable
 * @property {PendingTable} [pending]
 * @property {Prices} standard
 * @property {Prices} inherited The part of `standard` that the table omits
 * @property {Record<string, Prices>} bands
 * @property {{lines: number[], columns: string[]}} ignored
 * @property {PriceGroup[]} [groups] Set if the table has a Venue or Hall column
 * @property {PriceGroup} [group] The one that these prices are from
 */

/** The amounts of `standard` that none of the table's standard lines states.
 * @param {Prices} standard @param {{category?: string, ticket_type?: string, band?: string}[]} lines
 * @param {Record<string, Prices>} bands @returns {Prices} */
function omittedPrices({ category_prices: prices, ticket_types: types = [] }, lines, bands) {
  const outsideBands = lines.filter(({ band }) => !band || !Object.hasOwn(bands, band));
  const stated = outsideBands.length > 0 ? outsideBands : lines;
  // As on the server, a line is for the default type unless it names another.
  const typeIndex = (/** @type {string | undefined} */ name) =>
    Math.max(
      0,
      types.findIndex((type) => nameKey(type.name) === nameKey(name)),
    );
  /** @type {(amounts: Prices["category_prices"], index: number) => Prices["category_prices"]} */
  const omitted = (amounts, index) =>
    Object.fromEntries(
      Object.entries(amounts ?? {}).filter(
        ([category]) => !stated.some((line) => line.category === category && typeIndex(line.ticket_type) === index),
      ),
    );

  return {
    category_prices: omitted(prices, 0),
    ticket_types: types.map((type, index) => ({ ...type, category_prices: omitted(type.category_prices, index) })),
  };
}

/**
 * Parses a price table on the server. Prices that the table omits keep their value from `sheet`, and `inherited` lists
 * them.
 * @param {import("../shell/api-client.js").ApiClient} api
 * @param {import("../plans/file-errors.js").Upload} upload
 * @param {import("./price-sheets.js").PriceSheet} sheet
 * @param {any} seating One of the halls, whose seats the table may name
 * @param {string[]} otherCategories The categories of all halls, which the table may also name
 * @param {string | undefined} zone The venue's time zone
 * @param {HallNames} names Those of the hall whose rows are read
 * @returns {Promise<PriceTable>}
 */
export async function readPriceTable(api, upload, sheet, seating, otherCategories, zone, names) {
  /** @type {string[]} */
  const own = (seating.categories ?? []).map((/** @type {{name: string}} */ { name }) => name);
  const added = [...new Set(otherCategories)].filter((name) => name && !own.includes(name));
  // Omit incomplete ticket types, which the server would report as an error in the plan.
  const known = ticketTypesError(sheet.types, sheet.currency) ? { ...sheet, types: [] } : sheet;
  const widened = {
    seating: { ...seating, categories: [...(seating.categories ?? []), ...added.map((name) => ({ name }))] },
    details: priceListFor(known, undefined, [...own, ...added], new Set()),
  };
  const request = {
    plan: await base64(new Blob([JSON.stringify(widened)])),
    prices: upload.bytes,
    currency: sheet.currency || undefined,
    ...names,
    ...upload.answers,
  };
  const check = await checkPlanFiles(api, request, zone);

  const standard = check.plan?.details ?? {};
  const { bands, faults, prices_encoding: encoding } = check;
  const isPending = faults.length > 0 || awaitsConfirmation(encoding, upload.answers);
  return {
    pending: isPending ? { ...upload, faults, encoding } : undefined,
    standard,
    inherited: omittedPrices(standard, check.prices, bands),
    bands,
    ignored: { lines: check.ignored_lines, columns: check.ignored_columns },
    groups: check.price_groups,
    group: check.price_group,
  };
}

/** An event's table is complete, so it is read against this sheet, from which it can inherit nothing.
 * @param {string} currency @returns {import("./price-sheets.js").PriceSheet} */
export const emptySheet = (currency) => ({ currency, amounts: new Map(), types: [] });

/** @param {PendingTable} table
 * @param {(upload: import("../plans/file-errors.js").Upload) => unknown} importAgain */
export function pendingTableFeedback(table, importAgain) {
  const { name, answers, faults, encoding } = table;
  const retry = (/** @type {import("../plans/file-errors.js").Answers} */ newAnswers) =>
    importAgain({ ...table, answers: newAnswers });
  return [
    encodingNotice([[name, encoding]], answers, retry, faults.length === 0),
    faults.length > 0 ? fileErrorList(table, faults, retry) : "",
    priceTemplateHint(faults),
  ];
}
