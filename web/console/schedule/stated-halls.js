// @ts-check
// Reads an opening's halls with their standard prices and blocked seats.

import { hallOf } from "../hall/hall-drawing.js";
import { isSameVenue, sameSeat } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { showingPlace } from "../../shared/showing-name.js";

/**
 * @typedef {import("../prices/fares.js").Prices} Prices
 * @typedef {{plan: string, venue?: string | null}} Place
 * @typedef {{from: string, prices: Prices}} LaterPrices Standard prices that apply from a day that is still to come
 *
 * @typedef {object} Block
 * @property {"lasting" | "layout" | "released"} scope Out of service, blocked in the plan, or no longer so
 * @property {string} reason
 * @property {boolean} [is_inferred] Set if an earlier release wrote the log, and nobody has stated the block since
 * @property {{seat: string, label: string}[]} seats
 *
 * @typedef {object} StatedHall An entry of `GET .../halls`
 * @property {string} plan
 * @property {string} name
 * @property {string} [venue]
 * @property {string} [venue_name]
 * @property {string} [hall_name]
 * @property {string} [region]
 * @property {string} [time_zone]
 * @property {boolean} [is_spare] Set if nothing says where the plan is used
 * @property {{prices: Prices, source: "plan" | "change" | "repricing", former: Prices[], later?: LaterPrices[]}} standard
 * @property {Block[]} blocks
 * @property {Record<string, string>} [import_marks] By showing. Only the server reads them
 */

/** @param {import("../shell/opening-client.js").OpeningClient} opening @returns {Promise<StatedHall[]>} */
export const statedHalls = async (opening) => (await opening.fresh("/halls")).halls;

/** Returns a function that finds a showing's hall. As on the server, another venue with the plan is the fallback.
 * @template {Place} Hall @param {Hall[]} halls @returns {(place: Place) => Hall | undefined} */
export function hallFinder(halls) {
  const byPlan = groupBy(halls, ({ plan }) => plan);
  return ({ plan, venue }) => byPlan.get(plan)?.find((hall) => isSameVenue(hall.venue, venue)) ?? byPlan.get(plan)?.[0];
}

/** A hall's standard prices on a business day that is not past. @param {StatedHall} hall @param {string} day */
export const standardOn = ({ standard }, day) =>
  standard.later?.findLast(({ from }) => from <= day)?.prices ?? standard.prices;

/** @param {Place & {name: string, venue_name?: string, hall_name?: string}} hall */
export const placeName = (hall) => showingPlace({ ...hall, hall: hall.name }) || hall.plan;

/** Whether the block still keeps its seats off sale. @param {Block} block */
export const isKept = ({ scope }) => scope !== "released";

/** @param {Block[]} blocks @param {Block["scope"]} scope */
export const inScope = (blocks, scope) => blocks.filter((block) => block.scope === scope);

/** An entry of `out_of_service` or `in_service`, unless there are no seats.
 * @param {Place} hall @param {string[]} seats @param {{reason?: string, unblock_plan?: boolean}} [details] */
export const seatFact = ({ plan, venue }, seats, details) =>
  seats.length > 0 ? [{ plan, venue: venue ?? undefined, seats, ...details }] : [];

/** The entries of `out_of_service` for a hall's lasting blocks. @param {Place} hall @param {Block[]} blocks */
export const outOfServiceFacts = (hall, blocks) =>
  inScope(blocks, "lasting").flatMap(({ seats, reason }) =>
    seatFact(
      hall,
      seats.map(({ seat }) => seat),
      { reason },
    ),
  );

/** @param {Block} block */
export const blockText = ({ seats, reason }) => `${shortList(seats.map(({ label }) => label))} (${reason})`;

/** The blocks in a plan that is not published yet.
 * @param {{seating: any, details?: any} | null} [plan] @param {Block["scope"]} [scope]
 * @param {Record<string, string>} [reasons] By seat @returns {Block[]} */
export function unpublishedBlocks(plan, scope = "layout", reasons = plan?.details?.blocked ?? {}) {
  const blocked = Object.entries(reasons);
  if (!plan || blocked.length === 0) return [];

  const { byId } = hallOf(plan);
  return [...groupBy(blocked, ([, reason]) => reason)].map(([reason, seats]) => ({
    scope,
    reason,
    seats: seats.map(([seat]) => ({ seat, label: byId.get(seat)?.label ?? seat })),
  }));
}

/** A plan's `blocked`. @param {Block[]} blocks */
export const blockedSeats = (blocks) =>
  Object.fromEntries(blocks.flatMap(({ seats, reason }) => seats.map(({ seat }) => [seat, reason])));

/** @param {Block[]} blocks @param {(seat: string, block: Block) => boolean} isWanted */
export const filterSeats = (blocks, isWanted) =>
  blocks
    .map((block) => ({ ...block, seats: block.seats.filter(({ seat }) => isWanted(seat, block)) }))
    .filter(({ seats }) => seats.length > 0);

/** Finds blocked seats in another layout of their hall. `matched` has that layout's ids, and `unmatched` the seats that
 * it lacks, because they were removed or renamed.
 * @param {{seating: any}} plan @param {Block[]} blocks @returns {{matched: Block[], unmatched: Block[]}} */
export function blocksIn(plan, blocks) {
  if (blocks.length === 0) return { matched: [], unmatched: [] };

  const { seats, byId } = hallOf(plan);
  // The server's labels always begin with the zone, and the console's only where that tells seats apart.
  const labelled = seats.flatMap(({ id, label, row }) => [
    { id, label },
    { id, label: `${row.zone} ${label}` },
  ]);
  const byLabel = groupBy(labelled, ({ label }) => label.toLowerCase());

  /** @type {Set<string>} */
  const missing = new Set();
  const matched = blocks.map((block) => ({
    ...block,
    seats: block.seats.flatMap(({ seat, label }) => {
      const found = sameSeat(byLabel.get(label.toLowerCase()) ?? [], { id: seat, label }) ?? byId.get(seat);
      if (!found) missing.add(seat);
      return found ? { seat: found.id, label } : [];
    }),
  }));
  return { matched, unmatched: filterSeats(blocks, (seat) => missing.has(seat)) };
}
