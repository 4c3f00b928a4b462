// Tests the console's step-by-step form for creating an opening.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  OPERATOR_KEY,
  PHONE,
  Service,
  assertAccessible,
  closeContexts,
  confirmDialog,
  dropFile,
  goToScreen,
  goToStep,
  hallsWithTicketTypes,
  joinAndEnter,
  newContext,
  openConsole,
  openPage,
  pollOpening,
  signIn,
  startBrowserAndService,
  twoHalls,
  utf16,
  waitForState,
  waitForText,
} from "../support/index.mjs";
import { possibleTimestamps } from "../../console/localization/venue-time.js";

const { service, browser } = await startBrowserAndService();

const NEXT_YEAR = new Date().getFullYear() + 1;
/** Returns the last Sunday of a month next year. In March and October, Berlin's clocks change on that day. */
const lastSunday = (month) => `${NEXT_YEAR}-${month}-${31 - new Date(`${NEXT_YEAR}-${month}-31`).getUTCDay()}`;

test("a local time maps to one instant, to none in a DST gap, and to two in a DST overlap", () => {
  const toUtc = (local, zone) => possibleTimestamps(local, zone).map((ms) => new Date(ms).toISOString().slice(5, 16));
  assert.deepEqual(toUtc("2026-01-01T00:00", "Asia/Kathmandu"), ["12-31T18:15"]);
  assert.deepEqual(toUtc("2026-03-08T02:30", "America/New_York"), []);
  assert.deepEqual(toUtc("2026-03-08T03:00", "America/New_York"), ["03-08T07:00"]);
  assert.deepEqual(toUtc("2026-04-05T01:45", "Australia/Lord_Howe"), ["04-04T14:45", "04-04T15:15"]);
  assert.deepEqual(toUtc("", "UTC"), []);
});

test("with a payment page, a new opening's fans pay online and cannot cancel by default", async (t) => {
  const withShop = await Service.start({ USHER_PAGES__PAYMENT_URL: "https://shop.example/pay?hold={hold}" });
  t.after(() => withShop.stop());

  const headers = { authorization: `Bearer ${OPERATOR_KEY}` };
  const { policy } = await (await fetch(`${withShop.base}/v1/default-policy`, { headers })).json();
  assert.deepEqual([policy.payment, policy.cancel_until_s], ["merchant", undefined]);
});

