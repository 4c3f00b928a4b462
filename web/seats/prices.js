// The price filter. It dims the seats of other categories on the map, and limits the best-available search to the
// selected category.

import { element, fill as renderIfChanged } from "./element.js";
import { sample } from "./seat-figure.js";
import { categoryName } from "./seat-names.js";
import { money } from "../shared/money.js";

export class PriceFilter {
  /** The index of the selected category, or null for all. */
  category = null;

  constructor(onChange) {
    this.box = document.getElementById("prices");
    this.box.addEventListener("change", ({ target }) => {
      this.category = target.value === "" ? null : Number(target.value);
      onChange();
    });
  }

  /** The selected category's name in the API, or null if none is selected. */
  nameIn(hall) {
    return this.category === null ? null : hall?.categories[this.category]?.name || null;
  }

  render({ words, tag, hall }) {
    if (this.hall !== hall) Object.assign(this, { hall, category: null });
    const prices = hall.used.map((categoryIndex) => hall.categories[categoryIndex].price);
    this.box.hidden = prices.length < 2 && !prices[0];
    const radioOption = (value, text, name, tone) =>
      element(
        "label",
        {},
        element("input", { type: "radio", name: "price", value, "aria-label": name }),
        tone ? sample("free", { tone }) : null,
        element("span", { textContent: text }),
      );
    renderIfChanged(this.box, [tag, hall.name, hall.used, hall.categories], () =>
      prices.length < 2
        ? [element("p", { textContent: `${words.price} ${prices[0] ? money(tag, prices[0]) : ""}` })]
        : [
            element("legend", { class: "unseen", textContent: words.price }),
            radioOption("", words.allPrices, words.allPrices),
            ...hall.used.map((categoryIndex) => {
              const { price, tone } = hall.categories[categoryIndex];
              const name = categoryName(words, hall, categoryIndex);
              return radioOption(
                String(categoryIndex),
                price ? money(tag, price) : name,
                [name, price && money(tag, price)].filter(Boolean).join(", "),
                tone,
              );
            }),
          ],
    );
    const chosen = [...this.box.querySelectorAll("input")].find(({ value }) => value === String(this.category ?? ""));
    if (chosen) chosen.checked = true;
  }
}
