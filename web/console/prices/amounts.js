// @ts-check
// Parses and formats the amounts of money that staff type.

import { html } from "../widgets/markup.js";
import { messages } from "./messages/prices.messages.js";
import { minorUnitDigits } from "../../shared/money.js";

/** @typedef {import("../localization/localization.js").Price} Price */

/** Parses a typed amount. Returns null if it is invalid or ambiguous, such as 27.000.
 * @param {string} text @param {string} currency @returns {Price | null} */
export function parsePrice(text, currency) {
  const digits = minorUnitDigits(currency);
  // A comma separates thousands only where it cannot be a decimal mark.
  const thousandsPattern = digits === 0 ? /^[1-9]\d{0,2}(,\d{3})+$/ : /^[1-9]\d{0,2}(,\d{3})+\.\d+$/;
  const ungrouped = thousandsPattern.test(text.trim()) ? text.replaceAll(",", "") : text;
  const [, whole, fraction = ""] = /^(\d{1,11})(?:[.,](\d+))?$/.exec(ungrouped.trim()) ?? [];
  return whole && currency && fraction.length <= digits
    ? { amount: Number(whole + fraction.padEnd(digits, "0")), currency }
    : null;
}

/** Formats a price as editable text; the inverse of `parsePrice`. @param {Price | null | undefined} price */
export const amountText = (price) =>
  price ? (price.amount / 10 ** minorUnitDigits(price.currency)).toFixed(minorUnitDigits(price.currency)) : "";

/** @param {Record<string, Price>} [prices] */
export const amountTexts = (prices = {}) =>
  new Map(Object.entries(prices).map(([name, price]) => [name, amountText(price)]));

/** Parses amounts by name, omitting empty and invalid ones.
 * @param {Iterable<string[]>} amounts @param {string} currency @returns {Record<string, Price>} */
export const parsePrices = (amounts, currency) =>
  Object.fromEntries(
    [...amounts].map(([name, text]) => [name, parsePrice(text, currency)]).filter(([name, price]) => name && price),
  );

export const invalidAmountMessage = () => messages.invalidAmount;

/** An input that is bound to the entry `key` of `amounts`.
 * @param {Map<string, string>} amounts @param {string} key
 * @param {import("../widgets/markup.js").Attributes} [attributes] */
export const amountInput = (amounts, key, attributes) =>
  html("input", {
    name: "amount",
    size: 7,
    inputmode: "decimal",
    autocomplete: "off",
    value: amounts.get(key),
    ...attributes,
    oninput: ({ target }) => amounts.set(key, target.value),
  });
