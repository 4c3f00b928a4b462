// @ts-check
// Browser tests of ticket types, delayed payments, the programme and blocked browser storage. fan-states.test.mjs
// covers staff actions.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  PHONE,
  POSTER_URL,
  admitGuests,
  assertAccessible,
  closeContexts,
  findShowing,
  hallsWithTicketTypes,
  inHours,
  joinAndEnter,
  krw,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  stubPoster,
  twoHalls,
  waitForScene,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = {
  ...PHONE,
  viewport: { width: 390, height: 664 },
  hasTouch: true,
  isMobile: true,
  timezoneId: "Asia/Seoul",
};

const { service, browser } = await startBrowserAndService({
  USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}&total={total}",
});

/** Waits until a visible element that matches `selector` contains `text`.
 * @type {(page: Page, selector: string, text: string) => Promise<void>} */
const waitForVisibleText = (page, selector, text) =>
  page.locator(selector, { hasText: text }).locator("visible=true").first().waitFor();
/** Simulates a return to the tab, which makes the page refresh at once instead of at its next poll. */
const returnToTab = (/** @type {Page} */ page) =>
  page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

function hallsWithVenue() {
  const halls = hallsWithTicketTypes();
  Object.assign(halls.showings[0], {
    venue: "Lumen Gangnam",
    region: "Seoul",
    time_zone: "Asia/Seoul",
    ends_at: inHours(26),
  });
  return halls;
}

/** @type {(context: any, opening: string) => Promise<Page>} */
async function openSeatWindow(context, opening) {
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await waitForScene(page, "open");
  await joinAndEnter(page);
  await page.waitForSelector('[data-seat="G7"][data-state="free"]');
  return page;
}

test("per-seat ticket types keep their held price, and a fan can rejoin after a cancelled showing", async () => {
  const opening = await service.schedule({
    opensInS: 1,
    policy: { cancel_until_s: 3_600, hold_for_s: 900, stay_for_s: 900 },
    halls: hallsWithVenue(),
    poster: POSTER_URL,
  });
  const context = await newContext(browser, SMALL_PHONE);
  await stubPoster(context);
  const page = await openSeatWindow(context, opening);
  const patchShowing = (/** @type {object} */ change) =>
    service.operate("PATCH", `${opening}/showings/evening`, change);
  const mapHeightShare = async () => ((await page.locator("#map").boundingBox())?.height ?? 0) / 664;
  assert.ok((await mapHeightShare()) >= 0.55, `map too small before choosing: ${await mapHeightShare()}`);
  for (const id of ["G7", "G8"]) await page.click(`[data-seat="${id}"]`);
  await page.selectOption("#chosen [name=type-G8]", "Youth");
  await waitForVisibleText(page, "#choice-total", "47,000원");
  await patchShowing({ prices: { category_prices: { Prime: krw(30_000) } } });
  await waitForVisibleText(page, "#choice-total", "50,000원");
  await waitForVisibleText(page, "#prices", "30,000원");
  assert.match((await page.getAttribute('[data-seat="G6"]', "aria-label")) ?? "", /30,000원/);
  assert.ok((await mapHeightShare()) >= 0.55, `map too small while choosing: ${await mapHeightShare()}`);
  await assertAccessible(page, "types-chosen-phone");
  await patchShowing({ prices: { category_prices: { Prime: krw(30_000) }, ticket_types: [{ name: "Adult" }] } });
  await waitForVisibleText(page, "#seat-notice", "권종");
  await patchShowing({ prices: { category_prices: { Prime: krw(30_000) } } });
  await page.selectOption("#chosen [name=type-G8]", "Youth");
  await page.click("#hold");
  await waitForVisibleText(page, "#held .picked", "50,000원");
  await patchShowing({ prices: { category_prices: { Prime: krw(99_000) } } });
  await page.waitForSelector('#held [name=type-G8] option:text("99,000")', { state: "attached" });
  await waitForVisibleText(page, "#held .picked", "50,000원");
  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings .code");
  await page.waitForSelector("#poster");
  await assertAccessible(page, "types-ticket-phone");
  assert.match(
    decodeURIComponent((await page.getAttribute('[download="ticket.html"]', "href")) ?? ""),
    /Lumen Gangnam, Seoul.*성인 30,000원.*청소년 20,000원.*50,000원/,
  );

  const storedHold = await page.evaluate(
    (key) => JSON.parse(localStorage.getItem(key) ?? "")[0],
    `usher:${opening}:holds`,
  );
  const booking = `${opening}/bookings/${storedHold.bookingId}`;
  await page.click("#bookings [name^=cancel]");
  await admitGuests(service, opening, { code: storedHold.code.code, seats: ["G7"] });
  await page.click("#confirm-go");
  await waitForVisibleText(page, "#seat-notice", "이미 입장한 티켓");

  await service.operate("DELETE", `${booking}/code`);
  await returnToTab(page);
  await waitForVisibleText(page, "#seat-live", "재발급되었습니다");
  assert.equal(await page.locator("#bookings [name^=cancel]").count(), 0, "a used ticket offers no cancellation");
  await page.click("#why");
  await waitForVisibleText(page, "#story li", "G열 7, 8번 좌석이 예매되었습니다");
  await waitForVisibleText(page, "#story li", "재발급");
  await page.click("#story-close");

  await patchShowing({ cancelled: true });
  await waitForVisibleText(page, "#bookings", "이 회차는 취소되었습니다");
  await page.click("#main-action");
  await waitForScene(page, "inside");
  await closeContexts(context);
});

