// @ts-check
// The start page, and tickets without a network.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP, PHONE, POSTER, done, forward, joinAndEnter, known, listen, looksWell, open, says, scene,
  startBrowserAndService, stubPoster, visitor, waitForState, waitUntil,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();

/**
 * A proxy that can fail in several ways, since a browser's offline mode does not reach its workers. With `release`, it
 * serves the pages under another hash, as after an upgrade.
 * @param {import("node:test").TestContext} t
 */
async function network(t) {
  const link = { state: "up", release: "", base: "", paths: /** @type {string[]} */ ([]) };
  let hash = "";
  const { server, base, close } = await listen(({ url = "" }, answer) => {
    link.paths.push(url);
    if (link.state === "down") return void answer.destroy();
    if (link.state === "silent") return;
    const rewrite = (/** @type {string} */ page) => {
      hash ||= page.match(/v-\w+(?=\/)/)?.[0] ?? "";
      return page.replaceAll(hash, link.release || hash);
    };
    const options = url.startsWith("/openings/") ? { headers: {}, rewrite } : {};
    forward(answer, service.base + url.replace(/v-\w+(?=\/)/, hash), options);
  });
  t.after(close);
  link.base = base;
  return Object.assign(link, {
    /** @param {"up" | "down" | "silent"} state */
    turn(state) {
      link.state = state;
      server.closeAllConnections();
    },
  });
}

/** Waits until the worker has stored the page with exactly one release, and returns that. @param {Page} page */
function storedRelease(page, other = "") {
  /** @type {string[]} */
  let urls = [];
  return waitUntil(() => `one release is cached; the cache has:\n${urls.join("\n")}`, async () => {
    urls = await page.evaluate(async () => (await (await caches.open("usher-tickets")).keys()).map(({ url }) => url));
    const releases = new Set(urls.flatMap((url) => url.match(/v-\w+(?=\/)/) ?? []));
    return urls.includes(page.url()) && releases.size === 1 && !releases.has(other) && [...releases][0];
  });
}

test("a ticket is listed at / and survives an offline reload and an upgrade, but not its cancellation", async (t) => {
  const [link, opening] = await Promise.all([network(t), service.schedule({ opensInS: 0, titles: { ko: "노던 라이츠" }, policy: { enter_within_s: 900, stay_for_s: 900, hold_for_s: 900 } })]);
  await waitForState(service, opening, "", "open");
  const context = await visitor(browser, { ...PHONE, viewport: { width: 390, height: 664 } });
  const page = await open(context, `${link.base}/openings/${opening}`);
  await scene(page, "open");
  await joinAndEnter(page);
  await page.click('#map [data-seat="G7"]');
  await page.click("#hold");
  await page.waitForSelector("#held [name^=confirm]");
  assert.deepEqual(link.paths.filter((path) => /ticket-worker|saved-tickets/.test(path)), [], "nothing is loaded before a booking");
  await page.click("#held [name^=confirm]");
  const code = await page.getAttribute("#bookings .code path", "d");
  const first = await storedRelease(page);
  const scopes = await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope));
  assert.deepEqual(scopes, [`${link.base}/openings/`]);

  link.release = "v-next";
  await page.goto(`${link.base}/`);
  await says(page, "#tickets a", /노던 라이츠.*\(GMT|노던 라이츠.*\(UTC/);
  await looksWell(page, "list-phone");
  await page.click("#tickets a");
  await page.waitForSelector("#bookings .code");
  assert.equal(await storedRelease(page, first), "v-next");

  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  for (const state of /** @type {const} */ (["silent", "down"])) {
    link.turn(state);
    await page.reload();
    await page.waitForSelector("#saved .code");
    assert.match(await page.getAttribute("script", "src") ?? "", /v-next/);
    assert.equal(await page.getAttribute("#saved .code path", "d"), code);
    await says(page, "#saved", /최신 정보가 아닐 수 있습니다.*G7/);
  }
  await looksWell(page, "ticket-offline-phone");

  const { bookings: [{ booking }] } = await known(service, opening, "/bookings");
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForState(service, opening, `/bookings/${booking}`, "cancelled");
  link.turn("up");
  await says(page, "#bookings", "취소된 예매입니다");
  await page.waitForSelector("#saved", { state: "hidden" });
  link.turn("down");
  await page.reload();
  await says(page, "#saved", "취소된 예매입니다");
  assert.equal(await page.locator(".code").count(), 0);
  await done(context);
});

test("/ lists the openings that are not closed with state, time and poster, or says why it lists none", async () => {
  const context = await visitor(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  await stubPoster(context);
  const page = await context.newPage();
  const list = (/** @type {URL} */ { pathname }) => pathname === "/v1/openings";
  await page.route(list, (/** @type {any} */ route) => route.fulfill({ json: { openings: [], next: null } }));
  await page.goto(`${service.base}/`);
  await says(page, "#none", "There are no ticket openings now.");
  await page.route(list, (/** @type {any} */ route) => route.fulfill({ status: 503 }));
  await page.reload();
  await says(page, "#none", "could not be loaded");

  const [later, sooner, onSale, closed] = await Promise.all([1_200, 600, 0, 600].map((opensInS) => service.schedule({ opensInS, title: `In ${opensInS}`, poster: opensInS === 600 ? POSTER : undefined })));
  await waitForState(service, onSale, "", "open");
  // The server caches the list for a second.
  const asked = `${service.base}/v1/openings?closed=false&compact=true&limit=100`;
  await service.operate("POST", `${closed}/close`);
  let states = new Map();
  await waitUntil(() => `the list is current; it has ${[...states]}`, async () => {
    const { openings } = await (await fetch(asked)).json();
    states = new Map(openings.map((/** @type {any} */ { opening, state }) => [opening, state]));
    return !states.has(closed) && states.has(later) && states.has(sooner) && states.get(onSale) === "open";
  });
  await page.unroute(list);
  await page.click("#retry");
  await page.waitForSelector(`[href$="${sooner}"] img`);
  const rows = await page.locator("#list a", { hasText: /^In / }).allTextContents();
  assert.match(rows.join("\n"), /^In 0On saleSales end .*\(GMT\+9\)\nIn 600Coming upOpens .*\(GMT\+9\)\nIn 1200Coming up.*$/);
  assert.equal(await page.isVisible("#mine"), false);
  await looksWell(page, "list-desktop");
  await done(context);
});
