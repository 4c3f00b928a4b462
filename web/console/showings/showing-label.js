// @ts-check
// Labels that tell staff which showing a table row, a dialog or a seat map belongs to.

import { formatDateTime, showingName } from "../localization/localization.js";
import { resolveVenue } from "./place-names.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/showings.messages.js";

/** A showing's film, venue, hall and start. @param {import("../shell/shell.js").Showing} showing */
export const showingLabel = (showing) =>
  `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;

/** The label of the showing with this id, or the id if the opening no longer has it.
 * @param {import("../shell/shell.js").Shell} shell @param {string} id */
export function showingLabelOf(shell, id) {
  const found = shell.showings.find(({ showing }) => showing === id);
  return found ? showingLabel(found) : id;
}

/** Says so if the showing is at another venue than this device.
 * @param {import("../shell/shell.js").Shell} shell @param {string} id */
export function otherVenueWarning(shell, id) {
  const { venue, venue_name: name } = shell.showings.find(({ showing }) => showing === id) ?? {};
  if (!shell.venue.isElsewhere({ venue })) return null;

  const own = resolveVenue(shell, shell.venue.name).venue_name ?? shell.venue.name;
  return html("b", { class: "alarm other-venue" }, messages.otherVenue(name ?? venue ?? "", own));
}

/** What staff read before they change a showing's bookings or seats.
 * @param {import("../shell/shell.js").Shell} shell @param {string} id */
export const showingSubject = (shell, id) => [showingLabelOf(shell, id), otherVenueWarning(shell, id)];
