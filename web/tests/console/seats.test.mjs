// The console in a real browser: halls, their seats and bookings, and showings that change.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP, MERCHANT_KEY, PHONE, agree, books, done, goTo, hallsWithTypes, holds, inHours, keyOf, known, largeHall,
  looksWhole, says, signedIn, startBrowserAndService, submitField, twoHalls, visitor,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const seat = (id) => `[data-seat="${id}"]`;
const is = (page, id, state) => page.waitForSelector(`${seat(id)}[data-state=${state}]`);
const deed = (page, name) => page.click(`#seat [name=${name}]`);

async function looksWellEverywhere(page, name) {
  await looksWhole(page, `${name}-phone`, PHONE.viewport);
  await looksWhole(page, name);
}

test("staff see a sale as it happens, and hold, book, block, release and move seats in the hall", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { opening });
  const { reference } = await books(service, opening, ["G7", "G8"]);
  await says(page, "[data-figure=revenue]", "₩54,000");
  await says(page, "[data-showing=evening]", "212 leftPrime124Standard54Front34");
  await page.waitForSelector("[data-showing=evening] path.booked");
  await looksWellEverywhere(page, "console-tonight");
  await page.click("#wall");
  await says(page, "[data-wall] [data-figure=booked]", /^2$/);
  assert.doesNotMatch(await page.innerText("body"), /₩/, "a wall shows no money");
  assert.equal(await page.locator("button:visible").count(), 0);
  await page.keyboard.press("Escape");

  await goTo(page, "hall");
  await page.click(seat("G6"));
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await says(page, "#seat", new RegExp(`^G7Sold.*${reference}.*G7, G8.*₩54,000.*Held \\(a visitor\\).*Sold`));
  await looksWellEverywhere(page, "console-hall");
  await deed(page, "move");
  for (const id of ["G8", "B1"]) await page.click(seat(id));
  assert.ok(await page.isDisabled("#move .main"), "a seat of another price is none to move to");
  await page.click(seat("G9"));
  await page.fill("#move [name=block]", "a broken back");
  await looksWhole(page, "console-move");
  await page.click("#move .main");
  await Promise.all([is(page, "G7", "blocked"), is(page, "G8", "booked"), is(page, "G9", "booked")]);
  await page.click(seat("G7"));
  await says(page, "#seat .facts", "a broken back");

  await is(page, "A3", "house");
  await page.click(seat("A3"), { modifiers: ["Shift"] });
  await deed(page, "free");
  await Promise.all([is(page, "G7", "free"), is(page, "A3", "free")]);
  await submitField(page, "#named [name=seats]", "c1 Z9");
  await says(page, "#answer.refused", /: Z9$/);
  await submitField(page, "#named [name=seats]", "c1 C2");
  await deed(page, "block");
  await submitField(page, "dialog input", "a camera");
  await is(page, "C2", "blocked");

  await page.click(seat("D1"));
  for (const name of ["hold", "extend"]) await deed(page, name);
  await says(page, "#answer", "Held for longer.");
  await deed(page, "release");
  await says(page, "#seat", "Released");
  await deed(page, "book");
  await submitField(page, "dialog [name=payment]", "till 17");
  await page.click("#seat .facts a");
  await says(page, "#find", /is booked: Floor D1.*Staff booked this.*till 17/);
  await goTo(page, "keys");
  await says(page, "#acts", "blocked seats: evening: C1 C2 (a camera)");
  await done(context);
});

