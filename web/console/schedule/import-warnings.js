// @ts-check
// Warns about what a schedule file may import but probably does not mean.

import { isCutShort, timesOf } from "./occupancy.js";
import { isImported } from "./schedule-preview.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { formatDateTime, showingName } from "../localization/localization.js";
import { messages } from "./messages/schedule.messages.js";

/** @typedef {import("./schedule-preview.js").ScheduleLine} ScheduleLine */

/** @param {ScheduleLine} line */
const startOf = ({ showing }) => Date.parse(showing.starts_at);

/** Returns the showings that start while the one before them is probably still running. @param {ScheduleLine[]} lines */
function closeStarts(lines) {
  const imported = lines.filter(isImported);
  const byStart = imported.sort((a, b) => startOf(a) - startOf(b));
  const halls = groupBy(byStart, ({ showing }) => JSON.stringify([showing.venue, showing.plan]));
  return [...halls.values()].flatMap((ofHall) =>
    ofHall.slice(1).flatMap((line, at) => {
      const earlier = ofHall[at];
      const isClose = isCutShort(timesOf(earlier.showing), timesOf(line.showing));
      return isClose && (line.change !== "unchanged" || earlier.change !== "unchanged") ? line.showing : [];
    }),
  );
}

/** @param {ScheduleLine[]} lines */
function unusedBands(lines) {
  const used = new Set(lines.map(({ showing }) => showing.band));
  const priced = new Set(lines.flatMap(({ hall }) => Object.keys(hall?.bands ?? {})));
  return [...priced].filter((band) => band && !used.has(band));
}

/** @param {ScheduleLine[]} lines @param {string} zone The time zone of showings that have none */
export function importWarnings(lines, zone) {
  const close = closeStarts(lines).map(
    (showing) => `${formatDateTime(showing.starts_at, showing.time_zone ?? zone)} ${showingName(showing)}`,
  );
  const bands = unusedBands(lines);
  return [
    close.length > 0 && messages.closeStarts(shortList(close)),
    bands.length > 0 && messages.unusedBands(shortList(bands)),
  ].flatMap((text) => (text ? html("p", {}, html("b", {}, text)) : []));
}
