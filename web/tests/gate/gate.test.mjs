// @ts-check
// Tests usher as a waiting room without seat booking. roles.test.mjs runs the same gate test against separate roles.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runGateAcceptanceTest } from "./acceptance.mjs";
import {
  PHONE,
  Service,
  assertAccessible,
  closeContexts,
  joinAndEnter,
  launchBrowser,
  newContext,
  openPage,
  selectLanguage,
  waitForScene,
} from "../support/index.mjs";

test("the gate protects an unmodified site behind nginx and Caddy", (t) => runGateAcceptanceTest(t, Service.start));

test("an opening without showings offers no seats", async (t) => {
  const [service, browser] = [await Service.start(), await launchBrowser()];
  t.after(async () => {
    await browser.close();
    await service.stop();
  });
  const opening = await service.schedule({
    opensInS: 0,
    policy: { enter_within_s: 3_600 },
    halls: { plans: {}, showings: [] },
  });
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await waitForScene(page, "open");
  await joinAndEnter(page);
  await selectLanguage(page, "en");
  assert.equal(await page.innerText("#headline"), "You are in");
  assert.doesNotMatch(await page.innerText("main"), /seat|sold out/i);
  await assertAccessible(page, "inside-without-showings");
  await closeContexts(context);
});
