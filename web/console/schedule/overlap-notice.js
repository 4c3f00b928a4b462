// @ts-check
// Shows the upcoming showings that sell the same seats at the same time, however that came about.

import { ignoreApiError } from "../shell/api-client.js";
import { queryString } from "../shell/opening-client.js";
import { showingLabel } from "../showings/showing-label.js";
import { html, redraw } from "../widgets/markup.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/** @import { Schemas, Shell } from "../shell/shell.js" */

const POLL_INTERVAL_MS = 10_000;
const MAX_LISTED_OVERLAPS = 3;

/** @param {Shell} shell @param {Schemas["TimetableShowing"]} listed */
function showingLink(shell, listed) {
  const { opening, showing } = listed;
  const href = shell.covers(opening) && shell.link(shell.may("manage") ? "change" : "hall", { opening, showing });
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

/** The notice for this device's venue. @param {Shell} shell */
export function overlapNotice(shell) {
  const area = html("div", { class: "step overlaps", hidden: true });
  let nextReadAt = 0;

  async function read() {
    const query = queryString({ venue: shell.venue.name, after: shell.list.after });
    const found = await shell.desk.read(`/v1/overlaps${query}`).catch(ignoreApiError);
    if (!found) return;

    redraw(area, found.total > 0 && noticeContent(shell, found));
    area.hidden = !area.hasChildNodes();
  }

  /** The screen does not wait for the response, because its figures matter more during a sale. */
  function refresh() {
    if (Date.now() < nextReadAt) return;
    nextReadAt = Date.now() + POLL_INTERVAL_MS;
    void read();
  }
  return { area, refresh };
}
