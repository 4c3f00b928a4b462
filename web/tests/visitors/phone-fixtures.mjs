// @ts-check
// A small cinema, and a fan's steps in it on a small phone.

import assert from "node:assert/strict";
import { HOUR_S, eventually, inHours, oneSmallHall, waitForScene } from "../support/index.mjs";

/** @import { Page } from "playwright-core" */

export const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US" };

/** A laptop's browser window at 200% zoom. */
export const ZOOMED = { viewport: { width: 683, height: 325 }, locale: "en-US" };

/** A phone at 200% zoom. */
export const ZOOMED_PHONE = { viewport: { width: 188, height: 325 }, locale: "en-US" };

/** Schedules two films at the same time in two halls, with deadlines that outlast a test.
 * @param {import("../support/browser.mjs").RunningService} service @param {object} [policy] */
export async function openCinema(service, policy = {}, opensInS = 0) {
  const when = { starts_at: inHours(24), ends_at: inHours(26) };
  const { plans, details } = oneSmallHall();
  const showings = [
    { showing: "ferry", title: "Night Ferry", plan: "small", ...when },
    { showing: "moons", title: "Paper Moons", plan: "twin", ...when },
  ];
  const opening = await service.schedule({
    opensInS,
    title: "January programme",
    policy: { enter_within_s: HOUR_S, stay_for_s: HOUR_S, hold_for_s: HOUR_S, cancel_until_s: 0, ...policy },
    halls: {
      plans: { ...plans, twin: { ...plans.small, name: "Lumen Hongdae, hall 3" } },
      details: { ...details, twin: details.small },
      showings,
    },
  });
  return { opening, url: `${service.base}/openings/${opening}` };
}

/** @param {Page} page @param {string} showing */
export const tapTime = (page, showing) => page.click(`#programme [value=${showing}]`);

/** @param {Page} page @param {string} seat */
export async function holdSeat(page, seat) {
  await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await page.waitForSelector("#held .bar");
}

/** @param {Page} page */
export async function confirmHold(page) {
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await page.waitForSelector("#bookings .code");
}

/** @param {Page} page @param {string} selector */
export const assertOnScreen = (page, selector) =>
  eventually(async () => {
    const box = await page.locator(selector).boundingBox();
    assert.ok(
      box && box.y > -1 && box.y + box.height <= SMALL_PHONE.viewport.height,
      `${selector}: ${JSON.stringify(box)}`,
    );
  });

/** Presses Tab until `selector` has the focus, and then `key`. Nothing may cover a control on the way (WCAG 2.4.11).
 * @param {Page} page @param {string} selector */
export async function pressByKeyboard(page, selector, key = "Enter") {
  const target = page.locator(selector);
  await target.waitFor();
  for (let presses = 0; !(await target.evaluate((control) => control.matches(":focus"))); presses++) {
    assert.ok(presses < 40, `Tab must reach ${selector}`);
    await page.keyboard.press("Tab");
    await waitForFocusInSight(page);
  }
  await page.keyboard.press(key);
}

/** @param {Page} page */
export const waitForFocusInSight = (page) =>
  page.waitForFunction(() => {
    const control = document.querySelector("label:focus-within, :focus");
    if (!control) return true;
    const { x, y, width, height } = control.getBoundingClientRect();
    return control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });
