// @ts-check
// Replaces the release behind an open waiting room page: with this build for the one in RELEASED_BINARY, and the reverse.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  OPERATOR_KEY,
  closeContexts,
  forward,
  listen,
  newContext,
  oneSmallHall,
  openPage,
  selectLanguage,
  startBrowserAndService,
  startServer,
  tempDir,
  waitForScene,
  waitUntil,
} from "../support/index.mjs";
import { nationalSale } from "../visitors/national-sale.mjs";

const RELEASED_BINARY = process.env.RELEASED_BINARY;
assert.ok(RELEASED_BINARY, "set RELEASED_BINARY=$(.ci/released f6213c77)");

const { service, browser } = await startBrowserAndService();
const env = {
  USHER_HTTP__LISTEN: "127.0.0.1:0",
  USHER_DATA__DIR: tempDir(),
  USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY,
  USHER_AUTH__MERCHANT_KEY: MERCHANT_KEY,
};
const released = await startServer(RELEASED_BINARY, ["serve"], env, / listening .*?(127\.0\.0\.1:\d+)\D/);
test.after(() => released.stop());

/** A browser behind a proxy whose `choose` returns the server of a page's file, or null while the network is down. This
 * build has the sale. @param {import("node:test").TestContext} t @param {(url: string) => {base: string} | null} choose */
async function startVisitor(t, choose) {
  const site = { choose };
  const proxy = await listen(({ url = "" }, response) => {
    const server = site.choose(url);
    if (!server) return void response.destroy();
    forward(response, (/^\/(web|openings)\//.test(url) ? server : service).base + url);
  });
  const context = await newContext(browser, DESKTOP);
  t.after(() => closeContexts(context).finally(proxy.close));

  const open = (/** @type {string} */ opening) => openPage(context, `${proxy.base}/openings/${opening}`);
  return { site, context, open };
}

/** @param {import("playwright-core").Page} page */
async function book(page) {
  await page.click("#best-take");
  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings:has(.code) [download='ticket.html']");
}

for (const [change, before, after] of /** @type {const} */ ([
  ["an upgrade", released, service],
  ["a rollback", service, released],
])) {
  for (const moment of ["before the join", "in the seat window"]) {
    test(`a page that is open through ${change} ${moment} books, and its ticket opens offline`, async (t) => {
      const { site, context, open } = await startVisitor(t, () => before);
      const opening = await service.schedule({ opensInS: 600, halls: oneSmallHall() });
      const page = await open(opening);
      await waitForScene(page, "before");
      if (moment === "before the join") site.choose = () => after;
      await page.click("#main-action");
      await waitForScene(page, "lobby");

      await service.openNow(opening);
      await page.click("[data-does=enter]");
      await page.waitForSelector("#map [data-seat]");
      site.choose = () => after;
      await book(page);
      await selectLanguage(page, "ko");
      await page.click("#why");
      await page.waitForSelector("#story li");

      await waitUntil("the page is stored", () =>
        page.evaluate(async () => Boolean(await caches.match(location.pathname))),
      );
      await (await context.newCDPSession(page)).send("Network.clearBrowserCache");
      site.choose = () => null;
      await page.reload();
      await page.waitForSelector("#saved .code");
    });
  }

  test(`a page whose HTML and script are from before ${change} sells at several venues`, async (t) => {
    const { opening } = await nationalSale(service);
    const { site, open } = await startVisitor(t, (url) => {
      if (!url.endsWith("/waiting-room.js")) return url.startsWith("/openings/") ? before : after;
      site.choose = () => after;
      return before;
    });
    const page = await open(opening);

    await page.waitForSelector("#venue-chooser");
    await page.fill("#programme-search", "jeju");
    await page.click("[value=venue-3-0]");
    await book(page);
  });
}
