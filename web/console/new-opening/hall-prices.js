// @ts-check
// Works out and validates the prices of a draft's halls from their price sheets.

import { parsePrice, parsePrices } from "../prices/amounts.js";
import { hallName, placeOf } from "./draft-names.js";
import { groupBy } from "../widgets/group-by.js";
import { bandError, findBand, overridesOf, priceListFor, sheetOf } from "../prices/price-sheets.js";
import { ticketTypesError } from "../prices/ticket-types.js";
import { messages } from "./messages/new-opening.messages.js";
import { messages as priceMessages } from "../prices/messages/prices.messages.js";

/**
 * @typedef {import("./draft.js").Band} Band
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("./draft.js").DraftHall} DraftHall
 * @typedef {import("./draft.js").DraftShowing} DraftShowing
 */

/** A hall's seats, each with its category and price text. Empty if the hall has no layout or has import errors.
 * @param {DraftHall} hall @param {Pick<Band, "amounts" | "seatAmounts" | "isOneOff">} [band] */
export function seatsOf(hall, band) {
  const [{ plan, faults, seatAmounts }, { amounts }] = [hall, band ?? sheetOf(hall)];
  const zones = /** @type {{rows: {seats: {seat_guid: string, category?: string}[]}[]}[]} */ (
    plan && faults.length === 0 ? plan.seating.zones : []
  );
  // An event's table is complete, so the hall's prices of single seats must not undercut it.
  const seatAmount = (/** @type {string} */ id) => (band?.isOneOff ? undefined : seatAmounts.get(id));
  return zones
    .flatMap(({ rows }) => rows)
    .flatMap(({ seats }) => seats)
    .map(({ seat_guid: id, category = "" }) => ({
      id,
      category,
      amount: (band?.seatAmounts?.get(id) ?? seatAmount(id) ?? amounts.get(category) ?? "").trim(),
    }));
}

/** @param {DraftHall} hall @param {Band} [band] */
function pricesOf(hall, band) {
  const [sheet, seats] = [sheetOf(hall), seatsOf(hall, band)];
  const categories = [...new Set(seats.map(({ category }) => category))];
  const prices = priceListFor(sheet, band, categories, new Set(seats.map(({ id }) => id)));
  // A seat without a category can be priced only through `seat_prices`.
  const single = seats.filter(({ id, category }) => !category || hall.seatAmounts.has(id));
  const seatPrices = parsePrices(
    single.map(({ id, amount }) => [id, amount]),
    sheet.currency,
  );
  return { ...prices, seat_prices: { ...prices.seat_prices, ...seatPrices } };
}

/** @param {DraftHall} hall */
export const detailsOf = (hall) => ({ ...hall.plan?.details, ...pricesOf(hall) });

/** The earlier opening's hall whose standard prices this one took. @param {DraftHall} hall */
export const pricesOrigin = ({ origin }) => (origin?.withoutPrices ? undefined : origin);

/** The price overrides of each band, by hall id and band name. @param {Pick<Draft, "halls">} draft */
export const bandPrices = ({ halls }) =>
  Object.fromEntries(
    halls.map((hall) => {
      const [sheet, standard] = [sheetOf(hall), pricesOf(hall)];
      const complete = (sheet.bands ?? []).filter((band) => !bandError(sheet, band, bandCategories(hall, band)));
      return [
        hall.id,
        Object.fromEntries(complete.map((band) => [band.name, overridesOf(pricesOf(hall, band), standard)])),
      ];
    }),
  );

/** Like `bandPrices`, but without one-off prices. @param {Draft} draft */
export function bandsToRemember(draft) {
  const bands = bandPrices(draft);
  for (const hall of draft.halls)
    for (const { name, isOneOff } of sheetOf(hall).bands ?? []) if (isOneOff) delete bands[hall.id][name];
  return bands;
}

/** Describes halls for `POST /v1/schedule-checks` and `POST /v1/schedule-templates`. @param {DraftHall[]} halls
 * @returns {import("../schedule/schedule-preview.js").ProgrammeHall[]} */
export function programmeHalls(halls) {
  const bands = bandPrices({ halls });
  return halls.map((hall) => ({
    plan: hall.id,
    name: hallName(hall),
    venue: hall.venue?.trim() || undefined,
    ...hall.shown,
    time_zone: hall.zone,
    categories: [...new Set(seatsOf(hall).map(({ category }) => category))],
    prices: pricesOf(hall),
    bands: bands[hall.id],
  }));
}

/** The categories that a band must price: those with a seat that has no price of its own.
 * @param {DraftHall} hall @param {Band} band */
const bandCategories = (hall, band) => [
  ...new Set(
    seatsOf(hall).flatMap(({ id, category }) => ((band.isOneOff ? band : hall).seatAmounts?.has(id) ? [] : category)),
  ),
];

/** Validates a hall's prices: either every seat has one, in each band that its showings use, or none does.
 * @param {DraftHall} hall @param {DraftShowing[]} showings The hall's showings */
function priceError(hall, showings) {
  const [sheet, name, amounts] = [
    sheetOf(hall),
    placeOf(hall),
    [...new Set(seatsOf(hall).map(({ amount }) => amount))],
  ];
  const bands = [...new Set(showings.flatMap(({ band }) => band || []))];
  if (sheet.table?.faults.length === 0) return messages.fileNeedsAnswer(sheet.table.name);
  if (sheet.table) return messages.tableUnreadable(sheet.table.name);
  if (amounts.length === 0 || (!amounts.some(Boolean) && sheet.types.length + bands.length === 0)) return false;
  if (!sheet.currency) return messages.currencyMissing(name);
  if (!amounts.every((text) => parsePrice(text, sheet.currency))) return messages.priceMissing(name);
  const bandErrors = bands.map((bandName) => {
    const band = findBand(sheet, bandName);
    return band ? bandError(sheet, band, bandCategories(hall, band)) : priceMessages.bandPriceMissing(bandName);
  });
  return ticketTypesError(sheet.types, sheet.currency) || (bandErrors.find(Boolean) ?? false);
}

/** The halls that have seats and showings, but no prices. @param {Draft} draft */
export function unpricedHalls({ halls, showings }) {
  const used = new Set(showings.map(({ hall }) => hall));
  const seated = halls.filter(({ id, plan, faults }) => used.has(id) && plan && faults.length === 0);
  return seated.filter((hall) => !seatsOf(hall).some(({ amount }) => amount));
}

/** @param {Draft} draft */
export function priceErrors(draft) {
  const showingsByHall = groupBy(draft.showings, ({ hall }) => hall);
  const errors = draft.halls.map((hall) => priceError(hall, showingsByHall.get(hall.id) ?? []));
  if (errors.some(Boolean) || draft.policy.payment === "merchant") return errors;
  // With no shop to set prices, an unpriced hall's seats would be free of charge.
  return unpricedHalls(draft).map((hall) => messages.hallUnpriced(placeOf(hall)));
}
