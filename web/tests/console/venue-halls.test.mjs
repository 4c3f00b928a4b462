// @ts-check
// Tests a national onsale that takes its halls and broken seats from the venues' own openings.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  SLOW_TRIAL,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  csvFile,
  goToStep,
  krw,
  newContext,
  openConsole,
  pollOpening,
  publishDraft,
  startBrowserAndService,
  startDraft,
  submitField,
  waitForText,
} from "../support/index.mjs";
import { blockSeat, hallBlocks, stateFacts, takeOutOfService } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const CHAIN_SIZE = 190;

/** A plan with rows of 20 seats. @param {number} rowCount */
const seating = (rowCount) => ({
  name: "Hall 1",
  categories: [{ name: "Standard", color: "" }],
  size: { width: 600, height: 500 },
  zones: [
    {
      name: "Floor",
      position: { x: 0, y: 0 },
      rows: "ABCDEFGHIJKLMNOP"
        .slice(0, rowCount)
        .split("")
        .map((row, y) => ({
          row_number: row,
          position: { x: 0, y: y * 25 },
          seats: Array.from({ length: 20 }, (_, x) => ({
            seat_guid: `${row}${x + 1}`,
            seat_number: `${x + 1}`,
            position: { x: x * 25, y: 0 },
            category: "Standard",
          })),
        })),
    },
  ],
});

/** Publishes three evenings at 14,000 won, and 11,000 for youths.
 * @param {string} opening @param {string} venue */
const publishWeek = (opening, venue, { rowCount = 2, zone = "Asia/Seoul", blocked = {}, hour = 10 } = {}) =>
  service.operate("PUT", opening, {
    title: venue,
    opens_at: `${NEXT_YEAR}-06-01T00:00:00Z`,
    closes_at: `${NEXT_YEAR}-07-01T00:00:00Z`,
    plans: { hall: seating(rowCount) },
    details: {
      hall: {
        blocked,
        category_prices: { Standard: krw(14_000) },
        ticket_types: [{ name: "Adult" }, { name: "Youth", category_prices: { Standard: krw(11_000) } }],
      },
    },
    showings: [10, 11, 12].map((day) => ({
      showing: `day-${day}`,
      title: "Paper Moons",
      starts_at: `${NEXT_YEAR}-06-${day}T${hour}:00:00Z`,
      time_zone: zone,
      plan: "hall",
      venue,
      region: "South",
    })),
  });

/** Starts a draft with a concert in hall 1 of each venue. @param {string} id @param {string[]} venues */
async function startConcert(id, venues) {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await startDraft(page, id);

  const rows = venues.map((venue) => ["Northern Lights", venue, "Screen 1", `${NEXT_YEAR}-06-20`, "19:00"]);
  const header = ["Film", "Venue", "Hall", "Date", "Start"];
  await page.setInputFiles("[name=schedule]", csvFile("concert.csv", [header, ...rows]));
  await applySchedule(page);
  return { context, page };
}

/** @param {Page} page */
async function setConcertPrice(page) {
  await goToStep(page, "prices");
  const table = [
    ["Category", "Price", "Currency"],
    ["Standard", 40_000, "KRW"],
  ];
  await page.setInputFiles("[name=prices]", csvFile("prices.csv", table));
  await waitForText(page, ".steps", "if all are sold");
}

/** @param {string} opening @param {string} venue */
async function concertAt(opening, venue) {
  const { showings } = await pollOpening(service, opening, "/showings");
  const showing = showings.find((/** @type {any} */ it) => it.venue === venue);
  return { ...showing, ...(await pollOpening(service, opening, `/plans/${showing.plan}`)) };
}