test("a hold with a pending payment survives leaving, and the booking appears once it is paid", async () => {
  const opening = await service.schedule({
    opensInS: 1,
    policy: { payment: "merchant", max_payment_s: 259_200 },
    halls: hallsWithVenue(),
  });
  const context = await newContext(browser, DESKTOP);
  const page = await openSeatWindow(context, opening);
  await page.check("#prices [aria-label^=Prime]", { force: true });
  await page.click("#best-take");
  await page.locator("#held select").first().selectOption("Youth");
  await page.waitForSelector('#held a.main[href$="total=47000"]');
  await assertAccessible(page, "types-held-desktop");
  const hold = await page.getAttribute("#held section", "data-hold");
  await service.operate(
    "PUT",
    `${opening}/holds/${hold}/payments/${randomUUID()}`,
    { pay_by: inHours(20) },
    MERCHANT_KEY,
  );
  await waitForVisibleText(page, "#figure-label", "Pay by");
  assert.equal(await page.locator("#held :is(select, [name^=extend])").count(), 0);
  await page.click("#main-action");
  await waitForVisibleText(page, "#confirm-text", "your seats stay held");
  await page.click("#confirm-go");
  await waitForScene(page, "paying");
  await page.reload();
  await waitForScene(page, "paying");
  await waitForVisibleText(page, "#held", "Youth ₩20,000");
  await assertAccessible(page, "slow-payment-desktop");
  await service.settle(opening, hold);
  await page.reload();
  await waitForScene(page, "done");
  await waitForVisibleText(page, "#bookings", "₩47,000");
  await page.waitForSelector("#bookings .code");
  await closeContexts(context);
});

