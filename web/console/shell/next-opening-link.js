// @ts-check
// Leads staff who have last week's or next week's opening selected to the one with their venue's next showing.

import { ignoreApiError } from "./api-client.js";
import { byRelevance, openingOfNextShowing } from "./next-showing.js";
import { isSameVenue } from "../hall/same-hall.js";
import { html } from "../widgets/markup.js";
import { localizedTitle } from "../localization/localization.js";
import { messages } from "./messages/shell.messages.js";

/** A paragraph that stays hidden if the selected opening has the next showing.
 * @param {import("./shell.js").Shell} shell @param {string | null | undefined} venue */
export function nextOpeningLink(shell, venue) {
  const { selected } = shell;
  const paragraph = html("p", { class: "next-opening", hidden: true });
  const upcoming = (/** @type {{showings: import("./shell.js").Showing[]}} */ { showings }) =>
    byRelevance(showings, shell.now()).next.filter(
      (showing) => !showing.cancelled && isSameVenue(showing.venue, venue),
    );
  async function fill() {
    const openings = [...new Set([selected, ...(await shell.list.current(venue ?? ""))])].map((client) => ({
      status: client.status,
      showings: upcoming(client),
    }));
    const next = openingOfNextShowing(openings, shell.now())?.status;
    if (!next || next.opening === selected.opening) return;
    const href = shell.link(shell.screen, { opening: next.opening });
    paragraph.append(html("a", { href }, messages.nextShowingIn(localizedTitle(next))));
    paragraph.hidden = false;
  }
  if (!selected.status.rehearsal) void fill().catch(ignoreApiError);
  return paragraph;
}
