// @ts-check
// Offers the standard prices that a draft has changed to the later openings, which would otherwise keep the old ones.

import { laterPricesOf } from "./draft-facts.js";
import { hallName } from "./draft-names.js";
import { detailsOf, pricesOrigin } from "./hall-prices.js";
import { allAmounts, isSameStandard } from "../prices/price-texts.js";
import { offerToOtherOpenings } from "../prices/standard-prices.js";
import { standardOn } from "../schedule/stated-halls.js";
import { groupBy } from "../widgets/group-by.js";
import { businessDay } from "../../shared/venue-calendar.js";

/** @import { Draft } from "./draft.js" */

/** A change counts from the hall's first showing, so that it does not concern the weeks before.
 * @param {Draft} draft @returns {import("../schedule/sale-summary.js").StandardChange[]} */
function changedStandards({ halls, showings }) {
  const byStart = [...showings].sort((a, b) => a.starts.local.localeCompare(b.starts.local));
  const byHall = groupBy(byStart, ({ hall }) => hall);

  return halls.flatMap((hall) => {
    const origin = pricesOrigin(hall);
    const first = byHall.get(hall.id)?.[0];
    if (!origin || !first) return [];

    const from = businessDay(first.starts.local);
    const before = standardOn(origin.hall, from);
    const { category_prices, seat_prices, ticket_types } =
      laterPricesOf(hall, { ...first, band: "" }) ?? detailsOf(hall);
    const after = { category_prices, seat_prices, ticket_types };

    // A hall's first prices replace none, and a hall whose shop sets the prices has none to offer.
    const isChanged = [before, after].every((it) => allAmounts(it).length > 0) && !isSameStandard(before, after);
    return isChanged ? { plan: hall.id, name: hallName(hall), venue: hall.venue?.trim(), from, before, after } : [];
  });
}

/** @param {import("../shell/shell.js").Shell} shell @param {string} opening The published draft @param {Draft} draft */
export const offerNewStandards = (shell, opening, draft) =>
  offerToOtherOpenings(shell, shell.list.client(opening), changedStandards(draft));
