// @ts-check
// An opening may have thousands of showings. Screens then list the next ones that match a search.

import { field, html, redraw } from "../widgets/markup.js";
import { language, formatDateTime, number } from "../localization/localization.js";
import { LATE_ARRIVAL_MS } from "../shell/next-showing.js";
import { messages } from "./messages/showings.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
 */

/** An opening with up to this many showings lists them all, without a search field. */
const MAX_SHOWINGS_WITHOUT_SEARCH = 100;
const MAX_LISTED_SHOWINGS = 42;
const DEBOUNCE_MS = 250;

const normalizeForSearch = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase();
/** Caches each showing's search text, because formatting thousands of dates on every keystroke would be slow.
 * @type {WeakMap<Showing, Record<string, string>>} */
const searchTextCache = new WeakMap();

/** @param {Showing} showing */
function searchText(showing) {
  const byLanguage = searchTextCache.get(showing) ?? {};
  const {
    showing: id,
    title,
    titles,
    venue,
    hall,
    venue_name: venueName,
    hall_name: hallName,
    region,
    external_id: external,
    starts_at: starts,
    time_zone: zone,
  } = showing;
  searchTextCache.set(showing, byLanguage);
  return (byLanguage[language()] ??=
    ` ${normalizeForSearch([id, title, ...Object.values(titles ?? {}), venueName ?? venue, hallName ?? hall, region, external, formatDateTime(starts, zone)].join(" "))} `.replaceAll(
      ",",
      " ",
    ));
}

/** @param {Pick<Shell, "showings">} shell */
export const hasManyShowings = ({ showings }) => showings.length > MAX_SHOWINGS_WITHOUT_SEARCH;

/** Splits a search into the texts that a showing must contain. @param {Showing[]} showings @param {string} search */
function searchTerms(showings, search) {
  const words = normalizeForSearch(search)
    .split(/[\s,]+/)
    .filter(Boolean);
  return words.map((word, index) => {
    if (!/^\d+$/.test(word)) return word;
    // The number in "hall 2" belongs to the hall, and must not match the 2nd of the month.
    const phrase = ` ${words[index - 1]} ${word} `;
    const isHallNumber = showings.some((it) =>
      ` ${normalizeForSearch(it.hall_name ?? it.hall ?? "")} `.includes(phrase),
    );
    return isHallNumber ? phrase : ` ${word} `;
  });
}

/** Whether `text` contains `term`. A number does not match the end of a larger number: "2" is not found in "12".
 * @param {string} text @param {string} term */
const contains = (text, term) =>
  /^\d/.test(term)
    ? text
        .split(term)
        .slice(0, -1)
        .some((before) => !/[1-9]\d*$/.test(before))
    : text.includes(term);

/** The showings that match every word of `search`, upcoming ones first. Numbers must match exactly: "hall 1" does not
 * find "hall 12".
 * @template {Showing} T @param {{showings: T[], now: () => number}} shell @param {string} search */
export function matchingShowings(shell, search) {
  const terms = searchTerms(shell.showings, search);
  const found = shell.showings.filter((showing) => terms.every((term) => contains(searchText(showing), term)));
  const next = Math.max(
    found.findIndex(({ starts_at: at }) => Date.parse(at) + LATE_ARRIVAL_MS > shell.now()),
    0,
  );
  return [...found.slice(next), ...found.slice(0, next)];
}

/** The showings that a screen should list, those of the device's venue first. The selected showing is always included.
 * @param {Shell} shell @param {string | null} [selected] */
export function listedShowings(shell, selected = shell.asked.get("showing")) {
  if (!hasManyShowings(shell)) return shell.venue.ownFirst(shell.showings);
  return nextShowings(shell, shell.showings, ({ showing }) => showing === selected);
}

/** Like `listedShowings` for any showings, but a short list also begins with the upcoming ones.
 * @template {Showing} T @param {Shell} shell @param {T[]} showings By start @param {(showing: T) => boolean} isSelected */
export function nextShowings(shell, showings, isSelected) {
  const isLong = hasManyShowings({ showings });
  const matching = matchingShowings({ showings, now: () => shell.now() }, isLong ? shell.search : "");
  const found = shell.venue.ownFirst(matching).slice(0, isLong ? MAX_LISTED_SHOWINGS : undefined);
  return [...showings.filter((showing) => isSelected(showing) && !found.includes(showing)), ...found];
}

/** The `only` query parameter, which limits a response to the listed showings. @param {Shell} shell */
export const listedShowingsParam = (shell) => ({
  only: hasManyShowings(shell)
    ? listedShowings(shell)
        .map(({ showing }) => showing)
        .join(",") || shell.showings[0].showing
    : null,
});

/** @param {Shell} shell @param {() => Showing[]} searched @param {() => unknown} [onChange] */
function createSearch(shell, searched, onChange) {
  const count = html("small", { role: "status" });
  const updateCount = () => {
    const { length } = matchingShowings({ showings: searched(), now: () => shell.now() }, shell.search);
    const [shownCount, total] = [Math.min(length, MAX_LISTED_SHOWINGS), length].map(number);
    redraw(count, length > 0 ? messages.matchCount(shownCount, total) : messages.noMatches);
  };
  let debounceTimer = 0;
  const input = html("input", {
    name: "showing-search",
    type: "search",
    value: shell.search,
    autocomplete: "off",
    placeholder: messages.searchPlaceholder,
    oninput() {
      shell.search = input.value;
      updateCount();
      onChange?.();
      clearTimeout(debounceTimer);
      debounceTimer = window.setTimeout(() => shell.refresh(), DEBOUNCE_MS);
    },
  });
  updateCount();
  return { node: html("div", { class: "showing-search" }, field(messages.searchLabel, input), count), updateCount };
}

/** The search field, if the opening has enough showings to need one. All screens share its text.
 * @param {Shell} shell @param {() => unknown} [onChange] Renders the list of showings again */
export const searchField = (shell, onChange) =>
  hasManyShowings(shell) ? createSearch(shell, () => shell.showings, onChange).node : "";

/** Like `searchField`, for a list that may only become long once other openings have been read.
 * @param {Shell} shell @param {() => Showing[]} searched @param {() => unknown} [onChange] */
export function searchSlot(shell, searched, onChange) {
  const slot = html("div", { class: "search-slot" });
  const { node, updateCount } = createSearch(shell, searched, onChange);

  function refresh() {
    if (!hasManyShowings({ showings: searched() })) return slot.replaceChildren();
    if (!slot.contains(node)) slot.append(node);
    updateCount();
  }
  return { slot, refresh };
}
