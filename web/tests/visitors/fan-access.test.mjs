// @ts-check
// Tests what the page offers after a refused join: joining after the draw, signing in, or waiting for a later phase.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  HOUR_S,
  assertAccessible,
  closeContexts,
  inHours,
  joinFrom,
  newContext,
  openPage,
  startBrowserAndService,
  waitForScene,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const LONG_DEADLINES = { enter_within_s: HOUR_S, stay_for_s: HOUR_S, hold_for_s: HOUR_S, away_after_s: HOUR_S };
// A static file served by usher substitutes for the organiser's sign-in page.
const { service, browser } = await startBrowserAndService((base) => ({
  USHER_PAGES__SIGN_IN_URL: `${base}/web/shared/icon.svg?opening={opening}&language={language}`,
}));

const clickAction = (/** @type {Page} */ page, /** @type {string} */ action) =>
  page.click(`[data-does=${action}]:not([aria-disabled=true]):visible`);
const waitForAnnouncement = (/** @type {Page} */ page, /** @type {string} */ hasText) =>
  page.locator("#live", { hasText }).waitFor({ state: "attached" });

test("a visitor over the source limit joins automatically after the draw, even after a reload", async () => {
  const opening = await service.schedule({
    opensInS: HOUR_S / 2,
    policy: { ...LONG_DEADLINES, max_per_source: 1, max_per_source_after_draw: 2 },
  });
  await joinFrom(service, opening, "198.51.100.7");
  const context = await newContext(browser, {
    extraHTTPHeaders: { "x-forwarded-for": "198.51.100.7" },
    viewport: { width: 390, height: 664 },
    locale: "ko-KR",
    reducedMotion: "reduce",
  });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await clickAction(page, "join");
  await waitForAnnouncement(page, "로그인하면 이 제한을 받지 않습니다");
  await assertAccessible(page, "source-limit-phone");
  await clickAction(page, "defer");
  await page.reload();
  await waitForScene(page, "deferred");
  await assertAccessible(page, "deferred-phone");
  await service.openNow(opening);
  await waitForScene(page, "turn");
  await closeContexts(context);
});

test("before a presale, the page shows a presale notice and offers sign-in instead of the join button", async () => {
  const phases = [{ starts_at: inHours(0.75), join: "anyone" }];
  const policy = { join: "claim", groups: ["fan-club"], phases };
  const opening = await service.schedule({ opensInS: HOUR_S / 2, policy });
  const context = await newContext(browser, { viewport: { width: 390, height: 664 }, locale: "en-US" });
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await waitForScene(page, "before");
  assert.match(await page.innerText(".screen"), /This is a presale.*next phase starts on.*Tickets open in/s);
  assert.equal(await page.textContent("#main-action"), "Sign in");
  await assertAccessible(page, "presale-before-phone");
  await closeContexts(context);
});

test("a presale refusal names the next phase, and a buyer can sign in again to book more seats", async () => {
  const phases = [{ starts_at: inHours(0.5), join: "claim" }];
  const opening = await service.schedule({
    opensInS: 0,
    policy: { ...LONG_DEADLINES, join: "claim", groups: ["fan-club"], max_seats: 3, rejoin: true, phases },
  });
  const context = await newContext(browser, { ...DESKTOP, reducedMotion: "reduce" });
  const signedInUrl = () =>
    `${service.base}/openings/${opening}#claim=${service.frontend.claim("kim", { expiresInS: HOUR_S })}`;
  const page = await openPage(context, signedInUrl());
  const completeSignIn = async (action = "signIn") => {
    await clickAction(page, action);
    await page.waitForURL(`**/icon.svg?opening=${opening}&language=en`);
    await page.goto(signedInUrl());
  };
  await clickAction(page, "join");
  await waitForAnnouncement(page, "with presale access can get in line. The next sales phase starts on");
  await assertAccessible(page, "presale-desktop");
  // Makes the same policy change that the start of the next phase would make.
  await service.operate("PATCH", `${opening}/policy`, { groups: [], phases: [] });
  await page.locator("#access", { hasText: "Come in from the organiser's site" }).waitFor();
  await completeSignIn();
  await clickAction(page, "join");
  for (const seat of ["G6", "G7"]) await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await page.waitForSelector("#bookings .code");
  await assertAccessible(page, "book-more-desktop");

  await completeSignIn("again");
  await waitForScene(page, "inside");
  assert.match(await page.innerText("#bookings"), /G6 and G7/);
  await page.click("[data-seat=G8][data-state=free]");
  await page.click("#hold");
  await page.click("#held [name^=confirm]");
  await waitForScene(page, "done");
  await page.locator("#bookings .code").nth(1).waitFor();
  assert.ok(await page.isHidden("#second-action"), "booking more must not be offered at the limit");
  await closeContexts(context);
});
