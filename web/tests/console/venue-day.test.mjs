// Tests that Programme, Hall and Door show a venue's day, whichever openings sell it.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  goToScreen,
  inHours,
  krw,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import {
  CONCERT_PRICE,
  FILM_PRICE,
  SEATS,
  addedShowing,
  blockSeat,
  dayInSeoul,
  inSeoul,
  publishOpening,
  sellSeats,
  showingOf,
  takeOutOfService,
} from "./venue-fixtures.mjs";

const VIEW_FILLING = { status: 503, json: { type: "urn:usher:problem:view-filling", status: 503 } };
const DAY = dayInSeoul(3);
const JEJU = { venue: "Jeju", region: "South" };
const BUSAN = { venue: "Busan", region: "South" };

const { service, browser } = await startBrowserAndService();

await publishOpening(service, "jeju-w1", [
  showingOf("noon", "Paper Moons", "h1", inSeoul(DAY, "12:00"), JEJU),
  showingOf("clash", "Winter Train", "h1", inSeoul(DAY, "20:00"), JEJU),
  showingOf("night", "Night <b>Ferry</b>", "h2", inSeoul(DAY, "25:10"), JEJU),
  showingOf("next-day", "Paper Moons", "h2", inSeoul(dayInSeoul(4), "12:00"), JEJU),
]);
// Only a showing whose sale has ended leaves its hall to another.
await service.operate("PATCH", "jeju-w1/showings/clash", { sale_ended: true });
await publishOpening(service, "busan-w1", [
  showingOf("yesterday", "Old Film", "h1", inHours(-26), BUSAN),
  showingOf("soon", "Paper Moons", "h1", inHours(0.5), BUSAN),
]);
await publishOpening(
  service,
  "national-lights",
  [
    showingOf("jeju", "Northern Lights", "h1", inSeoul(DAY, "19:00"), JEJU),
    showingOf("busan", "Northern Lights", "h1", inHours(3), BUSAN),
  ],
  { price: CONCERT_PRICE },
);
// Next week went on sale last, so the console selects it at first.
await publishOpening(service, "busan-w2", [showingOf("soon", "Next Week", "h1", inHours(170), BUSAN)]);
await sellSeats(service, "jeju-w1", "noon", ["A1"]);
await sellSeats(service, "national-lights", "jeju", SEATS);

/** Reports the concert and the film at 20:00 as overlapping, as the log of an earlier release can have them. */
async function reportOverlap(context) {
  const earlier = {
    ...showingOf("jeju", "Northern Lights", "h1", inSeoul(DAY, "19:00"), JEJU),
    opening: "national-lights",
  };
  const later = { ...showingOf("clash", "Winter Train", "h1", inSeoul(DAY, "20:00"), JEJU), opening: "jeju-w1" };
  await context.route("**/v1/overlaps*", (route) =>
    route.fulfill({ json: { overlaps: [{ earlier, later }], total: 1 } }),
  );
}

const card = (key) => `.day-chart [name="${key}"]`;
const cardsIn = (page, hall) => page.locator(`[data-hall="${hall}"] button b`).allTextContents();
const openJejusDay = (context, key, opening = "jeju-w1") =>
  openConsole(context, service, { screen: "programme", opening, at: "Jeju", day: DAY }, key);

test("Programme draws a venue's day across openings, with the shares sold and the overlaps", async () => {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "America/Los_Angeles" });
  await reportOverlap(context);
  const page = await openJejusDay(context);
  await waitForText(page, ".day-summary", "4 showings · 5 of 16 seats sold");
  assert.deepEqual(await cardsIn(page, "Hall 1"), ["Paper Moons", "Northern Lights", "Winter Train"]);
  assert.deepEqual(await cardsIn(page, "Hall 2"), ["Night <b>Ferry</b>"], "01:10 belongs to the evening before");
  await waitForText(page, card("jeju-w1/noon"), /12:00.*25%/);
  await waitForText(page, card("national-lights/jeju"), /19:00.*Sold out.*Overlap/);
  assert.equal(await page.locator("[data-overlap]").count(), 2);
  await waitForText(page, ".overlaps", /Northern Lights.*national-lights.*Winter Train.*jeju-w1/);

  const [noon, concert, clash] = await Promise.all(
    ["jeju-w1/noon", "national-lights/jeju", "jeju-w1/clash"].map((key) => page.locator(card(key)).boundingBox()),
  );
  const hoursAfterNoon = ({ x }) => Math.round((2 * (x - noon.x)) / noon.width);
  assert.deepEqual([concert, clash].map(hoursAfterNoon), [7, 8]);
  assert.ok(clash.y >= concert.y + concert.height, "an overlapping showing must not hide the other");
  await assertAccessibleFullPage(page, "programme-day");

  await page.click("[name=next-day]");
  await waitForText(page, "[data-hall='Hall 1']", "No showings");
  assert.deepEqual(await cardsIn(page, "Hall 2"), ["Paper Moons"]);
  await closeContexts(context);
});

