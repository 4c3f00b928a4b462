// @ts-check
// Browser tests of correcting a published week from a file, and of the templates for tables that usher cannot read.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  csvFile,
  goToScreen,
  goToStep,
  hallFile,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  startDraft,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();

const KOREAN_PHONE = { viewport: { width: 390, height: 664 }, locale: "ko-KR" };
const [FIRST_DAY, SECOND_DAY] = [`${NEXT_YEAR}-06-14`, `${NEXT_YEAR}-06-15`];
const HEADINGS = ["날짜", "상영관", "영화", "영문 제목", "러닝타임", "요금대", "1회", "2회"];
const [MOONS, TRAIN, FERRY, ORCHARD] = [
  ["종이 달", "Paper Moons", 110],
  ["겨울 기차", "Winter Train", 110],
  ["밤의 여객선", "Night Ferry", 125],
  ["여름 과수원", "Summer Orchard", 90],
];

/** @param {Page} page @param {(string | number)[][]} rows */
const chooseSchedule = (page, rows) => page.setInputFiles("[name=schedule]", csvFile("week.csv", [HEADINGS, ...rows]));

/** Clicks a template's button, and returns the file for `setInputFiles`. @param {Page} page @param {string} name */
async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(`[name=${name}]`)]);
  return { name: file.suggestedFilename(), mimeType: "text/csv", buffer: readFileSync(await file.path()) };
}

/** Publishes two halls at a venue of their own, from a printed schedule and a price list without seat categories.
 * @param {Page} page @param {string} opening */
async function publishWeek(page, opening) {
  await startDraft(page, opening);
  await chooseSchedule(page, [
    [FIRST_DAY, "1관", ...MOONS, "조조", "09:00", ""],
    [FIRST_DAY, "1관", ...MOONS, "", "16:00", "19:00"],
    [FIRST_DAY, "2관", ...FERRY, "", "12:20", "15:10"],
    [FIRST_DAY, "2관", ...TRAIN, "", "19:00", ""],
    [SECOND_DAY, "2관", ...FERRY, "", "12:20", ""],
  ]);
  await applySchedule(page);
  await page.setInputFiles("[name=layout]", hallFile("hall.csv"));
  await page.waitForSelector(".missing-layouts", { state: "detached" });
  for (const venue of await page.locator(".draft-hall [name=venue]").all()) await venue.fill(opening);
  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "KRW");
  const prices = [
    ["시간대", "성인", "청소년"],
    ["일반", 14_000, 11_000],
    ["조조", 9_000, 7_000],
  ];
  await page.setInputFiles("[name=prices]", csvFile("prices.csv", prices));
  await waitForText(page, "ul.fault", "어느 등급의 가격인가요?");
  await assertAccessibleFullPage(page, "prices-without-categories", KOREAN_PHONE.viewport);
  await page.click(".answers [value=none]");
  await page.waitForSelector("ul.fault", { state: "detached" });
  await goToStep(page, "publish");
  await page.click("[name=publish]");
  await page.click("dialog:has([name=link]) [value=no]");
  await pollOpening(service, opening, "/showings", ({ showings }) => showings.length === 7);
}

