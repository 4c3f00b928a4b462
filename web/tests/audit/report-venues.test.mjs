// Tests the audit report of a sale at 190 venues: its layout, and that an extract keeps the venues that fans stated.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import {
  MERCHANT_KEY,
  PHONE,
  assertAccessible,
  closeContexts,
  enterAndHold,
  joinQueue,
  newContext,
  oneSmallHall,
  openPage,
  runUsher,
  startBrowserAndService,
  tempDir,
  waitForState,
} from "../support/index.mjs";

const A4_CONTENT = { width: 680, height: 994 };
const VENUE_COUNT = 190;
const DRAWN_HALL_COUNT = 12;

const venueName = (nth) => `Lumen Cinema Gwangmyeong Station ${nth}`;

const { service, browser } = await startBrowserAndService();
const workDir = tempDir();

const halls = oneSmallHall();
halls.showings = Array.from({ length: VENUE_COUNT }, (_, nth) => ({
  ...halls.showings[0],
  showing: `s${nth}`,
  title: `Northern Lights: the world tour, live in cinemas (part ${nth % 2})`,
  venue: venueName(nth),
  region: "Gyeonggi",
}));
const policy = { payment: "merchant", only_while_seats_last: true, capacity: 20 };
const opening = await service.schedule({ opensInS: 0, policy, halls });

for (let nth = 0; nth < DRAWN_HALL_COUNT; nth++) {
  const buyer = await joinQueue(service, opening);
  const hold = await enterAndHold(service, opening, buyer, { showing: `s${nth}`, seats: ["A1", "A2"] });
  await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, { hold, payment_reference: hold }, MERCHANT_KEY);
}

const fan = await joinQueue(service, opening);
await waitForState(service, opening, `/tickets/${fan.ticket}`, "admitted");
await fan.send("DELETE", `tickets/${fan.ticket}/admission?away=true&venue=${encodeURIComponent(venueName(150))}`);

async function runAudit(...args) {
  const { code, stderr } = await runUsher(["audit", ...args, "--opening", opening]);
  assert.equal(code, 0, stderr);
}

/** Runs in the page. Counts the rows in which the seat maps stand. */
function countRowsOfMaps() {
  return new Set([...document.querySelectorAll(".halls li")].map((map) => map.getBoundingClientRect().top)).size;
}

test("an extract keeps the venue that a fan waits for", async () => {
  const extract = join(workDir, "extract.usher");
  const json = join(workDir, "report.json");
  await runAudit("extract", "--log", service.dir, "--to", extract, "--include-valid-references");
  await runAudit("report", "--log", extract, "--json", json);

  const first = JSON.parse(readFileSync(json, "utf8")).venues.find(({ venue }) => venue !== null);
  assert.deepEqual([first.venue, first.asked_to_wait], [venueName(150), 1]);
});

for (const language of ["en", "ko"]) {
  test(`the report in "${language}" lists every venue, and prints seat maps with long captions side by side`, async () => {
    const file = join(workDir, `${language}.html`);
    await runAudit("report", "--log", service.dir, "--lang", language, "--html", file);

    const context = await newContext(browser, PHONE);
    const page = await openPage(context, pathToFileURL(file).href);
    assert.equal(await page.locator("#venues tbody th:has(small)").count(), VENUE_COUNT);
    await assertAccessible(page, `audit-report-venues-${language}`);

    await page.emulateMedia({ media: "print" });
    await page.setViewportSize(A4_CONTENT);
    const tableWidth = await page.$eval(".venues", (table) => table.offsetWidth);
    assert.ok(tableWidth <= A4_CONTENT.width, `the table must fit the sheet, but is ${tableWidth} px wide`);
    assert.equal(await page.locator(".halls li").count(), DRAWN_HALL_COUNT);
    assert.equal(await page.evaluate(countRowsOfMaps), 3);

    await closeContexts(context);
  });
}
