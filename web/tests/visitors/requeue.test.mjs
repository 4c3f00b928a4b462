// @ts-check
// Tests what the page shows a visitor whose seats were taken during their turn.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  HOUR_S,
  PHONE,
  assertAccessible,
  closeContexts,
  enterAndHold,
  joinAndEnter,
  joinQueue,
  newContext,
  openPage,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

test("a visitor whose seats were taken keeps their number, and is admitted when seats are free again", async () => {
  const policy = { only_while_seats_last: true, enter_within_s: HOUR_S, hold_for_s: HOUR_S, away_after_s: HOUR_S };
  const opening = await service.schedule({ opensInS: 0, policy: { ...policy, capacity: 1 } });
  const family = await joinQueue(service, opening);
  const context = await newContext(browser, { ...PHONE, locale: "en-US", reducedMotion: "reduce" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await page.click("[data-does=join]");
  await waitForScene(page, "waiting");
  await service.operate("PATCH", `${opening}/policy`, { capacity: 2 });
  await waitForScene(page, "turn");

  await enterAndHold(service, opening, family, { showing: "evening", seats: ["G6", "G7", "G8"] });
  await waitForText(page, "#headline", "The seats have just gone");
  await assertAccessible(page, "seats-taken-phone");
  await page.click("[data-does=decline]");
  await waitForScene(page, "sold-out");
  assert.match(await page.innerText("#facts"), /Your number\s+2/i);

  await family.send("DELETE", `tickets/${family.ticket}`);
  await waitForScene(page, "turn");
  await closeContexts(context);
});

test("a visitor who declines the available seats waits for other seats, and can then buy", async () => {
  const policy = { only_while_seats_last: true, enter_within_s: HOUR_S, hold_for_s: HOUR_S, away_after_s: HOUR_S };
  const opening = await service.schedule({ opensInS: 0, policy });
  const couple = await joinQueue(service, opening);
  await enterAndHold(service, opening, couple, { showing: "evening", seats: ["G6", "G7"] });
  const context = await newContext(browser, { ...PHONE, locale: "en-US", reducedMotion: "reduce" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await joinAndEnter(page);
  await assertAccessible(page, "may-decline-phone");

  await page.click("[data-does=decline]");
  await page.click("#confirm-go");
  await waitForText(page, "#headline", "Waiting for other seats");
  await page.reload();
  await waitForText(page, "#headline", "Waiting for other seats");
  await assertAccessible(page, "declined-phone");

  await couple.send("DELETE", `tickets/${couple.ticket}`);
  await page.click("[data-does=enter]");
  await page.click("#best-more");
  await page.click("#best-take");
  await page.waitForSelector("#held [name^=confirm]");
  assert.equal(await page.locator("[data-does=decline]:visible").count(), 0);
  await closeContexts(context);
});
