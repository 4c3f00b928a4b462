// @ts-check
// Browser tests of the programme, from one film to a chain's 5,000 showings.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  POSTER_URL,
  assertAccessible,
  chooseCinema,
  closeContexts,
  joinAndEnter,
  newContext,
  openPage,
  selectLanguage,
  startBrowserAndService,
  stubPoster,
  twoHalls,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US", timezoneId: "Asia/Seoul" };
const FILMS = [
  ["Winter Train", "겨울 열차"],
  ["The Long Harbour: The Director's Extended Anniversary Cut", "긴 항구: 마지막 등대지기의 약속 감독 확장판"],
  ["Paper Moons", "종이 달"],
  ["Night on the Han", "한강의 밤"],
  ["Our Summer", "우리들의 여름"],
  ["<i>Salt</i> & Stone", "소금과 돌"],
];
/** Minutes after midnight in Seoul. The last showing starts at 25:10. */
const STARTS = [10 * 60, 13 * 60 + 20, 16 * 60 + 40, 20 * 60, 25 * 60 + 10];
const { service, browser } = await startBrowserAndService();

const range = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index);
const dateInDays = (/** @type {number} */ days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

/** Schedules five showings a day in each hall, from the day after tomorrow, and returns the page's URL.
 * @param {{films: number, halls: number, venues?: number, days?: number, opensInS?: number}} size */
async function schedule({ films, halls, venues = 1, days = 7, opensInS = 0 }) {
  const { plans, details } = twoHalls();
  const showings = range(days).flatMap((day) =>
    range(venues * halls).flatMap((screen) =>
      STARTS.map((minutes, slot) => {
        const film = (screen * 2 + Math.floor(slot / 3)) % films;
        const [title, ko] = FILMS[film % FILMS.length].map((name) => (film < 6 ? name : `${name} ${film}`));
        const start = Date.parse(`${dateInDays(day + 2)}T00:00+09:00`) + minutes * 60_000;
        return {
          showing: `d${day}-h${screen}-s${slot}`,
          title,
          titles: { ko },
          venue: `Star Cinema ${Math.floor(screen / halls) + 1}`,
          plan: `h${screen % halls}`,
          time_zone: "Asia/Seoul",
          starts_at: new Date(start),
          ends_at: new Date(start + 125 * 60_000),
        };
      }),
    ),
  );
  const perHall = (/** @type {(hall: number) => unknown} */ make) =>
    Object.fromEntries(range(halls).map((hall) => [`h${hall}`, make(hall)]));
  const size = venues > 10 ? "small" : "large";
  const opening = await service.schedule({
    opensInS,
    title: "Star Cinema",
    poster: POSTER_URL,
    halls: {
      plans: perHall((hall) => ({ ...plans[size], name: `Hall ${hall + 1}` })),
      details: perHall(() => details[size]),
      showings,
    },
  });
  return `${service.base}/openings/${opening}`;
}

for (const size of [
  { films: 1, halls: 2 },
  { films: 6, halls: 4 },
  { films: 30, halls: 8, venues: 2 },
]) {
  test(`the programme of ${size.films} film(s) is accessible on a phone and a desktop, in Korean and English`, async () => {
    const context = await newContext(browser, SMALL_PHONE);
    await stubPoster(context);
    const page = await openPage(context, await schedule(size));
    await waitForText(page, "#programme [value=d0-h0-s0]", "214 left");
    assert.equal(await page.locator("#programme article").count(), size.films);
    assert.equal(await page.locator("#programme img").count(), size.films === 1 ? 1 : 0);
    assert.ok(await page.isHidden("#hall"), "no showing's hall may be shown before one is chosen");
    for (const tag of ["ko", "en"]) {
      await selectLanguage(page, tag);
      for (const [device, { viewport }] of Object.entries({ desktop: DESKTOP, phone: SMALL_PHONE })) {
        await page.setViewportSize(viewport);
        await assertAccessible(page, `programme-${size.films}-${tag}-${device}`);
      }
    }
    await closeContexts(context);
  });
}

test("a showing at 25:10 is listed under the evening before, and its seat map has no button over it", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, await schedule({ films: 6, halls: 4, days: 2 }));
  await joinAndEnter(page);
  await page.waitForSelector("#programme [name=day]");
  const days = await page
    .locator("#programme [name=day]")
    .evaluateAll((/** @type {Element[]} */ all) => all.map((day) => day.getAttribute("value")));
  assert.deepEqual(days, [dateInDays(2), dateInDays(3)]);
  await waitForText(page, "#programme [value=d0-h0-s4]", /^1:10.AM \w+, \w+ \d+ 214 left/);
  await assertAccessible(page, "programme-inside-phone");
  await page.click("#programme [value=d0-h0-s4]");
  await page.waitForSelector("[data-seat=G7][data-state=free]");
  await assertAccessible(page, "programme-map-phone");
  const [tools, map] = await Promise.all([".map-tools", "#map"].map((box) => page.locator(box).boundingBox()));
  assert.ok(tools.y >= map.y + map.height, "the zoom buttons must be outside the map");
  await closeContexts(context);
});

test("with 5,000 showings, a waiting page lists a hundred at a time and makes only cacheable requests for them", async (t) => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, await schedule({ films: 30, halls: 8, venues: 25, days: 5, opensInS: 1_800 }));
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  const times = page.locator("#programme [name=showing]");
  await times.first().scrollIntoViewIfNeeded();
  await waitForText(page, "#programme .seats-left", "24 left");
  assert.equal(await times.count(), 100);

  const counted = page.waitForResponse(/seats_left=true&only=d1-/);
  const elapsedMs = await page.evaluate(() =>
    [...document.querySelectorAll("button[name=day]")]
      .reverse()
      .slice(0, 4)
      .map((day) => {
        const start = performance.now();
        /** @type {HTMLElement} */ (day).click();
        document.body.getBoundingClientRect();
        return Math.round(performance.now() - start);
      }),
  );
  t.diagnostic(`changing the day took ${elapsedMs.join(", ")} ms`);
  const response = await counted;
  assert.match(response.headers()["cache-control"], /public/);
  assert.equal(response.request().headers().authorization, undefined);
  assert.equal((await response.json()).showings.length, 20);

  await page.click("#programme-more");
  assert.equal(await times.count(), 200);
  await chooseCinema(page, "Star Cinema 25");
  assert.equal(await times.count(), 40);
  await page.fill("#programme-search", "no such film");
  await waitForText(page, "#programme-none", "No showing matches");
  await page.fill("#programme-search", "겨울");
  assert.equal(await times.count(), 100, "a search must cover all cinemas");
  await page.fill("#programme-search", "겨울 cinema25");
  await times.first().scrollIntoViewIfNeeded();
  await page.waitForSelector("#programme [value^=d1-] .seats-left:has-text('24 left')");
  await assertAccessible(page, "programme-chain-phone");
  await page.setViewportSize(DESKTOP.viewport);
  await assertAccessible(page, "programme-chain-desktop");
  await times.first().click();
  await waitForText(page, "#showing", /Winter Train.*Star Cinema 25/);
  await closeContexts(context);
});