test("a draft lists its validation errors, survives a reload, and is published as entered", async () => {
  const halls = hallsWithTicketTypes();
  halls.showings[0].external_id = "OPER-2";
  const existingOpening = await service.schedule({ halls });
  await pollOpening(service, existingOpening);
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "America/Los_Angeles" });
  const page = await openConsole(context, service, { screen: "new-opening" });
  await page.fill("[name=en]", "Zauberflöte <b>");
  await page.fill("[name=ko]", "마술피리");
  await page.fill("[name=id]", existingOpening);
  await waitForText(page, ".steps", "is taken");
  await page.fill("[name=id]", "");
  await page.fill("[name=poster]", "https://example.com/flute.jpg");

  await goToStep(page, "when");
  await page.selectOption("[name=zone]", "Europe/Berlin");
  await page.fill("[name=opens]", `${lastSunday("03")}T02:30`);
  await waitForText(page, ".time", "02:30 does not exist that night");
  await page.fill("[name=opens]", `${lastSunday("10")}T02:30`);
  await page.fill("[name=closes]", `${lastSunday("10")}T22:00`);
  await waitForText(page, ".steps", "Enter when the sale opens and ends");
  await page.selectOption("[name=later]", { label: "the second" });
  await assertAccessible(page, "new-opening-when");

  await goToStep(page, "hall");
  const plan = JSON.stringify(twoHalls().plans.small);
  await dropFile(page, ".dropzone", "Studio.json", plan.replace('"B4"', '"B3"'));
  await waitForText(page, "ul.fault", "B3");
  assert.equal(await page.locator(".drop path.fault").count(), 2);
  await page.fill("[name=starts]", `${NEXT_YEAR}-12-01T19:30`);
  await assertAccessible(page, "new-opening-fault");
  await goToStep(page, "publish");
  assert.equal(await page.locator("[name=publish]").count(), 0);
  await page.click(".missing >> text=Studio.json has an error");
  await page.setInputFiles("[name=plan]", { name: "Studio.json", mimeType: "application/json", buffer: utf16(plan) });
  await page.fill("[name=seats]", "d1 D6");
  await page.click("[name=mark]");
  await page.selectOption("[name=earlier]", existingOpening);
  await page.click(".earlier [value=large]");
  await page.fill("[data-hall=large] [name=starts]", `${NEXT_YEAR}-12-02T19:30`);
  await page.fill("[data-hall=large] [name=ends]", `${NEXT_YEAR}-12-02T19:00`);
  await waitForText(page, ".steps", "must end after it starts");
  await page.fill("[data-hall=large] [name=ends]", `${NEXT_YEAR}-12-02T22:00`);
  await page.fill("[data-hall=large] [name=venue]", "Oper");
  await page.fill("[data-hall=large] [name=externalId]", " OPER-2");

  await goToStep(page, "prices");
  await page.selectOption("[data-hall=studio] [name=currency]", "EUR");
  await dropFile(page, "[data-hall=studio]", "preise.csv", "Front;19,50\r\nA1;5\r\n");
  await waitForText(page, "[data-hall=studio] td", "€19.50");
  await waitForText(page, ".steps", "is missing or unclear");
  await page.fill("[data-hall=studio] [aria-label=Standard]", "50");
  await page.click("[data-hall=studio] [name=add-type]");
  await page.keyboard.type("Child");
  await waitForText(page, ".steps", "A price for Child is missing");
  await page.fill("[data-hall=studio] [data-category=Front]", "9,50");
  assert.equal(await page.inputValue("[data-hall=large] [data-category=Prime]"), "20000");
  await dropFile(page, "[data-hall=large]", "won.csv", "Prime;31.000\n");
  await waitForText(page, "ul.fault", "won.csv, line 1");
  await assertAccessible(page, "new-opening-prices");
  await page.click("ul.fault >> text=₩31,000");
  await page.check("[name=table-purpose][value=new_standard]");
  await confirmDialog(page);
  await waitForText(page, "[data-hall=large] td", "₩31,000");

  await goToStep(page, "rules");
  await page.fill("[name=hold_for_s]", "0");
  await waitForText(page, ".steps", "From 1 to 1440 minutes");
  await page.fill("[name=hold_for_s]", "7");
  await page.check("[name=join]");
  await goToStep(page, "publish");
  await page.reload();
  await signIn(page, OPERATOR_KEY);
  assert.equal((await fetch(`${service.base}/v1/openings/zauberflote-b`)).status, 404);
  await waitForText(page, ".warnings", "Fans book without paying online");
  await waitForText(page, ".warnings", "The ID OPER-2 is already used");
  await page.click("[name=publish]");
  await waitForText(page, "dialog", existingOpening);
  await confirmDialog(page);
  assert.equal(await page.inputValue("dialog [name=link]"), `${service.base}/openings/zauberflote-b`);
  await page.keyboard.press("Escape");
  await waitForText(page, "h1", "Zauberflöte <b>");

  const readPublished = (path) => pollOpening(service, "zauberflote-b", path);
  const [status, { showings }, studio, large] = await Promise.all(
    ["", "/showings", "/plans/studio", "/plans/large"].map(readPublished),
  );
  assert.deepEqual(
    [status.titles, Date.parse(status.opens_at)],
    [{ ko: "마술피리" }, Date.parse(`${lastSunday("10")}T01:30Z`)],
  );
  assert.deepEqual(
    showings.map(({ plan, starts_at: startsAt, time_zone: zone }) => `${plan} ${startsAt.slice(5, 16)} ${zone}`).sort(),
    ["large 12-02T18:30 Europe/Berlin", "studio 12-01T18:30 Europe/Berlin"],
  );
  const euros = (amount) => ({ amount, currency: "EUR" });
  assert.deepEqual(
    [studio.details.category_prices, studio.details.seat_prices],
    [{ Front: euros(1_950), Standard: euros(5_000) }, { A1: euros(500) }],
  );
  assert.deepEqual(studio.details.ticket_types, [
    { name: "Adult", titles: { ko: "성인" } },
    { name: "Child", category_prices: { Front: euros(950) } },
  ]);
  assert.deepEqual(large.details.ticket_types, hallsWithTicketTypes().details.large.ticket_types);
  const { venue, ends_at: endsAt, external_id: externalId } = showings.find(({ plan }) => plan === "large");
  assert.deepEqual(
    [status.poster, venue, Date.parse(endsAt)],
    ["https://example.com/flute.jpg", "Oper", Date.parse(`${NEXT_YEAR}-12-02T21:00Z`)],
  );
  assert.equal(externalId, "OPER-2");
  assert.deepEqual(studio.details.kinds, { D1: "wheelchair", D6: "wheelchair" });
  assert.deepEqual(
    [large.details.category_prices.Prime.amount, large.details.category_prices.Front.amount, large.details.blocked],
    [31_000, 18_000, { A18: "broken" }],
  );
  // Unedited policy fields have usher's defaults, except where the console presets a safer value. For example, payment
  // is "none" because no shop is configured.
  const policyOf = async (opening) =>
    (
      await (
        await fetch(`${service.base}/v1/openings/${opening}/policy`, {
          headers: { authorization: `Bearer ${OPERATOR_KEY}` },
        })
      ).json()
    ).policy;
  assert.deepEqual(await policyOf("zauberflote-b"), {
    ...(await policyOf(existingOpening)),
    payment: "none",
    only_while_seats_last: true,
    sold_until_s: 0,
    cancel_until_s: 0,
    hold_for_s: 420,
    join: "claim",
    max_per_source: 10,
    max_per_source_after_draw: 100,
    return_within_s: 600,
    waitlist_enter_within_s: 1_800,
    rejoin: true,
  });
  await goToScreen(page, "new-opening");
  assert.equal(await page.locator(".drafts").count(), 0);
  await closeContexts(context);
});

