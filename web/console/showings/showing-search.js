// @ts-check
// An opening may have thousands of showings. Screens then list the next ones that match a search.

import { field, html } from "../widgets/markup.js";
import { language, moment, number, say } from "../localization/localization.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("../shell/shell.js").Showing} Showing
 */

/** Up to this many are all listed. */
const MANY = 100;
const LISTED = 42;
/** A showing counts as upcoming for this long after its start. */
const RUNNING_MS = 3_600_000;
const TYPING_MS = 250;

const folded = (/** @type {string} */ text) => text.normalize("NFKC").toLowerCase();
/** Formatting thousands of times at each keystroke would be slow. @type {WeakMap<Showing, Record<string, string>>} */
const texts = new WeakMap();

/** @param {Showing} showing */
function textOf(showing) {
  const known = texts.get(showing) ?? {};
  const { showing: id, title, titles, venue, region, external_id: external, starts_at: starts, time_zone: zone } = showing;
  texts.set(showing, known);
  return known[language()] ??= ` ${folded([id, title, ...Object.values(titles ?? {}), venue, region, external, moment(starts, zone)].join(" "))} `.replaceAll(",", " ");
}

/** @param {Shell} shell */
export const hasMany = ({ showings }) => showings.length > MANY;

/** The showings that have every word of `search`, upcoming ones first. A number must match whole: "hall 1" is not "hall 12".
 * @param {Shell} shell @param {string} search */
export function matching(shell, search) {
  const words = folded(search).split(/[\s,]+/).filter(Boolean).map((word) => (/^\d+$/.test(word) ? ` ${word} ` : word));
  const found = shell.showings.filter((showing) => words.every((word) => textOf(showing).includes(word)));
  const next = Math.max(found.findIndex(({ starts_at: at }) => Date.parse(at) + RUNNING_MS > shell.now()), 0);
  return [...found.slice(next), ...found.slice(0, next)];
}

/** The showings for a screen to list, including the one that it has open.
 * @param {Shell} shell @param {string | null} [open] @param {string} [search] */
export function listed(shell, open = shell.asked.get("showing"), search = shell.search) {
  if (!hasMany(shell)) return shell.showings;
  const found = matching(shell, search).slice(0, LISTED);
  return [...shell.showings.filter((one) => one.showing === open && !found.includes(one)), ...found];
}

/** The query parameter that asks for the figures of just those. @param {Shell} shell */
export const onlyListed = (shell) => ({ only: hasMany(shell) ? listed(shell).map(({ showing }) => showing).join(",") || shell.showings[0].showing : null });

/** The search field, if the opening needs one. All screens share its text. @param {Shell} shell @param {() => unknown} [show] Lists the showings again */
export function searchField(shell, show) {
  if (!hasMany(shell)) return "";
  const count = html("small", { role: "status" });
  const tell = () => {
    const { length } = matching(shell, shell.search);
    const [some, all] = [Math.min(length, LISTED), length].map(number);
    count.textContent = length > 0 ? say(`${some} of ${all} showings`, `${all}개 회차 중 ${some}개`) : say("No showing matches", "일치하는 회차가 없습니다");
  };
  let typing = 0;
  const input = html("input", {
    name: "showing-search", type: "search", value: shell.search, autocomplete: "off", placeholder: say("Venue, hall, day or time", "장소, 상영관, 날짜, 시간"),
    oninput() {
      shell.search = input.value;
      tell();
      show?.();
      clearTimeout(typing);
      typing = window.setTimeout(() => shell.refresh(), TYPING_MS);
    },
  });
  tell();
  return html("div", { class: "showing-search" }, field(say("Find a showing", "회차 찾기"), input), count);
}
