// @ts-check
// The editor of ticket types, for a draft's hall and for a showing on sale.

import { amountInput, amountsOf, priceOf, pricesOf } from "./amounts.js";
import { button, field, html } from "../widgets/markup.js";
import { say } from "../localization/localization.js";

/**
 * @typedef {import("./fares.js").TicketType} TicketType
 * @typedef {{name: string, titles: Record<string, string>, amounts: Map<string, string>}} TypedType
 */

const MOST = 20;
const NAME = { maxlength: 60, size: 12, autocomplete: "off" };

/** @param {TicketType[]} [types] @returns {TypedType[]} */
export const typedTypes = (types = []) =>
  types.map(({ name, titles, category_prices: prices }) => ({ name, titles: { ...titles }, amounts: amountsOf(prices) }));

/** As the API takes them. @param {TypedType[]} types @param {string} currency @returns {TicketType[]} */
export const ticketTypesOf = (types, currency) => types.map(({ name, titles, amounts }) => ({
  name: name.trim(),
  titles: Object.fromEntries(Object.entries(titles).map(([tag, title]) => [tag, title.trim()]).filter(([, title]) => title)),
  category_prices: pricesOf(amounts, currency),
}));

/** The first reason why these types cannot be sold. @param {TypedType[]} types @param {string} currency */
export function typeFault(types, currency) {
  const names = types.map(({ name }) => name.trim());
  if (names.includes("")) return say("A ticket type needs a name", "권종 이름이 필요합니다");
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice) return say(`Two ticket types are called ${twice}`, `같은 이름의 권종이 있습니다: ${twice}`);
  const unpriced = types.slice(1).find(({ amounts }) => {
    const typed = [...amounts.values()].filter((text) => text.trim());
    return typed.length === 0 || typed.some((text) => !priceOf(text, currency));
  });
  return unpriced !== undefined && say(`A price for ${unpriced.name} is missing or unclear`, `${unpriced.name}: 빠졌거나 불분명한 가격이 있습니다`);
}

/**
 * Edits `types` in place, and fires `input` after each change.
 * @param {TypedType[]} types
 * @param {string[]} categories
 * @param {boolean} [keepsDefault] A showing can replace its plan's types, but cannot have none
 */
export function typesEditor(types, categories, keepsDefault = false) {
  const editor = html("div", { class: "ticket-types" });

  /** @param {() => unknown} change @param {string} focused */
  const restructure = (change, focused) => () => {
    change();
    show();
    /** @type {HTMLElement | undefined} */ ([...editor.querySelectorAll(focused)].at(-1))?.focus();
    editor.dispatchEvent(new Event("input", { bubbles: true }));
  };

  function add() {
    if (types.length === 0) types.push({ name: "Adult", titles: { ko: "성인" }, amounts: new Map() });
    types.push({ name: "", titles: {}, amounts: new Map() });
  }

  /** @param {TypedType} type @param {number} at */
  const part = (type, at) => html("fieldset", { class: "fields" },
    html("legend", {}, at === 0 ? say("Default type, at the standard prices", "기본 권종, 기본 가격 적용") : say(`Ticket type ${at + 1}`, `권종 ${at + 1}`)),
    field(say("Name", "이름"), html("input", { name: "type", ...NAME, value: type.name, oninput: ({ target }) => { type.name = target.value; } })),
    field(say("In Korean (optional)", "한국어 이름 (선택)"),
      html("input", { name: "type-ko", ...NAME, value: type.titles.ko, oninput: ({ target }) => { type.titles.ko = target.value; } })),
    at > 0 && categories.map((category) =>
      field(category, amountInput(type.amounts, category, { name: "type-amount", "data-category": category, placeholder: say("not sold", "미판매") }))),
    (at > 0 || (types.length === 1 && !keepsDefault))
      && button(say("Remove", "삭제"), restructure(() => types.splice(at, 1), "[name=add-type]"), { name: "remove-type" }));

  function show() {
    const more = button(say("Add a ticket type", "권종 추가"), restructure(add, "[name=type]"),
      { name: "add-type", disabled: types.length >= MOST || categories.length === 0 });
    editor.replaceChildren(...types.map(part), html("p", {}, more, " ", html("small", {}, categories.length > 0
      ? say("Such as youth or senior. Buyers choose one for each seat.", "청소년, 경로 등. 좌석마다 권종을 고릅니다.")
      : say("Ticket types need seat categories.", "권종을 쓰려면 좌석 등급이 필요합니다."))));
  }

  show();
  return editor;
}
