// @ts-check
// Browser tests of when pages poll seats and seat counts, behind a proxy that refuses event streams as nginx does.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, beforeEach, test } from "node:test";
import {
  PHONE,
  closeContexts,
  disableLongTimers,
  forward,
  getJson,
  inHours,
  joinAndEnter,
  joinAndHold,
  listen,
  newContext,
  oneSmallHall,
  openPage,
  startBrowserAndService,
  waitForScene,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

/** @import { Page, Route } from "playwright-core" */

const ENGLISH_PHONE = { ...PHONE, locale: "en-US" };

/** Another origin, with an empty page and the SDK's modules. */
const frontend = await listen(async ({ url = "" }, response) => {
  const isScript = url.endsWith(".js");
  const body = isScript ? await readFile(new URL(`../../..${url}`, import.meta.url)) : "";
  response.writeHead(200, { "content-type": isScript ? "text/javascript" : "text/html" }).end(body);
});
after(frontend.close);
const { service, browser } = await startBrowserAndService({ USHER_HTTP__ALLOWED_ORIGINS: `["${frontend.base}"]` });

/** The responses to this test's requests. @type {import("node:http").ServerResponse[]} */
let responses = [];
let allowsStreams = false;
beforeEach(() => {
  responses = [];
  allowsStreams = false;
});
const proxy = await listen(({ url = "" }, response) => {
  responses.push(response);
  if (allowsStreams || !url.includes("/updates?")) forward(response, service.base + url, { agent: false });
  else response.writeHead(503, { "content-type": "text/html" }).end("<h1>503 Service Temporarily Unavailable</h1>");
});
after(proxy.close);

const responsesTo = (/** @type {RegExp} */ pattern) => responses.filter(({ req }) => pattern.test(req.url ?? ""));
const seatStreams = () => responsesTo(/updates\?.*showing=/);
const seatPolls = () => responsesTo(/\/seats\b(?![./])/).length;
/** The `only` parameter of each request for seats left. */
const countRequests = () => responsesTo(/seats_left/).map(({ req }) => req.url?.split("only=")[1]);
/** @param {number} start @param {number} end */
const showingIds = (start, end) => Array.from({ length: end - start }, (_, index) => `s${start + index}`);

/** Schedules one showing in each of 100 venues, and returns the page's URL. */
async function scheduleProgramme() {
  const common = { title: "Winter Train", plan: "small", starts_at: inHours(48) };
  const showings = showingIds(0, 100).map((showing, index) => ({ ...common, showing, venue: `Cinema ${index}` }));
  return `${proxy.base}/openings/${await service.schedule({ opensInS: 1_800, halls: { ...oneSmallHall(), showings } })}`;
}

/** Opens a page whose clock the test can advance. @param {string} url */
async function openWithClock(url, height = PHONE.viewport.height) {
  const context = await newContext(browser, { ...ENGLISH_PHONE, viewport: { width: 390, height } });
  await context.clock.install();
  return /** @type {Page} */ (await openPage(context, url));
}

/** Advances the clock through three polls of the hall's seats, which outlast one interval of the seats left.
 * @param {Page} page */
async function runThreeSeatPolls(page) {
  const expected = seatPolls() + 3;
  await waitUntil("the seats are polled three times", async () => {
    await page.clock.fastForward(1_000);
    return seatPolls() >= expected;
  });
}

/** Advances the clock through twelve polls of the status, which outlast one interval of the seats left. A page without a
 * cinema polls no hall. @param {Page} page */
async function runTwelveStatusPolls(page) {
  const statusPolls = () => responsesTo(/openings\/[^/]+\?compact=true/).length;
  const expected = statusPolls() + 12;
  await waitUntil("the status is polled twelve times", async () => {
    await page.clock.fastForward(1_000);
    return statusPolls() >= expected;
  });
}

/** Scrolls a showing to the middle of the screen, and waits for its count. @param {Page} page @param {string} showing */
async function scrollToShowing(page, showing) {
  const selector = `#programme [value=${showing}]`;
  await page.locator(selector).evaluate((choice) => choice.scrollIntoView({ block: "center" }));
  await waitForText(page, selector, "24 left");
}

/** @param {Page} page @param {boolean} isHidden */
const setTabHidden = (page, isHidden) =>
  page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, isHidden);

test("pages request seats left only for the blocks in view, at URLs that different screens share", async () => {
  const url = await scheduleProgramme();
  for (const [offset, height] of [664, 932].entries()) {
    const page = await openWithClock(url, height);
    for (const index of [5, 49, 79]) await scrollToShowing(page, `s${index + offset}`);
    await closeContexts(page.context());
  }
  const blocks = [showingIds(0, 20), showingIds(40, 60), showingIds(60, 100)];
  assert.deepEqual([...new Set(countRequests())], blocks.map(String));
});

