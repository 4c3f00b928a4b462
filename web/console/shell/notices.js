// @ts-check
// What the console says in passing: what became of a command, and what is wrong with reading.

import { byId, html, redraw } from "../widgets/markup.js";

/** @param {"answer" | "trouble"} place @param {string} text Empty: nothing more */
export function notice(place, text, refused = place === "trouble") {
  byId(place).classList.toggle("refused", refused && text !== "");
  redraw(byId(place), text && html("span", {}, text));
}
