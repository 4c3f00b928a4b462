// @ts-check
// The waiting room of a fan whose cinema is sold out, while others have seats.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import {
  BINARY,
  DESKTOP,
  SAFE_DEADLINE_S,
  assertAccessible,
  assertAccessibleFullPage,
  chooseCinema,
  closeContexts,
  eventually,
  getJson,
  joinQueue,
  newContext,
  openConsole,
  openPage,
  pollOpening,
  selectLanguage,
  startBrowserAndService,
  waitForScene,
  waitForState,
  waitForText,
} from "../support/index.mjs";
import { admittedFan, nationalSale, releaseInJeju, sellAtCounter, showingAt } from "./national-sale.mjs";
import { SMALL_PHONE, confirmHold } from "./phone-fixtures.mjs";

/** @import { Page, Request, Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__WAITLIST_URL: "https://shop.example/waitlist/{ticket}",
});

/** Opens the sale as a fan of Riverside, and joins. @param {string} opening */
async function joinForRiverside(opening) {
  const context = await newContext(browser, { ...SMALL_PHONE, reducedMotion: "reduce" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await chooseCinema(page, "Riverside", "Seoul");
  await waitForText(page, "#venue-news", "Riverside is sold out");

  const joined = page.waitForResponse((/** @type {any} */ response) => response.request().method() === "PUT");
  await page.click("[data-does=join]");
  const { ticket } = await (await joined).json();
  return { context, page, ticket };
}

/** @param {Page} page */
async function waitForRiverside(page) {
  await page.click("[data-does=waitForVenue]");
  await page.click("#confirm-go");
  await waitForScene(page, "watching");
}

/** @param {Page} page */
const listedVenues = async (page) =>
  (await page.locator("#programme-films h4").allTextContents()).map((name) => name.split(" · ")[0]);

test("a fan waits for her sold-out cinema through a reload and 50 releases elsewhere, and is called for its new showing", async () => {
  const { opening } = await nationalSale(service);
  const { context, page, ticket } = await joinForRiverside(opening);
  await waitForScene(page, "inside");
  await assertAccessible(page, "national-inside-phone");
  await waitForRiverside(page);

  const secondTab = await openPage(context, page.url());
  await page.reload();
  for (const tab of [page, secondTab]) await waitForText(tab, "#headline", "Waiting for Riverside");
  await assertAccessible(page, "national-watching-phone");

  for (let count = 0; count < 3; count += 1) {
    const fan = await admittedFan(service, opening);
    await fan.send("DELETE", `tickets/${fan.ticket}/admission?away=true`);
  }
  for (let count = 0; count < 50; count += 1) await releaseInJeju(service, opening);

  const office = await newContext(browser, DESKTOP);
  await waitForText(await openConsole(office, service, { opening }), "#call", "Running normally");
  await closeContexts(office);

  const jejuFan = await admittedFan(service, opening);
  await service.operate("PATCH", `${opening}/policy`, { capacity: 1 });
  const laterFan = await joinQueue(service, opening);
  const { events } = await pollOpening(service, opening, `/tickets/${ticket}/history?after=${laterFan.asOf}`);
  assert.equal(events.at(-1).event, "VisitorsWentAway");
  assert.equal(events.filter((/** @type {any} */ { event }) => event === "VisitorsAdmitted").length, 1);

  const { showing, ...extra } = showingAt("extra", "Riverside", 50);
  await service.operate("PUT", `${opening}/showings/${showing}`, extra);
  await waitForText(page, "#headline", "Riverside has seats again");
  await waitForState(service, opening, `/tickets/${ticket}`, "waiting");
  await jejuFan.send("DELETE", `tickets/${jejuFan.ticket}`);

  await waitForScene(page, "turn");
  assert.equal((await getJson(service, `${opening}/tickets/${ticket}`)).number, 1);
  assert.equal((await getJson(service, `${opening}/tickets/${laterFan.ticket}`)).state, "waiting");

  await page.click("[data-does=enter]");
  await page.click("#programme [value=extra]");
  await page.click("#best-take");
  await confirmHold(page);

  execFileSync(BINARY, ["audit", "check"], { env: { USHER_DATA__DIR: service.dir } });
  await closeContexts(context);
});

test("a waiting fan is shown her region's cinemas with seats, and can search and choose among all", async () => {
  const { opening } = await nationalSale(service, { capacity: 1 });
  await sellAtCounter(service, opening, "venue-0-0", ["A1", "A2"]);
  await pollOpening(service, opening, "/venues", ({ venues }) => venues[0].available === 70);
  const ahead = await admittedFan(service, opening);
  const { context, page } = await joinForRiverside(opening);
  await waitForScene(page, "waiting");

  await waitForText(page, "#venue-news", "2 other cinemas in Seoul have seats");
  assert.deepEqual(await listedVenues(page), ["North Gate", "Ginkgo Square", "Riverside"]);
  await page.locator("[value=riverside]").scrollIntoViewIfNeeded();
  await waitForText(page, "[value=riverside] .seats-left", "wheelchair space");
  await assertAccessibleFullPage(page, "national-sold-out-phone");
  await assertAccessibleFullPage(page, "national-sold-out-desktop", DESKTOP.viewport);

  await sellAtCounter(service, opening, "venue-1-0", ["A1", "A2", "A3", "A4"]);
  await page.locator("[value=venue-1-0]").scrollIntoViewIfNeeded();
  await waitForText(page, "[value=venue-1-0] .seats-left", "20 left");
  assert.deepEqual(await listedVenues(page), ["North Gate", "Ginkgo Square", "Riverside"], "rows must not move");

  await page.fill("#programme-search", "별빛호수");
  assert.deepEqual(await listedVenues(page), ["별빛 호수"]);

  await page.click("#venue-toggle");
  await waitForText(page, "[name=venue][value=Riverside]", "Yours · Sold out");
  await selectLanguage(page, "ko");
  await assertAccessibleFullPage(page, "national-chooser-phone");
  await selectLanguage(page, "en");
  await page.click("[name=region][value=Islands]");
  await page.click("[name=venue][value=Jeju]");

  await page.reload();
  await waitForText(page, "#facts", /Seats left at Jeju\s*72/);
  assert.deepEqual(await listedVenues(page), ["Jeju"]);
  assert.ok(await page.isHidden("#venue-news"));

  await page.click("[value=venue-3-0]");
  await page.click("#wish-seats label:has([value='*'])");
  await sellAtCounter(service, opening, "venue-3-0", await seatsOf(opening, "venue-3-0"));
  await ahead.send("DELETE", `tickets/${ahead.ticket}`);
  await waitForScene(page, "turn");
  await waitForText(page, "#main-action", "Enter now");
  await closeContexts(context);
});

/** @param {string} opening @param {string} showing */
async function seatsOf(opening, showing) {
  const { seats } = await getJson(service, `${opening}/showings/${showing}/seats`);
  return seats.filter((/** @type {any} */ { state }) => state === "free").map((/** @type {any} */ { seat }) => seat);
}

test("a fan who misses the call for her cinema goes back to watching, until she asks to choose seats", async () => {
  const { opening, booking } = await nationalSale(service);
  const { context, page, ticket } = await joinForRiverside(opening);
  await waitForRiverside(page);

  /** @type {string[]} */
  const heartbeats = [];
  await service.operate("PATCH", `${opening}/policy`, { enter_within_s: SAFE_DEADLINE_S / 2 });
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForScene(page, "turn");
  await waitForScene(page, "watching");
  page.on(
    "request",
    (/** @type {Request} */ request) => request.url().endsWith("/presence") && heartbeats.push(request.url()),
  );
  await waitForText(page, "#explanation", "If you miss that, your place is gone");

  for (let polls = 0; polls < 2; polls += 1) await page.waitForResponse(/venues\?venue=Riverside/);
  assert.deepEqual(heartbeats, []);
  assert.equal((await getJson(service, `${opening}/tickets/${ticket}`)).state, "away");

  await page.click("[data-does=resume]");
  await waitForScene(page, "turn");
  await closeContexts(context);
});

test("a fan who waits for her cinema sees its neighbours, and is told when its showings are cancelled", async () => {
  const { opening } = await nationalSale(service);
  const { context, page } = await joinForRiverside(opening);
  await page.click("[value=riverside]");
  await page.waitForSelector("#best-wheelchair:visible");
  await page.waitForSelector("#best-take", { state: "hidden" });

  await waitForRiverside(page);
  await waitForText(page, "#venue-news", "Ginkgo Square · North Gate");
  await service.operate("PATCH", `${opening}/showings/riverside`, { cancelled: true });
  await waitForText(page, "#venue-news", "All showings at Riverside are cancelled");
  await closeContexts(context);
});

test("a fan is offered the waitlist only once the sale is no longer wide, which also ends her watching", async () => {
  const { opening } = await nationalSale(service);
  const { context, page, ticket } = await joinForRiverside(opening);
  await waitForRiverside(page);
  assert.ok(await page.isHidden("[data-does=waitlist]"));

  // A change of the policy ends all skips, so the pause keeps her from being admitted.
  await service.operate("POST", `${opening}/pause`);
  await service.operate("PATCH", `${opening}/policy`, { capacity: 1_000 });
  await waitForState(service, opening, `/tickets/${ticket}`, "waiting");
  await waitForScene(page, "paused");

  await service.operate("POST", `${opening}/resume`);
  await page.click("[data-does=enter]");
  await page.click("[value=riverside]");
  await page.click("[data-does=decline]");
  await page.click("#confirm-go");
  await page.waitForSelector("[data-does=waitlist]");
  await closeContexts(context);
});

test("a fan can buy without the script, the styles or the counts of the venues", async () => {
  for (const missing of [/\/parts\/venue-room\./, /\/venues(\?|$)|venues\.css/]) {
    const { opening } = await nationalSale(service);
    const context = await newContext(browser, SMALL_PHONE);
    await context.route(missing, (/** @type {Route} */ route) =>
      route.fulfill({ status: missing.test("/venues") ? 404 : 503 }),
    );
    const page = await openPage(context, `${service.base}/openings/${opening}`);

    await page.fill("#programme-search", "jeju");
    await eventually(async () => assert.deepEqual(await listedVenues(page), ["Jeju"]));
    await page.click("[value=venue-3-0]");
    await page.click("#best-take");
    await confirmHold(page);
    await closeContexts(context);
  }
});
