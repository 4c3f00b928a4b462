// @ts-check
// Formats policy rules and their values in the console's language, so that staff never see the API's field names.

import { lookUp } from "../localization/catalogue.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/rule-names.messages.js";

const HOUR_S = 3_600;

/** @param {string} name The field's name in the policy */
export const ruleName = (name) => lookUp(messages.names, name) ?? messages.otherRule;

/** Formats a rule's value in the unit that the rule's input field uses.
 * @param {import("./rule-meanings.js").Rule} rule @param {unknown} value */
export function ruleValue({ unit, values }, value) {
  if (values) return value === values[1] ? messages.on : messages.off;
  if (typeof value === "boolean") return value ? messages.on : messages.off;
  if (Array.isArray(value)) return value.join(", ") || messages.notSet;
  if (typeof value !== "number") return messages.notSet;
  if (!unit) return number(value);
  return (unit === HOUR_S ? messages.hours : messages.minutes)(number(value / unit));
}
