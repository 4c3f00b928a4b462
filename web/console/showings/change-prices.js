// @ts-check
// New prices and ticket types for a showing on sale, or for all showings of its hall.

import { amountInput, amountsOf, priceOf, pricesOf, unclearAmount } from "../prices/amounts.js";
import { choice, currencies } from "../widgets/draft-fields.js";
import { currencyOf, overridden, typeTitle } from "../prices/fares.js";
import { field, html } from "../widgets/markup.js";
import { counted, money, say } from "../localization/localization.js";
import { ticketTypesOf, typeFault, typedTypes, typesEditor } from "../prices/ticket-types.js";

/** @typedef {import("../shell/shell.js").Showing} Showing */

/** @param {Record<string, import("../localization/localization.js").Price>} [prices] */
const listed = (prices = {}) => Object.entries(prices).map(([category, price]) => `${category} ${money(price)}`).join(", ");

/**
 * @param {import("../shell/shell.js").Shell} shell @param {Showing} showing @param {import("../prices/fares.js").PriceList} plan
 * @returns {import("./change-kinds.js").Kind}
 */
export function reprice(shell, showing, plan) {
  const now = overridden(plan, showing.prices);
  const [amounts, types] = [amountsOf(now.category_prices), typedTypes(now.ticket_types)];
  const categories = [...new Set(plan.categories.values())].filter(Boolean);
  const inHall = () => shell.showings.filter((other) => other.plan === showing.plan && (!other.cancelled || other.showing === showing.showing));
  const chosen = choice("currency", currencies(""), "");
  const currency = () => currencyOf(now) || chosen.value;
  const [everywhere, resets] = ["everywhere", "reset"].map((name) => html("input", { type: "checkbox", name }));
  const showings = () => (everywhere.checked ? inHall() : [showing]);
  const hallCount = counted(inHall().length, "showing", "개 회차");
  const editor = html("div", { class: "fields" },
    !currencyOf(now) && field(say("Currency", "통화"), chosen),
    categories.map((category) => field(`${category} ${currencyOf(now) && `(${currencyOf(now)})`}`, amountInput(amounts, category, { "data-category": category }))),
    typesEditor(types, categories, plan.ticket_types.length > 0));
  resets.addEventListener("input", () => { editor.hidden = resets.checked; });

  function fault() {
    if (resets.checked) return false;
    if (!currency()) return say("Choose the currency.", "통화를 고르세요.");
    const unclear = [...amounts].find(([category, text]) => (text.trim() || category in plan.category_prices) && !priceOf(text, currency()));
    return unclear ? `${unclear[0]}: ${unclearAmount()}` : typeFault(types, currency());
  }

  /** Only what differs from the plan, so that the rest follows a later plan. @param {Showing} one @returns {import("../prices/fares.js").Prices} */
  function pricesFor(one) {
    if (resets.checked) return {};
    const differing = Object.entries(pricesOf(amounts, currency())).filter(([category, { amount }]) => amount !== plan.category_prices[category]?.amount);
    const [typed, planned] = [types, typedTypes(plan.ticket_types)].map((some) => ticketTypesOf(some, currency()));
    return {
      category_prices: Object.fromEntries(differing), seat_prices: one.prices?.seat_prices,
      ticket_types: JSON.stringify(typed) === JSON.stringify(planned) ? [] : typed,
    };
  }

  return {
    name: say(["Change prices", "and ticket types; bookings keep theirs"], ["가격 변경", "권종 포함, 기존 예매는 그대로"]),
    fields: [editor, html("div", { class: "wide" },
      inHall().length > 1 && html("label", { class: "tick" }, everywhere, say(`For all ${hallCount} in this hall`, `이 상영관의 ${hallCount} 모두에 적용`)),
      html("label", { class: "tick" }, resets, say("Restore the seating plan's prices", "좌석 배치도의 가격으로 되돌리기")))],
    deed: say("Change the prices", "가격 변경하기"),
    follows() {
      if (fault()) return [fault()];
      const { category_prices: standard, seat_prices: own, ticket_types: then } = overridden(plan, pricesFor(showing));
      const [count, apart] = [counted(showings().length, "showing", "개 회차"), Object.keys(own).length];
      const tableOf = (/** @type {Showing} */ { prices }) => JSON.stringify([prices?.category_prices ?? {}, prices?.ticket_types ?? []]);
      const differing = showings().filter((one) => tableOf(one) !== tableOf(showing)).length;
      return [
        say(`New holds in ${count} get these prices at once.`, `${count}의 새 선점부터 바로 적용됩니다.`),
        `${then[0] ? typeTitle(then, then[0].name) : say("Standard prices", "기본 가격")}: ${listed(standard) || say("none", "없음")}`,
        ...then.slice(1).map(({ name, category_prices: prices }) => `${typeTitle(then, name)}: ${listed(prices)}`),
        differing > 0 && say(`Other showings whose different prices are replaced, also those that you did not edit: ${differing}.`,
          `가격이 다른 ${differing}개 회차는 수정하지 않은 항목까지 이 가격으로 바뀝니다.`),
        apart > 0 && say(`Seats that keep a price of their own: ${apart}.`, `가격을 따로 정한 ${apart}석은 그대로입니다.`),
        say("Existing holds and bookings keep their prices.", "기존 선점과 예매의 가격은 바뀌지 않습니다."),
      ];
    },
    async patch() {
      const problem = fault();
      if (problem) shell.tell(problem, true);
      return problem ? null : { prices: pricesFor(showing) };
    },
    others: () => showings().filter((one) => one.showing !== showing.showing).map((one) => [one.showing, { prices: pricesFor(one) }]),
  };
}
