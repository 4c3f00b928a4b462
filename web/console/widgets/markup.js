// @ts-check
// DOM helpers for the console's screens. Strings are always inserted as text, never parsed as HTML.

/** @typedef {Node | string | number | null | undefined | false} Child */
/** @typedef {Child | (Child | Child[])[]} Content */
/** @typedef {Record<string, string | number | boolean | null | undefined | ((event: any) => unknown)>} Attributes */

const FOCUSABLE_SELECTOR = "a, button, input, select, textarea, summary, [tabindex]";
const REFERENCE_PATTERN = /\b([\dA-Z]{3}-[\dA-Z]{4})\b/;

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** Keeps a heading from wrapping at a booking reference's hyphen. A non-breaking hyphen would not match in a search
 * after staff copy it. @param {Child} child @returns {Child[]} */
function withWholeReferences(child) {
  if (typeof child !== "string") return [child];
  return child.split(REFERENCE_PATTERN).map((part, at) => (at % 2 ? html("span", { class: "unbroken" }, part) : part));
}

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {Attributes} [attributes] Functions under `on…` keys become listeners; false and null values are omitted
 * @param {Content[]} children
 */
export function html(name, attributes = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(key.slice(2), value);
    else if (value === true) element.setAttribute(key, key.startsWith("aria-") ? "true" : "");
    else if (value || value === 0 || value === "") element.setAttribute(key, String(value));
  }
  const content = children.flat(2);
  for (const child of /^h\d$/.test(name) ? content.flatMap(withWholeReferences) : content) {
    if (child || child === 0) element.append(typeof child === "number" ? String(child) : child);
  }
  return element;
}

/**
 * Wraps an event handler so that it ignores events while it is running. A double click would otherwise send two
 * commands.
 * @param {(event: Event) => unknown} action
 */
function ignoreWhileBusy(action) {
  let busy = false;
  return async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (busy) return;
    busy = true;
    try {
      await action(event);
    } finally {
      busy = false;
    }
  };
}

/** @param {Content} text @param {(event: Event) => unknown} action @param {Attributes} [attributes] */
export const button = (text, action, attributes = {}) =>
  html("button", { type: "button", onclick: ignoreWhileBusy(action), ...attributes }, text);

/** @param {Attributes} attributes @param {(form: HTMLFormElement) => unknown} action @param {Content[]} children */
export function form(attributes, action, ...children) {
  const onsubmit = ignoreWhileBusy(({ target }) => action(/** @type {HTMLFormElement} */ (target)));
  return html("form", { ...attributes, onsubmit }, ...children);
}

/** @param {string} label @param {Node} control @param {string} [className] */
export const field = (label, control, className) =>
  html("label", { class: className }, html("span", {}, label), " ", control);

/** @param {Blob} file @param {string} name */
export function saveFile(file, name) {
  const href = URL.createObjectURL(file);
  html("a", { href, download: name }).click();
  URL.revokeObjectURL(href);
}

/** Renders `[term, value]` pairs as a `<dl>`, omitting those without a value. @param {Content[][]} rows */
export const definitionList = (rows) =>
  html(
    "dl",
    { class: "facts" },
    rows
      .filter(([, value]) => value || value === 0)
      .map(([term, value]) => html("div", {}, html("dt", {}, term), html("dd", {}, value))),
  );

/** Renders `[time, text]` pairs as an ordered list. @param {Content[][]} rows */
export const timelineList = (rows) =>
  html(
    "ol",
    { class: "story" },
    rows.map(([time, text]) => html("li", {}, html("time", {}, time), " ", html("span", {}, text))),
  );

/** Renders action buttons as a vertical list. @param {Child[]} controls */
export const actionList = (controls) =>
  html(
    "ul",
    { class: "acts" },
    controls.filter(Boolean).map((control) => html("li", {}, control)),
  );

/**
 * A table that scrolls horizontally if it is too wide. Values that are already table cells are not wrapped again.
 * @param {string} label @param {Content[]} headers @param {Content[][]} rows
 */
export function table(label, headers, rows, className = "rows") {
  const row = (/** @type {"th" | "td"} */ name, /** @type {Content[]} */ cells) =>
    html(
      "tr",
      {},
      cells.map((cell) =>
        cell instanceof HTMLTableCellElement ? cell : html(name, { scope: name === "th" && "col" }, cell),
      ),
    );
  return html(
    "div",
    { class: "scroll", tabindex: 0, role: "region", "aria-label": label },
    html(
      "table",
      { class: className },
      html("thead", {}, row("th", headers)),
      html(
        "tbody",
        {},
        rows.map((cells) => row("td", cells)),
      ),
    ),
  );
}

/**
 * Replaces the children of `target` only where the markup differs, so that text selection, a click in progress and the
 * focus survive a refresh. Unchanged elements keep their old event listeners.
 * @param {Element} target @param {Content[]} children
 */
export function redraw(target, ...children) {
  const rendered = html("div", {}, ...children);
  if (rendered.innerHTML === target.innerHTML) return;
  const focused = target.contains(document.activeElement) ? document.activeElement : null;
  const [before, after] = [[...target.childNodes], [...rendered.childNodes]];
  if (before.length === after.length)
    before.forEach((old, index) => old.isEqualNode(after[index]) || old.replaceWith(after[index]));
  else target.replaceChildren(...after);
  if (!focused || focused.isConnected) return;
  const controlKey = (/** @type {Element} */ control) =>
    ["id", "href", "name", "aria-label"].map((name) => control.getAttribute(name)).find(Boolean) ?? control.textContent;
  const replacement = [...target.querySelectorAll(FOCUSABLE_SELECTOR)].find(
    (control) => controlKey(control) === controlKey(focused),
  );
  if (replacement instanceof HTMLElement) replacement.focus({ preventScroll: true });
}
