// Browser tests of the seat map that the waiting room shows, and of the steps from there to a ticket.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { seatsForText } from "../../seats/figures.js";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  closeContexts,
  getJson,
  joinAndEnter,
  largeHall,
  newContext,
  openPage,
  startBrowserAndService,
  twoHalls,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

const TOUCH_PHONE = { ...PHONE, hasTouch: true, isMobile: true };

const { service, browser } = await startBrowserAndService();

const openingUrl = (opening) => `${service.base}/openings/${opening}`;

/** Draws `text` with the lit seats of a hall whose rows have blocks of five, nine and five seats. Returns ASCII art. */
function renderInSeats(text, rows = 11) {
  const hall = {
    left: 0,
    gap: 25,
    rows: Array.from({ length: rows }, (_, row) => ({
      seats: [...Array(21).keys()].filter((x) => x !== 5 && x !== 15).map((x) => ({ x: x * 25, y: row * 25 })),
    })),
  };
  const litSeats = seatsForText(hall, text);
  const cellChar = (row, x) =>
    litSeats.some((seat) => seat.x === x * 25 && seat.y === row * 25) ? "#" : x === 5 || x === 15 ? " " : ".";
  return (
    litSeats &&
    hall.rows.slice(1, 10).map((_, row) => Array.from({ length: 21 }, (_, x) => cellChar(row + 1, x)).join(""))
  );
}

test("digits are drawn with lit seats, and no digit crosses an aisle", () => {
  assert.deepEqual(renderInSeats("412"), [
    "...#. ....#.... .###.",
    "..##. ...##.... #...#",
    ".#.#. ....#.... ....#",
    ".#.#. ....#.... ....#",
    "#..#. ....#.... ...#.",
    "#..#. ....#.... ..#..",
    "##### ....#.... .#...",
    "...#. ....#.... #....",
    "...#. ...###... #####",
  ]);
  assert.match(renderInSeats("8:24")[2], /^#\.\.\.# .*#.* /);
  assert.equal(renderInSeats("10:00:00"), null, "text that is too wide must not be rendered");
  assert.equal(renderInSeats("7", 8), null, "text must not be rendered in too few rows");
});

test("the waiting room's seat map shows the countdown, then the drawn number, then the seats left", async () => {
  const opening = await service.schedule({ opensInS: 58, policy: { capacity: 1 }, halls: twoHalls() });
  const [otherContext, context] = [await newContext(browser, DESKTOP), await newContext(browser, TOUCH_PHONE)];
  const pages = [await openPage(otherContext, openingUrl(opening)), await openPage(context, openingUrl(opening))];
  await Promise.all(
    pages.map(async (page) => {
      await page.waitForSelector("#lights .lit");
      assert.match(await page.textContent("#figure"), /^0:\d\d$/, "screen readers must get the countdown too");
      await page.click("#main-action");
      await waitForScene(page, "lobby");
    }),
  );
  await assertAccessible(pages[1], "lights-phone");
  await service.openNow(opening);
  const [admittedPage, waitingPage] = await Promise.any(
    pages.map((page, i) => waitForScene(page, "turn").then(() => [page, pages[1 - i]])),
  );
  await waitForScene(waitingPage, "drawn");
  assert.equal(await waitingPage.textContent("#figure"), "2");
  await waitingPage.waitForSelector("#lights .cheer");
  await assertAccessible(waitingPage, "drawn");
  // The page leaves the draw result by itself after a short time, so click only if it is still shown.
  await waitingPage.evaluate(
    () => document.body.dataset.scene === "drawn" && document.getElementById("main-action").click(),
  );
  await waitForScene(waitingPage, "waiting");
  const seatsLeftText = () => waitingPage.textContent("#hall-aside");
  const initialText = await seatsLeftText();
  await admittedPage.click("#main-action");
  await waitForScene(admittedPage, "inside");
  await admittedPage.click("#best-take");
  await waitingPage.waitForFunction(
    (before) => document.getElementById("hall-aside").textContent !== before,
    initialText,
  );
  assert.equal(parseInt(await seatsLeftText()), parseInt(initialText) - 2);
  await closeContexts(otherContext, context);
});

test("a visitor who chose seat preferences while waiting holds matching seats with one tap", async () => {
  const opening = await service.schedule({ opensInS: 600, halls: twoHalls() });
  const context = await newContext(browser, TOUCH_PHONE);
  const page = await openPage(context, openingUrl(opening));
  await page.waitForSelector("#wishes input");
  await page.locator("#wish-seats label", { hasText: "Standard" }).click();
  await page.locator("#wish-people label", { hasText: "3" }).click();
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  await service.openNow(opening);
  await waitForScene(page, "turn");
  await page.reload();
  await waitForText(page, "#main-action", "3석 잡기");
  await assertAccessible(page, "turn-wish-phone");
  await page.click("#main-action");
  await page.waitForSelector("#held h2");
  const { seats } = await getJson(service, `${opening}/showings/evening/seats`);
  const held = seats.filter(({ state }) => state === "held").map(({ seat }) => seat);
  assert.equal(held.length, 3);
  assert.ok(
    held.every((seat) => /^[JKL]/.test(seat)),
    held,
  );
  await closeContexts(context);
});

test("a category is marked sold out while other categories still have seats", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { max_seats: 24 }, halls: twoHalls() });
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, openingUrl(opening));
  await waitForScene(page, "open");
  const frontLabel = page.locator("#wish-seats label", { hasText: "Front" });
  assert.match(await frontLabel.textContent(), /3\d left/);
  const { seating } = { seating: twoHalls().plans.large };
  const seats = seating.zones[0].rows.slice(0, 2).flatMap((row) => row.seats.map((seat) => seat.seat_guid));
  for (const batch of [seats.slice(0, 18), seats.slice(18)]) {
    const free = batch.filter((seat) => !["A3", "A18"].includes(seat));
    await service.operate("PUT", `${opening}/holds/${crypto.randomUUID()}`, { showing: "evening", seats: free });
  }
  await page.waitForFunction(() =>
    [...document.querySelectorAll("#wish-seats label")].some(({ textContent }) => /Front.*Sold out/.test(textContent)),
  );
  await closeContexts(context);
});

