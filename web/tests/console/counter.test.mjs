// @ts-check
// Tests the counter's refunds, searches and moves, and commands whose response is lost.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  MERCHANT_KEY,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  goToList,
  goToScreen,
  joinAndBook,
  pollOpening,
  submitField,
  waitForText,
} from "../support/index.mjs";
import { EMPTY_DRAWER, drawerOf, find, openCounter, rowsOf, sell, service } from "./exchange-fixtures.mjs";

/** @param {import("playwright-core").Page} page @param {string} seat */
async function selectSeat(page, seat) {
  await goToScreen(page, "hall");
  await page.click("[data-showings] [href$='showing=evening']");
  await page.click(`[data-seat=${seat}]`);
}

/** Pays by cash in the open dialog. The request arrives, but no response does until the returned function is called.
 * @param {import("playwright-core").Page} page */
async function payWithoutResponse(page) {
  let isOffline = true;
  await page.route(/\/payment\?/, (route) => (isOffline ? route.fetch().then(() => route.abort()) : route.continue()));

  await page.click("dialog [name=cash]");
  await waitForText(page, "#answer.refused", "not confirmed yet, and the console keeps checking");
  return () => (isOffline = false);
}

test("an online payment's refund can only be taken over, and not once the shop has paid it", async () => {
  const { week, context, page } = await openCounter("Jeju");
  const [first, second] = await Promise.all(
    ["C5", "C6"].map((seat) => joinAndBook(service, week, [seat], { payment: `pay-${seat}` })),
  );
  for (const { booking } of [first, second]) await service.operate("DELETE", `${week}/bookings/${booking}`);
  await rowsOf(week, "refunds");
  await goToScreen(page, "lists");
  await goToList(page, "refunds");

  await page.click(`[name=take-over][value="${first.booking}.0"]`);
  assert.equal(await page.locator("#lists [name=paid]").count(), 0);
  await waitForText(page, "dialog", /paid online.*paid out of today's till/);
  await assertAccessibleFullPage(page, "take-over-phone", PHONE.viewport);
  await page.click("dialog [name=cash]");
  await waitForText(page, "#answer", "give back ₩27,000 (Cash)");
  await waitForText(page, "#lists tbody tr", /refunded at the venue.*\(Cash\)/);

  await page.click(`[name=take-over][value="${second.booking}.0"]`);
  await service.operate("PUT", `${week}/refunds/${second.booking}.0/payment`, undefined, MERCHANT_KEY);
  await page.click("dialog [name=cash]");
  await waitForText(page, "#answer.refused", "Do not pay this out: the shop has already refunded it");

  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, cash: -27_000 });
  await closeContexts(context);
});

test("a refund that the shop reports as failed is shown as the counter's to repay", async () => {
  const { week, context, page } = await openCounter("Mokpo");
  const { booking } = await joinAndBook(service, week, ["C5"], { payment: "pay-C5" });
  await service.operate("DELETE", `${week}/bookings/${booking}`);
  for (const method of ["PUT", "DELETE"])
    await service.operate(method, `${week}/refunds/${booking}.0/payment`, undefined, MERCHANT_KEY);
  await pollOpening(service, week, "/refunds", ({ refunds }) => refunds[0]?.failed);
  await goToScreen(page, "lists");
  await goToList(page, "refunds");

  await waitForText(page, "[name=take-over]", "Online refund failed: repay ₩27,000");
  await page.click("[name=take-over]");
  await waitForText(page, "dialog", "only staff can repay it");
  await assertAccessibleFullPage(page, "failed-refund-phone", PHONE.viewport);
  await page.click("dialog [name=cash]");
  await waitForText(page, "#answer", "give back ₩27,000 (Cash)");

  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, cash: -27_000 });
  await closeContexts(context);
});

test("the list of refunds has the due ones first, on all its pages", async () => {
  const { week, context, page } = await openCounter("Busan");
  const seats = ["C", "D", "E", "F"].flatMap((row) => Array.from({ length: 13 }, (_, at) => `${row}${at + 1}`));
  const sales = await Promise.all(seats.map((seat) => sell(week, [seat])));
  await Promise.all(sales.map(({ booking }) => service.operate("DELETE", `${week}/bookings/${booking}`)));
  await Promise.all(
    sales.slice(0, 26).map(({ booking }) => service.operate("PUT", `${week}/refunds/${booking}.0/payment`)),
  );
  await rowsOf(week, "refunds");
  const areDue = () =>
    page.$$eval("#lists tbody tr", (rows) => rows.map((row) => Boolean(row.querySelector("button"))));

  await goToScreen(page, "lists");
  await goToList(page, "refunds");
  await waitForText(page, "#lists .pages", /50.*52/);
  assert.deepEqual(await areDue(), [...Array(26).fill(true), ...Array(24).fill(false)]);
  await waitForText(page, "#lists tbody tr", "box office (Till) · Card");

  await page.click("[name=next]");
  await waitForText(page, "#lists .pages", /51.*52.*52/);
  assert.deepEqual(await areDue(), [false, false]);
  await closeContexts(context);
});

