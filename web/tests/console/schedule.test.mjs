// @ts-check
// Browser tests of importing and copying showings, and of price bands, in a draft and in a published opening.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  SLOW_TRIAL,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  csvFile,
  dateAfter,
  goToScreen,
  goToStep,
  hallFile,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  publishDraft,
  startBrowserAndService,
  startDraft,
  tempDir,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();

const KOREAN_PHONE = { viewport: { width: 390, height: 664 }, locale: "ko-KR" };
const HEADINGS = ["Film", "Hall", "Date", "Start", "End", "Band"];
/** The Friday before Berlin's clocks go forward next year. */
const FRIDAY = dateAfter(`${NEXT_YEAR}-03-31`, -new Date(`${NEXT_YEAR}-03-31`).getUTCDay() - 2);

const range = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index);

/** @param {Page} page @param {(string | number)[][]} rows */
const chooseSchedule = (page, rows, headings = HEADINGS) =>
  page.setInputFiles("[name=schedule]", csvFile("week.csv", [headings, ...rows]));

/** @param {Page} page @param {string} name */
async function assertAccessibleEverywhere(page, name) {
  await assertAccessibleFullPage(page, `${name}-desktop`, DESKTOP.viewport);
  await assertAccessibleFullPage(page, `${name}-phone`, KOREAN_PHONE.viewport);
}

/** Waits until the opening has `count` showings, and returns them by start. @param {string} opening @param {number} count
 * @returns {Promise<any[]>} */
async function publishedShowings(opening, count) {
  const { showings } = await pollOpening(service, opening, "/showings", (body) => body.showings.length === count);
  return showings.sort(
    (/** @type {any} */ a, /** @type {any} */ b) =>
      Date.parse(a.starts_at) - Date.parse(b.starts_at) || a.hall.localeCompare(b.hall),
  );
}

/** @param {Page} page @param {string} band @param {Record<string, string>} prices */
async function fillBand(page, band, prices) {
  for (const [name, amount] of Object.entries(prices))
    await page.fill(`[data-band=${band}] [data-price="${name}"]`, amount);
}

/** Publishes Hall 1 with a morning and an evening showing on Friday, at a venue of its own.
 * @param {Page} page @param {string} opening */
async function publishFriday(page, opening) {
  const rows = [
    ["Paper Moons", "Hall 1", FRIDAY, "09:30", "11:30", "Morning"],
    ["Winter Train", "Hall 1", FRIDAY, "19:00", "21:00", ""],
  ];
  await startDraft(page, opening, "Europe/Berlin");
  await page.setInputFiles("[name=plan]", hallFile("Hall 1.csv"));
  await page.fill(".draft-hall [name=venue]", opening);
  await chooseSchedule(page, rows);
  await applySchedule(page);
  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "EUR");
  await page.fill("[aria-label=Standard]", "12");
  await page.fill("[aria-label=Prime]", "15");
  await fillBand(page, "Morning", { Standard: "8", Prime: "9,50" });
  await publishDraft(page);
  return rows;
}

