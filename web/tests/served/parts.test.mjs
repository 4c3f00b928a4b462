// @ts-check
// When the waiting room downloads its parts, and what it does if one is lost or only another release responds.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  chooseCinema,
  closeContexts,
  disableLongTimers,
  forward,
  joinAndEnter,
  joinQueue,
  listen,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  twoHalls,
  waitForScene,
  waitForState,
  waitForText,
  waitUntil,
} from "../support/index.mjs";
import { nationalSale } from "../visitors/national-sale.mjs";

/** TLS, headers and the API's responses add 11.6 kB to a first visit. */
const MAX_FIRST_VISIT_BYTES = 53_400;
const SEAT_WINDOW = /\/parts\/seats\.\w+\.js/;
const PROGRAMME = /\/parts\/programme-view\.\w+\.js/;
const FREE_SEAT = "#map [data-seat=G7][data-state=free]";

const { service, browser } = await startBrowserAndService();

/**
 * A browser behind a proxy that records the page's files. `fault` can make it lose one, or respond as another release.
 * @param {import("node:test").TestContext} t
 */
async function startVisitor(t) {
  const site = {
    /** @type {{url: string, bytes: number}[]} */
    files: [],
    /** @type {(url: string) => "lost" | "foreign" | false} */
    fault: () => false,
    /** @param {RegExp} pattern */
    count: (pattern) => site.files.filter(({ url }) => pattern.test(url)).length,
  };
  const proxy = await listen(({ url = "" }, response) => {
    const file = { url, bytes: 0 };
    if (/^\/(web|openings)\//.test(url)) site.files.push(file);

    const fault = site.fault(url);
    if (fault === "lost") return void response.writeHead(502).end();
    const upstream = forward(response, service.base + (fault ? url.replace(/\w+\.js/, "0000000000.js") : url));
    upstream.on("response", ({ headers }) => (file.bytes = Number(headers["content-length"])));
  });
  const context = await newContext(browser, DESKTOP);
  t.after(() => closeContexts(context).finally(proxy.close));

  const open = (/** @type {string} */ opening) => openPage(context, `${proxy.base}/openings/${opening}`);
  return { site, context, open };
}

/** @param {import("playwright-core").Page} page */
async function joinLobby(page) {
  await waitForScene(page, "before");
  await page.click("#main-action");
  await waitForScene(page, "lobby");
}

async function openSale(options = {}) {
  const opening = await service.schedule({ opensInS: 0, ...options });
  await waitForState(service, opening, "", "open");
  return opening;
}

test("the files of a first visit fit into their budget until the visitor has a place", async (t) => {
  const { site, context, open } = await startVisitor(t);
  await disableLongTimers(context, 1_500);
  const page = await open(await service.schedule({ opensInS: 600 }));
  await page.waitForSelector("#wishes");
  await joinLobby(page);

  // The headless shell shows no icon.
  const icon = await fetch(`${service.base}/web/shared/icon.svg`);
  const bytes = site.files.reduce((sum, file) => sum + file.bytes, (await icon.bytes()).length);
  t.diagnostic(`${bytes} bytes: ${JSON.stringify(site.files)}`);
  assert.ok(bytes <= MAX_FIRST_VISIT_BYTES, `expected at most ${MAX_FIRST_VISIT_BYTES} bytes, got ${bytes}`);
  assert.equal(site.count(/\/parts\/(?!en\.)/), 0);
});

test("the seat window loads in the lobby, so that the turn needs no file", async (t) => {
  const { site, open } = await startVisitor(t);
  const opening = await service.schedule({ opensInS: 600 });
  const page = await open(opening);
  await joinLobby(page);
  await waitUntil("the seat window is requested", () => site.count(SEAT_WINDOW) > 0);
  await waitUntil("all files have responses", () => site.files.every(({ bytes }) => bytes > 0));
  await page.waitForSelector("#other-time", { state: "attached" });

  site.fault = (url) => url.startsWith("/web/") && "lost";
  await service.openNow(opening);
  await page.click("[data-does=enter]");
  await page.waitForSelector(FREE_SEAT);
});

test("the seat window loads at once near the front, and before the join if there is no queue", async (t) => {
  const first = await startVisitor(t);
  await disableLongTimers(first.context, 1_500);
  await first.open(await openSale({ policy: { capacity: 1 } }));
  await waitUntil("the seat window is requested without a join", () => first.site.count(SEAT_WINDOW) > 0);

  // In the first sale, the second page's event stream could begin with the status from before this join.
  const opening = await openSale({ policy: { capacity: 1 } });
  await joinQueue(service, opening);
  await pollOpening(service, opening, "", ({ admitted }) => admitted === 1);
  const second = await startVisitor(t);
  await disableLongTimers(second.context, 1_500);
  const page = await second.open(opening);
  await page.waitForSelector("#wishes");
  assert.equal(second.site.count(SEAT_WINDOW), 0);

  await page.click("#main-action");
  await waitUntil("the seat window is requested after the join", () => second.site.count(SEAT_WINDOW) > 0);
});

test("a sale at several venues loads no hall until the visitor has chosen a cinema", async (t) => {
  const { context, open } = await startVisitor(t);
  /** @type {string[]} */
  const hallRequests = [];
  context.on(
    "request",
    (/** @type {import("playwright-core").Request} */ request) =>
      /\/plans\/|\/seats(\?|$)|&showing=/.test(request.url()) && hallRequests.push(request.url()),
  );
  const page = await open((await nationalSale(service)).opening);
  await page.waitForSelector("#venue-chooser");
  assert.deepEqual(hallRequests, []);

  await chooseCinema(page, "Jeju", "Islands");
  await page.click("[value=venue-3-0]");
  await page.waitForSelector("#map [data-state=free]");
});

test("a visitor can join while the programme is lost, and sees no hall in its place", async (t) => {
  const { site, open } = await startVisitor(t);
  site.fault = (url) => PROGRAMME.test(url) && "lost";
  const page = await open(await service.schedule({ opensInS: 600, halls: twoHalls() }));
  await waitUntil("the programme is requested again", () => site.count(PROGRAMME) > 1);
  await joinLobby(page);
  assert.ok(await page.isHidden("#hall"));

  site.fault = () => false;
  await page.waitForSelector("#hall:visible, #programme:visible");
  assert.equal(site.count(/^\/openings\//), 1, "a lost part must not reload the page");
});

test("a visitor who enters while the seat window is lost is told that it loads, and then gets the map", async (t) => {
  const { site, open } = await startVisitor(t);
  site.fault = (url) => SEAT_WINDOW.test(url) && "lost";
  const page = await open(await openSale());
  await joinAndEnter(page);
  await page.waitForSelector("#map-loading:visible");
  await waitForText(page, "#map-loading", /being drawn/);

  site.fault = () => false;
  await page.waitForSelector(FREE_SEAT);
});

test("a visitor with a hold is not asked to choose seats while the seat window is lost", async (t) => {
  const { site, context, open } = await startVisitor(t);
  const page = await open(await openSale());
  await joinAndEnter(page);
  await page.click(FREE_SEAT);
  await page.click("#hold");
  await page.waitForSelector("#held [name^=confirm]");

  await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
  site.fault = (url) => SEAT_WINDOW.test(url) && "lost";
  await page.reload();
  await waitUntil("the seat window is requested again", () => site.count(/\/parts\/seats\.\w+\.js\?retry=2/) > 0);
  await waitForText(page, "#headline", /One moment/);

  site.fault = () => false;
  await page.waitForSelector("#held [name^=confirm]");
});

test("a page whose release is gone reloads once, and keeps the visitor's place", async (t) => {
  const { site, open } = await startVisitor(t);
  const opening = await service.schedule({ opensInS: 600 });
  site.fault = (url) => SEAT_WINDOW.test(url) && "foreign";
  const page = await open(opening);
  await joinLobby(page);
  await waitUntil("the page has reloaded", () => site.count(/^\/openings\//) === 2);
  await waitForScene(page, "lobby");

  // The reload has led to the same release, and the other one still responds for its parts.
  await waitUntil("the page has tried three more times", () => site.count(/\/parts\/seats\.\w+\.js\?retry=3/) > 0);
  assert.equal(site.count(/^\/openings\//), 2);

  site.fault = () => false;
  await service.openNow(opening);
  await page.click("[data-does=enter]");
  await page.waitForSelector(FREE_SEAT);
});

test("a page gets its parts without a reload while two releases take turns", async (t) => {
  const { site, open } = await startVisitor(t);
  site.fault = (url) => url.includes("/parts/") && !url.includes("?retry") && "foreign";
  const page = await open(await openSale());
  await joinAndEnter(page);
  await page.waitForSelector(FREE_SEAT);

  assert.equal(site.count(/^\/openings\//), 1);
});

test("a page that cannot store the visitor's place never reloads for a part", async (t) => {
  const { site, context, open } = await startVisitor(t);
  await context.addInitScript(() => {
    Storage.prototype.setItem = new Proxy(Storage.prototype.setItem, {
      apply(setItem, storage, values) {
        if (storage === localStorage) throw new DOMException("full", "QuotaExceededError");
        return Reflect.apply(setItem, storage, values);
      },
    });
  });
  site.fault = (url) => SEAT_WINDOW.test(url) && "foreign";
  const page = await open(await service.schedule({ opensInS: 600 }));
  await joinLobby(page);
  await waitUntil("the page has tried three more times", () => site.count(/\/parts\/seats\.\w+\.js\?retry=3/) > 0);

  assert.equal(site.count(/^\/openings\//), 1);
});
