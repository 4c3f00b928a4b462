// Browser tests of the console's seat map, booking search and showing editor.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  PHONE,
  admitGuests,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  goToScreen,
  hallsWithTicketTypes,
  inHours,
  joinAndBook,
  joinAndHold,
  largeHall,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  submitField,
  twoHalls,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const seatSelector = (id) => `[data-seat="${id}"]`;
const waitForSeatState = (page, id, state) => page.waitForSelector(`${seatSelector(id)}[data-state=${state}]`);
const clickSeatAction = (page, name) => page.click(`#seat [name=${name}]`);

async function assertAccessibleOnBothSizes(page, name) {
  await assertAccessibleFullPage(page, `${name}-phone`, PHONE.viewport);
  await assertAccessibleFullPage(page, name);
}

test("staff see sales live, and can hold, book, block, release and move seats on the seat map", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  const { reference } = await joinAndBook(service, opening, ["G7", "G8"]);
  await waitForText(page, "[data-figure=revenue]", "₩54,000");
  await waitForText(page, "[data-showing=evening]", "212 leftPrime124Standard54Front34");
  await page.waitForSelector("[data-showing=evening] path.booked");
  await assertAccessibleOnBothSizes(page, "console-tonight");
  await page.click("#wall");
  await waitForText(page, "[data-wall] [data-figure=booked]", /^2$/);
  assert.doesNotMatch(await page.innerText("body"), /₩/, "the wall display must not show revenue");
  assert.equal(await page.locator("button:visible").count(), 0);
  await page.keyboard.press("Escape");

  await goToScreen(page, "hall");
  await page.click(seatSelector("G6"));
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await waitForText(page, "#seat", new RegExp(`^G7Sold.*${reference}.*G7, G8.*₩54,000.*Held \\(a visitor\\).*Sold`));
  await assertAccessibleOnBothSizes(page, "console-hall");
  const symbolOf = async (/** @type {string} */ id) =>
    (await page.getAttribute(`${seatSelector(id)} .symbol`, "d"))?.replace(/^M[\d. ]+/, "");
  const symbols = await Promise.all(["B1", "B2", "D1", "K1"].map(symbolOf));
  assert.deepEqual([symbols[0], new Set(symbols).size], [symbols[1], 3], "each price category has its own symbol");
  await waitForText(page, ".category-key", "PrimeStandardFront");
  await clickSeatAction(page, "move");
  for (const id of ["G8", "B1"]) await page.click(seatSelector(id));
  assert.ok(await page.isDisabled("#move .main"), "a move to a seat of another price must be disabled");
  await page.click(seatSelector("G9"));
  await page.fill("#move [name=block]", "a broken back");
  await assertAccessibleFullPage(page, "console-move");
  await page.click("#move .main");
  await Promise.all([
    waitForSeatState(page, "G7", "blocked"),
    waitForSeatState(page, "G8", "booked"),
    waitForSeatState(page, "G9", "booked"),
  ]);
  await page.click(seatSelector("G7"));
  await waitForText(page, "#seat .facts", "a broken back");

  await waitForSeatState(page, "A3", "house");
  await page.click(seatSelector("A3"), { modifiers: ["Shift"] });
  await clickSeatAction(page, "free");
  await Promise.all([waitForSeatState(page, "G7", "free"), waitForSeatState(page, "A3", "free")]);
  await submitField(page, "#named [name=seats]", "c1 Z9");
  await waitForText(page, "#answer.refused", /: Z9$/);
  await submitField(page, "#named [name=seats]", "c1 C2");
  await clickSeatAction(page, "block");
  await submitField(page, "dialog input", "a camera");
  await waitForSeatState(page, "C2", "blocked");

  await page.click(seatSelector("D1"));
  for (const name of ["hold", "extend"]) await clickSeatAction(page, name);
  await waitForText(page, "#answer", "Hold extended.");
  await clickSeatAction(page, "release");
  await waitForText(page, "#seat", "Released");
  await clickSeatAction(page, "book");
  await submitField(page, "dialog [name=payment]", "till 17");
  await page.press("dialog [name=cash]:focus", "Enter");
  await page.click("#seat .facts a");
  await waitForText(page, "#find", /is booked: Floor D1.*Booked by staff.*till 17/);
  await goToScreen(page, "keys");
  await waitForText(page, "#acts", /blocked seats: Lumen Gangnam.*\d\d:\d\d: C1 C2 \(a camera\)/);
  await closeContexts(context);
});

