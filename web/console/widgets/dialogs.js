// @ts-check
// Confirmation dialogs. They list the consequences and put the harmless button first, with the focus. If an action
// affects many people, the user must type their number to confirm.

import { loggedField } from "./logged-field.js";
import { field, html } from "./markup.js";
import { messages } from "./messages/widgets.messages.js";

/**
 * @typedef {object} DialogOptions
 * @property {string} title
 * @property {import("./markup.js").Content} [subject] What the action applies to, such as the showing
 * @property {(Node | string | false)[]} [lines] The consequences of confirming
 * @property {string} no The cancel button's label
 * @property {string} [yes] The confirm button's label; omit it for a purely informative dialog
 * @property {{question: string, labels: Record<string, string>}} [choices]
 *   Confirm buttons that each also answer a question, keyed by the value that each returns
 * @property {boolean} [danger]
 * @property {{count: number, label: string}} [type] A number that the user must type to confirm, if it is above 1
 * @property {Node[]} [fields]
 * @property {Record<string, string | false>} [instead]
 *   Labels of less drastic alternatives, keyed by the value that each returns
 */

/** None of these buttons submits the form, so that Enter in a field cannot answer the question by accident.
 * @param {NonNullable<DialogOptions["choices"]>} choices @param {(answer: string) => void} choose */
const choiceButtons = ({ question, labels }, choose) =>
  html(
    "div",
    { class: "choices", role: "group", "aria-label": question },
    html("p", {}, question),
    Object.entries(labels).map(([name, text]) =>
      html("button", { type: "button", class: "main", name, value: "yes", onclick: () => choose(name) }, text),
    ),
  );

/** @param {KeyboardEvent} event */
function focusChoicesOnEnter(event) {
  if (event.key !== "Enter" || event.isComposing || !(event.target instanceof HTMLInputElement)) return;

  event.preventDefault();
  /** @type {HTMLElement | null | undefined} */ (event.target.form?.querySelector(".choices button"))?.focus();
}

/** Shows a modal dialog. Resolves to "yes", "no" or the key of the chosen alternative or choice.
 * @param {DialogOptions} options @returns {Promise<string>} */
export function showDialog({
  title,
  subject,
  lines = [],
  no,
  yes,
  choices,
  danger = false,
  type,
  fields = [],
  instead: alternatives = {},
}) {
  const typedConfirmation = type && type.count > 1 ? type : null;
  const isForm = fields.length > 0 && !danger;
  const confirmButton = html(
    "button",
    { value: "yes", class: danger ? "danger" : isForm && "main", disabled: typedConfirmation !== null },
    yes,
  );
  /** @param {string} value @param {string} text @param {boolean} isDefault */
  const closeButton = (value, text, isDefault) =>
    html(
      "button",
      {
        type: "button",
        value,
        class: isDefault && !choices && "main",
        autofocus: isDefault,
        onclick: () => dialog.close(value),
      },
      text,
    );
  const choose = (/** @type {string} */ answer) =>
    dialog.querySelector("form")?.reportValidity() && dialog.close(answer);
  const confirmationField =
    typedConfirmation &&
    field(
      typedConfirmation.label,
      html("input", {
        inputmode: "numeric",
        size: 6,
        autocomplete: "off",
        "data-sure": typedConfirmation.count,
        oninput: ({ target }) => {
          confirmButton.disabled = target.value.replace(/\D/g, "") !== String(typedConfirmation.count);
        },
      }),
    );
  const alternativeButtons = Object.entries(alternatives).map(
    ([value, text]) => text && closeButton(value, text, false),
  );
  /** @type {HTMLDialogElement} */
  const dialog = html(
    "dialog",
    { "aria-labelledby": "question", "aria-describedby": Boolean(subject) && "subject" },
    html("h2", { id: "question" }, title),
    subject && html("p", { id: "subject", class: "subject" }, subject),
    lines.length > 0 &&
      html(
        "ul",
        {},
        lines.map((line) => line && html("li", {}, line)),
      ),
    html(
      "form",
      { method: "dialog", onkeydown: choices && focusChoicesOnEnter },
      fields,
      choices && choiceButtons(choices, (answer) => void choose(answer)),
      html(
        "p",
        { class: "acts" },
        closeButton("no", no, !isForm),
        alternativeButtons,
        yes && !confirmationField && confirmButton,
      ),
      confirmationField && html("p", { class: "sure" }, confirmationField, confirmButton),
    ),
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) =>
    dialog.addEventListener("close", () => {
      dialog.remove();
      resolve(dialog.returnValue || "no");
    }),
  );
}

/** @param {DialogOptions} options */
export const confirmDialog = async (options) => (await showDialog(options)) === "yes";

/** An optional input for the reason for a staff action, which is recorded in the log. */
export function reasonField() {
  const input = html("input", { name: "reason", maxlength: 300, autocomplete: "off" });
  return { input, label: loggedField(messages.optionalReason, input, "wide") };
}

/** @param {string} title @param {(string | false)[]} lines */
export const infoDialog = (title, lines) => showDialog({ title, lines, no: messages.close });