test("on a phone the day is a list, and a showing leads to its seats and its changes in its own opening", async () => {
  const context = await newContext(browser, PHONE);
  const page = await openJejusDay(context);
  await waitForText(page, card("national-lights/jeju"), "매진");
  const lefts = await page.locator(".day-chart li").evaluateAll((all) => all.map((it) => it.offsetLeft));
  assert.equal(new Set(lefts).size, 1);
  await assertAccessibleFullPage(page, "programme-day-phone");

  await page.click(card("national-lights/jeju"));
  await assertAccessible(page, "programme-showing-phone");
  await page.click("dialog [href*='screen=hall']");
  await waitForText(page, ".open-showing", "Northern Lights · Jeju");

  await page.goBack();
  await page.click(card("jeju-w1/clash"));
  await page.click("dialog [href$='kind=postpone']");
  await waitForText(page, "#changed h2", "Winter Train");
  assert.equal(await page.inputValue("[name=starts_at]"), `${DAY}T20:00`);
  await closeContexts(context);
});

test("a manager sees the concert that her key does not cover, without figures or actions", async () => {
  const context = await newContext(browser, DESKTOP);
  await reportOverlap(context);
  const page = await openJejusDay(context, await createApiKey(service, "jeju-manager", "operator", ["jeju-"]));
  await waitForText(page, ".day-summary", "4 showings · 1 of 12 seats sold");
  await waitForText(page, card("national-lights/jeju"), /needs another key.*Overlap/);

  await page.click(card("national-lights/jeju"));
  await waitForText(page, "dialog", "Your key does not cover this opening");
  assert.equal(await page.locator("dialog a").count(), 0);
  await closeContexts(context);
});

test("Hall opens at today's showing instead of next week's, and lists the concert", async () => {
  const context = await newContext(browser, DESKTOP);
  const key = await createApiKey(service, "busan-manager", "operator", ["busan-"]);
  const page = await openConsole(context, service, {}, key);
  await page.waitForURL(/opening=busan-w2/);
  await goToScreen(page, "hall");
  await waitForText(page, ".open-showing", "Paper Moons");
  await waitForText(page, "[data-showings] a:not([href])", /Northern Lights.*needs another key/);
  await waitForText(page, "[data-showings] [href*=busan-w2]", "4 left");
  assert.deepEqual(
    await page.locator("[data-showings] b").allTextContents(),
    ["Paper Moons", "Northern Lights", "Next Week", "Old Film"].map((film) => `${film} · Busan · Hall 1`),
  );
  await assertAccessibleFullPage(page, "hall-venue");

  await page.click("#opening-menu summary");
  await page.click("[data-opening=busan-w2]");
  await waitForText(page, ".open-showing", "Next Week");

  await goToScreen(page, "door");
  await waitForText(page, "#door option[disabled]", /Northern Lights.*needs another key/);
  await closeContexts(context);
});

test("a door offers the venue's showings of all openings, and admits the guests of the chosen one", async () => {
  const { reference } = await sellSeats(service, "national-lights", "busan", ["A1"]);
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  const key = await createApiKey(service, "busan-door", "door", ["busan-", "national-"]);
  const door = await openConsole(context, service, { venue: "Busan" }, key);
  await waitForText(door, "#door option", "Northern Lights");
  const films = (await door.locator("#door option").allTextContents()).map((label) => label.split(" · ")[1]);
  assert.deepEqual(films, ["Paper Moons", "Northern Lights", "Next Week", "Old Film"]);

  await door.selectOption("#door select", "national-lights/busan");
  await waitForText(door, ".in", "0 of 1");
  assert.equal(await scanAtDoor(door, reference), "admitted");
  await closeContexts(context);
});

