// @ts-check
// The menu in which staff say at which venue a device is.

import { groupBy } from "../widgets/group-by.js";
import { byId, field, html, redraw } from "../widgets/markup.js";
import { language } from "../localization/localization.js";
import { messages } from "./messages/shell.messages.js";

/** @param {import("./shell.js").Shell} shell */
function venueChooser(shell) {
  const { all, name, isUndecided } = shell.venue;
  const { compare } = new Intl.Collator(language(), { numeric: true });
  const venues = [...(all ?? [])].sort((a, b) => compare(a.region ?? "", b.region ?? "") || compare(a.venue, b.venue));

  /** @param {string} value */
  const option = (value) =>
    html("option", { value, selected: !isUndecided && value === name }, value || messages.allVenues);
  const regions = [...groupBy(venues, ({ region }) => region)].flatMap(([label, inRegion]) => {
    const options = inRegion.map(({ venue }) => option(venue));
    return label ? [html("optgroup", { label }, options)] : options;
  });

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
    option(""),
    regions,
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
