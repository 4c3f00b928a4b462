// @ts-check
// The editor of ticket types, for a draft's hall and for a showing on sale.

import { amountInput, amountTexts, parsePrice, parsePrices } from "./amounts.js";
import { button, field, html } from "../widgets/markup.js";
import { en } from "./messages/prices.en.js";
import { ko } from "./messages/prices.ko.js";
import { messages } from "./messages/prices.messages.js";

/**
 * @typedef {import("./fares.js").TicketType} TicketType
 * @typedef {{name: string, titles: Record<string, string>, amounts: Map<string, string>}} EditableTicketType
 */

const MAX_TICKET_TYPES = 20;
const NAME_INPUT_ATTRIBUTES = { maxlength: 60, size: 12, autocomplete: "off" };

/** @param {TicketType[]} [types] @returns {EditableTicketType[]} */
export const editableTypes = (types = []) =>
  types.map(({ name, titles, category_prices: prices }) => ({
    name,
    titles: { ...titles },
    amounts: amountTexts(prices),
  }));

/** Converts editable ticket types to the API's format.
 * @param {EditableTicketType[]} types @param {string} currency @returns {TicketType[]} */
export const ticketTypesOf = (types, currency) =>
  types.map(({ name, titles, amounts }) => ({
    name: name.trim(),
    titles: Object.fromEntries(
      Object.entries(titles)
        .map(([tag, title]) => [tag, title.trim()])
        .filter(([, title]) => title),
    ),
    category_prices: parsePrices(amounts, currency),
  }));

/** The first validation error of the ticket types, or false if they are valid.
 * @param {EditableTicketType[]} types @param {string} currency */
export function ticketTypesError(types, currency) {
  const names = types.map(({ name }) => name.trim());
  if (names.includes("")) return messages.typeNameMissing;
  const duplicate = names.find((name, index) => names.indexOf(name) !== index);
  if (duplicate) return messages.duplicateType(duplicate);
  const unpriced = types.slice(1).find(({ amounts }) => {
    const filled = [...amounts.values()].filter((text) => text.trim());
    return filled.length === 0 || filled.some((text) => !parsePrice(text, currency));
  });
  return unpriced !== undefined && messages.typePriceMissing(unpriced.name);
}

/**
 * The ticket type editor. It changes `types` in place, and fires `input` after each change.
 * @param {EditableTicketType[]} types
 * @param {string[]} categories
 * @param {boolean} [keepsDefault]
 *   Forbids removing the last type: a showing can replace its plan's types, but not remove them all
 */
export function typesEditor(types, categories, keepsDefault = false) {
  const editor = html("div", { class: "ticket-types" });

  /** @param {() => unknown} change @param {string} focusSelector */
  const restructure = (change, focusSelector) => () => {
    change();
    show();
    /** @type {HTMLElement | undefined} */ ([...editor.querySelectorAll(focusSelector)].at(-1))?.focus();
    editor.dispatchEvent(new Event("input", { bubbles: true }));
  };

  function add() {
    if (types.length === 0) types.push({ name: en.adult, titles: { ko: ko.adult }, amounts: new Map() });
    types.push({ name: "", titles: {}, amounts: new Map() });
  }

  /** @param {EditableTicketType} type @param {number} index */
  const typeFieldset = (type, index) =>
    html(
      "fieldset",
      { class: "fields" },
      html("legend", {}, index === 0 ? messages.defaultType : messages.numberedType(index + 1)),
      field(
        messages.name,
        html("input", {
          name: "type",
          ...NAME_INPUT_ATTRIBUTES,
          value: type.name,
          oninput: ({ target }) => {
            type.name = target.value;
          },
        }),
      ),
      field(
        messages.koreanName,
        html("input", {
          name: "type-ko",
          ...NAME_INPUT_ATTRIBUTES,
          value: type.titles.ko,
          oninput: ({ target }) => {
            type.titles.ko = target.value;
          },
        }),
      ),
      index > 0 &&
        categories.map((category) =>
          field(
            category,
            amountInput(type.amounts, category, {
              name: "type-amount",
              "data-category": category,
              placeholder: messages.notSold,
            }),
          ),
        ),
      (index > 0 || (types.length === 1 && !keepsDefault)) &&
        button(
          messages.remove,
          restructure(() => types.splice(index, 1), "[name=add-type]"),
          { name: "remove-type" },
        ),
    );

  function show() {
    const addButton = button(messages.addType, restructure(add, "[name=type]"), {
      name: "add-type",
      disabled: types.length >= MAX_TICKET_TYPES || categories.length === 0,
    });
    editor.replaceChildren(
      ...types.map(typeFieldset),
      html(
        "p",
        {},
        addButton,
        " ",
        html("small", {}, categories.length > 0 ? messages.typesHint : messages.typesNeedCategories),
      ),
    );
  }

  show();
  return editor;
}
