// @ts-check
// A hall with a wheelchair space and a companion seat at each end of its first row.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertAccessible,
  closeContexts,
  enterAndHold,
  hallsWithTicketTypes,
  joinAndEnter,
  joinQueue,
  newContext,
  openPage,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, ZOOMED, pressByKeyboard, waitForFocusInSight } from "./phone-fixtures.mjs";

const { service, browser } = await startBrowserAndService();

/** @param {object} device */
async function openHall(device) {
  const halls = hallsWithTicketTypes();
  const kinds = { A1: "wheelchair", A2: "companion", A17: "companion", A18: "wheelchair" };
  Object.assign(halls.details.large, { kinds, blocked: {} });
  halls.showings.pop();
  const policy = { wheelchair_until_s: 60, companion_with_wheelchair: true };
  const opening = await service.schedule({ opensInS: 0, halls, policy });

  const context = await newContext(browser, device);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  const takeSeats = async (/** @type {string[]} */ seats) =>
    enterAndHold(service, opening, await joinQueue(service, opening), { showing: "evening", seats, wheelchair: true });
  return { context, page, takeSeats };
}

test("a wheelchair user whose first choice is taken books the other space, by keyboard at 200% zoom", async () => {
  const { context, page, takeSeats } = await openHall(ZOOMED);
  await pressByKeyboard(page, "#wish-wheelchair", "Space");
  await pressByKeyboard(page, "[data-does=join]");
  await pressByKeyboard(page, "[name=find-space]");
  await waitForFocusInSight(page);
  for (const key of ["Space", "ArrowRight", "Space"]) await page.keyboard.press(key);
  await page.waitForSelector("[data-seat=A2][data-state=chosen]");

  await takeSeats(["A1", "A2"]);
  await waitForText(page, "#conflict", "Take A17 and A18 instead");
  await assertAccessible(page, "wheelchair-conflict-zoomed");
  await pressByKeyboard(page, "[name=alternative]");
  await pressByKeyboard(page, "#hold");
  await waitForText(page, "#held", "A18: wheelchair space. A17: companion seat.");
  await assertAccessible(page, "wheelchair-held-zoomed");

  await pressByKeyboard(page, "[name^=confirm]");
  await page.waitForSelector("#bookings .code");
  assert.match(await page.innerText("#bookings"), /A18\s+wheelchair space\s+A17\s+companion seat/);
  await closeContexts(context);
});

test("a phone shows that the hall continues, and offers only spaces for a space until none is left", async () => {
  const { context, page, takeSeats } = await openHall(SMALL_PHONE);
  await joinAndEnter(page);
  await page.waitForSelector("#map.more-left.more-right");
  await assertAccessible(page, "hall-continues-phone");
  await page.click("[data-seat=A1]");

  await takeSeats(["A1"]);
  await waitForText(page, "#conflict", "Take A18 instead");
  await takeSeats(["A18"]);
  await waitForText(page, "#conflict", "No wheelchair space is left");
  await page.check("#best-wheelchair");
  await page.click("#best-take");
  await waitForText(page, "#seat-notice", "No wheelchair space is left");
  await assertAccessible(page, "no-space-phone");
  await closeContexts(context);
});

test("the setting survives a reload, and applies to the seats that are held on entering", async () => {
  const { context, page } = await openHall(SMALL_PHONE);
  await page.check("#wish-wheelchair");
  await page.getByText("The best seats").click();
  await page.reload();
  await page.waitForSelector("#wish-wheelchair:checked");
  await joinAndEnter(page);
  await waitForText(page, "#seat-live", "wheelchair space");
  await closeContexts(context);
});
