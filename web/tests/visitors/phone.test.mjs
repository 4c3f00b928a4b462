// @ts-check
// Browser tests of a guest on a phone: browsing, sleeping through a turn, paying, and keeping the ticket.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  HOUR_S,
  SAFE_DEADLINE_S,
  assertAccessible,
  closeContexts,
  joinAndHold,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, assertOnScreen, confirmHold, holdSeat, openCinema, tapTime } from "./phone-fixtures.mjs";

// A static file stands in for the shop.
const { service, browser } = await startBrowserAndService((base) => ({
  USHER_PAGES__PAYMENT_URL: `${base}/web/shared/icon.svg?hold={hold}`,
}));

test("a time leads to its seats, Back and a later visit to the programme, and an ended sale to the others", async () => {
  const { opening, url } = await openCinema(service, { only_while_seats_last: true });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await assertOnScreen(page, "#programme [value=moons]");
  for (const showing of ["moons", "ferry"]) {
    await tapTime(page, showing);
    await page.waitForSelector("[data-seat=A1][data-state=free]");
    assert.ok(await page.isHidden("[data-does=decline]"), "an empty hall has no other seats to wait for");
    await page.goBack();
    await page.waitForSelector("#programme");
  }
  await tapTime(page, "ferry");
  await holdSeat(page, "A1");
  await page.goBack();
  await page.waitForSelector("#programme");
  await page.click("[data-does=turnOver]");
  await page.waitForSelector("#held .bar");
  await page.goBack();
  await page.waitForSelector("#programme");
  await page.click("[data-does=leaveWindow]");
  await page.click("#confirm-go");
  await waitForScene(page, "left");

  await service.operate("PATCH", `${opening}/policy`, { stay_for_s: SAFE_DEADLINE_S });
  await page.reload();
  await tapTime(page, "ferry");
  await waitForScene(page, "inside");
  await page.goto("about:blank");
  await pollOpening(
    service,
    opening,
    "",
    ({ inside, admitted, serving_number: served }) => served === 2 && inside + admitted === 0,
  );
  await page.goto(url);
  await waitForScene(page, "open");
  await page.waitForSelector("#programme");

  await service.operate("POST", `${opening}/close`);
  await assertOnScreen(page, "#on-sale");
  await assertAccessible(page, "ended-phone");
  await page.click("#on-sale");
  await page.waitForURL(`${service.base}/`);
  await closeContexts(context);
});

test("a phone near the front asks to stay awake, and one that slept through a turn is told that the next is its last", async () => {
  const { opening, url } = await openCinema(service, { capacity: 1, misses: 1 });
  const ahead = await joinAndHold(service, opening, ["A1"], { showing: "ferry" });
  const context = await newContext(browser, SMALL_PHONE);
  await context.addInitScript(() => {
    const request = async () => {
      document.body.dataset.awake = "true";
      return { release: () => delete document.body.dataset.awake };
    };
    Object.defineProperty(navigator, "wakeLock", { value: { request } });
  });
  const page = await openPage(context, url);
  await page.click("[data-does=join]");
  await page.waitForSelector("[data-scene=waiting][data-awake]");
  await waitForText(page, "#explanation", "A locked phone cannot alert you");
  await page.goto("about:blank");
  await service.operate("PATCH", `${opening}/policy`, { enter_within_s: 5 });
  await ahead.send("DELETE", `tickets/${ahead.ticket}`);
  await pollOpening(service, opening, "", ({ away }) => away === 1);
  await service.operate("PATCH", `${opening}/policy`, { enter_within_s: HOUR_S });
  await page.goto(url);
  await waitForText(page, "#explanation", "If you do not enter in time, your place is gone.");
  await page.click("[data-does=enter]");
  await page.waitForSelector("[data-scene=inside]:not([data-awake])");
  await closeContexts(context);
});

test("a fan who comes back unpaid is asked to pay, or is sent to the browser that has the seats", async () => {
  const { url } = await openCinema(service, { payment: "merchant", hold_for_s: 58 });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await tapTime(page, "ferry");
  await holdSeat(page, "A1");
  await page.click("#held a.main");
  await page.waitForURL(/icon\.svg/);
  await page.goBack();
  await waitForText(page, "#figure-label", "If not, pay before the time is up");
  await assertOnScreen(page, "#held a.main");

  await page.goto("about:blank");
  await page.goto(`${url}#payment=cancelled`);
  await waitForText(page, "#seat-notice", "You came back without paying");
  await waitForText(page, "#deadline", "Less than a minute");
  assert.doesNotMatch(await page.innerText("body"), /do not pay again/);

  const other = await newContext(browser, SMALL_PHONE);
  await waitForText(await openPage(other, `${url}#payment=declined`), "#seat-notice", "go back to the browser or app");
  await closeContexts(context, other);
});

test("a ticket can be kept from its first screen without sharing or a clipboard, and every copy names the film", async () => {
  const { url } = await openCinema(service);
  const context = await newContext(browser, { ...SMALL_PHONE, colorScheme: "dark" });
  await context.addInitScript(() => Object.defineProperties(navigator, { share: {}, clipboard: {} }));
  const page = await openPage(context, url);
  await tapTime(page, "moons");
  await holdSeat(page, "A1");
  await confirmHold(page);
  assert.equal(await page.innerText("#headline"), "Paper Moons");
  for (const part of ["#headline", ".code", "[download='ticket.html']", "[name^=send]"])
    await assertOnScreen(page, part);
  await page.click("[name^=send]");
  await assertOnScreen(page, "[name^=link]");
  await assertAccessible(page, "ticket-keep-phone");
  const link = await page.inputValue("[name^=link]");

  const file = async (/** @type {string} */ name) =>
    (await (await fetch(await page.getAttribute(`[download="${name}"]`, "href"))).text()).replaceAll("\r\n ", "");
  assert.match(await file("ticket.html"), /<h1>Paper Moons<\/h1><p[^>]*>[^<]*\d:\d\d.*<rect[^>]*fill="#fff"/);
  assert.doesNotMatch(await file("booking.ics"), /#ticket=/);
  await page.check("[name^=calendar]");
  assert.ok((await file("booking.ics")).includes(`\r\nURL:${link}\r\n`));

  await page.goBack();
  await page.waitForURL("about:blank");
  await page.goto(link);
  await page.waitForSelector("[name^=cancel]");
  assert.equal(await page.locator(".stub").count(), 1, "the buyer's own link must not add a second ticket");
  await page.emulateMedia({ media: "print" });
  assert.match(await page.innerText(".paper"), /Paper Moons\s+.*\d:\d\d/);
  await closeContexts(context);
});
