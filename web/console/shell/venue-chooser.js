// @ts-check
// The menu in which staff say at which venue a device is.

import { shownVenue } from "../../shared/showing-name.js";
import { groupBy } from "../widgets/group-by.js";
import { byId, field, html, redraw } from "../widgets/markup.js";
import { language } from "../localization/localization.js";
import { messages } from "./messages/shell.messages.js";

/** A menu's options for the key's venues, grouped by region.
 * @param {import("./shell.js").Shell} shell @param {(venue: string) => boolean} isSelected */
export function venueOptions(shell, isSelected) {
  const { compare } = new Intl.Collator(language(), { numeric: true });
  const venues = [...(shell.venue.all ?? [])].sort(
    (a, b) => compare(a.region ?? "", b.region ?? "") || compare(shownVenue(a), shownVenue(b)),
  );

  return [...groupBy(venues, ({ region }) => region)].flatMap(([label, inRegion]) => {
    const options = inRegion.map((it) =>
      html("option", { value: it.venue, selected: isSelected(it.venue) }, shownVenue(it)),
    );
    return label ? [html("optgroup", { label }, options)] : options;
  });
}

/** @param {import("./shell.js").Shell} shell */
function venueChooser(shell) {
  const { name, isUndecided } = shell.venue;
  const isSelected = (/** @type {string} */ venue) => !isUndecided && venue === name;

  /** @param {HTMLSelectElement} menu */
  const move = (menu) =>
    shell.moveTo(menu.value).catch((error) => {
      for (const it of menu.options) it.selected = it.defaultSelected;
      throw error;
    });
  return html(
    "select",
    { id: "own-venue", "aria-label": messages.venueQuestion, onchange: ({ target }) => move(target) },
    isUndecided && html("option", { selected: true, disabled: true }, messages.chooseVenue),
    html("option", { value: "", selected: isSelected("") }, messages.allVenues),
    venueOptions(shell, isSelected),
  );
}

/** Adds the chooser's two places to the header. They are not in the HTML, which may come from an older release during an
 * upgrade. */
export function addVenueSlots() {
  const openingMenu = byId("opening-menu");
  openingMenu.after(html("span", { class: "device-venue", id: "device-venue" }));
  openingMenu.parentElement?.append(html("div", { class: "venue-question", id: "venue-question" }));
}

/** A door or box office at the wrong venue turns guests away, so there the question stands out until it is answered.
 * @param {import("./shell.js").Shell} shell */
export function renderVenueChooser(shell) {
  const isAsking = shell.venue.isUndecided && shell.isFrontOfHouse;
  redraw(byId("venue-question"), isAsking && field(messages.venueQuestion, venueChooser(shell)));
  redraw(byId("device-venue"), !isAsking && shell.venue.hasSeveral && venueChooser(shell));
}
