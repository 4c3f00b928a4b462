// @ts-check
// The door screen's menu of showings, which lists the current and upcoming showings first.

import { html } from "../widgets/markup.js";
import { language, formatShortTime } from "../localization/localization.js";
import { listedShowings, searchField } from "../showings/showing-search.js";
import { byRelevance, nextShowing } from "../shell/next-showing.js";
import { showingNameParts } from "../../shared/showing-name.js";
import { messages } from "./messages/door.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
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

/** The menu of showings, after a search field if there are many. @param {Shell} shell @param {Showing} selected */
export function showingChooser(shell, selected) {
  const isSelected = (/** @type {Showing} */ { showing }) => showing === selected.showing;
  const option = (/** @type {Showing} */ showing) =>
    html("option", { value: showing.showing, selected: isSelected(showing) }, shortShowingLabel(showing));
  /** @param {string} label @param {Showing[]} showings */
  const group = (label, showings) => (showings.length > 0 ? [html("optgroup", { label }, showings.map(option))] : []);
  function groups() {
    const listed = listedShowings(shell, selected.showing);
    const atVenue = shell.search ? listed : shell.venue.preferred(listed);
    const offered = listed.filter((it) => isSelected(it) || (!it.cancelled && atVenue.includes(it)));
    const { next, earlier } = byRelevance(offered, shell.now());
    return [...group(messages.nextShowings, next), ...group(messages.earlierShowings, earlier)];
  }
  /** @type {HTMLSelectElement} */
  const select = html(
    "select",
    { "aria-label": messages.showing, onchange: () => shell.go("door", { showing: select.value }) },
    groups(),
  );
  let { showings } = shell;
  const fill = () => select.replaceChildren(...groups());
  function refresh() {
    if (showings !== shell.showings) fill();
    ({ showings } = shell);
  }
  return { content: [searchField(shell, fill), select], refresh };
}
