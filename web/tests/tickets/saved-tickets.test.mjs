// @ts-check
// The start page, and tickets without a network.

import assert from "node:assert/strict";
import { createServer, request } from "node:http";
import { text } from "node:stream/consumers";
import { after, before, test } from "node:test";
import { known, says } from "../console/console.mjs";
import { DESKTOP, PATIENCE_MS, PHONE, Service, done, launch, looksWell, open, scene, visitor } from "../service.mjs";

/** @typedef {import("playwright-core").Page} Page */

const POSTER = "https://posters.example/film.svg";

/** @type {any} */
let service;
/** @type {import("playwright-core").Browser} */
let browser;
before(async () => {
  [service, browser] = [await Service.start(), await launch()];
});
after(() => Promise.all([browser?.close(), service?.stop()]));

/**
 * A proxy that can fail in several ways, since a browser's offline mode does not reach its workers. With `release`, it
 * serves the pages under another hash, as after an upgrade.
 * @param {import("node:test").TestContext} t
 */
async function network(t) {
  const link = { state: "up", release: "", base: "", paths: /** @type {string[]} */ ([]) };
  let hash = "";
  const server = createServer(({ method, url = "", headers }, answer) => {
    link.paths.push(url);
    if (link.state === "down") return void answer.destroy();
    if (link.state === "silent") return;
    const isPage = url.startsWith("/openings/");
    const passed = request(service.base + url.replace(/v-\w+(?=\/)/, hash), { method, headers: isPage ? {} : headers }, async (told) => {
      if (!isPage) return void told.pipe(answer.writeHead(told.statusCode ?? 502, told.headers));
      const page = await text(told).catch(() => "");
      hash ||= page.match(/v-\w+(?=\/)/)?.[0] ?? "";
      delete told.headers["content-length"];
      answer.writeHead(200, told.headers).end(page.replaceAll(hash, link.release || hash));
    });
    passed.on("error", () => answer.destroy());
    answer.on("close", () => passed.destroy());
    answer.req.pipe(passed);
  });
  await new Promise((listens) => server.listen(0, "127.0.0.1", () => listens(null)));
  t.after(() => server.close().closeAllConnections());
  link.base = `http://127.0.0.1:${/** @type {any} */ (server.address()).port}`;
  return Object.assign(link, {
    /** @param {"up" | "down" | "silent"} state */
    turn(state) {
      link.state = state;
      server.closeAllConnections();
    },
  });
}

/** Waits until the worker has stored the page with exactly one release, and returns that. @param {Page} page */
async function storedRelease(page, other = "") {
  for (const until = Date.now() + PATIENCE_MS; ;) {
    const urls = await page.evaluate(async () => (await (await caches.open("usher-tickets")).keys()).map(({ url }) => url));
    const releases = new Set(urls.flatMap((url) => url.match(/v-\w+(?=\/)/) ?? []));
    if (urls.includes(page.url()) && releases.size === 1 && !releases.has(other)) return [...releases][0];
    assert.ok(Date.now() < until, urls.join("\n"));
    await new Promise((again) => setTimeout(again, 100));
  }
}

test("a ticket is listed at / and survives an offline reload and an upgrade, but not its cancellation", async (t) => {
  const [link, opening] = await Promise.all([network(t), service.schedule({ opensInS: 0, titles: { ko: "노던 라이츠" }, policy: { enter_within_s: 900, stay_for_s: 900, hold_for_s: 900 } })]);
  await known(service, opening, "", (/** @type {any} */ { state } = {}) => state === "open");
  const context = await visitor(browser, { ...PHONE, viewport: { width: 390, height: 664 } });
  const page = await open(context, `${link.base}/openings/${opening}`);
  for (const name of ["open", "turn"]) {
    await scene(page, name);
    await page.click("#main-action");
  }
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
  await known(service, opening, `/bookings/${booking}`, (/** @type {any} */ { state } = {}) => state === "cancelled");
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
  await context.route(POSTER, (/** @type {any} */ route) => route.fulfill({ contentType: "image/svg+xml", body: '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="600"><rect width="400" height="600" fill="peru"/></svg>' }));
  const page = await context.newPage();
  const list = (/** @type {URL} */ { pathname }) => pathname === "/v1/openings";
  await page.route(list, (/** @type {any} */ route) => route.fulfill({ json: { openings: [], next: null } }));
  await page.goto(`${service.base}/`);
  await says(page, "#none", "There are no ticket openings now.");
  await page.route(list, (/** @type {any} */ route) => route.fulfill({ status: 503 }));
  await page.reload();
  await says(page, "#none", "could not be loaded");

  const [later, sooner, onSale, closed] = await Promise.all([1_200, 600, 0, 600].map((opensInS) => service.schedule({ opensInS, title: `In ${opensInS}`, poster: opensInS === 600 ? POSTER : undefined })));
  await known(service, onSale, "", (/** @type {any} */ { state } = {}) => state === "open");
  // The server caches the list for a second.
  const asked = `${service.base}/v1/openings?closed=false&compact=true&limit=100`;
  await service.operate("POST", `${closed}/close`);
  for (const until = Date.now() + PATIENCE_MS; ;) {
    const states = new Map((await (await fetch(asked)).json()).openings.map((/** @type {any} */ { opening, state }) => [opening, state]));
    if (!states.has(closed) && states.has(later) && states.has(sooner) && states.get(onSale) === "open") break;
    assert.ok(Date.now() < until, String([...states]));
    await new Promise((again) => setTimeout(again, 100));
  }
  await page.unroute(list);
  await page.click("#retry");
  await page.waitForSelector(`[href$="${sooner}"] img`);
  const rows = await page.locator("#list a", { hasText: /^In / }).allTextContents();
  assert.match(rows.join("\n"), /^In 0On saleSales end .*\(GMT\+9\)\nIn 600Coming upOpens .*\(GMT\+9\)\nIn 1200Coming up.*$/);
  assert.equal(await page.isVisible("#mine"), false);
  await looksWell(page, "list-desktop");
  await done(context);
});
