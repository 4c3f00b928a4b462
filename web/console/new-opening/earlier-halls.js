// @ts-check
// Reads an earlier opening's halls for a draft: with their standard prices, blocked seats, venue and time zone.

import { checkProgramme } from "../schedule/programme-checks.js";
import { PublishedHalls } from "../schedule/published-halls.js";
import { blockedSeats, hallFinder, inScope, statedHalls } from "../schedule/stated-halls.js";

/**
 * @typedef {object} EarlierHall
 * @property {import("../schedule/stated-halls.js").StatedHall} stated
 * @property {import("../plans/plan-files.js").Plan} plan With the standard prices and the blocks that the plan still has
 * @property {boolean} isCurrent False if the hall mostly uses another plan now
 * @property {boolean} isShared See `hasSharedBlocks`
 * @property {import("../schedule/schedule-warnings.js").PriceDoubt} [priceDoubt]
 * @property {[string, import("../prices/fares.js").Prices][]} bands Those that this browser knows, unless outdated
 */

/** Whether a plan has blocks and only sharing showings use it. The blocks may then be another showing's seats.
 * @param {import("../shell/shell.js").Showing[]} showings @param {EarlierHall["stated"]} stated */
export function hasSharedBlocks(showings, stated) {
  const uses = showings.filter(({ plan, cancelled }) => plan === stated.plan && !cancelled);
  return inScope(stated.blocks, "layout").length > 0 && uses.length > 0 && uses.every((it) => it.shares_hall);
}

/** Returns one hall for each plan and venue.
 * @param {import("../shell/shell.js").Shell} shell @param {import("../shell/opening-client.js").OpeningClient} opening
 * @returns {Promise<EarlierHall[]>} */
export async function earlierHalls(shell, opening) {
  await opening.refresh();
  const { showings } = opening;
  const listed = await statedHalls(opening);
  const published = new PublishedHalls(shell, opening);
  const check = await checkProgramme(shell, {
    programme: { halls: await published.describe(showings, listed), showings },
  });
  /** @type {(place: import("../schedule/stated-halls.js").Place) => any} */
  const checkOf = hallFinder(check.halls);

  const halls = [];
  for (const stated of listed) {
    const { seating, details } = await opening.read(`/plans/${stated.plan}`);
    const { is_current: isCurrent, doubt: priceDoubt, outdated_bands: outdated } = checkOf(stated);
    const blocked = blockedSeats(inScope(stated.blocks, "layout"));
    halls.push({
      stated,
      // The times at which seats went on sale belong to the earlier sale.
      plan: { seating, details: { ...details, ...stated.standard.prices, blocked, opens_at: {} } },
      isCurrent,
      isShared: hasSharedBlocks(showings, stated),
      priceDoubt,
      bands: Object.entries(published.bandsOf(stated)).filter(([name]) => !outdated.includes(name)),
    });
  }
  return halls;
}