test("an operator with no files and default settings publishes a sale, and a fan buys a ticket", async () => {
  const [operatorContext, fanContext] = [await newContext(browser, DESKTOP), await newContext(browser, PHONE)];
  const page = await openConsole(operatorContext, service, { screen: "new-opening" });
  await page.fill("[name=en]", "First night");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${NEXT_YEAR - 2}-01-01T10:00`);
  await page.fill("[name=closes]", `${NEXT_YEAR}-12-01T18:00`);

  await goToStep(page, "hall");
  await page.click("[name=make-hall]");
  await page.fill("[name=rows]", "5");
  await page.fill("[name=aisles]", "3, 9");
  await page.fill("[name=gaps]", "A1, A12");
  await page.fill("[name=wheelchair]", "A1");
  await waitForText(page, ".layout .fault", "no row or seat A1");
  await page.fill("[name=wheelchair]", "A2-3");
  await page.click("[name=add-category]");
  await page.fill("[data-category='1'] [name=category]", "Prime");
  await page.fill("[name=category-seats]", "D4-E9");
  await waitForText(page, ".made .facts", /58 seats.*Standard \(46\).*Prime \(12\).*Wheelchair spaces2/);
  assert.equal(await page.locator(".drop [data-seat]").count(), 58);
  await page.fill("[name=starts]", `${NEXT_YEAR}-12-01T19:30`);
  await assertAccessible(page, "new-opening-made");

  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "KRW");
  await page.fill("[aria-label=Standard]", "15000");
  await page.fill("[aria-label=Prime]", "22,000");
  await goToStep(page, "publish");
  await page.click("[name=publish]");
  const link = await page.inputValue("dialog [name=link]");
  await waitForState(service, "first-night", "", "open");

  const fanPage = await openPage(fanContext, link);
  await joinAndEnter(fanPage);
  await fanPage.click("[data-seat=D5][data-state=free]");
  await fanPage.click("#hold");
  await fanPage.click("#held [name^=confirm]");
  await waitForText(fanPage, "#bookings", /D열 5번.*22,000원/s);
  await fanPage.waitForSelector("#bookings .code path");
  await closeContexts(operatorContext, fanContext);
});

test("importing ambiguous seat and price CSV files shows questions and errors in Korean", async () => {
  const context = await newContext(browser, PHONE);
  const page = await openConsole(context, service, { screen: "new-opening", step: "hall" });
  await dropFile(page, ".dropzone", "studio.csv", "행,열,등급\n1,1,R석\n1,2,R석\n2,1,S석\n2,2,S석");
  await waitForText(page, "ul.fault", "studio.csv 1번째 줄: 어느 칸에 열 정보가 있나요?");
  await page.click(".answers [value='row=1']");
  await page.click(".answers [value='seat=2']");
  await waitForText(page, ".beside", "4석, 2열");

  await goToStep(page, "prices");
  await dropFile(page, "[data-hall=studio]", "요금.csv", "등급,가격\nVIP석,5000원");
  await waitForText(page, "ul.fault", "배치도에 없는 등급 또는 좌석입니다: VIP석");
  await dropFile(
    page,
    "[data-hall=studio]",
    "요금.csv",
    "구분,평일(천 원),주말(천 원)\nR석,27,30\nS석,20,22\n합계,47,52",
  );
  await page.check(".answers [value='3']");
  await assertAccessible(page, "new-opening-columns");
  await page.click("[name=use-columns]");
  await page.click(".answers [value=thousands]");
  await waitForText(page, "[data-hall=studio] td", "30,000원");
  await waitForText(page, "[data-hall=studio] small", "4번째 줄");
  await closeContexts(context);
});

test("a draft is deleted after confirmation, and an opening can be created from raw JSON", async () => {
  const context = await newContext(browser, PHONE);
  const page = await openConsole(context, service, { screen: "new-opening" });
  await page.fill("[name=ko]", "초안");
  await goToScreen(page, "new-opening");
  await page.click(".drafts button");
  await confirmDialog(page);
  await page.waitForSelector(".drafts li", { state: "detached" });
  await page.click(".json summary");
  await assertAccessible(page, "new-opening-what");
  await page.fill(".json [name=opening]", "by-json");
  await page.fill(".json textarea", "{");
  await page.click(".json button");
  await waitForText(page, "#answer", "올바른 JSON이 아닙니다");
  await page.fill(
    ".json textarea",
    JSON.stringify({
      title: "Written",
      opens_at: `${NEXT_YEAR}-02-01T10:00:00Z`,
      closes_at: `${NEXT_YEAR}-02-01T12:00:00Z`,
    }),
  );
  await page.click(".json button");
  await waitForText(page, "h1", "Written");
  await closeContexts(context);
});
