// Upgrades `usher serve` from the release in RELEASED_BINARY while its console and an offline door are open.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, test } from "node:test";
import {
  BINARY,
  DESKTOP,
  MERCHANT_KEY,
  OPERATOR_KEY,
  closeContexts,
  createApiKey,
  forward,
  hallsWithTicketTypes,
  joinAndBook,
  launchBrowser,
  listen,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  serviceAt,
  signIn,
  startServer,
  tempDir,
  waitForState,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

const RELEASED_BINARY = process.env.RELEASED_BINARY;
assert.ok(RELEASED_BINARY, "set RELEASED_BINARY=$(.ci/released f6213c77)");
const browser = await launchBrowser();
after(() => browser.close());

async function serve(t, binary, dir = tempDir()) {
  const env = {
    USHER_HTTP__LISTEN: "127.0.0.1:0",
    USHER_DATA__DIR: dir,
    USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY,
    USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY,
  };
  const server = await startServer(binary, ["serve"], env, / listening .*?(127\.0\.0\.1:\d+)\D/);
  t.after(() => server.stop());
  await server.waitUntil("usher is ready", async () => (await fetch(`${server.base}/health/ready`)).ok);
  return server;
}

/** A proxy whose `choose` returns the upstream of a path, or nothing to simulate an outage. */
async function startProxy(t, choose) {
  const proxy = await listen((request, response) => {
    const upstream = proxy.choose(request.url);
    if (upstream) forward(response, upstream.base + request.url, { agent: false });
    else response.destroy();
  });
  t.after(proxy.close);
  return Object.assign(proxy, { choose });
}

/** The `/web/v-HASH/` from which the server's console loads its files. */
const versionPrefix = async (server) =>
  (await (await fetch(`${server.base}/console`)).text()).match(/\/web\/v-\w+\//)[0];

const waitForBundleOf = async (page, server) =>
  page.locator(`script[src^='${await versionPrefix(server)}']`).waitFor({ state: "attached" });

test("an open console keeps its draft through the upgrade", async (t) => {
  const [old, current] = [await serve(t, RELEASED_BINARY), await serve(t, BINARY)];
  const proxy = await startProxy(t, () => old);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, proxy, { screen: "new-opening" });
  await page.fill("[name=en]", "Night Ferry");
  const draftUrl = page.url();

  proxy.choose = () => current;
  await page.click("#screens [data-screen=keys]");
  await page.reload();
  await waitForBundleOf(page, current);
  await page.goto(draftUrl);
  await signIn(page, OPERATOR_KEY);
  assert.equal(await page.inputValue("[name=en]"), "Night Ferry");
  await closeContexts(context);
});

test("the console loads while the two releases take turns to respond", async (t) => {
  const servers = [await serve(t, RELEASED_BINARY), await serve(t, BINARY)];
  const proxy = await startProxy(t, () => null);
  for (const [page, script] of [
    [0, 0],
    [0, 1],
    [1, 0],
  ]) {
    const first = { "/console": servers[page], "console.js": servers[script] };
    let turn = 0;
    proxy.choose = (path) => {
      const name = Object.keys(first).find((end) => path.split("?")[0].endsWith(end));
      if (!name) return servers[turn++ % 2];
      const server = first[name];
      first[name] = servers[1];
      return server;
    };
    const context = await newContext(browser, DESKTOP);
    await openConsole(context, proxy, { screen: "keys" });
    await closeContexts(context);
  }
});

test("a door keeps its offline scans through the upgrade, and then reloads offline as the new release", async (t) => {
  const dir = tempDir();
  let server = await serve(t, RELEASED_BINARY, dir);
  const [proxy, api] = [await startProxy(t, () => server), serviceAt(server.base)];
  const opening = await api.schedule({ opensInS: 0, policy: { payment: "merchant" }, halls: hallsWithTicketTypes() });
  await waitForState(api, opening, "", "open");
  const book = (seat) => joinAndBook(api, opening, [seat], { payment: randomUUID() });
  const [before, during] = await Promise.all([book("C1"), book("C2")]);
  const [context, key] = [await newContext(browser, DESKTOP), await createApiKey(api, "north", "door")];
  const page = await openConsole(context, proxy, { screen: "door", opening, showing: "evening" }, key);
  await waitForText(page, ".in", "0 of 2");
  await page.waitForSelector(".fragile", { state: "detached" });
  await server.stop();
  assert.equal(await scanAtDoor(page, before.reference), "admitted");

  // The page is already the new release's, but its files are not. The older worker must not cache that mixture.
  const [old, current] = [await serve(t, RELEASED_BINARY), await serve(t, BINARY)];
  proxy.choose = (path) => !path.startsWith("/v1/") && (path.startsWith("/web/") ? old : current);
  await page.reload();
  await waitForText(page, ".net", "waiting to sync: 1");
  proxy.choose = () => null;
  await page.reload();
  assert.equal(await scanAtDoor(page, during.reference), "admitted");

  proxy.choose = (path) => !path.startsWith("/v1/") && current;
  // Both releases may have the same worker, and then only a page load refreshes the cache.
  await page.reload();
  const cachedPaths = () =>
    page.evaluate(async () => (await (await caches.open("usher-console")).keys()).map(({ url }) => url));
  const prefix = await versionPrefix(current);
  await waitUntil("the new worker has replaced the cached files", async () => {
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    return (await cachedPaths()).filter((url) => url.includes("/console/")).every((url) => url.includes(prefix));
  });
  // Chromium loses a navigation that arrives just as it stops the older worker, and the door's polling can keep that
  // worker running for minutes. So the tab waits for the handover on a page outside the worker's scope.
  const doorUrl = page.url();
  await page.goto(`${proxy.base}/`);
  await waitUntil("the new worker has taken over", () =>
    page.evaluate(async () => {
      const { installing, waiting, active } = await navigator.serviceWorker.getRegistration("/console");
      return !installing && !waiting && active.state === "activated";
    }),
  );
  proxy.choose = () => null;
  await page.goto(doorUrl);
  await waitForBundleOf(page, current);
  await waitForText(page, ".net", "waiting to sync: 2");
  assert.equal(await scanAtDoor(page, before.reference), "already");

  server = await serve(t, BINARY, dir);
  proxy.choose = () => server;
  await pollOpening(serviceAt(server.base), opening, "/bookings", ({ bookings }) =>
    bookings.every(({ check_ins: entries }) => entries.length === 1),
  );
  await closeContexts(context);
});
