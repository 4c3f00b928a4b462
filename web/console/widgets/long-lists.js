// @ts-check
// Widgets that keep a screen short and fast when it has hundreds of items.

import { html } from "./markup.js";

const MAX_LISTED_NAMES = 8;

/** Joins the first few names. @param {string[]} names */
export function shortList(names) {
  const listed = names.length > MAX_LISTED_NAMES ? [...names.slice(0, MAX_LISTED_NAMES), "…"] : names;
  return listed.join(listed.some((name) => name.includes(",")) ? "; " : ", ");
}

/**
 * A `<details>` element whose content is created when it first opens.
 * @param {import("./markup.js").Attributes} attributes
 * @param {{isOpen?: boolean}} state Follows the element, so that it stays open when the screen is rendered again
 * @param {import("./markup.js").Content} summary
 * @param {() => import("./markup.js").Content} render
 */
export function lazyDetails(attributes, state, summary, render) {
  const content = html("div", { class: "step" });
  const details = html("details", { ...attributes, open: state.isOpen }, html("summary", {}, summary), content);
  const fill = () => {
    state.isOpen = details.open;
    if (details.open && !content.hasChildNodes()) content.append(...html("div", {}, render()).childNodes);
  };
  details.addEventListener("toggle", fill);
  fill();
  return details;
}
