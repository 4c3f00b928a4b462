// @ts-check
// Browser tests of the start page, and of saved admission tickets while offline.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  POSTER_URL,
  assertAccessible,
  closeContexts,
  forward,
  joinAndEnter,
  listen,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  stubPoster,
  waitForScene,
  waitForState,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();

/**
 * Starts a proxy that can drop connections or stop responding, because the browser's offline mode does not affect
 * service workers. Setting `release` serves the pages under that version hash, as after an upgrade.
 * @param {import("node:test").TestContext} t
 */
async function startFlakyProxy(t) {
  const proxy = { state: "up", release: "", base: "", paths: /** @type {string[]} */ ([]) };
  let releaseHash = "";
  const { server, base, close } = await listen(({ url = "" }, response) => {
    proxy.paths.push(url);
    if (proxy.state === "down") return void response.destroy();
    if (proxy.state === "silent") return;
    const rewrite = (/** @type {string} */ page) => {
      releaseHash ||= page.match(/v-\w+(?=\/)/)?.[0] ?? "";
      return page.replaceAll(releaseHash, proxy.release || releaseHash);
    };
    const options = url.startsWith("/openings/") ? { headers: {}, rewrite } : {};
    forward(response, service.base + url.replace(/v-\w+(?=\/)/, releaseHash), options);
  });
  t.after(close);
  proxy.base = base;
  return Object.assign(proxy, {
    /** @param {"up" | "down" | "silent"} state */
    setState(state) {
      proxy.state = state;
      server.closeAllConnections();
    },
  });
}

/**
 * Waits until the service worker has cached the page with the files of exactly one release, other than
 * `previousRelease`. Returns that release's version hash.
 * @param {Page} page
 */
function waitForCachedRelease(page, previousRelease = "") {
  /** @type {string[]} */
  let urls = [];
  return waitUntil(
    () => `one release is cached; the cache has:\n${urls.join("\n")}`,
    async () => {
      urls = await page.evaluate(async () => (await (await caches.open("usher-tickets")).keys()).map(({ url }) => url));
      const releases = new Set(urls.flatMap((url) => url.match(/v-\w+(?=\/)/) ?? []));
      const [pageUrl] = page.url().split("#");
      return urls.includes(pageUrl) && releases.size === 1 && !releases.has(previousRelease) && [...releases][0];
    },
  );
}

test("a saved ticket is listed at /, works offline after an upgrade, and is voided on cancellation", async (t) => {
  const [proxy, opening] = await Promise.all([
    startFlakyProxy(t),
    service.schedule({ opensInS: 0, policy: { enter_within_s: 900, stay_for_s: 900, hold_for_s: 900 } }),
  ]);
  await waitForState(service, opening, "", "open");
  const context = await newContext(browser, { ...PHONE, viewport: { width: 390, height: 664 } });
  const page = await openPage(context, `${proxy.base}/openings/${opening}`);
  await waitForScene(page, "open");
  await joinAndEnter(page);
  await page.click('#map [data-seat="G7"]');
  await page.click("#hold");
  await page.waitForSelector("#held [name^=confirm]");
  assert.deepEqual(
    proxy.paths.filter((path) => /ticket-worker|saved-tickets/.test(path)),
    [],
    "the offline scripts must not load before a booking",
  );
  await page.click("#held [name^=confirm]");
  const qrPath = await page.getAttribute("#bookings .code path", "d");
  const firstRelease = await waitForCachedRelease(page);
  const scopes = await page.evaluate(async () =>
    (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
  );
  assert.deepEqual(scopes, [`${proxy.base}/openings/`]);

  proxy.release = "v-next";
  await page.goto(`${proxy.base}/`);
  await waitForText(page, "#tickets a", /^Evening.*\((GMT|UTC)/);
  await assertAccessible(page, "list-phone");
  await page.click("#tickets a");
  await page.waitForSelector("#bookings .code");
  assert.equal(await waitForCachedRelease(page, firstRelease), "v-next");

  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  for (const state of /** @type {const} */ (["silent", "down"])) {
    proxy.setState(state);
    await page.reload();
    await page.waitForSelector("#saved .code");
    assert.match((await page.getAttribute("script", "src")) ?? "", /v-next/);
    assert.equal(await page.getAttribute("#saved .code path", "d"), qrPath);
    await waitForText(page, "#saved", /최신 정보가 아닐 수 있습니다.*G7/);
  }
  await assertAccessible(page, "ticket-offline-phone");

  const {
    bookings: [{ booking }],
  } = await pollOpening(service, opening, "/bookings");
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForState(service, opening, `/bookings/${booking}`, "cancelled");
  proxy.setState("up");
  await waitForText(page, "#bookings", "취소된 예매입니다");
  await page.waitForSelector("#saved", { state: "hidden" });
  proxy.setState("down");
  await page.reload();
  await waitForText(page, "#saved", "취소된 예매입니다");
  assert.equal(await page.locator(".code").count(), 0);
  await closeContexts(context);
});

test("the plain list has unclosed openings with state, time and poster, or says why it is empty", async () => {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  await stubPoster(context);
  const page = await context.newPage();
  const isListRequest = (/** @type {URL} */ { pathname }) => pathname === "/v1/openings";
  await page.route(isListRequest, (/** @type {any} */ route) => route.fulfill({ json: { openings: [], next: null } }));
  await page.goto(`${service.base}/?list=true`);
  await waitForText(page, "#none", "Nothing is on sale now.");
  await page.route(isListRequest, (/** @type {any} */ route) => route.fulfill({ status: 503 }));
  await page.reload();
  await waitForText(page, "#none", "could not be loaded");

  const [laterOpening, soonerOpening, onSaleOpening, closedOpening] = await Promise.all(
    [1_200, 600, 0, 600].map((opensInS) =>
      service.schedule({ opensInS, title: `In ${opensInS}`, poster: opensInS === 600 ? POSTER_URL : undefined }),
    ),
  );
  await waitForState(service, onSaleOpening, "", "open");
  // The server caches the list of openings for a second, so wait until it is current.
  const listUrl = `${service.base}/v1/openings?closed=false&compact=true&limit=100`;
  await service.operate("POST", `${closedOpening}/close`);
  let states = new Map();
  await waitUntil(
    () => `the list is current; it has ${[...states]}`,
    async () => {
      const { openings } = await (await fetch(listUrl)).json();
      states = new Map(openings.map((/** @type {any} */ { opening, state }) => [opening, state]));
      return (
        !states.has(closedOpening) &&
        states.has(laterOpening) &&
        states.has(soonerOpening) &&
        states.get(onSaleOpening) === "open"
      );
    },
  );
  await page.unroute(isListRequest);
  await page.click("#retry");
  await page.waitForSelector(`[href$="${soonerOpening}"] img`);
  const rows = await page.locator("#list a", { hasText: /^In / }).allTextContents();
  assert.match(
    rows.join("\n"),
    /^In 0On saleSales end .*\(GMT\+9\)\nIn 600Coming upOpens .*\(GMT\+9\)\nIn 1200Coming up.*$/,
  );
  assert.equal(await page.isVisible("#mine"), false);
  await assertAccessible(page, "list-desktop");
  await closeContexts(context);
});
