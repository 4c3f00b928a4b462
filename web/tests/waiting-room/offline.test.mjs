// Tests whom the page blames when a heartbeat is the first request to get no response, and what a visitor can do offline.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { DESKTOP, Service, done, launch, open, scene, visitor } from "../service.mjs";
import { joinAndEnter, waitForState, waitForText } from "../support/index.mjs";

let service;
let browser;
before(async () => {
  [service, browser] = [await Service.start(), await launch()];
});
after(async () => {
  await browser.close();
  await service.stop();
});

/** Joins a lobby, stalls every read, lets `fail` break the heartbeats, and returns the first notice. */
async function firstNotice(fail) {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${service.base}/openings/${opening}`);
  await scene(page, "before");
  await Promise.all([page.waitForResponse(/\/presence$/), page.click("#main-action")]);
  await scene(page, "lobby");
  await page.route("**/v1/**", (route) => route.request().method() === "GET" || route.fallback());
  await fail(page, context);
  const notice = await page.locator("#trouble:not([hidden])").textContent();
  // The question before leaving needs no connection.
  await page.click("#leave");
  await page.waitForSelector("#confirm-leave[open]");
  await done(context);
  return notice;
}

test("a visitor whose device goes offline is told of the lost connection, not of an outage", async () => {
  assert.match(await firstNotice((_, context) => context.setOffline(true)), /^No connection. Your place is kept/);
});

test("a visitor who is online and whose heartbeat gets no response is told of an outage", async () => {
  const notice = await firstNotice(async (page) => {
    await page.route("**/presence", (route) => route.abort());
    await page.evaluate(() => dispatchEvent(new Event("online")));
  });
  assert.match(notice, /^The service is interrupted/);
});

test("a leave that cannot be sent blocks the page until it arrives, and an overdue hold is not announced", async () => {
  const opening = await service.schedule({ opensInS: 0 });
  await waitForState(service, opening, "", "open");
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${service.base}/openings/${opening}`);
  await joinAndEnter(page);
  await page.click("#map [data-seat=G7][data-state=free]");
  await page.click("#hold");
  await waitForText(page, "#seat-live", "held for you");
  await page.click("[data-does=turnOver]");

  await context.setOffline(true);
  await page.click("[data-does=leaveWindow]");
  await page.click("#confirm-go");
  await waitForText(page, "dialog:modal", "not confirmed yet");
  assert.equal(await page.isVisible("#trouble"), false);
  await page.keyboard.press("Escape");
  await waitForText(page, "dialog:modal", "not confirmed yet");

  await page.clock.setSystemTime(Date.now() + 3_600_000);
  await page.waitForSelector("#seat-live:empty", { state: "attached" });

  await context.setOffline(false);
  await page.waitForSelector("dialog:modal", { state: "detached" });
  await waitForText(page, "#headline", "You have left");

  // The history opens at its newest entry.
  await page.setViewportSize({ width: 360, height: 500 });
  await page.click("#why");
  await page.waitForSelector("#story li");
  assert.ok((await page.$eval("#story ol", (list) => list.scrollTop)) > 0);
  await done(context);
});
