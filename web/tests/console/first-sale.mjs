// @ts-check
// Follows docs/start/first-sale.md with its sample files, for its test and for its screenshots.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import {
  DESKTOP,
  OPERATOR_KEY,
  PHONE,
  applySchedule,
  closeContexts,
  findShowing,
  goToScreen,
  joinAndEnter,
  newContext,
  openConsole,
  openPage,
  pollOpening,
  scanAtDoor,
  selectLanguage,
  signIn,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

/** @import { Browser, Page } from "playwright-core" */
/** @typedef {import("../support/index.mjs").Service} Service */
/** Called at each step that the tutorial illustrates. @typedef {(page: Page, step: string) => Promise<void>} Capture */

const OPENING = "star-cinema";
const SHOWING = "star-cinema-hall-1-0314-1900";
const VENUE = { locale: "en-US", timezoneId: "Asia/Seoul", reducedMotion: "reduce" };

const sample = (/** @type {string} */ name) => fileURLToPath(new URL(`../../../docs/samples/${name}`, import.meta.url));

/** @param {Page} page @param {Capture} capture */
async function publish(page, capture) {
  await signIn(page, OPERATOR_KEY);
  await page.click("#nothing a");
  await page.fill("[name=en]", "Star Cinema");
  await page.click("[rel=next]");

  await page.selectOption("[name=zone]", VENUE.timezoneId);
  await page.fill("[name=opens]", `${new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)}T10:00`);
  await page.fill("[name=closes]", "2036-03-15T23:00");
  await page.click("[rel=next]");

  await page.setInputFiles("[name=schedule]", sample("schedule.csv"));
  await waitForText(page, ".schedule-preview", "New: 5");
  await page.locator("[name=apply-schedule]").scrollIntoViewIfNeeded();
  await capture(page, "schedule");
  await applySchedule(page);
  await page.setInputFiles("[name=layout]", sample("hall.csv"));
  await page.waitForSelector(".missing-layouts", { state: "detached" });
  await page.click("[rel=next]");

  await page.setInputFiles("[name=prices]", sample("prices.csv"));
  await waitForText(page, ".steps", "300 seats, ₩");
  await capture(page, "prices");
  await page.click("[rel=next]");

  await waitForText(page, ".steps", "up to 8 each");
  await page.click('.steps [href$="step=publish"]');
  await waitForText(page, "[data-step=publish] h2", "Ready: 300 seats");
  await waitForText(page, "[data-step=publish]", "the sale begins: first come, first served");
  assert.doesNotMatch((await page.textContent("[data-step=publish]")) ?? "", /lobby|drawn/);
  await capture(page, "publish");
  await page.click("[name=publish]");
  const link = await page.inputValue("dialog [name=link]");
  await page.click("dialog:has([name=link]) [value=no]");
  return link;
}

/** @param {Page} page @param {Capture} capture */
async function book(page, capture) {
  await joinAndEnter(page);
  await (await findShowing(page, SHOWING)).click();
  for (const seat of ["E5", "E6"]) await page.click(`[data-seat=${seat}][data-state=free]`);
  await capture(page, "seats");
  await page.click("#hold");
  await page.selectOption("#held [name=type-E6]", "Youth");
  await waitForText(page, "#held .picked", "₩29,000");
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await waitForText(page, "#bookings", "₩29,000");
  await page.locator("#bookings svg").first().scrollIntoViewIfNeeded();
  await capture(page, "ticket");

  await selectLanguage(page, "ko");
  await waitForText(page, "#bookings", /성인.*청소년/);
}

/** @param {Page} page */
async function createDoorKey(page) {
  await goToScreen(page, "keys");
  await page.fill(".make [name=name]", "door-1");
  await page.selectOption(".make [name=role]", "door");
  await page.click(".make button");
  const key = await page.inputValue("#made-key");
  await page.click("dialog button");
  return key;
}

/** Sells two seats from the sample files, checks the guests in, and waits for their payment in the report.
 * @param {Browser} browser @param {Service} service @param {Capture} capture */
export async function followFirstSale(browser, service, capture) {
  const operator = await newContext(browser, { ...DESKTOP, ...VENUE });
  const [fan, door] = await Promise.all([1, 2].map(() => newContext(browser, { ...PHONE, ...VENUE })));
  const consolePage = await openPage(operator, `${service.base}/console`);
  await book(await openPage(fan, await publish(consolePage, capture)), capture);

  const { bookings } = await pollOpening(service, OPENING, "/bookings", (list) => list.bookings.length === 1);
  const doorPage = await openConsole(door, service, {}, await createDoorKey(consolePage));
  await doorPage.selectOption("#door select", SHOWING);
  assert.equal(await scanAtDoor(doorPage, bookings[0].reference), "unpaid");
  await capture(doorPage, "door");
  await doorPage.click(".result [name=pay]");
  await doorPage.waitForSelector(".result[data-result=admitted]");

  // The report is read once, when its screen opens.
  await pollOpening(service, OPENING, "/report", (report) => report.collected_by_day.length > 0);
  await goToScreen(consolePage, "report");
  await waitForText(consolePage, "#till tbody", "₩29,000");
  await capture(consolePage, "report");
  await closeContexts(operator, fan, door);
}
