// @ts-check

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  HOUR_S,
  SAFE_DEADLINE_S,
  assertAccessible,
  closeContexts,
  hallsWithTicketTypes,
  joinAndEnter,
  joinAndHold,
  newContext,
  oneSmallHall,
  openPage,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, ZOOMED, ZOOMED_PHONE, assertOnScreen, pressByKeyboard } from "./phone-fixtures.mjs";

const { service, browser } = await startBrowserAndService();

test("a notice precedes the end of a turn, visit, hold and extended hold, and its buttons lead to a booking", async () => {
  const halls = hallsWithTicketTypes();
  halls.showings.pop();
  const policy = { capacity: 1, enter_within_s: 58, stay_for_s: 58, hold_for_s: 58 };
  const opening = await service.schedule({ opensInS: 0, halls, policy });
  const ahead = await joinAndHold(service, opening, ["C1"]);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  /** @param {string} advice @param {string} action */
  const expectNotice = async (advice, action) => {
    await waitForText(page, "#deadline [role=alert]", `Less than a minute is left. ${advice}`);
    await waitForText(page, "#deadline button", action);
    await assertOnScreen(page, "#deadline");
  };

  await page.click("[data-does=join]");
  await waitForScene(page, "waiting");
  assert.ok(await page.isHidden("#deadline"));
  await ahead.send("DELETE", `tickets/${ahead.ticket}/entry`);
  await expectNotice("Go in", "Enter now");
  await page.click("#deadline button");

  await expectNotice("Hold seats", "Best 2 together");
  for (const seat of ["G7", "G8"]) await page.click(`[data-seat=${seat}]`);
  await expectNotice("Hold seats", "Hold these 2 seats");
  await assertAccessible(page, "deadline-visit-phone");
  await page.click("#deadline button");

  await expectNotice("Then your seats", "More time");
  assert.doesNotMatch(await page.innerText("#held"), /When|Time to book/);
  for (const [name, { viewport }] of Object.entries({ desktop: DESKTOP, zoomed: ZOOMED, phone: SMALL_PHONE })) {
    await page.setViewportSize(viewport);
    await assertAccessible(page, `deadline-hold-${name}`);
  }

  await page.setViewportSize(ZOOMED_PHONE.viewport);
  const notice = await page.locator("#deadline").boundingBox();
  assert.ok(notice && notice.height <= ZOOMED_PHONE.viewport.height / 4, `the notice is ${notice?.height} px high`);
  await pressByKeyboard(page, "#held [name^=confirm]", "Shift");
  await page.setViewportSize(SMALL_PHONE.viewport);

  // A short extension, so that its last minute begins soon.
  await service.operate("PATCH", `${opening}/policy`, { hold_for_s: 5 });
  await pressByKeyboard(page, "#deadline button");

  await expectNotice("Then your seats", "Book now");
  assert.equal(await page.locator("#deadline :focus").count(), 0, "a second Enter must not book");
  await page.click("#deadline button");
  await waitForScene(page, "done");
  assert.ok(await page.isHidden("#deadline"));
  await closeContexts(context);
});

test("a hold does not prolong the time to choose, and a release after that time is confirmed first", async () => {
  const policy = { stay_for_s: SAFE_DEADLINE_S, hold_for_s: HOUR_S };
  const opening = await service.schedule({ opensInS: 0, halls: oneSmallHall(), policy });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await joinAndEnter(page);
  await page.click("#best-take");
  await waitForText(page, "#figure", /^(59|60):\d\d$|^1:00:00$/);

  // The reloaded page knows only the prolonged visit, as on another device.
  await page.evaluate(() =>
    Object.keys(localStorage).forEach((key) => key.endsWith(":hold-by") && localStorage.removeItem(key)),
  );
  await page.reload();
  await page.click("[data-does=turnOver]");
  await waitForText(page, "#figure", /^0:[0-3]\d$/);

  await waitForText(page, "#headline", "These seats are held for you");
  assert.ok(await page.isHidden("[data-does=turnOver]"));
  await page.click("#held [name^=release]");
  await waitForText(page, "#confirm-text", "you may not be able to hold others");
  await page.click("#confirm-go");

  await waitForScene(page, "too-late");
  assert.ok(await page.isHidden("#best-take"));
  await assertAccessible(page, "too-late-phone");
  await page.click("[data-does=endVisit]");
  await waitForScene(page, "left");
  await closeContexts(context);
});
