// @ts-check
// Tests that the console shows how it read a table that is not Unicode, and lets staff choose the encoding.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  assertAccessible,
  closeContexts,
  goToStep,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

/** `성인` in CP949, which Windows-1252 reads as `¼ºÀÎ`. */
const ADULT = "\xbc\xba\xc0\xce";

/** @param {string} name @param {string} bytes One character for each byte */
const legacyFile = (name, bytes) => ({ name, mimeType: "text/csv", buffer: Buffer.from(bytes, "latin1") });

const HALL = legacyFile("studio.csv", `Seat,Category\nA1,${ADULT}\nA2,${ADULT}`);

/** Opens the English console in Seoul. @param {Record<string, string>} query */
async function openInSeoul(query) {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  return { context, page: await openConsole(context, service, query) };
}

async function publishInSeoul() {
  const halls = oneSmallHall();
  for (const showing of halls.showings) Object.assign(showing, { time_zone: "Asia/Seoul" });
  const opening = await service.schedule({ halls });
  await pollOpening(service, opening, "/showings");
  return opening;
}

test("a draft's hall names its encoding, and is read again in the one that staff choose", async () => {
  const { context, page } = await openInSeoul({ screen: "new-opening", step: "hall" });
  await page.setInputFiles("[name=plan]", HALL);
  await waitForText(page, ".encoding", /studio.csv was read as EUC-KR.*성인/);
  await assertAccessible(page, "file-encoding");

  await page.selectOption("[name=encoding]", "windows-1252");
  await waitForText(page, ".encoding", /read as windows-1252.*¼ºÀÎ/);
  assert.equal(await page.locator(".draft-hall").count(), 1);
  await closeContexts(context);
});

test("a draft's price table is applied only once staff have confirmed its names", async () => {
  const { context, page } = await openInSeoul({ screen: "new-opening", step: "hall" });
  await page.setInputFiles("[name=plan]", HALL);
  await waitForText(page, ".beside", "2 seats");
  await goToStep(page, "prices");

  await page.setInputFiles("[name=prices]", legacyFile("prices.csv", `${ADULT},14000 KRW`));
  await waitForText(page, ".encoding", /prices.csv was read as EUC-KR.*성인/);
  assert.equal(await page.inputValue("[aria-label=성인]"), "");

  await page.click("[name=confirm-names]");
  await waitForText(page, "[data-hall=studio] td", "₩14,000");
  await closeContexts(context);
});

test("a schedule's preview names its encoding, and staff can undo a choice that does not fit", async () => {
  const { context, page } = await openInSeoul({ screen: "new-opening", step: "hall" });
  const rows = `Film,Hall,Date,Start\n${ADULT}\xb0\xfc,1,${NEXT_YEAR}-06-17,19:00`;
  await page.setInputFiles("[name=schedule]", legacyFile("week.csv", rows));
  await waitForText(page, ".encoding", "week.csv was read as EUC-KR");
  await waitForText(page, ".schedule-lines", "성인관");

  await page.selectOption("[name=encoding]", "Shift_JIS");
  await waitForText(page, "ul.fault", "not valid Shift_JIS");
  await page.selectOption("[name=encoding]", "EUC-KR");
  await waitForText(page, ".schedule-lines", "성인관");
  await closeContexts(context);
});

test("a plan is added to a published opening only once staff have confirmed its names", async () => {
  const opening = await publishInSeoul();
  const { context, page } = await openInSeoul({ screen: "rules", opening });
  await page.click("details:has(#plan) > summary");
  await page.fill("#plan [name=plan]", "studio");
  await page.setInputFiles("[name=seating]", HALL);
  await page.press("#plan [name=plan]", "Enter");
  await waitForText(page, ".encoding", /studio.csv was read as EUC-KR.*성인/);

  await page.click("[name=confirm-names]");
  const { seating } = await pollOpening(service, opening, "/plans/studio");
  assert.equal(seating.categories[0].name, "성인");
  await closeContexts(context);
});
