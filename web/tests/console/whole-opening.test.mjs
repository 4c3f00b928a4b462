// A venue's whole evening, by hand: staff do all of it in the console and write no JSON.
// Only the fans and their shop are played over the API.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { json } from "node:stream/consumers";
import { after, before, test } from "node:test";
import {
  DESKTOP, MERCHANT_KEY, PHONE, Service, agree, atDoor, done, drop, enterAndHold, goTo, joins, known, launch, listen,
  looksWell, oneSmallHall, says, signedIn, spreadsheet, submitField, toList, toStep, utf16, visitor, waitUntil,
} from "../support/index.mjs";

const OPENING = "northern-lights";
const YEAR = new Date().getFullYear() + 1;
const VENUES = {
  en: {
    device: DESKTOP, zone: "Europe/Berlin", offset: "+01:00", title: "Nordlicht über Köln",
    currency: "EUR", prices: "Front;19,50\r\nStandard;50\r\n", front: 19.5, standard: 50,
    words: {
      worth: "24 seats, €834.00", held: "every rule held", delivered: "Every message was delivered", due: "1 refund due, €50.00",
      settled: "No refunds due", admitted: "Let 2 in", sold: "3 of 24 seats sold", revenue: "€119.50", empty: "1 booked seat stayed empty",
    },
  },
  ko: {
    device: PHONE, zone: "Asia/Seoul", offset: "+09:00", title: "노던 라이츠",
    currency: "KRW", prices: utf16("Front\t18000\r\nStandard\t22000\r\n"), front: 18_000, standard: 22_000,
    words: {
      worth: "24석, 모두 팔리면 480,000원", held: "모든 규칙이 지켜짐", delivered: "모두 전달되었습니다", due: "환불 대상 1건, 22,000원",
      settled: "환불할 결제가 없습니다", admitted: "2명 입장", sold: "24석 중 3석 판매", revenue: "62,000원", empty: "미입장 1석",
    },
  },
};

let browser;
before(async () => { browser = await launch(); });
after(() => browser.close());

/** A shop that knows no moved bookings until it is mended, and an usher that tells it. */
async function venueWithShop(t) {
  const shop = { isMended: false, heard: [] };
  const webhooks = await listen(async (asked, answer) => {
    const { type } = await json(asked);
    const takes = shop.isMended || type !== "booking.moved";
    if (takes) shop.heard.push(type);
    answer.writeHead(takes ? 204 : 422).end();
  });
  t.after(webhooks.close);
  shop.hears = (type) => waitUntil(`the shop receives ${type}`, () => shop.heard.includes(type));
  const receiver = `name = "shop", url = "${webhooks.base}/", secrets = ["whsec_${btoa("a secret of 24 letters..")}"]`;
  const service = await Service.start({ USHER_WEBHOOKS__RECEIVERS: `[{${receiver}}]`, USHER_WEBHOOKS__REFUSALS: "1" });
  t.after(() => service.stop());
  return { service, shop };
}

async function buys(service, fan, showing, seats, payment) {
  const hold = await enterAndHold(service, OPENING, fan, { showing, seats });
  const booked = await service.operate("PUT", `${OPENING}/bookings/${randomUUID()}`, { hold, payment_reference: payment }, MERCHANT_KEY);
  return { ...booked, ...await fan.asks("POST", `bookings/${booked.booking}/code`) };
}

async function make({ page, language, venue, look }) {
  await goTo(page, "new-opening");
  await page.fill(`#new-opening [name=${language}]`, venue.title);
  await page.fill("[name=id]", OPENING);
  await page.click("[rel=next]");
  await page.selectOption("[name=zone]", venue.zone);
  await page.fill("[name=opens]", `${YEAR}-02-01T20:00`);
  await page.fill("[name=closes]", `${YEAR}-02-01T22:00`);
  await page.click("[rel=next]");
  await drop(page, ".dropzone", "hall.json", utf16(JSON.stringify(oneSmallHall().plans.small)));
  await page.fill("[name=starts]", `${YEAR}-02-10T19:00`);
  await page.fill(`.dates [name=${language}]`, venue.title);
  await look("where");
  await page.click("[rel=next]");
  await page.selectOption("[name=currency]", venue.currency);
  await drop(page, ".dropzone", "prices.csv", venue.prices);
  await says(page, ".steps", venue.words.worth);
  await look("prices");
  await page.click("[rel=next]");
  await page.fill("[name=capacity]", "10");
  await page.check("[name=payment]");
  // The report's total would depend on the random time at which the cancelled seat returns.
  await page.click("details:has([name=return_within_s]) > summary");
  await page.fill("[name=return_within_s]", "");
  await look("rules");
}

async function rehearseAndPublish({ page, service, venue, look }) {
  await toStep(page, "check");
  await page.fill("[name=visitors]", "10");
  await page.fill("[name=seconds]", "8");
  await page.click("[name=rehearse]");
  await says(page, "h2[data-held=true]", venue.words.held);
  await look("verdict");
  assert.deepEqual((await (await fetch(`${service.base}/v1/openings`)).json()).openings, []);
  await page.click("[rel=next]");
  await page.click("[name=publish]");
  // No payment page is set: the test plays the shop.
  await agree(page);
  await page.waitForSelector("dialog [name=link]");
  await page.keyboard.press("Escape");
  await page.waitForSelector("#call[data-call=unpayable]");
  await page.waitForSelector("body[data-state=scheduled] #tonight");
}