test("a draft can import a day's schedule, share a layout between halls, copy the day and use bands", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await startDraft(page, "typed", "Europe/Berlin");
  const rows = range(4).flatMap((hall) => [
    ["<b>Moons</b>", `Screen ${hall + 1}`, FRIDAY, "09:30", "11:30", "morning"],
    ["Train", `Screen ${hall + 1}`, FRIDAY, "19:00", "21:00", ""],
    ["Harbour", `Screen ${hall + 1}`, FRIDAY, "24:10", "25:40", ""],
  ]);
  await chooseSchedule(page, rows);
  await waitForText(page, ".schedule-preview", /New: 12.*<b>Moons<\/b>, Train, Harbour/s);
  await assertAccessibleEverywhere(page, "schedule-preview");
  await applySchedule(page);
  await waitForText(page, ".steps", "Screen 1 needs a seat layout");
  await assertAccessibleEverywhere(page, "schedule-layouts");

  await page.setInputFiles("[name=layouts]", hallFile("big.csv"));
  await waitForText(page, "#answer", "big.csv is not named after");
  await page.setInputFiles("[name=layouts]", hallFile("4관.csv", 4, ["Standard", "Sofa"]));
  await waitForText(page, ".missing-layouts legend", "3 halls");
  await page.uncheck("[name=needs-layout][value=screen-3]");
  await page.setInputFiles("[name=layout]", hallFile("small.csv"));
  await waitForText(page, ".missing-layouts legend", "1 hall ");
  await page.selectOption("[name=same-as]", "screen-1");
  await waitForText(page, "[data-entry=screen-3]", "Screen 3 18 seats, 3 showings");

  await chooseSchedule(page, rows);
  await waitForText(page, ".schedule-preview", "Nothing to change. Unchanged: 12");
  assert.equal(await page.locator("[name=apply-schedule]").count(), 0);
  await chooseSchedule(page, rows.slice(0, -1));
  await waitForText(page, ".schedule-preview", "Not in the file, kept: 1");
  await page.check("[name=remove-omitted]");
  await applySchedule(page);

  await page.click("#copy-schedule summary");
  await page.fill("[name=copies]", "3");
  await page.click("[name=preview-copy]");
  await waitForText(page, ".schedule-preview", "New: 33");
  await applySchedule(page);
  await page.click("[data-entry=screen-1] summary");
  await page.selectOption("[name=day]", dateAfter(FRIDAY, 2));
  const starts = await page
    .locator("[name=starts]")
    .evaluateAll((inputs) => inputs.map((input) => input.getAttribute("value")));
  assert.deepEqual(starts, [
    `${dateAfter(FRIDAY, 2)}T09:30`,
    `${dateAfter(FRIDAY, 2)}T19:00`,
    `${dateAfter(FRIDAY, 3)}T00:10`,
  ]);
  await assertAccessibleEverywhere(page, "schedule-day");

  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "EUR");
  for (const [category, amount] of Object.entries({ Standard: "12", Prime: "15", Sofa: "20" }))
    await page.fill(`[aria-label=${category}]`, amount);
  await page.click("[name=add-type]");
  await page.keyboard.type("Kid");
  await page.fill("[name=type-amount][data-category=Sofa]", "10");
  await waitForText(page, ".steps", "A price for the band morning is missing");
  await fillBand(page, "morning", { "Adult Standard": "8", "Adult Prime": "9", "Adult Sofa": "20", "Kid Sofa": "5" });
  await page.locator("[name=type]").last().fill("Child");
  await page.fill("[name=band-name]", "weekend");
  await page.click("[name=add-band]");
  await fillBand(page, "weekend", { "Adult Standard": "13", "Adult Prime": "16", "Adult Sofa": "22" });
  await page.click("[data-band=weekend] summary");
  for (const weekday of [6, 0]) await page.check(`[data-band=weekend] [name=weekday][value="${weekday}"]`);
  await page.fill("[data-band=weekend] [name=band-from]", "12:00");
  await assertAccessibleEverywhere(page, "schedule-bands");
  await page.click("[data-band=weekend] [name=assign-band]");
  await waitForText(page, "[data-band=weekend]", "Applies to 14 showings");
  await publishDraft(page);

  const showings = await publishedShowings("typed", 44);
  const euros = (/** @type {number} */ amount) => ({ amount: amount * 100, currency: "EUR" });
  const inHall = (/** @type {string} */ name) => showings.filter(({ hall }) => hall === name);
  assert.deepEqual(
    inHall("Screen 3").map(
      ({ starts_at: at, prices }) => `${at.slice(11, 16)} ${prices?.category_prices.Prime.amount ?? "-"}`,
    ),
    // The times are in UTC, so they are an hour earlier on Sunday and Monday, after daylight saving time starts.
    "08:30 900,18:00 -,23:10 -,08:30 900,18:00 1600,23:10 1600,07:30 900,17:00 1600,22:10 1600,07:30 900,17:00 -,22:10 -".split(
      ",",
    ),
  );
  assert.deepEqual(inHall("Screen 4")[0].prices, {
    category_prices: { Standard: euros(8) },
    ticket_types: [
      { name: "Adult", titles: { ko: "성인" } },
      { name: "Child", category_prices: { Sofa: euros(5) } },
    ],
  });
  const { details } = await pollOpening(service, "typed", "/plans/screen-2");
  assert.deepEqual(
    [details.category_prices, details.ticket_types.length],
    [{ Prime: euros(15), Standard: euros(12) }, 1],
  );
  await closeContexts(context);
});

