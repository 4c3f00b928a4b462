// @ts-check
// The parts of the waiting room that only display what they are given.

import { element, fill as renderIfChanged, say as setText } from "../seats/element.js";
import { sentences } from "../shared/words.js";

/** The live region announces the position at most this often. */
const SPEAK_EVERY_MS = 60_000;

let spoken = { name: "", at: 0 };

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {[string, string] | null} [access] Who may join: a heading and its explanation. */
export function renderAccess(access) {
  $("access").hidden = !access;
  renderIfChanged($("access"), access ?? null, () =>
    access ? [element("b", { textContent: access[0] }), ` ${access[1]}`] : [],
  );
}

/** @param {HTMLElement} button @param {{does: string, text: string} | null} action @param {boolean} isBusy */
export function renderAction(button, action, isBusy) {
  button.hidden = !action;
  if (!action) return;

  if (button.textContent !== action.text) button.textContent = action.text;
  // Pressing Enter once too often must not trigger the button's next action.
  if (button.dataset.does && button.dataset.does !== action.does && document.activeElement === button)
    $("headline").focus();
  button.dataset.does = action.does;
  button.setAttribute("aria-disabled", String(isBusy));
}

/** Announces a change of the scene, its `news` or the language, and now and then the position.
 * @param {any} shown The scene. @param {string} tag */
export function speak(shown, tag) {
  const name = `${tag} ${shown.name} ${shown.name === "done" ? shown.headline : ""} ${shown.news ?? ""} ${shown.access ?? ""}`;
  const isDue = shown.spoken && Date.now() - spoken.at > SPEAK_EVERY_MS;
  if (shown.name === "loading" || (name === spoken.name && !isDue)) return;

  spoken = { name, at: Date.now() };
  $("live").textContent =
    shown.spoken ?? sentences([shown.headline, ...(shown.access ?? []), shown.text ?? shown.news]);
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
 * Leads to the cinema's other openings.
 * @param {string | null} text Null hides the link.
 * @param {{venues: (string | undefined)[], isSaleOver: boolean, isMain: boolean}} page `venues` are those of the
 *   showings that the page is about. Once the sale is over the link is in the bar, and `isMain` if that offers nothing
 *   more important.
 */
export function renderOnSaleLink(text, { venues, isSaleOver, isMain }) {
  // During a rolling release, the HTML can be that of a release without this link.
  const link = $("on-sale") ?? element("a", { id: "on-sale" });
  const parent = isSaleOver ? $("bar") : $("why").parentElement;
  if (link.parentElement !== parent) parent?.append(link);

  const venue = new Set(venues).size === 1 && venues[0];
  link.setAttribute("href", venue ? `/?venue=${encodeURIComponent(venue)}` : "/");
  link.className = isSaleOver && isMain ? "main" : "link";
  setText(link, text);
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
