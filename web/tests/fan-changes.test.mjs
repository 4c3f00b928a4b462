// @ts-check
// The visitors' page stays true while staff and the shop change prices, showings and bookings: live, and after a reload.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import { twoHalls } from "./halls.mjs";
import { DESKTOP, MERCHANT_KEY, PHONE, Service, done, launch, looksWell, open, scene, visitor } from "./service.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = { ...PHONE, viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true, timezoneId: "Asia/Seoul" };
const POSTER = "https://posters.example/film.svg";

/** @type {any} */
let service;
/** @type {import("playwright-core").Browser} */
let browser;
before(async () => {
  [service, browser] = [await Service.start({ USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}&total={total}" }), await launch()];
});
after(async () => {
  await browser.close();
  await service.stop();
});

const won = (/** @type {number} */ amount) => ({ amount, currency: "KRW" });
const inHours = (/** @type {number} */ hours) => new Date(Date.now() + hours * 3_600_000).toISOString();
/** Waits until visible text is there.
 * @type {(page: Page, where: string, text: string) => Promise<void>} */
const shows = (page, where, text) => page.locator(where, { hasText: text }).locator("visible=true").first().waitFor();
/** The visitor returns to the tab, which saves waiting for the page's next poll. */
const lookAgain = (/** @type {Page} */ page) => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

function halls() {
  /** @type {any} */
  const made = twoHalls();
  made.details.large.ticket_types = [{ name: "Adult", titles: { ko: "성인" } }, { name: "Youth", titles: { ko: "청소년" }, category_prices: { Prime: won(20_000) } }];
  Object.assign(made.showings[0], { title: "Evening", venue: "Lumen Gangnam", region: "Seoul", time_zone: "Asia/Seoul", ends_at: inHours(26) });
  return made;
}

/** @type {(context: any, opening: string) => Promise<Page>} */
async function inside(context, opening) {
  const page = await open(context, `${service.base}/openings/${opening}`);
  for (const name of ["open", "turn"]) {
    await scene(page, name);
    await page.click("#main-action");
  }
  await page.waitForSelector('[data-seat="G7"][data-state="free"]');
  return page;
}

test("ticket types are chosen per seat, and the ticket follows whatever staff do to it", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { cancel_until_s: 3_600, hold_for_s: 900, stay_for_s: 900 }, halls: halls(), poster: POSTER });
  const [context, friend] = [await visitor(browser, SMALL_PHONE), await visitor(browser, DESKTOP)];
  for (const each of [context, friend]) {
    await each.route(POSTER, (/** @type {any} */ route) => route.fulfill({ contentType: "image/svg+xml", body: '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="600"><rect width="400" height="600" fill="peru"/></svg>' }));
  }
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
  const sent = await open(friend, `${service.base}/openings/${opening}#ticket=${kept.code.code}`);
  await shows(sent, "#bookings", "Youth ₩20,000");
  await service.operate("PUT", `${opening}/check-ins/${randomUUID()}`, { code: kept.code.code, seats: ["G7"] });
  await page.click("#bookings [name^=cancel]");
  await page.click("#confirm-go");
  await shows(page, "#seat-notice", "이미 입장한 티켓");

  /** @type {[() => Promise<unknown>, string, string, string][]} What staff do; what the buyer reads; where the friend reads what. */
  const actions = [
    [() => showing({ starts_at: inHours(48) }), "일시가 변경되었습니다", "#bookings", "The time has changed"],
    [() => service.operate("PATCH", booking, { seats: ["G7", "G6"] }), "좌석이 변경되었습니다", "#bookings", "Your seats have changed"],
    [() => service.operate("DELETE", `${booking}/code`), "재발급되었습니다", "#seat-notice", "code was replaced"],
  ];
  for (const [act, own, where, friends] of actions) {
    await act();
    for (const each of [page, sent]) await lookAgain(each);
    await shows(page, "#seat-live", own);
    await shows(sent, where, friends);
  }
  assert.equal(await sent.locator("#bookings .code").count(), 0);
  await Promise.all([page.reload(), sent.reload()]);
  for (const [, own] of actions) await shows(page, "#bookings", own);
  await shows(sent, "#seat-notice", "code was replaced");
  await page.waitForSelector("#bookings .code");
  await page.click("#why");
  await shows(page, "#story li", "G열 7, 8번 좌석이 예매되었습니다");
  await shows(page, "#story li", "재발급");
  await page.click("#story-close");

  await showing({ cancelled: true });
  for (const arrive of [() => {}, () => page.reload()]) {
    await arrive();
    await shows(page, "#bookings", "이 회차는 취소되었습니다");
    await shows(page, "#seat-live", "이 회차는 취소되었습니다");
    assert.equal(await page.locator("#bookings .code").count(), 0);
  }
  await looksWell(page, "ticket-called-off-phone");
  await page.click("#main-action");
  await scene(page, "turn");
  await done(context, friend);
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

test("a hold says that its showing is postponed or cancelled, and then cannot be paid for", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { payment: "merchant" }, halls: halls() });
  const context = await visitor(browser, SMALL_PHONE);
  const page = await inside(context, opening);
  await page.click("#best-take");
  await page.waitForSelector("#held a.main");
  await looksWell(page, "types-held-phone");
  await service.operate("PATCH", `${opening}/showings/evening`, { starts_at: inHours(48) });
  await shows(page, "#held", "일시가 변경되었습니다");
  await service.operate("PATCH", `${opening}/showings/evening`, { cancelled: true });
  for (const arrive of [() => {}, () => page.reload()]) {
    await arrive();
    await shows(page, "#held, #showing-notice", "이 회차는 취소되었습니다");
    assert.equal(await page.locator(":is(#held a.main, #best-take):visible").count(), 0);
  }
  await done(context);
});

test("a showing is picked by venue, date and time, and stays picked when it is postponed or cancelled", async () => {
  const { plans, details } = twoHalls();
  const showings = [["Seoul", "Lumen Gangnam"], ["Busan", "Lumen Haeundae"]].flatMap(([region, venue]) => [24, 27, 48, 51, 72].map((hours) => (
    { showing: `${region.toLowerCase()}-${hours}`, title: "Hall 2", venue, region, plan: "small", starts_at: inHours(hours) }
  )));
  const opening = await service.schedule({ opensInS: 1_800, halls: { plans, details, showings } });
  const context = await visitor(browser, { ...SMALL_PHONE, locale: "en-US" });
  const page = await open(context, `${service.base}/openings/${opening}`);
  await page.click("#showing");
  await page.fill("#picker-search", "busan");
  await page.selectOption("#picker-day", { index: await page.locator("#picker-day option").count() - 1 });
  await looksWell(page, "picker-phone");
  await page.click("#picker [value=busan-72]");
  await shows(page, "#showing", "Lumen Haeundae");
  for (const [change, news] of /** @type {[object, string][]} */ ([[{ starts_at: inHours(96) }, "The time has changed"], [{ cancelled: true }, "This showing is cancelled. Please choose another"]])) {
    await service.operate("PATCH", `${opening}/showings/busan-72`, change);
    await shows(page, "#showing-notice[role=alert]", news);
    await page.reload();
    await shows(page, "#showing-notice", news);
    await shows(page, "#showing", "Lumen Haeundae");
  }
  assert.equal(await page.isVisible("#hall-aside"), false, "no seats are left in a cancelled showing");
  await looksWell(page, "showing-called-off-phone");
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
  await done(context);
});
