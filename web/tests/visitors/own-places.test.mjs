// @ts-check
// A fan who leaves an opening's page finds her place, her turn or her hold first on the start page.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { chromium } from "playwright-core";
import { ticketOf } from "../../shared/session.js";
import {
  DESKTOP,
  HOUR_S,
  MERCHANT_KEY,
  assertAccessible,
  closeContexts,
  eventually,
  inHours,
  newContext,
  openPage,
  pollOpening,
  selectLanguage,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { publish, showingOf } from "./chain-programme.mjs";
import { admittedFan, nationalSale, waitForVenue } from "./national-sale.mjs";
import { SMALL_PHONE } from "./phone-fixtures.mjs";

/** @import { TestContext } from "node:test" */
/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const SHOWINGS = [13, 16, 19].map((hour) => showingOf("Gangnam", `Film ${hour}`, 2, hour));
/** The onsale's button for somebody without a place. */
const OFFER = /Get in line|Choose seats/;

/** @param {Page} page @param {string} kind */
const waitForCard = (page, kind) => page.waitForSelector(`#places [data-kind=${kind}]`);

/** @param {string} opening */
async function close(opening) {
  const { state: before } = await pollOpening(service, opening);
  if (before !== "closed") await service.operate("POST", `${opening}/close`);
  await pollOpening(service, opening, "", ({ state }) => state === "closed");
}

/** A sale whose only slot is taken until `letNextIn`. It closes with the test. @param {TestContext} t */
async function busySale(t) {
  const opening = await publish(service, "Film week", SHOWINGS, { policy: { capacity: 1, rejoin: true } });
  t.after(() => close(opening));
  const first = await admittedFan(service, opening);

  const letNextIn = () => first.send("DELETE", `tickets/${first.ticket}`);
  return { opening, url: `${service.base}/openings/${opening}`, letNextIn };
}

/** Waits until the page is in line, and sends its heartbeats from then on, so that a slow test does not make her away.
 * Returns a function that makes her leave. @param {TestContext} t @param {Page} page @param {string} opening */
async function keepInLine(t, page, opening) {
  await waitForScene(page, "waiting");
  const secret = await page.evaluate((/** @type {string} */ id) => localStorage[`usher:${id}`], opening);
  const path = `${opening}/tickets/${await ticketOf(secret)}`;

  // A heartbeat is refused once the queue ticket has ended.
  const timer = setInterval(() => service.operate("POST", `${path}/presence`, {}, secret).catch(() => {}), 5_000);
  t.after(() => clearInterval(timer));
  return () => service.operate("DELETE", path, {}, secret);
}

/** Loads the start page, and returns the URLs that it has requested by the time that it shows its times.
 * @param {Page} page */
async function requestsOfStartPage(page) {
  await page.goto(service.base);
  await page.waitForSelector("#times a");
  return page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
}

const isTicketRead = (/** @type {{url(): string}} */ request) => request.url().includes("/tickets/");
const isAboutPlace = (/** @type {string} */ url) => /own-places|\/v1\/openings\//.test(url);

test("a fan who goes back sees her place, then her turn, then her hold, and each leads back to it", async (t) => {
  const { opening, letNextIn } = await busySale(t);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await context.newPage();
  assert.deepEqual((await requestsOfStartPage(page)).filter(isAboutPlace), []);

  await page.click("#times [href$=gangnam-2-19]");
  await keepInLine(t, page, opening);
  await page.goBack();
  await waitForText(page, "#places", /You are in line\s*Your number: 2\s.*Go back to stay in line/s);
  await waitForText(page, "#onsale-action", "Back to your place");
  assert.doesNotMatch(await page.innerText("main"), /get in line/i);
  await assertAccessible(page, "start-place-phone");

  await letNextIn();
  await waitForText(page, "#places [data-kind=turn]", /It is your turn\s*\d+:\d\d/);
  assert.equal(await page.evaluate(() => scrollY), 0, "her turn must come into view");
  await assertAccessible(page, "start-turn-phone");

  await page.click("#places a");
  await page.click("[data-does=enter]");
  await page.click("#best-take");
  await page.waitForSelector("[data-view=mine]");
  await page.goBack();
  await waitForText(page, "#places", /Held for you\s*\d+:\d\d\s*Film 19 · Gangnam/);
  await page.setViewportSize(DESKTOP.viewport);
  await page.emulateMedia({ colorScheme: "dark" });
  await selectLanguage(page, "ko");
  await assertAccessible(page, "start-hold-desktop");

  await page.click("#places a");
  await page.waitForSelector("[data-view=mine]");
  await closeContexts(context);
});

test("a start page that the back button restores from the browser's cache shows the place taken since", async (t) => {
  // Playwright turns that cache off by default.
  const cachingBrowser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    ignoreDefaultArgs: ["--disable-back-forward-cache"],
    args: ["--disable-gpu"],
  });
  t.after(() => cachingBrowser.close());
  const { opening } = await busySale(t);
  const context = await newContext(cachingBrowser, SMALL_PHONE);
  const page = await openPage(context, service.base);
  await page.evaluate(() => (document.body.dataset.isOriginal = "true"));
  await page.click("#times [href$=gangnam-2-19]");
  await keepInLine(t, page, opening);

  // Playwright loses track of a restored page, so the test talks to the browser directly.
  const client = await context.newCDPSession(page);
  const evaluate = async (/** @type {string} */ expression) =>
    (await client.send("Runtime.evaluate", { expression })).result.value;
  await evaluate("history.back()");
  await eventually(async () => assert.match(await evaluate("document.body.innerText"), /Go back to stay in line/));
  assert.equal(await evaluate("document.body.dataset.isOriginal"), "true", "the page must come from the cache");
  assert.equal(await evaluate("scrollY"), 0, "her place must be in view");
  await closeContexts(context);
});

