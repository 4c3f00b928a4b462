// @ts-check
// Applies a price table to a draft's halls, after asking what it is for if it contradicts their standard prices.

import { editablePrices, seatsOf } from "./draft.js";
import { laterPricesOf } from "./draft-facts.js";
import { hallName, placeOf } from "./draft-names.js";
import { detailsOf, pricesOrigin } from "./hall-prices.js";
import { confirmDialog, infoDialog } from "../widgets/dialogs.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { bandKey } from "../prices/band-names.js";
import { bandNamed, copySheet, findBand, respellBands, setBand, sheetOf } from "../prices/price-sheets.js";
import { emptySheet, readPriceTable } from "../prices/price-table.js";
import { allAmounts, isSameStandard } from "../prices/price-texts.js";
import { purposeQuestion } from "../prices/table-purpose.js";
import { acceptsUnusedRows, readForHalls } from "../prices/table-readings.js";
import { ticketTypesOf } from "../prices/ticket-types.js";
import { messages } from "./messages/programme.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @import { Draft, DraftHall } from "./draft.js"
 * @import { PendingTable, PriceTable } from "../prices/price-table.js"
 * @import { Prices } from "../prices/fares.js"
 * @import { Purpose, TableDifference } from "../prices/table-purpose.js"
 */
/** @typedef {{halls: DraftHall[], table: PriceTable}} Reading Halls with one price sheet that take the same rows */

/** @param {DraftHall[]} halls Halls with one price sheet @param {Prices} standard */
function setStandard(halls, standard) {
  const sheet = sheetOf(halls[0]);
  const { currency, amounts, seatAmounts, types } = editablePrices(standard, sheet.currency);
  Object.assign(sheet, { currency, amounts: new Map([...sheet.amounts, ...amounts]) });
  // Update existing types in place, because bands refer to them.
  if (types.length > 0)
    sheet.types = types.map((type) => Object.assign(sheet.types.find(({ name }) => name === type.name) ?? type, type));

  for (const hall of halls) {
    hall.priceDoubt = undefined;
    for (const { id } of seatsOf(hall)) {
      const amount = seatAmounts.get(id);
      if (amount) hall.seatAmounts.set(id, amount);
    }
  }
}

/** A hall's standard prices, if they were the table's. @param {DraftHall} hall @param {PriceTable} table */
function pricedByTable(hall, { standard }) {
  const trial = { ...hall, shared: copySheet(sheetOf(hall)), seatAmounts: new Map(hall.seatAmounts) };
  setStandard([trial], standard);
  return detailsOf(trial);
}

/** Whether the table has the standard prices that a hall gets on a later day.
 * @param {DraftHall} hall @param {PriceTable} table */
const hasLaterStandard = (hall, table) =>
  (hall.laterPrices ?? []).some(({ prices }) => isSameStandard(prices, pricedByTable(hall, table)));

/** The halls whose standard prices came from an earlier opening and differ from the table's. Prices that staff first
 * entered in this draft are nobody's standard yet, so a table simply corrects them.
 * @param {Reading} reading @returns {TableDifference[]} */
function tableDifferences({ halls, table }) {
  return halls.flatMap((hall) => {
    if (allAmounts(pricesOrigin(hall)?.hall.standard.prices ?? {}).length === 0) return [];

    const [before, after] = [detailsOf(hall), pricedByTable(hall, table)];
    const isKnown = isSameStandard(before, after) || hasLaterStandard(hall, table);
    return isKnown ? [] : { place: placeOf(hall), before, after, inherited: table.inherited };
  });
}

/** A band applies only beside the standard prices that it was written with, on each day on which a showing has it.
 * @param {Draft} draft @param {DraftHall} hall @param {PriceTable} table */
function fitsBands({ showings }, hall, table) {
  const [current, written] = [detailsOf(hall), pricedByTable(hall, table)];
  const bands = new Set(Object.keys(table.bands).map(bandKey));
  const banded = showings.filter((it) => it.hall === hall.id && it.band && bands.has(bandKey(it.band)));
  if (banded.length === 0) return isSameStandard(current, written) || hasLaterStandard(hall, table);

  const standards = new Set(banded.map((showing) => laterPricesOf(hall, { ...showing, band: "" }) ?? current));
  return [...standards].every((standard) => isSameStandard(standard, written));
}

/** @param {TableDifference[]} differences @param {string} oneOffHint
 * @returns {Promise<Purpose | undefined>} Undefined if staff cancel */
async function askPurpose(differences, oneOffHint) {
  /** @type {Purpose | undefined} */
  let chosen;
  const question = purposeQuestion(differences, {
    choose(purpose) {
      chosen = purpose;
    },
    hints: { new_standard: messages.newStandardHint, one_off_prices: oneOffHint, bands_only: messages.bandsOnlyHint },
  });

  const options = { title: messages.priceTableTitle, no: messages.cancel, yes: messages.usePriceTable };
  return (await confirmDialog({ ...options, fields: [question] })) ? chosen : undefined;
}

/** A name for one-off prices that no regular band has.
 * @param {DraftHall} hall @param {PriceTable} table @param {string} file */
function oneOffBandName(hall, { bands }, file) {
  const name = file.replace(/\.\w+$/, "");
  const existing = findBand(sheetOf(hall), name);
  return Object.hasOwn(bands, name) || (existing && !existing.isOneOff) ? file : name;
}

/** Gives `halls` a price sheet that no other hall uses. @param {Draft} draft @param {DraftHall[]} halls */
function separateSheet(draft, halls) {
  const sheet = sheetOf(halls[0]);
  if (draft.halls.filter((hall) => sheetOf(hall) === sheet).length === halls.length) return sheet;

  const own = copySheet(sheet);
  for (const hall of halls) hall.shared = own;
  return own;
}

