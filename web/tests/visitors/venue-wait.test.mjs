// @ts-check
// A fan waits for her sold-out cinema, and is called for seats that are set aside for her.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import {
  BINARY,
  DESKTOP,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  getJson,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import {
  addShowing,
  fanWaitingForRiverside,
  nationalSale,
  releaseInJeju,
  sellAtCounter,
  waitForVenue,
} from "./national-sale.mjs";
import { SMALL_PHONE, confirmHold } from "./phone-fixtures.mjs";

/** @import { Page, Request, Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService();

/** @param {string} opening @param {string} [fragment] */
async function openRiverside(opening, fragment = "") {
  const context = await newContext(browser, { ...SMALL_PHONE, reducedMotion: "reduce" });
  const url = `${service.base}/openings/${opening}?showing=riverside&join=false${fragment}`;
  return { context, page: /** @type {Page} */ (await openPage(context, url)) };
}

/** Joins as a fan of Riverside, who gets in at once. @param {string} opening @param {string} [fragment] */
async function enterForRiverside(opening, fragment) {
  const { context, page } = await openRiverside(opening, fragment);
  await waitForText(page, "#venue-news", /Riverside is sold out.*On your turn, you can choose to wait for it/);

  const joined = page.waitForResponse((response) => response.request().method() === "PUT");
  await page.click("[data-does=join]");
  const { ticket } = await (await joined).json();
  await waitForScene(page, "inside");
  return { context, page, ticketPath: `${opening}/tickets/${ticket}` };
}

test("a fan who has closed the page is called for her party's seats in an added showing, and books them", async () => {
  const { opening } = await nationalSale(service);
  const ahead = await fanWaitingForRiverside(service, opening, 4);
  const { context, page, ticketPath } = await enterForRiverside(opening);
  await assertAccessible(page, "national-inside-phone");

  await page.click("#main-action[data-does=waitForVenue]");
  await page.click("#party label:has([value='3'])");
  await assertAccessible(page, "national-party-phone");
  await page.click("#party-go");
  await waitForText(page, "#explanation", /You can close this page.*only while this page is open/);
  assert.equal(await page.textContent("#figure"), "1");

  /** @type {string[]} */
  const heartbeats = [];
  await ahead.send("DELETE", `tickets/${ahead.ticket}`);
  await releaseInJeju(service, opening);
  const secondTab = await openPage(context, page.url());
  secondTab.on("request", (/** @type {Request} */ it) => it.url().endsWith("/presence") && heartbeats.push(it.url()));
  await secondTab.reload();
  for (const tab of [secondTab, page]) await waitForText(tab, "#figure", /^0$/);
  await waitForText(page, "#facts", /Seats you want\s*3/);
  await assertAccessible(secondTab, "national-waiting-phone");
  await assertAccessibleFullPage(secondTab, "national-waiting-desktop", DESKTOP.viewport);
  assert.deepEqual(heartbeats, []);
  assert.equal((await getJson(service, ticketPath)).state, "waiting");

  const url = page.url();
  await Promise.all([page.close(), secondTab.close()]);
  await addShowing(service, opening, "extra", { plan: "small" });
  const called = await openPage(context, url);
  await waitForText(called, "#figure-label", "3 seats at Riverside are set aside for you");
  await waitForText(called, "#hall-aside", "24 left");
  await assertAccessible(called, "national-called-phone");

  await called.click("[data-does=enter]");
  await waitForText(called, "#best-take", "Best 3 together");
  await assertAccessible(called, "national-called-inside-phone");
  await called.click("#best-take");
  await confirmHold(called);

  execFileSync(BINARY, ["audit", "check"], { env: { USHER_DATA__DIR: service.dir } });
  await closeContexts(context);
});

test("a fan goes on waiting after she declines a call or it is withdrawn, until she stops", async () => {
  const { opening, booking } = await nationalSale(service);
  const { context, page } = await enterForRiverside(opening);
  await waitForVenue(page);

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForText(page, "#hall-aside", "2 left");
  await page.click("[data-does=declineCall]");
  await waitForText(page, "#confirm-go", "Give up these seats");
  await page.click("#confirm-go");
  await waitForText(page, "#headline", "Waiting for Riverside");

  await addShowing(service, opening, "extra");
  await waitForText(page, "#figure-label", "2 seats at Riverside are set aside for you");
  await service.operate("PATCH", `${opening}/showings/extra`, { cancelled: true });
  await waitForText(page, "#access", "Your call was withdrawn");
  await waitForScene(page, "venue-wait");

  await page.click("[data-does=stopWaiting]");
  await page.click("#confirm-go");
  await waitForScene(page, "turn");
  await waitForText(page, "#explanation", "You keep your number");
  await page.click("#why");
  const steps = /began to wait for Riverside.*called.*gave up the seats.*called.*no longer on sale.*stopped waiting/s;
  await waitForText(page, "#story ol", steps);
  await closeContexts(context);
});

