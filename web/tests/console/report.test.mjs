// @ts-check
// Browser tests of the report from which a cinema settles with distributors.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  downloadList,
  joinAndBook,
  krw,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";

/** @import { Page, Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService();

const FILMS = [
  { title: "Northern Lights", titles: { ko: "노던 라이츠" } },
  { title: "=Winter <b>Train</b>", titles: { ko: "겨울 기차" } },
];
const START_HOURS = [10, 13, 16, 19, 25];
const numbersUpTo = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index + 1);

/** Eight halls with five showings a day, from 1 to 7 March 2036. Halls 7 and 8 show the second film. */
function programme() {
  const { small } = oneSmallHall().plans;
  const categories = small.categories.map(({ name }) => name);
  const priced = (/** @type {number} */ won) => Object.fromEntries(categories.map((name) => [name, krw(won)]));
  const details = {
    category_prices: priced(14_000),
    ticket_types: [
      { name: "Adult", titles: { ko: "성인" } },
      { name: "Youth", titles: { ko: "청소년" }, category_prices: priced(11_000) },
    ],
  };
  const halls = numbersUpTo(8);
  return {
    plans: Object.fromEntries(halls.map((hall) => [`h${hall}`, { ...small, name: `Hall ${hall}` }])),
    details: Object.fromEntries(halls.map((hall) => [`h${hall}`, details])),
    showings: numbersUpTo(7).flatMap((day) =>
      START_HOURS.flatMap((hour) =>
        halls.map((hall) => ({
          showing: `h${hall}-d${day}-t${hour}`,
          ...FILMS[hall > 6 ? 1 : 0],
          venue: "Lumen",
          plan: `h${hall}`,
          starts_at: new Date(Date.UTC(2036, 2, day, hour - 9)).toISOString(),
          time_zone: "Asia/Seoul",
        })),
      ),
    ),
  };
}

/** Publishes the programme, and sells two tickets at the box office and three to visitors, of whom one has paid. */
async function cinemaWithSales() {
  const opening = await service.schedule({ opensInS: 0, halls: programme() });
  const hold = randomUUID();
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "h2-d1-t25", seats: ["A1", "A2"] });
  await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, { hold, payment_reference: "cash" });
  await joinAndBook(service, opening, ["A1", "D1"], { showing: "h1-d2-t19", types: { D1: "Youth" } });
  const { booking } = await joinAndBook(service, opening, ["A1"], { showing: "h8-d7-t10" });
  const paid = await service.operate("PUT", `${opening}/bookings/${booking}/payment`, { amount: krw(14_000) });
  await pollOpening(service, opening, `/report?after=${paid.as_of}`);
  return opening;
}

const opening = await cinemaWithSales();

/** The text of each cell in a table's body. @param {Page} page @param {string} selector */
const tableText = (page, selector) =>
  page.$$eval(`#report ${selector} tbody tr`, (rows) =>
    rows.map((row) => [...row.children].map((cell) => cell.textContent?.trim())),
  );

/** The names of the tables that are wider than the screen. @param {Page} page */
const scrollingTables = (page) =>
  page.$$eval("#report .scroll", (all) =>
    all.filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.ariaLabel),
  );

test("the report totals a week by film, day and ticket type, with box office and unpaid tickets", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening, screen: "report" });
  assert.deepEqual(await tableText(page, ".films"), [
    ["Northern Lights", "4", "₩53,000", "–", "₩28,000 2 tickets", "₩25,000 2 tickets", "–", "₩28,000 2 tickets"],
    [FILMS[1].title, "1", "₩14,000", "–", "₩14,000 1 ticket", "–", "–", "–"],
    ["Total", "5", "₩67,000", "–", "₩42,000 3 tickets", "₩25,000 2 tickets", "–", "₩28,000 2 tickets"],
  ]);
  await page.selectOption("#report [name=film]", "Northern Lights");
  const amounts = async (/** @type {string} */ selector) =>
    (await tableText(page, selector)).map(([name, tickets, amount]) => [name?.replace(",", ""), tickets, amount]);
  assert.deepEqual(await amounts(".days"), [
    ["Sat 1 Mar 2036", "2", "₩28,000"],
    ["Sun 2 Mar 2036", "2", "₩25,000"],
    ["Total", "4", "₩53,000"],
  ]);
  assert.deepEqual(await amounts(".ticket-types"), [
    ["Adult", "3", "₩42,000"],
    ["Youth", "1", "₩11,000"],
    ["Total", "4", "₩53,000"],
  ]);
  await assertAccessibleFullPage(page, "report-desktop");

  await page.fill("[name=showing-search]", "h2-d1-t25");
  const [[name, ...figures]] = await tableText(page, ".money");
  assert.match(name ?? "", /^Northern Lights · Lumen · Hall 2, .*01:00$/);
  assert.deepEqual(figures, ["2", "₩28,000", "–", "₩28,000 2 tickets", "–", "–", "₩28,000 2 tickets"]);
  await page.setViewportSize(PHONE.viewport);
  assert.deepEqual(await scrollingTables(page), []);
  await closeContexts(context);
});

test("the downloads have the screen's figures as numbers, and no formulas", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening, screen: "report" });
  const columns = ["film", "day", "ticket_type", "revenue_tickets", "revenue", "house_amount", "due"];
  /** @param {any} row */
  const figures = (row) => columns.map((column) => row[column]);
  assert.deepEqual((await downloadList(page, "xlsx", ".film-sales")).map(figures), [
    [FILMS[1].title, "2036-03-07", "Adult", 1, 14_000, 0, 0],
    ["Northern Lights", "2036-03-01", "Adult", 2, 28_000, 28_000, 0],
    ["Northern Lights", "2036-03-02", "Adult", 1, 14_000, 0, 14_000],
    ["Northern Lights", "2036-03-02", "Youth", 1, 11_000, 0, 11_000],
  ]);
  assert.deepEqual(
    (await downloadList(page, "csv", ".money")).map((/** @type {any} */ { hall, revenue }) => [hall, revenue]),
    [
      ["Hall 8", 14_000],
      ["Hall 2", 28_000],
      ["Hall 1", 14_000],
      ["Hall 1", 11_000],
    ],
  );
  await closeContexts(context);
});

test("on a phone in Korean, films and ticket types are translated and no table scrolls sideways", async () => {
  const context = await newContext(browser, PHONE);
  const page = await openConsole(context, service, { opening, screen: "report" });
  await waitForText(page, ".films", "노던 라이츠");
  await waitForText(page, ".ticket-types", "청소년");
  assert.deepEqual(await scrollingTables(page), []);
  await assertAccessibleFullPage(page, "report-phone");
  await closeContexts(context);
});

test("scans of unpaid tickets are listed as requests to pay, and not as changed amounts", async () => {
  const context = await newContext(browser, DESKTOP);
  // usher counts refusals only once a minute, so add them to the response.
  await context.route(/\/v1\/openings\/.*\/report/, async (/** @type {Route} */ route) => {
    const response = await route.fetch();
    const refusals = [{ reason: "payment-due", count: 3 }];
    await route.fulfill({ response, json: { ...(await response.json()), refusals } });
  });
  const page = await openConsole(context, service, { opening, screen: "report" });
  await waitForText(page, "#report .refusals tr", "Asked to pay before check-in3");
  await closeContexts(context);
});
