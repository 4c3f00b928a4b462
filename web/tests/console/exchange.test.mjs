// @ts-check
// Tests exchanges at the counter, their interruptions, and a shift's drawer.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  PHONE,
  SLOW_TRIAL,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  downloadList,
  goToScreen,
  joinAndBook,
  krw,
  openConsole,
  pollOpening,
  scanAtDoor,
  signIn,
  submitField,
  waitForText,
} from "../support/index.mjs";
import {
  EMPTY_DRAWER,
  bookedSeats,
  chooseNewSeats,
  drawerOf,
  find,
  openCounter,
  openTwoTills,
  rowsOf,
  sell,
  service,
  settleBy,
  waitForStep,
} from "./exchange-fixtures.mjs";

const EXCHANGE_URL = /\/exchanges\//;

test("a party of four is exchanged into another opening with a reload after each step", async () => {
  const { week, next, key, context, page } = await openCounter("Jeju");
  const old = await sell(week, ["C5", "C6", "C7", "C8"], { C8: "Youth" });

  /** Each step, with the text that it leads to. @type {[() => Promise<unknown>, RegExp][]} */
  const steps = [
    [() => submitField(page, "#wanted", old.reference), /is booked/],
    [() => page.click("[data-action=exchange]"), /Which showing.*Jeju.*hall 1booked now/],
    [() => page.click("[data-showing=tuesday]"), /Choose 4 seats.*Take C5, C6, C7, C8/],
    [() => page.click("[data-seat=D13]"), /1 of 4 chosen D13Take D11, D12, D13, D14/],
    [() => page.click("[name=take]"), /^Nothing to collect.*D11.*D14.*Total: ₩101,000.*member.*audit/],
    [() => settleBy(page, "even"), new RegExp(`^${old.reference} was exchanged for.*Adult × 3, Youth`)],
  ];
  for (const [index, [act, text]] of steps.entries()) {
    await act();
    await waitForText(page, "main > section", text);
    await page.reload();
    await signIn(page, key);
    await waitForText(page, "main > section", text);
    if (index === 1)
      assert.equal(await page.locator("[data-showing]").count(), 2, "only this film in its formats, at this venue");
    if (index > 0) await assertAccessibleFullPage(page, `exchange-${index}-desktop`);
  }
  await page.click("[name=ticket]");
  await waitForText(page, "dialog .ticket", "D11, D12, D13, D14");

  assert.deepEqual(await bookedSeats(week), []);
  assert.deepEqual(await bookedSeats(next), ["D11", "D12", "D13", "D14"]);
  assert.equal((await rowsOf(next, "holds")).length, 1, "a reload must not hold the seats again");
  const [{ reference }] = await rowsOf(next, "bookings");
  await page.click("dialog [value=no]");
  await find(page, old);
  await waitForText(page, ".answer h2", `${old.reference} was exchanged for ${reference}.`);
  assert.deepEqual(await rowsOf(week, "refunds"), []);
  await closeContexts(context);
});

test("a guest keeps her seat and pays a youth's price, and cancelling then refunds that whole price", async () => {
  const { week, key, context, page } = await openCounter("Daegu");
  const old = await sell(week, ["C5", "C6"]);

  await chooseNewSeats(page, old, ["C5", "C7"], "evening");
  await page.selectOption("#exchange [name=type] >> nth=0", { label: "Youth" });
  await waitForText(page, ".amount", "Give back ₩7,000");
  await page.fill("#exchange [name=paid] >> nth=1", "25000");
  await page.reload();
  await signIn(page, key);
  await waitForText(page, ".amount", "Give back ₩9,000");
  await assertAccessibleFullPage(page, "exchange-payment-phone", PHONE.viewport);
  await settleBy(page, "cash");
  await waitForText(page, "[data-step=done]", /Give back ₩9,000 \(Cash\).*C5, C7 · Youth, Adult · ₩45,000/);

  const [{ reference }] = await rowsOf(week, "bookings", "&state=booked");
  await goToScreen(page, "lists");
  await waitForText(page, "#lists tbody tr", new RegExp(`^${old.reference}.*Exchanged for ${reference}`));
  await assertAccessibleFullPage(page, "exchanged-list");
  await goToScreen(page, "hall");
  await page.click("[data-showings] [href$='showing=evening']");
  await page.click("[data-seat=C6]");
  await page.click(`#seat a:text("Exchanged for ${reference}")`);
  await waitForText(page, ".say .facts", new RegExp(`Cash.*Exchanged from ${old.reference}`));

  await page.click("#find [name=cancel]");
  await confirmDialog(page);
  await page.click("dialog [name=cash]");
  await waitForText(page, "#answer", "give back ₩45,000 (Cash)");
  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, cash: -54_000 });
  await closeContexts(context);
});

