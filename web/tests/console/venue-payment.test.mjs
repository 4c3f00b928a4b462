// @ts-check
// Tests paying at the venue: at the door, online and offline, and at the box office.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  downloadList,
  goToList,
  goToScreen,
  hallsWithTicketTypes,
  joinAndBook,
  joinAndEnter,
  krw,
  newContext,
  oneSmallHall,
  openConsole,
  openPage,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  submitField,
  waitForState,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US" };
const { service, browser } = await startBrowserAndService();
const doorKey = await createApiKey(service, "north", "door");
const boxOfficeKey = await createApiKey(service, "counter", "box-office");

/** Opens a sale in which seats of the rows C to I cost ₩27,000, or ₩20,000 for youths. */
async function openSale(halls = hallsWithTicketTypes()) {
  const opening = await service.schedule({ opensInS: 0, halls });
  await waitForState(service, opening, "", "open");
  return opening;
}

/** Opens the console's door screen, and waits until it has loaded bookings with `seatCount` seats.
 * @param {string} opening @param {number} seatCount */
async function openDoor(opening, seatCount, device = SMALL_PHONE) {
  const context = await newContext(browser, device);
  const door = await openConsole(context, service, { screen: "door", opening }, doorKey);
  await waitForText(door, ".in", new RegExp(`^0\\D+${seatCount}\\D`));
  return { context, door };
}

/** Taps a button of the check-in result, and returns the new result. @param {Page} door @param {string} name */
async function tap(door, name) {
  await door.click(`.result [name=${name}]`);
  return door.getAttribute(".result:not([data-result=checking])", "data-result");
}

/** @param {string} opening @param {{booking: string}} booked @param {number} amount */
const payElsewhere = (opening, { booking }, amount) =>
  service.operate("PUT", `${opening}/bookings/${booking}/payment`, { amount: krw(amount) });

/** @param {string} opening @param {{booking: string}} booked @param {(booking: any) => unknown} predicate */
const waitForBooking = (opening, { booking }, predicate) =>
  pollOpening(service, opening, `/bookings/${booking}`, (row) => Boolean(predicate(row)));

test("a fan's ticket and the door show the amount due, and one tap records the payment and admits", async () => {
  const opening = await openSale(oneSmallHall());
  const fanContext = await newContext(browser, SMALL_PHONE);
  const fan = await openPage(fanContext, `${service.base}/openings/${opening}`);
  await joinAndEnter(fan);
  for (const seat of ["A1", "A2"]) await fan.click(`[data-seat=${seat}][data-state=free]`);
  await fan.click("#hold");
  await fan.click("#held [name^=confirm]");
  await waitForText(fan, "#bookings .due", "Pay ₩36,000 at the venue");
  const reference = await fan.innerText("#bookings .reference > :last-child");

  const { context, door } = await openDoor(opening, 2);
  assert.equal(await scanAtDoor(door, reference), "unpaid");
  await waitForText(door, ".result", /^Payment due₩36,000.*A1, A2.*To admit 2, tap how they paid/);
  await waitForText(door, ".in", "0 of 2");
  await assertAccessible(door, "door-unpaid-phone");
  assert.equal(await tap(door, "pay"), "admitted");
  await waitForText(door, ".result", /^Admit 2.*₩36,000 paid/);
  await assertAccessible(door, "door-paid-phone");

  // The fan's page reloads a displayed ticket every 30 seconds.
  await fan.clock.setSystemTime(Date.now() + 31_000);
  await waitForText(fan, "#bookings .payment:not(.due)", "Paid");
  await assertAccessible(fan, "ticket-paid-phone");

  assert.equal(await tap(door, "undo"), "undone");
  await waitForText(door, ".result", "The payment stays");
  await assertAccessible(door, "door-undone-phone");
  assert.equal(await scanAtDoor(door, reference), "admitted", "undoing a check-in must keep the payment");
  await closeContexts(context, fanContext);
});

