// @ts-check
// Reads an earlier opening's halls as they are now: with their current prices, and the seats that are blocked.

import { groupBy } from "../widgets/group-by.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { Fares } from "../../seats/fares.js";

/**
 * @typedef {import("../shell/opening-client.js").OpeningClient} OpeningClient
 *
 * @typedef {object} EarlierHall
 * @property {string} id The name of its plan
 * @property {import("../plans/plan-files.js").Plan} plan With the current prices
 * @property {boolean} isCurrent False if the hall mostly uses another plan now
 * @property {boolean} hasUncertainPrices
 * @property {[string, import("../prices/fares.js").Prices][]} bands Those that this browser knows, unless outdated
 * @property {import("../shell/shell.js").Showing[]} showings The latest first, without cancelled ones
 *
 * @typedef {{seat: string, label: string, reason: string, isStillBlocked: boolean}} BlockedSeat
 */

/** Blocked seats are looked for in this many of a hall's last showings, because a broken seat may be booked in some. */
const INSPECTED_SHOWINGS = 10;

/** Returns one hall for each plan and venue.
 * @param {import("../shell/shell.js").Shell} shell @param {OpeningClient} opening @returns {Promise<EarlierHall[]>} */
export async function earlierHalls(shell, opening) {
  await opening.refresh();
  const published = new PublishedHalls(shell, opening);
  await published.describe(opening.showings);
  const bands = published.bands();
  const placeKey = (/** @type {{plan: string, venue?: string | null}} */ { plan, venue }) => `${plan} ${venue ?? ""}`;
  const showings = groupBy(opening.showings.filter(({ cancelled }) => !cancelled).reverse(), placeKey);
  const halls = [];
  for (const hall of await published.currentPrices()) {
    const { seating, details } = await opening.read(`/plans/${hall.plan}`);
    halls.push({
      id: hall.plan,
      // The times at which seats went on sale belong to the earlier sale.
      plan: { seating, details: { ...details, ...new Fares(details, hall.prices).merged, opens_at: {} } },
      isCurrent: hall.is_current,
      hasUncertainPrices: !hall.is_certain,
      bands: Object.entries(bands[hall.plan]).filter(([name]) => !hall.outdated_bands.includes(name)),
      showings: showings.get(placeKey(hall)) ?? [],
    });
  }
  return halls;
}

/** Returns why staff blocked a seat, or null if it only waits to go on sale, as a returned seat does.
 * @param {OpeningClient} opening @param {string} showing @param {string} seat @returns {Promise<string | null>} */
async function staffReason(opening, showing, seat) {
  const { reason, history } = await opening.fresh(`/showings/${showing}/seats/${encodeURIComponent(seat)}`);
  return history.at(-1)?.by ? reason : null;
}

/** Returns the seats that the plan or staff have blocked in the hall's last showings. One is still blocked unless it is
 * free in a later showing.
 * @param {OpeningClient} opening @param {EarlierHall} hall @returns {Promise<BlockedSeat[]>} */
export async function blockedSeats(opening, { id, plan, showings }) {
  const { byId } = await opening.hall(id);
  /** @type {Map<string, string>} */
  const planned = new Map(Object.entries(plan.details.blocked));
  const inspected = showings.slice(0, INSPECTED_SHOWINGS);
  const maps = await Promise.all(inspected.map(({ showing }) => opening.fresh(`/showings/${showing}/seats`)));
  const free = new Set();
  const seen = new Set();
  const blocked = [];
  for (const { showing, seats } of maps) {
    for (const { seat, state } of seats) {
      if (state === "free") free.add(seat);
      if (state !== "blocked" || seen.has(seat)) continue;
      seen.add(seat);
      const reason = planned.get(seat) ?? (await staffReason(opening, showing, seat));
      if (reason !== null)
        blocked.push({ seat, label: byId.get(seat)?.label ?? seat, reason, isStillBlocked: !free.has(seat) });
    }
  }
  return blocked;
}
