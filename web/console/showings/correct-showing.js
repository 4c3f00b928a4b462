// @ts-check
// The form that corrects one showing's film, venue and id, and says whether it shares its hall.

import { acceptsDuplicates } from "./external-ids.js";
import { resolveVenue, knownVenue } from "./place-names.js";
import { runningTimeMs } from "../schedule/occupancy.js";
import { confirmDialog, showDialog } from "../widgets/dialogs.js";
import { patchOf, readInput, timeField, titleFields, venueFields } from "../widgets/edits.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Shell, Showing } from "../shell/shell.js" */

/** The change of a showing's end that goes with a new title. Null if staff go back.
 * @param {Shell} shell @param {Showing} showing @param {string} title */
async function endFor(shell, showing, title) {
  const lengthMs = runningTimeMs(title, shell.showings);
  if (lengthMs) return { ends_at: new Date(Date.parse(showing.starts_at) + lengthMs).toISOString() };
  if (!showing.ends_at) return {};

  // Only staff can tell a corrected spelling from another film.
  const end = timeField(messages.otherFilmEnds, "ends_at", showing.time_zone, false);
  const answer = await showDialog({
    title: messages.otherFilmTitle(title),
    fields: [end],
    no: messages.goBack,
    instead: { same: messages.sameFilm },
    yes: messages.otherFilm,
  });
  if (answer === "no") return null;
  return answer === "same" ? {} : { ends_at: readInput(/** @type {HTMLInputElement} */ (end.querySelector("input"))) };
}

/** A corrected spelling would make a second venue, which could sell the same hall again. @param {string} venue */
const acceptsNewVenue = (venue) =>
  confirmDialog({
    title: messages.newVenueTitle(venue),
    lines: [messages.newVenueRisk],
    danger: true,
    no: messages.goBack,
    yes: messages.moveToNewVenue,
  });

/** @param {Shell} shell @param {Showing} initial @returns {import("./change-kinds.js").ChangeKind} */
export const correctionChange = (shell, initial) => ({
  name: [messages.detailsKind, messages.detailsKindHint],
  fields: [
    ...titleFields(initial),
    ...venueFields(),
    html(
      "div",
      { class: "wide" },
      html("label", { class: "tick" }, html("input", { type: "checkbox", name: "shares_hall" }), messages.sharesHall),
    ),
  ],
  deed: messages.saveDetails,
  follows: ({ bookings }) => [messages.detailsEffect, bookings > 0 && messages.bookingsKept(units.bookings(bookings))],

  async patch({ form, showing }) {
    const patch = patchOf(form, showing);
    if (patch.venue) {
      if (showing.venue && !knownVenue(shell, patch.venue) && !(await acceptsNewVenue(patch.venue))) return null;
      patch.venue = resolveVenue(shell, patch.venue).venue;
    }
    if (patch.external_id && !(await acceptsDuplicates(shell, shell.opening, [{ ...showing, ...patch }]))) return null;

    const end = patch.title ? await endFor(shell, showing, patch.title) : {};
    return end && { ...patch, ...end };
  },
});
