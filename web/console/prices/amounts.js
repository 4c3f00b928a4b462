// @ts-check
// Amounts of money as staff type them.

import { html } from "../widgets/markup.js";
import { say } from "../localization/localization.js";
import { digitsOf } from "../../shared/money.js";

/** @typedef {import("../localization/localization.js").Price} Price */

/** Null for what could be misread, such as 27.000. @param {string} text @param {string} currency @returns {Price | null} */
export function priceOf(text, currency) {
  const digits = digitsOf(currency);
  // A comma separates thousands only where it cannot be a decimal mark.
  const grouped = digits === 0 ? /^[1-9]\d{0,2}(,\d{3})+$/ : /^[1-9]\d{0,2}(,\d{3})+\.\d+$/;
  const plain = grouped.test(text.trim()) ? text.replaceAll(",", "") : text;
  const [, whole, part = ""] = /^(\d{1,11})(?:[.,](\d+))?$/.exec(plain.trim()) ?? [];
  return whole && currency && part.length <= digits ? { amount: Number(whole + part.padEnd(digits, "0")), currency } : null;
}

/** The inverse of `priceOf`. @param {Price | null | undefined} price */
export const amountOf = (price) => (price ? (price.amount / 10 ** digitsOf(price.currency)).toFixed(digitsOf(price.currency)) : "");

/** @param {Record<string, Price>} [prices] */
export const amountsOf = (prices = {}) => new Map(Object.entries(prices).map(([name, price]) => [name, amountOf(price)]));

/** Leaves out what is empty or unclear. @param {Iterable<string[]>} amounts @param {string} currency @returns {Record<string, Price>} */
export const pricesOf = (amounts, currency) =>
  Object.fromEntries([...amounts].map(([name, text]) => [name, priceOf(text, currency)]).filter(([name, price]) => name && price));

export const unclearAmount = () => say("Type only the number, such as 22000 or 19.50", "22000, 19.50처럼 숫자만 쓰세요");

/** The field for one entry of `amounts`. @param {Map<string, string>} amounts @param {string} key @param {import("../widgets/markup.js").Attributes} [attributes] */
export const amountInput = (amounts, key, attributes) => html("input", {
  name: "amount", size: 7, inputmode: "decimal", autocomplete: "off", value: amounts.get(key), ...attributes,
  oninput: ({ target }) => amounts.set(key, target.value),
});
