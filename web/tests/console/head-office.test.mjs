// Tests head office's view of a national onsale, in a chain with more openings than the console lists at first.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  createApiKey,
  inHours,
  krw,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import {
  CONCERT_PRICE,
  SEATS,
  addedShowing,
  dayInSeoul,
  inSeoul,
  publishOpening,
  sellSeats,
  showingOf,
  takeOutOfService,
} from "./venue-fixtures.mjs";

const VIEW_FILLING = { status: 503, json: { type: "urn:usher:problem:view-filling", status: 503 } };
const VENUE_COUNT = 22;
const DAY = dayInSeoul(3);
const CONCERT = { titles: { ko: "북극광" } };

const { service, browser } = await startBrowserAndService();

const numbers = Array.from({ length: VENUE_COUNT }, (_, index) => index + 1);
const place = (number) => ({ venue: `Cinema ${number}`, region: number > 18 ? "Seoul" : "Busan" });

await publishOpening(
  service,
  "national-lights",
  numbers.map((it) =>
    showingOf(`c${it}`, "Northern Lights", "h1", inSeoul(DAY, "19:00"), { ...place(it), ...CONCERT }),
  ),
  { price: CONCERT_PRICE, category: "Concert" },
);
for (const number of numbers) {
  const films = [DAY, dayInSeoul(4)].map((day, index) =>
    showingOf(`film-${index}`, "Paper Moons", "h2", inSeoul(day, "12:00"), place(number)),
  );
  await publishOpening(service, `c${number}-w1`, films);
}
await takeOutOfService(service, "c21-w1", "h2", "A3");
await sellSeats(service, "national-lights", "c21", SEATS);
await sellSeats(service, "national-lights", "c20", ["A1", "A2"]);
await sellSeats(service, "national-lights", "c5", ["A1"]);

const rowsOf = (page, area) =>
  page.locator(`${area} tbody tr`).evaluateAll((rows) => rows.map((row) => [...row.cells].map((it) => it.textContent)));

test("head office sees the regions and their venues by share sold, and loads no seat map", async () => {
  const context = await newContext(browser, DESKTOP);
  const urls = [];
  context.on("request", (request) => urls.push(request.url()));
  const page = await openConsole(context, service);
  await waitForText(page, ".venue-summary", "Sold out: 1 of 22 venues");

  assert.deepEqual(await rowsOf(page, "#regions"), [
    ["Seoul", "37%", "1 of 4", "10"],
    ["Busan", "1%", "0 of 18", "71"],
  ]);
  assert.deepEqual((await rowsOf(page, "#region-venues")).slice(0, 3), [
    ["Cinema 21", "Sold out", "0"],
    ["Cinema 20", "50%", "2"],
    ["Cinema 19", "0%", "4"],
  ]);
  await assertAccessibleFullPage(page, "head-office");
  await assertAccessibleFullPage(page, "head-office-phone", PHONE.viewport);

  await page.click("#regions button:has-text('Busan')");
  await sellSeats(service, "national-lights", "c7", ["A1", "A2", "A3"]);
  await waitForText(page, "#region-venues tbody tr:first-child", "Cinema 775%");
  assert.deepEqual(
    urls.filter((url) => /\/v1\/.*\/(seats|plans)\b/.test(url)),
    [],
  );
  await closeContexts(context);
});

test("head office adds the concert in another hall of a sold-out cinema, and that hall's broken seat stays off sale", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service);
  await page.click("#region-venues tr:has-text('Sold out') a");
  await waitForText(page, "[data-hall='Hall 1']", "Sold out");

  await page.click("[name=add-showing]");
  await page.selectOption("#add-showing [name=hall]", "Hall 2");
  await page.fill("#add-showing [name=start]", "19:30");
  await waitForText(page, ".kept-blocks", "A3 (broken)");
  await waitForText(page, ".price-text", "Standard ₩30,000");
  await page.fill("[name=amount-Standard]", "28,000");
  await assertAccessibleFullPage(page, "add-showing");
  await page.click("[data-language=ko]");
  await waitForText(page, ".price-text", "28,000");
  await assertAccessibleFullPage(page, "add-showing-phone", PHONE.viewport);
  await page.click("#add-showing [name=add]");
  await waitForText(page, "[data-hall='Hall 2'] button", /북극광.*19:30.*0%/);

  const { blocked, categoryPrices, hall, venue, region, titles } = await addedShowing(
    service,
    "national-lights",
    inSeoul(DAY, "19:30"),
  );
  assert.deepEqual(
    { blocked, categoryPrices, hall, venue, region, titles },
    { blocked: ["A3"], categoryPrices: { Standard: krw(28_000) }, hall: "Hall 2", ...place(21), ...CONCERT },
  );
  assert.equal(await page.evaluate(() => localStorage.getItem("usher:console-venue")), null, "the device has no venue");
  await closeContexts(context);
});

test("a venue's device keeps its own seat maps, and a key that may not change the programme is led to the seats", async () => {
  const context = await newContext(browser, DESKTOP);
  const reader = await createApiKey(service, "analyst", "reader");
  const page = await openConsole(context, service, { opening: "national-lights" }, reader);
  await page.click("#region-venues a:text-is('Cinema 20')");
  await waitForText(page, ".open-showing", "Cinema 20");

  const atVenue = await openConsole(context, service, { opening: "national-lights", venue: "Cinema 20" }, reader);
  await atVenue.waitForSelector("[data-showing=c20] svg");
  assert.equal(await atVenue.locator("[data-showing]").count(), 1);
  await closeContexts(context);
});

test("while the venues' sales are unavailable, the Dashboard does not say that none is sold out", async () => {
  const context = await newContext(browser, DESKTOP);
  await context.route("**/sales/venues*", (route) => route.fulfill(VIEW_FILLING));
  const page = await openConsole(context, service);
  await waitForText(page, ".venue-summary", /^\s*The venues’ sales can't be read right now\.$/);

  await context.unroute("**/sales/venues*");
  await waitForText(page, ".venue-summary", "of 22 venues");
  await closeContexts(context);
});

test("a venue's sales omit its cancelled showings, and its seats left omit those that have ended", async () => {
  await publishOpening(service, "tour", [
    showingOf("past", "Tour", "h3", inHours(-5), place(1)),
    showingOf("next", "Tour", "h3", inHours(5), { venue: "cinema  1" }),
    showingOf("cancelled", "Tour", "h3", inHours(5), place(2)),
    showingOf("only-past", "Tour", "h3", inHours(-5), place(3)),
  ]);
  await sellSeats(service, "tour", "next", ["A1"]);
  const { as_of: asOf } = await service.operate("PATCH", "tour/showings/cancelled", { cancelled: true });

  const nobodyWaits = { asked_to_wait: 0, seats_wanted: 0 };
  assert.deepEqual((await pollOpening(service, "tour", `/sales/venues?after=${asOf}`)).venues, [
    { ...place(1), free: 7, held: 0, booked: 1, seats_left: 3, ended: false, sold_out: false, ...nobodyWaits },
    { ...place(3), free: 4, held: 0, booked: 0, seats_left: 0, ended: true, sold_out: false, ...nobodyWaits },
  ]);
});
