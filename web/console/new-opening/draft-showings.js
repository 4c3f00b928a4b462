// @ts-check
// The form fields for the showings in one of a draft's halls. A hall with many showings lists one day at a time.

import { hallName, showingTimes } from "./draft-names.js";
import { selectInput, boundInput, timeField, titleFields } from "../widgets/draft-fields.js";
import { externalIdLabel } from "../showings/external-ids.js";
import { groupBy } from "../widgets/group-by.js";
import { button, field, html } from "../widgets/markup.js";
import { findBand, sheetOf } from "../prices/price-sheets.js";
import { formatDay } from "../schedule/programme-days.js";
import { toLocalTime } from "../localization/venue-time.js";
import { businessDay } from "../../shared/venue-calendar.js";
import { messages } from "./messages/programme.messages.js";
import { units } from "../localization/messages/units.messages.js";

/**
 * @typedef {import("./draft.js").StepContext} StepContext
 * @typedef {import("./draft.js").DraftHall} DraftHall
 * @typedef {import("./draft.js").DraftShowing} DraftShowing
 */

const MAX_SHOWINGS_WITHOUT_DAYS = 10;

/** @param {string} hall @returns {DraftShowing} */
export const blankShowing = (hall) => ({
  hall,
  titles: { en: "", ko: "" },
  starts: { local: "" },
  ends: { local: "" },
});

/** When a showing's title becomes that of another film in the draft, its end becomes that film's too.
 * @param {StepContext} context @param {DraftHall} hall @param {DraftShowing} showing
 * @param {{target: HTMLInputElement}} event */
function followFilm({ draft, changed }, hall, showing, { target }) {
  if (!showing.ends.local || !["en", "ko"].includes(target.name)) return;

  const others = draft.showings.filter((other) => other !== showing);
  const { end } = showingTimes({ ...draft, showings: others })({ ...showing, ends: { local: "" } });
  const input = target.closest("li")?.querySelector("[name=ends]");
  if (!end || !(input instanceof HTMLInputElement)) return;

  input.value = Object.assign(showing.ends, toLocalTime(end, hall.zone ?? draft.zone)).local;
  changed();
}

/** @param {StepContext} context @param {DraftHall} hall @param {DraftShowing} showing @param {string[]} bands */
function showingItem(context, hall, showing, bands) {
  const { draft, changed, again: rerender } = context;
  const setBand = (/** @type {string} */ band) => {
    showing.band = band;
    changed();
  };
  const band = showing.band ? (findBand(sheetOf(hall), showing.band)?.name ?? showing.band) : "";
  const inHall = { ...context, draft: { zone: hall.zone ?? draft.zone } };
  const bandChoices = [["", messages.standardPrices], ...bands.map((name) => [name])];
  return html(
    "li",
    { class: "fields", onchange: (event) => followFilm(context, hall, showing, event) },
    timeField(inHall, messages.starts, "starts", showing.starts),
    timeField(inHall, messages.ends, "ends", showing.ends),
    titleFields(context, showing.titles, hallName(hall)),
    bands.length > 0 && field(messages.band, selectInput("band", bandChoices, band, setBand)),
    field(
      externalIdLabel(),
      boundInput(context, showing, "externalId", { maxlength: 200, autocapitalize: "none", spellcheck: "false" }),
    ),
    button(messages.remove, () => {
      draft.showings.splice(draft.showings.indexOf(showing), 1);
      rerender();
    }),
  );
}

/** @param {StepContext} context @param {DraftHall} hall @param {DraftShowing[]} showings The hall's showings */
export function showingFields(context, hall, showings) {
  const sheet = sheetOf(hall);
  const named = [...new Set(showings.flatMap(({ band }) => band || []))].filter((name) => !findBand(sheet, name));
  const bands = [...(sheet.bands ?? []).map(({ name }) => name), ...named];
  const list = (/** @type {DraftShowing[]} */ listed) =>
    html(
      "ul",
      { class: "dates", "aria-label": messages.showings },
      listed.map((showing) => showingItem(context, hall, showing, bands)),
    );
  if (showings.length <= MAX_SHOWINGS_WITHOUT_DAYS) return list(showings);
  const byStart = [...showings].sort((a, b) => a.starts.local.localeCompare(b.starts.local));
  const byDay = groupBy(byStart, ({ starts }) => businessDay(starts.local));
  const days = [...byDay].filter(([day]) => day);
  const shownDay = days.find(([day]) => day === hall.shownDay)?.[0] ?? days[0]?.[0];
  const choices = days.map(([day, { length }]) => [day, `${formatDay(day)} (${units.showings(length)})`]);
  const showDay = (/** @type {string} */ day) => {
    hall.shownDay = day;
    context.again();
  };
  return [
    html("div", { class: "fields" }, field(messages.day, selectInput("day", choices, shownDay, showDay))),
    // Showings without a start yet are listed on every day.
    list([...(byDay.get(shownDay) ?? []), ...(byDay.get("") ?? [])]),
  ];
}
