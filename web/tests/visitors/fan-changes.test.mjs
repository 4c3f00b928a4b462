// @ts-check
// Ticket types, slow payments, the picker of showings and blocked site data. Staff actions are in fan-states.test.mjs.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP, MERCHANT_KEY, PHONE, POSTER, done, hallsWithTypes, inHours, joinAndEnter, known, looksWell, open, scene,
  startBrowserAndService, stubPoster, twoHalls, visitor, won,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = { ...PHONE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, timezoneId: "Asia/Seoul" };

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}&total={total}",
});

/** Waits until visible text is there.
 * @type {(page: Page, where: string, text: string) => Promise<void>} */
const shows = (page, where, text) => page.locator(where, { hasText: text }).locator("visible=true").first().waitFor();
/** The visitor returns to the tab, which saves waiting for the page's next poll. */
const lookAgain = (/** @type {Page} */ page) => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

function halls() {
  const made = hallsWithTypes();
  Object.assign(made.showings[0], { title: "Evening", venue: "Lumen Gangnam", region: "Seoul", time_zone: "Asia/Seoul", ends_at: inHours(26) });
  return made;
}

/** @type {(context: any, opening: string) => Promise<Page>} */
async function inside(context, opening) {
  const page = await open(context, `${service.base}/openings/${opening}`);
  await scene(page, "open");
  await joinAndEnter(page);
  await page.waitForSelector('[data-seat="G7"][data-state="free"]');
  return page;
}

test("ticket types are chosen per seat and keep their price, and a fan whose showing is cancelled gets in line again", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { cancel_until_s: 3_600, hold_for_s: 900, stay_for_s: 900 }, halls: halls(), poster: POSTER });
  const context = await visitor(browser, SMALL_PHONE);
  await stubPoster(context);
  const page = await inside(context, opening);
  const showing = (/** @type {object} */ change) => service.operate("PATCH", `${opening}/showings/evening`, change);
  const mapShare = async () => ((await page.locator("#map").boundingBox())?.height ?? 0) / 664;
  assert.ok(await mapShare() >= 0.55, `${await mapShare()} before choosing`);
  for (const id of ["G7", "G8"]) await page.click(`[data-seat="${id}"]`);
  await page.selectOption("#chosen [name=type-G8]", "Youth");
  await shows(page, "#choice-total", "47,000원");
  await showing({ prices: { category_prices: { Prime: won(30_000) } } });
  await shows(page, "#choice-total", "50,000원");
  await shows(page, "#prices", "30,000원");
  assert.match(await page.getAttribute('[data-seat="G6"]', "aria-label") ?? "", /30,000원/);
  assert.ok(await mapShare() >= 0.55, `${await mapShare()} while choosing`);
  await looksWell(page, "types-chosen-phone");
  await showing({ prices: { category_prices: { Prime: won(30_000) }, ticket_types: [{ name: "Adult" }] } });
  await shows(page, "#seat-notice", "권종");
  await showing({ prices: { category_prices: { Prime: won(30_000) } } });
  await page.selectOption("#chosen [name=type-G8]", "Youth");
  await page.click("#hold");
  await shows(page, "#held .picked", "50,000원");
  await showing({ prices: { category_prices: { Prime: won(99_000) } } });
  await page.waitForSelector('#held [name=type-G8] option:text("99,000")', { state: "attached" });
  await shows(page, "#held .picked", "50,000원");
  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings .code");
  await page.waitForSelector("#poster");
  await looksWell(page, "types-ticket-phone");
  assert.match(decodeURIComponent(await page.getAttribute('[download="ticket.html"]', "href") ?? ""), /Lumen Gangnam, Seoul.*성인 30,000원.*청소년 20,000원.*50,000원/);

  const kept = await page.evaluate((key) => JSON.parse(localStorage.getItem(key) ?? "")[0], `usher:${opening}:holds`);
  const booking = `${opening}/bookings/${kept.bookingId}`;
  await service.operate("PUT", `${opening}/check-ins/${randomUUID()}`, { code: kept.code.code, seats: ["G7"] });
  await page.click("#bookings [name^=cancel]");
  await page.click("#confirm-go");
  await shows(page, "#seat-notice", "이미 입장한 티켓");

  await service.operate("DELETE", `${booking}/code`);
  await lookAgain(page);
  await shows(page, "#seat-live", "재발급되었습니다");
  await page.click("#why");
  await shows(page, "#story li", "G열 7, 8번 좌석이 예매되었습니다");
  await shows(page, "#story li", "재발급");
  await page.click("#story-close");

  await showing({ cancelled: true });
  await shows(page, "#bookings", "이 회차는 취소되었습니다");
  await page.click("#main-action");
  await scene(page, "turn");
  await done(context);
});

