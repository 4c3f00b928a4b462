// @ts-check
// Keeps the console's own files, so that a door without a network survives a reload.
// The network always comes first, and no answer of the API is kept here.

const CACHE = "usher-console";
/** A network that takes longer is as good as none, and is left alone for as long again. */
const PATIENCE_MS = 4_000;
let silentUntil = 0;

/** The name that a file is kept under; null for what is none of the pages'. @param {string} url */
function nameOf(url) {
  const { origin, pathname } = new URL(url);
  if (origin !== location.origin) return null;
  return /^\/console\/?$/.test(pathname) ? "/console" : pathname.startsWith("/web/") ? pathname : null;
}

/** @param {string} name */
async function newest(name) {
  const cache = await caches.open(CACHE);
  const old = await cache.match(name, { ignoreVary: true });
  if (old && Date.now() < silentUntil) return old;
  try {
    const answer = await fetch(name, { signal: old ? AbortSignal.timeout(PATIENCE_MS) : null });
    if (!answer.ok) return old ?? answer;
    await cache.put(name, answer.clone());
    return answer;
  } catch {
    silentUntil = Date.now() + PATIENCE_MS;
    return old ?? Response.error();
  }
}

addEventListener("fetch", (/** @type {any} */ event) => {
  const name = nameOf(event.request.url);
  if (name && event.request.method === "GET") event.respondWith(newest(name));
});

/** Keeps a file with the scripts and styles that it names. @param {string} name @param {Set<string>} seen */
async function keepAll(name, seen) {
  if (seen.has(name)) return;
  seen.add(name);
  const answer = await newest(name);
  if (!answer.ok) throw new Error(`${name} cannot be kept`);
  const named = [...(await answer.text()).matchAll(/(?:from |src=|href=)["']([./][^"']+\.(?:js|css))["']/g)];
  await Promise.all(named.map(([, path]) => keepAll(new URL(path, location.origin + name).pathname, seen)));
}

// The page that asks for this worker was loaded without it.
addEventListener("install", (/** @type {any} */ event) => {
  const seen = new Set();
  event.waitUntil(Promise.all(["/console", "/web/console/door/door.js"].map((name) => keepAll(name, seen))));
});