/** The lobby is full, so the sale is brought forward. */
async function openAndSell({ page, service }) {
  const fans = await Promise.all([1, 2, 3, 4].map(() => joins(service, OPENING)));
  await goTo(page, "rules");
  await page.click("details:has(#times) summary");
  await page.fill("[name=opens_at]", `${new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)}T12:00`);
  await page.click("#times button");
  const { showings: [{ showing }] } = await known(service, OPENING, "/showings");
  const wishes = [[["C3", "C4"], "pay-pair"], [["A1"], "=1+1"], [["C1"], "pay-ill"]];
  const [pair, absent, ill] = await Promise.all(wishes.map((wish, i) => buys(service, fans[i], showing, ...wish)));
  return { pair, absent, ill };
}

async function postpone({ page, service, shop, venue }) {
  await goTo(page, "hall");
  await page.click("#hall a[href*=change]");
  await page.check("[value=postpone]");
  await page.fill("[name=starts_at]", `${YEAR}-02-17T19:30`);
  await page.click("[name=change]");
  await agree(page);
  await known(service, OPENING, "/showings", ({ showings }) => Date.parse(showings[0].starts_at) === Date.parse(`${YEAR}-02-17T19:30${venue.offset}`));
  await shop.hears("showing.changed");
}

async function find(page, heard, { reference }) {
  await goTo(page, "find");
  await submitField(page, "#wanted", heard);
  await says(page, ".answer h2", reference);
}

async function moveACaller({ page, shop, venue }, { pair }) {
  await find(page, pair.reference.toLowerCase().replace("-", " "), pair);
  await page.click(".say a[href*=hall]");
  await page.click("#seat [name=move]");
  for (const seat of ["D3", "D4"]) await page.click(`[data-seat=${seat}]`);
  await page.click("#move .main");

  await page.waitForSelector("#call[data-call=refused]");
  await goTo(page, "webhooks");
  await says(page, ".dead", "booking.moved");
  shop.isMended = true;
  await page.click("#webhooks [name=redrive]");
  await shop.hears("booking.moved");
  await says(page, "#webhooks h2", venue.words.delivered);
}

async function payBack({ page, shop, venue, look }, { ill }) {
  await find(page, "pay-ill", ill);
  await page.click("#find [name=cancel]");
  await agree(page);
  await shop.hears("booking.cancelled");
  await goTo(page, "lists");
  await toList(page, "refunds");
  await says(page, "#lists h2", venue.words.due);
  await look("refunds");
  await page.click("[name=paid]");
  await agree(page);
  await says(page, "#lists h2", venue.words.settled);
  await shop.hears("refund.paid");
}

async function checkIn({ page, venue, look }, { pair, ill }) {
  await goTo(page, "door");
  await says(page, "#door .in", "3");
  assert.equal(await atDoor(page, pair.code), "admitted");
  // Their code is from before the move.
  await says(page, ".result", new RegExp(`${venue.words.admitted}.*D3, D4`));
  await look("door");
  assert.equal(await atDoor(page, pair.reference), "already");
  assert.equal(await atDoor(page, ill.code), "cancelled");
  await page.waitForSelector(".net[data-alone=false]");
}

async function morningAfter({ page, venue, look }, { pair, absent, ill }) {
  const saved = async (list, ...columns) => {
    await toList(page, list);
    return (await spreadsheet(page)).map((row) => columns.map((column) => row[column])).sort();
  };
  await goTo(page, "lists");
  await page.selectOption("[name=checked_in]", "yes");
  await says(page, "#lists tbody", pair.reference);
  await look("bookings");
  assert.deepEqual(await saved("refunds", "reference", "amount", "currency", "state"), [[ill.reference, venue.standard, venue.currency, "paid"]]);
  assert.deepEqual((await saved("visitors", "reached")).flat(), ["admitted", "booked", "booked", "booked"]);
  assert.deepEqual((await saved("holds", "state")).flat(), ["booked", "booked", "booked"]);
  assert.deepEqual((await saved("bookings", "state", "check_ins", "reference", "title", "amount", "payment_reference")).slice(0, 2), [
    ["booked", 0, absent.reference, venue.title, venue.front, "'=1+1"], ["booked", 1, pair.reference, venue.title, 2 * venue.standard, "pay-pair"],
  ]);

  await goTo(page, "report");
  await says(page, "#report h2", venue.words.sold);
  await says(page, ".money tbody tr:last-child", venue.words.revenue);
  await says(page, ".funnel", venue.words.empty);
  assert.deepEqual(await page.locator(".funnel .n").allTextContents(), ["4", "4", "3", "3", "3", "1"]);
  await look("report");
}

for (const [language, venue] of Object.entries(VENUES)) {
  test(`an evening is made, rehearsed, sold, changed, let in and reported by hand: ${language}`, async (t) => {
    const { service, shop } = await venueWithShop(t);
    const context = await visitor(browser, venue.device);
    const page = await signedIn(context, service);
    const evening = { page, service, shop, language, venue, look: (name) => looksWell(page, `evening-${language}-${name}`) };
    await make(evening);
    await rehearseAndPublish(evening);
    const bookings = await openAndSell(evening);
    await postpone(evening);
    await moveACaller(evening, bookings);
    await payBack(evening, bookings);
    await checkIn(evening, bookings);
    await morningAfter(evening, bookings);
    await done(context);
  });
}
