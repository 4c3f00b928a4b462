// @ts-check
// Warns about the openings that sell a hall's seats but that the signed-in key cannot change, such as a national onsale.

import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { isSameHall } from "./same-hall.js";
import { shortList } from "../widgets/long-lists.js";
import { showingEnd } from "../../shared/venue-calendar.js";
import { messages } from "./messages/uncovered-openings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Schemas, Shell, Showing } from "../shell/shell.js" */

/** The openings with future showings in the hall of `origin` that the key does not reach. Null if unavailable.
 * @param {Shell} shell @param {Showing} origin */
async function uncoveredOpenings(shell, origin) {
  const query = queryString({ venue: origin.venue, hall: origin.hall ?? origin.plan });
  /** @type {Schemas["TimetableDocument"] | null} */
  const timetable = await shell.desk.read(`/v1/showings${query}`).catch(ignoreApiError);
  if (!timetable) return null;

  return timetable.openings
    .filter(({ opening }) => !shell.reaches({ opening, venue: origin.venue }))
    .map(({ opening, showings }) => ({
      opening,
      showings: showings.filter((showing) => isSameHall(showing, origin) && showingEnd(showing) > shell.now()),
    }))
    .filter(({ showings }) => showings.length > 0);
}

/** Names the openings that an action on all future showings will miss, and the key that can change them. Returns an
 * empty string if it misses none.
 * @param {Shell} shell @param {Showing} origin A showing in the hall @param {"block" | "free"} action */
export async function uncoveredOpeningsWarning(shell, origin, action) {
  if (shell.me.prefixes.length === 0 || shell.status.rehearsal) return "";

  const uncovered = await uncoveredOpenings(shell, origin);
  if (!uncovered) return messages.unchecked;
  if (uncovered.length === 0) return "";

  const names = uncovered.map(({ opening, showings }) => {
    const titles = shortList([...new Set(showings.map(({ title }) => title))]);
    return `${titles} (${opening}, ${units.showings(showings.length)})`;
  });
  const consequence = action === "block" ? messages.staysOnSale : messages.staysBlocked;
  return `${consequence(names.join("; "))} ${messages.whoCan(uncovered.map(({ opening }) => opening).join(", "))}`;
}
