// @ts-check
// Loads a page's script or style sheet again if its response is lost. The server puts this script into the HTML,
// because a file of its own could be lost too.

{
  const MAX_RETRIES = 20;
  const STALLED_AFTER_MS = 10_000;
  let retries = 0;

  /** @param {any} tag */
  const retry = (tag) => {
    if (++retries > MAX_RETRIES) return;

    setTimeout(() => {
      if (tag.rel) tag.replaceWith(tag.cloneNode());
      // Browsers remember a failed import by its URL. Any error but a TypeError comes from a script that did arrive.
      else import(`${tag.src}?retry=${retries}`).catch((error) => error instanceof TypeError && retry(tag));
    }, retries * 500);
  };
  document.head.addEventListener("error", ({ target }) => retry(target), true);

  // A file that never arrives reports no error. Reload only once, in case the connection is merely slow.
  const timer = setTimeout(() => {
    const [{ type }] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
    if (type !== "reload") location.reload();
  }, STALLED_AFTER_MS);
  addEventListener("DOMContentLoaded", () => clearTimeout(timer));
}