test("the door records no payment if the booking was meanwhile paid, changed in price or cancelled", async () => {
  const opening = await openSale();
  const [paid, reduced, cancelled, otherShowing] = await Promise.all([
    joinAndBook(service, opening, ["C1"]),
    joinAndBook(service, opening, ["D1", "D2"], { types: { D2: "Youth" } }),
    joinAndBook(service, opening, ["E1"]),
    joinAndBook(service, opening, ["A1"], { showing: "late" }),
  ]);
  const { context, door } = await openDoor(opening, 4, { ...SMALL_PHONE, locale: "ko-KR" });
  assert.equal(await scanAtDoor(door, otherShowing.reference), "elsewhere");
  assert.equal(await door.locator(".result button").count(), 0);

  assert.equal(await scanAtDoor(door, paid.reference), "unpaid");
  await payElsewhere(opening, paid, 27_000);
  assert.equal(await tap(door, "pay"), "already-paid");
  await assertAccessible(door, "door-already-paid-ko");
  assert.equal(await tap(door, "admit"), "admitted");

  assert.equal(await scanAtDoor(door, reduced.reference), "unpaid");
  await waitForText(door, ".result", /47,000원성인, 청소년/);
  await assertAccessible(door, "door-unpaid-ko");
  await service.operate("DELETE", `${opening}/bookings/${reduced.booking}/seats/D1`);
  assert.equal(await tap(door, "pay"), "unpaid");
  await waitForText(door, ".result", /^결제 필요20,000원.*47,000원 결제는 기록되지 않았습니다.*1명 입장/);
  assert.equal(await tap(door, "pay"), "admitted");

  assert.equal(await scanAtDoor(door, cancelled.reference), "unpaid");
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  assert.equal(await tap(door, "pay"), "cancelled");
  await waitForText(door, ".result", "27,000원 결제는 기록되지 않았습니다");
  await closeContexts(context);
});

test("the door records no payment if its list learned of a cancellation or a new price after the scan", async () => {
  const opening = await openSale();
  const [cancelled, reduced] = await Promise.all([
    joinAndBook(service, opening, ["C1"]),
    joinAndBook(service, opening, ["D1", "D2"]),
  ]);
  const { context, door } = await openDoor(opening, 3);

  assert.equal(await scanAtDoor(door, cancelled.reference), "unpaid");
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  await waitForText(door, ".in", "0 of 2");
  assert.equal(await tap(door, "pay"), "cancelled");

  assert.equal(await scanAtDoor(door, reduced.reference), "unpaid");
  await service.operate("DELETE", `${opening}/bookings/${reduced.booking}/seats/D1`);
  await waitForText(door, ".in", "0 of 1");
  await door.route("**/v1/**", (route) => route.abort());
  await door.waitForSelector(".net[data-alone=true]");
  assert.equal(await tap(door, "pay"), "unpaid");
  await waitForText(door, ".result", /^Payment due₩27,000.*₩54,000/);
  await closeContexts(context);
});

test("a second tap on a button that admits a party hits no control, on a short or a tall phone", async () => {
  const opening = await openSale();
  const heights = { C: 664, D: 844, E: 1_000 };
  const parties = await Promise.all(
    Object.keys(heights).map((row) => joinAndBook(service, opening, [`${row}1`, `${row}2`])),
  );
  const { context, door } = await openDoor(opening, 6);

  for (const [index, height] of Object.values(heights).entries()) {
    await door.setViewportSize({ width: 390, height });
    assert.equal(await scanAtDoor(door, parties[index].reference), "unpaid");
    const spots = await door.$$eval(".result button", (buttons) =>
      buttons.map((it) => it.getBoundingClientRect()).map((box) => [box.x + box.width / 2, box.y + box.height / 2]),
    );
    assert.equal(await tap(door, "pay"), "admitted");

    const hit = await door.evaluate(
      (points) => points.flatMap(([x, y]) => document.elementFromPoint(x, y)?.closest("button, a")?.textContent ?? []),
      spots,
    );
    assert.deepEqual(hit, [], `at a height of ${height}`);
  }

  await door.click("[name=some]");
  await assertAccessible(door, "door-party-phone");
  await closeContexts(context);
});

test("a party that is admitted unpaid, even a few guests at a time, still owes the whole amount", async () => {
  const opening = await openSale();
  const party = await joinAndBook(service, opening, ["C1", "C2", "C3"]);
  const { context, door } = await openDoor(opening, 3, DESKTOP);
  assert.equal(await scanAtDoor(door, party.reference), "unpaid");
  assert.equal(await tap(door, "admit-unpaid"), "admitted");
  await door.click("[name=some]");
  await door.check("[name=here][value=C1]");
  await confirmDialog(door);
  await waitForText(door, "[data-result=admitted]", /^Admit 1.*₩81,000 is still due/);

  assert.equal(await scanAtDoor(door, party.reference), "unpaid");
  await waitForText(door, ".result", /₩81,000.*C2, C3.*To admit 2, tap how they paid/);
  await assertAccessible(door, "door-unpaid-desktop");
  assert.equal(await tap(door, "admit-unpaid"), "admitted");
  assert.equal(await scanAtDoor(door, party.reference), "already");
  assert.equal(await tap(door, "pay"), "paid");
  await waitForBooking(opening, party, ({ paid_at: paidAt, due }) => paidAt && !due);
  await closeContexts(context);
});

