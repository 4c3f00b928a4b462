// @ts-check
// The door screen's menu of showings, which lists the current and upcoming showings first.

import { html } from "../widgets/markup.js";
import { language, formatShortTime } from "../localization/localization.js";
import { listedShowings, searchField } from "../showings/showing-search.js";
import { showingNameParts } from "../../shared/showing-name.js";
import { messages } from "./messages/door.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
 */

/** A showing counts as current for this long after its start, for latecomers. */
const LATE_ARRIVAL_MS = 3_600_000;

/** Splits showings into `next` (current and upcoming, soonest first) and `earlier` (past, latest first).
 * @param {Shell} shell @param {Showing[]} showings */
function byRelevance(shell, showings) {
  const sorted = showings.toSorted((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  const isPast = (/** @type {Showing} */ { starts_at: at }) => Date.parse(at) + LATE_ARRIVAL_MS <= shell.now();
  return { next: sorted.filter((showing) => !isPast(showing)), earlier: sorted.filter(isPast).reverse() };
}

/** The showing in the URL, or else the next one to start. @param {Shell} shell @returns {Showing | undefined} */
export function selectedShowing(shell) {
  const scheduled = shell.showings.filter(({ cancelled }) => !cancelled);
  const { next, earlier } = byRelevance(shell, scheduled);
  return shell.showings.find(({ showing }) => showing === shell.asked.get("showing")) ?? next[0] ?? earlier[0];
}

/** A showing's time and name. Phones truncate long labels, so the hall precedes the film and today's date is omitted.
 * @param {Showing} showing */
function optionLabel(showing) {
  const { hall, title, venue } = showingNameParts(language(), showing);
  return `${formatShortTime(showing.starts_at, showing.time_zone)}, ${[hall, title, venue].filter(Boolean).join(" · ")}`;
}

/** The menu of showings, after a search field if there are many. @param {Shell} shell @param {Showing} selected */
export function showingChooser(shell, selected) {
  const isSelected = (/** @type {Showing} */ { showing }) => showing === selected.showing;
  const option = (/** @type {Showing} */ showing) =>
    html("option", { value: showing.showing, selected: isSelected(showing) }, optionLabel(showing));
  /** @param {string} label @param {Showing[]} showings */
  const group = (label, showings) => (showings.length > 0 ? [html("optgroup", { label }, showings.map(option))] : []);
  function groups() {
    const offered = listedShowings(shell, selected.showing).filter((it) => !it.cancelled || isSelected(it));
    const { next, earlier } = byRelevance(shell, offered);
    return [...group(messages.nextShowings, next), ...group(messages.earlierShowings, earlier)];
  }
  /** @type {HTMLSelectElement} */
  const select = html(
    "select",
    { "aria-label": messages.showing, onchange: () => shell.go("door", { showing: select.value }) },
    groups(),
  );
  return [searchField(shell, () => select.replaceChildren(...groups())), select];
}
