// @ts-check
// Shows what an import or a copy would do to an opening's showings, with the button that does it.

import { salesText } from "./showing-questions.js";
import { differences, priceDifference, priceText, proposedDifferences } from "./differences.js";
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
 * @typedef {Pick<import("../shell/shell.js").Showing, "showing" | "title" | "titles" | "starts_at" | "ends_at" | "time_zone" | "plan" | "hall" | "venue" | "region" | "prices" | "cancelled" | "venue_name" | "hall_name" | "shares_hall" | "sale_ended"> & import("./known-films.js").FilmDetails & {band?: string, price_basis?: import("../prices/fares.js").PriceBasis | null, import_mark?: string}} ScheduledShowing
 * @typedef {{plan: string, name: string, venue?: string}} NewHall
 *
 * @typedef {import("../prices/fares.js").Prices} Prices
 * @typedef {NewHall & {venue_name?: string, hall_name?: string, categories?: string[], prices?: Prices, bands?: Record<string, Prices>, remembered_bands?: string[], price_group?: import("../prices/price-table.js").PriceGroup, stated?: import("./stated-halls.js").StatedHall}} ProgrammeHall
 * @typedef {ProgrammeHall & {isDraft: boolean, blocks: import("./stated-halls.js").Block[], later?: import("./stated-halls.js").LaterPrices[], origin?: string, inherited?: Prices}} PricedHall
 *   `origin` is the opening whose standard prices a draft's hall has. `inherited` has those that a price table omits.
 *
 * @typedef {object} Programme The `programme` of `POST /v1/schedule-checks`
 * @property {ProgrammeHall[]} halls
 * @property {ScheduledShowing[]} showings
 * @property {Record<string, number>} [sold]
 * @property {Record<string, number>} [bookings]
 * @property {string} [closes_at]
 * @property {boolean} [rehearsal]
 *
 * @typedef {object} ScheduleLine
 * @property {keyof typeof messages.changes} change
 * @property {ScheduledShowing} showing As it would be afterwards
 * @property {(keyof typeof messages.fields)[]} [fields] The fields that change
 * @property {ScheduledShowing} [before] The showing as it is now
 * @property {ScheduledShowing} [proposed] The showing as the file has it, if that needs an answer
 * @property {{bookings: number, seats: number}} [sales] Set if seats are booked or held
 * @property {boolean} [isOpenQuestion] Set if staff have yet to decide between the showing and `proposed`
 * @property {boolean} [isStaffChanged] Set if that is because they have changed the showing
 * @property {boolean} [keeps_own_prices] Set if the showing does not get the price table's standard prices
 * @property {PricedHall} [hall]
 * @property {PricedHall} [beforeHall]
 * @property {PricedHall} [proposedHall] Differs from `beforeHall` if staff have moved the showing
 * @property {ScheduledShowing} [original] The showing that this one is a copy of
 * @property {string} [local] The wall-clock time of a copy, if the clocks skip it
 *
 * @typedef {(change?: {hasNewTable?: boolean}) => unknown} CheckAgain
 *
 * @typedef {object} ScheduleTarget A draft or a published opening
 * @property {string} opening Its id
 * @property {string} zone The time zone of showings that have none
 * @property {boolean} isDraft
 * @property {(showing: ScheduledShowing) => string} hallOf Identifies the room that a showing occupies
 * @property {(halls: ProgrammeHall[]) => PricedHall[]} priced Adds what the preview shows of the described halls
 * @property {(isOneOff?: boolean) => Promise<{programme: Programme, zone?: string}>} describe
 *   The `programme` for `POST /v1/schedule-checks`, and the time zone of the file's times unless each hall has its own.
 *   `isOneOff` says whether a price table is an event's
 * @property {(plan: {lines: ScheduleLine[], newHalls?: NewHall[], isOneOff?: boolean, standardChanges?: import("./sale-summary.js").StandardChange[], requests: import("./programme-checks.js").PlannedRequest[]}) => boolean | Promise<boolean>} apply
 *   Returns whether everything was saved
 * @property {(later: ScheduledShowing[], checkAgain: () => unknown) => import("../widgets/markup.js").Child} extension
 *   The button that extends the sale to include the `later` showings
 * @property {(check: import("./schedule-import.js").ScheduleCheck, checkAgain: CheckAgain) => Content} [remedies]
 *   Form controls with which staff add the halls and prices that the schedule file uses but the opening lacks
 * @property {() => void} [reset] Forgets the halls that were supplied for the previous file
 */

const PAGE_ROWS = 100;
/** The kinds of change, in the preview's order. Conflicts come first, so that hundreds of new showings cannot hide
 * them. Only showings with bookings come before them.
 * @type {ScheduleLine["change"][]} */
const CHANGES = [
  "overlap",
  "no-such-time",
  "removed",
  "changed",
  "sold",
  "edited",
  "skipped",
  "cancelled",
  "kept",
  "new",
  "past",
  "unchanged",
];

/** @param {ScheduleLine} line */
export const isChange = ({ change }) => ["new", "changed", "removed"].includes(change);

/** @param {ScheduleLine} line */
export const isImported = ({ change }) => ["new", "changed", "unchanged"].includes(change);

