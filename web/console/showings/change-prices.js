// @ts-check
// The form that changes prices and ticket types for one showing, for all showings in its hall, or from now on.

import { amountInput, amountTexts, parsePrice, parsePrices, invalidAmountMessage } from "../prices/amounts.js";
import { selectInput, currencies } from "../widgets/draft-fields.js";
import { currencyOf, withOverrides, typeTitle } from "../prices/fares.js";
import { field, html } from "../widgets/markup.js";
import { hasSameAmounts } from "../prices/price-texts.js";
import { isSameRoom, offerToOtherOpenings, planPriceChanges } from "../prices/standard-prices.js";
import { plannedShowings, sendRequests } from "../schedule/planned-requests.js";
import { standardChangeText } from "../schedule/sale-summary.js";
import { hallFinder, placeName, statedHalls } from "../schedule/stated-halls.js";
import { confirmDialog } from "../widgets/dialogs.js";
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

/** @param {import("../schedule/sale-summary.js").StandardChange[]} changes @param {number} showingCount */
const confirmStandards = (changes, showingCount) =>
  confirmDialog({
    title: messages.standardTitle,
    lines: [
      ...new Set(changes.map((change) => `${placeName(change)}: ${standardChangeText(change)}`)),
      messages.standardReprices(units.showings(showingCount)),
      messages.standardChanges,
    ],
    no: messages.goBack,
    yes: messages.savePrices,
  });

/**
 * @param {import("../shell/shell.js").Shell} shell @param {Showing} showing @param {import("../prices/fares.js").PriceList} plan
 * @param {import("../prices/ticket-types.js").EditableTicketType[]} types Edited in place
 * @param {import("../prices/fares.js").Prices} hallStandard
 * @returns {import("./change-kinds.js").ChangeKind}
 */
export function priceChange(shell, showing, plan, types, hallStandard) {
  const opening = shell.selected;
  const currentPrices = withOverrides(plan, showing.prices);
  const amounts = amountTexts(currentPrices.category_prices);
  const categories = [...new Set(plan.categories.values())].filter(Boolean);
  const showingsInHall = () =>
    shell.showings.filter(
      (other) => other.plan === showing.plan && (!other.cancelled || other.showing === showing.showing),
    );
  const currencySelect = selectInput("currency", currencies(""), "");
  const currency = () => currencyOf(currentPrices) || currencySelect.value;
  const [applyToHall, fromNowOn, resetCheckbox] = ["everywhere", "from-now-on", "reset"].map((name) =>
    html("input", { type: "checkbox", name }),
  );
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
    if (resetCheckbox.checked) return hallStandard;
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

  /** Returns a change for each hall with a chosen showing. A new standard also covers the hall's other layouts.
   * @returns {Promise<import("../prices/standard-prices.js").PriceChange[]>} */
  async function hallChanges() {
    const halls = await statedHalls(opening);
    const hallOf = hallFinder(halls);
    const own = hallOf(showing);
    return halls.flatMap((hall) => {
      const ids = showings().flatMap((target) => (hallOf(target) === hall ? target.showing : []));
      const isOtherLayout = own && isSameRoom(hall, own) && hasSameAmounts(hall.standard.prices, own.standard.prices);
      if (ids.length === 0 && !(fromNowOn.checked && isOtherLayout)) return [];

      const { category_prices, ticket_types } = withOverrides(plan, pricesFor(showing));
      const { seat_prices } = fromNowOn.checked ? hall.standard.prices : plan;
      const prices = resetCheckbox.checked ? hall.standard.prices : { category_prices, ticket_types, seat_prices };
      return { hall, prices, showings: ids, from_now_on: fromNowOn.checked, resets_seat_prices: resetCheckbox.checked };
    });
  }

  /** @param {string} reason */
  async function save(reason) {
    const problem = validationError();
    if (problem) return shell.tell(problem, true);

    const changes = await hallChanges();
    const requests = await planPriceChanges(shell, opening, changes);
    if (requests.length === 0) return shell.tell(messages.nothingChanged, true);

    const { length: count } = plannedShowings(requests).change;
    const standards = changes
      .filter((change) => change.from_now_on)
      .map(({ hall, prices }) => ({ ...hall, before: hall.standard.prices, after: prices }));
    if (standards.length > 0 && !(await confirmStandards(standards, count))) return;

    const done = count > 1 ? messages.showingsUpdated(count) : messages.showingUpdated;
    if (await sendRequests(shell, opening.opening, requests, done, reason))
      await offerToOtherOpenings(shell, opening, standards);
  }

  return {
    name: [messages.pricesKind, messages.pricesKindHint],
    fields: [
      editor,
      html(
        "div",
        { class: "wide" },
        html("label", { class: "tick" }, fromNowOn, messages.fromNowOn),
        showingsInHall().length > 1 && html("label", { class: "tick" }, applyToHall, messages.applyToHall(hallCount)),
        html("label", { class: "tick" }, resetCheckbox, messages.restoreStandard),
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
        fromNowOn.checked && !applyToHall.checked ? messages.fromNowOnEffect : messages.pricesEffect(count),
        `${newTypes[0] ? typeTitle(newTypes, newTypes[0].name) : messages.newPrices}: ${formatPrices(standard) || messages.none}`,
        ...newTypes
          .slice(1)
          .map(({ name, category_prices: prices }) => `${typeTitle(newTypes, name)}: ${formatPrices(prices)}`),
        differing > 0 && messages.otherPricesReplaced(differing),
        seatPriceCount > 0 && messages.seatPricesKept(seatPriceCount),
        fromNowOn.checked ? messages.standardChanges : messages.standardKept,
        messages.existingPricesKept,
      ];
    },
    save,
  };
}
