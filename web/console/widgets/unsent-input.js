// @ts-check
// Keeps what the user has entered when a change of language mounts the screen again.

import { language } from "../localization/localization.js";

/** @type {{url: string, section: HTMLElement, state: any} | null} */
let left = null;

/** @param {Element} section @returns {HTMLInputElement[]} */
const controlsOf = (section) =>
  /** @type {HTMLInputElement[]} */ ([...section.querySelectorAll("input, select, textarea")]);

/** @param {HTMLInputElement} control */
const keyOf = (control) => `${control.closest("form")?.getAttribute("id")} ${control.name}`;

/** Enters the values in order, because a choice may change which controls follow it.
 * @param {Element} from @param {Element} to */
function copyInput(from, to) {
  const counts = new Map();
  for (const old of controlsOf(from)) {
    const key = keyOf(old);
    const index = counts.get(key) ?? 0;
    counts.set(key, index + 1);
    const control = controlsOf(to).filter((other) => keyOf(other) === key)[index];
    if (!control || (old.type === "radio" && !old.checked)) continue;
    if (control.value === old.value && control.checked === old.checked) continue;
    Object.assign(control, old.type === "file" ? { files: old.files } : { value: old.value, checked: old.checked });
    control.dispatchEvent(new Event("input", { bubbles: true }));
  }
  const wereOpen = [...from.querySelectorAll("details")].map(({ open }) => open);
  to.querySelectorAll("details").forEach((details, index) => details.toggleAttribute("open", Boolean(wereOpen[index])));
}

/** Call this first when mounting a screen. @param {HTMLElement} section */
export function unsentInput(section) {
  const mountedIn = language();
  const earlier = left?.url === location.href ? left : null;
  return {
    /** What the screen passed to `keep` in the other language. */
    state: earlier?.state,
    /** Call this once the form shows the server's values. */
    restore() {
      if (earlier) copyInput(earlier.section, section);
      if (section.isConnected) left = null;
    },
    /** Call this when leaving. @param {unknown} [state] Whatever the controls' values do not determine */
    keep(state) {
      if (section.isConnected && language() !== mountedIn) left = { url: location.href, section, state };
    },
  };
}
