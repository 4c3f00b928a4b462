// @ts-check
// The programme screen: a venue's day across its openings, and the tools that add, import and copy showings.

import { addShowingForm, valuesOf } from "./add-showing.js";
import { openingName } from "./day-chart.js";
import { VenueDay } from "./venue-day.js";
import { isSameVenue } from "../hall/same-hall.js";
import { nextOpeningAction } from "../new-opening/next-opening.js";
import { overlapNotice } from "../schedule/overlap-notice.js";
import { publishedTarget } from "../schedule/published-schedule.js";
import { saleEndNotices } from "../schedule/sale-end.js";
import { scheduleCopy } from "../schedule/schedule-copy.js";
import { scheduleImport } from "../schedule/schedule-import.js";
import { venueOptions } from "../shell/venue-chooser.js";
import { currentVenue } from "../shell/venue-showings.js";
import { loggedField } from "../widgets/logged-field.js";
import { lazyDetails } from "../widgets/long-lists.js";
import { button, html, redraw } from "../widgets/markup.js";
import { unsentInput } from "../widgets/unsent-input.js";
import { messages } from "./messages/venue-day.messages.js";
import { messages as scheduleMessages } from "../schedule/messages/schedule.messages.js";

/**
 * @import { Shell } from "../shell/shell.js"
 * @typedef {{content: Node[], refresh: () => unknown, leave?: () => void}} Part
 */

/** The URL names the venue in `at`, because `venue` would also become the device's. @param {Shell} shell */
const venueToShow = (shell) => shell.asked.get("at") || currentVenue(shell);

/** Lets head office look at any venue, without choosing it for the device. @param {Shell} shell
 * @param {string | null} shown */
function venueMenu(shell, shown) {
  if (!shell.venue.hasSeveral || shell.venue.name) return null;

  return html(
    "select",
    {
      name: "at",
      "aria-label": messages.venue,
      onchange: ({ target }) => shell.go("programme", { at: target.value, day: shell.asked.get("day") }),
    },
    !shown && html("option", { selected: true, disabled: true }, messages.chooseVenue),
    venueOptions(shell, (venue) => isSameVenue(venue, shown)),
  );
}

/** @param {Shell} shell @returns {Part} */
function venueQuestion(shell) {
  const overlaps = overlapNotice(shell);
  const menu = html("div");
  return {
    content: [overlaps.area, html("header", { class: "day-header" }, html("h2", {}, messages.venueFirst), menu)],
    refresh() {
      overlaps.refresh();
      redraw(menu, venueMenu(shell, null));
    },
  };
}

/** @param {HTMLElement} section @param {Shell} shell @param {string} venue @returns {Part} */
function dayOfVenue(section, shell, venue) {
  const unsent = unsentInput(section);
  const venueDay = new VenueDay(shell, venue);
  const formArea = html("div", { class: "new-showing" });

  function closeForm() {
    formArea.replaceChildren();
    addButton.focus();
  }

  /** @param {import("./add-showing.js").FormValues} [values] */
  async function openForm(values) {
    if (!formArea.querySelector("form"))
      formArea.replaceChildren(await addShowingForm(shell, venueDay, closeForm, values));
    formArea.querySelector("select")?.focus({ preventScroll: true });
    formArea.scrollIntoView({ block: "nearest" });
  }

  const addButton = button(messages.addButton, () => openForm(), { class: "main", name: "add-showing" });
  const controls = html("p", { class: "acts" }, venueMenu(shell, venue), addButton);
  if (unsent.state || shell.asked.has("add")) void openForm(unsent.state || undefined);
  // A reload must not open the form again.
  if (shell.asked.has("add")) shell.replaceParams({ add: null });

  return {
    content: [...venueDay.content(controls), formArea],
    refresh: () => venueDay.refresh(),
    leave() {
      const form = formArea.querySelector("form");
      unsent.keep(form && valuesOf(form));
    },
  };
}

/** The tools that change the selected opening as a whole. @param {Shell} shell @returns {Part} */
function openingTools(shell) {
  const target = publishedTarget(shell);
  const saleEnds = saleEndNotices(shell);
  const reason = html("input", {
    id: "reason",
    maxlength: 300,
    oninput: ({ target: input }) => {
      shell.reason = input.value;
    },
  });

  const tools = html(
    "div",
    { class: "opening-tools" },
    saleEnds.area,
    nextOpeningAction(shell),
    html("h2", {}, scheduleMessages.importTitle),
    html("p", { class: "soft" }, messages.changesApplyTo(openingName(shell, shell.opening))),
    html("div", { id: "import-schedule" }, scheduleImport(shell, target)),
    lazyDetails({ id: "copy-schedule" }, {}, scheduleMessages.copyTitle, () =>
      scheduleCopy(shell, target, shell.showings),
    ),
    loggedField(scheduleMessages.reason, reason, "wide"),
  );
  return {
    content: [tools],
    refresh() {
      if (reason.value !== shell.reason) reason.value = shell.reason;
      return saleEnds.refresh();
    },
  };
}

/** @type {import("../screens.js").Mount} */
export function mount(section, shell) {
  const dayArea = html("div", { class: "venue-day" });
  const tools = openingTools(shell);
  let venue = venueToShow(shell);
  let day = mountDay();
  section.append(dayArea, ...tools.content);

  function mountDay() {
    const part = venue === null ? venueQuestion(shell) : dayOfVenue(section, shell, venue);
    dayArea.replaceChildren(...part.content);
    return part;
  }

  return {
    refresh() {
      // An import can give the opening its first venue, or a second one.
      if (venue !== venueToShow(shell)) {
        venue = venueToShow(shell);
        day = mountDay();
      }
      return Promise.all([day.refresh(), tools.refresh()]);
    },
    leave() {
      day.leave?.();
      shell.reason = "";
    },
  };
}
