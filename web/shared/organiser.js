// @ts-check
// Whose the page is: the service's settings, which stand in the page's head.

/** @param {string} name */
const readSetting = (name) => document.querySelector(`meta[name="usher-${name}"]`)?.getAttribute("content") ?? "";

/** The organiser's name; empty where none is set. */
export const organiser = readSetting("organiser");

/** Shows the organiser's logo or name, and what one presses in their colour. */
export function applyBranding() {
  const brand = document.getElementById("organiser");
  const logo = readSetting("logo");
  if (brand && logo) brand.replaceChildren(Object.assign(new Image(), { src: logo, alt: organiser }));
  else if (brand) brand.textContent = organiser;
  const colour = readSetting("colour");
  if (colour) document.documentElement.style.setProperty("--brand", colour);
}

/** @deprecated Use `applyBranding`. */
export const dress = applyBranding;
