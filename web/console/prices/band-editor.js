// @ts-check
// The inputs for a price band's prices, by ticket type and category.

import { amountInput } from "./amounts.js";
import { typeTitle } from "./fares.js";
import { field, html } from "../widgets/markup.js";
import { bandTypes } from "./price-sheets.js";
import { messages } from "./messages/prices.messages.js";

/**
 * Edits `band` in place.
 * @param {import("./price-sheets.js").PriceSheet} sheet @param {import("./price-sheets.js").Band} band
 * @param {string[]} categories @param {import("../widgets/markup.js").Content[]} controls Shown below the prices
 */
export function bandFieldset(sheet, band, categories, ...controls) {
  const types = bandTypes(sheet, band);
  const inputs = (/** @type {string} */ type, /** @type {Map<string, string>} */ amounts, isDefault = true) =>
    html(
      "div",
      { class: "fields" },
      // Seats without a category are sold only at the default type's price.
      (isDefault ? categories : categories.filter(Boolean)).map((category) =>
        field(
          [type && typeTitle(types, type), category].filter(Boolean).join(" · ") || messages.price,
          amountInput(amounts, category, {
            name: "band-amount",
            "data-price": [type, category].filter(Boolean).join(" "),
            placeholder: !isDefault && messages.notSold,
          }),
        ),
      ),
    );
  return html(
    "fieldset",
    { class: "step band", "data-band": band.name },
    html("legend", {}, band.name),
    inputs(types[0]?.name ?? "", band.amounts),
    types.slice(1).map(({ name, amounts }) => inputs(name, amounts, false)),
    ...controls,
  );
}