test("the box office sells by ticket type at what was paid, cancels one seat, replaces a code and releases an unpaid hold", async () => {
  const opening = await service.schedule({ opensInS: 0, halls: hallsWithTypes(), policy: { max_payment_s: 86_400 } });
  const slow = await holds(service, opening, ["H1"]);
  await service.operate("PUT", `${opening}/holds/${slow.hold}/payments/${randomUUID()}`, { pay_by: inHours(1) }, MERCHANT_KEY);
  await known(service, opening, "/holds", ({ holds: [held] }) => held?.pay_by);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "hall", opening, seat: "H1" }, await keyOf(service, "till", "box-office"));
  await says(page, "#seat", "awaiting payment until");
  await deed(page, "release");
  await agree(page);
  await is(page, "H1", "free");

  await submitField(page, "#named [name=seats]", "G1 G2 G3");
  await deed(page, "hold");
  await says(page, "#seat .facts", "Adult × 3");
  await deed(page, "book");
  await page.selectOption("[aria-label='Ticket type of G2']", { label: "Youth" });
  await says(page, ".sale", "Total: ₩74,000");
  await page.click("[name=complimentary]");
  await page.selectOption("[aria-label='Ticket type of G1']", { label: "Youth" });
  await page.selectOption("[aria-label='Ticket type of G1']", { label: "Adult" });
  await says(page, ".sale", "Total: ₩0");
  await page.fill("[aria-label='Paid for G1']", "25,000");
  await page.fill("[aria-label='Paid for G2']", "20000");
  await looksWhole(page, "console-sale-phone", PHONE.viewport);
  await agree(page);
  await says(page, "#seat .facts", /Adult × 2, Youth.*₩45,000/);
  await deed(page, "ticket");
  const link = await page.inputValue("dialog [name=link]");
  await looksWhole(page, "console-ticket");
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await Promise.all([".ticket svg", "[name=link]", "#hall"].map((part) => page.isVisible(part))), [true, false, false]);
  await page.emulateMedia({ media: "screen" });
  await page.keyboard.press("Escape");

  await service.operate("PUT", `${opening}/check-ins/${randomUUID()}`, { code: link.split("#ticket=")[1], seats: ["G2"] });
  await goTo(page, "find");
  await submitField(page, "#wanted", link);
  await says(page, ".say .facts", "1 of 3");
  for (const [id, warning, left] of [["G3", /^Floor G3 will be free.*no refund is due/, "G1, G2"], ["G2", /^Already checked in: Floor G2.*refund of ₩20,000/, "G1"]]) {
    await page.click("[name=cancel-seat]");
    await page.selectOption("dialog [name=seat]", id);
    await says(page, "dialog ul", warning);
    await agree(page);
    await says(page, ".answer h2", `is booked: Floor ${left}.`);
  }
  const { refunds } = await known(service, opening, "/refunds", ({ total }) => total > 0);
  assert.deepEqual(refunds.map(({ seats, amount }) => [seats, amount.amount]), [[["G2"], 20_000]]);

  await page.click("[name=replace]");
  await agree(page);
  const { bookings: [{ reference }] } = await known(service, opening, "/bookings", ({ bookings }) => bookings[0].former_references?.length);
  await says(page, ".answer h2", `${reference} is booked`);
  await submitField(page, "#wanted", link);
  await says(page, "#answer.refused", "The code was replaced");
  await goTo(page, "lists");
  await says(page, "#lists tbody", "G1 (Adult)₩25,000");
  await done(context);
});

test("prices and ticket types change for all showings of a hall, and are restored for one", async () => {
  const halls = hallsWithTypes();
  halls.showings.push({ ...halls.showings[0], showing: "matinee" });
  const opening = await service.schedule({ opensInS: 0, halls });
  await known(service, opening, "/showings");
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "change", opening, showing: "evening" });
  /** New prices make the form anew. */
  const send = async () => {
    const form = await page.$("#changed");
    await page.click("[name=change]");
    await form.waitForElementState("hidden");
  };
  await page.check("[value=prices]");
  await page.fill("[name=amount][data-category=Prime]", "30000");
  await page.click("[name=add-type]");
  await page.keyboard.type("Senior");
  await page.click("[name=change]");
  await says(page, "#answer.refused", "A price for Senior is missing");
  await page.fill(".ticket-types fieldset:last-of-type [data-category=Front]", "9000");
  await page.check("[name=everywhere]");
  await says(page, ".follows", /2 showings.*Adult: .*Prime ₩30,000.*Youth: Prime ₩20,000Senior: Front ₩9,000/);
  await looksWhole(page, "console-prices-phone", PHONE.viewport);
  await send();
  await says(page, "#answer", "2 showings are changed");
  const pays = async (showing, row) => (await books(service, opening, [`A${row}`, `G${row}`], { showing, types: showing === "matinee" ? { A5: "Senior" } : {} }))
    .places.map(({ price }) => price.amount);
  assert.deepEqual([await pays("evening", 5), await pays("matinee", 5)], [[18_000, 30_000], [9_000, 30_000]]);

  await page.check("[value=prices]");
  await page.check("[name=reset]");
  await send();
  const { showings } = await known(service, opening, "/showings");
  assert.deepEqual(showings.filter(({ prices }) => prices?.category_prices).map(({ showing }) => showing), ["matinee"]);
  await done(context);
});

test("a caller is found by reference, payment, ticket and seat; their booking is cancelled and paid back", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: twoHalls() });
  const { reference, ticket } = await books(service, opening, ["B2"], { payment: "<i>pay 7</i>" });
  await books(service, opening, ["B2"], { showing: "late" });
  await known(service, opening, "", ({ seats }) => seats.booked === 2);
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "find", opening });
  for (const [typed, found] of [["b2", "2 found"], ["../%?", "Nobody was found"]]) {
    await submitField(page, "#wanted", typed);
    await says(page, ".search", found);
  }
  for (const typed of ["gangnam B2", ticket, "<i>pay 7</i>", reference.toLowerCase().replace("-", "")]) {
    await submitField(page, "#wanted", typed);
    await says(page, ".answer", new RegExp(`^${reference} is booked: Floor B2.*It was your turn.*Seats B2 are booked`));
    assert.equal(await page.locator(".matches li").count(), 1, typed);
  }
  await looksWellEverywhere(page, "console-find");
  await page.click("[name=cancel]");
  await says(page, "dialog", "B2 will be free again");
  await agree(page);
  await says(page, ".answer h2", "₩18,000 will be refunded");
  await known(service, opening, "", ({ seats }) => seats.booked === 1);
  await page.click("[data-language=ko]");
  await page.click("[name=refund]");
  await agree(page);
  await says(page, ".answer h2", "18,000원 환불이 완료되었습니다");
  assert.equal(await page.locator("[name=refund]").count(), 0);
  await done(context);
});

