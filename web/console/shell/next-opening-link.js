// @ts-check
// Leads staff from an opening whose showings are all past to the one that continues at its venue.

import { ignoreApiError } from "./api-client.js";
import { byRelevance, openingOfNextShowing } from "./next-showing.js";
import { isSameName } from "../hall/same-hall.js";
import { html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/shell.messages.js";

/** A paragraph that stays hidden unless there is such an opening.
 * @param {import("./shell.js").Shell} shell @param {string | null | undefined} venue */
export function nextOpeningLink(shell, venue) {
  const paragraph = html("p", { class: "next-opening", hidden: true });
  const upcoming = (/** @type {{showings: import("./shell.js").Showing[]}} */ { showings }) =>
    byRelevance(showings, shell.now()).next.filter((showing) => !showing.cancelled && isSameName(showing.venue, venue));
  async function fill() {
    const openings = (await shell.list.current()).map((client) => ({
      status: client.status,
      showings: upcoming(client),
    }));
    const next = openingOfNextShowing(openings, shell.now())?.status;
    if (!next) return;
    const href = shell.link(shell.screen, { opening: next.opening });
    paragraph.append(html("a", { href }, messages.continuesIn(localizedTitle(next))));
    paragraph.hidden = false;
  }
  if (upcoming(shell).length === 0) void fill().catch(ignoreApiError);
  return paragraph;
}