test("an exchange counts once, whether its request or its response is lost", async () => {
  const { week, next, key, context, page } = await openCounter("Busan");

  await chooseNewSeats(page, await sell(week, ["A5"]), ["C5"]);
  await page.route(EXCHANGE_URL, (route) => route.abort());
  await Promise.all([page.waitForRequest(EXCHANGE_URL), settleBy(page, "card")]);
  await page.waitForSelector("[data-step=payment] .alarm");
  assert.equal(await page.innerText("#answer"), "", "no error stays beside the recovered step");
  await page.reload();
  await page.unroute(EXCHANGE_URL);
  await signIn(page, key);
  await waitForText(page, "[data-step=payment] .alarm", /Collect ₩9,000 \(Card\).*Do not settle the amount again/);

  await page.route(EXCHANGE_URL, (route) => route.fetch().then(() => route.abort()));
  await settleBy(page, "card");

  await waitForText(page, "[data-step=done]", "Collect ₩9,000 (Card)");
  assert.equal(await page.innerText("#answer"), "", "no error stays once the exchange is known to be recorded");
  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [[], ["C5"]]);
  assert.deepEqual(await drawerOf(page), { ...EMPTY_DRAWER, card: 9_000 });
  await closeContexts(context);
});

test("the till that comes second learns what to reverse, and releases its seats", async () => {
  const { week, next, first, second, secondKey, close } = await openTwoTills("Gumi");
  const old = await sell(week, ["A5"]);
  await chooseNewSeats(first, old, ["C5"]);
  await chooseNewSeats(second, old, ["K5"], "evening");
  await settleBy(first, "cash");
  await waitForStep(first, "done");

  await settleBy(second, "card");

  await waitForStep(second, "undone");
  await pollOpening(service, week, "/holds?state=live", ({ holds }) => holds.length === 0);
  await second.reload();
  await signIn(second, secondKey);
  await waitForText(second, "[data-step=undone]", /Another till.*Give back ₩4,000 \(Card\)/);
  assert.equal(await second.locator("[name=ticket]").count(), 0, "the other till's ticket is not offered");
  await assertAccessibleFullPage(second, "exchange-undone");
  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [[], ["C5"]]);
  assert.deepEqual(await drawerOf(first), { ...EMPTY_DRAWER, cash: 9_000 });
  await goToScreen(second, "report");
  await waitForText(second, "#drawer", "Nothing was taken or paid out");
  await close();
});

test("a till that has not sent the exchange is told to settle nothing", async () => {
  const { week, first, second, close } = await openTwoTills("Naju");
  const old = await sell(week, ["C5"]);
  await find(first, old);
  await first.click("[data-action=exchange]");
  await waitForStep(first, "showing");
  await chooseNewSeats(second, old, ["A5"]);
  await settleBy(second, "cash");
  await waitForText(second, "[data-step=done]", "Give back ₩9,000 (Cash)");

  await first.click("#exchange [data-showing=evening]");

  await waitForText(first, "[data-step=already]", /Another till has exchanged it.*Do not collect or give back/);
  assert.doesNotMatch(await first.innerText("#exchange"), /₩9,000|Print/);
  await assertAccessibleFullPage(first, "exchange-already-phone", PHONE.viewport);
  await close();
});

test("no single tap records an exchange, so the second half of a double tap cannot", async () => {
  const { week, next, context, page } = await openCounter("Sejong", PHONE);

  for (const [from, to] of [
    ["A5", "C5"],
    ["D5", "D5"],
  ]) {
    await chooseNewSeats(page, await sell(week, [from]), [to]);
    const buttons = await page.locator("#exchange [name=method]").all();
    assert.notEqual(buttons.length, 0);
    for (const button of buttons) await button.click({ force: true });
    assert.equal(new URL(page.url()).searchParams.has("sent"), false);

    const place = () => buttons[0].evaluate((it) => it.getBoundingClientRect().top + scrollY);
    const before = await place();
    await page.dblclick("#exchange [name=agreed]");
    await page.check("#exchange [name=agreed]");
    assert.equal(await place(), before, "agreeing moves no button under the finger");
  }

  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [["A5", "D5"], []]);
  await closeContexts(context);
});