test("the box office can release a hold, sell at custom prices, cancel a seat and replace a code", async () => {
  const opening = await service.schedule({
    opensInS: 0,
    halls: hallsWithTicketTypes(),
    policy: { max_payment_s: 86_400 },
  });
  const slowPayer = await joinAndHold(service, opening, ["H1"]);
  await service.operate(
    "PUT",
    `${opening}/holds/${slowPayer.hold}/payments/${randomUUID()}`,
    { pay_by: inHours(1) },
    MERCHANT_KEY,
  );
  await pollOpening(service, opening, "/holds", ({ holds: [held] }) => held?.pay_by);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(
    context,
    service,
    { screen: "hall", opening, seat: "H1" },
    await createApiKey(service, "till", "box-office"),
  );
  await waitForText(page, "#seat", "awaiting payment until");
  await clickSeatAction(page, "release");
  await confirmDialog(page);
  await waitForSeatState(page, "H1", "free");

  await submitField(page, "#named [name=seats]", "G1 G2 G3");
  await clickSeatAction(page, "hold");
  await waitForText(page, "#seat .facts", "Adult × 3");
  await clickSeatAction(page, "book");
  await page.selectOption("[aria-label='Ticket type of G2']", { label: "Youth" });
  await waitForText(page, ".sale", "Total: ₩74,000");
  await page.click("[name=complimentary]");
  await page.selectOption("[aria-label='Ticket type of G1']", { label: "Youth" });
  await page.selectOption("[aria-label='Ticket type of G1']", { label: "Adult" });
  await waitForText(page, ".sale", "Total: ₩0");
  await page.fill("[aria-label='Paid for G1']", "25,000");
  await page.fill("[aria-label='Paid for G2']", "20000");
  await assertAccessibleFullPage(page, "console-sale-phone", PHONE.viewport);
  await confirmDialog(page);
  await waitForText(page, "#seat .facts", /Adult × 2, Youth.*₩45,000/);
  await clickSeatAction(page, "ticket");
  const link = await page.inputValue("dialog [name=link]");
  await assertAccessibleFullPage(page, "console-ticket");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(
    await Promise.all([".ticket svg", "[name=link]", "#hall"].map((selector) => page.isVisible(selector))),
    [true, false, false],
  );
  await page.emulateMedia({ media: "screen" });
  await page.keyboard.press("Escape");

  await admitGuests(service, opening, { code: link.split("#ticket=")[1], seats: ["G2"] });
  await goToScreen(page, "find");
  await submitField(page, "#wanted", link);
  await waitForText(page, ".say .facts", "1 of 3");
  for (const [id, warning, remainingSeats] of [
    ["G3", /^Floor G3 will go back on sale.*no refund is due/, "G1, G2"],
    ["G2", /^Already checked in: Floor G2.*refund of ₩20,000/, "G1"],
  ]) {
    await page.click("[name=cancel-seat]");
    await page.selectOption("dialog [name=seat]", id);
    await waitForText(page, "dialog ul", warning);
    await confirmDialog(page);
    await waitForText(page, ".answer h2", `is booked: Floor ${remainingSeats}.`);
  }
  const { refunds } = await pollOpening(service, opening, "/refunds", ({ total }) => total > 0);
  assert.deepEqual(
    refunds.map(({ seats, amount }) => [seats, amount.amount]),
    [[["G2"], 20_000]],
  );

  await waitForText(page, "dialog h2", "Refund ₩20,000");
  await page.click("dialog [value=no]");
  await page.click("[name=replace]");
  await confirmDialog(page);
  const {
    bookings: [{ reference }],
  } = await pollOpening(service, opening, "/bookings", ({ bookings }) => bookings[0].former_references?.length);
  await waitForText(page, ".answer h2", `${reference} is booked`);
  await submitField(page, "#wanted", link);
  await waitForText(page, ".answer .alarm", "was reissued");
  await goToScreen(page, "lists");
  await waitForText(page, "#lists tbody", "G1 (Adult)₩25,000");
  await closeContexts(context);
});