test("a schedule's questions and errors are in Korean, and an oversized file is not sent", async () => {
  const context = await newContext(browser, KOREAN_PHONE);
  const page = await openConsole(context, service, { screen: "new-opening", step: "hall" });
  const headings = ["영화", "상영관", "날짜", "시작", "종료", "비고", "담당"];
  const rows = [
    ["종이 달", "1관", "12월 30일", "19:00", "21:00", "GV", "가"],
    ["겨울 열차", "1관", "12월 30일", "20:30", "22:30", "", "나"],
  ];
  const answer = async (/** @type {string} */ value) => {
    await page.click(`.answers [value="${value}"]`);
    await page.waitForSelector(`.answers [value="${value}"]`, { state: "detached" });
  };
  await chooseSchedule(page, rows, headings);
  await waitForText(page, "ul.fault", "“비고” 칸(예: GV)은 어떤 내용인가요?");
  assert.doesNotMatch((await page.textContent("ul.fault")) ?? "", /ignore|band|column/);
  await assertAccessibleEverywhere(page, "schedule-questions");
  for (const value of ["ignore=6", "ignore=7", String(NEXT_YEAR)]) await answer(value);
  await waitForText(page, "ul.fault", "3번째 줄: 같은 상영관에서 2번째 줄의 회차와 시간이 겹칩니다");
  assert.equal(await page.locator("[name=apply-schedule]").count(), 0);

  await chooseSchedule(
    page,
    [["종이 달", "1관", `${NEXT_YEAR}-12-30`, "19:00", "21:00", "조조"]],
    [...headings.slice(0, 5), "요금대"],
  );
  await waitForText(page, ".schedule-preview", "추가: 1");
  await assertAccessibleEverywhere(page, "schedule-preview-ko");
  await applySchedule(page);
  assert.equal(await page.inputValue(".dates [name=ko]"), "종이 달");
  await assertAccessibleEverywhere(page, "schedule-layouts-ko");
  await page.click("[name=draw-layout]");
  assert.equal(await page.inputValue("[name=hall-name]"), "1관");

  /** @type {string[]} */
  const requests = [];
  page.on("request", (request) => requests.push(new URL(request.url()).pathname));
  const oversized = join(tempDir(), "big.csv");
  writeFileSync(oversized, Buffer.alloc(6 * 2 ** 20));
  await page.setInputFiles("[name=schedule]", oversized);
  await waitForText(page, "#answer", "5 MB보다 큽니다");
  assert.ok(!requests.includes("/v1/schedule-checks"));
  await goToStep(page, "prices");
  await assertAccessibleEverywhere(page, "schedule-bands-ko");
  await closeContexts(context);
});

test("importing into a published opening adds showings and halls, and asks before changing booked ones", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  const [morning, evening] = await publishFriday(page, "live");
  await goToScreen(page, "programme");
  await chooseSchedule(page, [morning, evening]);
  await waitForText(page, ".schedule-preview", "Nothing to change. Unchanged: 2");

  const [, { showing: sold }] = await publishedShowings("live", 2);
  await joinAndBook(service, "live", ["A1"], { showing: sold });
  await pollOpening(service, "live", "/sales", ({ total }) => total.booked === 1);
  const rows = [
    morning.with(3, "09:45"),
    evening.with(0, "Another Film"),
    ["Paper Moons", "Hall 2", FRIDAY, "10:00", "12:00", "Morning"],
    ["Paper Moons", "Hall 1", FRIDAY, "22:00", "24:00", "Late"],
  ];
  await chooseSchedule(page, rows);
  await waitForText(
    page,
    ".schedule-result",
    /Winter Train → Another Film.*booked or held: 1.*no hall “Hall 2”.*band “Late”/s,
  );
  await assertAccessibleEverywhere(page, "schedule-published");
  await page.check(".booked-showing [value=keep_showings]");
  await page.waitForSelector(".booked-showing [value=keep_showings][checked]");
  await page.selectOption(".new-hall [name=same-as]", "hall-1");
  await page.waitForSelector(".new-hall", { state: "detached" });
  await fillBand(page, "Late", { Standard: "6", Prime: "7" });
  await page.click("[name=use-bands]");
  await waitForText(page, ".schedule-preview", "Changed: 1 · Has bookings, left as it is: 1 · New: 2");
  await waitForText(page, ".schedule-lines", /start: 09:30 → 09:45/);

  // A colleague changes a showing between the preview and the import.
  await service.operate("PATCH", `live/showings/${(await publishedShowings("live", 2))[0].showing}`, { title: "Typo" });
  await pollOpening(service, "live", "/showings", ({ showings }) => JSON.stringify(showings).includes("Typo"));
  await page.click("[name=apply-schedule]");
  await waitForText(page, "#answer", "nothing was saved");
  await waitForText(page, ".booked-showing", "Typo → Paper Moons");
  await service.operate("PATCH", `live/showings/${(await publishedShowings("live", 2))[0].showing}`, {
    title: morning[0],
  });
  await pollOpening(service, "live", "/showings", ({ showings }) => !JSON.stringify(showings).includes("Typo"));
  await page.click(".band-prices summary");
  await page.click("[name=use-bands]");
  await applySchedule(page);

  assert.deepEqual(new Set((await publishedShowings("live", 4)).map(({ venue }) => venue)), new Set(["live"]));
  assert.deepEqual(
    (await publishedShowings("live", 4)).map(
      ({ title, hall, starts_at: at, prices }) =>
        `${title}, ${hall}, ${at.slice(11, 16)}, ${prices?.category_prices.Prime.amount}`,
    ),
    [
      "Paper Moons, Hall 1, 08:45, 950",
      "Paper Moons, Hall 2, 09:00, 950",
      "Winter Train, Hall 1, 18:00, undefined",
      "Paper Moons, Hall 1, 21:00, 700",
    ],
  );
  await closeContexts(context);
});

