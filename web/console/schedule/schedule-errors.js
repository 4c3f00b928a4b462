// @ts-check
// Shows a schedule file's errors and questions in the console's language.

import { fileErrorList } from "../plans/file-errors.js";
import { formatDay } from "./programme-days.js";
import { messages } from "./messages/schedule-causes.messages.js";

/**
 * @typedef {import("../plans/file-errors.js").FileError} FileError
 * @typedef {import("../plans/file-errors.js").Answers} Answers
 */

/** @param {string} cause @param {import("../plans/file-errors.js").Candidate} candidate */
function answerLabel(cause, { field, value, label }) {
  if (Object.hasOwn(messages.fieldAnswers, field)) return messages.fieldAnswers[field] ?? label;
  if (field === "only_hall") return label;
  if (cause === "unknown-schedule-column") return messages.columnAnswers[value.split("=")[0]] ?? label;
  if (cause === "which-date-order" || cause === "which-night") return formatDay(label);
  return messages.answers[value] ?? label;
}

/** Translates the errors that are specific to schedule files. `fileErrorList` translates all other file errors.
 * @param {FileError} error @returns {FileError} */
function translated(error) {
  const { cause, values = [], candidates } = error;
  /** @type {Record<string, string | undefined>} */
  const templates = messages.causes;
  const template = templates[cause];
  if (!template) return error;
  const words = values.map((value, position) => {
    if (cause === "missing-schedule-column") return messages.roles[value] ?? value;
    return cause === "band-for-other-standard" && position === 2 ? formatDay(value) : value;
  });
  return {
    ...error,
    problem: template.replace(/\{(\d)\}/g, (_, position) => words[position] ?? ""),
    candidates: candidates?.map((candidate) => ({ ...candidate, label: answerLabel(cause, candidate) })),
  };
}

/** @param {import("../plans/file-errors.js").Upload} upload @param {FileError[]} errors
 * @param {(answers: Answers) => unknown} retry Checks the file again with these answers */
export const scheduleErrorList = (upload, errors, retry) => fileErrorList(upload, errors.map(translated), retry);
