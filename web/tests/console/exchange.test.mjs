// @ts-check
// Tests exchanges at the counter, their interruptions, and a shift's drawer.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  createApiKey,
  downloadList,
  goToScreen,
  joinAndBook,
  krw,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  signIn,
  submitField,
  waitForText,
} from "../support/index.mjs";
import {
  CANCELLATION,
  REFUND,
  SALE,
  bookedSeats,
  browser,
  chooseNewSeats,
  drawerOf,
  find,
  interruptAt,
  openCounter,
  rowsOf,
  sell,
  service,
  settleBy,
  waitForStep,
} from "./exchange-fixtures.mjs";

/** @import { Booked } from "./exchange-fixtures.mjs" */

test("a party of four is exchanged into another opening in seven steps, with a reload after each", async () => {
  const { week, next, key, context, page } = await openCounter("Jeju");
  const old = await sell(week, ["C5", "C6", "C7", "C8"], { C8: "Youth" });

  /** Each step is one tap or one entry, with the text that it leads to. @type {[() => Promise<unknown>, RegExp][]} */
  const steps = [
    [() => submitField(page, "#wanted", old.reference), /is booked/],
    [() => page.click("[data-action=exchange]"), /Which showing.*Jeju.*hall 1booked now/],
    [() => page.click("[data-showing=tuesday]"), /Choose 4 seats.*Take C5, C6, C7, C8/],
    [() => page.click("[data-seat=D13]"), /1 of 4 chosen D13Take D11, D12, D13, D14/],
    [() => page.click("[name=take]"), /^Nothing to collect.*D11, D12, D13, D14 · Adult × 3, Youth.*member.*audit/],
    [() => page.click("[name=method]"), new RegExp(`^${old.reference} was exchanged for`)],
  ];
  for (const [index, [act, text]] of steps.entries()) {
    await act();
    await waitForText(page, "main > section", text);
    await page.reload();
    await signIn(page, key);
    await waitForText(page, "main > section", text);
    if (index === 1) assert.equal(await page.locator("[data-showing]").count(), 2, "only this film, at this venue");
    if (index > 0) await assertAccessibleFullPage(page, `exchange-${index}-desktop`);
  }
  await page.click("[name=ticket]");
  await waitForText(page, "dialog .ticket", "D11, D12, D13, D14");

  assert.deepEqual(await bookedSeats(week), []);
  assert.deepEqual(await bookedSeats(next), ["D11", "D12", "D13", "D14"]);
  assert.equal((await rowsOf(next, "holds")).length, 1, "a reload must not hold the seats again");
  const [{ reference }] = await rowsOf(next, "bookings");
  const reasonsIn = async (/** @type {string} */ opening) => JSON.stringify(await rowsOf(opening, "acts"));
  assert.match(await reasonsIn(week), new RegExp(`replaced by ${reference} in ${next}`));
  assert.match(await reasonsIn(next), new RegExp(`replaces ${old.reference} in ${week}`));
  await closeContexts(context);
});

test("an exchange that is interrupted at any command leaves a valid ticket, and finishing it counts once", async () => {
  const { week, next, key, context, page } = await openCounter("Busan");
  const cases = [SALE, CANCELLATION, REFUND].flatMap((command) =>
    [false, true].map((arrives) => ({ command, arrives })),
  );
  const validTickets = [];

  for (const [index, { command, arrives }] of cases.entries()) {
    const old = await sell(week, [`A${index + 5}`]);
    await chooseNewSeats(page, old, [`C${index + 5}`]);
    await interruptAt(page, ...command, arrives, () => settleBy(page, "card"));
    validTickets.push((await bookedSeats(week)).length + (await bookedSeats(next)).length - index);

    await signIn(page, key);
    const isComplete = command === REFUND && arrives;
    if (!isComplete) {
      await waitForText(page, "[data-step=interrupted]", "Collect ₩9,000 (Card)");
      await page.click("[name=finish]");
    }
    await waitForText(page, "[data-step=done]", "Collect ₩9,000 (Card)");
    assert.equal(await page.locator("#exchange .alarm").count(), 0);
  }

  assert.deepEqual(validTickets, [1, 2, 2, 1, 1, 1]);
  assert.deepEqual(await bookedSeats(week), []);
  assert.deepEqual(await drawerOf(page), { cash: 0, card: 6 * 9_000, other: 0, none: 0 });
  await closeContexts(context);
});

