// @ts-check
// The console's temporary notices: command results (`answer`) and failures to load data (`trouble`).

import { byId, html, redraw } from "../widgets/markup.js";

/** @param {"answer" | "trouble"} elementId @param {string} text An empty string clears the notice */
export function showNotice(elementId, text, isError = elementId === "trouble") {
  byId(elementId).classList.toggle("refused", isError && text !== "");
  redraw(byId(elementId), text && html("span", {}, text));
}
