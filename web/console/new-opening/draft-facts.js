// @ts-check
// What a draft states about its halls, beside their plans: seats out of service, later standard prices and places.

import { hallName } from "./draft-names.js";
import { blockedSeats, inScope, outOfServiceFacts, unpublishedBlocks } from "../schedule/stated-halls.js";
import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { findRenamedHall, resolveVenue } from "../showings/place-names.js";
import { mapInBatches } from "../widgets/batches.js";
import { groupBy } from "../widgets/group-by.js";
import { businessDay } from "../../shared/venue-calendar.js";

/**
 * @import { Draft, DraftHall, DraftShowing } from "./draft.js"
 * @import { Block, StatedHall } from "../schedule/stated-halls.js"
 * @import { Schemas, Shell } from "../shell/shell.js"
 */

/** What a draft's hall takes from an earlier opening's. @param {StatedHall} stated @param {Block[]} [blocks] Those to keep */
export const inheritedFacts = ({ standard, venue_name, hall_name }, blocks = []) => ({
  outOfService: blockedSeats(inScope(blocks, "lasting")),
  laterPrices: standard.later ?? [],
  shown: { venue_name, hall_name },
});

/** The reason for each seat that no showing will sell. @param {DraftHall} hall @returns {Record<string, string>} */
export const unsoldSeats = ({ plan, outOfService }) => ({ ...plan?.details?.blocked, ...outOfService });

/** @param {DraftHall} hall */
export const blocksOf = ({ plan, outOfService = {} }) => [
  ...unpublishedBlocks(plan, "lasting", outOfService),
  ...unpublishedBlocks(plan),
];

/** The later standard prices that a showing gets, if any. @param {DraftHall} hall @param {DraftShowing} showing */
export const laterPricesOf = ({ laterPrices = [] }, { starts, band }) =>
  band ? undefined : laterPrices.findLast(({ from }) => from <= businessDay(starts.local))?.prices;

/** Whether the hall's showings leave its blocked seats to another opening. @param {DraftHall} hall */
export const canShare = ({ plan }) => Object.keys(plan?.details?.blocked ?? {}).length > 0;

/** The `halls` of the request that publishes the draft. @param {Draft} draft */
export function hallFacts({ halls, showings, zone }) {
  const used = new Set(showings.map(({ hall }) => hall));
  const placeOf = (/** @type {DraftHall} */ { id, venue }) => ({ plan: id, venue: venue?.trim() || undefined });

  return {
    places: halls
      .filter(({ id }) => !used.has(id))
      .map((hall) => ({ ...placeOf(hall), region: hall.region?.trim() || undefined, time_zone: hall.zone ?? zone })),
    out_of_service: halls.flatMap((hall) =>
      outOfServiceFacts(placeOf(hall), unpublishedBlocks(hall.plan, "lasting", hall.outOfService ?? {})),
    ),
    standard_prices: halls.flatMap((hall) => (hall.laterPrices ?? []).map((later) => ({ ...placeOf(hall), ...later }))),
  };
}

/** Up to 0.9.0, a draft had its broken seats in the plan, and its origin had blocks of single showings.
 * @param {DraftHall} hall @returns {DraftHall} */
export function withFacts(hall) {
  const { plan, origin } = hall;
  if (hall.outOfService || !origin) return hall;

  const blocks = origin.hall.blocks.filter((block) => !("showing" in block));
  const lasting = blockedSeats(inScope(blocks, "lasting"));
  const blocked = Object.entries(plan?.details?.blocked ?? {});
  const reasons = (/** @type {boolean} */ isLasting) =>
    Object.fromEntries(blocked.filter(([seat, reason]) => (lasting[seat] === reason) === isLasting));

  return {
    ...hall,
    plan: plan && { ...plan, details: { ...plan.details, blocked: reasons(false) } },
    origin: { ...origin, hall: { ...origin.hall, blocks } },
    outOfService: reasons(true),
  };
}

/** Sets a hall's venue from the name that staff know it by. @param {Shell} shell @param {DraftHall} hall
 * @param {string} [name] */
export function setVenue(shell, hall, name) {
  const { venue, venue_name } = resolveVenue(shell, name);
  Object.assign(hall, { venue, shown: { ...hall.shown, venue_name } });
}

/** Gives their ids to the venues and halls that staff or a file called by a new name.
 * @param {Shell} shell @param {Draft} draft */
export async function resolveNames(shell, { halls }) {
  const typed = halls.filter(({ origin }) => !origin);
  for (const hall of typed) if (!hall.shown?.venue_name) setVenue(shell, hall, hall.venue);

  await mapInBatches([...groupBy(typed, ({ venue }) => venue?.trim())], async ([venue, atVenue]) => {
    /** @type {Schemas["TimetableDocument"] | null} */
    const timetable = await shell.desk.read(`/v1/showings${queryString({ venue })}`).catch(ignoreApiError);
    const showings = timetable?.openings.flatMap((opening) => opening.showings) ?? [];

    for (const hall of atVenue) {
      const renamed = hall.plan && findRenamedHall(showings, venue, hallName(hall));
      if (!renamed) continue;

      for (const named of [hall, hall.layout, hall.plan?.seating]) if (named) named.name = renamed.hall;
      hall.shown = { ...hall.shown, hall_name: renamed.hall_name ?? undefined };
    }
  });
}
