// @ts-check
// The standard prices that a draft's hall inherits for a later day. From that day, they replace those of its sheet.

import { laterPricesOf } from "./draft-facts.js";
import { placeOf } from "./draft-names.js";
import { detailsOf, pricesOrigin } from "./hall-prices.js";
import { groupBy } from "../widgets/group-by.js";
import { hasSameAmounts } from "../prices/price-texts.js";
import { findBand, sheetOf } from "../prices/price-sheets.js";
import { messages } from "./messages/new-opening.messages.js";

/** @import { Draft, DraftHall, DraftShowing } from "./draft.js" */

/** A hall's showings by the later prices of their day. The key is undefined for the days before any.
 * @param {DraftHall} hall @param {DraftShowing[]} showings Of any hall */
export const showingsByStandard = (hall, showings) =>
  groupBy(
    showings.filter((showing) => showing.hall === hall.id && showing.starts.local),
    (showing) => laterPricesOf(hall, { ...showing, band: "" }),
  );

/** Whether later prices would replace some that staff have entered, without their having agreed to that.
 * @param {DraftHall} hall @param {DraftShowing[]} showings */
export function overridesEnteredPrices(hall, showings) {
  if (!hall.laterPrices?.length) return false;

  const own = detailsOf(hall);
  if (hasSameAmounts(pricesOrigin(hall)?.hall.standard.prices ?? {}, own)) return false;

  const standards = [...showingsByStandard(hall, showings).keys()];
  const isReplaced = standards.some((prices) => prices && !hasSameAmounts(prices, own));
  return isReplaced && !(hall.keepsLaterPrices && standards.includes(undefined));
}

/** @param {Draft} draft */
export const laterPriceErrors = ({ halls, showings }) =>
  halls.map((hall) => overridesEnteredPrices(hall, showings) && messages.laterPricesUndecided(placeOf(hall)));

/** A draft's band has one price list, which may be right on only one side of a rise. @param {Draft} draft */
export const bandsAcrossChanges = ({ halls, showings }) =>
  halls.flatMap((hall) => {
    if (!hall.laterPrices?.length) return [];

    const periods = [...showingsByStandard(hall, showings).values()].map((ofPeriod) =>
      ofPeriod.map(({ band }) => band && findBand(sheetOf(hall), band)),
    );
    return (sheetOf(hall).bands ?? [])
      .filter((band) => !band.isOneOff && periods.filter((bands) => bands.includes(band)).length > 1)
      .map(({ name }) => messages.bandAcrossChange(placeOf(hall), name));
  });
