// @ts-check
// Why a hall's or a price table's file was rejected, in the console's language. The causes are defined in
// tools/import/src/cause.rs.

import { messages } from "./messages/file-causes.messages.js";

/** @typedef {import("../../../client/schema.js").components["schemas"]["FileFault"]} FileError */

/** The message for a file error, without its list of candidates, which the console shows as buttons.
 * @param {Pick<FileError, "cause" | "problem" | "values">} fileError */
export function causeText({ cause, problem, values = [] }) {
  const template = messages.causes[cause];
  if (!template) return problem.replace(/\.? Candidates: .*$/s, "");
  const role = cause === "which-hall-column" && messages.columnRoles[values[0]];
  return template.replace(/\{(\d)\}/g, (_, position) => role || (values[position] ?? ""));
}
