// @ts-check
// The form that changes prices and ticket types for one showing, or for all showings in its hall.

import { amountInput, amountTexts, parsePrice, parsePrices, invalidAmountMessage } from "../prices/amounts.js";
import { selectInput, currencies } from "../widgets/draft-fields.js";
import { currencyOf, withOverrides, typeTitle } from "../prices/fares.js";
import { field, html } from "../widgets/markup.js";
import { money } from "../localization/localization.js";
import { ticketTypesOf, ticketTypesError, editableTypes, typesEditor } from "../prices/ticket-types.js";
import { messages } from "./messages/showings.messages.js";
import { units } from "../localization/messages/units.messages.js";

/** @typedef {import("../shell/shell.js").Showing} Showing */

/** @param {Record<string, import("../localization/localization.js").Price>} [prices] */
const formatPrices = (prices = {}) =>
  Object.entries(prices)
    .map(([category, price]) => `${category} ${money(price)}`)
    .join(", ");

/**
 * @param {import("../shell/shell.js").Shell} shell @param {Showing} showing @param {import("../prices/fares.js").PriceList} plan
 * @param {import("../prices/ticket-types.js").EditableTicketType[]} types Edited in place
 * @returns {import("./change-kinds.js").ChangeKind}
 */
export function priceChange(shell, showing, plan, types) {
  const currentPrices = withOverrides(plan, showing.prices);
  const amounts = amountTexts(currentPrices.category_prices);
  const categories = [...new Set(plan.categories.values())].filter(Boolean);
  const showingsInHall = () =>
    shell.showings.filter(
      (other) => other.plan === showing.plan && (!other.cancelled || other.showing === showing.showing),
    );
  const currencySelect = selectInput("currency", currencies(""), "");
  const currency = () => currencyOf(currentPrices) || currencySelect.value;
  const [applyToHall, resetCheckbox] = ["everywhere", "reset"].map((name) => html("input", { type: "checkbox", name }));
  const showings = () => (applyToHall.checked ? showingsInHall() : [showing]);
  const hallCount = units.showings(showingsInHall().length);
  const editor = html(
    "div",
    { class: "fields" },
    !currencyOf(currentPrices) && field(messages.currency, currencySelect),
    categories.map((category) =>
      field(
        `${category} ${currencyOf(currentPrices) && `(${currencyOf(currentPrices)})`}`,
        amountInput(amounts, category, { "data-category": category }),
      ),
    ),
    typesEditor(types, categories, plan.ticket_types.length > 0),
  );
  resetCheckbox.addEventListener("input", () => {
    editor.hidden = resetCheckbox.checked;
  });

  function validationError() {
    if (resetCheckbox.checked) return false;
    if (!currency()) return messages.chooseCurrency;
    const invalid = [...amounts].find(
      ([category, text]) => (text.trim() || category in plan.category_prices) && !parsePrice(text, currency()),
    );
    return invalid ? `${invalid[0]}: ${invalidAmountMessage()}` : ticketTypesError(types, currency());
  }

  /** A showing's price overrides. They include only what differs from the plan, so that the other prices follow if the
   * plan is replaced later.
   * @param {Showing} target @returns {import("../prices/fares.js").Prices} */
  function pricesFor(target) {
    if (resetCheckbox.checked) return {};
    const differing = Object.entries(parsePrices(amounts, currency())).filter(
      ([category, { amount }]) => amount !== plan.category_prices[category]?.amount,
    );
    const [edited, planned] = [types, editableTypes(plan.ticket_types)].map((list) => ticketTypesOf(list, currency()));
    return {
      category_prices: Object.fromEntries(differing),
      seat_prices: target.prices?.seat_prices,
      ticket_types: JSON.stringify(edited) === JSON.stringify(planned) ? [] : edited,
    };
  }

  return {
    name: [messages.pricesKind, messages.pricesKindHint],
    fields: [
      editor,
      html(
        "div",
        { class: "wide" },
        showingsInHall().length > 1 && html("label", { class: "tick" }, applyToHall, messages.applyToHall(hallCount)),
        html("label", { class: "tick" }, resetCheckbox, messages.restorePlanPrices),
      ),
    ],
    deed: messages.savePrices,
    follows() {
      if (validationError()) return [validationError()];
      const {
        category_prices: standard,
        seat_prices: seatPrices,
        ticket_types: newTypes,
      } = withOverrides(plan, pricesFor(showing));
      const [count, seatPriceCount] = [units.showings(showings().length), Object.keys(seatPrices).length];
      const priceSignature = (/** @type {Showing} */ { prices }) =>
        JSON.stringify([prices?.category_prices ?? {}, prices?.ticket_types ?? []]);
      const differing = showings().filter((target) => priceSignature(target) !== priceSignature(showing)).length;
      return [
        messages.pricesEffect(count),
        `${newTypes[0] ? typeTitle(newTypes, newTypes[0].name) : messages.standardPrices}: ${formatPrices(standard) || messages.none}`,
        ...newTypes
          .slice(1)
          .map(({ name, category_prices: prices }) => `${typeTitle(newTypes, name)}: ${formatPrices(prices)}`),
        differing > 0 && messages.otherPricesReplaced(differing),
        seatPriceCount > 0 && messages.seatPricesKept(seatPriceCount),
        messages.existingPricesKept,
      ];
    },
    async patch() {
      const problem = validationError();
      if (problem) shell.tell(problem, true);
      return problem ? null : { prices: pricesFor(showing) };
    },
    others: () =>
      showings()
        .filter((target) => target.showing !== showing.showing)
        .map((target) => [target.showing, { prices: pricesFor(target) }]),
  };
}