test("another screen and another device offer to finish an exchange, on a phone in Korean", async () => {
  const { week, next, key, context, page } = await openCounter("Daegu", PHONE);
  const old = await sell(week, ["C1"]);
  await chooseNewSeats(page, old, ["A5"]);
  await waitForText(page, ".amount", "돌려줄 금액 9,000원");
  await assertAccessibleFullPage(page, "exchange-payment-phone");

  await page.goBack();
  await page.waitForSelector("[data-seat=A5][data-state=free]");
  await assertAccessibleFullPage(page, "exchange-seats-phone");
  await page.click("[data-seat=A6]");
  await interruptAt(page, ...CANCELLATION, false, () => settleBy(page, "cash"));
  await page.close();

  const reopened = await openConsole(context, service, { screen: "hall" }, key);
  await waitForText(reopened, "#exchange-reminder", old.reference);
  await assertAccessibleFullPage(reopened, "exchange-reminder-phone");

  const otherContext = await newContext(browser, DESKTOP);
  const other = await openConsole(otherContext, service, { screen: "find", opening: week, q: old.reference }, key);
  await other.click("[data-action=exchange]");
  await waitForText(other, "[data-step=interrupted]", /already sold.*Give back ₩9,000 \(Cash\)/);
  await other.click("[name=finish]");
  await waitForStep(other, "done");

  await reopened.waitForSelector("#exchange-reminder", { state: "detached" });
  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [[], ["A6"]]);
  assert.deepEqual(await drawerOf(other), { cash: -9_000, card: 0, other: 0, none: 0 });
  await closeContexts(context, otherContext);
});

test("an exchange never cancels a used ticket, or one whose new seats were lost", async () => {
  const { week, next, key, context, page } = await openCounter("Ulsan");
  const checkIn = (/** @type {Booked} */ { reference }) =>
    service
      .operate("PUT", `${week}/check-ins/${randomUUID()}`, { reference, showing: "evening", door: "north" })
      .then(() => rowsOf(week, "bookings"));

  const usedBeforeSale = await sell(week, ["A5"]);
  await chooseNewSeats(page, usedBeforeSale, ["C5"]);
  await checkIn(usedBeforeSale);
  await settleBy(page, "cash");
  await waitForText(page, "[data-step=refused]", "is checked in");

  const released = await sell(week, ["A6"]);
  await chooseNewSeats(page, released, ["C6"]);
  await service.operate("DELETE", `${next}/holds/${new URL(page.url()).searchParams.get("hold")}`);
  await settleBy(page, "cash");
  await waitForText(page, "#answer", "Nothing was exchanged");

  const newCancelled = await sell(week, ["A7"]);
  await chooseNewSeats(page, newCancelled, ["C7"]);
  await interruptAt(page, ...SALE, true, () => settleBy(page, "cash"));
  await service.operate("DELETE", `${next}/bookings/${(await rowsOf(next, "bookings"))[0].booking}`);
  await signIn(page, key);
  await waitForText(page, "[data-step=reversal]", "Give back ₩9,000 (Cash)");

  const usedAfterSale = await sell(week, ["A8"]);
  await chooseNewSeats(page, usedAfterSale, ["C8"]);
  await interruptAt(page, ...SALE, true, () => settleBy(page, "cash"));
  await checkIn(usedAfterSale);
  await signIn(page, key);
  await page.click("[name=finish]");
  await waitForText(
    page,
    "[data-step=refused]",
    /was checked in before the exchange was finished.*Give back ₩9,000 \(Cash\)/,
  );

  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [["A5", "A6", "A7", "A8"], ["C8"]]);
  await closeContexts(context);
});

