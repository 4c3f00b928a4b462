// @ts-check

import { say as setText } from "./element.js";

/** Shows a message, and scrolls to it if it is new, because on a phone the visitor may be far below it.
 * @param {HTMLElement} target @param {string | null | undefined} text */
export function showNotice(target, text) {
  const isNew = target.hidden || target.textContent !== text;
  setText(target, text);
  if (text && isNew) target.scrollIntoView({ block: "nearest" });
}
