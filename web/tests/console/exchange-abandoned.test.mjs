// @ts-check
// Tests what an exchange that was left half done means for the money, the seats and the other tills.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { assertAccessibleFullPage, closeContexts, confirmDialog, signIn, waitForText } from "../support/index.mjs";
import {
  CANCELLATION,
  EMPTY_DRAWER,
  bookedSeats,
  chooseNewSeats,
  drawerOf,
  find,
  interruptAt,
  openCounter,
  openTwoTills,
  rowsOf,
  sell,
  service,
  settleBy,
  waitForStep,
} from "./exchange-fixtures.mjs";

/** @import { Page } from "playwright-core" */

/** Exchanges seats for dearer ones in cash, and stops before the old booking is cancelled.
 * @param {Page} page @param {{week: string, next: string, key: string}} counter */
async function sellWithoutCancelling(page, { week, next, key }, oldSeats = ["A5"], newSeats = ["C5"]) {
  const old = await sell(week, oldSeats);
  await chooseNewSeats(page, old, newSeats);
  await interruptAt(page, ...CANCELLATION, false, () => settleBy(page, "cash"));
  await signIn(page, key);
  await waitForStep(page, "interrupted");

  const [sold] = await rowsOf(next, "bookings");
  return { old, sold };
}

test("cancelling the new booking while the old one is valid reverses only the difference, at any till", async () => {
  const tills = await openTwoTills("Jeju");
  const { week, next, first, second } = tills;
  const { sold } = await sellWithoutCancelling(first, tills);

  await find(second, sold);
  await second.click("#find [name=cancel]");
  await waitForText(second, "dialog", "Only the difference is reversed: Give back ₩9,000 (Cash)");
  assert.doesNotMatch(await second.innerText("dialog"), /27,000/);
  await confirmDialog(second);
  await waitForText(second, "dialog", "This refund belongs to an exchange");
  await confirmDialog(second);
  await waitForText(second, "[data-step=reversal]", /^Give back ₩9,000 \(Cash\).*the key “jeju”/);
  await assertAccessibleFullPage(second, "exchange-reversal");

  await first.click("[name=finish]");
  await waitForText(first, "#answer", "The new booking was cancelled");
  await first.click("[name=reverse]");
  await waitForText(first, "#answer", "Marked as refunded");
  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [["A5"], []]);
  assert.deepEqual(await drawerOf(first), EMPTY_DRAWER);
  assert.equal(await first.locator("#exchange-reminder").count(), 0);
  await tills.close();
});

test("the new booking's later refunds are only the difference too, even once the old one is cancelled", async () => {
  const counter = await openCounter("Busan");
  const { week, next, page } = counter;
  const { old, sold } = await sellWithoutCancelling(page, counter, ["A5", "A6"], ["C5", "C6"]);
  await service.operate("DELETE", `${next}/bookings/${sold.booking}/seats/C5`);
  await service.operate("DELETE", `${next}/bookings/${sold.booking}`);
  await rowsOf(next, "refunds");
  await service.operate("DELETE", `${week}/bookings/${old.booking}`);
  await rowsOf(week, "refunds");

  await find(page, sold);
  await waitForText(page, "#find", "belongs to an unfinished exchange");
  assert.equal(await page.locator("#find [name=refund]").count(), 0);
  await page.click("[data-action=finish-exchange]");
  await waitForText(page, "[data-step=reversal]", "Give back ₩18,000 (Cash)");
  await page.click("[name=reverse]");

  await waitForText(page, "#find [name=refund]", "₩36,000");
  assert.deepEqual(await drawerOf(page), EMPTY_DRAWER);
  await closeContexts(counter.context);
});

test("once an exchange is finished, both tills know it, and its new booking is refunded in full", async () => {
  const tills = await openTwoTills("Daegu");
  const { first, second } = tills;
  const { sold } = await sellWithoutCancelling(first, tills);

  // The new booking cannot be exchanged again before that.
  await find(second, sold);
  await second.click("[data-action=exchange]");
  await second.click("[data-step=interrupted] [name=finish]");
  await waitForStep(second, "done");
  await waitForStep(first, "done");

  await find(second, sold);
  await second.click("#find [name=cancel]");
  await waitForText(second, "dialog", "A refund of ₩27,000 becomes due");
  await confirmDialog(second);
  await waitForText(second, "dialog h2", "Give back ₩27,000");
  await second.click("dialog [name=cash]");

  await waitForText(second, "#find blockquote", `${sold.reference} was cancelled. ₩27,000 was refunded`);
  assert.doesNotMatch(await second.innerText("#find"), /Seats were cancelled/);
  await tills.close();
});

test("if the guest's seats are held, the nearest ones are suggested, and the held ones look taken", async () => {
  const { week, next, context, page } = await openCounter("Ulsan");
  const old = await sell(week, ["C5", "C6"]);
  await service.operate("PUT", `${next}/holds/${randomUUID()}`, { showing: "tuesday", seats: ["C5", "C6"] });
  await rowsOf(next, "holds");

  await find(page, old);
  await page.click("[data-action=exchange]");
  await page.click("#exchange [data-showing=tuesday]");
  await page.waitForSelector("[data-seat=C5][data-state=held]");
  await waitForText(page, "[name=take]", /^Take [CD]\d, [CD]\d$/);

  await page.click("[data-seat=E5]");
  const fillOf = (/** @type {string} */ seat) =>
    page.$eval(`[data-seat=${seat}] path`, (path) => getComputedStyle(path).fill);
  assert.notEqual(await fillOf("C5"), await fillOf("E5"));
  await closeContexts(context);
});
