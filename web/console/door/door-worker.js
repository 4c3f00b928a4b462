// @ts-check
// A service worker that caches the console's files, so that the door screen can be reloaded offline. The page is
// fetched network first, and API responses are never cached.

const CACHE_NAME = "usher-console";
const PAGE_PATH = "/console";
const QR_READER_PATH = "/web/qr/decode.js";
const VERSIONED_FILE_PATTERN = /^\/web\/v-\w+\//;
/** After this timeout the cached file is used, and the network is skipped for the same time again. */
const FETCH_TIMEOUT_MS = 4_000;
const DOWNLOAD_TIMEOUT_MS = 120_000;
let offlineUntil = 0;
let cacheWriteQueue = Promise.resolve();

/** A replacement for `AbortSignal.timeout`, which Safari lacks before version 16. @param {number} ms */
function timeoutSignal(ms) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ms);
  return controller.signal;
}

/** @param {string} path */
const fromCache = (path) => caches.match(path, { cacheName: CACHE_NAME, ignoreVary: true });

/** @param {string} path */
async function networkFirst(path) {
  const cached = await fromCache(path);
  if (!cached) return fetch(path);
  if (Date.now() < offlineUntil) return cached;
  try {
    const response = await fetch(path, { signal: timeoutSignal(FETCH_TIMEOUT_MS) });
    // Read the body now, because the timeout would abort it while a slow device is still reading it.
    return response.ok ? new Response(await response.blob(), response) : cached;
  } catch {
    offlineUntil = Date.now() + FETCH_TIMEOUT_MS;
    return cached;
  }
}

/** Downloads a file, unless it is versioned and already cached. @param {string} path */
async function download(path) {
  const isVersioned = VERSIONED_FILE_PATTERN.test(path);
  const response =
    (isVersioned && (await fromCache(path))) || (await fetch(path, { signal: timeoutSignal(DOWNLOAD_TIMEOUT_MS) }));
  // During a rolling release, another release may respond. Its file is not marked immutable and must not be cached.
  if (!response.ok || (isVersioned && !response.headers.get("cache-control")?.includes("immutable")))
    throw new Error(`${path} is not available`);
  return response;
}

/** The files that the page links to, or that the QR reader imports. @param {string} path @param {Response} response */
async function referencesOf(path, response) {
  if (VERSIONED_FILE_PATTERN.test(path)) return [];
  const pattern = path === PAGE_PATH ? /(?:src|href)="(\/web\/[^"]+)"/g : /from ["'](\.[^"']+)["']/g;
  const references = [...(await response.clone().text()).matchAll(pattern)];
  return references.map(([, name]) => new URL(name, location.origin + path).pathname);
}

/** Caches all files of one release. The page comes last, so that the cached page never lacks a file. */
async function cacheRelease() {
  const paths = new Set([PAGE_PATH, QR_READER_PATH]);
  /** @type {[string, Response][]} */
  const files = [];
  for (const path of paths) {
    const response = await download(path);
    for (const reference of await referencesOf(path, response)) paths.add(reference);
    files.unshift([path, response]);
  }
  const cache = await caches.open(CACHE_NAME);
  for (const [path, response] of files) await cache.put(path, response);
  const outdated = (await cache.keys()).filter(({ url }) => !paths.has(new URL(url).pathname));
  await Promise.all(outdated.map((request) => cache.delete(request, { ignoreVary: true })));
}

addEventListener("fetch", (/** @type {any} */ event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method !== "GET" || origin !== location.origin) return;
  if (/^\/console\/?$/.test(pathname)) {
    event.respondWith(networkFirst(PAGE_PATH));
    // If caching fails, the previous copy stays and the next page load tries again.
    cacheWriteQueue = cacheWriteQueue.then(cacheRelease).catch(() => {});
    event.waitUntil(cacheWriteQueue);
  } else if (VERSIONED_FILE_PATTERN.test(pathname))
    event.respondWith(fromCache(pathname).then((cached) => cached ?? fetch(event.request)));
  else if (pathname.startsWith("/web/")) event.respondWith(networkFirst(pathname));
});

// The page that registers this worker was loaded before it existed, so its files must be cached explicitly.
addEventListener("install", (/** @type {any} */ event) => {
  event.waitUntil(cacheRelease().then(() => Reflect.get(globalThis, "skipWaiting")()));
});
