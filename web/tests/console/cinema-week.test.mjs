// @ts-check
// A cinema's week from end to end: the schedule from a spreadsheet, a sale that is paid at the door, and the report.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  OPERATOR_KEY,
  closeContexts,
  dateAfter,
  goToScreen,
  hallFile,
  findShowing,
  joinAndEnter,
  newContext,
  openPage,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  waitForScene,
  waitForText,
  xlsxFile,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();

const [OPENING, MAX_ACTIONS] = ["star-cinema", 40];
const HALLS = [1, 2, 3, 4, 5, 6, 7, 8];
const TODAY = new Date().toISOString().slice(0, 10);
/** The week's dates. They start the day after tomorrow, which is in the future in every time zone. */
const DAYS = [2, 3, 4, 5, 6, 7, 8].map((days) => dateAfter(TODAY, days));
const TIMES = [
  ["09:30", "11:30"],
  ["12:30", "14:30"],
  ["15:30", "17:30"],
  ["19:00", "21:00"],
  ["22:40", "00:40"],
];
const FILMS = [
  ["Paper Moons", "종이 달"],
  ["Winter Train", "겨울 열차"],
  ["The Long Harbour", "긴 항구"],
];

const isWeekend = (/** @type {string} */ day) => [0, 6].includes(new Date(day).getUTCDay());
const bandOf = (/** @type {string} */ day, /** @type {string} */ start) =>
  start < "10:00" ? "Morning" : isWeekend(day) ? "Weekend" : "";

const SCHEDULE = xlsxFile("week.xlsx", [
  ["Star Cinema programme"],
  ["Film", "Korean title", "Hall", "Date", "Start", "End", "Band"],
  ...DAYS.flatMap((day) =>
    HALLS.flatMap((hall) =>
      TIMES.map(([start, end]) => [...FILMS[hall % 3], `Hall ${hall}`, day, start, end, bandOf(day, start)]),
    ),
  ),
]);
const PRICES = xlsxFile("prices.xlsx", [
  ["Band", "Category", "Adult", "Youth"],
  ["Standard", "Standard", 14_000, 11_000],
  ["Standard", "Prime", 16_000, 13_000],
  ["Morning", "Standard", 10_000, 8_000],
  ["Morning", "Prime", 12_000, 9_000],
  ["Weekend", "Standard", 15_000, 12_000],
  ["Weekend", "Prime", 17_000, 14_000],
]);

/** Wraps the page's input methods to count the operator's actions: one per click, filled field, option and chosen file.
 * @param {Page} page */
function countedActions(page) {
  let count = 0;
  /** @template Result @param {Result} action */
  const counted = (action, actions = 1) => {
    count += actions;
    return action;
  };
  return {
    count: () => count,
    click: (/** @type {string} */ selector) => counted(page.click(selector)),
    fill: (/** @type {string} */ selector, /** @type {string} */ text) => counted(page.fill(selector, text)),
    select: (/** @type {string} */ selector, /** @type {string} */ value) =>
      counted(page.selectOption(selector, value)),
    upload: (/** @type {string} */ selector, /** @type {ReturnType<typeof hallFile>[]} */ files) =>
      counted(page.setInputFiles(selector, files), files.length),
  };
}

/** Publishes the week, starting from an empty console's sign-in form, and returns the number of operator actions.
 * @param {Page} page */
async function publishWeek(page) {
  const { count, click, fill, select, upload } = countedActions(page);
  await fill("#key", OPERATOR_KEY);
  await click("#sign-in button");
  await click("#nothing a");
  await fill("[name=en]", "Star Cinema");
  await fill("[name=ko]", "스타 시네마");
  await click("[rel=next]");

  await select("[name=zone]", "Asia/Seoul");
  await fill("[name=opens]", `${dateAfter(TODAY, -1)}T10:00`);
  await fill("[name=closes]", `${DAYS[6]}T23:00`);
  await click("[rel=next]");

  await upload("[name=schedule]", [SCHEDULE]);
  await waitForText(page, ".schedule-preview", "New: 280");
  await click("[name=apply-schedule]");
  await upload(
    "[name=layouts]",
    HALLS.map((hall) => hallFile(`hall-${hall}.csv`, 2 + hall)),
  );
  await waitForText(page, "[data-entry=hall-8]", "60 seats, 35 showings");
  await click("[rel=next]");

  await select("[name=currency]", "KRW");
  await upload("[name=prices]", [PRICES]);
  await waitForText(page, ".steps", "10,920 seats, ₩");
  await click("[rel=next]");

  await fill("[name=max_seats]", "12");
  await click('.steps [href$="step=publish"]');
  await waitForText(page, "[data-step=publish] h2", "Ready: 10,920 seats");
  await click("[name=publish]");
  await click("dialog:has([name=link]) [value=no]");
  return count();
}

