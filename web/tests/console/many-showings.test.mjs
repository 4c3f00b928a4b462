// @ts-check
// Browser tests of an opening with too many showings for one request, one status response or one screen.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  goToScreen,
  inHours,
  joinAndBook,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  startBrowserAndService,
  submitField,
  waitForText,
} from "../support/index.mjs";

const [CINEMA_COUNT, HALLS_PER_CINEMA, DAY_COUNT] = [24, 3, 7];
const { service, browser } = await startBrowserAndService();

const inDays = (/** @type {number} */ days) => inHours(24 * days);
const numbersUpTo = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index + 1);

/** Returns the plans and showings of a cinema chain: 504 showings with 24 seats each.
 * @param {number} [delayHours] Keeps them apart from those of another opening in these halls */
function cinemaChain(delayHours = 0) {
  const {
    plans: { small },
    details,
  } = oneSmallHall();
  const showings = numbersUpTo(CINEMA_COUNT).flatMap((cinema) =>
    numbersUpTo(HALLS_PER_CINEMA).flatMap((hall) =>
      numbersUpTo(DAY_COUNT).map((day) => ({
        showing: `c${cinema}-h${hall}-d${day}`,
        title: `Hall ${hall}`,
        venue: `Lumen C${cinema}x`,
        starts_at: inHours(24 * day + delayHours),
        plan: `hall-${hall}`,
      })),
    ),
  );
  const perHall = (/** @type {(hall: number) => unknown} */ value) =>
    Object.fromEntries(numbersUpTo(HALLS_PER_CINEMA).map((hall) => [`hall-${hall}`, value(hall)]));
  return {
    plans: perHall((hall) => ({ ...small, name: `Hall ${hall}` })),
    details: perHall(() => details.small),
    showings,
  };
}

test("an opening too large for one request is published in several, and publishing resumes on retry", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  const halls = cinemaChain();
  const body = {
    title: "In parts",
    opens_at: inDays(0.5),
    closes_at: inDays(9),
    ...halls,
    showings: halls.showings.slice(0, 30).map((showing) => ({ ...showing, venue: `${showing.venue} annex` })),
    halls: { out_of_service: [{ plan: "hall-2", venue: "Lumen C2x annex", seats: ["A1"], reason: "broken" }] },
  };
  // Rejects large requests with 413, as usher does when its Kafka topic accepts only small records.
  await page.route("**/v1/openings/in-parts", (/** @type {import("playwright-core").Route} */ route) =>
    route.request().postDataJSON()?.showings.length > 1 ? route.fulfill({ status: 413, json: {} }) : route.fallback(),
  );
  await page.route("**/in-parts/showings", (/** @type {import("playwright-core").Route} */ route) =>
    route.request().postDataJSON()?.add.length > 10 ? route.fulfill({ status: 413, json: {} }) : route.fallback(),
  );
  const publish = async (/** @type {unknown} */ json) => {
    await page.setInputFiles(".json [type=file]", {
      name: "week.json",
      mimeType: "application/json",
      buffer: Buffer.from(JSON.stringify(json)),
    });
    await page.click(".json button");
  };
  await page.click(".json summary");
  await page.fill(".json [name=opening]", "in-parts");
  await publish({ ...body, showings: body.showings.with(20, { ...body.showings[20], plan: "misspelt" }) });
  await waitForText(page, "#answer", /only partly published. Showing 21: The seating plan is not valid/);
  await publish(body);
  await waitForText(page, "h1", "In parts");
  const hasAllShowings = (/** @type {{showings: unknown[]}} */ { showings }) => showings.length === 30;
  await pollOpening(service, "in-parts", "", hasAllShowings);
  await pollOpening(service, "in-parts", "/showings/c2-h2-d1/seats/A1", ({ reason }) => reason === "broken");
  await closeContexts(context);
});

test("staff can search hundreds of showings, and the totals include all of them", async () => {
  const opening = await service.schedule({ opensInS: 1_800, halls: cinemaChain() });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await waitForText(page, ".chain", "of 12,096");
  await waitForText(page, ".venue-summary", "0 of 24 venues");
  await goToScreen(page, "hall");
  await waitForText(page, ".showing-search", "42 of 504 showings");
  assert.equal(await page.locator("[data-showings] a").count(), 42);
  await page.fill("[name=showing-search]", "c24x h2");
  await waitForText(page, "[data-showings] [href$=c24-h2-d7]", "24 left");
  assert.equal(await page.locator("[data-showings] a:not([aria-current])").count(), DAY_COUNT);
  for (const [screen, selector] of [
    ["hall", "[data-showings] a"],
    ["lists", "select[name=showing] option"],
    ["report", ".money th"],
    ["door", "#door option"],
  ]) {
    await goToScreen(page, screen);
    if (screen === "door") await page.selectOption("#own-venue", { label: "All venues" });
    await waitForText(page, selector, "Hall 2 · Lumen C24x");
    assert.ok((await page.locator(selector, { hasText: /Hall \d/ }).count()) <= DAY_COUNT + 1, screen);
    await assertAccessibleFullPage(page, `many-${screen}-phone`, PHONE.viewport);
  }
  await closeContexts(context);
});

test("with few venues, the Dashboard shows 42 seat maps and searches all showings", async () => {
  const chain = cinemaChain();
  const halls = { ...chain, showings: chain.showings.slice(0, 6 * HALLS_PER_CINEMA * DAY_COUNT) };
  const opening = await service.schedule({ opensInS: 1_800, halls });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await waitForText(page, ".showing-search", "42 of 126 showings");
  assert.equal(await page.locator("[data-showing]").count(), 42);

  await page.fill("[name=showing-search]", "c6x h2");
  await waitForText(page, "[data-showing=c6-h2-d7]", "24 left");
  assert.equal(await page.locator("[data-showing]").count(), DAY_COUNT);
  await closeContexts(context);
});

test("the hall screen names and scrolls to the selected showing, and sells no seat of a cancelled one", async () => {
  const chain = cinemaChain(2);
  const [showing, label] = ["c2-h3-d7", "Hall 3 · Lumen C2x"];
  const halls = { ...chain, showings: chain.showings.slice(0, 2 * HALLS_PER_CINEMA * DAY_COUNT) };
  const opening = await service.schedule({ opensInS: 0, halls, inSameHalls: true });
  const visitor = await joinAndBook(service, opening, ["B1"], { showing });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "hall", opening, showing, seat: "A1" });
  await waitForText(page, ".open-showing", label);
  const isInView = await page.$eval("[data-showings] [aria-current]", (link) => {
    const { x, y, width, height } = link.getBoundingClientRect();
    return link.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
  assert.ok(isInView);
  await page.click("#seat [name=book]");
  await waitForText(page, "dialog .subject", label);
  await assertAccessible(page, "many-sale-dialog");
  await page.click("dialog [value=no]");

  await service.operate("PATCH", `${opening}/showings/${showing}`, { cancelled: true });
  await waitForText(page, ".open-showing", "(cancelled)");
  await waitForText(page, "[data-count=free] b", /^0$/);
  await page.waitForSelector("#seat button", { state: "detached" });
  await goToScreen(page, "find");
  await submitField(page, "#wanted", visitor.reference);
  await waitForText(page, ".answer h2", "Its showing will not take place");
  await closeContexts(context);
});
