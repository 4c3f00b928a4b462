// @ts-check
// The price bands of a draft's halls: their prices, and the showings that they apply to.

import { bandFieldset } from "../prices/band-editor.js";
import { button, field, form, html } from "../widgets/markup.js";
import { bandKey } from "../prices/band-names.js";
import { bandNamed } from "../prices/price-sheets.js";
import { minutesIntoDay, weekdayName, weekdayOf } from "../schedule/programme-days.js";
import { businessDay } from "../../shared/venue-calendar.js";
import { messages } from "./messages/programme.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("./draft.js").DraftShowing} DraftShowing */

const WEEKDAYS = [1, 2, 3, 4, 5, 6, 0];
const MAX_BAND_NAME_LENGTH = 60;

/** A form that selects showings by weekday and start time.
 * @param {DraftShowing[]} showings @param {(selected: DraftShowing[]) => unknown} onSelect */
function showingSelector(showings, onSelect) {
  const days = WEEKDAYS.map((value) => html("input", { type: "checkbox", name: "weekday", value }));
  const [from, before] = ["band-from", "band-before"].map((name) => html("input", { type: "time", name }));
  const isSelected = (/** @type {DraftShowing} */ { starts: { local } }) => {
    const ticked = days.filter(({ checked }) => checked).map(({ value }) => Number(value));
    const start = minutesIntoDay(local.slice(11));
    return (
      local !== "" &&
      (ticked.length === 0 || ticked.includes(weekdayOf(businessDay(local)))) &&
      (!from.value || start >= minutesIntoDay(from.value)) &&
      // `minutesIntoDay` returns 0 for 05:00, but as an upper bound that time means the end of the programme day.
      (!before.value || start < (minutesIntoDay(before.value) || Infinity))
    );
  };
  return html(
    "details",
    {},
    html("summary", {}, messages.chooseShowings),
    form(
      { class: "fields", oninput: (event) => event.stopPropagation() },
      () => onSelect(showings.filter(isSelected)),
      html(
        "div",
        { class: "wide ticks-inline", role: "group", "aria-label": messages.weekdays },
        days.map((checkbox, index) => html("label", {}, checkbox, weekdayName(WEEKDAYS[index]))),
      ),
      field(messages.startingFrom, from),
      field(messages.startingBefore, before),
      html("button", { name: "assign-band" }, messages.assignBand),
      html("small", { class: "wide" }, messages.assignBandHint),
    ),
  );
}

/**
 * @param {import("./draft.js").StepContext} context @param {import("../prices/price-sheets.js").PriceSheet} sheet
 * @param {string[]} categories @param {DraftShowing[]} showings Those of the halls that the sheet prices
 */
export function bandsEditor({ again: rerender }, sheet, categories, showings) {
  for (const name of new Set(showings.flatMap(({ band }) => band || []))) bandNamed(sheet, name);
  const fieldsets = (sheet.bands ?? []).map((band) => {
    const key = bandKey(band.name);
    const assigned = showings.filter((showing) => showing.band && bandKey(showing.band) === key);
    const assign = (/** @type {DraftShowing[]} */ selected, /** @type {string} */ name) => {
      for (const showing of selected) showing.band = name;
      rerender();
    };
    const remove = () => {
      sheet.bands = sheet.bands?.filter((other) => other !== band);
      assign(assigned, "");
    };
    return bandFieldset(
      sheet,
      band,
      categories,
      html(
        "p",
        { class: "acts" },
        html("span", {}, messages.bandUsage(units.showings(assigned.length))),
        button(messages.removeBand, remove, { name: "remove-band" }),
      ),
      showingSelector(showings, (selected) => assign(selected, band.name)),
    );
  });
  const name = html("input", { name: "band-name", required: true, maxlength: MAX_BAND_NAME_LENGTH, size: 12 });
  const add = () => {
    if (bandKey(name.value)) bandNamed(sheet, name.value.trim());
    rerender();
  };
  return [
    ...fieldsets,
    form(
      { class: "fields" },
      add,
      field(messages.bandName, name),
      html("button", { name: "add-band" }, messages.addBand),
    ),
  ];
}
