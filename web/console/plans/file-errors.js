// @ts-check
// Shows the errors of an imported file, with controls for those that the user can resolve by answering a question.

import { causeText } from "./file-causes.js";
import { button, field, html } from "../widgets/markup.js";
import { money, number } from "../localization/localization.js";
import { messages } from "./messages/plans.messages.js";

/**
 * @typedef {import("./file-causes.js").FileError} FileError
 * @typedef {NonNullable<FileError["candidates"]>[number]} Candidate
 * @typedef {Record<string, string | string[] | undefined>} Answers
 *   Fields of `POST /v1/plan-checks`, and the console's own `names_confirmed`
 * @typedef {{name: string, bytes: string, answers?: Answers}} Upload
 *   A file in base64, with the user's answers to the import's questions
 */

const MAX_SHOWN_ERRORS = 20;

/** The fields of an import request that hold lists. When staff answer an import question, the answer is appended if
 * its field is one of these, and otherwise replaces the field's value. */
const LIST_FIELDS = [
  "plan_columns",
  "plan_marks",
  "band_columns",
  "ignore_columns",
  "schedule_columns",
  "skip_notes",
  "keep_showings",
];

/** @param {FileError["cause"]} cause @param {Candidate} candidate */
function answerLabel(cause, { field: name, value, label }) {
  const [choice] = value.split("=");
  if (cause === "hidden-cells") return value.endsWith("[all]") ? messages.readHidden : messages.skipHidden;
  if (cause === "unused-note") return messages.changesNothing;
  if (cause === "type-or-other" && name !== "band_columns")
    return name === "type_column" ? messages.areTicketTypes : messages.skipLine;
  if (cause === "which-categories" && value === "none") return messages.allCategories;
  if (name === "plan_marks") return value === "seat=*" ? messages.ignoreOtherNotes : messages.meanings[choice];
  if (cause === "unused-column" || cause === "prices-in-hall")
    return messages.columnUses[name === "plan_columns" ? choice : name];
  if (name === "band_columns" && value === "headings") return messages.useAsBands;
  if (name === "band_columns" && cause !== "unknown-column" && cause !== "same-heading")
    return messages.columnHasBands(value);
  if (name === "plan_columns" && value.endsWith("=none")) return messages.noneOfThem;
  return name === "unit" ? messages.amountUnits[value] : label;
}

/** Checkboxes for choosing the price columns. If several are chosen, each becomes a ticket type.
 * @param {Candidate[]} candidates @param {(columns: string[]) => unknown} onChoose Gets the default type first */
function priceColumnPicker(candidates, onChoose) {
  const checked = () => candidates.filter((_, index) => boxes[index].checked);
  const defaultType = html("select", { name: "default-column" });
  const defaultField = html("span");
  const useButton = button(
    messages.usePrices,
    () => onChoose([...new Set([defaultType.value, ...checked().map(({ value }) => value)])]),
    { name: "use-columns", disabled: true },
  );
  const onchange = () => {
    defaultType.replaceChildren(...checked().map(({ value, label }) => html("option", { value }, label)));
    defaultField.replaceChildren(checked().length > 1 ? field(messages.defaultType, defaultType) : "");
    useButton.disabled = checked().length === 0;
  };
  /** @type {HTMLInputElement[]} */
  const boxes = candidates.map(({ value }) => html("input", { type: "checkbox", value, onchange }));
  return [...boxes.map((box, index) => html("label", {}, box, " ", candidates[index].label)), defaultField, useButton];
}

/** @param {FileError} fileError @param {Answers} answers @param {(answers: Answers) => unknown} retry */
function answerControls({ cause, candidates = [], readings = [] }, answers, retry) {
  const retryWith = (/** @type {Answers} */ newAnswers) => retry({ ...answers, ...newAnswers });
  const choose = (/** @type {Candidate} */ { field: name, value }) =>
    retryWith({ [name]: LIST_FIELDS.includes(name) ? [...(answers[name] ?? []), value] : value });
  const priceColumns = candidates.filter((candidate) => candidate.field === "price_columns");
  const answerButton = (/** @type {Candidate} */ candidate) =>
    button(answerLabel(cause, candidate) ?? candidate.label, () => choose(candidate), {
      name: candidate.field,
      value: candidate.value,
    });
  return [
    priceColumns.length > 0 && priceColumnPicker(priceColumns, (columns) => retryWith({ price_columns: columns })),
    readings.map(({ decimal, price }) => button(money(price), () => retryWith({ decimal }), { value: decimal })),
    candidates.filter((candidate) => !priceColumns.includes(candidate)).map(answerButton),
  ].flat();
}

/** @param {string} name The file's name @param {FileError} fileError */
export const fileErrorText = (name, fileError) =>
  `${name}${fileError.line ? messages.atLine(fileError.line) : ""}: ${causeText(fileError)}${fileError.path && fileError.path !== "." ? ` (${fileError.path})` : ""}`;

/** @param {FileError[]} fileErrors */
export const needsAnswer = (fileErrors) => fileErrors.some(({ candidates, readings }) => candidates ?? readings);

/** Recommends the template for a price table that no answer makes readable. @param {FileError[]} fileErrors */
export const priceTemplateHint = (fileErrors) =>
  !needsAnswer(fileErrors) && fileErrors.some(({ kind }) => kind !== "currency")
    ? html("p", {}, messages.tryPriceTemplate)
    : "";

/**
 * @param {{name: string, answers?: Answers}} file
 * @param {FileError[]} fileErrors
 * @param {(answers: Answers) => unknown} retry Checks the file again with these answers
 */
export function fileErrorList({ name, answers = {} }, fileErrors, retry) {
  const item = (/** @type {FileError} */ fileError) =>
    html(
      "li",
      {},
      fileErrorText(name, fileError),
      needsAnswer([fileError]) && html("p", { class: "acts answers" }, answerControls(fileError, answers, retry)),
    );
  const hiddenCount = number(fileErrors.length - MAX_SHOWN_ERRORS);
  return html(
    "ul",
    { class: "fault" },
    fileErrors.slice(0, MAX_SHOWN_ERRORS).map(item),
    fileErrors.length > MAX_SHOWN_ERRORS && html("li", {}, messages.moreErrors(hiddenCount)),
    Object.keys(answers).length > 0 &&
      html(
        "li",
        { class: "answers" },
        button(messages.chooseAgain, () => retry({}), { name: "choose-again" }),
      ),
  );
}

/** Describes the lines and columns of a table that the import skipped.
 * @param {{lines: number[], columns?: string[]}} [ignored] */
export function ignoredText({ lines, columns = [] } = { lines: [] }) {
  const truncatedList = (/** @type {(string | number)[]} */ values) =>
    values.slice(0, MAX_SHOWN_ERRORS).join(", ") + (values.length > MAX_SHOWN_ERRORS ? ", …" : "");
  return [
    lines.length > 0 && messages.ignoredLines(lines.length, truncatedList(lines)),
    columns.length > 0 && messages.ignoredColumns(columns.length, truncatedList(columns)),
  ]
    .filter(Boolean)
    .join("; ");
}
