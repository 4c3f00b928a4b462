// @ts-check
// @served-as question.js
// Questions before what hurts: what will happen, the harmless answer first and in focus,
// and where many are concerned, their number to be typed.

import { loggedField } from "./logged-field.js";
import { field, html } from "./markup.js";
import { say } from "../localization/localization.js";

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {(Node | string | false)[]} [lines] What will happen
 * @property {string} no
 * @property {string} [yes] None where there is nothing to decide
 * @property {boolean} [danger]
 * @property {{count: number, label: string}} [type] Typed where it is more than one
 * @property {Node[]} [fields]
 * @property {Record<string, string | false>} [instead] Milder deeds, by what they answer
 */

/** "yes", "no", or the name of a milder deed. @param {Question} question @returns {Promise<string>} */
export function choose({ title, lines = [], no, yes, danger = false, type, fields = [], instead = {} }) {
  const typed = type && type.count > 1 ? type : null;
  const isForm = fields.length > 0 && !danger;
  const agree = html("button", { value: "yes", class: danger ? "danger" : isForm && "main", disabled: typed !== null }, yes);
  /** @param {string} value @param {string} text @param {boolean} first */
  const other = (value, text, first) =>
    html("button", { type: "button", value, class: first && "main", autofocus: first, onclick: () => dialog.close(value) }, text);
  const proof = typed && field(typed.label, html("input", {
    inputmode: "numeric", size: 6, autocomplete: "off", "data-sure": typed.count,
    oninput: ({ target }) => { agree.disabled = target.value.replace(/\D/g, "") !== String(typed.count); },
  }));
  const milder = Object.entries(instead).map(([value, text]) => text && other(value, text, false));
  /** @type {HTMLDialogElement} */
  const dialog = html("dialog", { "aria-labelledby": "question" },
    html("h2", { id: "question" }, title),
    lines.length > 0 && html("ul", {}, lines.map((line) => line && html("li", {}, line))),
    html("form", { method: "dialog" }, fields,
      html("p", { class: "acts" }, other("no", no, !isForm), milder, yes && !proof && agree),
      proof && html("p", { class: "sure" }, proof, agree)));
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((done) => dialog.addEventListener("close", () => {
    dialog.remove();
    done(dialog.returnValue || "no");
  }));
}

/** @param {Question} question */
export const ask = async (question) => await choose(question) === "yes";

/** Where staff say why, for the log. */
export function reasonField() {
  const input = html("input", { name: "reason", maxlength: 300, autocomplete: "off" });
  return { input, label: loggedField(say("Reason (optional)", "사유 (선택)"), input, "wide") };
}

/** @param {string} title @param {(string | false)[]} lines */
export const explain = (title, lines) => choose({ title, lines, no: say("Close", "닫기") });