/** Books two adult seats and a youth seat for the morning showing in hall 4. @param {Page} page @param {string} showing */
async function bookFamily(page, showing) {
  await joinAndEnter(page);
  await (await findShowing(page, showing)).click();
  await waitForText(page, "#showing", "Winter Train · Hall 4");
  for (const seat of ["A1", "A2", "A3"]) await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await page.selectOption("#held [name=type-A3]", "Youth");
  await waitForText(page, "#held .picked", "₩28,000");
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await waitForText(page, "#bookings", /Hall 4.*₩28,000/s);
}

/** @param {Page} page @param {string} showing */
async function openDoor(page, showing) {
  await page.fill("#door [name=showing-search]", showing);
  await page.selectOption("#door select", showing);
  await page.waitForURL((url) => url.searchParams.get("showing") === showing);
}

test("a week of 280 showings is published in under 40 actions, sold, paid at the door and reported", async (t) => {
  const operatorContext = await newContext(browser, DESKTOP);
  const page = await openPage(operatorContext, `${service.base}/console`);
  const actions = await publishWeek(page);
  t.diagnostic(`${actions} actions`);
  assert.ok(actions < MAX_ACTIONS, `publishing a week took too many actions: ${actions}`);

  /** @type {{showings: any[]}} */
  const { showings } = await pollOpening(service, OPENING, "/showings");
  const published = showings.map(({ title, titles, hall, starts_at: start, ends_at: end, prices }) =>
    [title, titles.ko, hall, Date.parse(start), Date.parse(end), prices?.category_prices?.Prime.amount].join(),
  );
  const expected = DAYS.flatMap((day) =>
    HALLS.flatMap((hall) =>
      TIMES.map(([start]) => {
        const [at, prime] = [Date.parse(`${day}T${start}+09:00`), { Morning: 12_000, Weekend: 17_000, "": "" }];
        return [...FILMS[hall % 3], `Hall ${hall}`, at, at + 7_200_000, prime[bandOf(day, start)]].join();
      }),
    ),
  );
  assert.deepEqual(published.sort(), expected.sort());

  const morningIn = (/** @type {string} */ name) =>
    showings.find(({ hall, starts_at: at }) => hall === name && Date.parse(at) === Date.parse(`${DAYS[1]}T09:30+09:00`))
      .showing;
  const fanContext = await newContext(browser, { viewport: { width: 390, height: 664 }, locale: "en-US" });
  await bookFamily(await openPage(fanContext, `${service.base}/openings/${OPENING}`), morningIn("Hall 4"));
  const { bookings } = await pollOpening(service, OPENING, "/bookings", (list) => list.bookings.length === 1);
  const [{ reference }] = bookings;

  // Hall 1 shows the same film at the same time, so its door must send the guest to Hall 4.
  await goToScreen(page, "door");
  await openDoor(page, morningIn("Hall 1"));
  assert.equal(await scanAtDoor(page, reference), "elsewhere");
  await waitForText(page, ".result", "Hall 4");
  await openDoor(page, morningIn("Hall 4"));
  assert.equal(await scanAtDoor(page, reference), "unpaid");
  await waitForText(page, ".result", "₩28,000");
  await page.click(".result [name=pay]");
  await page.waitForSelector(".result[data-result=admitted]");

  await goToScreen(page, "report");
  await waitForText(page, "#report .films tbody tr", /Winter Train.*₩28,000/);
  const { films } = await pollOpening(service, OPENING, "/report", ({ unpaid }) => unpaid.tickets === 0);
  const figures = (/** @type {any} */ { tickets, amount }) => [tickets, amount[0]?.amount];
  const sold = films.filter((/** @type {any} */ { tickets }) => tickets > 0);
  assert.deepEqual(
    sold.map((/** @type {any} */ film) => [film.film, ...figures(film)]),
    [["Winter Train", 3, 28_000]],
  );
  await waitForText(page, "#report .ticket-types tbody tr", /Adult2₩20,000/);
  await waitForText(page, "#report .ticket-types tbody tr", /Youth1₩8,000/);
  await closeContexts(operatorContext, fanContext);
});
