// @ts-check
// Applies a price table to a draft's halls, after asking what it is for if it contradicts their standard prices.

import { editablePrices, seatsOf } from "./draft.js";
import { placeOf } from "./draft-names.js";
import { detailsOf, pricesOrigin } from "./hall-prices.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { bandNamed, copySheet, findBand, respellBands, setBand, sheetOf } from "../prices/price-sheets.js";
import { allAmounts, hasSameAmounts } from "../prices/price-texts.js";
import { purposeQuestion } from "../prices/table-purpose.js";
import { messages } from "./messages/programme.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @import { Draft, DraftHall } from "./draft.js"
 * @import { Prices } from "../prices/fares.js"
 * @import { Purpose, TableDifference } from "../prices/table-purpose.js"
 */
/** @typedef {{standard: Prices, inherited: Prices, bands: Record<string, Prices>}} PriceTable */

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

/** The halls whose standard prices came from an earlier opening and differ from the table's. Prices that staff first
 * entered in this draft are nobody's standard yet, so a table simply corrects them.
 * @param {DraftHall[]} halls @param {PriceTable} table @returns {TableDifference[]} */
function tableDifferences(halls, { standard, inherited }) {
  return halls.flatMap((hall) => {
    if (allAmounts(pricesOrigin(hall)?.hall.standard.prices ?? {}).length === 0) return [];

    const trial = { ...hall, shared: copySheet(sheetOf(hall)), seatAmounts: new Map(hall.seatAmounts) };
    setStandard([trial], standard);

    const before = detailsOf(hall);
    const after = detailsOf(trial);
    return hasSameAmounts(before, after) ? [] : { place: placeOf(hall), before, after, inherited };
  });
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

/** @param {Draft} draft @param {DraftHall[]} halls Halls with one price sheet
 * @param {PriceTable} table @param {string} file The table's file name */
export async function applyPriceTable(draft, halls, table, file) {
  const sheet = sheetOf(halls[0]);
  const ids = new Set(halls.map(({ id }) => id));
  const showings = draft.showings.filter(({ hall }) => ids.has(hall));
  const oneOffBand = oneOffBandName(halls[0], table, file);
  const withoutBand = showings.filter(({ band }) => !band || band === oneOffBand);

  const differences = tableDifferences(halls, table);
  const oneOffHint = messages.oneOffHint(units.showings(withoutBand.length), oneOffBand);
  const purpose = differences.length > 0 ? await askPurpose(differences, oneOffHint) : "new_standard";
  if (!purpose) return;

  const isOneOff = purpose === "one_off_prices";
  if (purpose === "new_standard") setStandard(halls, table.standard);
  // A draft's showing has no prices of its own, so one-off prices become a band.
  if (isOneOff) for (const showing of withoutBand) showing.band = oneOffBand;

  const bands = isOneOff ? { ...table.bands, [oneOffBand]: table.standard } : table.bands;
  for (const [name, prices] of Object.entries(bands)) {
    setBand(sheet, name, prices, purpose === "new_standard" ? table.standard : {});
    bandNamed(sheet, name).isOneOff = isOneOff;
  }
  respellBands(sheet, Object.keys(table.bands), showings);
}
