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
export function onward(name, values = {}) {
  const meta = /** @type {HTMLMetaElement | null} */ (document.querySelector(`meta[name="usher-${name}-url"]`));
  if (!meta?.content) return null;
  return meta.content.replaceAll(/\{(\w+)\}/g, (_, key) => encodeURIComponent(values[key] ?? ""));
}

/**
 * Leaves for `address` with the visitor's pass, in the fragment, which browsers
 * send nowhere.
 * @param {string} address
 * @param {string} pass
 */
export function goOn(address, pass) {
  location.assign(`${address}#pass=${pass}`);
}

/**
 * How the payment ended that somebody comes back from, by the fragment
 * `#payment=`; taken out of the address, so that a reload does not tell it again.
 * @returns {string | null}
 */
export function takePayment() {
  const ended = new URLSearchParams(location.hash.slice(1)).get("payment");
  if (ended) history.replaceState(history.state, "", `${location.pathname}${location.search}`);
  return ended;
}

/**
 * The code of a ticket that was sent to this device, by the fragment `#ticket=`. It
 * stays in the address: a reload, or a bookmark, shows the ticket again.
 * @returns {string | null}
 */
export const ticketCode = () => new URLSearchParams(location.hash.slice(1)).get("ticket");
