// What the page asks the service for, and how often.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { DESKTOP, PATIENCE_MS, PHONE, Service, done, launch, looksWell, open, scene, speak, visitor, withoutLongTimers } from "./service.mjs";
import { Place, aheadNow } from "../waiting-room/place.js";
import { sceneName } from "../waiting-room/scene.js";

let service;
let browser;
before(async () => {
  [service, browser] = [await Service.start(), await launch()];
});
after(async () => {
  await browser.close();
  await service.stop();
});

/** A page whose time the test can move on, and what it asks of its ticket. */
async function pageWithClock(context, opening) {
  const page = await context.newPage();
  await page.clock.install();
  const asked = { places: 0 };
  page.on("request", (request) => {
    const path = new URL(request.url()).pathname;
    if (request.method() === "GET" && /\/tickets\/[0-9a-f]+$/.test(path)) asked.places += 1;
  });
  await page.goto(`${service.base}/openings/${opening}`);
  return { page, asked };
}

/** From now on only the test moves the page's time on, however long it takes itself. */
async function stop(page) {
  await page.clock.pauseAt(await page.evaluate(() => Date.now()) + PATIENCE_MS);
}

/** Overwrites fields of the responses to `url`. */
const patchResponses = (context, url, fields) => context.route(url, async (route) => {
  const response = await route.fetch();
  await route.fulfill({ response, json: { ...await response.json(), ...fields } });
});

/** News that every page hears of. */
async function news(page, opening, message) {
  await service.operate("PUT", `${opening}/message`, { message });
  await page.waitForFunction((message) => document.getElementById("message").textContent === message, message);
}

test("the exact position is asked for when the service said to, and not at each piece of news", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const ticketNow = t.mock.fn(async () => ({ state: "waiting", number: 6_000, position: 5_001, ahead: 5_000, poll_after_ms: 100_000 }));
  const place = new Place({ ticketNow, now: Date.now, recall: () => null, remember: () => {} }, { onTicket: () => {} });
  const status = { state: "open", poll_after_ms: 4_000, poll_jitter: 0.25 };
  place.follow({ ...status, serving_number: 0 });
  await place.ask();
  for (const served of [10, 20, 30]) {
    t.mock.timers.tick(33_000);
    place.follow({ ...status, serving_number: served });
  }
  assert.equal(ticketNow.mock.callCount(), 1);
  t.mock.timers.tick(26_000);
  assert.equal(ticketNow.mock.callCount(), 2);
});

test("a visitor who joins after the draw is not shown a draw", () => {
  const joined = { status: { state: "open" }, ticket: { state: "waiting", number: 7 } };
  assert.equal(sceneName(joined), "loading");
  assert.equal(sceneName({ ...joined, status: { state: "drawing" } }), "drawing");
});

test("in the lobby nobody asks for their place until there is one", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, DESKTOP);
  const { page, asked } = await pageWithClock(context, opening);
  await page.click("#main-action");
  await scene(page, "lobby");
  await stop(page);
  await news(page, opening, "One");
  const before = asked.places;
  for (const message of ["Two", "Three"]) {
    await page.clock.fastForward(60_000);
    await news(page, opening, message);
  }
  assert.equal(asked.places, before);
  await done(context);
});

test("a hidden page whose timers are held up says that it is there when it hears of the service", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, DESKTOP);
  await withoutLongTimers(context, 6_000);
  // The first heartbeat interval is shortened at random.
  await context.addInitScript(() => { Math.random = () => 0.99; });
  const page = await open(context, `${service.base}/openings/${opening}`);
  const first = page.waitForResponse(/\/presence$/);
  await page.click("#main-action");
  const { next_in_s: nextInS } = await (await first).json();
  assert.ok(nextInS >= 8);
  // Time goes on, and no timer has run yet.
  await page.evaluate(() => {
    const later = Date.now() + 60_000;
    Date.now = () => later;
  });
  const heartbeat = page.waitForRequest(/\/presence$/);
  await news(page, opening, "One");
  await heartbeat;
  await done(context);
});

test("a page without an event stream learns of its turn from the status when the capacity is raised", async () => {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: 1 } });
  await fetch(`${service.base}/v1/openings/${opening}/tickets/${"1".repeat(64)}`, { method: "PUT" });
  const context = await visitor(browser, DESKTOP);
  await context.route("**/updates?*", (route) => route.fulfill({ status: 503 }));
  // As far back in the queue, neither the ticket's poll nor a heartbeat comes in time.
  await context.route("**/presence", (route) => route.fulfill({ json: { state: "waiting", next_in_s: 86_400 } }));
  await patchResponses(context, /\/tickets\/[0-9a-f]+\?/, { poll_after_ms: 300_000 });
  const page = await open(context, `${service.base}/openings/${opening}`);
  await page.click("#main-action");
  await scene(page, "waiting");
  await service.operate("PATCH", `${opening}/policy`, { capacity: 2 });
  await scene(page, "turn");
  await done(context);
});

test("far back in a large draw, the page shows an approximate number until it fetches the exact one", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  // With this secret and draw, the sort key is at 43% of its range.
  const localStorage = [{ name: `usher:${opening}`, value: "A".repeat(43) }];
  const context = await visitor(browser, { ...PHONE, storageState: { cookies: [], origins: [{ origin: service.base, localStorage }] } });
  await patchResponses(context, /\/draw\?/, { seed: "18".repeat(32), cohort_root: "00".repeat(32), count: 1_000_000 });
  const { page, asked } = await pageWithClock(context, opening);
  await page.click("#main-action");
  await scene(page, "lobby");
  const before = asked.places;
  // A heartbeat would reveal that the only real visitor has been admitted.
  await context.route("**/presence", (route) => route.fulfill({ json: { state: "waiting", next_in_s: 200 } }));
  await service.openNow(opening);
  await scene(page, "estimated");
  assert.equal(await page.textContent("#figure"), "≈430,000");
  assert.equal(asked.places, before);
  for (const language of ["ko", "de", "en"]) {
    await speak(page, language);
    await looksWell(page, `estimated-${language}-phone`);
  }
  await page.clock.fastForward(220_000);
  await scene(page, "turn");
  await done(context);
});

test("between two answers as large a part of those ahead is left as of the numbers", () => {
  const ticket = { number: 1_001, ahead: 500 };
  for (const [served, left] of [[0, 500], [500, 250], [999, 1], [1_000, 0], [2_000, 0]]) {
    assert.equal(aheadNow(ticket, 0, served), left);
  }
  // Who came back has a number that was served long ago.
  assert.equal(aheadNow({ number: 7, ahead: 2 }, 100, 120), 2);
});
