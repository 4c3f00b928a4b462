// @ts-check
// The waiting room of a fan whose cinema is sold out, while others have seats.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  assertAccessibleFullPage,
  chooseCinema,
  closeContexts,
  eventually,
  getJson,
  newContext,
  openPage,
  pollOpening,
  selectLanguage,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { admittedFan, nationalSale, sellAtCounter } from "./national-sale.mjs";
import { SMALL_PHONE, confirmHold } from "./phone-fixtures.mjs";

/** @import { Page, Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__WAITLIST_URL: "https://shop.example/waitlist/{ticket}",
});

/** Opens the sale as a fan of Riverside, and joins. @param {string} opening */
async function joinForRiverside(opening) {
  const context = await newContext(browser, { ...SMALL_PHONE, reducedMotion: "reduce" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await chooseCinema(page, "Riverside", "Seoul");
  await waitForText(page, "#venue-news", "Riverside is sold out");
  await waitForText(page, "#venue-toggle", "Riverside Sold out");

  await page.click("[data-does=join]");
  return { context, page };
}

/** @param {Page} page */
const listedVenues = async (page) =>
  (await page.locator("#programme-films h4").allTextContents()).map((name) => name.split(" · ")[0]);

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

test("on her turn, waiting is the main button, also in a sale that is not wide, whose waitlist follows a plain decline", async () => {
  const { opening } = await nationalSale(service, { capacity: 1 });
  await sellAtCounter(service, opening, "venue-0-0", ["A1"]);
  const ahead = await admittedFan(service, opening);
  const { context, page } = await joinForRiverside(opening);
  await waitForScene(page, "waiting");
  await service.operate("PATCH", `${opening}/policy`, { capacity: 1_000 });
  await ahead.send("DELETE", `tickets/${ahead.ticket}`);

  await waitForText(page, "#main-action", "Wait for Riverside");
  await assertAccessibleFullPage(page, "national-turn-phone");
  await page.click("#second-action[data-does=enter]");
  await page.click("#programme [value=venue-0-0]");
  await waitForText(page, "#second-action", "Wait for Ginkgo Square");
  // usher takes a wait for an unknown venue as a plain decline.
  await context.route(/admission\?/, (/** @type {Route} */ route) =>
    route.continue({ url: route.request().url().replace("Ginkgo", "Nowhere") }),
  );
  await page.click("#second-action");
  await page.click("#party-go");
  await page.waitForSelector("[data-does=waitlist]");
  await page.waitForSelector("[data-does=waitForVenue]");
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