test("Find has a sale's method and types, and finds it by a former reference, a cancelled seat or its note", async () => {
  const { week, context, page } = await openCounter("Daegu");
  const sold = await sell(week, ["C5", "C6"], { C6: "Youth" });
  await find(page, sold);
  await waitForText(page, ".say .facts", "box office (Till) · Card");

  await page.click("#find [name=cancel-seat]");
  await page.selectOption("dialog [name=seat]", { label: "Floor C6 · Youth · ₩20,000" });
  await confirmDialog(page);
  await waitForText(page, "dialog", "Method of payment: Card.");
  await page.click("dialog [name=cash]");
  await waitForText(page, ".say blockquote", /₩20,000 was refunded \(.*, Cash\)/);

  const { reference } = await service.operate("DELETE", `${week}/bookings/${sold.booking}/code`);
  await rowsOf(week, "bookings");
  for (const query of ["C6", "tILL", sold.reference]) {
    await submitField(page, "#wanted", query);
    await page.waitForURL((url) => url.searchParams.get("q") === query);
    await waitForText(page, ".answer h2", `${reference} is booked: Floor C5`);
  }
  await waitForText(page, ".answer .alarm", `${sold.reference} was reissued`);
  await closeContexts(context);
});

test("moving a couple off a broken seat blocks only that one", async () => {
  const { week, context, page } = await openCounter("Ulsan");
  await sell(week, ["C5", "C6"]);
  await selectSeat(page, "C5");

  await page.click("#seat [name=move]");
  for (const seat of ["D5", "D6"]) await page.click(`[data-seat=${seat}]`);
  await page.fill("#move [name=block]", "a broken back");
  assert.equal(await page.locator("#move [name=block-seat]:checked").count(), 0);
  await page.check("#move [name=block-seat][value=C6]");
  await assertAccessibleFullPage(page, "move-broken-seat");
  await page.click("#move .main");

  await page.waitForSelector("[data-seat=C6][data-state=blocked]");
  assert.equal(await page.getAttribute("[data-seat=C5]", "data-state"), "free");
  await closeContexts(context);
});

test("a sale whose response is lost is reported as recorded", async () => {
  const { week, context, page } = await openCounter("Suwon");
  await selectSeat(page, "C5");
  await page.route(/\/bookings\/.*method=/, (route) => route.fetch().then(() => route.abort()));

  await page.click("#seat [name=book]");
  await page.click("dialog [name=cash]");

  await waitForText(page, "#answer:not(.refused)", "The sale of C5 was recorded");
  const [{ reference }] = await rowsOf(week, "bookings");
  await waitForText(page, "#answer", reference);
  await waitForText(page, "#seat .facts", "Cash");
  await closeContexts(context);
});

test("a refund whose response is lost is confirmed once the connection is back", async () => {
  const { week, context, page } = await openCounter("Pohang");
  const sold = await sell(week, ["C5"]);
  await service.operate("DELETE", `${week}/bookings/${sold.booking}`);
  await rowsOf(week, "refunds");
  await find(page, sold);

  await page.click("#find [name=refund]");
  const reconnect = await payWithoutResponse(page);
  reconnect();

  await waitForText(page, "#answer:not(.refused)", `Now give back ₩27,000 (Cash) for ${sold.reference}`);
  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, cash: -27_000 });
  await closeContexts(context);
});

test("a payment whose response is lost is reported as recorded, not as another till's", async () => {
  const { week, context, page } = await openCounter("Gumi");
  const booked = await joinAndBook(service, week, ["C5"]);
  await rowsOf(week, "bookings");
  await find(page, booked);

  await page.click("#find [name=pay]");
  const reconnect = await payWithoutResponse(page);
  reconnect();

  await waitForText(page, "#answer:not(.refused)", `Recorded the payment of ₩27,000 for ${booked.reference}`);
  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, cash: 27_000 });
  await closeContexts(context);
});
