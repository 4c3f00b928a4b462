// @ts-check
// Reads a page as the fan does: its visible text and controls. The functions are sent to the browser, so they can use
// nothing outside themselves.

/**
 * @typedef {object} Control
 * @property {number} index Identifies it to `aimAt`.
 * @property {"button" | "link" | "seat" | "option" | "menu" | "field"} kind
 * @property {string} text
 * @property {string} card The text of the hold, ticket or notice that it belongs to.
 * @property {string} href
 * @property {string[]} options A menu's values.
 * @property {boolean} isEnabled
 * @property {boolean} isMain Whether it looks like the page's main button.
 * @property {boolean} isOnScreen Whether she sees it without scrolling.
 * @property {boolean} isBehindDialog
 *
 * @typedef {object} View
 * @property {string} path
 * @property {string} headline
 * @property {string} header The headline, its figure, and the showing, without the notices between them.
 * @property {string[]} lines Every paragraph, heading and row of facts outside the controls and dialogs.
 * @property {string[]} cards The text of each hold, ticket and notice with a button.
 * @property {string} dialog
 * @property {Control[]} controls
 */

/** @returns {View} */
export function readPage() {
  const CONTROLS = "a[href], button, summary, select, label, input[type=search], [role=gridcell]";
  const CARDS = "section:not(:has(h1, section, article, li)), li:has(a), [role=status]:has(button)";
  const all = (/** @type {string} */ selector) => [...document.querySelectorAll(selector)].filter(isVisible);

  /** Text for screen readers alone is one pixel high. @param {Element} element */
  function isVisible(element) {
    return element.checkVisibility({ visibilityProperty: true }) && element.getBoundingClientRect().height > 2;
  }

  /** @param {Node | null | undefined} node @returns {string} */
  function textOf(node) {
    if (node instanceof Text) return node.data;
    if (!(node instanceof HTMLElement) || node instanceof HTMLSelectElement || !isVisible(node)) return "";
    return [...node.childNodes].map(textOf).join(" ").replace(/\s+/g, " ").trim();
  }

  /** @param {Element} element @returns {Control["kind"]} */
  function kindOf(element) {
    const kinds = { a: "link", g: "seat", label: "option", select: "menu", input: "field" };
    return Reflect.get(kinds, element.localName) ?? "button";
  }

  const dialog = document.querySelector("dialog[open]");
  const elements = all(CONTROLS);
  Reflect.set(window, "walkControls", elements);

  const controls = elements.map((element, index) => {
    const { top, bottom } = element.getBoundingClientRect();
    return {
      index,
      kind: kindOf(element),
      text: element.getAttribute("aria-label") ?? (textOf(element) || (element.textContent ?? "")),
      card: textOf(element.closest(CARDS)),
      href: element.getAttribute("href") ?? "",
      options: [...element.querySelectorAll("option")].map(({ value }) => value),
      isEnabled: !element.matches(":disabled, [aria-disabled=true]"),
      isMain: element.matches(".main"),
      isOnScreen: bottom > 0 && top < innerHeight,
      isBehindDialog: Boolean(dialog && !dialog.contains(element)),
    };
  });

  const blocks = all("h1, h2, h3, h4, p, dl > div, [role=status], [role=alert], .lead > small, #venue-news > b").filter(
    (element) => !element.closest(`dialog, ${CONTROLS}`) && !element.querySelector("p"),
  );

  return {
    path: location.pathname,
    headline: textOf(document.querySelector("h1")),
    header: all(".room > :not([role=status])").map(textOf).join(" "),
    lines: blocks.map(textOf).filter(Boolean),
    cards: all(CARDS).map(textOf),
    dialog: textOf(dialog),
    controls,
  };
}

/** Scrolls to a control of the last reading if need be, and returns a point where a finger hits it. Null if it is gone,
 * or stays covered. @param {number} index */
export function aimAt(index) {
  /** @type {Element} */
  const element = Reflect.get(window, "walkControls")[index];

  function aim() {
    const { x, y, width, height } = element.getBoundingClientRect();
    const point = { x: x + width / 2, y: y + height / 2 };
    return element.contains(document.elementFromPoint(point.x, point.y)) ? point : null;
  }

  if (!aim()) element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
  const point = aim();

  // The page can move or redraw the control before the tap lands. The rules must not judge a tap that it never got.
  const tap = { hasHit: false };
  const onClick = (/** @type {Event} */ event) => {
    if (Reflect.get(window, "walkTap") !== tap) return;
    tap.hasHit = element.contains(/** @type {Node} */ (event.target));
    if (tap.hasHit) return;

    event.preventDefault();
    event.stopImmediatePropagation();
  };
  Reflect.set(window, "walkTap", tap);
  addEventListener("click", onClick, { capture: true, once: true });
  return point;
}

/** Whether the last tap on this page did not reach the control that it was aimed at. */
export const hasMissed = () => Reflect.get(window, "walkTap")?.hasHit === false;
