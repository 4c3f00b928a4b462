// @ts-check
// Finds a draft's halls in the venues' own openings, as `usher schedule import --halls-from` does. A national onsale
// needs their layouts and broken seats, but has prices and rules of its own.

import { hallName } from "./draft-names.js";
import { earlierHalls, hasSharedBlocks } from "./earlier-halls.js";
import { hallKey, isSameVenue } from "../hall/same-hall.js";
import { blockedSeats, inScope, statedHalls } from "../schedule/stated-halls.js";
import { queryString } from "../shell/opening-client.js";
import { mapInBatches } from "../widgets/batches.js";
import { groupBy } from "../widgets/group-by.js";

/**
 * @import { DraftHall } from "./draft.js"
 * @import { StatedHall } from "../schedule/stated-halls.js"
 * @import { Shell, Status } from "../shell/shell.js"
 */
/** @typedef {{opening: string, stated: StatedHall}} Candidate */

const PAGE_SIZE = 100;

/** Returns a test for opening ids. @param {string} patterns Separated by commas or spaces; `*` matches any text */
function idMatcher(patterns) {
  const escaped = patterns.toLowerCase().replace(/[^a-z0-9*,\s-]/g, "\\$&");
  const alternatives = escaped.split(/[\s,]+/).map((pattern) => pattern.replace(/\*+/g, ".*"));
  const expression = new RegExp(`^(?:${alternatives.join("|")})$`);
  return (/** @type {string} */ opening) => expression.test(opening);
}

/** The ids of the current openings that the key may manage, without rehearsals. @param {Shell} shell */
async function currentOpenings({ desk, list, rights }) {
  const ids = [];
  /** @type {string | null} */
  let cursor = null;
  do {
    const filters = { current: true, prefix: rights.prefixes.join(), after: list.after };
    /** @type {{openings: Status[], next: string | null}} */
    const page = await desk.read(`/v1/openings${queryString({ ...filters, compact: true, limit: PAGE_SIZE, cursor })}`);
    ids.push(...page.openings.map(({ opening }) => opening));
    cursor = page.next;
  } while (cursor);
  return ids.filter((opening) => rights.may("manage", opening));
}

/** A hall has several plans in an opening after its layout was replaced. @param {Shell} shell
 * @param {Candidate[]} candidates One hall's plans in one opening */
async function currentPlan(shell, candidates) {
  if (candidates.length === 1) return candidates[0].stated;

  const halls = await earlierHalls(shell, shell.list.client(candidates[0].opening));
  const current = new Set(halls.flatMap(({ isCurrent, stated }) => (isCurrent ? stated.plan : [])));
  return (candidates.find(({ stated }) => current.has(stated.plan)) ?? candidates[0]).stated;
}

/** Reads a hall's plan, with the blocks that it still has, and without prices.
 * @param {Shell} shell @param {Candidate[]} candidates One hall's plans in one opening */
async function readHall(shell, candidates) {
  const [{ opening }] = candidates;
  const stated = await currentPlan(shell, candidates);
  const client = shell.list.client(opening);
  const { seating, details } = await client.read(`/plans/${stated.plan}`);

  const blocked = blockedSeats(inScope(stated.blocks, "layout"));
  if (Object.keys(blocked).length > 0) await client.refresh();
  const isShared = hasSharedBlocks(client.showings, stated);

  const withoutSale = { category_prices: {}, seat_prices: {}, ticket_types: [], opens_at: {} };
  return { opening, stated, isShared, plan: { seating, details: { ...details, ...withoutSale, blocked } } };
}

/** Looks for each hall in the openings whose ids match. A hall that two of them have is not guessed.
 * @param {Shell} shell @param {DraftHall[]} halls @param {string} patterns */
export async function findVenueHalls(shell, halls, patterns) {
  const openings = (await currentOpenings(shell)).filter(idMatcher(patterns));
  const listed = await mapInBatches(openings, async (opening) =>
    (await statedHalls(shell.list.client(opening))).flatMap((stated) => (stated.is_spare ? [] : { opening, stated })),
  );
  const byName = groupBy(listed.flat(), ({ stated }) => hallKey(stated.hall_name ?? stated.name));
  const byId = groupBy(listed.flat(), ({ stated }) => hallKey(stated.name));

  const matches = halls.map((hall) => {
    const named = [byName, byId].map((index) => index.get(hallKey(hallName(hall))) ?? []);
    const isAtVenue = (/** @type {Candidate} */ { stated }) =>
      [stated.venue, stated.venue_name ?? stated.venue].some((name) => isSameVenue(name, hall.venue));
    const candidates = named.find((list) => list.some(isAtVenue))?.filter(isAtVenue) ?? [];
    return { hall, candidates, openings: [...new Set(candidates.map(({ opening }) => opening))] };
  });
  const unique = matches.filter((match) => match.openings.length === 1);

  return {
    hasOpenings: openings.length > 0,
    found: await mapInBatches(unique, async ({ hall, candidates }) => ({
      hall,
      ...(await readHall(shell, candidates)),
    })),
    missing: matches.flatMap((match) => (match.openings.length === 0 ? match.hall : [])),
    ambiguous: matches.filter((match) => match.openings.length > 1),
  };
}