test("without the directory or the sales, no screen presents a part of the day as all of it", async () => {
  const context = await newContext(browser, DESKTOP);
  await context.route(/\/v1\/openings\?.*current=/, (route) => route.fulfill(VIEW_FILLING));
  const page = await openConsole(context, service, { screen: "programme", opening: "busan-w2", day: DAY });
  await waitForText(page, ".day-summary", /^The showings of other openings can't be read/);
  await page.click("[name=add-showing]");
  await waitForText(page, ".new-showing", "can't be read right now");

  for (const screen of ["hall", "door"]) {
    await goToScreen(page, screen);
    await waitForText(page, `#${screen}`, "other openings can't be read");
  }
  await closeContexts(context);

  const second = await newContext(browser, DESKTOP);
  await second.route(/national-lights\/(sales|halls)/, (route) => route.fulfill(VIEW_FILLING));
  const programme = await openJejusDay(second);
  await waitForText(programme, ".day-summary", "4 showings · The seats sold can't be read");
  await programme.click("[name=add-showing]");
  await waitForText(programme, ".new-showing", "blocked seats can't be read");
  await closeContexts(second);
});

test("the keyboard reaches the form that adds a showing", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openJejusDay(context);
  await page.waitForSelector("[name=add-showing]");

  const isOnButton = () => page.evaluate(() => document.activeElement?.matches("[name=add-showing]"));
  for (let presses = 0; presses < 100 && !(await isOnButton()); presses += 1) await page.keyboard.press("Tab");
  assert.ok(await isOnButton(), "Tab must reach the button");

  await page.keyboard.press("Enter");
  await page.waitForSelector("#add-showing");
  await closeContexts(context);
});

/** Fills in the form that adds a showing, and leaves it open. */
async function describeShowing(page, { film, hall, start }) {
  await page.click("[name=add-showing]");
  await page.selectOption("#add-showing [name=film]", film);
  await page.selectOption("#add-showing [name=hall]", hall);
  await page.fill("#add-showing [name=start]", start);
  await page.waitForSelector(".price-text:not(:empty)");
}

test("a film that is added after midnight gets its hall's prices, its length and the next calendar day", async () => {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "Europe/Berlin" });
  const page = await openJejusDay(context, undefined, "national-lights");
  await describeShowing(page, { film: "Paper Moons", hall: "Hall 1", start: "00:30" });
  assert.equal(await page.inputValue("#add-showing [name=opening]"), "jeju-w1", "the opening that sells the film");
  await page.click("#add-showing [name=add]");

  await waitForText(page, "[data-hall='Hall 1'] button", /Paper Moons.*00:30/);
  const added = await addedShowing(service, "jeju-w1", inSeoul(DAY, "24:30"));
  assert.deepEqual(
    [added.plan, added.venue, Date.parse(added.ends_at), added.categoryPrices],
    ["h1", "Jeju", Date.parse(inSeoul(DAY, "26:30")), { Standard: FILM_PRICE }],
  );
  await closeContexts(context);
});

test("a seat that broke after the concert was published is off sale in an added showing, but a group's seat is not", async () => {
  const later = [5, 6, 7].map((days) => showingOf(`d${days}`, "Dune", "h1", inSeoul(dayInSeoul(days), "12:00"), JEJU));
  await publishOpening(service, "jeju-w2", later);
  await takeOutOfService(service, "jeju-w2", "h1", "A2");
  await blockSeat(service, "jeju-w2", ["d6", "d7"], "A3", "a school class");

  const context = await newContext(browser, DESKTOP);
  const page = await openJejusDay(context, undefined, "national-lights");
  await describeShowing(page, { film: "Northern Lights", hall: "Hall 1", start: "13:00" });
  await page.click("#add-showing [name=add]");
  await waitForText(page, "#answer.refused", /in use: Jeju · Hall 1, .*12:00–14:00: Paper Moons \(jeju-w1\)/);
  await page.fill("#add-showing [name=start]", "15:00");
  await page.click("#add-showing [name=add]");
  await page.waitForSelector("#add-showing", { state: "detached" });
  const added = await addedShowing(service, "national-lights", inSeoul(DAY, "15:00"));
  assert.deepEqual([added.blocked, added.categoryPrices], [["A2"], { Standard: CONCERT_PRICE }]);
  await closeContexts(context);
});