/** @param {Draft} draft @param {DraftHall[]} halls */
function showingsIn({ showings }, halls) {
  const ids = new Set(halls.map(({ id }) => id));
  return showings.filter(({ hall }) => ids.has(hall));
}

/** A draft's showing has no prices of its own, so one-off prices become a band.
 * @param {Draft} draft @param {Reading} reading @param {string} oneOffBand */
function applyEventTable(draft, { halls, table }, oneOffBand) {
  const sheet = separateSheet(draft, halls);
  const showings = showingsIn(draft, halls);
  for (const showing of showings) showing.band ||= oneOffBand;

  // An empty list would leave the hall's reduced prices in force.
  const onlyDefault = ticketTypesOf(sheet.types.slice(0, 1), sheet.currency);
  for (const [name, prices] of Object.entries({ ...table.bands, [oneOffBand]: table.standard })) {
    setBand(
      sheet,
      name,
      { ...prices, ticket_types: prices.ticket_types?.length ? prices.ticket_types : onlyDefault },
      {},
    );
    bandNamed(sheet, name).isOneOff = true;
  }
  respellBands(sheet, Object.keys(table.bands), showings);
}

/** Returns the halls that could not take the table's bands.
 * @param {Draft} draft @param {Reading} reading @param {boolean} setsStandard */
function applyRegularTable(draft, { halls, table }, setsStandard) {
  const repriced = halls.filter((hall) => setsStandard && !hasLaterStandard(hall, table));
  if (repriced.length > 0) {
    separateSheet(draft, repriced);
    setStandard(repriced, table.standard);
  }
  if (Object.keys(table.bands).length === 0) return [];

  const fitting = halls.filter((hall) => fitsBands(draft, hall, table));
  for (const ofSheet of groupBy(fitting, sheetOf).values()) {
    const sheet = separateSheet(draft, ofSheet);
    for (const [name, prices] of Object.entries(table.bands)) {
      setBand(sheet, name, prices, table.standard);
      bandNamed(sheet, name).isOneOff = false;
    }
    respellBands(sheet, Object.keys(table.bands), showingsIn(draft, ofSheet));
  }
  return halls.filter((hall) => !fitting.includes(hall));
}

/** @param {DraftHall} hall */
const namedHall = (hall) => ({ plan: hall.id, name: hallName(hall), venue: hall.venue, ...hall.shown });

/** Reads the table for `chosen`, and for the draft's other halls that its Venue and Hall columns name.
 * @param {import("./draft.js").StepContext} context @param {DraftHall[]} chosen Halls with one price sheet
 * @param {import("./draft.js").Upload} upload @param {boolean} isOneOff */
async function readTable({ draft, shell }, chosen, upload, isOneOff) {
  const seated = draft.halls.filter(({ plan, faults }) => plan && faults.length === 0);
  const categories = [...new Set(seated.flatMap((hall) => seatsOf(hall)).map(({ category }) => category))];
  const read = (/** @type {DraftHall[]} */ halls) =>
    readForHalls([...groupBy(halls, sheetOf).values()], namedHall, (hall, names) => {
      const currency = sheetOf(hall).currency || sheetOf(chosen[0]).currency;
      const base = isOneOff ? emptySheet(currency) : { ...sheetOf(hall), currency };
      return readPriceTable(shell.desk, upload, base, hall.plan?.seating, categories, draft.zone, names);
    });

  const own = await read(chosen);
  if (own.pending || !own.readings[0].table.groups) return own;

  const others = await read(seated.filter((hall) => !chosen.includes(hall)));
  const hasOtherError = others.pending?.faults.some(({ cause }) => cause !== "no-rows-for-hall");
  const named = others.readings.filter(({ table: { group } }) => group?.hall ?? group?.venue);
  return { pending: hasOtherError ? others.pending : undefined, readings: [...own.readings, ...named] };
}

/** Applies nothing if the table has an error, or if staff cancel.
 * @param {import("./draft.js").StepContext} context @param {DraftHall[]} halls Halls with one price sheet
 * @param {import("./draft.js").Upload} upload
 * @returns {Promise<{pending?: PendingTable, ignored?: PriceTable["ignored"]}>} */
export async function applyPriceTable(context, halls, upload) {
  const { draft } = context;
  const { pending, readings } = await readTable(context, halls, upload, false);
  if (pending) return { pending };

  const isNew = (/** @type {DraftHall} */ hall) => !pricesOrigin(hall);
  if (!(await acceptsUnusedRows(readings, namedHall, isNew))) return {};

  const [{ table }] = readings;
  const oneOffBand = oneOffBandName(halls[0], table, upload.name);
  const showings = showingsIn(
    draft,
    readings.flatMap((reading) => reading.halls),
  );
  const { length: count } = showings.filter(({ band }) => !band || band === oneOffBand);
  const differences = readings.flatMap(tableDifferences);
  const oneOffHint = messages.oneOffHint(units.showings(count), oneOffBand);
  const purpose = differences.length > 0 ? await askPurpose(differences, oneOffHint) : "new_standard";
  if (!purpose) return {};

  if (purpose === "one_off_prices") {
    const event = await readTable(context, halls, upload, true);
    if (event.pending) return { pending: event.pending };
    for (const reading of event.readings) applyEventTable(draft, reading, oneOffBand);
  } else {
    const setsStandard = purpose === "new_standard";
    const unfit = readings.flatMap((reading) => applyRegularTable(draft, reading, setsStandard));
    if (unfit.length > 0)
      await infoDialog(messages.bandsNotUsedTitle, [messages.bandsNotUsed(shortList(unfit.map(placeOf)))]);
  }
  return { ignored: table.ignored };
}
