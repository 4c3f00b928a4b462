// @ts-check
// A service worker that lets an opening's page load offline if it has a saved ticket. The page is fetched network first
// and its files have hashed URLs, so a working connection always gets the current release. API responses are never
// cached.

const TICKET_CACHE = "usher-tickets";
/** After this network timeout the cached page is used, since a visitor at a crowded door cannot wait longer. */
const NETWORK_TIMEOUT_MS = 4_000;
const MAX_CACHED_PAGES = 50;
const VERSIONED_FILE_PATTERN = /^\/web\/v-\w+\//;
let cacheWriteQueue = Promise.resolve();

/** @param {string} url */
const normalizedPath = (url) => new URL(url, location.origin).pathname.replace(/\/$/, "");
/** @param {string} url */
const fromCache = (url) =>
  caches.match(normalizedPath(url), { cacheName: TICKET_CACHE, ignoreVary: true }).catch(() => undefined);

/** @param {Request} request */
async function networkFirst(request) {
  const copy = await fromCache(request.url);
  if (!copy) return fetch(request);
  const timeout = new Promise((resolve) => setTimeout(resolve, NETWORK_TIMEOUT_MS, copy));
  return Promise.race([
    fetch(request).then(
      (response) => (response.status >= 500 ? copy : response),
      () => copy,
    ),
    timeout,
  ]);
}

addEventListener("fetch", (/** @type {any} */ event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== "GET" || origin !== location.origin) return;
  if (request.mode === "navigate") event.respondWith(networkFirst(request));
  else if (VERSIONED_FILE_PATTERN.test(pathname))
    event.respondWith(fromCache(request.url).then((copy) => copy ?? fetch(request)));
});

/** Downloads a whole file, with a second attempt if the response is lost. @param {string} url */
function download(url) {
  const attempt = async () => {
    const response = await fetch(url);
    await response.clone().blob();
    return response;
  };
  return attempt().catch(attempt);
}

/** Caches the current release's files, and only then deletes those of the previous release. @param {{path: string}} message */
async function cachePage({ path }) {
  const [cache, response] = await Promise.all([caches.open(TICKET_CACHE), download(path)]);
  if (!response.ok) return;
  const linked = [...(await response.clone().text()).matchAll(/(?:src|href)="([^"]+)"/g)]
    .map(([, name]) => name)
    .filter((name) => VERSIONED_FILE_PATTERN.test(name));
  const files = new Set(linked);
  const cachedPaths = (await cache.keys()).map(({ url }) => normalizedPath(url));
  await Promise.all(
    [...files]
      .filter((name) => !cachedPaths.includes(name))
      .map(async (name) => {
        const file = await download(name);
        // During a rolling release, another release may respond. Its file is not marked immutable and must not be cached.
        if (!file.ok || !file.headers.get("cache-control")?.includes("immutable"))
          throw new Error(`${name} is not available`);
        await cache.put(name, file);
      }),
  );
  // All openings share the same HTML, so this response also updates the other cached pages.
  const pages = [
    ...cachedPaths.filter((name) => !VERSIONED_FILE_PATTERN.test(name) && name !== normalizedPath(path)),
    normalizedPath(path),
  ].slice(-MAX_CACHED_PAGES);
  for (const name of pages) await cache.put(name, response.clone());
  await Promise.all(
    cachedPaths
      .filter((name) => !files.has(name) && !pages.includes(name))
      .map((name) => cache.delete(name, { ignoreVary: true })),
  );
}

addEventListener("message", (/** @type {any} */ event) => {
  // If caching fails, the previous copy stays and the next visit tries again.
  cacheWriteQueue = cacheWriteQueue.then(() => cachePage(event.data)).catch(() => {});
  event.waitUntil(cacheWriteQueue);
});

addEventListener("install", () => Reflect.get(globalThis, "skipWaiting")());
