// An end-to-end test of one opening, in which staff do everything through the console's forms and write no JSON. Only
// the fans and the shop are simulated through the API.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { json } from "node:stream/consumers";
import { after, before, test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  PHONE,
  Service,
  assertAccessible,
  closeContexts,
  confirmDialog,
  downloadList,
  dropFile,
  enterAndHold,
  goToList,
  goToScreen,
  goToStep,
  joinQueue,
  launchBrowser,
  listen,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  scanAtDoor,
  submitField,
  utf16,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

const OPENING = "northern-lights";
const NEXT_YEAR = new Date().getFullYear() + 1;
const VENUES = {
  en: {
    device: DESKTOP,
    zone: "Europe/Berlin",
    utcOffset: "+01:00",
    title: "Nordlicht über Köln",
    currency: "EUR",
    prices: "Front;19,50\r\nStandard;50\r\n",
    frontPrice: 19.5,
    standardPrice: 50,
    texts: {
      totalValue: "24 seats, €834.00",
      auditPassed: "all checks passed",
      delivered: "All webhooks were delivered",
      refundDue: "1 refund due, €50.00",
      noRefundsDue: "No refunds due",
      admitted: "Admit 2",
      sold: "3 of 24 seats sold",
      revenue: "€119.50",
      emptySeats: "No-shows: 1 booked seat",
    },
  },
  ko: {
    device: PHONE,
    zone: "Asia/Seoul",
    utcOffset: "+09:00",
    title: "노던 라이츠",
    currency: "KRW",
    prices: utf16("Front\t18000\r\nStandard\t22000\r\n"),
    frontPrice: 18_000,
    standardPrice: 22_000,
    texts: {
      totalValue: "24석, 모두 팔리면 480,000원",
      auditPassed: "모든 점검 통과",
      delivered: "모두 전달되었습니다",
      refundDue: "환불 대상 1건, 22,000원",
      noRefundsDue: "환불할 결제가 없습니다",
      admitted: "2명 입장",
      sold: "24석 중 3석 판매",
      revenue: "62,000원",
      emptySeats: "미입장 1석",
    },
  },
};

let browser;
before(async () => {
  browser = await launchBrowser();
});
after(() => browser.close());

/** Starts usher and a webhook receiver that rejects `booking.moved` until the test sets `isFixed`. */
async function startServiceWithShop(t) {
  const shop = { isFixed: false, receivedTypes: [] };
  const webhooks = await listen(async (request, response) => {
    const { type } = await json(request);
    const isAccepted = shop.isFixed || type !== "booking.moved";
    if (isAccepted) shop.receivedTypes.push(type);
    response.writeHead(isAccepted ? 204 : 422).end();
  });
  t.after(webhooks.close);
  shop.waitForWebhook = (type) => waitUntil(`the shop receives ${type}`, () => shop.receivedTypes.includes(type));
  const receiver = `name = "shop", url = "${webhooks.base}/", secrets = ["whsec_${btoa("a secret of 24 letters..")}"]`;
  const service = await Service.start({ USHER_WEBHOOKS__RECEIVERS: `[{${receiver}}]`, USHER_WEBHOOKS__REFUSALS: "1" });
  t.after(() => service.stop());
  return { service, shop };
}

async function buySeats(service, fan, showing, seats, payment) {
  const hold = await enterAndHold(service, OPENING, fan, { showing, seats });
  const booked = await service.operate(
    "PUT",
    `${OPENING}/bookings/${randomUUID()}`,
    { hold, payment_reference: payment },
    MERCHANT_KEY,
  );
  return { ...booked, ...(await fan.send("POST", `bookings/${booked.booking}/code`)) };
}

async function createDraft({ page, language, venue, checkScreen }) {
  await goToScreen(page, "new-opening");
  await page.fill(`#new-opening [name=${language}]`, venue.title);
  await page.fill("[name=id]", OPENING);
  await page.click("[rel=next]");
  await page.selectOption("[name=zone]", venue.zone);
  await page.fill("[name=opens]", `${NEXT_YEAR}-02-01T20:00`);
  await page.fill("[name=closes]", `${NEXT_YEAR}-02-01T22:00`);
  await page.click("[rel=next]");
  await dropFile(page, ".dropzone", "hall.json", utf16(JSON.stringify(oneSmallHall().plans.small)));
  await page.fill("[name=starts]", `${NEXT_YEAR}-02-10T19:00`);
  await page.fill(`.dates [name=${language}]`, venue.title);
  await checkScreen("where");
  await page.click("[rel=next]");
  await page.selectOption("[name=currency]", venue.currency);
  await dropFile(page, ".dropzone", "prices.csv", venue.prices);
  await waitForText(page, ".steps", venue.texts.totalValue);
  await checkScreen("prices");
  await page.click("[rel=next]");
  await page.fill("[name=capacity]", "10");
  await page.check("[name=payment]");
  // Disables the random delay before a cancelled seat is resold, which would make the report's total vary.
  await page.click("details:has([name=return_within_s]) > summary");
  await page.fill("[name=return_within_s]", "");
  await checkScreen("rules");
}

async function rehearseAndPublish({ page, service, venue, checkScreen }) {
  await goToStep(page, "check");
  await page.fill("[name=visitors]", "10");
  await page.fill("[name=seconds]", "8");
  await page.click("[name=rehearse]");
  await waitForText(page, "h2[data-held=true]", venue.texts.auditPassed);
  await checkScreen("verdict");
  assert.deepEqual((await (await fetch(`${service.base}/v1/openings`)).json()).openings, []);
  await page.click("[rel=next]");
  await page.click("[name=publish]");
  // Confirms the warning that no payment page is configured. The test itself acts as the shop.
  await confirmDialog(page);
  await page.waitForSelector("dialog [name=link]");
  await page.keyboard.press("Escape");
  await page.waitForSelector("#call[data-call=unpayable]");
  await page.waitForSelector("body[data-state=scheduled] #tonight");
}

/** Four fans join the lobby, staff open the sale early, and three of the fans buy seats. */
async function openAndSell({ page, service }) {
  const fans = await Promise.all([1, 2, 3, 4].map(() => joinQueue(service, OPENING)));
  await goToScreen(page, "rules");
  await page.click("details:has(#times) summary");
  await page.fill("[name=opens_at]", `${new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)}T12:00`);
  await page.click("#times button");
  const {
    showings: [{ showing }],
  } = await pollOpening(service, OPENING, "/showings");
  const purchases = [
    [["C3", "C4"], "pay-pair"],
    [["A1"], "=1+1"],
    [["C1"], "pay-ill"],
  ];
  const [coupleBooking, noShowBooking, refundedBooking] = await Promise.all(
    purchases.map((purchase, i) => buySeats(service, fans[i], showing, ...purchase)),
  );
  return { coupleBooking, noShowBooking, refundedBooking };
}

async function postpone({ page, service, shop, venue }) {
  await goToScreen(page, "hall");
  await page.click("#hall a[href*=change]");
  await page.check("[value=postpone]");
  await page.fill("[name=starts_at]", `${NEXT_YEAR}-02-17T19:30`);
  await page.click("[name=change]");
  await confirmDialog(page);
  await pollOpening(
    service,
    OPENING,
    "/showings",
    ({ showings }) => Date.parse(showings[0].starts_at) === Date.parse(`${NEXT_YEAR}-02-17T19:30${venue.utcOffset}`),
  );
  await shop.waitForWebhook("showing.changed");
}

async function findBooking(page, query, { reference }) {
  await goToScreen(page, "find");
  await submitField(page, "#wanted", query);
  await waitForText(page, ".answer h2", reference);
}

async function moveBooking({ page, shop, venue }, { coupleBooking }) {
  await findBooking(page, coupleBooking.reference.toLowerCase().replace("-", " "), coupleBooking);
  await page.click(".say a[href*=hall]");
  await page.click("#seat [name=move]");
  for (const seat of ["D3", "D4"]) await page.click(`[data-seat=${seat}]`);
  await page.click("#move .main");

  await page.waitForSelector("#call[data-call=refused]");
  await goToScreen(page, "webhooks");
  await waitForText(page, ".dead", "booking.moved");
  shop.isFixed = true;
  await page.click("#webhooks [name=redrive]");
  await shop.waitForWebhook("booking.moved");
  await waitForText(page, "#webhooks h2", venue.texts.delivered);
}

async function cancelAndRefund({ page, shop, venue, checkScreen }, { refundedBooking }) {
  await findBooking(page, "pay-ill", refundedBooking);
  await page.click("#find [name=cancel]");
  await confirmDialog(page);
  await shop.waitForWebhook("booking.cancelled");
  await goToScreen(page, "lists");
  await goToList(page, "refunds");
  await waitForText(page, "#lists h2", venue.texts.refundDue);
  await checkScreen("refunds");
  await page.click("[name=take-over]");
  await confirmDialog(page);
  await waitForText(page, "#lists h2", venue.texts.noRefundsDue);
  await shop.waitForWebhook("refund.paid");
}

async function checkIn({ page, venue, checkScreen }, { coupleBooking, refundedBooking }) {
  await goToScreen(page, "door");
  await waitForText(page, "#door .in", "3");
  assert.equal(await scanAtDoor(page, coupleBooking.code), "admitted");
  // The code was issued before the booking was moved, but the door must show the new seats.
  await waitForText(page, ".result", new RegExp(`${venue.texts.admitted}.*D3, D4`));
  await checkScreen("door");
  assert.equal(await scanAtDoor(page, coupleBooking.reference), "already");
  assert.equal(await scanAtDoor(page, refundedBooking.code), "cancelled");
  await page.waitForSelector(".net[data-alone=false]");
}

async function checkListsAndReport({ page, venue, checkScreen }, { coupleBooking, noShowBooking, refundedBooking }) {
  const downloadColumns = async (list, ...columns) => {
    await goToList(page, list);
    return (await downloadList(page)).map((row) => columns.map((column) => row[column])).sort();
  };
  await goToScreen(page, "lists");
  await page.selectOption("[name=checked_in]", "yes");
  await waitForText(page, "#lists tbody", coupleBooking.reference);
  await checkScreen("bookings");
  assert.deepEqual(await downloadColumns("refunds", "reference", "amount", "currency", "state"), [
    [refundedBooking.reference, venue.standardPrice, venue.currency, "paid"],
  ]);
  assert.deepEqual((await downloadColumns("visitors", "reached")).flat(), ["admitted", "booked", "booked", "booked"]);
  assert.deepEqual((await downloadColumns("holds", "state")).flat(), ["booked", "booked", "booked"]);
  assert.deepEqual(
    (
      await downloadColumns("bookings", "state", "check_ins", "reference", "title", "amount", "payment_reference")
    ).slice(0, 2),
    [
      ["booked", 0, noShowBooking.reference, venue.title, venue.frontPrice, "'=1+1"],
      ["booked", 1, coupleBooking.reference, venue.title, 2 * venue.standardPrice, "pay-pair"],
    ],
  );

  await goToScreen(page, "report");
  await waitForText(page, "#report h2", venue.texts.sold);
  await waitForText(page, ".money tbody tr:last-child", venue.texts.revenue);
  await waitForText(page, ".funnel", venue.texts.emptySeats);
  assert.deepEqual(await page.locator(".funnel .n").allTextContents(), ["4", "4", "3", "3", "3", "1"]);
  await checkScreen("report");
}

for (const [language, venue] of Object.entries(VENUES)) {
  test(`staff run an opening from draft to final report using only the console (${language})`, async (t) => {
    const { service, shop } = await startServiceWithShop(t);
    const context = await newContext(browser, venue.device);
    const page = await openConsole(context, service);
    const scenario = {
      page,
      service,
      shop,
      language,
      venue,
      checkScreen: (name) => assertAccessible(page, `evening-${language}-${name}`),
    };
    await createDraft(scenario);
    await rehearseAndPublish(scenario);
    const bookings = await openAndSell(scenario);
    await postpone(scenario);
    await moveBooking(scenario, bookings);
    await cancelAndRefund(scenario, bookings);
    await checkIn(scenario, bookings);
    await checkListsAndReport(scenario, bookings);
    await closeContexts(context);
  });
}
