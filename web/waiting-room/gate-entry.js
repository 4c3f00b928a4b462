// @ts-check
// Runs on a protected site's host, at /.usher/enter. It exchanges the pass in the
// fragment for the session cookie, and returns to the page that was asked for.

const MAX_ATTEMPTS = 5;

/**
 * Exchanges the pass for a session cookie. Returns the URL to go back to, or null if the pass was refused.
 * @param {string} pass
 * @returns {Promise<string | null>}
 */
async function exchangePassForCookie(pass) {
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
    try {
      const response = await fetch(location.href, { method: "POST", headers: { authorization: `Bearer ${pass}` } });
      if (response.ok) return (await response.json()).url;
      if (response.status < 500) return null;
    } catch {
      // A network error is retried like a server error.
    }
    await new Promise((resolve) => setTimeout(resolve, attempt * 1_000));
  }
  return null;
}

const fragmentParams = new URLSearchParams(location.hash.slice(1));
history.replaceState(null, "", `${location.pathname}${location.search}`);
const returnUrl = await exchangePassForCookie(fragmentParams.get("pass") ?? "");
const returnAnchor = fragmentParams.get("anchor");
if (returnUrl) location.replace(returnAnchor ? `${returnUrl}#${returnAnchor}` : returnUrl);
else document.querySelector("main")?.removeAttribute("hidden");

export {};
