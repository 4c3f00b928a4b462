// @ts-check
// The parts of the door screen that only a shared entrance has: its venue, its time window and its showings.

import { latestAdmittedStart } from "./entrance-window.js";
import { arrivalCounts } from "./door-status.js";
import { shortShowingLabel } from "./showing-chooser.js";
import { isSameVenue, venueKey } from "../hall/same-hall.js";
import { groupBy } from "../widgets/group-by.js";
import { html, redraw, table } from "../widgets/markup.js";
import { formatTime, number } from "../localization/localization.js";
import { shownVenueOf } from "../../venues/venue-name.js";
import { messages } from "./messages/door.messages.js";

/** @param {import("../shell/shell.js").Shell} shell @param {import("./shared-entrance.js").SharedEntrance} entrance */
export function entrancePanels(shell, entrance) {
  /** @type {HTMLSelectElement} */
  const chooser = html("select", {
    "aria-label": messages.venue,
    onchange() {
      shell.venue.choose(chooser.value);
      return shell.go("door", { entrance: 1, venue: chooser.value });
    },
  });
  const timeWindow = html("p", { class: "window" });
  const overview = html("div", { class: "admitting" });

  function show() {
    const showings = entrance.openings.flatMap((opening) => opening.showings);
    const known = [...(shell.venue.all ?? []), ...showings];
    const venues = groupBy([entrance, ...known], ({ venue }) => venueKey(venue));
    const label = (/** @type {string} */ venue) =>
      [messages.allHalls, shownVenueOf(known, venue)].filter(Boolean).join(" · ");
    redraw(
      chooser,
      [...venues.values()]
        .map(([{ venue }]) => venue ?? "")
        .map((venue) => html("option", { value: venue }, label(venue))),
    );
    const zone = showings.find(({ venue }) => isSameVenue(venue, entrance.venue))?.time_zone;
    redraw(timeWindow, messages.admissionWindow(formatTime(latestAdmittedStart(shell.now()), zone)));
    const rows = entrance.admitting
      .flatMap(({ details, guests }) => (details ? [{ details, ...arrivalCounts(guests) }] : []))
      .sort((a, b) => Date.parse(a.details.starts_at) - Date.parse(b.details.starts_at))
      .map(({ details, arrived, expected }) => [
        shortShowingLabel({ ...details, venue: null }),
        `${number(arrived)} / ${number(expected)}`,
      ]);
    redraw(
      overview,
      rows.length > 0
        ? table(messages.nextShowings, [messages.showing, messages.checkedInColumn], rows)
        : html("p", { class: "soft" }, messages.noShowings),
    );
  }

  return { chooser, timeWindow, overview, show };
}
