// @ts-check
// "Get in line" gives a place, even if the page has not learned that the fan's last one has ended.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  HOUR_S,
  PHONE,
  closeContexts,
  joinQueue,
  newContext,
  openPage,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();

/** Opens a sale whose seat window is taken by somebody else. @param {import("node:test").TestContext} t */
async function openFullSale(t) {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: 1, enter_within_s: HOUR_S } });
  await joinQueue(service, opening);

  const context = await newContext(browser, { ...PHONE, locale: "en-US", reducedMotion: "reduce" });
  t.after(() => closeContexts(context));
  return () => openPage(context, `${service.base}/openings/${opening}`);
}

/** Returns her number. @param {Page} page */
async function getInLine(page) {
  await page.click("[data-does=join]:has-text('Get in line')");
  await waitForScene(page, "waiting");
  return /Your number\s+(\d+)/i.exec(await page.innerText("body"))?.[1];
}

/** @param {Page} page */
async function leave(page) {
  await page.click("#leave");
  await page.click("#confirm-go");
  await waitForScene(page, "left");
}

test("a tab that was open all along shares her place, and takes a new one once she has left", async (t) => {
  const openTab = await openFullSale(t);
  const tabs = [await openTab(), await openTab(), await openTab()];
  for (const tab of tabs) await waitForScene(tab, "open");

  assert.equal(await getInLine(tabs[0]), "2");
  assert.equal(await getInLine(tabs[1]), "2");

  await leave(tabs[0]);
  assert.equal(await getInLine(tabs[2]), "3");
});

test("a fan who comes back gets a new place, although her last queue ticket cannot be read", async (t) => {
  const openTab = await openFullSale(t);
  /** @type {Page} */
  const page = await openTab();
  await getInLine(page);
  await leave(page);

  await page.route("**/tickets/*", (route) => (route.request().method() === "GET" ? route.abort() : route.fallback()));
  await page.reload();
  await page.click("[data-does=join]:has-text('Get in line')");

  await waitForText(page, "#facts", /Your number\s*3/i);
});
