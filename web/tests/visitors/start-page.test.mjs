// @ts-check
// The start page of a cinema that grows into a chain. The tests build on each other's openings.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { before, test } from "node:test";
import {
  assertAccessible,
  closeContexts,
  enterAndHold,
  eventually,
  inHours,
  joinQueue,
  newContext,
  oneSmallHall,
  openPage,
  startBrowserAndService,
  waitForText,
  waitUntil,
} from "../support/index.mjs";
import { SMALL_PHONE } from "./phone-fixtures.mjs";

/** @type {Record<string, string>} */
const REGIONS = { Gangnam: "Seoul", Hongdae: "Seoul", Jeju: "Islands" };
const { service, browser } = await startBrowserAndService({ USHER_CLAIMS__MEMBER_TICKETS: "true" });

/** Schedules three showings at each of `venues`, and waits until the lists have them.
 * @param {string} title @param {string[]} venues */
async function schedule(title, venues) {
  const showings = venues.flatMap((venue) =>
    [24, 27, 30].map((hours) => ({
      showing: `${venue.toLowerCase()}-${hours}`,
      title,
      venue,
      region: REGIONS[venue],
      plan: "small",
      starts_at: inHours(hours),
    })),
  );
  const opening = await service.schedule({
    opensInS: 0,
    title,
    policy: { rejoin: true },
    halls: { ...oneSmallHall(), showings },
  });
  const lists = async (/** @type {string} */ path, /** @type {string} */ name) =>
    (await (await fetch(service.base + path)).text()).includes(name);
  await waitUntil("the opening is listed", () => lists("/v1/openings?closed=false&compact=true&limit=100", opening));
  await waitUntil("its venue is listed", () => lists("/v1/venues?closed=false", venues[0]));
  return opening;
}

/** @param {import("playwright-core").Page} page @param {string} list @param {string[]} titles */
const expectTitles = (page, list, titles) =>
  eventually(async () => assert.deepEqual((await page.locator(`${list} b`).allTextContents()).sort(), titles));

/** @type {string[]} */
const weeks = [];
before(async () => {
  weeks.push(await schedule("Week 1", ["Gangnam"]), await schedule("Week 2", ["Gangnam"]));
  for (const opening of weeks) {
    const client = await joinQueue(service, opening, { claim: service.frontend.claim("ann") });
    const hold = await enterAndHold(service, opening, client, { showing: "gangnam-24", seats: ["A1"] });
    await client.send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" });
  }
});

test("one cinema has no chooser, and its start page finds a member's tickets from other devices", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/#claim=${service.frontend.claim("ann")}`);
  await expectTitles(page, "#tickets", ["Week 1", "Week 2"]);
  assert.ok(await page.isHidden("#venue-chooser"));
  assert.equal(page.url(), `${service.base}/`);

  await page.click("#tickets a");
  await page.locator("#bookings").getByText("All my tickets").click();
  await expectTitles(page, "#tickets", ["Week 1", "Week 2"]);

  await page.goto(`${service.base}/#claim=${service.frontend.claim("ben", { expiresInS: -300 })}`);
  await waitForText(page, "#sign-in-notice", "Signing in did not work");
  await expectTitles(page, "#tickets", ["Week 1", "Week 2"]);
  await page.click("[name=sign-out]");
  await expectTitles(page, "#tickets", []);
  await closeContexts(context);
});

test("in a chain, the chosen cinema is remembered, starts a national programme, and hides no ticket", async () => {
  await schedule("Island week", ["Jeju"]);
  await schedule("Concert", ["Hongdae", "Gangnam", "Jeju"]);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${service.base}/#claim=${service.frontend.claim("ann")}`);
  await page.click("#venue-toggle");
  await page.click("[name=region][value=Islands]");
  await expectTitles(page, "#venues", ["Jeju"]);
  await page.click("[name=region][value=Seoul]");
  await expectTitles(page, "#venues", ["Gangnam", "Hongdae"]);
  await assertAccessible(page, "start-chooser-phone");
  await expectTitles(page, "#list", ["Concert"]);
  await page.click("[name=venue][value=Gangnam]");
  await expectTitles(page, "#list", ["Concert", "Week 1", "Week 2"]);
  await expectTitles(page, "#tickets", ["Week 1", "Week 2"]);
  await assertAccessible(page, "start-chain-phone");

  await page.goto(`${service.base}/?venue=jeju`);
  await expectTitles(page, "#list", ["Concert", "Island week"]);
  await page.goto(service.base);
  await expectTitles(page, "#list", ["Concert", "Island week"]);
  await expectTitles(page, "#tickets", ["Week 1", "Week 2"]);
  await page.getByText("Concert").click();
  await page.waitForSelector("#programme [value=jeju-24]");
  await waitForText(page, "#venue-toggle", /Jeju\s+Islands/);
  assert.equal(await page.locator("#programme [name=showing]:not([value^=jeju])").count(), 0);
  await assertAccessible(page, "national-phone");

  await page.goto(`${service.base}/openings/${weeks[0]}`);
  await page.click("#on-sale[href$=Gangnam]");
  await expectTitles(page, "#list", ["Concert", "Week 1", "Week 2"]);
  await closeContexts(context);
});

test("the start page lists all openings while it cannot get the cinemas, or one cinema's openings", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  for (const [url, status] of /** @type {const} */ ([
    [/\/v1\/venues/, 404],
    [/&venue=/, 503],
  ])) {
    const page = await context.newPage();
    await page.route(url, (/** @type {import("playwright-core").Route} */ route) => route.fulfill({ status }));
    await page.goto(`${service.base}/?venue=Jeju`);
    await expectTitles(page, "#list", ["Concert", "Island week", "Week 1", "Week 2"]);
  }
  await closeContexts(context);
});

test("before a cinema is chosen, an instance of an older release still lists openings", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  await context.route(/across_venues/, (/** @type {import("playwright-core").Route} */ route) =>
    route.fulfill({ status: 400 }),
  );

  await expectTitles(await openPage(context, service.base), "#list", ["Concert", "Island week", "Week 1", "Week 2"]);
  await closeContexts(context);
});

test("before a cinema is chosen, openings without a venue are listed too, and at most 20 in all", async () => {
  for (let count = 0; count < 21; count += 1) await service.schedule();
  const url = `${service.base}/v1/openings?closed=false&compact=true&limit=20&across_venues=true`;
  await waitUntil("the list has a second page", async () => (await (await fetch(url)).json()).next);

  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, service.base);
  await page.waitForSelector("#list li");
  assert.equal(await page.locator("#list li").count(), 20);
  await closeContexts(context);
});
