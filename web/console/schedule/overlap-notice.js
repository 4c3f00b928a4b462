// @ts-check
// Shows the upcoming showings that sell the same seats at the same time, however that came about.

import { ApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { Poll } from "../shell/polling.js";
import { showingKey } from "../shell/venue-showings.js";
import { showingLabel } from "../showings/showing-label.js";
import { html, redraw } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */

const INTERVALS = { busyMs: 10_000, idleMs: 60_000 };
const MAX_LISTED_OVERLAPS = 3;

/** @param {Shell} shell @param {Schemas["TimetableShowing"]} listed */
function showingLink(shell, listed) {
  const { opening, showing } = listed;
  const screen = shell.offers("change", opening) ? "change" : "hall";
  const href = shell.reaches(listed) && shell.link(screen, { opening, showing });
  return html("a", { href }, `${showingLabel(listed)} (${opening})`);
}

/** @param {Shell} shell @param {Schemas["OverlapsDocument"]} found */
function noticeContent(shell, { overlaps, total }) {
  const items = overlaps
    .slice(0, MAX_LISTED_OVERLAPS)
    .map(({ earlier, later }) => html("li", {}, showingLink(shell, earlier), showingLink(shell, later)));
  return [
    html("p", {}, html("b", { class: "alarm" }, messages.overlapsTitle(number(total))), " ", messages.overlapsRemedy),
    html("ul", {}, items, total > items.length && html("li", {}, "…")),
  ];
}

/** @param {Shell} shell @param {string} [venue] Empty for all venues
 * @param {() => void} [onRead] Called when `includes` may have changed */
export function overlapNotice(shell, venue = shell.venue.name, onRead = undefined) {
  const area = html("div", { class: "step overlaps", hidden: true });
  const poll = new Poll(shell.activity, INTERVALS);
  /** By `showingKey`. @type {Set<string>} */
  let overlapping = new Set();

  async function read() {
    const query = queryString({ venue, after: shell.list.after });
    try {
      /** @type {Schemas["OverlapsDocument"]} */
      const found = await shell.desk.read(`/v1/overlaps${query}`);
      redraw(area, found.total > 0 && noticeContent(shell, found));
      overlapping = new Set(found.overlaps.flatMap(({ earlier, later }) => [earlier, later]).map(showingKey));
      onRead?.();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      // Keep overlaps that are already known. Otherwise, no notice would mean that there are none.
      if (error.status === 503 && !area.hasChildNodes())
        redraw(area, html("p", { class: "soft" }, messages.overlapsUnchecked));
    }
    area.hidden = !area.hasChildNodes();
  }

  /** The screen does not wait for the response, because its figures matter more during a sale. */
  function refresh() {
    void poll.run(read);
  }
  return { area, refresh, hurry: () => poll.hurry(), includes: (/** @type {string} */ key) => overlapping.has(key) };
}
