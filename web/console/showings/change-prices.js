// @ts-check
// The form that changes prices and ticket types for one showing, or for all showings in its hall.

import {
  amountInput,
  amountsOf as amountTexts,
  priceOf as parsePrice,
  pricesOf as parsePrices,
  unclearAmount as invalidAmountMessage,
} from "../prices/amounts.js";
import { choice as selectInput, currencies } from "../widgets/draft-fields.js";
import { currencyOf, overridden as withOverrides, typeTitle } from "../prices/fares.js";
import { field, html } from "../widgets/markup.js";
import { counted as formatCount, money, say as localize } from "../localization/localization.js";
import {
  ticketTypesOf,
  typeFault as ticketTypesError,
  typedTypes as editableTypes,
  typesEditor,
} from "../prices/ticket-types.js";

/** @typedef {import("../shell/shell.js").Showing} Showing */

/** @param {Record<string, import("../localization/localization.js").Price>} [prices] */
const formatPrices = (prices = {}) =>
  Object.entries(prices)
    .map(([category, price]) => `${category} ${money(price)}`)
    .join(", ");

/**
 * @param {import("../shell/shell.js").Shell} shell @param {Showing} showing @param {import("../prices/fares.js").PriceList} plan
 * @returns {import("./change-kinds.js").ChangeKind}
 */
export function priceChange(shell, showing, plan) {
  const currentPrices = withOverrides(plan, showing.prices);
  const [amounts, types] = [amountTexts(currentPrices.category_prices), editableTypes(currentPrices.ticket_types)];
  const categories = [...new Set(plan.categories.values())].filter(Boolean);
  const showingsInHall = () =>
    shell.showings.filter(
      (other) => other.plan === showing.plan && (!other.cancelled || other.showing === showing.showing),
    );
  const currencySelect = selectInput("currency", currencies(""), "");
  const currency = () => currencyOf(currentPrices) || currencySelect.value;
  const [applyToHall, resetCheckbox] = ["everywhere", "reset"].map((name) => html("input", { type: "checkbox", name }));
  const showings = () => (applyToHall.checked ? showingsInHall() : [showing]);
  const hallCount = formatCount(showingsInHall().length, "showing", "개 회차");
  const editor = html(
    "div",
    { class: "fields" },
    !currencyOf(currentPrices) && field(localize("Currency", "통화"), currencySelect),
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
    if (!currency()) return localize("Choose the currency.", "통화를 고르세요.");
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
    name: localize(
      ["Change prices", "and ticket types; bookings keep theirs"],
      ["가격 변경", "권종 포함, 기존 예매는 그대로"],
    ),
    fields: [
      editor,
      html(
        "div",
        { class: "wide" },
        showingsInHall().length > 1 &&
          html(
            "label",
            { class: "tick" },
            applyToHall,
            localize(`For all ${hallCount} in this hall`, `이 상영관의 ${hallCount} 모두에 적용`),
          ),
        html(
          "label",
          { class: "tick" },
          resetCheckbox,
          localize("Restore the seating plan's prices", "좌석 배치도의 가격으로 되돌리기"),
        ),
      ),
    ],
    deed: localize("Change the prices", "가격 변경하기"),
    follows() {
      if (validationError()) return [validationError()];
      const {
        category_prices: standard,
        seat_prices: seatPrices,
        ticket_types: newTypes,
      } = withOverrides(plan, pricesFor(showing));
      const [count, seatPriceCount] = [
        formatCount(showings().length, "showing", "개 회차"),
        Object.keys(seatPrices).length,
      ];
      const priceSignature = (/** @type {Showing} */ { prices }) =>
        JSON.stringify([prices?.category_prices ?? {}, prices?.ticket_types ?? []]);
      const differing = showings().filter((target) => priceSignature(target) !== priceSignature(showing)).length;
      return [
        localize(`New holds in ${count} get these prices at once.`, `${count}의 새 선점부터 바로 적용됩니다.`),
        `${newTypes[0] ? typeTitle(newTypes, newTypes[0].name) : localize("Standard prices", "기본 가격")}: ${formatPrices(standard) || localize("none", "없음")}`,
        ...newTypes
          .slice(1)
          .map(({ name, category_prices: prices }) => `${typeTitle(newTypes, name)}: ${formatPrices(prices)}`),
        differing > 0 &&
          localize(
            `Other showings whose different prices are replaced, also those that you did not edit: ${differing}.`,
            `가격이 다른 ${differing}개 회차는 수정하지 않은 항목까지 이 가격으로 바뀝니다.`,
          ),
        seatPriceCount > 0 &&
          localize(
            `Seats that keep a price of their own: ${seatPriceCount}.`,
            `가격을 따로 정한 ${seatPriceCount}석은 그대로입니다.`,
          ),
        localize("Existing holds and bookings keep their prices.", "기존 선점과 예매의 가격은 바뀌지 않습니다."),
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

/** @deprecated Use `priceChange`. */
export const reprice = priceChange;
