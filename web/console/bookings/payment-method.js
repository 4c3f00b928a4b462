// @ts-check
// How money moved at the venue. Staff state it with the tap that confirms a payment or a refund.

import { showDialog } from "../widgets/dialogs.js";
import { messages } from "./messages/bookings.messages.js";

/** @typedef {"cash" | "card" | "other"} Method */

/** @returns {Record<Method, string>} */
const methodLabels = () => ({ cash: messages.cash, card: messages.card, other: messages.otherMethod });

export const methodChoices = () => /** @type {[Method, string][]} */ (Object.entries(methodLabels()));

/** Empty if no method was stated. @param {string | null} [method] */
export const methodLabel = (method) => methodChoices().find(([name]) => name === method)?.[1] ?? "";

/** Adds the method, if one was stated: "₩2,000 (Cash)". @param {string} text @param {string | null} [method] */
export function withMethod(text, method) {
  const label = methodLabel(method);
  return label ? `${text} (${label})` : text;
}

/** Shows a dialog whose confirm buttons are the methods. Resolves to null if staff decline.
 * @param {import("../widgets/dialogs.js").DialogOptions} options @param {string} question Labels the buttons */
export async function askForMethod(options, question) {
  const answer = await showDialog({ ...options, choices: { question, labels: methodLabels() } });
  return methodChoices().find(([method]) => method === answer)?.[0] ?? null;
}
