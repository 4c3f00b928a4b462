// @ts-check
// The parts of the waiting room that only display what they are given.

import { element, fill as renderIfChanged, say as setText } from "../seats/element.js";

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {[string, string] | null} [access] Who may join: a heading and its explanation. */
export function renderAccess(access) {
  $("access").hidden = !access;
  renderIfChanged($("access"), access ?? null, () =>
    access ? [element("b", { textContent: access[0] }), ` ${access[1]}`] : [],
  );
}

/** A poster that does not load leaves the neutral artwork. @param {string | null} address */
export function renderPoster(address = null) {
  const poster = $("poster");
  if (poster.getAttribute("src") === address) return;
  poster.hidden = true;
  poster.onload = () => {
    poster.hidden = false;
  };
  if (address) poster.setAttribute("src", address);
  else poster.removeAttribute("src");
}

/** @param {[string, string][]} facts */
export const renderFacts = (facts) =>
  renderIfChanged($("facts"), facts, () =>
    facts.map(([term, value]) => element("div", {}, element("dt", { textContent: term }), element("dd", {}, value))),
  );

/**
 * Leads from a sale that is over to the list of openings.
 * @param {string | null} text Null hides the link.
 * @param {boolean} isMain Whether the page offers nothing more important.
 */
export function renderOnSaleLink(text, isMain) {
  // During a rolling release, the HTML can be that of a release without this link.
  if (!$("on-sale")) $("bar").append(element("a", { id: "on-sale", href: "/" }));
  setText($("on-sale"), text);
  $("on-sale").className = isMain ? "main" : "link";
}

/**
 * Asks before something that cannot be taken back.
 * @param {{title: string, text: string, stay: string, go: string}} texts
 * @returns {Promise<boolean>}
 */
export function askToConfirm(texts) {
  const dialog = /** @type {HTMLDialogElement} */ ($("confirm-leave"));
  for (const [part, text] of Object.entries(texts)) setText($(`confirm-${part}`), text);
  dialog.returnValue = "stay";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue === "leave"), { once: true });
  });
}

/** Scrolls a control that gets the keyboard's focus out from behind the sticky bars (WCAG 2.4.11). */
export function keepFocusInSight() {
  const reveal = () => {
    const focused = document.querySelector(":focus-visible:not(h1, h2)");
    const control = focused?.closest("label") ?? focused;
    if (!control) return;

    const { x, y, width, height } = control.getBoundingClientRect();
    if (!control.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
      control.scrollIntoView({ block: "center" });
  };
  // The browser and the seat map do their own scrolling first.
  document.addEventListener("focusin", () => requestAnimationFrame(reveal));
}