test("the programme filters showings, shows availability, and keeps a cancelled showing selected", async () => {
  const { plans, details } = twoHalls();
  Object.assign(details.small, { kinds: { A1: "house", A2: "house", A3: "house" } });
  const showings = [
    ["Seoul", "Lumen Gangnam"],
    ["Busan", "Lumen Haeundae"],
  ].flatMap(([region, venue]) =>
    [24, 27, 36, 39, 72].map((hours) => ({
      showing: `${region.toLowerCase()}-${hours}`,
      title: "Hall 2",
      venue,
      region,
      plan: "small",
      starts_at: inHours(hours),
    })),
  );
  const opening = await service.schedule({ opensInS: 1_800, halls: { plans, details, showings } });
  const context = await newContext(browser, { ...SMALL_PHONE, locale: "en-US" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await page.fill("#programme-search", "busan");
  await (await findShowing(page, "busan-72")).scrollIntoViewIfNeeded();
  assert.equal(await page.locator("#programme [value^=seoul]").count(), 0);
  await waitForVisibleText(page, "#programme [value=busan-72]", "21 left");
  await service.operate("PATCH", `${opening}/showings/busan-72/seats`, {
    block: [..."BCD"].flatMap((row) => [1, 2, 3, 4, 5, 6].map((seat) => row + seat)).concat("A4", "A5", "A6"),
    reason: "stage",
  });
  await waitForVisibleText(page, "#programme [value=busan-72]", "Sold out");
  await assertAccessible(page, "programme-sold-out-phone");
  await page.click("#programme [value=busan-72]");
  await waitForVisibleText(page, "#showing", "Lumen Haeundae");
  await service.operate("PATCH", `${opening}/showings/busan-72`, { cancelled: true });
  await page.reload();
  await waitForVisibleText(page, "#showing-notice", "This showing is cancelled");
  await waitForVisibleText(page, "#showing", "Lumen Haeundae");
  await closeContexts(context);
});

test("with site data blocked, the page gets live updates and warns that a reload loses the place", async () => {
  const opening = await service.schedule({ opensInS: 1_800 });
  const context = await newContext(browser, DESKTOP);
  // Simulates Chromium with all cookies blocked: localStorage and Web Locks throw a SecurityError.
  await context.addInitScript(() => {
    const securityError = () => new DOMException("Access is denied", "SecurityError");
    Object.defineProperty(window, "localStorage", {
      get() {
        throw securityError();
      },
    });
    if (navigator.locks) navigator.locks.request = () => Promise.reject(securityError());
  });
  const page = await context.newPage();
  await Promise.all([page.waitForRequest(/\/updates\?/), page.goto(`${service.base}/openings/${opening}`)]);
  await page.click("#main-action");
  await waitForVisibleText(page, "#reload-note", "you would lose your place");
  await service.operate("PATCH", `${opening}/showings/evening`, { cancelled: true });
  await waitForVisibleText(page, "#headline", "This event is cancelled");
  await page.goto(`${service.base}/?venue=Lumen Gangnam`);
  await waitForVisibleText(page, `#list [href$="${opening}"]`, "Cancelled");
  await closeContexts(context);
});

test("`seats_left` omits held, house and cancelled seats; a hold does not change `showings_version`", async () => {
  const opening = await service.schedule({ opensInS: 1_800, halls: twoHalls() });
  const listShowingsAfter = async (/** @type {{as_of: string}} */ { as_of: asOf }) =>
    pollOpening(service, opening, `/showings?seats_left=true&after=${asOf}`);
  const createHold = (/** @type {string} */ showing, /** @type {string[]} */ seats) =>
    service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats });
  // Of the large hall's 216 seats, one is blocked and one (A3) is a house seat, which is not on public sale.
  const afterFirstHold = await listShowingsAfter(await createHold("late", ["A1", "A2"]));
  assert.deepEqual(afterFirstHold.seats_left, { evening: 214, late: 22 });
  const afterSecondHold = await listShowingsAfter(await createHold("evening", ["G7"]));
  assert.deepEqual(
    [afterSecondHold.seats_left, afterSecondHold.showings_version],
    [{ evening: 213, late: 22 }, afterFirstHold.showings_version],
  );
  assert.equal(
    (await listShowingsAfter(await service.operate("PATCH", `${opening}/showings/evening/seats`, { free: ["A3"] })))
      .seats_left.evening,
    214,
  );
  assert.deepEqual(
    (await listShowingsAfter(await service.operate("PATCH", `${opening}/showings/late`, { cancelled: true })))
      .seats_left,
    { evening: 214, late: 0 },
  );
  assert.equal((await pollOpening(service, opening, "/showings")).seats_left, undefined);
  assert.equal(
    (await pollOpening(service, opening)).cancelled,
    undefined,
    "the opening must not count as cancelled while a showing remains",
  );
});
