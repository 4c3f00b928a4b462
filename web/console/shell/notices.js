// @ts-check
// What the console says in passing: what became of a command, and what is wrong with reading.

import { byId, html, redraw } from "../widgets/markup.js";

/** @param {"answer" | "trouble"} elementId @param {string} text Empty: nothing more */
export function showNotice(elementId, text, isError = elementId === "trouble") {
  byId(elementId).classList.toggle("refused", isError && text !== "");
  redraw(byId(elementId), text && html("span", {}, text));
}

/** @deprecated Use `showNotice`. */
export const notice = showNotice;