test("prices and ticket types can be changed for all showings of a hall and reset for one", async () => {
  const halls = hallsWithTicketTypes();
  halls.showings.push({ ...halls.showings[0], showing: "matinee", starts_at: inHours(30) });
  const opening = await service.schedule({ opensInS: 0, halls });
  await pollOpening(service, opening, "/showings");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "change", opening, showing: "evening" });
  /** Submits the prices, and waits until the console has replaced the form with a new one. */
  const submitPrices = async () => {
    const form = await page.$("#changed");
    await page.click("[name=change]");
    await form.waitForElementState("hidden");
  };
  await page.check("[value=prices]");
  await page.fill("[name=amount][data-category=Prime]", "30000");
  await page.click("[name=add-type]");
  await page.keyboard.type("Senior");
  await page.click("[name=change]");
  await waitForText(page, "#answer.refused", "A price for Senior is missing");
  await page.fill(".ticket-types fieldset:last-of-type [data-category=Front]", "9000");
  await page.check("[name=everywhere]");
  await waitForText(page, ".follows", /2 showings.*Adult: .*Prime ₩30,000.*Youth: Prime ₩20,000Senior: Front ₩9,000/);
  await assertAccessibleFullPage(page, "console-prices-phone", PHONE.viewport);
  await submitPrices();
  await waitForText(page, "#answer", "2 showings updated");
  const bookedPrices = async (showing, seatNumber) =>
    (
      await joinAndBook(service, opening, [`A${seatNumber}`, `G${seatNumber}`], {
        showing,
        types: showing === "matinee" ? { A5: "Senior" } : {},
      })
    ).places.map(({ price }) => price.amount);
  assert.deepEqual(
    [await bookedPrices("evening", 5), await bookedPrices("matinee", 5)],
    [
      [18_000, 30_000],
      [9_000, 30_000],
    ],
  );

  await page.check("[value=prices]");
  await page.check("[name=reset]");
  await submitPrices();
  const { showings } = await pollOpening(service, opening, "/showings");
  assert.deepEqual(
    showings.filter(({ prices }) => prices?.category_prices).map(({ showing }) => showing),
    ["matinee"],
  );
  await closeContexts(context);
});

test("staff find a booking by reference, payment, queue ticket or seat, then cancel and refund it", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const { reference, ticket } = await joinAndBook(service, opening, ["B2"], { payment: "<i>pay 7</i>" });
  await joinAndBook(service, opening, ["B2"], { showing: "late" });
  await pollOpening(service, opening, "", ({ seats }) => seats.booked === 2);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "find", opening });
  for (const [query, expected] of [
    ["b2", "2 found"],
    ["../%?", "No results"],
  ]) {
    await submitField(page, "#wanted", query);
    await waitForText(page, ".search", expected);
  }
  for (const query of ["gangnam B2", ticket, "<i>pay 7</i>", reference.toLowerCase().replace("-", "")]) {
    await submitField(page, "#wanted", query);
    await waitForText(
      page,
      ".answer",
      new RegExp(`^${reference} is booked: Floor B2.*It was your turn.*Seats B2 are booked`),
    );
    assert.equal(await page.locator(".matches li").count(), 1, query);
  }
  await assertAccessibleOnBothSizes(page, "console-find");
  await page.click("[name=cancel]");
  await waitForText(page, "dialog", "B2 will go back on sale");
  await confirmDialog(page);
  await waitForText(page, ".answer h2", "₩18,000 will be refunded");
  await pollOpening(service, opening, "", ({ seats }) => seats.booked === 1);
  await page.click("[data-language=ko]");
  await page.click("[name=take-over]");
  await confirmDialog(page);
  await waitForText(page, ".answer h2", "18,000원 환불이 완료되었습니다");
  assert.equal(await page.locator("[name=take-over]").count(), 0);
  await closeContexts(context);
});

