// What the page asks the service for, and how often.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { DESKTOP, PATIENCE_MS, Service, done, launch, open, scene, visitor, withoutLongTimers } from "./service.mjs";
import { Feed } from "../waiting-room/feed.js";
import { Heartbeat } from "../waiting-room/heartbeat.js";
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

/** News that every page hears of. */
async function news(page, opening, message) {
  await service.operate("PUT", `${opening}/message`, { message });
  await page.waitForFunction((message) => document.getElementById("message").textContent === message, message);
}

test("the exact position is asked for when the service said to, and not at each piece of news", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"] });
  const ticketNow = t.mock.fn(async () => ({ state: "waiting", number: 6_000, position: 5_001, ahead: 5_000, poll_after_ms: 100_000 }));
  const place = new Place({ ticketNow }, { onTicket: () => {} });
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

/** A waiting page without a screen or events, on a clock of the test's. `server` is what it is told. */
async function pageWithoutScreen(t, server) {
  t.mock.timers.enable({ apis: ["setTimeout", "Date"], now: 60_000 });
  Object.assign(globalThis, { addEventListener: () => {}, document: { addEventListener: () => {} }, EventSource: undefined });
  const asked = [];
  const route = (name, answer) => async () => asked.push(name) && answer();
  const session = {
    now: () => Date.now(),
    status: route("status", () => ({ status: { state: "open", serving_number: 0, poll_after_ms: 30_000 }, madeAt: Date.now() })),
    ticketNow: route("place", () => ({ state: "waiting", number: 90_001, ahead: 90_000, poll_after_ms: 300_000 })),
    heartbeat: route("heartbeat", () => ({ state: "waiting", next_in_s: 500, quiet: server.quiet })),
  };
  const place = new Place(session, { onTicket: () => {} });
  const feed = new Feed(session, { onStatus: (status) => place.follow(status), onTrouble: () => {} });
  Object.defineProperty(feed, "live", { value: false });
  /** The requests of the next `seconds`. */
  const during = async (seconds) => {
    asked.length = 0;
    for (let left = seconds; left > 0; left -= 1) {
      t.mock.timers.tick(1_000);
      await new Promise(setImmediate);
    }
    return [...asked];
  };
  await place.ask();
  feed.start();
  new Heartbeat(session, place, (quiet) => [feed, place].forEach((part) => part.setQuiet(quiet))).start();
  await new Promise(setImmediate);
  return { place, during };
}

const QUIET = { ahead: 90_000, serving_number: 0, lobby: 0, news_at: new Date(0).toISOString() };

test("a quiet page sends only heartbeats, and takes its position and estimate from them", async (t) => {
  const server = { quiet: QUIET };
  const { place, during } = await pageWithoutScreen(t, server);
  server.quiet = { ...QUIET, ahead: 84_999, serving_number: 5_000 };
  assert.deepEqual(await during(499), []);
  assert.deepEqual(await during(1), ["heartbeat"]);
  assert.equal(place.ticket.ahead, 84_999);
  assert.equal(Date.parse(place.ticket.eta.expected) - Date.now(), 8_500_000, "ten admissions a second");
});

test("a quiet page fetches the status once after news, and polls again when it is no longer quiet", async (t) => {
  const server = { quiet: QUIET };
  const { during } = await pageWithoutScreen(t, server);
  server.quiet = { ...QUIET, news_at: new Date(Date.now() + 100_000).toISOString() };
  assert.deepEqual(await during(1_000), ["heartbeat", "status", "heartbeat"]);
  server.quiet = undefined;
  assert.deepEqual((await during(540)).sort(), ["heartbeat", "place", "status", "status"]);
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
  const page = await open(context, `${service.base}/openings/${opening}`);
  const first = page.waitForResponse(/\/presence\?/);
  await page.click("#main-action");
  const { next_in_s: nextInS } = await (await first).json();
  assert.ok(nextInS >= 8);
  // Time goes on, and no timer has run yet.
  await page.evaluate(() => {
    const later = Date.now() + 60_000;
    Date.now = () => later;
  });
  const heartbeat = page.waitForRequest(/\/presence\?/);
  await news(page, opening, "One");
  await heartbeat;
  await done(context);
});

test("a quiet visitor in a large lobby sees the number that they drew", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const join = (n) => fetch(`${service.base}/v1/openings/${opening}/tickets/${n.toString(16).padStart(64, "0")}`, { method: "PUT" });
  for (let first = 1; first <= 500; first += 50) await Promise.all(Array.from({ length: 50 }, (_, n) => join(first + n)));
  const context = await visitor(browser, DESKTOP);
  await context.route("**/updates?*", (route) => route.fulfill({ status: 503 }));
  const { page } = await pageWithClock(context, opening);
  const heartbeatAfter = async (act) => (await Promise.all([page.waitForResponse(/\/presence\?/), act()]))[0].json();
  let told = await heartbeatAfter(() => page.click("#main-action"));
  // The owner takes note of the crowd within a second.
  while (!told.quiet) told = await heartbeatAfter(() => page.evaluate(() => dispatchEvent(new Event("online"))));
  const { as_of: asOf } = await service.openNow(opening);
  const status = async () => (await fetch(`${service.base}/v1/openings/${opening}?after=${asOf}`)).json();
  while ((await status()).state !== "open");
  await page.clock.fastForward(told.next_in_s * 1_000);
  await scene(page, "drawn");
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