test("staff choose the prices of a film that has special ones, keep them on another day, and confirm a start in the past", async () => {
  const prices = { category_prices: { Standard: CONCERT_PRICE } };
  const seogwipo = { venue: "Seogwipo" };
  await publishOpening(service, "seogwipo-w1", [
    showingOf("film", "Paper Moons", "h1", inSeoul(DAY, "12:00"), seogwipo),
    showingOf("opera", "Tosca", "h1", inSeoul(DAY, "19:00"), { ...seogwipo, prices }),
  ]);

  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening: "seogwipo-w1", day: DAY });
  await describeShowing(page, { film: "Paper Moons", hall: "Hall 1", start: "15:00" });
  await page.selectOption("#add-showing [name=film]", "Tosca");
  await page.waitForSelector("#add-showing [name=prices]:invalid");
  await page.selectOption("#add-showing [name=prices]", "model");
  await page.fill("#add-showing [name=amount-Standard]", "27000");
  await page.fill("#add-showing [name=date]", dayInSeoul(-2));
  await page.dispatchEvent("#add-showing [name=date]", "change");
  await page.click("#add-showing [name=add]");
  await waitForText(page, "dialog", "has already passed");
  await confirmDialog(page);

  const added = await addedShowing(service, "seogwipo-w1", inSeoul(dayInSeoul(-2), "15:00"));
  assert.deepEqual([added.categoryPrices, added.price_basis], [{ Standard: krw(27_000) }, "own"]);
  await closeContexts(context);
});

test("a manager who adds the national concert is asked about its price, and told which opening sells it", async () => {
  const details = { film_code: "20370001", age_rating: "12", distributor: "Aurora" };
  const concert = showingOf("seoul", "Encore", "h1", inSeoul(DAY, "19:00"), { venue: "Seoul", ...details });
  await publishOpening(service, "national-encore", [{ ...concert, titles: { ko: "앙코르" } }], {
    price: CONCERT_PRICE,
  });

  const context = await newContext(browser, PHONE);
  const page = await openJejusDay(context, await createApiKey(service, "jeju-programmer", "operator", ["jeju-"]));
  await page.click("[name=add-showing]");
  await page.selectOption("#add-showing [name=film]", "");
  await page.fill("#add-showing [name=title]", "앙코르");
  await page.fill("#add-showing [name=start]", "16:00");
  await page.selectOption("#add-showing [name=hall]", "Hall 2");
  await waitForText(page, ".other-sale", /national-encore.*30,000원.*14,000원.*jeju-w1/);
  await page.waitForSelector("#add-showing [name=prices]:invalid");
  await assertAccessibleFullPage(page, "add-concert-phone");

  await page.selectOption("#add-showing [name=prices]", "model");
  await page.click("#add-showing [name=add]");
  await waitForText(page, "#answer", "jeju-w1");
  const added = await addedShowing(service, "jeju-w1", inSeoul(DAY, "16:00"));
  assert.partialDeepStrictEqual(added, {
    ...details,
    title: "Encore",
    ends_at: inSeoul(DAY, "18:00").replace(".000", ""),
    categoryPrices: { Standard: CONCERT_PRICE },
    price_basis: "own",
  });
  await closeContexts(context);
});

test("an added showing does not give a plan's exact label as its reason, which would hide the label from fans", async () => {
  const venue = { venue: "Ulsan", region: "South" };
  const at = (/** @type {string} */ time) => [showingOf("only", "Dune", "h1", inSeoul(DAY, time), venue)];
  await publishOpening(service, "ulsan-w1", at("10:00"), { blocked: { A4: "pillar" } });
  await publishOpening(service, "ulsan-gala", at("20:00"));

  const context = await newContext(browser, DESKTOP);
  const place = { screen: "programme", opening: "ulsan-gala", at: "Ulsan", day: DAY };
  const page = await openConsole(context, service, place);
  await describeShowing(page, { film: "Dune", hall: "Hall 1", start: "15:00" });
  await page.selectOption("#add-showing [name=opening]", "ulsan-gala");
  await waitForText(page, ".kept-blocks", "A4 (pillar)");
  await page.click("#add-showing [name=add]");
  await page.waitForSelector("#add-showing", { state: "detached" });

  const { showing } = await addedShowing(service, "ulsan-gala", inSeoul(DAY, "15:00"));
  const seat = await pollOpening(service, "ulsan-gala", `/showings/${showing}/seats/A4`, ({ reason }) => reason);
  assert.equal(seat.reason, "pillar, as in another opening's seating plan");
  await closeContexts(context);
});

test("staff are asked before they add a showing two hours after one without an end", async () => {
  const endless = showingOf("only", "Dune", "h1", inSeoul(DAY, "13:00"), { venue: "Pohang", ends_at: undefined });
  await publishOpening(service, "pohang-w1", [endless]);

  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening: "pohang-w1", day: DAY });
  await describeShowing(page, { film: "Dune", hall: "Hall 1", start: "15:00" });
  await page.click("#add-showing [name=add]");
  await waitForText(page, "dialog", "the earlier one has no end");
  await confirmDialog(page);
  await addedShowing(service, "pohang-w1", inSeoul(DAY, "15:00"));
  await closeContexts(context);
});
