// @ts-check
// Reads a price table for several halls. With Venue and Hall columns, the server decides which rows each hall takes.

import { isSameVenue } from "../hall/same-hall.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @import { HallNames, PendingTable, PriceGroup, PriceTable } from "./price-table.js"
 * @typedef {{plan: string, name: string, venue?: string, venue_name?: string, hall_name?: string}} NamedHall
 */

/** @param {NamedHall} hall @returns {HallNames} */
const namesOf = ({ plan, name, venue, venue_name, hall_name }) => ({
  for_venue: [venue, venue_name].flatMap((it) => it?.trim() || []),
  for_hall: [name, hall_name, plan].flatMap((it) => it?.trim() || []),
});

/**
 * Returns the halls that take the same prices from the table. A hall that the table has no rows for is left out.
 * @template Hall
 * @param {Hall[][]} alike The halls, grouped by the prices that they have now
 * @param {(hall: Hall) => NamedHall} describe
 * @param {(hall: Hall, names: HallNames) => Promise<PriceTable>} read
 * @returns {Promise<{pending?: PendingTable, readings: {halls: Hall[], table: PriceTable}[]}>}
 */
export async function readForHalls(alike, describe, read) {
  const readings = [];
  /** @type {PendingTable | undefined} */
  let withoutRows;

  for (const halls of alike) {
    const found = [];
    for (const hall of halls) {
      /** @type {PriceTable | undefined} */
      const forAll = found[0]?.table.groups ? undefined : found[0]?.table;
      /** @type {PriceTable} */
      const table = forAll ?? (await read(hall, namesOf(describe(hall))));

      if (table.pending?.faults.some(({ cause }) => cause === "no-rows-for-hall")) withoutRows = table.pending;
      else if (table.pending) return { pending: table.pending, readings: [] };
      else found.push({ hall, table });
    }

    for (const ofGroup of groupBy(found, ({ table }) => JSON.stringify(table.group)).values())
      readings.push({ halls: ofGroup.map(({ hall }) => hall), table: ofGroup[0].table });
  }
  return { pending: readings.length === 0 ? withoutRows : undefined, readings };
}

/** A hall without prices has none to compare with the table's. So if rows name a hall that does not exist, and such a
 * hall gets other rows, only staff can tell whether the name is mistyped.
 * @template Hall @param {{halls: Hall[], table: PriceTable}[]} readings @param {(hall: Hall) => NamedHall} describe
 * @param {(hall: Hall) => boolean} isNew */
export async function acceptsUnusedRows(readings, describe, isNew) {
  const taken = new Set(readings.map(({ table }) => JSON.stringify(table.group)));
  const unnamed = readings.flatMap(({ halls, table }) => (table.group?.hall ? [] : halls.filter(isNew).map(describe)));
  const isAtVenue = (/** @type {PriceGroup} */ { venue }) =>
    unnamed.some((hall) => !venue || [hall.venue, hall.venue_name].some((name) => isSameVenue(name, venue)));
  const unused = (readings[0]?.table.groups ?? []).filter(
    (group) => group.hall && !taken.has(JSON.stringify(group)) && isAtVenue(group),
  );
  if (unused.length === 0) return true;

  const places = unnamed.map((hall) => showingPlace({ ...hall, hall: hall.name }));
  return confirmDialog({
    title: messages.unusedRowsTitle,
    lines: [messages.unusedRows(shortList(unused.map((group) => showingPlace(group))), shortList(places))],
    no: messages.correctTable,
    yes: messages.useOtherRows,
  });
}