test("a payment or a refund that another till records during an interruption is pointed out", async () => {
  const { week, key, context, page } = await openCounter("Jinju");

  const paidMeanwhile = await joinAndBook(service, week, ["A5"]);
  await rowsOf(week, "bookings");
  await chooseNewSeats(page, paidMeanwhile, ["C5"]);
  await interruptAt(page, ...SALE, true, () => settleBy(page, "cash"));
  await service.operate("PUT", `${week}/bookings/${paidMeanwhile.booking}/payment`, { amount: krw(18_000) });
  await signIn(page, key);
  await page.click("[name=finish]");
  await waitForText(page, "[data-step=done]", /Collect ₩27,000.*In addition.*Give back ₩18,000/);

  const refundedMeanwhile = await sell(week, ["A6"]);
  await chooseNewSeats(page, refundedMeanwhile, ["C6"]);
  await interruptAt(page, ...CANCELLATION, true, () => settleBy(page, "cash"));
  await service.operate("PUT", `${week}/refunds/${refundedMeanwhile.booking}.0/payment`);
  await signIn(page, key);
  await waitForText(page, "[data-step=done] .alarm", /Another till had already.*₩18,000/);
  await closeContexts(context);
});

test("a free ticket gives no credit, and the console says why the guest pays the whole price", async () => {
  const { week, context, page } = await openCounter("Mokpo");
  const hold = randomUUID();
  await service.operate("PUT", `${week}/holds/${hold}`, { showing: "evening", seats: ["C5"] });
  const body = { hold, payment_reference: "guest list", paid: { C5: krw(0) } };
  const free = await service.operate("PUT", `${week}/bookings/${randomUUID()}`, body);
  await rowsOf(week, "bookings");

  await chooseNewSeats(page, free, ["C5"]);
  await waitForText(page, "#exchange", /^Collect ₩27,000The old ticket was free/);
  await settleBy(page, "cash");

  await waitForStep(page, "done");
  assert.deepEqual(await drawerOf(page), { cash: 27_000, card: 0, other: 0, none: 0 });
  await closeContexts(context);
});

test("on a phone, a heading keeps each reference on one line, and the drawer has each figure beside its heading", async () => {
  const { week, context, page } = await openCounter("Yeosu", PHONE);
  await chooseNewSeats(page, await sell(week, ["A5"]), ["C5"]);
  await settleBy(page, "cash");
  await waitForStep(page, "done");

  const brokenAtWidths = await page.$eval("#exchange h2", (heading) => {
    const texts = [...heading.childNodes].map((node) => node.firstChild ?? node);
    const references = texts.flatMap((text) =>
      [...String(text.textContent).matchAll(/\w{3}-\w{4}/g)].map(({ index }) => {
        const range = new Range();
        range.setStart(text, index);
        range.setEnd(text, index + 8);
        return range;
      }),
    );
    return [200, 220, 240, 260, 280, 300, 320, 340, 360].filter((width) => {
      heading.style.width = `${width}px`;
      return references.length !== 2 || references.some((range) => range.getClientRects().length > 1);
    });
  });
  assert.deepEqual(brokenAtWidths, []);

  await drawerOf(page);
  const headings = await page.$$eval("#drawer td", (cells) =>
    cells.map((it) => getComputedStyle(it, "::before").content),
  );
  assert.equal(headings.join(" "), '"현금" "카드" "기타" "미지정" "입금" "출금" "차액"');
  await assertAccessibleFullPage(page, "drawer-phone-korean");
  await closeContexts(context);
});

