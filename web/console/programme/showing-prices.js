// @ts-check
// The part of "Add a showing" that chooses between the hall's standard prices and those of the film's other showing.

import { hallName } from "./day-layout.js";
import { categoriesOf, pricesLike, suggestedPrice } from "./new-showing.js";
import { amountText, invalidAmountMessage, parsePrice } from "../prices/amounts.js";
import { currencyOf, withOverrides } from "../prices/fares.js";
import { allAmounts, hasSameAmounts } from "../prices/price-texts.js";
import { selectInput } from "../widgets/draft-fields.js";
import { field, html, redraw } from "../widgets/markup.js";
import { formatDateTime } from "../localization/localization.js";
import { messages } from "./messages/venue-day.messages.js";

/**
 * @import { PriceModel } from "./film-choices.js"
 * @import { ChosenHall, ShowingPrices } from "./new-showing.js"
 * @import { Price } from "../prices/fares.js"
 */

const AMOUNT_PREFIX = "amount-";

/** Whether the model's prices would make the showing cost other than its hall's standard.
 * @param {ChosenHall} hall @param {PriceModel} model */
export function differsFromStandard(hall, { prices }) {
  const suggested = categoriesOf(hall).map((category) => [category, suggestedPrice(prices, category)]);
  if (suggested.some(([, price]) => !price)) return true;

  const copied = pricesLike(hall, prices, new Map(/** @type {[string, Price][]} */ (suggested)));
  return !hasSameAmounts(hall.standard, withOverrides(hall.standard, copied));
}

export class ShowingPriceFields {
  /** What staff have chosen in the menu, as opposed to what it proposes. A control, so that it outlasts a change of
   * language. */
  #answer = html("input", { type: "hidden", name: "prices-answer" });
  #menu = selectInput("prices", [], "", (value) => {
    this.#answer.value = value;
    this.#showAmounts();
  });
  #amountArea = html("div", { class: "amounts" });
  /** The amounts that staff have typed, by category. @type {Map<string, string>} */
  #typed = new Map();
  /** @type {ChosenHall | undefined} */
  #hall;
  /** @type {PriceModel | undefined} */
  #model;
  fields = [field(messages.prices, this.#menu), this.#answer, this.#amountArea];
  summary = html("p", { class: "soft price-text" });

  /** The showing whose prices staff have chosen. It stays the model on another day and in another hall. */
  get chosenModel() {
    return this.#answer.value === "model" ? this.#model : undefined;
  }

  /** Forgets what staff have entered, which was about another film. */
  reset() {
    this.#answer.value = "";
    this.#typed.clear();
    this.#model = undefined;
  }

  /** @param {Record<string, string>} values By control name */
  restore(values) {
    this.#answer.value = values[this.#answer.name] ?? "";
    for (const [name, text] of Object.entries(this.#answer.value === "model" ? values : {}))
      if (name.startsWith(AMOUNT_PREFIX)) this.#typed.set(name.slice(AMOUNT_PREFIX.length), text);
  }

  /** Empties the controls while the hall is being read. What staff have entered comes back with `show`. */
  clear() {
    this.#hall = undefined;
    this.#menu.required = false;
    this.#menu.replaceChildren();
    this.#showAmounts();
  }

  /** @param {ChosenHall} hall @param {PriceModel | undefined} model
   * @param {boolean} isOpenQuestion Whether only staff can know which prices apply */
  show(hall, model, isOpenQuestion) {
    this.#hall = hall;
    // In a hall that is new to the opening, the standard prices are those of another sale.
    this.#model = model && (hall.isNew || currencyOf(model.prices)) ? model : undefined;
    const { showing } = this.#model ?? {};
    const copyText =
      showing && messages.pricesAs(formatDateTime(showing.starts_at, showing.time_zone), hallName(showing));

    this.#menu.required = Boolean(showing) && isOpenQuestion;
    this.#menu.replaceChildren(
      this.#menu.required ? html("option", { value: "" }, messages.choosePrices) : "",
      html("option", { value: "standard" }, messages.standardPrices),
      copyText ? html("option", { value: "model", selected: hall.isNew && !isOpenQuestion }, copyText) : "",
    );
    if (this.#answer.value === "standard" || this.chosenModel) this.#menu.value = this.#answer.value;
    this.#showAmounts();
  }

  /** Asks for an amount for each of the hall's categories, because the other showing's hall may have different ones. */
  #showAmounts() {
    const prices = this.#menu.value === "model" ? this.#model?.prices : undefined;
    const currency = prices && currencyOf(prices);
    const fields = (this.#hall && currency ? categoriesOf(this.#hall) : []).map((category) => {
      const input = html("input", {
        name: AMOUNT_PREFIX + category,
        required: true,
        size: 7,
        inputmode: "decimal",
        autocomplete: "off",
        value: this.#typed.get(category) ?? (prices && amountText(suggestedPrice(prices, category))),
        oninput: ({ target }) => {
          this.#answer.value = "model";
          this.#typed.set(category, target.value);
          this.#showSummary();
        },
      });
      return field(`${category || messages.otherSeats} (${currency})`, input);
    });
    this.#amountArea.replaceChildren(...fields);
    this.#showSummary();
  }

  /** The prices that replace the standard ones, or null. An invalid amount also keeps the form from being sent.
   * @returns {ShowingPrices | null} */
  entered() {
    const [hall, model] = [this.#hall, this.#model];
    if (!hall || !model || this.#menu.value !== "model") return null;

    const byCategory = new Map();
    for (const input of this.#amountArea.querySelectorAll("input")) {
      const price = parsePrice(input.value, currencyOf(model.prices));
      input.setCustomValidity(price ? "" : invalidAmountMessage());
      byCategory.set(input.name.slice(AMOUNT_PREFIX.length), price);
    }
    const prices = pricesLike(hall, model.prices, byCategory);

    // A band belongs to its hall. An unedited copy in that hall is in the band too, and follows its later changes.
    const { opening, plan, price_basis: basis } = model.showing;
    const isSameHall = opening === hall.opening.opening && plan === hall.stated.plan;
    const isUnedited = hasSameAmounts({ ...prices, seat_prices: {} }, { ...model.prices, seat_prices: {} });
    const isStandard = basis === "standard" && hasSameAmounts(hall.standard, withOverrides(hall.standard, prices));
    const keepsBasis = isSameHall && isUnedited && (typeof basis === "object" || isStandard);
    return { prices, price_basis: (keepsBasis && basis) || "own" };
  }

  #showSummary() {
    const hall = this.#hall;
    if (!hall || !this.#menu.value) return redraw(this.summary);

    const entered = this.entered()?.prices;
    const planPrices = { ...hall.standard, seat_prices: hall.plan.details.seat_prices ?? {} };
    const prices = entered && !hall.isNew ? withOverrides(planPrices, entered) : (entered ?? hall.standard);
    redraw(this.summary, allAmounts(prices).join(" · ") || messages.noPrices);
  }
}
