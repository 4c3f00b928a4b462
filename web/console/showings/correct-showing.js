// @ts-check
// The form that corrects one showing's film, venue and id, and says whether it shares its hall.

import { acceptsDuplicates } from "./external-ids.js";
import { filmFields, withFilm } from "./film-change.js";
import { resolveVenue, knownVenue } from "./place-names.js";
import { confirmDialog } from "../widgets/dialogs.js";
import { patchOf, titleFields, venueFields } from "../widgets/edits.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @import { Shell, Showing } from "../shell/shell.js" */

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
    ...filmFields(),
    ...venueFields(),
    html(
      "div",
      { class: "wide" },
      html("label", { class: "tick" }, html("input", { type: "checkbox", name: "shares_hall" }), messages.sharesHall),
    ),
  ],
  deed: messages.saveDetails,
  follows: ({ bookings }) => [messages.detailsEffect, bookings > 0 && messages.bookingsKept(units.bookings(bookings))],

  async patch(impact) {
    const { form, showing } = impact;
    const patch = patchOf(form, showing);
    if (patch.venue) {
      if (showing.venue && !knownVenue(shell, patch.venue) && !(await acceptsNewVenue(patch.venue))) return null;
      patch.venue = resolveVenue(shell, patch.venue).venue;
    }
    if (patch.external_id && !(await acceptsDuplicates(shell, shell.opening, [{ ...showing, ...patch }]))) return null;

    return patch.title ? withFilm(shell, impact, patch) : patch;
  },
});