test("seats wait for a slow payment after the visitor has left, and the booking is found later", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { payment: "merchant", max_payment_s: 259_200 }, halls: halls() });
  const context = await visitor(browser, DESKTOP);
  const page = await inside(context, opening);
  await page.check("#prices [aria-label^=Prime]", { force: true });
  await page.click("#best-take");
  await page.locator("#held select").first().selectOption("Youth");
  await page.waitForSelector('#held a.main[href$="total=47000"]');
  await looksWell(page, "types-held-desktop");
  const hold = await page.getAttribute("#held section", "data-hold");
  await service.operate("PUT", `${opening}/holds/${hold}/payments/${randomUUID()}`, { pay_by: inHours(20) }, MERCHANT_KEY);
  await shows(page, "#figure-label", "Pay by");
  assert.equal(await page.locator("#held :is(select, [name^=extend])").count(), 0);
  await page.click("#main-action");
  await shows(page, "#confirm-text", "your seats stay held");
  await page.click("#confirm-go");
  await scene(page, "paying");
  await page.reload();
  await scene(page, "paying");
  await shows(page, "#held", "Youth ₩20,000");
  await looksWell(page, "slow-payment-desktop");
  await service.settle(opening, hold);
  await page.reload();
  await scene(page, "done");
  await shows(page, "#bookings", "₩47,000");
  await page.waitForSelector("#bookings .code");
  await done(context);
});

test("a showing is picked by venue, date and time, with its seats left, and stays picked when it is cancelled", async () => {
  const { plans, details } = twoHalls();
  Object.assign(details.small, { kinds: { A1: "house", A2: "house", A3: "house" } });
  const showings = [["Seoul", "Lumen Gangnam"], ["Busan", "Lumen Haeundae"]].flatMap(([region, venue]) => [24, 27, 48, 51, 72].map((hours) => (
    { showing: `${region.toLowerCase()}-${hours}`, title: "Hall 2", venue, region, plan: "small", starts_at: inHours(hours) }
  )));
  const opening = await service.schedule({ opensInS: 1_800, halls: { plans, details, showings } });
  const context = await visitor(browser, { ...SMALL_PHONE, locale: "en-US" });
  const page = await open(context, `${service.base}/openings/${opening}`);
  await page.click("#showing");
  await page.fill("#picker-search", "busan");
  await page.selectOption("#picker-day", { index: await page.locator("#picker-day option").count() - 1 });
  await shows(page, "#picker [value=busan-72]", "21 left");
  await service.operate("PATCH", `${opening}/showings/busan-72/seats`, { block: [..."BCD"].flatMap((row) => [1, 2, 3, 4, 5, 6].map((seat) => row + seat)).concat("A4", "A5", "A6"), reason: "stage" });
  await shows(page, "#picker [value=busan-72]", "Sold out");
  await looksWell(page, "picker-phone");
  await page.click("#picker [value=busan-72]");
  await shows(page, "#showing", "Lumen Haeundae");
  await service.operate("PATCH", `${opening}/showings/busan-72`, { cancelled: true });
  await page.reload();
  await shows(page, "#showing-notice", "This showing is cancelled");
  await shows(page, "#showing", "Lumen Haeundae");
  await done(context);
});

test("a browser that blocks site data gets live news, and is told that a reload loses the place", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const context = await visitor(browser, DESKTOP);
  // What Chromium does when all cookies are blocked.
  await context.addInitScript(() => {
    const denied = () => new DOMException("Access is denied", "SecurityError");
    Object.defineProperty(window, "localStorage", { get() { throw denied(); } });
    if (navigator.locks) navigator.locks.request = () => Promise.reject(denied());
  });
  const page = await context.newPage();
  await Promise.all([page.waitForRequest(/\/updates\?/), page.goto(`${service.base}/openings/${opening}`)]);
  await page.click("#main-action");
  await shows(page, "#reload-note", "you would lose your place");
  await service.operate("PATCH", `${opening}/showings/evening`, { cancelled: true });
  await shows(page, "#headline", "This event is cancelled");
  await page.goto(`${service.base}/`);
  await shows(page, `#list [href$="${opening}"]`, "Cancelled");
  await done(context);
});

test("seats left follow holds, leave out house seats and cancelled showings, and do not change the list's version", async () => {
  const opening = await service.schedule({ opensInS: 1_800, halls: twoHalls() });
  const listed = async (/** @type {{as_of: string}} */ { as_of: asOf }) => known(service, opening, `/showings?seats_left=true&after=${asOf}`);
  const hold = (/** @type {string} */ showing, /** @type {string[]} */ seats) => service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats });
  // Of the large hall's 216 seats one is blocked, and A3 is the house's.
  const first = await listed(await hold("late", ["A1", "A2"]));
  assert.deepEqual(first.seats_left, { evening: 214, late: 22 });
  const second = await listed(await hold("evening", ["G7"]));
  assert.deepEqual([second.seats_left, second.showings_version], [{ evening: 213, late: 22 }, first.showings_version]);
  assert.equal((await listed(await service.operate("PATCH", `${opening}/showings/evening/seats`, { free: ["A3"] }))).seats_left.evening, 214);
  assert.deepEqual((await listed(await service.operate("PATCH", `${opening}/showings/late`, { cancelled: true }))).seats_left, { evening: 214, late: 0 });
  assert.equal((await known(service, opening, "/showings")).seats_left, undefined);
  assert.equal((await known(service, opening)).cancelled, undefined, "one showing is still on");
});
