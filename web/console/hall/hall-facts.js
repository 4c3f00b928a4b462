// @ts-check
// States a fact about a hall or a venue in every current opening that has it. Each opening takes one request, which can
// be repeated.

import { isSameHall, isSameVenue } from "./same-hall.js";
import { statedHalls } from "../schedule/stated-halls.js";
import { ApiError, errorMessage } from "../shell/api-client.js";
import { mapInBatches } from "../widgets/batches.js";
import { localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/hall.messages.js";

/**
 * @import { StatedHall } from "../schedule/stated-halls.js"
 * @import { OpeningClient } from "../shell/opening-client.js"
 * @import { Shell, Showing } from "../shell/shell.js"
 * @typedef {{client: OpeningClient, halls: StatedHall[]}} HallsInOpening There is a hall for each plan
 */

/** @param {OpeningClient} client */
export const openingLabel = ({ status, opening }) => `${localizedTitle(status)} (${opening})`;

/** The current openings that have halls at the venue of `origin`, and the selected one.
 * @param {Shell} shell @param {Showing} origin @returns {Promise<HallsInOpening[]>} */
export async function openingsAtVenue(shell, origin) {
  const { selected } = shell;
  // What staff try out in a rehearsal must not change a real sale.
  const others = selected.status.rehearsal ? [] : await shell.list.current(origin.venue ?? "", { reload: true });

  const openings = await mapInBatches([...new Set([selected, ...others])], async (client) => ({
    client,
    halls: (await statedHalls(client)).filter((hall) => !hall.is_spare && isSameVenue(hall.venue, origin.venue)),
  }));
  return openings.filter(({ halls }) => halls.length > 0);
}

/** Narrows `openings` to the hall of `origin`. @param {HallsInOpening[]} openings @param {Showing} origin */
export const inHallOf = (openings, origin) =>
  openings
    .map(({ client, halls }) => ({ client, halls: halls.filter((it) => isSameHall({ ...it, hall: it.name }, origin)) }))
    .filter(({ halls }) => halls.length > 0);

/** Tries every opening, and tells staff which ones failed. Returns whether none did.
 * @template {HallsInOpening} Opening
 * @param {Shell} shell @param {Opening[]} openings @param {(opening: Opening) => Promise<unknown>} state */
export async function stateInEach(shell, openings, state) {
  const outcomes = await mapInBatches(openings, async (opening) => {
    try {
      await state(opening);
      return [];
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      return [{ text: messages.failedIn(openingLabel(opening.client), errorMessage(error)), status: error.status }];
    }
  });

  const failures = outcomes.flat();
  // An invalid request would be refused again.
  const advice = failures.some(({ status }) => status === 422) ? [] : [messages.repeatForRest];
  if (failures.length > 0) shell.tell([...failures.map(({ text }) => text), ...advice].join(" "), true);
  return failures.length === 0;
}

/** Like `stateInEach`, but the selected opening follows only once all others have the fact. Until then its screen goes on
 * offering the change.
 * @type {typeof stateInEach} */
export async function stateInOthersFirst(shell, openings, state) {
  const others = openings.filter(({ client }) => client !== shell.selected);
  const own = openings.filter(({ client }) => client === shell.selected);

  return (await stateInEach(shell, others, state)) && stateInEach(shell, own, state);
}