test("a second tab follows the first, says once that the place has ended, and then reads it no more", async (t) => {
  const { opening, url } = await busySale(t);
  const context = await newContext(browser, SMALL_PHONE);
  const start = await openPage(context, service.base);
  await waitForText(start, "#onsale-action", OFFER);

  const room = await openPage(context, `${url}?join=true`);
  const leave = await keepInLine(t, room, opening);
  await waitForCard(start, "waiting");
  await room.close();

  await leave();
  await waitForText(start, "#places [data-kind=ended]", "You are no longer in line");
  await waitForText(start, "#onsale-action", OFFER);
  assert.deepEqual((await requestsOfStartPage(start)).filter(isAboutPlace), []);

  await start.click("#times [href$=gangnam-2-19]");
  await keepInLine(t, start, opening);
  await start.goBack();
  await waitForCard(start, "waiting");
  await close(opening);
  await waitForText(start, "#places [data-kind=ended]", "Ticket sales have ended");
  await closeContexts(context);
});

test("the place is read at the status's interval, never while hidden, and is not claimed while unreadable", async (t) => {
  const { opening, url } = await busySale(t);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?join=true`);
  await keepInLine(t, page, opening);

  const witness = await openPage(context, service.base);
  await page.goto(service.base);
  for (let count = 0; count < 3; count += 1) await page.waitForEvent("requestfinished", isTicketRead);

  const setHidden = (/** @type {boolean} */ value) =>
    page.evaluate((/** @type {boolean} */ isHidden) => {
      Object.defineProperty(document, "hidden", { value: isHidden, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"));
      return performance.now();
    }, value);
  const hiddenAt = await setHidden(true);
  for (let count = 0; count < 3; count += 1) await witness.waitForRequest(isTicketRead);

  /** @type {number[]} */
  const readAt = await page.evaluate(() =>
    performance
      .getEntriesByType("resource")
      .filter(({ name }) => name.endsWith("?compact=true"))
      .map(({ startTime }) => startTime),
  );
  assert.ok(readAt.length >= 3 && readAt.every((at) => at < hiddenAt), `hidden at ${hiddenAt}, read at ${readAt}`);
  assert.ok(
    readAt.slice(1).every((at, index) => at - readAt[index] >= 2_000),
    `read at ${readAt}`,
  );

  await page.route(/\/tickets\//, (/** @type {any} */ route) => route.fulfill({ status: 503 }));
  await Promise.all([page.waitForResponse(/\/tickets\//), setHidden(false)]);
  await waitForCard(page, "unknown");
  await page.unroute(/\/tickets\//);
  await waitForCard(page, "waiting");
  await closeContexts(context);
});

test("a member's place is hidden while another claim is checked, from the next member, and after signing out", async (t) => {
  const { opening, url } = await busySale(t);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?join=true#claim=${service.frontend.claim("ann")}`);
  await keepInLine(t, page, opening);
  const signIn = (/** @type {string} */ name) => page.goto(`${service.base}/#claim=${service.frontend.claim(name)}`);

  await page.goto(service.base);
  await waitForCard(page, "waiting");
  await signIn("ben");
  await page.waitForSelector("#places", { state: "hidden" });
  await page.waitForSelector("#sign-in-notice", { state: "hidden" });
  await waitForText(page, "#onsale-action", OFFER);
  assert.deepEqual((await requestsOfStartPage(page)).filter(isAboutPlace), []);

  await signIn("ann");
  await waitForCard(page, "waiting");
  await page.click("[name=sign-out]");
  await page.waitForSelector("#places", { state: "hidden" });
  await closeContexts(context);
});

