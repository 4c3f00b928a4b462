// @ts-check
// Tests exchanges that involve two tills: both exchange one booking, or one finds what the other left unfinished.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  PHONE,
  assertAccessibleFullPage,
  confirmDialog,
  goToList,
  goToScreen,
  joinAndBook,
  signIn,
  waitForText,
} from "../support/index.mjs";
import {
  CANCELLATION,
  EMPTY_DRAWER,
  REFUND,
  SALE,
  bookedSeats,
  chooseNewSeats,
  drawerOf,
  find,
  interruptAt,
  openTwoTills,
  rowsOf,
  sell,
  service,
  settleBy,
  waitForStep,
} from "./exchange-fixtures.mjs";

/** @import { Page } from "playwright-core" */

/** Chooses the method, and holds the exchange back at a command. Returns a function that lets it go on.
 * @param {Page} page @param {string} method @param {[string, RegExp]} command */
async function settleUntil(page, method, [verb, url]) {
  /** @type {(resume: () => Promise<void>) => void} */
  let report;
  /** @type {Promise<() => Promise<void>>} */
  const reached = new Promise((resolve) => {
    report = resolve;
  });
  let isHeld = false;
  await page.route(url, (route) => {
    if (isHeld || route.request().method() !== verb) return route.continue();
    isHeld = true;
    return report(() => route.continue());
  });
  await settleBy(page, method);
  return reached;
}

/** Hides other tills' sales from a till, as a lagging view does. Returns a function that ends the lag. @param {Page} page */
async function lagSearch(page) {
  const search = /\/v1\/search\?q=exchange-/;
  await page.route(search, (route) => route.fulfill({ json: { as_of: "", openings: [] } }));
  return () => page.unroute(search);
}

for (const [venue, showing, where] of [
  ["Jeju", "tuesday", "one opening"],
  ["Busan", "evening", "two openings"],
]) {
  test(`when two tills exchange a booking at once into ${where}, the later one undoes its sale`, async () => {
    const { week, next, first, second, secondKey, close } = await openTwoTills(venue);
    const old = await sell(week, ["A5"]);
    await chooseNewSeats(first, old, ["C5"]);
    await chooseNewSeats(second, old, ["K5"], showing);

    const resumeFirst = await settleUntil(first, "cash", SALE);
    const resumeSecond = await settleUntil(second, "card", SALE);
    await resumeFirst();
    await waitForText(first, "[data-step=done]", /Collect ₩9,000 \(Cash\).*C5/);
    await resumeSecond();

    await waitForText(second, "[data-step=undone]", /Another till has exchanged.*Give back ₩4,000 \(Card\)/);
    await second.reload();
    await signIn(second, secondKey);
    await waitForText(second, "[data-step=undone]", "Give back ₩4,000 (Card)");
    assert.equal(await second.locator("[name=ticket]").count(), 0, "the other till's ticket is not offered");
    await assertAccessibleFullPage(second, "exchange-undone");
    assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [[], ["C5"]]);
    assert.deepEqual(await drawerOf(first), { ...EMPTY_DRAWER, cash: 9_000 });
    assert.deepEqual(await drawerOf(second), EMPTY_DRAWER);
    await close();
  });
}

test("a till that is still asking for the method when another finishes sells nothing, and says so", async () => {
  const { week, next, first, second, close } = await openTwoTills("Daegu");
  const old = await sell(week, ["C1"]);
  await chooseNewSeats(first, old, ["C5"]);
  await chooseNewSeats(second, old, ["A5"]);
  await settleBy(first, "other");
  await waitForStep(first, "done");

  await settleBy(second, "cash");

  await waitForText(second, "[data-step=undone]", "Collect ₩9,000 (Cash)");
  assert.equal((await rowsOf(next, "bookings")).length, 1);
  await close();
});

test("if neither till sees the other in time, both are told, and the one without the credit undoes its sale", async () => {
  const { week, next, first, second, close } = await openTwoTills("Ulsan");
  const old = await sell(week, ["A5"]);
  await chooseNewSeats(first, old, ["C5"]);
  await chooseNewSeats(second, old, ["K5"], "evening");

  // The first till sells first, but the second records the old booking's refund.
  const resumeFirst = await settleUntil(first, "cash", CANCELLATION);
  const endLag = await lagSearch(second);
  const resumeSecond = await settleUntil(second, "card", REFUND);
  await endLag();
  await resumeSecond();
  await waitForText(second, "[data-step=competing]", /Two tills sold.*till that sold it.*Give back ₩9,000 \(Cash\)/);
  await resumeFirst();

  await waitForText(first, "[data-step=competing]", /Two tills sold.*is this till's.*Give back ₩9,000 \(Cash\)/);
  await assertAccessibleFullPage(first, "exchange-competing-phone", PHONE.viewport);
  await first.click("[name=undo]");
  await waitForStep(first, "undone");

  await waitForText(second, "[data-step=done]", /Collect ₩4,000 \(Card\).*K5/);
  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [["K5"], []]);
  assert.deepEqual(await drawerOf(first), EMPTY_DRAWER);
  assert.deepEqual(await drawerOf(second), { ...EMPTY_DRAWER, card: 4_000 });
  await close();
});

