// @ts-check
// Browser tests of a cinema's programme on a small phone: choosing a showing, price categories, and the ticket.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  POSTER_URL,
  assertAccessible,
  closeContexts,
  inHours,
  joinAndEnter,
  krw,
  newContext,
  oneSmallHall,
  openPage,
  selectLanguage,
  startBrowserAndService,
  stubPoster,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US", timezoneId: "UTC" };
const FILMS = [
  { title: "The Long Harbour: The Director's Extended Anniversary Cut", titles: { ko: "긴 항구: 감독 확장판" } },
  { title: "Winter Train", titles: { ko: "겨울 열차" } },
  { title: "Paper Moons", titles: { ko: "종이 달" } },
];
const { service, browser } = await startBrowserAndService();

const range = (/** @type {number} */ count) => Array.from({ length: count }, (_, index) => index);
const urlOf = (/** @type {string} */ opening) => `${service.base}/openings/${opening}`;

/** Eight halls with five showings a day, on the given days counted from today. @param {number[]} days */
function cinema(days) {
  const { plans, details } = oneSmallHall();
  const youth = { name: "Youth", titles: { ko: "청소년" }, category_prices: { Front: krw(9_000) } };
  const prices = { ...details.small, ticket_types: [{ name: "Adult", titles: { ko: "성인" } }, youth] };
  const midnight = new Date().setUTCHours(0, 0, 0, 0);
  const halls = range(8).map((index) => index + 1);
  const showings = days.flatMap((day) =>
    halls.flatMap((hall) =>
      range(5).map((slot) => {
        const at = (/** @type {number} */ hour) => new Date(midnight + (day * 24 + slot * 3 + hour) * 3_600_000);
        const place = { plan: `h${hall}`, venue: "Star Cinema Gangnam", time_zone: "UTC" };
        return {
          showing: `d${day}-h${hall}-s${slot}`,
          ...FILMS[hall % 3],
          ...place,
          starts_at: at(9),
          ends_at: at(11),
        };
      }),
    ),
  );
  return {
    plans: Object.fromEntries(halls.map((hall) => [`h${hall}`, { ...plans.small, name: `Hall ${hall}` }])),
    details: Object.fromEntries(halls.map((hall) => [`h${hall}`, prices])),
    showings,
  };
}

/** Asserts that each match of `selector` is wholly on the screen and not covered.
 * @param {Page} page @param {string} selector */
async function assertInSight(page, selector) {
  await page.waitForSelector(selector);
  const hidden = await page.locator(selector).evaluateAll((elements) =>
    elements.flatMap((element) => {
      const { left, width, top, bottom } = element.getBoundingClientRect();
      const isOnTop = (/** @type {number} */ y) => element.contains(document.elementFromPoint(left + width / 2, y));
      return isOnTop(top + 1) && isOnTop(bottom - 1) ? [] : [{ top, bottom }];
    }),
  );
  assert.deepEqual(hidden, [], selector);
}

/** The content of a file that the ticket offers. @param {Page} page @param {string} file */
const download = async (page, file) =>
  decodeURIComponent((await page.getAttribute(`[download="${file}"]`, "href")) ?? "").replaceAll("\r\n ", "");

/** @param {Page} page @param {string} name */
async function assertAccessibleEverywhere(page, name) {
  for (const [device, { viewport }] of Object.entries({ desktop: DESKTOP, phone: SMALL_PHONE })) {
    await page.setViewportSize(viewport);
    await assertAccessible(page, `${name}-${device}`);
  }
}

test("a fan chooses a date and a time, sees ticket types before booking, then the whole QR code", async () => {
  const opening = await service.schedule({
    opensInS: 0,
    title: "Star Cinema Gangnam: all films of the last week of the year, with the midnight premieres",
    poster: POSTER_URL,
    policy: { max_seats: 6, rejoin: true },
    halls: cinema([-1, 1, 2, 3, 4, 5, 6, 7]),
  });
  const context = await newContext(browser, SMALL_PHONE);
  await stubPoster(context);
  const page = await openPage(context, urlOf(opening));
  await waitForText(page, "#programme", "Winter Train");
  await joinAndEnter(page);

  const days = page.locator("#programme [name=day]");
  assert.equal(await days.count(), 7, "past dates must not be offered");
  await days.nth(1).click();
  assert.equal(await page.locator("#programme article", { hasText: "Long Harbour" }).locator("button").count(), 10);
  await page.locator("#programme [value=d2-h6-s3]").scrollIntoViewIfNeeded();
  await waitForText(page, "#programme [value=d2-h6-s3]", /6:00.PM –8:00.PM 24 left/);
  await assertAccessibleEverywhere(page, "cinema-times");
  await page.click("#programme [value=d2-h6-s3]");
  await waitForText(page, "#showing", "Anniversary Cut · Star Cinema Gangnam · Hall 6");

  for (const seat of ["A1", "A2", "A3", "A4"]) await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await assertInSight(page, "#held :is(select, [name^=confirm])");
  await page.selectOption("#held [name=type-A4]", "Youth");
  await waitForText(page, "#held .picked", "To pay at the venue₩63,000");
  await assertAccessibleEverywhere(page, "cinema-held");
  await service.operate("PUT", `${opening}/message`, { message: "The car park is closed this week. ".repeat(8) });
  await waitForText(page, "#message", "car park");
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await assertInSight(page, "#held :is(select, [name^=confirm])");

  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await assertInSight(page, "#bookings .code");
  assert.match(await download(page, "booking.ics"), /SUMMARY:The Long.*LOCATION:Star Cinema Gangnam · Hall 6/s);
  assert.match(await download(page, "ticket.html"), /Hall 6/);
  await service.operate("PATCH", `${opening}/showings/d2-h6-s3`, { venue: "Star Cinema Seocho" });
  await page.reload();
  await waitForText(page, "#bookings", "The venue has changed");
  await page.evaluate(() => scrollTo(0, 0));
  await assertInSight(page, "#bookings .code");
  await assertAccessibleEverywhere(page, "cinema-ticket");
  await closeContexts(context);
});

