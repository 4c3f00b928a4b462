// @ts-check
// Asks what a price table is for. A rise, a special event and an outdated table look alike, so nothing is preselected.

import { allAmounts, changedAmounts } from "./price-texts.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { html } from "../widgets/markup.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @typedef {"new_standard" | "one_off_prices" | "bands_only"} Purpose An option of `POST /v1/schedule-checks`
 *
 * @typedef {object} TableDifference A hall whose standard prices differ from a table's
 * @property {string} place The hall's venue and name
 * @property {import("./fares.js").Prices} before The hall's standard prices
 * @property {import("./fares.js").Prices} after The table's
 * @property {import("./fares.js").Prices} [inherited] The part of `after` that the table omits and the hall supplies
 */

/** @type {Purpose[]} */
export const PURPOSES = ["new_standard", "one_off_prices", "bands_only"];

/** Groups the halls that have the same amounts, and omits those without any.
 * @param {TableDifference[]} differences @param {(difference: TableDifference) => string[]} amountsOf */
export const amountsByHalls = (differences, amountsOf) =>
  [...groupBy(differences, (difference) => shortList(amountsOf(difference)))].flatMap(([amounts, halls]) =>
    amounts ? { amounts, places: shortList(halls.map(({ place }) => place)) } : [],
  );

/** @param {TableDifference[]} differences
 * @param {{chosen?: Purpose, choose: (purpose: Purpose) => unknown, hints: Record<Purpose, string>}} options */
export function purposeQuestion(differences, { chosen, choose, hints }) {
  const changed = amountsByHalls(differences, ({ before, after }) => changedAmounts(before, after));
  const inherited =
    chosen && chosen !== "new_standard" ? [] : amountsByHalls(differences, (it) => allAmounts(it.inherited ?? {}));
  const choice = (/** @type {Purpose} */ value) =>
    html(
      "label",
      { class: "tick" },
      html("input", {
        type: "radio",
        id: `purpose-${value}`,
        name: "table-purpose",
        value,
        required: true,
        checked: value === chosen,
        onchange: () => choose(value),
      }),
      html("span", {}, html("b", {}, messages.purposes[value]), html("br"), hints[value]),
    );

  return html(
    "fieldset",
    { class: "step table-purpose" },
    html("legend", {}, messages.purposeTitle),
    html("p", {}, messages.tableDiffers),
    changed.map(({ places, amounts }) => html("p", {}, `${places}: `, html("b", {}, amounts))),
    PURPOSES.map(choice),
    inherited.map(({ places, amounts }) =>
      html("p", { "data-note": "inherited-prices" }, html("small", {}, messages.inheritedPrices(places, amounts))),
    ),
  );
}
