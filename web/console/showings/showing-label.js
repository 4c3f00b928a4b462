// @ts-check
// Labels that tell staff which showing a table row, a dialog or a seat map belongs to.

import { formatDateTime, showingName } from "../localization/localization.js";

/** A showing's film, venue, hall and start. @param {import("../shell/shell.js").Showing} showing */
export const showingLabel = (showing) =>
  `${showingName(showing)}, ${formatDateTime(showing.starts_at, showing.time_zone)}`;

/** The label of the showing with this id, or the id if the opening no longer has it.
 * @param {import("../shell/shell.js").Shell} shell @param {string} id */
export function showingLabelOf(shell, id) {
  const found = shell.showings.find(({ showing }) => showing === id);
  return found ? showingLabel(found) : id;
}