/** @param {ScheduleLine["change"]} change @param {ScheduleTarget} target */
const changeName = (change, { isDraft }) =>
  change === "removed" && !isDraft ? messages.willBeCancelled : messages.changes[change];

/** @param {ScheduleLine} line @param {string} zone */
function details(line, zone) {
  const { change, showing, before, hall } = line;
  return [
    salesText(line),
    ...(change === "changed" && before
      ? [...differences(before, showing, zone), ...priceDifference(before, showing, hall)]
      : []),
    ...(change === "edited" && !line.isOpenQuestion ? proposedDifferences(line, zone).map(messages.inFile) : []),
    change === "new" && priceText(showing, hall),
    line.keeps_own_prices && messages.keepsOwnPrices(priceText(showing, hall)),
  ].map((text) => text && html("small", {}, text));
}

/** @param {ScheduleLine} line @param {ScheduleTarget} target @param {(showing: string) => unknown} [reinstate] */
function row(line, target, reinstate) {
  const { change, showing, local } = line;
  const zone = showing.time_zone ?? target.zone;
  const end = showing.ends_at ? `–${formatTime(showing.ends_at, zone)}` : "";
  return [
    local ? `${formatDay(local.slice(0, 10))} ${local.slice(11)}` : formatDateTime(showing.starts_at, zone) + end,
    [showingName(showing), showing.band && html("small", {}, showing.band)],
    [
      html("div", {}, changeName(change, target)),
      ...details(line, zone),
      change === "edited" &&
        !line.isOpenQuestion &&
        reinstate &&
        button(messages.restoreFromFile, () => reinstate(showing.showing), { name: "restore-from-file" }),
      change === "cancelled" &&
        reinstate &&
        button(messages.reinstate, () => reinstate(showing.showing), { name: "reinstate" }),
    ],
  ];
}

/** @param {ScheduleLine[]} lines @param {(line: ScheduleLine) => Content[]} cells */
function linesTable(lines, cells) {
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
      table(messages.preview, headers, page.map(cells)),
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
  const byStart = [...showings].sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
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
 * @param {object} options
 * @param {HTMLElement} options.summary
 * @param {string | false} [options.otherSaving] The button's label if there is something to save although no showing changes
 * @param {Content[][]} [options.facts]
 * @param {HTMLElement[]} options.warnings
 * @param {HTMLElement[]} options.notes Unlike warnings, they do not question the action
 * @param {(showings: string) => string} options.confirm
 * @param {() => unknown} options.apply
 * @param {() => unknown} options.discard
 * @param {(showing: string) => unknown} [options.reinstate]
 * @param {string | false} [options.undecided] What staff must decide before they can go on
 */
export function schedulePreview(
  target,
  lines,
  { summary, otherSaving, facts = [], warnings, notes, confirm, apply, discard, reinstate, undecided },
) {
  const byChange = groupBy(lines, ({ change }) => change);
  const present = CHANGES.filter((change) => byChange.has(change));
  const changes = lines.filter(isChange);
  const listed = present
    .flatMap((change) => byChange.get(change) ?? [])
    .filter((line) => line.change !== "unchanged" || line.keeps_own_prices)
    .sort((a, b) => Number(!a.sales) - Number(!b.sales));
  const repriced = changes.filter(({ fields = [] }) => fields.includes("prices") || fields.includes("band"));
  const canApply = changes.length > 0 || Boolean(otherSaving);
  const action = changes.length > 0 ? confirm(units.showings(changes.length)) : otherSaving || "";
  const incoming = changes.filter(({ change }) => change !== "removed").map(({ showing }) => showing);

  const applyButton = button(warnings.length > 0 ? messages.anyway(action) : action, apply, {
    class: warnings.length === 0 && "main",
    name: "apply-schedule",
  });
  const obstacle = html("p", { class: "fault" });
  function showObstacle() {
    const hasOpenWarning = warnings.some((warning) => warning.querySelector(":invalid"));
    obstacle.textContent = undecided || (canApply && hasOpenWarning ? messages.pricesUnconfirmed : "");
    obstacle.hidden = !obstacle.textContent;
    applyButton.disabled = !obstacle.hidden;
  }
  showObstacle();

  return html(
    "div",
    { class: "step schedule-preview", onchange: showObstacle },
    summary,
    html(
      "p",
      { role: "status" },
      html("b", {}, !canApply && !undecided && `${messages.nothingToChange} `),
      present
        .map((change) => `${changeName(change, target)}: ${number(byChange.get(change)?.length ?? 0)}`)
        .join(" · "),
    ),
    definitionList([...overview(incoming, target.zone), ...facts]),
    listed.length > 0 && linesTable(listed, (line) => row(line, target, reinstate)),
    repriced.length > 0 && html("p", {}, html("b", {}, messages.repriced(units.showings(repriced.length)))),
    notes,
    warnings.length > 0 && [html("h3", { class: "alarm" }, messages.warningsTitle), ...warnings],
    obstacle,
    html(
      "p",
      { class: "acts" },
      canApply && applyButton,
      button(canApply ? messages.cancel : messages.close, discard, { name: "discard-schedule" }),
    ),
  );
}
