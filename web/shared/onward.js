// @ts-check
// Navigation to and from the organiser's own site. The server puts the configured URLs into `<meta>` tags.

/**
 * The organiser's URL for `name`, with its `{placeholders}` filled from `values`; null if none is configured.
 * @param {"payment" | "continue" | "sign-in" | "waitlist"} name
 * @param {Record<string, string | number | undefined>} values
 * @returns {string | null}
 */
export function organiserUrl(name, values = {}) {
  const meta = /** @type {HTMLMetaElement | null} */ (document.querySelector(`meta[name="usher-${name}-url"]`));
  if (!meta?.content) return null;
  return meta.content.replaceAll(/\{(\w+)\}/g, (_, key) => encodeURIComponent(values[key] ?? ""));
}

/**
 * Navigates to `url` with the visitor's pass in the fragment, which browsers never send to a server.
 * @param {string} url
 * @param {string} pass
 */
export function redirectWithPass(url, pass) {
  location.assign(`${url}#pass=${pass}`);
}

/** Removes the fragment from the address and from the tab's history. */
export const clearFragment = () => history.replaceState(history.state, "", `${location.pathname}${location.search}`);

/**
 * Reads the payment result from the `#payment=` fragment when the visitor returns from the shop. Removes the fragment,
 * so that a reload does not report the result again.
 * @returns {string | null}
 */
export function takePaymentResult() {
  const result = new URLSearchParams(location.hash.slice(1)).get("payment");
  if (result) clearFragment();
  return result;
}

/**
 * The admission ticket code in the `#ticket=` fragment of a shared link. The fragment stays in the URL, so that a
 * reload or a bookmark shows the ticket again.
 * @returns {string | null}
 */
export const ticketCode = () => new URLSearchParams(location.hash.slice(1)).get("ticket");

/** The id in the `#booking=` fragment, by which the start page links to one of this device's tickets. */
export const bookingInAddress = () => new URLSearchParams(location.hash.slice(1)).get("booking");
