// @ts-check
// Keeps the console's own files, so that a door without a network survives a reload.
// The network always comes first, and no answer of the API is kept here.

const CACHE_NAME = "usher-console";
/** A network that takes longer is as good as none, and is left alone for as long again. */
const FETCH_TIMEOUT_MS = 4_000;
let offlineUntil = 0;

/** The name that a file is kept under; null for what is none of the pages'. @param {string} url */
function cacheKeyOf(url) {
  const { origin, pathname } = new URL(url);
  if (origin !== location.origin) return null;
  return /^\/console\/?$/.test(pathname) ? "/console" : pathname.startsWith("/web/") ? pathname : null;
}

/** @param {string} name */
async function networkFirst(name) {
  const cache = await caches.open(CACHE_NAME);
  const cached = await cache.match(name, { ignoreVary: true });
  if (cached && Date.now() < offlineUntil) return cached;
  try {
    const response = await fetch(name, { signal: cached ? AbortSignal.timeout(FETCH_TIMEOUT_MS) : null });
    if (!response.ok) return cached ?? response;
    await cache.put(name, response.clone());
    return response;
  } catch {
    offlineUntil = Date.now() + FETCH_TIMEOUT_MS;
    return cached ?? Response.error();
  }
}

addEventListener("fetch", (/** @type {any} */ event) => {
  const name = cacheKeyOf(event.request.url);
  if (name && event.request.method === "GET") event.respondWith(networkFirst(name));
});

/** Keeps a file with the scripts and styles that it names. @param {string} name @param {Set<string>} seen */
async function precache(name, seen) {
  if (seen.has(name)) return;
  seen.add(name);
  const response = await networkFirst(name);
  if (!response.ok) throw new Error(`${name} cannot be kept`);
  const references = [...(await response.text()).matchAll(/(?:from |src=|href=)["']([./][^"']+\.(?:js|css))["']/g)];
  await Promise.all(references.map(([, path]) => precache(new URL(path, location.origin + name).pathname, seen)));
}

// The page that asks for this worker was loaded without it.
addEventListener("install", (/** @type {any} */ event) => {
  const seen = new Set();
  event.waitUntil(Promise.all(["/console", "/web/console/door/door.js"].map((name) => precache(name, seen))));
});