test("a showing is corrected, given more seats, postponed by the venue's clock, called off and sold again", async () => {
  const halls = twoHalls();
  Object.assign(halls.showings[1], { time_zone: "Europe/Berlin", titles: { ko: "홍대", de: "Saal 2" } });
  const opening = await service.schedule({ opensInS: 1, halls });
  await Promise.all(["A1", "A2"].map((id) => books(service, opening, [id], { showing: "late" })));
  const late = ({ showings }) => showings.find(({ showing }) => showing === "late");
  const becomes = async (fits) => late(await known(service, opening, "/showings", (all) => fits(late(all))));
  const context = await visitor(browser, { ...DESKTOP, timezoneId: "Asia/Seoul" });
  const page = await signedIn(context, service, { screen: "change", opening, showing: "late" });
  /** Another plan makes the form anew. */
  const replans = async (act) => {
    const form = await page.$("#changed");
    await act();
    await form.waitForElementState("hidden");
  };
  await page.fill('[name="titles.ko"]', "홍대 2관");
  await page.fill("[name=region]", "Seoul");
  await replans(() => submitField(page, "[name=hall]", "The studio"));
  const corrected = await becomes(({ plan }) => plan !== "small");
  assert.deepEqual([corrected.titles, corrected.region], [{ de: "Saal 2", ko: "홍대 2관" }, "Seoul"]);
  assert.equal((await known(service, opening, `/plans/${corrected.plan}`)).seating.name, "The studio");

  await page.check("[value=plan]");
  const withSeat = async (id) => {
    const plan = structuredClone(halls.plans.small);
    plan.zones[0].rows[0].seats.push({ seat_guid: id, seat_number: "7", position: { x: 150, y: 0 }, category: "Front" });
    await page.setInputFiles("[name=seating]", { name: "hall.json", mimeType: "text/plain", buffer: Buffer.from(JSON.stringify(plan)) });
    await page.click("[name=change]");
  };
  await withSeat("A6");
  await says(page, "#answer.refused", "A6");
  await withSeat("A7");
  await says(page, "dialog", "25 seats instead of 24");
  await replans(() => agree(page));
  await known(service, opening, "/showings/late/seats", ({ seats }) => seats.length === 25);

  await page.check("[value=postpone]");
  await page.fill("[name=starts_at]", "2031-03-30T02:30");
  await says(page, "#changed", "The clock skips this time.");
  await page.fill("[name=starts_at]", "2031-01-08T19:00");
  await looksWellEverywhere(page, "console-change");
  await page.click("[name=change]");
  await agree(page);
  await becomes(({ starts_at: at }) => Date.parse(at) === Date.parse("2031-01-08T18:00Z"));
  await says(page, "#changed h2", "8 Jan 2031");

  await page.check("[value=cancel]");
  await page.click("[name=change]");
  await says(page, "dialog", /2 bookings will be cancelled.*Refunds of up to ₩36,000.*Type 2/);
  await agree(page);
  await becomes(({ cancelled }) => cancelled);
  await page.check("[value=reopen]");
  await page.click("[name=change]");
  await becomes(({ cancelled }) => !cancelled);
  await known(service, opening, "", ({ seats }) => seats.booked === 0);
  await done(context);
});

test("an arena has fewer elements than seats, and each of its seats can be reached", async () => {
  const opening = await service.schedule({ opensInS: 1, halls: largeHall(9_000) });
  await known(service, opening, "/showings/evening/seats?compact=true");
  const context = await visitor(browser, DESKTOP);
  const page = await signedIn(context, service, { screen: "hall", opening });
  await says(page, "[data-count=free]", "9,000");
  await page.click(".plan > svg");
  await page.waitForSelector(seat("1-1-1"), { state: "detached" });
  await submitField(page, "#named [name=seats]", "Block 9 25-40");
  await deed(page, "hold");
  await is(page, "9-25-40", "held");
  assert.equal(await page.locator(".plan > svg .held").count(), 1);
  assert.ok(await page.locator("*").count() < 3_000);
  await done(context);
});