test("a party can wait for a cinema that has a single seat left, through a pause and until the sale ends", async () => {
  const { opening, booking } = await nationalSale(service);
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await sellAtCounter(service, opening, "riverside", ["A1"]);
  await pollOpening(service, opening, "/venues?venue=Riverside", ({ venues }) => venues[0].available === 1);
  const { context, page } = await openRiverside(opening);
  await page.click("[data-does=join]");
  await page.click("#best-more");
  await page.click("#best-take");

  await page.click("#second-action[data-does=waitForVenue]");
  assert.equal(await page.inputValue("#party [name=seats]:checked"), "3");
  await page.click("#party label:has([value='1'])");
  await waitForText(page, "#party-warning", "only if another is added");
  await assertAccessible(page, "national-party-warning-phone");
  await page.click("#party label:has([value='2'])");
  await page.waitForSelector("#party-warning", { state: "hidden" });
  await page.click("#party-go");
  await waitForText(page, "#facts", /Seats left at Riverside\s*1/);
  await waitForScene(page, "venue-wait");

  await service.operate("POST", `${opening}/pause`);
  await waitForText(page, "#access", "Calls go on after the pause");
  assert.doesNotMatch(await page.innerText("#facts"), /Seats left/);
  await service.operate("POST", `${opening}/close`);
  await waitForText(page, "#explanation", "Your wait for Riverside has ended without seats");
  await page.reload();
  await waitForText(page, "#explanation", "Your wait for Riverside has ended without seats");
  await page.goto(service.base);
  await waitForText(page, "#places", "Your wait for Riverside has ended without seats");
  await closeContexts(context);
});

test("other fans are not offered seats that are set aside, and are told why a hold of them is refused", async () => {
  const { opening } = await nationalSale(service);
  await fanWaitingForRiverside(service, opening, 2);
  await fanWaitingForRiverside(service, opening, 1);
  const { context, page } = await enterForRiverside(opening);

  await addShowing(service, opening, "extra");
  await pollOpening(service, opening, "/venues?venue=Riverside", ({ venues }) => venues[0].set_aside === 2);
  await page.reload();
  await waitForText(page, "#venue-news", "Riverside is sold out");
  await page.click("#showing");
  await page.locator("#programme [value=extra]").scrollIntoViewIfNeeded();
  await waitForText(page, "[value=extra] .seats-left", "wheelchair space");

  await addShowing(service, opening, "later", { hours: 54 });
  await page.locator("#programme [value=later]").scrollIntoViewIfNeeded();
  await waitForText(page, "[value=later] .seats-left", "1 left");
  await page.click("#programme [value=later]");
  await waitForText(page, "#other-time", "set aside for people who waited for this cinema: 1");
  for (const seat of ["A1", "A2"]) await page.locator(`#map [data-seat=${seat}]`).press("Space");
  await page.click("#hold");
  await waitForText(page, "#seat-notice", "too few seats would remain for people who waited");
  await assertAccessible(page, "national-set-aside-phone");
  await closeContexts(context);
});

test("a member's wait follows her to another device", async () => {
  const { opening, booking } = await nationalSale(service, { rejoin: true });
  const first = await enterForRiverside(opening, `#claim=${service.frontend.claim("kim")}`);
  await waitForVenue(first.page);
  await closeContexts(first.context);

  const { context, page } = await openRiverside(opening, `#claim=${service.frontend.claim("kim")}`);
  await page.click("[data-does=join]");
  await waitForText(page, "#headline", "Waiting for Riverside");
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForText(page, "main", "2 seats at Riverside are set aside for you");
  await closeContexts(context);
});

test("a fan keeps her turn if seats come back to her cinema before she confirms that she will wait", async () => {
  const { opening, booking } = await nationalSale(service);
  const { context, page, ticketPath } = await enterForRiverside(opening);
  await page.click("[data-does=waitForVenue]");
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await pollOpening(service, opening, "/venues", ({ venues }) => venues.every((/** @type {any} */ it) => it.available));

  await page.click("#party-go");
  await page.waitForSelector("#venue-news", { state: "hidden" });
  await page.waitForSelector("#main-action[data-does=leaveWindow][aria-disabled=false]");
  assert.equal((await getJson(service, ticketPath)).state, "inside");
  await closeContexts(context);
});

test("a fan is told that she is not waiting if usher only takes her turn back, and can then ask again", async () => {
  const { opening } = await nationalSale(service);
  const { context, page } = await enterForRiverside(opening);
  // usher responds to an unknown venue as it does while an instance of 0.9.0 runs.
  const misspell = (/** @type {Route} */ route) =>
    route.continue({ url: route.request().url().replace("Riverside", "Nowhere") });
  await context.route(/admission\?/, misspell, { times: 1 });

  await page.click("[data-does=waitForVenue]");
  await page.click("#party-go");
  await waitForText(page, "#access", "You are not waiting for Riverside");

  await waitForVenue(page);
  assert.ok(await page.isHidden("#access"));
  await closeContexts(context);
});

test("a waiting fan sees her cinema's neighbours, and is told when its showings are moved or cancelled", async () => {
  const { opening } = await nationalSale(service);
  const { context, page } = await enterForRiverside(opening);
  await page.click("[value=riverside]");
  await page.waitForSelector("#best-wheelchair:visible");
  await page.waitForSelector("#best-take", { state: "hidden" });

  await waitForVenue(page);
  await waitForText(page, "#venue-news", "Ginkgo Square · North Gate");
  await service.operate("PATCH", `${opening}/showings/riverside`, { venue: "Riverside Central" });
  await waitForText(page, "#venue-news", "Riverside is no longer listed under this name");
  await service.operate("PATCH", `${opening}/showings/riverside`, { venue: "Riverside" });
  await service.operate("PATCH", `${opening}/showings/riverside`, { cancelled: true });
  await waitForText(page, "#venue-news", "All showings at Riverside are cancelled");
  await closeContexts(context);
});
