// @ts-check
// The door screen's menu of the venue's showings, which lists the current and upcoming ones first.

import { html, redraw } from "../widgets/markup.js";
import { language, formatShortTime } from "../localization/localization.js";
import { nextShowings, searchSlot } from "../showings/showing-search.js";
import { byRelevance, nextShowing } from "../shell/next-showing.js";
import { showingKey } from "../shell/venue-showings.js";
import { showingNameParts } from "../../shared/showing-name.js";
import { messages } from "./messages/door.messages.js";
import { messages as showingMessages } from "../showings/messages/showings.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
 * @import { VenueShowing, VenueShowings } from "../shell/venue-showings.js"
 */

/** The showing in the URL, or else the next one to start. @param {Shell} shell @returns {Showing | undefined} */
export function selectedShowing(shell) {
  return (
    shell.showings.find(({ showing }) => showing === shell.asked.get("showing")) ??
    nextShowing(shell.venue.preferred(shell.showings), shell.now())
  );
}

/** A showing's time and name. Phones truncate long labels, so the hall precedes the film and today's date is omitted.
 * @param {Showing} showing */
export function shortShowingLabel(showing) {
  const { hall, title, venue } = showingNameParts(language(), showing);
  return `${formatShortTime(showing.starts_at, showing.time_zone)}, ${[hall, title, venue].filter(Boolean).join(" · ")}`;
}

/** Tells apart the showings that have one hall at the same time. @param {VenueShowing} showing */
function menuLabel(showing) {
  const label = shortShowingLabel(showing);
  if (showing.sale_ended) return label + showingMessages.saleEndedSuffix;
  return showing.shares_hall ? `${label} (${showing.opening})` : label;
}

/** The menu of the venue's showings in all its openings, after a search field if there are many.
 * @param {Shell} shell @param {VenueShowings} venueShowings @param {Showing} selected */
export function showingChooser(shell, venueShowings, selected) {
  const { opening } = shell;
  /** @param {VenueShowing} showing */
  const valueOf = (showing) => (showing.opening === opening ? showing.showing : showingKey(showing));
  const isSelected = (/** @type {VenueShowing} */ showing) => valueOf(showing) === selected.showing;
  const option = (/** @type {VenueShowing} */ showing) =>
    shell.reaches(showing)
      ? html("option", { value: valueOf(showing), selected: isSelected(showing) }, menuLabel(showing))
      : html("option", { disabled: true }, `${shortShowingLabel(showing)} (${showingMessages.needsOtherKey})`);
  /** @param {string} label @param {VenueShowing[]} showings */
  const group = (label, showings) => showings.length > 0 && html("optgroup", { label }, showings.map(option));

  const search = searchSlot(shell, () => venueShowings.all, fill);
  /** @type {HTMLSelectElement} */
  const select = html("select", { "aria-label": messages.showing, onchange: choose });

  function choose() {
    const chosen = venueShowings.all.find((showing) => valueOf(showing) === select.value);
    return chosen && shell.go("door", { opening: chosen.opening, showing: chosen.showing });
  }

  function fill() {
    const listed = nextShowings(shell, venueShowings.all, isSelected);
    const atVenue = shell.search ? listed : shell.venue.preferred(listed);
    const offered = listed.filter((it) => isSelected(it) || (!it.cancelled && atVenue.includes(it)));
    const { next, earlier } = byRelevance(offered, shell.now());
    redraw(
      select,
      group(messages.nextShowings, next),
      group(messages.earlierShowings, earlier),
      venueShowings.isIncomplete && html("option", { disabled: true }, showingMessages.otherOpeningsUnavailable),
    );
    search.refresh();
  }

  let { showings } = shell;
  function refresh() {
    if (showings !== shell.showings) fill();
    ({ showings } = shell);
    // Scans do not wait for the other openings.
    void venueShowings.poll.run(() => venueShowings.read().then(fill));
  }

  fill();
  return { content: [search.slot, select], refresh };
}