test("a ticket shows the amount due at the venue, also offline and on another device, until it is paid, and then its refund", async () => {
  const opening = await service.schedule({ opensInS: 0, halls: oneSmallHall(), policy: { cancel_until_s: 0 } });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, urlOf(opening));
  await joinAndEnter(page);
  for (const seat of ["A1", "A2"]) await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await page.click("#held [name^=confirm]");
  const due = "Pay ₩36,000 at the venue";
  await waitForText(page, "#bookings .due", due);
  await assertInSight(page, "#bookings .code");
  assert.ok((await download(page, "ticket.html")).includes(due));

  const key = `usher:${opening}:tickets`;
  const saved = await page.waitForFunction((/** @type {string} */ key) => {
    const [ticket] = JSON.parse(localStorage.getItem(key) ?? "[]");
    return ticket?.code && ticket;
  }, key);
  const { id, code } = await saved.jsonValue();
  await page.route("**/v1/**", (/** @type {import("playwright-core").Route} */ route) => route.abort());
  await page.reload();
  await assertInSight(page, "#saved .code");
  await waitForText(page, "#saved .due", due);
  await assertAccessible(page, "due-offline-phone");
  await page.unroute("**/v1/**");

  const friend = await newContext(browser, { ...SMALL_PHONE, locale: "ko-KR" });
  const shared = await openPage(friend, `${urlOf(opening)}#ticket=${code.code}`);
  await waitForText(shared, "#bookings .due", "현장에서 36,000원 결제");
  await assertInSight(shared, "#bookings .code");
  await assertAccessibleEverywhere(shared, "due-ko");

  await service.operate("PUT", `${opening}/bookings/${id}/payment`, { amount: krw(36_000) });
  await page.reload();
  await waitForText(page, "#bookings .payment", "Paid");
  await page.waitForSelector('[download="ticket.html"]');
  assert.match(await download(page, "ticket.html"), />Paid</);

  const refund = "its box office refunds ₩36,000";
  await page.click("#bookings [name^=cancel]");
  await waitForText(page, "#confirm-text", refund);
  await page.click("#confirm-go");
  await waitForText(page, "#bookings", refund);
  await page.reload();
  await waitForText(page, "#bookings", refund);
  await closeContexts(context, friend);
});

test("an opening whose showings are all past is shown as ended, not as sold out", async () => {
  const title = `Last week ${randomUUID()}`;
  const opening = await service.schedule({ opensInS: 0, title, halls: cinema([-1]) });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, urlOf(opening));
  await waitForText(page, "#headline", "Ticket sales have ended");
  await page.waitForSelector("#showing-notice");
  assert.doesNotMatch(await page.innerText("main"), /sold out|\d left|get in line/i);
  await assertAccessible(page, "cinema-ended-phone");
  await page.goto(`${service.base}/?list=true`);
  assert.equal(await page.locator("li", { hasText: title }).locator(".state").textContent(), "Sales ended");
  await closeContexts(context);
});

test("eight price categories differ in shape or lightness, on the map as in its legend", async () => {
  const names = range(8).map((index) => `Class ${index + 1}`);
  const rows = names.map((category, row) => ({
    row_number: "ABCDEFGH"[row],
    seats: range(12).map((seat) => ({ seat_guid: `${row}-${seat}`, seat_number: `${seat + 1}`, category })),
  }));
  const prices = Object.fromEntries(names.map((name, index) => [name, krw(170_000 - index * 20_000)]));
  const halls = {
    plans: { hall: { name: "Hall", categories: names.map((name) => ({ name })), zones: [{ rows }] } },
    details: { hall: { category_prices: prices } },
    showings: [{ showing: "evening", title: "Evening", starts_at: inHours(24), plan: "hall" }],
  };
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, urlOf(await service.schedule({ opensInS: 0, halls })));
  await page.waitForSelector("#lights .tone-8");
  await assertAccessible(page, "categories-waiting-desktop");
  await joinAndEnter(page);
  await page.waitForSelector('[data-seat="7-0"][data-state=free]');
  const looks = (/** @type {string} */ selector) =>
    page.locator(`${selector} .shape`).evaluateAll((/** @type {SVGGraphicsElement[]} */ shapes) =>
      shapes.slice(0, 8).map((shape) => {
        const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
        canvas.fillStyle = getComputedStyle(shape).fill;
        canvas.fillRect(0, 0, 1, 1);
        const [r, g, b] = [...canvas.getImageData(0, 0, 1, 1).data].map((value) => (value / 255) ** 2.2);
        return { shape: shape.tagName, luminance: 0.2126 * r + 0.7152 * g + 0.0722 * b };
      }),
    );
  const seats = await looks('[data-seat$="-0"]');
  assert.equal(seats.length, 8);
  for (const [index, one] of seats.entries()) {
    assert.ok((one.luminance + 0.05) / 0.05 >= 4.5, `price class ${index + 1} has too little contrast`);
    for (const other of seats
      .slice(index + 1)
      .filter((/** @type {{shape: string}} */ { shape }) => shape === one.shape))
      assert.ok((one.luminance + 0.05) / (other.luminance + 0.05) >= 1.5, JSON.stringify([one, other]));
  }
  assert.deepEqual([await looks("#prices"), await looks("#legend-list")], [seats, seats]);
  await page.click("#legend-title");
  await selectLanguage(page, "ko");
  await assertAccessibleEverywhere(page, "categories");
  await closeContexts(context);
});
