// @ts-check
// A price sheet holds the prices of one or several halls as staff type them: the standard prices, and named bands such
// as "morning". The API has no bands; a showing gets its band's prices as overrides.

import { bandKey, looseBandKey } from "./band-names.js";
import { amountTexts, parsePrice, parsePrices } from "./amounts.js";
import { ticketTypesOf, editableTypes } from "./ticket-types.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @typedef {import("./ticket-types.js").EditableTicketType} EditableTicketType
 * @typedef {import("./fares.js").Prices} Prices
 *
 * @typedef {object} Band A complete price list. A ticket type is sold only where the band gives it a price.
 * @property {string} name
 * @property {Map<string, string>} amounts The default ticket type's price texts, by category
 * @property {Map<EditableTicketType, Map<string, string>>} typeAmounts
 *   Keyed by the sheet's ticket type objects, not their names, so that the prices survive renaming a type
 * @property {EditableTicketType[]} [types] Set if a price table gave the band types that the sheet does not have
 * @property {Map<string, string>} [seatAmounts]
 * @property {boolean} [isOneOff] Set if the band came with one-off prices, which later imports must not reuse
 * @property {boolean} [isRemembered] Set if it comes from this browser's storage, and staff have not confirmed it since
 *
 * @typedef {object} PriceSheet
 * @property {string} currency
 * @property {Map<string, string>} amounts The price texts as typed, by category
 * @property {EditableTicketType[]} types
 * @property {Band[]} [bands]
 * @property {import("./price-table.js").PendingTable} [table] A price table that has not been applied
 * @property {number[]} [ignoredPrices] The lines of the price table that the import skipped
 * @property {string[]} [ignoredPriceColumns] The headings of the columns that it skipped
 */

/** The sheet that prices a draft's hall. @param {PriceSheet & {shared?: PriceSheet}} hall @returns {PriceSheet} */
export const sheetOf = (hall) => hall.shared ?? hall;

/** @param {PriceSheet} sheet @returns {PriceSheet} */
export const copySheet = ({ currency, amounts, types, bands }) => structuredClone({ currency, amounts, types, bands });

/** Makes `halls` share one price sheet with `source`, so that later edits apply to all of them.
 * @param {PriceSheet & {shared?: PriceSheet}} source @param {{shared?: PriceSheet}[]} halls */
export function sharePrices(source, halls) {
  source.shared ??= copySheet(source);
  for (const hall of halls) hall.shared = source.shared;
}

/** @param {PriceSheet} sheet @param {string} name */
export const findBand = ({ bands = [] }, name) => bands.find((band) => bandKey(band.name) === bandKey(name));

/** Finds a band, or adds it without prices. @param {PriceSheet} sheet @param {string} name @returns {Band} */
export function bandNamed(sheet, name) {
  const band = findBand(sheet, name) ?? { name, amounts: new Map(), typeAmounts: new Map() };
  if (!sheet.bands?.includes(band)) sheet.bands = [...(sheet.bands ?? []), band];
  return band;
}

/** Gives showings whose band has no prices the table's spelling of it, if exactly one of its `names` fits.
 * @param {PriceSheet} sheet @param {string[]} names @param {{band?: string}[]} showings */
export function respellBands(sheet, names, showings) {
  for (const written of new Set(showings.flatMap(({ band }) => band || []))) {
    const own = findBand(sheet, written);
    const fitting = names.filter((name) => looseBandKey(name) === looseBandKey(written));
    if (fitting.length !== 1 || own?.amounts.size || own === findBand(sheet, fitting[0])) continue;

    sheet.bands = sheet.bands?.filter((band) => band !== own);
    for (const showing of showings) if (showing.band === written) [showing.band] = fitting;
  }
}

/** The band's ticket types. Editing their `amounts` changes the band.
 * @param {PriceSheet} sheet @param {Band} band @returns {EditableTicketType[]} */
export const bandTypes = (sheet, { types, typeAmounts }) =>
  types ??
  sheet.types.map((type) => {
    const amounts = typeAmounts.get(type) ?? new Map();
    typeAmounts.set(type, amounts);
    return { ...type, amounts };
  });

/** Replaces a band's prices.
 * @param {PriceSheet} sheet @param {string} name @param {Prices} prices Complete prices
 * @param {Prices} standard The band keeps only those prices of single seats that differ from these */
export function setBand(sheet, name, prices, standard) {
  const types = editableTypes(prices.ticket_types);
  const inSheet = (/** @type {EditableTicketType} */ type) => sheet.types.find((other) => other.name === type.name);
  const followsSheet = types[0]?.name === sheet.types[0]?.name && types.every(inSheet);
  sheet.currency ||= Object.values(prices.category_prices ?? {})[0]?.currency ?? "";
  Object.assign(bandNamed(sheet, name), {
    amounts: amountTexts(prices.category_prices),
    seatAmounts: amountTexts(overridesOf(prices, standard).seat_prices),
    typeAmounts: new Map(followsSheet ? types.map((type) => [inSheet(type), type.amounts]) : []),
    types: followsSheet ? undefined : types,
  });
}

/** Returns an error message if the band has a missing or invalid price for one of `categories`, and otherwise false.
 * @param {PriceSheet} sheet @param {Band} band @param {string[]} categories */
export function bandError(sheet, band, categories) {
  const isValid = (/** @type {string | undefined} */ text = "") => parsePrice(text, sheet.currency) !== null;
  const otherTypes = bandTypes(sheet, band).slice(1);
  const optional = otherTypes.flatMap(({ amounts }) => categories.map((category) => amounts.get(category)?.trim()));
  const isComplete =
    categories.every((category) => isValid(band.amounts.get(category))) && optional.filter(Boolean).every(isValid);
  return !isComplete && messages.bandPriceMissing(band.name);
}

/**
 * Returns one hall's price list for `band`, or its standard prices without a band. Omits the categories that the hall
 * does not have, and the ticket types that are left without any price.
 * @param {PriceSheet} sheet @param {Band | undefined} band @param {string[]} categories
 * @param {Set<string>} seats The hall's seat ids
 * @returns {Required<Prices>}
 */
export function priceListFor(sheet, band, categories, seats) {
  const restricted = (/** @type {Map<string, string>} */ amounts) =>
    new Map([...amounts].filter(([category]) => categories.includes(category)));
  const types = (band ? bandTypes(sheet, band) : sheet.types).map((type, index) => ({
    ...type,
    amounts: index === 0 ? new Map() : restricted(type.amounts),
  }));
  return {
    category_prices: parsePrices(restricted((band ?? sheet).amounts), sheet.currency),
    seat_prices: parsePrices(
      [...(band?.seatAmounts ?? [])].filter(([seat]) => seats.has(seat)),
      sheet.currency,
    ),
    ticket_types: ticketTypesOf(types, sheet.currency).filter(
      (type, index) => index === 0 || Object.keys(type.category_prices ?? {}).length > 0,
    ),
  };
}

/** The overrides that turn the `standard` prices into `prices`.
 * @param {Prices} prices @param {Prices} standard @returns {Required<Prices>} */
export function overridesOf(prices, standard) {
  const differing = (/** @type {"category_prices" | "seat_prices"} */ part) =>
    Object.fromEntries(
      Object.entries(prices[part] ?? {}).filter(([name, { amount }]) => amount !== standard[part]?.[name]?.amount),
    );
  const { ticket_types: types = [] } = prices;
  return {
    category_prices: differing("category_prices"),
    seat_prices: differing("seat_prices"),
    ticket_types: JSON.stringify(types) === JSON.stringify(standard.ticket_types) ? [] : types,
  };
}