test("an offline door takes payments, records each once, and reports those that it could not record", async () => {
  const opening = await openSale();
  const [responseLost, paidOffline, paidTwice, cancelled] = await Promise.all(
    ["C1", "C2", "C3", "C4"].map((seat) => joinAndBook(service, opening, [seat])),
  );
  const { context, door } = await openDoor(opening, 4);
  await door.waitForSelector(".fragile", { state: "detached" });
  assert.equal(await scanAtDoor(door, responseLost.reference), "unpaid");
  // The network fails after usher has received the payment, but before its response arrives.
  await door.route("**/v1/**", async (route) => {
    if (route.request().url().includes(`${responseLost.booking}/payment`)) await route.fetch();
    await route.abort();
  });
  assert.equal(await tap(door, "pay"), "admitted");
  await payElsewhere(opening, paidTwice, 27_000);
  await service.operate("DELETE", `${opening}/bookings/${cancelled.booking}`);
  for (const { reference } of [paidOffline, paidTwice, cancelled]) {
    assert.equal(await scanAtDoor(door, reference), "unpaid");
    assert.equal(await tap(door, "pay"), "admitted");
  }

  await door.reload();
  await waitForText(door, ".net", "Payments waiting to sync: 4");
  assert.equal(await scanAtDoor(door, paidOffline.reference), "already");
  assert.equal(await door.locator("[name=pay]").count(), 0, "the door must not ask for payment twice");
  const unlisted = await joinAndBook(service, opening, ["C5"]);
  assert.equal(
    await scanAtDoor(door, (await unlisted.send("POST", `bookings/${unlisted.booking}/code`)).code),
    "unpaid",
  );
  await waitForText(door, ".result", /^Check payment/);
  await assertAccessible(door, "door-check-payment-phone");
  assert.equal(await tap(door, "admit-unpaid"), "admitted");

  await door.unroute("**/v1/**");
  await door.waitForSelector(".net[data-alone=false]");
  // The payment keeps its own time, which precedes the offline check-in's.
  await waitForBooking(
    opening,
    paidOffline,
    ({ paid_at: paidAt, check_ins: entries }) =>
      entries.length === 1 && Date.parse(paidAt) <= Date.parse(entries[0].at),
  );
  await waitForBooking(opening, unlisted, ({ due, check_ins: entries }) => due && entries.length === 1);
  assert.deepEqual(await door.locator(".unrecorded b").allTextContents(), [paidTwice.reference, cancelled.reference]);
  await waitForText(door, ".unrecorded", /₩27,000: It was also paid elsewhere.*₩27,000: The booking was cancelled/);
  await assertAccessible(door, "door-unrecorded-phone");
  await door.click(".unrecorded button");
  assert.deepEqual(await door.locator(".unrecorded b").allTextContents(), [cancelled.reference]);
  await closeContexts(context);
});

