// Browser tests of examples/shop with a real usher.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { after, before, test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  PHONE,
  SAFE_DEADLINE_S,
  assertAccessible,
  closeContexts,
  eventually,
  joinAndEnter,
  joinAndHold,
  newContext,
  openPage,
  startBrowserAndService,
  tempDir,
  twoHalls,
  waitForScene,
  waitUntil,
} from "../support/index.mjs";
import { addShowing, nationalSale, waitForVenue } from "../visitors/national-sale.mjs";
import { Relay, webhookReceiversSetting, startShop } from "./shop-fixtures.mjs";

const shopRelay = new Relay();
await shopRelay.listen();
const { service, browser } = await startBrowserAndService({
  USHER_PAGES__PAYMENT_URL: `${shopRelay.base}/pay?opening={opening}&hold={hold}&payment={payment}`,
  USHER_PAGES__WAITLIST_URL: `${shopRelay.base}/waitlist?opening={opening}&ticket={ticket}`,
  USHER_WEBHOOKS__RECEIVERS: webhookReceiversSetting(shopRelay.base),
});
const usherRelay = new Relay();
usherRelay.target = service.base;
await usherRelay.listen();
let shop;
before(async () => {
  shop = await startShop(tempDir(), usherRelay.base, { RETURN_URL: `${service.base}/openings/{opening}` });
  shopRelay.target = shop.base;
});
after(async () => {
  await shop?.stop("SIGKILL");
  shopRelay.close();
  usherRelay.close();
});

/** Waits until the opening's latest order is in `state`, and returns the order. */
const waitForOrder = (opening, state) =>
  eventually(async () => {
    const orders = await (await fetch(`${shop.base}/orders`)).json();
    const latest = orders.findLast((candidate) => candidate.opening === opening);
    assert.equal(latest?.state, state);
    return latest;
  });

/**
 * Keeps a short hold from expiring while a slow browser navigates to the shop, by starting a payment that is hidden
 * from the page. Returns a function that ends the payment, and returns the hold's original deadline.
 */
async function startPlaceholderPayment(context, opening) {
  let payment;
  let expiresAt;
  await context.route(/\/holds\/[^/?]+(\?|$)/, async (route) => {
    const response = await route.fetch();
    if (!payment) {
      payment = `${opening}/holds/${new URL(response.url()).pathname.split("/").at(-1)}/payments/${randomUUID()}`;
      await service.operate("PUT", payment, {}, MERCHANT_KEY);
      // The hold keeps its original short deadline. The longer `hold_for_s` applies only when the hold is extended.
      await service.operate("PATCH", `${opening}/policy`, { hold_for_s: 300 });
      expiresAt = Date.parse((await response.json()).expires_at);
    }
    await route.fulfill({ response, json: { ...(await response.json()), paying: false } });
  });
  return async () => {
    await context.unrouteAll({ behavior: "ignoreErrors" });
    await service.operate("DELETE", payment, undefined, MERCHANT_KEY);
    return expiresAt;
  };
}

/** Delays the shop's booking requests in `opening`. Returns a function that lets them through to usher. */
function delayBookings(opening) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  usherRelay.handle = async (call) => {
    if (call.method === "PUT" && call.path.includes(`/${opening}/bookings/`)) await released;
    return usherRelay.forward(call);
  };
  return release;
}

/** Schedules an opening in which the shop takes payments, and holds G7 and G8 in a new visitor's browser. */
async function holdTwoSeats(device, policy = {}) {
  const opening = await service.schedule({
    opensInS: 1,
    policy: { payment: "merchant", ...policy },
    halls: twoHalls(),
  });
  const context = await newContext(browser, device);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await joinAndEnter(page);
  for (const id of ["G7", "G8"]) {
    await page.locator(`[data-seat="${id}"][data-state="free"]`).click();
  }
  const endPlaceholderPayment = policy.hold_for_s ? await startPlaceholderPayment(context, opening) : null;
  await page.click("#hold");
  return { opening, context, page, endPlaceholderPayment };
}

