// @ts-check
// An opening may have thousands of showings. Screens then list the next ones that match a search.

import { field, html } from "../widgets/markup.js";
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
    region,
    external_id: external,
    starts_at: starts,
    time_zone: zone,
  } = showing;
  searchTextCache.set(showing, byLanguage);
  return (byLanguage[language()] ??=
    ` ${normalizeForSearch([id, title, ...Object.values(titles ?? {}), venue, hall, region, external, formatDateTime(starts, zone)].join(" "))} `.replaceAll(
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
    const isHallNumber = showings.some(({ hall }) => hall && ` ${normalizeForSearch(hall)} `.includes(phrase));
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
 * @param {Pick<Shell, "showings" | "now">} shell @param {string} search */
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
  const found = shell.venue.ownFirst(matchingShowings(shell, shell.search)).slice(0, MAX_LISTED_SHOWINGS);
  return [
    ...shell.showings.filter((candidate) => candidate.showing === selected && !found.includes(candidate)),
    ...found,
  ];
}

/** The `only` query parameter, which limits a response to the listed showings. @param {Shell} shell */
export const listedShowingsParam = (shell) => ({
  only: hasManyShowings(shell)
    ? listedShowings(shell)
        .map(({ showing }) => showing)
        .join(",") || shell.showings[0].showing
    : null,
});

/** The search field, if the opening has enough showings to need one. All screens share its text.
 * @param {Shell} shell @param {() => unknown} [onChange] Renders the list of showings again */
export function searchField(shell, onChange) {
  if (!hasManyShowings(shell)) return "";
  const count = html("small", { role: "status" });
  const updateCount = () => {
    const { length } = matchingShowings(shell, shell.search);
    const [shownCount, total] = [Math.min(length, MAX_LISTED_SHOWINGS), length].map(number);
    count.textContent = length > 0 ? messages.matchCount(shownCount, total) : messages.noMatches;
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
  return html("div", { class: "showing-search" }, field(messages.searchLabel, input), count);
}
