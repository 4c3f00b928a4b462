// @ts-check
// Shows what an import or a copy would do to an opening's showings, with the button that does it.

import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { button, definitionList, html, table } from "../widgets/markup.js";
import { formatDay } from "./programme-days.js";
import { formatTime, formatDateTime, number, showingName, localizedTitle } from "../localization/localization.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/schedule.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("../widgets/markup.js").Content} Content
 * @typedef {Pick<import("../shell/shell.js").Showing, "showing" | "title" | "titles" | "starts_at" | "ends_at" | "time_zone" | "plan" | "hall" | "venue" | "region" | "prices" | "cancelled"> & {band?: string}} ScheduledShowing
 * @typedef {{plan: string, name: string, venue?: string}} NewHall
 *
 * @typedef {object} ScheduleLine
 * @property {keyof typeof messages.changes} change
 * @property {ScheduledShowing} showing As it would be afterwards
 * @property {(keyof typeof messages.fields)[]} [fields] The fields that change
 * @property {ScheduledShowing} [before] A changed showing as it is now
 * @property {ScheduledShowing} [original] The showing that this one is a copy of
 * @property {string} [local] The wall-clock time of a copy, if the clocks skip it
 *
 * @typedef {object} ScheduleTarget A draft or a published opening
 * @property {string} zone The time zone of showings that have none
 * @property {boolean} isDraft
 * @property {() => Promise<ScheduledShowing[]>} showings
 * @property {(showing: ScheduledShowing) => string} hallOf Identifies the room that a showing occupies
 * @property {() => Promise<{programme: {halls: NewHall[], showings: ScheduledShowing[]}, zone?: string}>} describe
 *   The `programme` for `POST /v1/schedule-checks`, and the time zone of the file's times unless each hall has its own
 * @property {(lines: ScheduleLine[], newHalls: NewHall[]) => unknown} apply
 * @property {(lines: ScheduleLine[]) => Content} [notes] Consequences to show in a preview
 * @property {(check: import("./schedule-import.js").ScheduleCheck, checkAgain: () => unknown) => Content} [remedies]
 *   Form controls with which staff add the halls and prices that the schedule file uses but the opening lacks
 * @property {() => void} [reset] Forgets the halls that were supplied for the previous file
 */

const PAGE_ROWS = 100;
/** The kinds of change, in the preview's order. Conflicts come first, so that hundreds of new showings cannot hide
 * them.
 * @type {ScheduleLine["change"][]} */
const CHANGES = [
  "overlap",
  "no-such-time",
  "removed",
  "changed",
  "sold",
  "cancelled",
  "kept",
  "new",
  "past",
  "unchanged",
];

/** @param {ScheduleLine} line */
export const isChange = ({ change }) => ["new", "changed", "removed"].includes(change);

/** Names a field that changes, with its current value if that is short.
 * @param {keyof typeof messages.fields} name @param {ScheduledShowing | undefined} before @param {string} zone */
function changedField(name, before, zone) {
  /** @type {Record<string, string | null | undefined>} */
  const values = {
    title: before?.title,
    starts_at: before && formatTime(before.starts_at, zone),
    ends_at: before?.ends_at && formatTime(before.ends_at, zone),
    venue: before?.venue,
    band: before?.band,
  };
  const value = values[name];
  return value ? messages.fieldWas(messages.fields[name], value) : messages.fields[name];
}

/** @param {ScheduleLine} line @param {string} defaultZone */
function row({ change, showing, fields = [], before, local }, defaultZone) {
  const zone = showing.time_zone ?? defaultZone;
  const end = showing.ends_at ? `–${formatTime(showing.ends_at, zone)}` : "";
  return [
    local ? `${formatDay(local.slice(0, 10))} ${local.slice(11)}` : formatDateTime(showing.starts_at, zone) + end,
    [showingName(showing), showing.band && html("small", {}, showing.band)],
    [
      messages.changes[change],
      fields.length > 0 && html("small", {}, fields.map((name) => changedField(name, before, zone)).join(", ")),
    ],
  ];
}

/** @param {ScheduleLine[]} lines @param {string} zone */
function linesTable(lines, zone) {
  const area = html("div", { class: "schedule-lines" });
  const show = (/** @type {number} */ first) => {
    const page = lines.slice(first, first + PAGE_ROWS);
    const pageButton = (/** @type {string} */ name, /** @type {string} */ label, /** @type {number} */ target) =>
      button(
        label,
        () => {
          show(target);
          /** @type {HTMLElement} */ (area.firstElementChild).focus();
        },
        { name, disabled: target < 0 || target >= lines.length },
      );
    const headers = [messages.timeColumn, messages.showingColumn, messages.changeColumn];
    area.replaceChildren(
      table(
        messages.preview,
        headers,
        page.map((line) => row(line, zone)),
      ),
      lines.length > PAGE_ROWS
        ? html(
            "p",
            { class: "pages" },
            pageButton("previous-lines", messages.previousPage, first - PAGE_ROWS),
            pageButton("next-lines", messages.nextPage, first + PAGE_ROWS),
            messages.pageRange(number(first + 1), number(first + page.length), number(lines.length)),
          )
        : "",
    );
  };
  show(0);
  return area;
}

/** @param {ScheduledShowing[]} showings @param {string} zone */
function overview(showings, zone) {
  const names = (/** @type {(showing: ScheduledShowing) => string | null | undefined} */ nameOf) => {
    const distinct = [...new Set(showings.flatMap((showing) => nameOf(showing) || []))];
    return distinct.length > 1 ? `${shortList(distinct)} (${number(distinct.length)})` : distinct[0];
  };
  const byStart = showings.toSorted((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
  const startOf = (/** @type {ScheduledShowing} */ { starts_at: at, time_zone: own }) =>
    formatDateTime(at, own ?? zone);
  return [
    [messages.period, byStart.length > 1 && `${startOf(byStart[0])} – ${startOf(byStart[byStart.length - 1])}`],
    [messages.timeZone, names((showing) => showing.time_zone ?? zone)],
    [messages.films, names(localizedTitle)],
    [messages.halls, names(showingPlace)],
    [messages.bands, names((showing) => showing.band)],
  ];
}

/**
 * @param {ScheduleTarget} target
 * @param {ScheduleLine[]} lines
 * @param {{facts?: Content[][], confirm: (showings: string) => string, apply: () => unknown, discard: () => unknown}} options
 */
export function schedulePreview(target, lines, { facts = [], confirm, apply, discard }) {
  const byChange = groupBy(lines, ({ change }) => change);
  const present = CHANGES.filter((change) => byChange.has(change));
  const changes = lines.filter(isChange);
  const listed = present.flatMap((change) => (change === "unchanged" ? [] : (byChange.get(change) ?? [])));
  const incoming = changes.filter(({ change }) => change !== "removed").map(({ showing }) => showing);
  return html(
    "div",
    { class: "step schedule-preview" },
    html(
      "p",
      { role: "status" },
      html("b", {}, changes.length === 0 && `${messages.nothingToChange} `),
      present.map((change) => `${messages.changes[change]}: ${number(byChange.get(change)?.length ?? 0)}`).join(" · "),
    ),
    definitionList([...overview(incoming, target.zone), ...facts]),
    listed.length > 0 && linesTable(listed, target.zone),
    target.notes?.(changes),
    html(
      "p",
      { class: "acts" },
      changes.length > 0 &&
        button(confirm(units.showings(changes.length)), apply, { class: "main", name: "apply-schedule" }),
      button(changes.length > 0 ? messages.cancel : messages.close, discard, { name: "discard-schedule" }),
    ),
  );
}