test("cancelling the second of two new bookings does not pay out its whole price", async () => {
  const { week, next, first, second, close } = await openTwoTills("Jinju");
  const old = await sell(week, ["A5"]);
  await chooseNewSeats(first, old, ["K5"], "evening");
  await chooseNewSeats(second, old, ["C5"]);
  const resumeSecond = await settleUntil(second, "card", SALE);
  await settleBy(first, "cash");
  await waitForStep(first, "done");
  const endLag = await lagSearch(second);
  await resumeSecond();
  await waitForStep(second, "refused");
  await endLag();

  await find(second, (await rowsOf(next, "bookings"))[0]);
  await second.click("#find [name=cancel]");
  await confirmDialog(second);
  await waitForText(second, "dialog", "This refund belongs to an exchange");
  await confirmDialog(second);

  await waitForText(second, "[data-step=competing]", "Give back ₩9,000 (Card)");
  await second.click("[name=undo]");
  await waitForStep(second, "undone");
  assert.deepEqual(await drawerOf(second), EMPTY_DRAWER);
  await close();
});

test("Find and Lists lead to an unfinished exchange instead of its refund, with its method and key", async () => {
  const { week, first, second, close } = await openTwoTills("Suwon");
  const ordinary = await sell(week, ["A6"]);
  await service.operate("DELETE", `${week}/bookings/${ordinary.booking}`);
  const old = await joinAndBook(service, week, ["A5"]);
  await service.operate("PUT", `${week}/bookings/${old.booking}/payment`, { amount: old.due });
  await rowsOf(week, "bookings");
  await chooseNewSeats(first, old, ["C5"]);
  await interruptAt(first, ...REFUND, false, () => settleBy(first, "card"));

  await find(second, old);
  await waitForText(second, "#find", /belongs to an unfinished exchange.*Finish the exchange/);
  assert.equal(await second.locator("#find [name=refund]").count(), 0);

  await goToScreen(second, "lists");
  await goToList(second, "refunds");
  await waitForText(second, "#lists tbody tr", new RegExp(`${old.reference}.*Part of an exchange`));
  assert.equal(await second.getAttribute("#lists [name=paid]", "value"), `${ordinary.booking}.0`);
  await assertAccessibleFullPage(second, "exchange-refund-phone", PHONE.viewport);
  await second.click("[data-action=finish-exchange]");

  await waitForText(second, "[data-step=interrupted]", /Collect ₩9,000 \(Card\).*the key “suwon”/);
  await second.click("[name=finish]");
  await waitForText(second, "[data-step=done]", "Collect ₩9,000 (Card)");
  assert.deepEqual(await drawerOf(second), { ...EMPTY_DRAWER, card: -18_000 });
  await close();
});

test("cancelling the old booking of an unfinished exchange leads to the exchange, and offers no refund", async () => {
  const { week, first, second, close } = await openTwoTills("Gumi");
  const old = await sell(week, ["A5"]);
  await chooseNewSeats(first, old, ["C5"]);
  await interruptAt(first, ...CANCELLATION, false, () => settleBy(first, "cash"));

  await find(second, old);
  await second.click("#find [name=cancel]");
  await confirmDialog(second);

  await waitForText(second, "dialog", "This refund belongs to an exchange");
  assert.equal(await second.locator("dialog [name=cash]").count(), 0);
  await confirmDialog(second);
  await waitForText(second, "[data-step=interrupted]", "Collect ₩9,000 (Cash)");
  await close();
});

test("a refund stays part of its exchange after the new booking is cancelled", async () => {
  const { week, next, first, second, close } = await openTwoTills("Iksan");
  const old = await sell(week, ["A5"]);
  await chooseNewSeats(first, old, ["C5"]);
  await interruptAt(first, ...REFUND, false, () => settleBy(first, "cash"));
  await service.operate("DELETE", `${next}/bookings/${(await rowsOf(next, "bookings"))[0].booking}`);
  await rowsOf(next, "refunds");

  await find(second, old);
  await second.click("[data-action=finish-exchange]");
  await second.click("[name=finish]");

  await waitForText(second, "[data-step=done]", /Collect ₩9,000 \(Cash\).*has been cancelled since/);
  assert.deepEqual(await rowsOf(week, "refunds", "&state=due"), []);
  await close();
});