test("a national opening gets the venues' halls and broken seats, but not their prices or group blocks", async () => {
  await publishWeek("jeju-w11", "Jeju");
  await publishWeek("perth-w11", "Perth", { rowCount: 3, zone: "Australia/Perth" });
  await takeOutOfService(service, "jeju-w11", "hall", "A1");
  await blockSeat(service, "jeju-w11", ["day-11", "day-12"], "B1", "school");
  const { context, page } = await startConcert("national-lights", ["JEJU", "Perth"]);

  await assertAccessibleFullPage(page, "venue-halls");
  await assertAccessibleFullPage(page, "venue-halls-phone", { width: 390 });
  await submitField(page, "[name=halls-from]", "*-w11");
  await waitForText(page, "#answer", "Took 2 halls");
  await setConcertPrice(page);

  // Only the seats that break meanwhile concern the draft, and not a venue's new prices.
  await takeOutOfService(service, "jeju-w11", "hall", "A2", "torn");
  await takeOutOfService(service, "perth-w11", "hall", "C5", "wet");
  const prices = { category_prices: { Standard: krw(15_000) } };
  await stateFacts(service, "perth-w11", { standard_prices: [{ plan: "hall", prices }] });
  await goToStep(page, "publish");
  assert.equal(await page.locator("[data-warning=origin]").count(), 2);
  await assertAccessibleFullPage(page, "venue-halls-publish");
  await page.click("[name=adopt-all]");
  await publishDraft(page);

  const jeju = await concertAt("national-lights", "Jeju");
  assert.deepEqual([jeju.hall, jeju.region], ["Hall 1", "South"]);
  assert.deepEqual(await hallBlocks(service, "national-lights", "Jeju"), ["lasting A1 broken", "lasting A2 torn"]);
  assert.deepEqual(jeju.details.category_prices, { Standard: krw(40_000) });
  assert.deepEqual(jeju.details.ticket_types ?? [], []);

  const perth = await concertAt("national-lights", "Perth");
  assert.deepEqual(await hallBlocks(service, "national-lights", "Perth"), ["lasting C5 wet"]);
  assert.equal(Date.parse(perth.starts_at), Date.parse(`${NEXT_YEAR}-06-20T19:00:00+08:00`));
  await closeContexts(context);
});

test("a hall that no matching opening has, or that two have, is named and stays without a layout", async () => {
  await publishWeek("busan-m1", "Busan");
  await publishWeek("busan-m2", "Busan", { hour: 13 });
  await publishWeek("daegu-m1", "Daegu");
  const { context, page } = await startConcert("national-opera", ["Busan", "Daegu", "Ulsan"]);

  await submitField(page, "[name=halls-from]", "(m1");
  await waitForText(page, "#answer", "No current opening");

  await submitField(page, "[name=halls-from]", "*-m1, *-m2");
  await waitForText(page, "#answer", /Took 1 hall.*No matching opening has Ulsan.*Busan.*\(busan-m1, busan-m2\)/);
  await waitForText(page, ".missing-layouts legend", "2 halls");

  await context.route("**/busan-m2/halls*", (/** @type {import("playwright-core").Route} */ route) =>
    route.fulfill({ status: 503, json: {} }),
  );
  await submitField(page, "[name=halls-from]", "busan-*");
  await page.waitForSelector("#answer:not(:has-text('Reading')):not(:has-text('Took'))");
  await waitForText(page, ".missing-layouts legend", "2 halls");

  await submitField(page, "[name=halls-from]", "busan-m1");
  await waitForText(page, ".missing-layouts legend", "1 hall ");
  await closeContexts(context);
});

test(`a draft with the halls of ${CHAIN_SIZE} venues is published`, SLOW_TRIAL, async () => {
  const venues = Array.from({ length: CHAIN_SIZE }, (_, at) => `Cinema ${at + 1}`);
  for (const [at, venue] of venues.entries())
    await publishWeek(`c${at + 1}-w12`, venue, { rowCount: 16, blocked: { [`A${(at % 20) + 1}`]: "pillar" } });
  await pollOpening(service, `c${CHAIN_SIZE}-w12`, "/halls");
  const { context, page } = await startConcert("national-live", venues);

  await submitField(page, "[name=halls-from]", "*-w12");
  await waitForText(page, "#answer", `Took ${CHAIN_SIZE} halls`);
  await setConcertPrice(page);
  await publishDraft(page);

  await pollOpening(service, "national-live", "/showings", ({ showings }) => showings.length === CHAIN_SIZE);
  assert.deepEqual((await concertAt("national-live", "Cinema 190")).details.blocked, { A10: "pillar" });
  await closeContexts(context);
});