/** Follows the link from usher's page to the shop, and waits for the payment form. */
async function goToPaymentPage(page) {
  await page.click("#held a.main");
  await page.waitForSelector("#cards:not([hidden])");
}

const waitForBooking = (page) =>
  page.waitForFunction(() => document.getElementById("bookings")?.textContent.match(/G7|G열 7/));

test("a visitor books at a discount by bank transfer, and cancelling refunds the discounted amount", async () => {
  const { opening, context, page } = await holdTwoSeats(DESKTOP, { max_payment_s: 86_400 });
  await page.waitForSelector("#held a.main");
  await assertAccessible(page, "shop-held");
  await goToPaymentPage(page);
  assert.ok(!page.url().includes("pass="), "the pass must be removed from the URL");
  assert.match(await page.textContent("#seats"), /row G, seat 7.*row G, seat 8/s);
  assert.match(await page.textContent("#sum"), /₩54,000/);
  await page.fill("[name=code]", "fan10");
  await page.click("#discount button");
  await page.waitForSelector("#sum:text('₩48,600')");
  await assertAccessible(page, "shop-payment");
  await page.click("[value=transfer]");
  await page.waitForSelector("#bank:not([hidden])");
  await page.reload();
  await page.click("[value=arrives]");
  await waitForScene(page, "done");
  await waitForBooking(page);
  const paidOrder = await waitForOrder(opening, "booked");

  await service.operate("DELETE", `${opening}/bookings/${paidOrder.booking}`, undefined, MERCHANT_KEY);
  assert.equal((await waitForOrder(opening, "paid back")).refunded, 48_600);
  await closeContexts(context);
});

test("a guest pays, returns in another browser, and has the ticket there", async () => {
  const { opening, context, page } = await holdTwoSeats(PHONE, { max_payment_s: 86_400 });
  await goToPaymentPage(page);
  const returnAddress = await page.getAttribute("#back", "href");
  await page.click("[value=transfer]");
  const { reference, booking } = await waitForOrder(opening, "pending");
  await closeContexts(context);

  const bankApp = await newContext(browser, PHONE);
  const returned = await openPage(bankApp, returnAddress);
  await returned.locator("h1", { hasText: "Waiting for your payment" }).waitFor();
  await fetch(`${shop.base}/bank`, { method: "POST", body: JSON.stringify({ reference, transfer: "arrives" }) });
  await waitForBooking(returned);
  await returned.waitForSelector("#bookings .code");
  await assertAccessible(returned, "shop-returned");

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await returned.goto(returnAddress);
  assert.equal(await returned.textContent("h1"), "Your booking was cancelled");
  await assertAccessible(returned, "shop-returned-cancelled");
  await closeContexts(bankApp);
});

test("after a payment, the Back button does not lead to the order", async () => {
  const { context, page } = await holdTwoSeats(PHONE);
  await goToPaymentPage(page);
  await page.click("#back");
  await goToPaymentPage(page);
  await page.click("[value=good]");
  await waitForBooking(page);
  const { entries } = await (await context.newCDPSession(page)).send("Page.getNavigationHistory");
  assert.doesNotMatch(entries.map(({ url }) => url).join(), /\/(pay|return)\?/);
  await closeContexts(context);
});

test("after a declined card, the visitor keeps the hold and can pay with another card", async () => {
  const { opening, context, page } = await holdTwoSeats(PHONE);
  await goToPaymentPage(page);
  const paymentUrl = page.url();
  await page.goto(`${service.base}/openings/${opening}`);
  await page.click("#held a[id^=pay-]");
  await page.waitForSelector("#cards:not([hidden])");
  assert.equal(page.url(), paymentUrl, "going back to the shop must continue the same payment");
  await page.click("[value=declined]");
  await page.waitForFunction(() => document.getElementById("seat-notice")?.textContent.includes("승인되지"));
  assert.ok(!page.url().includes("declined"), "the payment result must be removed from the URL");
  await page.waitForSelector("#held h2");
  await assertAccessible(page, "shop-declined");
  await goToPaymentPage(page);
  await page.click("[value=good]");
  await waitForBooking(page);
  await waitForOrder(opening, "booked");
  await closeContexts(context);
});