test("one import corrects a published week, with a decision for each booked showing", async () => {
  const context = await newContext(browser, KOREAN_PHONE);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await publishWeek(page, "week");
  await joinAndBook(service, "week", ["A1", "A2"], { showing: "hall-1-0614-1900" });
  await joinAndBook(service, "week", ["A1"], { showing: "hall-2-0614-1900" });
  await pollOpening(service, "week", "/sales", ({ total }) => total.bookings === 2);

  await goToScreen(page, "programme");
  await chooseSchedule(page, [
    [FIRST_DAY, "1관", ...MOONS, "일반", "09:00", "16:00"],
    [FIRST_DAY, "1관", ...MOONS, "", "19:20", ""],
    [FIRST_DAY, "2관", ...ORCHARD, "", "12:00", "14:10"],
    [FIRST_DAY, "2관", ...MOONS, "", "19:00", ""],
  ]);
  await waitForText(page, "ul.fault", "파일에 없는 회차(밤의 여객선");
  await page.check("[name=remove-omitted]");
  await waitForText(page, "[data-showing=hall-1-0614-1900]", /시작: 19:00 → 19:20.*예매 1건.*좌석 2석/s);
  await waitForText(page, "[data-showing=hall-2-0614-1900]", /영화: 겨울 기차 → 종이 달.*예매 1건/s);
  await page.check("[data-showing=hall-1-0614-1900] [value=change_showings]");
  await waitForText(page, ".schedule-preview .fault", "1개");
  assert.ok(await page.isDisabled("[name=apply-schedule]"));
  await page.check("[data-showing=hall-2-0614-1900] [value=keep_showings]");
  await waitForText(page, ".schedule-preview", "취소 예정: 2 · 변경: 2 · 예매가 있어 유지: 1 · 추가: 2");
  const rows = await page.locator(".schedule-lines tbody tr").allTextContents();
  assert.deepEqual(
    rows.map((row) => row.includes("예매 1건")),
    [true, true, false, false, false, false, false],
  );
  assert.match(rows.join(), /일반 가격으로 되돌림: Prime 성인 9,000원 → 14,000원/);
  await waitForText(page, ".schedule-preview", "1개 회차의 가격이 바뀝니다");
  assert.doesNotMatch((await page.textContent("#programme")) ?? "", /Moons|Train|Ferry|Orchard/);
  await assertAccessibleFullPage(page, "correction-desktop", DESKTOP.viewport);
  await assertAccessibleFullPage(page, "correction-phone", KOREAN_PHONE.viewport);
  await applySchedule(page);

  const { showings } = await pollOpening(service, "week", "/showings", (body) => body.showings.length === 9);
  const summary = (/** @type {any} */ { showing, title, starts_at: at, cancelled, prices }) =>
    `${showing} ${title} ${at.slice(11, 16)}${cancelled ? " cancelled" : ""}${prices?.category_prices ? " own prices" : ""}`;
  assert.deepEqual(showings.map(summary).sort(), [
    "hall-1-0614-0900 Paper Moons 00:00",
    "hall-1-0614-1600 Paper Moons 07:00",
    "hall-1-0614-1900 Paper Moons 10:20",
    "hall-2-0614-1200 Summer Orchard 03:00",
    "hall-2-0614-1220 Night Ferry 03:20 cancelled",
    "hall-2-0614-1410 Summer Orchard 05:10",
    "hall-2-0614-1510 Night Ferry 06:10 cancelled",
    "hall-2-0614-1900 Winter Train 10:00",
    "hall-2-0615-1220 Night Ferry 03:20",
  ]);
  assert.equal((await pollOpening(service, "week", "/sales")).total.bookings, 2);
  await closeContexts(context);
});

test("the templates import unchanged, and an edited price table reprices the showings", async () => {
  const context = await newContext(browser, KOREAN_PHONE);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await publishWeek(page, "template");
  assert.equal((await pollOpening(service, "template", "/policy")).policy.cancel_until_s, 0);
  await goToScreen(page, "programme");
  const hallsAcross = [
    ["날짜", "시간", "1관", "2관"],
    [FIRST_DAY, "10:00", MOONS[0], TRAIN[0]],
  ];
  await page.setInputFiles("[name=schedule]", csvFile("week.csv", hallsAcross));
  await waitForText(page, ".schedule-result", "양식을 내려받아");
  assert.equal(await page.locator(".answers").count(), 0);

  await page.setInputFiles("[name=schedule]", await download(page, "schedule-template"));
  await waitForText(page, ".schedule-preview", "바뀌는 내용이 없습니다. 변경 없음: 7");
  await page.click(".band-prices summary");
  const prices = await download(page, "price-template");
  const buffer = Buffer.from(prices.buffer.toString().replace("Prime,성인,14000", "Prime,성인,16000"));
  await page.setInputFiles("[name=band-prices]", { ...prices, buffer });
  await waitForText(page, ".schedule-preview", /변경: 6 · 변경 없음: 1.*가격: Prime 성인 14,000원 → 16,000원/s);
  await closeContexts(context);
});

test("self-service cancellation follows a draft's way of payment, unless staff have set it", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening", step: "rules" });
  const cutoff = page.locator("[name=cancel_until_s]");
  await page.check("[name=payment]");
  assert.equal(await cutoff.inputValue(), "");
  await page.uncheck("[name=payment]");
  assert.equal(await cutoff.inputValue(), "0");
  await page.click("details:has([name=cancel_until_s]) summary");
  await cutoff.fill("2");
  await page.check("[name=payment]");
  assert.equal(await cutoff.inputValue(), "2");
  await closeContexts(context);
});