test("after a chain of exchanges, the booking and its refund say how the credit was paid", async () => {
  const { week, context, page } = await openCounter("Gimje");
  /** @param {{reference: string}} old @param {string} seat @param {string} method */
  async function exchange(old, seat, method) {
    await chooseNewSeats(page, old, [seat], "evening");
    await settleBy(page, method);
    await waitForStep(page, "done");
    const [booking] = await rowsOf(week, "bookings", "&state=booked");
    await find(page, booking);
    return booking;
  }

  const cheaper = await exchange(await sell(week, ["C5"]), "K5", "cash");
  await waitForText(page, ".say .facts", "credit ₩27,000 (Card)");
  await exchange(cheaper, "K6", "even");

  const payments = "₩27,000 (Card), then ₩5,000 given back (Cash)";
  await waitForText(page, ".say .facts", `credit ₩22,000, paid as ${payments}`);
  await page.click("#find [name=cancel]");
  await confirmDialog(page);
  await waitForText(page, "dialog", `Method of payment: ${payments}.`);
  await assertAccessibleFullPage(page, "exchange-credit-phone", PHONE.viewport);
  await closeContexts(context);
});

test("nothing is exchanged if the ticket was used, the seats were lost or the amount has changed", async () => {
  const { week, next, context, page } = await openCounter("Ulsan");

  const used = await sell(week, ["A5"]);
  await chooseNewSeats(page, used, ["C5"]);
  const checkIn = { reference: used.reference, showing: "evening", door: "north" };
  await service.operate("PUT", `${week}/check-ins/${randomUUID()}`, checkIn);
  await settleBy(page, "cash");
  await waitForText(page, "[data-step=refused]", "is checked in");

  await chooseNewSeats(page, await sell(week, ["A6"]), ["C6"]);
  await service.operate("DELETE", `${next}/holds/${new URL(page.url()).searchParams.get("hold")}`);
  await settleBy(page, "cash");
  await waitForText(page, "#answer", /Nothing was exchanged.*released.*Give back ₩9,000 \(Cash\)/);

  const paidMeanwhile = await joinAndBook(service, week, ["A7"]);
  await rowsOf(week, "bookings");
  await chooseNewSeats(page, paidMeanwhile, ["C7"]);
  await service.operate("PUT", `${week}/bookings/${paidMeanwhile.booking}/payment`, { amount: krw(18_000) });
  await settleBy(page, "card");
  await waitForText(page, "#answer", /Nothing was exchanged.*amount is now different.*Give back ₩27,000 \(Card\)/);

  assert.deepEqual([await bookedSeats(week), await bookedSeats(next)], [["A5", "A6", "A7"], []]);
  await closeContexts(context);
});

test("a free ticket gives no credit, and can be exchanged for another free one", async () => {
  const { week, next, context, page } = await openCounter("Mokpo");
  const hold = randomUUID();
  await service.operate("PUT", `${week}/holds/${hold}`, { showing: "evening", seats: ["C5"] });
  const body = { hold, payment_reference: "guest list", paid: { C5: krw(0) } };
  const free = await service.operate("PUT", `${week}/bookings/${randomUUID()}`, body);
  await rowsOf(week, "bookings");

  await chooseNewSeats(page, free, ["C5"]);
  await waitForText(page, "#exchange", /^Collect ₩27,000The old ticket was free/);
  await page.click("[name=complimentary]");
  await settleBy(page, "even");

  await waitForText(page, "[data-step=done]", "Nothing to collect");
  assert.deepEqual((await rowsOf(next, "bookings"))[0].amount, krw(0));
  await closeContexts(context);
});

test("if the guest's seats are held, the nearest ones are suggested, and the held ones look taken", async () => {
  const { week, next, context, page } = await openCounter("Iksan");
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

test(
  "after a shift of sales, exchanges and refunds, the drawer equals the cashier's own books",
  SLOW_TRIAL,
  async () => {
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
    await waitForText(page, "dialog h2", "Refund ₩27,000");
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
  },
);
