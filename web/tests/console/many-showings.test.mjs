// @ts-check
// An opening with more showings than a request can carry, a status can list or a screen can show.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP, PHONE, done, goTo, inHours, known, looksWell, looksWhole, oneSmallHall, open, says, signedIn,
  startBrowserAndService, visitor,
} from "../support/index.mjs";

const [CINEMAS, HALLS, DAYS] = [24, 3, 7];
const { service, browser } = await startBrowserAndService();

const inDays = (/** @type {number} */ days) => inHours(24 * days);
const upTo = (/** @type {number} */ count) => Array.from({ length: count }, (_, nth) => nth + 1);

/** 504 showings of 24 seats. */
function chain() {
  const { plans: { small }, details } = oneSmallHall();
  const showings = upTo(CINEMAS).flatMap((cinema) => upTo(HALLS).flatMap((hall) => upTo(DAYS).map((day) => ({
    showing: `c${cinema}-h${hall}-d${day}`, title: `Hall ${hall}`, venue: `Lumen C${cinema}x`, starts_at: inDays(day), plan: `hall-${hall}`,
  }))));
  const byHall = (/** @type {unknown} */ value) => Object.fromEntries(upTo(HALLS).map((hall) => [`hall-${hall}`, value]));
  return { plans: byHall(small), details: byHall(details.small), showings };
}

test("an opening that is too large for one request is published in parts, and goes on where it stopped", async () => {
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "new-opening" });
  const halls = chain();
  const body = { title: "In parts", opens_at: inDays(0.5), closes_at: inDays(9), ...halls, showings: halls.showings.slice(0, 30) };
  // As with a Kafka topic that takes only small records.
  await page.route("**/v1/openings/in-parts", (/** @type {import("playwright-core").Route} */ route) => (
    route.request().postDataJSON()?.showings.length > 1 ? route.fulfill({ status: 413, json: {} }) : route.fallback()));
  const publish = async (/** @type {unknown} */ json) => {
    await page.setInputFiles(".json [type=file]", { name: "week.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(json)) });
    await page.click(".json button");
  };
  await page.click(".json summary");
  await page.fill(".json [name=opening]", "in-parts");
  await publish({ ...body, showings: body.showings.with(20, { ...body.showings[20], plan: "misspelt" }) });
  await says(page, "#answer", "published only in part. It stopped at /showings/c1-h3-d7");
  await publish(body);
  await says(page, "h1", "In parts");
  const hasAll = (/** @type {{showings: unknown[]}} */ { showings }) => showings.length === 30;
  await known(service, "in-parts", "", hasAll);
  await done(context);
});

test("staff find a showing among hundreds, and the totals cover all of them", async () => {
  const opening = await service.schedule({ opensInS: 1_800, halls: chain() });
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { opening });
  await says(page, ".chain", "of 12,096");
  await says(page, ".showing-search", "42 of 504 showings");
  assert.equal(await page.locator("[data-showing]").count(), 42);
  await page.fill("[name=showing-search]", "c24x h2");
  await says(page, "[data-showing=c24-h2-d7]", "24 left");
  assert.equal(await page.locator("[data-showing]").count(), DAYS);
  for (const [screen, found] of [["hall", "[data-showings] a"], ["lists", "select[name=showing] option"], ["report", ".money td"], ["door", "#door option"]]) {
    await goTo(page, screen);
    await says(page, found, screen === "report" ? "Hall 2" : "Lumen C24x Hall 2");
    assert.ok(await page.locator(found, { hasText: /Hall \d/ }).count() <= DAYS + 1, screen);
    await looksWhole(page, `many-${screen}-phone`, PHONE.viewport);
  }
  await done(context);
});

test("a fan's picker asks only for the seats left in the showings that it lists", async () => {
  const opening = await service.schedule({ opensInS: 1_800, halls: chain() });
  const context = await visitor(browser, { ...PHONE, locale: "en-US" });
  const page = await open(context, `${service.base}/openings/${opening}`);
  await page.click("#showing");
  const asked = page.waitForRequest(/seats_left=true&only=c24-h1-d1,c24-h2-d1,c24-h3-d1$/);
  await page.fill("#picker-search", "c24x");
  await asked;
  await says(page, "#picker [value=c24-h3-d1]", "24 left");
  await looksWell(page, "many-picker-phone");
  await done(context);
});