test("a large hall shows sections with price and availability, and opening a section shows its seats", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: largeHall() });
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, openingUrl(opening));
  await joinAndEnter(page);
  await page.waitForSelector("#map .section");
  await assertAccessible(page, "sections-desktop");
  const sections = await page
    .locator("#map .section")
    .evaluateAll((elements) => elements.map((section) => section.getAttribute("aria-label")));
  assert.deepEqual(sections.slice(0, 2), ["Block 1, front, ₩50,000, 200 left", "Block 1, standard, ₩30,000, 800 left"]);
  await page.locator("#map .section-label", { hasText: "Block 1₩30,000800 left" }).waitFor();
  assert.ok(await page.isHidden("#zoom-whole"));
  await page.locator("#map .section").nth(1).focus();
  await page.keyboard.press("Enter");
  await page.waitForSelector("#map [data-seat='1-6-1'][data-state=free]", { state: "attached" });
  assert.equal(await page.locator("#map [data-seat]").count(), 800);
  // The previous row belongs to another section, so the arrow key must switch sections.
  await page.locator("[data-seat='1-6-20']").focus();
  await page.keyboard.press("ArrowUp");
  await page.waitForFunction(() => document.activeElement?.dataset.seat === "1-5-20");
  await page.keyboard.press("Space");
  await page.waitForSelector("[data-seat='1-5-20'][data-state=chosen]");
  await assertAccessible(page, "section-desktop");
  await page.click("#hold");
  await page.waitForSelector("#held h2");
  await closeContexts(context);
});

test("a downloaded ticket file opens offline", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, openingUrl(opening));
  await joinAndEnter(page);
  await page.click("#best-take");
  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings .code path");
  const reference = await page.textContent(".reference");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click('[download="ticket.html"]')]);
  const text = readFileSync(await download.path(), "utf8");
  await context.setOffline(true);
  const offlinePage = await context.newPage();
  await offlinePage.setContent(text);
  assert.ok(reference.endsWith(await offlinePage.textContent(".reference")));
  assert.equal(await offlinePage.locator("svg path").count(), 1);
  assert.ok(!/https?:\/\/(?!www\.w3\.org)/.test(text), "the saved ticket must be self-contained");
  await closeContexts(context);
});
