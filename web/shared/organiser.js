// @ts-check
// The organiser's branding. The server puts these settings into `<meta>` tags.

/** @param {string} name */
const readSetting = (name) => document.querySelector(`meta[name="usher-${name}"]`)?.getAttribute("content") ?? "";

/** The organiser's name, or an empty string if none is configured. */
export const organiser = readSetting("organiser");

/** Shows the organiser's logo or name, and sets the brand colour that buttons and links use. */
export function applyBranding() {
  const brand = document.getElementById("organiser");
  const logo = readSetting("logo");
  if (brand && logo) brand.replaceChildren(Object.assign(new Image(), { src: logo, alt: organiser }));
  else if (brand) brand.textContent = organiser;
  const colour = readSetting("colour");
  if (colour) document.documentElement.style.setProperty("--brand", colour);
}