test("staff can edit a showing, add seats, postpone it in venue time, cancel it and reopen it", async () => {
  const halls = twoHalls();
  Object.assign(halls.showings[1], { time_zone: "Europe/Berlin", titles: { ko: "홍대", de: "Saal 2" } });
  const opening = await service.schedule({ opensInS: 1, halls });
  await Promise.all(["A1", "A2"].map((id) => joinAndBook(service, opening, [id], { showing: "late" })));
  const { bookings } = await pollOpening(service, opening, "/bookings", (list) => list.bookings.length === 2);
  const findLateShowing = ({ showings }) => showings.find(({ showing }) => showing === "late");
  const waitForShowing = async (predicate) =>
    findLateShowing(await pollOpening(service, opening, "/showings", (body) => predicate(findLateShowing(body))));
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  const page = await openConsole(context, service, { screen: "change", opening, showing: "late" });
  /** Runs an action that changes the seating plan, and waits until the console has replaced the form. */
  const waitForNewForm = async (action) => {
    const form = await page.$("#changed");
    await action();
    await form.waitForElementState("hidden");
  };
  await page.fill('[name="titles.ko"]', "홍대 2관");
  await page.fill("[name=region]", "Seoul");
  await page.click("[name=change]");
  const corrected = await waitForShowing(({ region }) => region === "Seoul");
  assert.deepEqual([corrected.titles, corrected.region], [{ de: "Saal 2", ko: "홍대 2관" }, "Seoul"]);

  await page.check("[value=plan]");
  const uploadPlanWithSeat = async (id) => {
    const plan = { ...structuredClone(halls.plans.small), name: corrected.hall };
    plan.zones[0].rows[0].seats.push({
      seat_guid: id,
      seat_number: "7",
      position: { x: 150, y: 0 },
      category: "Front",
    });
    await page.setInputFiles("[name=seating]", {
      name: "hall.json",
      mimeType: "text/plain",
      buffer: Buffer.from(JSON.stringify(plan)),
    });
    await page.click("[name=change]");
  };
  await uploadPlanWithSeat("A6");
  await waitForText(page, "#answer.refused", "A6");
  await uploadPlanWithSeat("A7");
  await waitForText(page, "dialog", "25 seats instead of 24");
  await waitForNewForm(() => confirmDialog(page));
  await pollOpening(service, opening, "/showings/late/seats", ({ seats }) => seats.length === 25);

  await page.check("[value=postpone]");
  await page.fill("[name=starts_at]", "2031-03-30T02:30");
  await waitForText(page, "#changed", "This time does not exist");
  await page.fill("[name=starts_at]", "2031-01-08T19:00");
  await assertAccessibleOnBothSizes(page, "console-change");
  await page.click("[name=change]");
  await confirmDialog(page);
  await waitForShowing(({ starts_at: startsAt }) => Date.parse(startsAt) === Date.parse("2031-01-08T18:00Z"));
  await waitForText(page, "#changed h2", "8 Jan 2031");

  await admitGuests(service, opening, { reference: bookings[0].reference, showing: bookings[0].showing });
  await service.operate("PUT", `${opening}/bookings/${bookings[0].booking}/payment`, { amount: bookings[0].due });
  await pollOpening(
    service,
    opening,
    "/sales",
    ({ total }) => total.guests_in === 1 && total.takings.collected.tickets === 1,
  );
  await page.check("[value=cancel]");
  await page.click("[name=change]");
  await waitForText(page, "dialog", /8 Jan 2031.*Cancel showing\?.*Already checked in: 1 person/);
  await waitForText(page, "dialog", /2 bookings will be cancelled.*Refunds of up to ₩18,000.*bookings affected: 2/);
  await confirmDialog(page);
  await waitForShowing(({ cancelled }) => cancelled);
  await page.check("[value=reopen]");
  await page.click("[name=change]");
  await waitForShowing(({ cancelled }) => !cancelled);
  await pollOpening(service, opening, "", ({ seats }) => seats.booked === 0);
  await closeContexts(context);
});

test("a 9,000-seat map renders fewer than 3,000 elements, and any seat can be selected by name", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: largeHall(9_000) });
  await pollOpening(service, opening, "/showings/evening/seats?compact=true");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "hall", opening });
  await waitForText(page, "[data-count=free]", "9,000");
  await page.click(".plan > svg");
  await page.waitForSelector(seatSelector("1-1-1"), { state: "detached" });
  await submitField(page, "#named [name=seats]", "Block 9 25-40");
  await clickSeatAction(page, "hold");
  await waitForSeatState(page, "9-25-40", "held");
  assert.equal(await page.locator(".plan > svg .held").count(), 1);
  assert.ok((await page.locator("*").count()) < 3_000);
  await closeContexts(context);
});