test("a browser without stored bands imports them from a table, and a repeated week copy adds nothing", async () => {
  const [first, context] = [await newContext(browser, DESKTOP), await newContext(browser, KOREAN_PHONE)];
  const rows = await publishFriday(await openConsole(first, service, { screen: "new-opening" }), "copied");
  await closeContexts(first);
  const page = await openConsole(context, service, { screen: "programme", opening: "copied" });
  await chooseSchedule(page, [...rows, rows[0].with(2, dateAfter(FRIDAY, 1))]);
  await waitForText(page, "ul.fault", "Morning 요금대에");
  await assertAccessibleEverywhere(page, "schedule-published-ko");
  const table = [
    "Band,Category,Price",
    "Standard,Standard,12",
    "Standard,Prime,15",
    "Morning,Standard,8",
    "Morning,Prime,9.50",
  ];
  await page.setInputFiles(
    "[name=band-prices]",
    csvFile(
      "prices.csv",
      table.map((line) => [line]),
    ),
  );
  await waitForText(page, ".schedule-preview", "추가: 1 · 변경 없음: 2");
  await page.click("[name=discard-schedule]");

  await page.click("#copy-schedule summary");
  await page.selectOption("[name=copy-days]", "7");
  await page.click("[name=preview-copy]");
  await waitForText(page, ".schedule-preview", "추가: 2");
  await assertAccessibleEverywhere(page, "schedule-copy-ko");
  await applySchedule(page);
  assert.deepEqual(
    (await publishedShowings("copied", 4))
      .slice(2)
      .map(({ starts_at: at, prices }) => [Date.parse(at), prices?.category_prices.Prime.amount]),
    [
      [Date.parse(`${dateAfter(FRIDAY, 7)}T09:30+02:00`), 950],
      [Date.parse(`${dateAfter(FRIDAY, 7)}T19:00+02:00`), undefined],
    ],
  );
  await page.click("[name=preview-copy]");
  await waitForText(page, ".schedule-preview", "바뀌는 내용이 없습니다. 변경 없음: 2");
  await closeContexts(context);
});

test("5,000 showings can be imported, edited and published, and a 5,001st is refused", SLOW_TRIAL, async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await startDraft(page, "chain");
  const rows = range(5_000).map((index) => {
    const [hall, slot, day] = [index % 100, Math.floor(index / 100) % 5, Math.floor(index / 500)];
    const place = [`Cinema ${Math.floor(hall / 10)}`, `Hall ${(hall % 10) + 1}`];
    return [`Film ${hall % 7}`, ...place, dateAfter(FRIDAY, day), `${10 + slot * 3}:00`, `${12 + slot * 3}:00`];
  });
  const headings = ["Film", "Venue", "Hall", "Date", "Start", "End"];
  await chooseSchedule(page, rows, headings);
  await waitForText(page, ".schedule-preview", "New: 5,000");
  await page.click("[name=next-lines]");
  await waitForText(page, ".schedule-lines .pages", "101–200 of 5,000");
  await applySchedule(page);
  await page.setInputFiles("[name=layout]", hallFile("all.csv", 12));
  await waitForText(page, "[data-entry=cinema-9-hall-10]", "72 seats, 50 showings");
  await page.click("[data-entry=cinema-0-hall-1] summary");
  await page.locator(".dates [name=en]").first().fill("Premiere");
  assert.equal(await page.locator(".dates li").count(), 5);
  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "KRW");
  for (const category of ["Standard", "Prime"]) await page.fill(`[aria-label=${category}]`, "10000");
  await waitForText(page, ".steps", "360,000 seats, ₩3,600,000,000");
  await publishDraft(page);
  await publishedShowings("chain", 5_000);

  await goToScreen(page, "programme");
  await chooseSchedule(page, rows, headings);
  await waitForText(page, ".schedule-result", "Changed by staff, kept: 1 · Unchanged: 4,999");
  await chooseSchedule(page, [rows[0].with(3, dateAfter(FRIDAY, 20))], headings);
  await waitForText(page, "ul.fault", "an opening has at most 5000");
  await closeContexts(context);
});