test("a visitor cancels on the provider's page, abandons it, and then pays there", async () => {
  const { opening, context, page } = await holdTwoSeats(PHONE);
  await goToPaymentPage(page);
  await page.click("[value=hosted]");
  await page.waitForSelector("#test-cards");
  await assertAccessible(page, "shop-provider");
  await page.click("[value=cancel]");
  await goToPaymentPage(page);
  await page.click("[value=hosted]");
  await page.waitForSelector("#test-cards");

  await page.goto(`${service.base}/openings/${opening}`);
  await page.click("#held a[id^=pay-]");
  await page.click("#resume button");
  await page.click("#test-cards [value=good]");
  await waitForBooking(page);
  await waitForOrder(opening, "booked");
  await closeContexts(context);
});

test("a payment that completes after the hold's original deadline still books the seats", async () => {
  const { opening, context, page, endPlaceholderPayment } = await holdTwoSeats(DESKTOP, {
    hold_for_s: SAFE_DEADLINE_S,
    late_payment_grace_s: 0,
  });
  await goToPaymentPage(page);
  const originalDeadline = await endPlaceholderPayment();
  // The card takes eight seconds, so a slow browser could return to a page that already shows the booking.
  const releaseBookings = delayBookings(opening);
  await page.click("[value=hosted]");
  await page.click("[value=slow]");
  await page.locator("h1", { hasText: /Waiting for your payment|Your payment has arrived/ }).waitFor();
  await waitUntil("the original deadline has passed", () => Date.now() > originalDeadline);
  releaseBookings();
  await waitForBooking(page);
  const { seats } = await waitForOrder(opening, "booked");
  assert.deepEqual(seats, ["G7", "G8"]);
  await closeContexts(context);
});

test("the shop notifies a waitlisted visitor who closed the page when a seat becomes available", async () => {
  const policy = {
    payment: "merchant",
    only_while_seats_last: true,
    waitlist_enter_within_s: 3_600,
    enter_within_s: 3_600,
  };
  const opening = await service.schedule({ opensInS: 0, policy });
  const { hold } = await joinAndHold(service, opening, ["G6", "G7", "G8"]);
  const { booking } = await service.settle(opening, hold);

  const context = await newContext(browser, { ...PHONE, viewport: { width: 390, height: 664 } });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await waitForScene(page, "sold-out");
  await page.click("[data-does=join]");
  await page.waitForSelector("[data-does=waitlist]");
  await assertAccessible(page, "waitlist-offer-phone");
  await page.click("[data-does=waitlist]");
  await page.fill("[name=email]", "kim@example.com");
  assert.match(new URL(page.url()).search + new URL(page.url()).hash, /^\?opening=[\w-]+&ticket=[0-9a-f]{64}$/);
  await assertAccessible(page, "waitlist-shop-phone");
  await page.click("button");
  await page.locator("#live", { hasText: "이 페이지를 닫아도 됩니다" }).waitFor({ state: "attached" });
  await assertAccessible(page, "waitlisted-phone");
  await page.close();

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  const link = await eventually(async () => /mail to kim@example.com: .* Open (\S+) /.exec(shop.stdout)[1]);
  await waitForScene(await openPage(context, link), "turn");
  await closeContexts(context);
});

test("the shop tells a fan who waits for her cinema of each call, with the cinema and the seats", async () => {
  const { opening, booking } = await nationalSale(service);
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}?showing=riverside`);
  await waitForVenue(page);
  await assertAccessible(page, "national-contact-phone");
  await page.click("[data-does=leaveContact]");
  await page.fill("[name=email]", "lee@example.com");
  await page.click("button");
  await waitForScene(page, "venue-wait");
  await closeContexts(context);

  const mails = () => shop.stdout.match(/mail to lee@example.com: 2 seats are set aside for you at Riverside/g) ?? [];
  await addShowing(service, opening, "extra");
  await waitUntil("she is told of her call", () => mails().length === 1);

  await service.operate("PATCH", `${opening}/showings/extra`, { cancelled: true });
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitUntil("she is told of her next call", () => mails().length === 2);
});