test("the box office lists unpaid bookings, records payments, and refunds only what was recorded", async () => {
  const opening = await openSale();
  const [inList, inFind, inHall, neverPaid] = await Promise.all(
    ["C1", "C2", "C3", "C4"].map((seat) => joinAndBook(service, opening, [seat])),
  );
  const hold = randomUUID();
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing: "evening", seats: ["D1"] });
  await service.operate(
    "PUT",
    `${opening}/bookings/${randomUUID()}`,
    { hold, payment_reference: "till" },
    boxOfficeKey,
  );
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "lists", opening }, boxOfficeKey);
  await waitForText(page, "#lists h2", /^5 bookings.*4 bookings unpaid/);
  await assertAccessible(page, "unpaid-list-desktop");
  await assertAccessibleFullPage(page, "unpaid-list-phone", SMALL_PHONE.viewport);
  await page.selectOption("#lists [name=unpaid]", "true");
  await waitForText(page, ".pages", "1 to 4 of 4");
  await page.click(`[name=pay][value="${inList.booking}"]`);
  await waitForText(page, "dialog h2", `Has ₩27,000 been paid for ${inList.reference}?`);
  await confirmDialog(page);
  await waitForText(page, ".pages", "1 to 3 of 3");
  assert.deepEqual(
    (await downloadList(page)).map((/** @type {any} */ { due }) => due),
    [27_000, 27_000, 27_000],
  );

  /** @param {{reference: string}} booked */
  async function find({ reference }) {
    await submitField(page, "#wanted", reference);
    await waitForText(page, ".answer h2", new RegExp(`${reference} is booked.*₩27,000 is due`));
  }
  await goToScreen(page, "find");
  await find(neverPaid);
  await assertAccessible(page, "unpaid-find-desktop");
  await page.click("#find [name=cancel]");
  await waitForText(page, "dialog ul", "no refund is due");
  await waitForText(page, "dialog .subject", "Lumen Gangnam, hall 1");
  await confirmDialog(page);
  await waitForText(page, ".answer h2", `${neverPaid.reference} was cancelled`);
  await waitForText(page, ".say .facts", /Lumen Gangnam, hall 1.*no payment/);

  await find(inFind);
  await page.click("#find [name=pay]");
  await confirmDialog(page);
  await waitForText(page, ".say .facts", "paid at the venue");
  await waitForText(page, ".answer .story", "recorded the payment at the venue");
  await page.click("#find [name=cancel]");
  await waitForText(page, "dialog ul", "A refund of ₩27,000 becomes due");
  await confirmDialog(page);
  await waitForText(page, "dialog h2", "Refund ₩27,000");
  await page.click("dialog [value=no]");
  const { refunds } = await pollOpening(service, opening, "/refunds", ({ total }) => total > 0);
  assert.deepEqual(
    refunds.map((/** @type {any} */ { seats, amount }) => [seats, amount]),
    [[["C2"], krw(27_000)]],
  );

  await goToScreen(page, "lists");
  await waitForText(page, "#lists tbody", "box office (till)");
  assert.doesNotMatch(await page.innerText("#lists tbody"), /none/);
  await goToList(page, "refunds");
  await waitForText(page, "#lists tbody", /Lumen Gangnam, hall 1.*C2.*₩27,000at the venue/);
  await assertAccessible(page, "venue-refunds-desktop");
  await assertAccessibleFullPage(page, "venue-refunds-phone", SMALL_PHONE.viewport);
  await page.click(`#lists a:text-is("${inFind.reference}")`);
  await waitForText(page, ".answer h2", "₩27,000 will be refunded");

  await find(inHall);
  await page.click(".say a[href*=hall]");
  await waitForText(page, "#seat .facts", "₩27,000 due at the venue");
  await page.click("#seat [name=pay]");
  await confirmDialog(page);
  await waitForText(page, "#seat .facts", "paid at the venue");

  const operatorContext = await newContext(browser, DESKTOP);
  const log = await openConsole(operatorContext, service, { screen: "rules", opening });
  await waitForText(log, "#acts", "counter recorded a payment");
  await closeContexts(context, operatorContext);
});

test("a stale dialog cancels nothing, and a second till learns that a refund was already paid", async () => {
  const opening = await openSale();
  const { booking, reference } = await joinAndBook(service, opening, ["C1", "C2"]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "find", opening }, boxOfficeKey);
  await submitField(page, "#wanted", reference);
  await page.click("#find [name=cancel]");
  await waitForText(page, "dialog ul", "no refund is due");
  const paid = await service.operate("PUT", `${opening}/bookings/${booking}/payment`, { amount: krw(54_000) });
  await pollOpening(service, opening, `/bookings/${booking}?after=${paid.as_of}`);
  await confirmDialog(page);
  await waitForText(page, "#answer", "Nothing was cancelled");

  await service.operate("DELETE", `${opening}/bookings/${booking}/seats/C2`);
  await waitForText(page, "#find", /paid at the venue/);
  await goToScreen(page, "lists");
  await goToList(page, "refunds");
  await page.click(`[name=paid][value="${booking}.1"]`);
  await waitForText(page, "dialog", "It was paid at the venue");
  await confirmDialog(page);
  await waitForText(page, "#answer", "Marked as refunded.");

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await page.click(`[name=paid][value="${booking}.0"]`);
  await service.operate("PUT", `${opening}/refunds/${booking}.0/payment`);
  await confirmDialog(page);
  await waitForText(page, "#answer", "another till has already refunded it");
  await closeContexts(context);
});
