// @ts-check
// Where the organiser's own site goes on: the service's settings, which stand in
// the page's head.

/**
 * The address of `name`, filled with what it asks for;
 * null where the organiser has none.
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
 * Leaves for `address` with the visitor's pass, in the fragment, which browsers
 * send nowhere.
 * @param {string} url
 * @param {string} pass
 */
export function redirectWithPass(url, pass) {
  location.assign(`${url}#pass=${pass}`);
}

/**
 * How the payment ended that somebody comes back from, by the fragment
 * `#payment=`; taken out of the address, so that a reload does not tell it again.
 * @returns {string | null}
 */
export function takePaymentResult() {
  const result = new URLSearchParams(location.hash.slice(1)).get("payment");
  if (result) history.replaceState(history.state, "", `${location.pathname}${location.search}`);
  return result;
}

/**
 * The code of a ticket that was sent to this device, by the fragment `#ticket=`. It
 * stays in the address: a reload, or a bookmark, shows the ticket again.
 * @returns {string | null}
 */
export const ticketCode = () => new URLSearchParams(location.hash.slice(1)).get("ticket");

/** @deprecated Use `organiserUrl`. */
export const onward = organiserUrl;
/** @deprecated Use `redirectWithPass`. */
export const goOn = redirectWithPass;
/** @deprecated Use `takePaymentResult`. */
export const takePayment = takePaymentResult;
