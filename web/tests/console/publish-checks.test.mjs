// @ts-check
// Browser tests of the warnings and errors shown before a draft is published, on a server without a claim issuer.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  assertAccessibleFullPage,
  closeContexts,
  csvFile,
  goToScreen,
  goToStep,
  hallFile,
  newContext,
  openConsole,
  startBrowserAndService,
  startDraft,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService({ USHER_CLAIMS__ISSUERS: "[]" });

const at = (/** @type {string} */ time) => `${NEXT_YEAR}-06-01T${time}`;

/** Opens a draft with the halls East and West, each with a showing at 19:00 and without prices. */
async function twoHallDraft(opening = "checked") {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await startDraft(page, opening);
  await page.setInputFiles("[name=plan]", [hallFile("East.csv"), hallFile("West.csv")]);
  for (const hall of ["west", "east"]) await page.fill(`[data-hall=${hall}] [name=starts]`, at("19:00"));
  return { context, page };
}

/** Enters prices for East, and leaves West as it is. @param {Page} page */
async function priceEast(page) {
  await goToStep(page, "prices");
  await page.selectOption("[data-hall=east] [name=currency]", "KRW");
  for (const category of ["Standard", "Prime"]) await page.fill(`[data-hall=east] [aria-label=${category}]`, "10000");
}

/** @param {Page} page @param {string | RegExp} reason */
async function assertBlocked(page, reason) {
  await goToStep(page, "publish");
  await waitForText(page, ".missing", reason);
  assert.equal(await page.locator("[name=publish]").count(), 0);
}

/** @param {Page} page */
async function publishHeading(page) {
  await goToStep(page, "publish");
  return (await page.textContent("[data-step=publish] h2")) ?? "";
}

test("a draft is blocked until each of its halls has prices", async () => {
  const { context, page } = await twoHallDraft();
  await assertBlocked(page, "East has no prices");
  await priceEast(page);
  await assertBlocked(page, "West has no prices");

  await goToStep(page, "prices");
  await page.click("[data-hall=east] [name=share-prices]");
  assert.equal(await publishHeading(page), "Ready: 36 seats, ₩360,000 if all are sold");
  await goToStep(page, "prices");
  await page.click(".sharing summary");
  await page.click("[name=shares-prices][value=west]");
  await page.fill("[data-hall=west] [aria-label=Prime]", "20000");
  assert.equal(await publishHeading(page), "Ready: 36 seats, ₩420,000 if all are sold");
  await closeContexts(context);
});

test("overlapping showings in a hall block publishing, and two films raise the seat limit unless staff have set it", async () => {
  const { context, page } = await twoHallDraft();
  await priceEast(page);
  await page.click("[data-hall=east] [name=share-prices]");
  await goToStep(page, "publish");
  assert.doesNotMatch((await page.textContent(".warnings")) ?? "", /second one/);

  const fillShowing = async (/** @type {number} */ index, /** @type {Record<string, string>} */ values) => {
    await goToStep(page, "hall");
    for (const [name, value] of Object.entries(values))
      await page.locator(`[data-hall=east] .dates [name=${name}]`).nth(index).fill(value);
  };
  await fillShowing(0, { en: "Paper Moons" });
  await page.click("[data-hall=east] [name=add-showing]");
  await page.locator("[data-hall=east] .dates [name=en]").nth(1).fill("Winter Train");
  await page.locator("[data-hall=east] [name=starts]").nth(1).fill(at("19:00"));
  await assertBlocked(page, /overlap: Paper Moons · East \(.*19:00\) and Winter Train · East/);
  await fillShowing(1, { starts: at("19:30") });
  assert.doesNotMatch(await publishHeading(page), /Ready/);
  await waitForText(page, ".warnings", "may overlap");
  await assertAccessibleFullPage(page, "publish-warnings");
  await fillShowing(0, { ends: at("21:00") });
  await assertBlocked(page, "Two showings overlap");
  await fillShowing(1, { starts: at("21:00") });
  assert.match(await publishHeading(page), /^Ready/);
  await waitForText(page, ".warnings", "The limit of 8 seats per person counts the 2 films together");

  await goToStep(page, "rules");
  await page.fill("[name=max_seats]", "4");
  await goToStep(page, "publish");
  await waitForText(page, ".warnings", "The limit of 4 seats per person counts the 2 films together");
  await closeContexts(context);
});

test("a members-only rule, initial or in a later phase, blocks publishing without a claim issuer", async () => {
  const { context, page } = await twoHallDraft();
  await goToStep(page, "rules");
  await page.check("[name=join]");
  await assertBlocked(page, "has not connected a member sign-in");
  await goToStep(page, "rules");
  await page.uncheck("[name=join]");
  await page.click("[name=add-phase]");
  await page.fill("[name=phase-starts]", at("10:00"));
  await page.selectOption(".phases select", "claim");
  await assertBlocked(page, "has not connected a member sign-in");
  await closeContexts(context);
});

// This test's opening overlaps the drafts of the tests above. The one below needs it.
test("a draft without prices is published, and later imported into, only if staff say that their shop sets them", async () => {
  const { context, page } = await twoHallDraft("by-shop");
  await goToStep(page, "rules");
  await page.check("[name=payment]");
  await goToStep(page, "publish");

  await page.click("[name=publish]");
  await page.click("dialog [value=yes]");
  await waitForText(page, "dialog", "No prices in East, West.");
  await page.click("dialog [value=yes]:has-text('My shop sets all prices')");
  await page.click("dialog:has([name=link]) [value=no]");

  await goToScreen(page, "programme");
  const rows = [
    ["Film", "Hall", "Date", "Start"],
    ["Winter Train", "East", `${NEXT_YEAR}-06-02`, "19:00"],
  ];
  await page.setInputFiles("[name=schedule]", csvFile("week.csv", rows));
  await waitForText(page, "ul.fault", "“East” has seats without a price");
  await page.click("[name=shop_sets_prices]");
  await waitForText(page, ".schedule-preview", "New: 1");
  await closeContexts(context);
});

test("a draft that starts two hours after another opening's showing without an end is published only after a question", async () => {
  const { context, page } = await twoHallDraft("later");
  for (const hall of ["west", "east"]) await page.fill(`[data-hall=${hall}] [name=starts]`, at("21:00"));
  await priceEast(page);
  await page.click("[data-hall=east] [name=share-prices]");
  assert.doesNotMatch(await publishHeading(page), /Ready/);

  await page.click("[name=publish]");
  await waitForText(page, "dialog [data-warning=unknown-end]", "2 showings may overlap another");
  await page.click("dialog [value=yes]");
  await page.waitForSelector("dialog [name=link]");
  await closeContexts(context);
});
