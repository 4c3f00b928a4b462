// The hall that people see while they wait, in a real browser.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { figure } from "../../seats/figures.js";
import {
  DESKTOP, PHONE, done, getJson, joinAndEnter, largeHall, looksWell, open, says, scene, startBrowserAndService,
  twoHalls, visitor,
} from "../support/index.mjs";

const TOUCH = { ...PHONE, hasTouch: true, isMobile: true };

const { service, browser } = await startBrowserAndService();

const at = (opening) => `${service.base}/openings/${opening}`;

/** How a hall of rows of five, nine and five seats shows a text. */
function shown(text, rows = 11) {
  const hall = {
    left: 0, gap: 25,
    rows: Array.from({ length: rows }, (_, row) => ({ seats: [...Array(21).keys()].filter((x) => x !== 5 && x !== 15).map((x) => ({ x: x * 25, y: row * 25 })) })),
  };
  const lit = figure(hall, text);
  const light = (row, x) => (lit.some((seat) => seat.x === x * 25 && seat.y === row * 25) ? "#" : x === 5 || x === 15 ? " " : ".");
  return lit && hall.rows.slice(1, 10).map((_, row) => Array.from({ length: 21 }, (_, x) => light(row + 1, x)).join(""));
}

test("a figure is set of the hall's own seats, and no sign crosses an aisle", () => {
  assert.deepEqual(shown("412"), [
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
  assert.match(shown("8:24")[2], /^#\.\.\.# .*#.* /);
  assert.equal(shown("10:00:00"), null, "there is no room for it");
  assert.equal(shown("7", 8), null, "nor in so few rows");
});

test("the hall counts down in lights, shows the number that was drawn, and then what is left", async () => {
  const opening = await service.schedule({ opensInS: 58, policy: { capacity: 1 }, halls: twoHalls() });
  const [ahead, context] = [await visitor(browser, DESKTOP), await visitor(browser, TOUCH)];
  const pages = [await open(ahead, at(opening)), await open(context, at(opening))];
  await Promise.all(pages.map(async (page) => {
    await page.waitForSelector("#lights .lit");
    assert.match(await page.textContent("#figure"), /^0:\d\d$/, "the same is said to screen readers");
    await page.click("#main-action");
    await scene(page, "lobby");
  }));
  await looksWell(pages[1], "lights-phone");
  await service.openNow(opening);
  const [first, second] = await Promise.any(pages.map((page, i) => scene(page, "turn").then(() => [page, pages[1 - i]])));
  await scene(second, "drawn");
  assert.equal(await second.textContent("#figure"), "2");
  await second.waitForSelector("#lights .cheer");
  await looksWell(second, "drawn");
  // Whoever does not go on by themselves is taken there soon.
  await second.evaluate(() => document.body.dataset.scene === "drawn" && document.getElementById("main-action").click());
  await scene(second, "waiting");
  const left = () => second.textContent("#hall-aside");
  const before = await left();
  await first.click("#main-action");
  await scene(first, "inside");
  await first.click("#best-take");
  await second.waitForFunction((before) => document.getElementById("hall-aside").textContent !== before, before);
  assert.equal(parseInt(await left()), parseInt(before) - 2);
  await done(ahead, context);
});

test("who said where they would like to sit has the seats by one tap on their turn", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const context = await visitor(browser, TOUCH);
  const page = await open(context, at(opening));
  await page.waitForSelector("#wishes input");
  await page.locator("#wish-seats label", { hasText: "Standard" }).click();
  await page.locator("#wish-people label", { hasText: "3" }).click();
  await page.click("#main-action");
  await scene(page, "turn");
  await page.reload();
  await says(page, "#main-action", "3석 잡기");
  await looksWell(page, "turn-wish-phone");
  await page.click("#main-action");
  await page.waitForSelector("#held h2");
  const { seats } = await getJson(service, `${opening}/showings/evening/seats`);
  const held = seats.filter(({ state }) => state === "held").map(({ seat }) => seat);
  assert.equal(held.length, 3);
  assert.ok(held.every((seat) => /^[JKL]/.test(seat)), held);
  await done(context);
});

test("a category without seats says so while others have some", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { max_seats: 24 }, halls: twoHalls() });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, at(opening));
  await scene(page, "open");
  const front = page.locator("#wish-seats label", { hasText: "Front" });
  assert.match(await front.textContent(), /3\d left/);
  const { seating } = { seating: twoHalls().plans.large };
  const seats = seating.zones[0].rows.slice(0, 2).flatMap((row) => row.seats.map((seat) => seat.seat_guid));
  for (const some of [seats.slice(0, 18), seats.slice(18)]) {
    const free = some.filter((seat) => !["A3", "A18"].includes(seat));
    await service.operate("PUT", `${opening}/holds/${crypto.randomUUID()}`, { showing: "evening", seats: free });
  }
  await page.waitForFunction(() => [...document.querySelectorAll("#wish-seats label")].some(({ textContent }) => /Front.*Sold out/.test(textContent)));
  await done(context);
});

test("a large hall opens as sections with what they cost and what is left, and a section as its seats", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: largeHall() });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, at(opening));
  await joinAndEnter(page);
  await page.waitForSelector("#map .section");
  await looksWell(page, "sections-desktop");
  const sections = await page.locator("#map .section").evaluateAll((all) => all.map((section) => section.getAttribute("aria-label")));
  assert.deepEqual(sections.slice(0, 2), ["Block 1, front, ₩50,000, 200 left", "Block 1, standard, ₩30,000, 800 left"]);
  await page.locator("#map .section-label", { hasText: "Block 1₩30,000800 left" }).waitFor();
  assert.ok(await page.isHidden("#zoom-whole"));
  await page.locator("#map .section").nth(1).focus();
  await page.keyboard.press("Enter");
  await page.waitForSelector("#map [data-seat='1-6-1'][data-state=free]", { state: "attached" });
  assert.equal(await page.locator("#map [data-seat]").count(), 800);
  // The row before is in the section beside it.
  await page.locator("[data-seat='1-6-20']").focus();
  await page.keyboard.press("ArrowUp");
  await page.waitForFunction(() => document.activeElement?.dataset.seat === "1-5-20");
  await page.keyboard.press("Space");
  await page.waitForSelector("[data-seat='1-5-20'][data-state=chosen]");
  await looksWell(page, "section-desktop");
  await page.click("#hold");
  await page.waitForSelector("#held h2");
  await done(context);
});

test("the ticket can be kept as a file that opens without a network", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, at(opening));
  await joinAndEnter(page);
  await page.click("#best-take");
  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings .code path");
  const reference = await page.textContent(".reference");
  const [saved] = await Promise.all([page.waitForEvent("download"), page.click('[download="ticket.html"]')]);
  const text = readFileSync(await saved.path(), "utf8");
  await context.setOffline(true);
  const kept = await context.newPage();
  await kept.setContent(text);
  assert.ok(reference.endsWith(await kept.textContent(".reference")));
  assert.equal(await kept.locator("svg path").count(), 1);
  assert.ok(!/https?:\/\/(?!www\.w3\.org)/.test(text), "it needs nothing from elsewhere");
  await done(context);
});