test("a fan in the lobby is told to go back before tickets open", async (t) => {
  const opening = await publish(service, "One night", SHOWINGS.slice(0, 1), { opensInS: 900 });
  t.after(() => close(opening));
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, service.base);
  await page.click("#onsale-action");
  await waitForScene(page, "lobby");

  await page.goBack();
  await waitForText(page, "#places [data-kind=lobby]", "Go back before tickets open");
  await page.setViewportSize(DESKTOP.viewport);
  await assertAccessible(page, "start-lobby-desktop");
  await closeContexts(context);
});

test("a hold that waits for a slow payment is shown after the visit, and leads to the ticket once it is paid", async (t) => {
  const policy = { payment: "merchant", max_payment_s: 72 * HOUR_S };
  const opening = await publish(service, "Film week", SHOWINGS, { policy });
  t.after(() => close(opening));
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}?showing=gangnam-2-16`);
  await page.click("#best-take");

  const hold = await page.getAttribute("#held section", "data-hold");
  const payment = `${opening}/holds/${hold}/payments/${randomUUID()}`;
  await service.operate("PUT", payment, { pay_by: inHours(20) }, MERCHANT_KEY);
  await waitForText(page, "#figure-label", "Pay by");
  await page.click("#main-action");
  await page.click("#confirm-go");
  await waitForScene(page, "paying");

  await page.goto(service.base);
  await waitForText(page, "#places [data-kind=held]", /Film 16.*Pay by/s);
  await service.settle(opening, hold);
  await page.click("#places [data-kind=booked] a");
  await waitForScene(page, "done");
  await page.waitForSelector(".code");
  assert.deepEqual((await requestsOfStartPage(page)).filter(isAboutPlace), []);
  await closeContexts(context);
});

test("a fan who waits for her cinema sees that on the start page, and then her call", async () => {
  const { opening, booking } = await nationalSale(service);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}?showing=riverside&join=false`);
  await page.click("[data-does=join]");
  await waitForVenue(page);

  await page.goto(service.base);
  await waitForText(page, "#places [data-kind=venue-wait]", /Waiting for Riverside.*Your place is kept/s);
  await waitForText(page, "#onsale-state", "Riverside is sold out");
  assert.doesNotMatch(await page.innerText("#onsale-state"), /you can wait/);
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForText(page, "#places [data-kind=turn]", "Seats at Riverside are set aside for you");
  assert.doesNotMatch(await page.innerText("#onsale-state"), /Riverside is sold out/);

  // A call lasts five minutes.
  const miss = async (/** @type {import("playwright-core").Route} */ route) =>
    route.fulfill({ json: { ...(await (await route.fetch()).json()), state: "away" } });
  await context.route(/\/tickets\/[^/]+$/, miss);
  await waitForText(page, "#places [data-kind=away]", /You missed your call.*Your wait for Riverside has ended/s);
  await context.unrouteAll({ behavior: "wait" });
  await page.click("#places a");
  await waitForText(page, "#figure-label", "set aside for you");
  await closeContexts(context);
});
