// @ts-check
// Leads from head office's dashboard to one venue.

import { venueKey } from "../hall/same-hall.js";
import { isOver } from "../hall/seats-left.js";
import { dayOf } from "../programme/day-layout.js";
import { nextShowing } from "../shell/next-showing.js";
import { groupBy } from "../widgets/group-by.js";

/** @import { Shell } from "../shell/shell.js" */

/** Returns a function that gives the URL of the day of a venue's next showing, with any further parameters. If the key may
 * not change the programme, it gives that of the showing's seats.
 * @param {Shell} shell */
export function venueUrls(shell) {
  const showingsAt = groupBy(shell.showings, ({ venue }) => venueKey(venue));

  /** @param {string} venue @param {Record<string, string>} [params] */
  return (venue, params) => {
    const showings = showingsAt.get(venueKey(venue)) ?? [];
    const remaining = showings.filter((showing) => !isOver(shell, showing));
    const next = nextShowing(remaining, shell.now()) ?? nextShowing(showings, shell.now());

    return shell.may("manage")
      ? shell.link("programme", { at: venue, day: next && dayOf(next), ...params })
      : shell.link("hall", { showing: next?.showing });
  };
}