test("seats left are not polled while the tab is hidden or the programme is off the screen or closed", async () => {
  const page = await openWithClock(await scheduleProgramme());
  await scrollToShowing(page, "s0");
  const moveList = (/** @type {string} */ left) =>
    page.locator("#programme-films").evaluate((list, value) => list.style.setProperty("translate", value), left);
  const cases = [
    { name: "hidden", hide: () => setTabHidden(page, true), show: () => setTabHidden(page, false) },
    { name: "off the screen", hide: () => moveList("-200vw"), show: () => moveList("0") },
    { name: "closed", hide: () => page.click("#programme [value=s0]"), show: () => page.click("#showing") },
  ];
  for (const { name, hide, show } of cases) {
    await hide();
    // Lets a request that was already sent arrive.
    await runTwelveStatusPolls(page);
    const before = countRequests().length;
    await runTwelveStatusPolls(page);
    assert.equal(countRequests().length, before, `no count may be requested while ${name}`);
    await show();
    await waitUntil(`polling resumes after being ${name}`, () => countRequests().length > before);
  }
  await closeContexts(page.context());
});

test("two tabs whose stream is refused ask for it once each, and poll without showing an error", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const first = await openWithClock(`${proxy.base}/openings/${opening}`);
  await first.click("#main-action");
  await waitForScene(first, "lobby");
  const second = await openPage(first.context(), first.url());
  await waitUntil("both tabs are refused", () => seatStreams().length >= 2);
  await runThreeSeatPolls(first);
  await service.openNow(opening);
  for (const page of [first, second]) {
    await waitForScene(page, "turn");
    assert.equal((await page.locator(".trouble:visible").allInnerTexts()).join(""), "");
  }
  assert.equal(seatStreams().length, 2);
  await closeContexts(first.context());
});

test("a visitor who is choosing seats starts polling them when the stream ends", async () => {
  allowsStreams = true;
  const opening = await service.schedule({ opensInS: 0, halls: oneSmallHall() });
  const context = await newContext(browser, ENGLISH_PHONE);
  await disableLongTimers(context, 20_000);
  // Delays the first poll until the stream is open, so that the page relies on the stream from then on.
  await context.route("**/seats", async (/** @type {Route} */ route) => {
    await waitUntil("the stream is open", () => seatStreams()[0]?.headersSent);
    await route.continue();
  });
  const page = await openPage(context, `${proxy.base}/openings/${opening}`);
  await joinAndEnter(page);
  await page.waitForSelector("[data-seat=B1][data-state=free]");
  allowsStreams = false;
  for (const stream of seatStreams()) stream.destroy();
  for (const seat of ["B1", "C1"]) {
    await joinAndHold(service, opening, [seat], { showing: "late" });
    await page.waitForSelector(`[data-seat=${seat}]:not([data-state=free])`);
  }
  await closeContexts(context);
});

test("the SDK on another origin polls without an error when a refusal has no CORS headers", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const page = await openWithClock(frontend.base);
  const states = await page.evaluateHandle(
    async ({ moduleUrl, ...options }) => {
      const { createQueue, createSeats } = await import(moduleUrl);
      const queue = createQueue(options);
      /** @type {any[]} */
      const published = [];
      for (const store of [queue, createSeats(queue)]) {
        store.subscribe((/** @type {unknown} */ state) => published.push(state));
      }
      await queue.join();
      return published;
    },
    { moduleUrl: "/client/browser.js", baseUrl: proxy.base, opening },
  );
  await runThreeSeatPolls(page);
  await service.openNow(opening);
  await page.waitForFunction((all) => all.some(({ phase }) => phase === "admitted"), states);
  assert.deepEqual(await states.evaluate((all) => all.filter((state) => state.error || state.connectionError)), []);
  assert.equal(seatStreams().length, 1);
  await closeContexts(page.context());
});

test("each selection of showings gets its own current counts, in the order in which they were added", async () => {
  const opening = (await scheduleProgramme()).split("/").at(-1);
  for (const [index, seat] of ["A1", "A2"].entries()) {
    const blocked = await service.operate("PATCH", `${opening}/showings/s9/seats`, { block: [seat], reason: "stage" });
    for (const other of ["s10", "s11", "s10"]) {
      const query = `seats_left=true&only=${other},unknown,s9&after=${blocked.as_of}`;
      const body = await getJson(service, `${opening}/showings?${query}`);
      assert.deepEqual(body.seats_left, { s9: 23 - index, [other]: 24 });
      assert.equal(body.showings[0].showing, "s9");
    }
  }
});
