// Browser tests of the queue page's robustness: reloads, double taps, plain HTTP and unsupported browsers.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  closeContexts,
  disableLongTimers,
  joinAndEnter,
  launchFullBrowser,
  newContext,
  openPage,
  serveSources,
  startBrowserAndService,
  waitForScene,
  waitForState,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const openingUrl = (opening) => `${service.base}/openings/${opening}`;
/** Adds `count` visitors to the queue. */
const fillQueue = async (opening, count) => {
  for (let i = 0; i < count; i += 1) {
    const response = await fetch(`${service.base}/v1/openings/${opening}/tickets/${randomBytes(32).toString("hex")}`, {
      method: "PUT",
    });
    assert.equal(response.status, 201);
  }
};

test("a reload shows the correct queue position immediately, after others have been admitted", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { capacity: 10, enter_within_s: 600 } });
  await waitForState(service, opening, "", "open");
  await fillQueue(opening, 30);
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, openingUrl(opening));
  await page.click("#main-action");
  await waitForScene(page, "waiting");
  assert.equal(await page.textContent("#figure"), "20");
  await page.reload();
  await waitForScene(page, "waiting");
  assert.equal(await page.textContent("#figure"), "20");
  await closeContexts(context);
});

test("a double tap on the enter button enters the seat window and triggers no second action", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const page = await openPage(context, `${openingUrl(opening)}/`);
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  await service.openNow(opening);
  await waitForScene(page, "turn");
  await page.dblclick("#main-action");
  await waitForScene(page, "inside");
  assert.equal(await page.locator("#confirm-leave[open]").count(), 0);
  assert.notEqual(
    await page.evaluate(() => document.activeElement.id),
    "main-action",
    "the main action must lose focus, so that Enter cannot trigger it",
  );
  await page.click("#main-action");
  await page.waitForSelector("#confirm-leave[open]");
  await page.keyboard.press("Enter");
  await waitForScene(page, "inside");
  await closeContexts(context);
});

test("a page that deferred loading the seats loads them as soon as the visitor is admitted", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await newContext(browser, DESKTOP);
  // Makes the page choose its longest random delay for loading the seats, 20 seconds.
  await context.addInitScript(() => {
    Math.random = () => 0.999;
  });
  await disableLongTimers(context, 15_000);
  const page = await openPage(context, openingUrl(opening));
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  await service.openNow(opening);
  await waitForScene(page, "turn");
  await page.click("#main-action");
  await page.waitForSelector('[data-seat="G7"][data-state="free"]');
  await closeContexts(context);
});

test("a visitor can enter and hold seats over plain HTTP, outside a secure context", async () => {
  const opening = await service.schedule({ opensInS: 1 });
  await waitForState(service, opening, "", "open");
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, openingUrl(opening).replace("127.0.0.1", "tickets.test"));
  assert.equal(await page.evaluate(() => isSecureContext), false);
  await joinAndEnter(page);
  await page.click('[data-seat="G7"][data-state="free"]');
  await page.click("#hold");
  await page.waitForSelector('[data-seat="G7"][data-state="mine"]', { state: "attached" });
  await closeContexts(context);
});

test("a browser that cannot run the page's scripts shows a fallback notice", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await newContext(browser, PHONE);
  await context.route(/\/web\/.*\.js$/, (route) =>
    route.fulfill({ contentType: "text/javascript", body: "what no browser knows" }),
  );
  const page = await context.newPage();
  await page.goto(openingUrl(opening));
  await page.waitForSelector("#late .old-browser", { state: "visible" });
  await context.unroute(/\/web\/.*\.js$/);
  await page.reload();
  await waitForScene(page, "before");
  assert.equal(await page.locator("#late").count(), 0);
  context.faults.length = 0;
  await closeContexts(context);
});

test("the page can register a service worker and show a notification through it on a phone", async (t) => {
  const opening = await service.schedule({ opensInS: 600 });
  const browserWithNotifications = await launchFullBrowser();
  t.after(() => browserWithNotifications.close());
  const context = await newContext(browserWithNotifications, PHONE);
  await context.grantPermissions(["notifications"]);
  const page = await openPage(context, openingUrl(opening));
  await serveSources(page);
  const titles = await page.evaluate(async () => {
    const { Attention } = await import("/sources/waiting-room/attention.js");
    await new Attention().askToNotify();
    const registration = await navigator.serviceWorker.getRegistration("/web/waiting-room/");
    while (!registration.active) await new Promise((resolve) => setTimeout(resolve, 20));
    await registration.showNotification("It is your turn!", { tag: "usher-turn" });
    return (await registration.getNotifications()).map(({ title }) => title);
  });
  assert.deepEqual(titles, ["It is your turn!"]);
  await closeContexts(context);
});
