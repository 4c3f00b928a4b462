// @ts-check
// @served-as question.js
// Questions before what hurts: what will happen, the harmless answer first and in focus,
// and where many are concerned, their number to be typed.

import { loggedField } from "./logged-field.js";
import { field, html } from "./markup.js";
import { say as localize } from "../localization/localization.js";

/**
 * @typedef {object} DialogOptions
 * @property {string} title
 * @property {(Node | string | false)[]} [lines] What will happen
 * @property {string} no
 * @property {string} [yes] None where there is nothing to decide
 * @property {boolean} [danger]
 * @property {{count: number, label: string}} [type] Typed where it is more than one
 * @property {Node[]} [fields]
 * @property {Record<string, string | false>} [instead] Milder deeds, by what they answer
 */

/** "yes", "no", or the name of a milder deed. @param {DialogOptions} options @returns {Promise<string>} */
export function showDialog({ title, lines = [], no, yes, danger = false, type, fields = [], instead: alternatives = {} }) {
  const typedConfirmation = type && type.count > 1 ? type : null;
  const isForm = fields.length > 0 && !danger;
  const confirmButton = html("button", { value: "yes", class: danger ? "danger" : isForm && "main", disabled: typedConfirmation !== null }, yes);
  /** @param {string} value @param {string} text @param {boolean} isDefault */
  const closeButton = (value, text, isDefault) =>
    html("button", { type: "button", value, class: isDefault && "main", autofocus: isDefault, onclick: () => dialog.close(value) }, text);
  const confirmationField = typedConfirmation && field(typedConfirmation.label, html("input", {
    inputmode: "numeric", size: 6, autocomplete: "off", "data-sure": typedConfirmation.count,
    oninput: ({ target }) => { confirmButton.disabled = target.value.replace(/\D/g, "") !== String(typedConfirmation.count); },
  }));
  const alternativeButtons = Object.entries(alternatives).map(([value, text]) => text && closeButton(value, text, false));
  /** @type {HTMLDialogElement} */
  const dialog = html("dialog", { "aria-labelledby": "question" },
    html("h2", { id: "question" }, title),
    lines.length > 0 && html("ul", {}, lines.map((line) => line && html("li", {}, line))),
    html("form", { method: "dialog" }, fields,
      html("p", { class: "acts" }, closeButton("no", no, !isForm), alternativeButtons, yes && !confirmationField && confirmButton),
      confirmationField && html("p", { class: "sure" }, confirmationField, confirmButton)));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener("close", () => {
    dialog.remove();
    resolve(dialog.returnValue || "no");
  }));
}

/** @param {DialogOptions} options */
export const confirmDialog = async (options) => await showDialog(options) === "yes";

/** Where staff say why, for the log. */
export function reasonField() {
  const input = html("input", { name: "reason", maxlength: 300, autocomplete: "off" });
  return { input, label: loggedField(localize("Reason (optional)", "사유 (선택)"), input, "wide") };
}

/** @param {string} title @param {(string | false)[]} lines */
export const infoDialog = (title, lines) => showDialog({ title, lines, no: localize("Close", "닫기") });

/** @deprecated Use `showDialog`. */
export const choose = showDialog;
/** @deprecated Use `confirmDialog`. */
export const ask = confirmDialog;
/** @deprecated Use `infoDialog`. */
export const explain = infoDialog;