test("after a shift of sales, exchanges and refunds, the drawer equals the cashier's own books", async () => {
  const { week, key, context, page } = await openCounter("Suwon");
  /** The money that changed hands, from the price list and not from the screen. @type {Record<string, number>} */
  const books = { cash: 0, card: 0, other: 0, none: 0 };
  /** @param {string} method @param {number} amount */
  async function answer(method, amount) {
    await page.click(`dialog [name=${method}]`);
    books[method] += amount;
  }
  /** @param {string} seats @param {string} method @param {number} amount */
  async function sellSeats(seats, method, amount) {
    await goToScreen(page, "hall");
    await page.click("[data-showings] [href$='showing=evening']");
    await submitField(page, "[name=seats]", seats);
    await page.click("#seat [name=book]");
    await page.press("dialog [name=payment]", "Enter");
    await answer(method, amount);
    await waitForText(page, "#answer", "Booked.");
    return { reference: (await page.innerText("#answer")).slice(-9, -1) };
  }
  /** @param {{reference: string}} old @param {string[]} seats @param {RegExp} text @param {string} method @param {number} amount */
  async function exchange(old, seats, text, method, amount, showing = "tuesday") {
    await chooseNewSeats(page, old, seats, showing);
    await waitForText(page, "#exchange", text);
    await settleBy(page, method);
    await waitForStep(page, "done");
    books[method] += amount;
  }

  await exchange(await sellSeats("A5", "cash", 18_000), ["C5"], /^Collect ₩9,000/, "card", 9_000, "evening");
  await exchange(await sellSeats("D5", "card", 27_000), ["K5"], /^Give back ₩5,000/, "cash", -5_000);
  const unpaid = await joinAndBook(service, week, ["E5"], { types: { E5: "Youth" } });
  await exchange(unpaid, ["A5"], /^Collect ₩18,000.*is unpaid.*ticket types differ/, "cash", 18_000);
  const online = await joinAndBook(service, week, ["F5"], { payment: "card-1" });
  await exchange(online, ["F5"], /^The old ticket was paid online.*₩27,000.*Collect ₩27,000/, "card", 27_000);

  await sellSeats("G5 G6", "other", 54_000);
  await page.click("#seat [name=cancel-seat]");
  await page.click("dialog [value=yes]");
  await waitForText(page, "dialog h2", "Give back ₩27,000");
  await assertAccessibleFullPage(page, "refund-offer-phone", PHONE.viewport);
  await answer("cash", -27_000);
  await waitForText(page, "#answer", "Marked as refunded");

  const [atCounter, atDoor, withoutMethod] = await Promise.all(
    ["H5", "H6", "H7"].map((seat) => joinAndBook(service, week, [seat])),
  );
  await service.operate("PUT", `${week}/bookings/${withoutMethod.booking}/payment`, { amount: krw(27_000) }, key);
  books.none += 27_000;
  await rowsOf(week, "bookings");
  await find(page, atCounter);
  await page.click("#find [name=pay]");
  await answer("cash", 27_000);
  await waitForText(page, ".say .facts", "paid at the venue");
  await page.click("#find [name=cancel]");
  await page.click("dialog [value=yes]");
  await answer("card", -27_000);
  await waitForText(page, "#answer", "Marked as refunded");

  const doorKey = await createApiKey(service, "suwon-door", "door", ["@Suwon"]);
  const door = await openConsole(context, service, { screen: "door", opening: week, showing: "evening" }, doorKey);
  await waitForText(door, ".in", "0 of 4");
  await door.route("**/v1/**", (route) => route.abort());
  assert.equal(await scanAtDoor(door, atDoor.reference), "unpaid");
  await door.click("[name=pay][value=card]");
  await waitForText(door, ".net", "Payments waiting to sync: 1");
  await door.unroute("**/v1/**");
  await pollOpening(service, week, `/bookings/${atDoor.booking}`, ({ paid_at: paidAt }) => paidAt);
  await door.close();

  assert.deepEqual(await drawerOf(page), books);
  await assertAccessibleFullPage(page, "drawer-desktop");
  await assertAccessibleFullPage(page, "drawer-phone", PHONE.viewport);
  await page.selectOption("[name=till-key]", "suwon-door");
  await waitForText(page, "#drawer td[data-method=card]", "₩27,000");
  const file = /** @type {any[]} */ (await downloadList(page, "csv", "#till"));
  assert.equal(
    file.reduce((sum, row) => sum + (row.card_taken ?? 0) - (row.card_paid_out ?? 0), 0),
    books.card + 27_000,
  );
  const due = await rowsOf(week, "refunds", "&state=due");
  assert.deepEqual(
    due.map((/** @type {any} */ { booking }) => booking),
    [online.booking],
    "only the shop's refund is left",
  );

  await goToScreen(page, "lists");
  await page.waitForSelector("#lists tbody tr");
  const listed = await page.locator("#lists tbody td:nth-child(3)").allTextContents();
  const seats = listed.flatMap((text) => /Floor ([A-Z]\d)/.exec(text)?.[1] ?? []);
  assert.deepEqual(seats.slice(2), ["G5", "C5"], "the oldest valid bookings come last");
  await closeContexts(context);
});
