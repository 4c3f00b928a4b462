// @ts-check
// Browser tests of members who share a browser, and who change devices.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  HOUR_S,
  admitGuests,
  assertAccessible,
  closeContexts,
  createApiKey,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, confirmHold, holdSeat, openCinema, tapTime } from "./phone-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const MEMBERS = [
  { name: "ann", showing: "ferry", film: "Night Ferry", seat: "A1" },
  { name: "ben", showing: "moons", film: "Paper Moons", seat: "B1" },
];
// A static file stands in for the cinema's sign-in page.
const { service, browser } = await startBrowserAndService((base) => ({
  USHER_CLAIMS__MEMBER_TICKETS: "true",
  USHER_PAGES__SIGN_IN_URL: `${base}/web/shared/icon.svg`,
}));
const claimOf = (/** @type {string} */ name) => `#claim=${service.frontend.claim(name)}`;

/** Follows a link that hands the browser to somebody else, and waits for their page.
 * @param {Page} page @param {string} url @param {string} scene */
async function handOver(page, url, scene) {
  await Promise.all([page.waitForEvent("load"), page.evaluate((url) => location.assign(url), url)]);
  await waitForScene(page, scene);
}

/** The seats of all holds and tickets in the page, visible or not. @param {Page} page */
const seatsIn = async (page) => [
  ...new Set((await page.locator(".purchases").allTextContents()).join().match(/(?<=Seats|: )[AB]1/g)),
];

test("two members share a browser from the lobby to a booking, and each is checked in from a new device", async () => {
  const { opening, url } = await openCinema(service, { join: "claim" }, HOUR_S / 2);
  const shared = await newContext(browser, SMALL_PHONE);
  const page = await openPage(shared, service.base);
  /** Ben takes over from Ann, who forgot to sign out. He must find his own stage, although she has moved on.
   * @param {string} scene @param {(member: typeof MEMBERS[0]) => Promise<unknown>} step */
  const eachFinds = async (scene, step, guestScene = "open") => {
    for (const member of MEMBERS) {
      await handOver(page, url + claimOf(member.name), scene);
      await step(member);
    }
    await handOver(page, `${url}#sign-out`, guestScene);
    assert.deepEqual(await seatsIn(page), []);
  };

  await eachFinds("before", () => page.click("[data-does=join]").then(() => waitForScene(page, "lobby")), "before");
  await pollOpening(service, opening, "", ({ lobby }) => lobby === 2);
  await service.operate("PATCH", `${opening}/policy`, { capacity: 1 });
  await service.openNow(opening);
  await pollOpening(service, opening, "", ({ admitted, waiting }) => admitted === 1 && waiting === 1);
  const scenes = [];
  for (const { name } of MEMBERS) {
    await page.goto(service.base);
    await page.goto(url + claimOf(name));
    scenes.push(await page.getAttribute("body:is([data-scene=turn], [data-scene=waiting])", "data-scene"));
  }
  assert.deepEqual(scenes.sort(), ["turn", "waiting"]);

  await service.operate("PATCH", `${opening}/policy`, { capacity: 2 });
  await eachFinds("turn", async ({ showing, seat }) => {
    await page.click("[data-does=enter]");
    await waitForScene(page, "inside");
    await tapTime(page, showing);
    await holdSeat(page, seat);
    assert.deepEqual(await seatsIn(page), [seat]);
  });
  await eachFinds("inside", () => confirmHold(page));
  const startPage = await openPage(shared, service.base);
  await eachFinds("done", async ({ film, seat }) => {
    await page.waitForSelector("#bookings [name^=cancel]");
    assert.deepEqual(await seatsIn(page), [seat]);
    await waitForText(startPage, "#tickets", film);
    assert.equal(await startPage.locator("#tickets li").count(), 1);
    // A shop ends a payment at the ticket's link, which must not stay in the tab's history.
    const link = await page.inputValue("#bookings [name^=link]");
    await page.goto(service.base);
    await page.goto(link);
    await page.waitForURL(url);
  });
  await startPage.waitForSelector("#mine", { state: "hidden" });
  await closeContexts(shared);

  const doorKey = await createApiKey(service, "entrance", "door");
  for (const { name, showing, film, seat } of MEMBERS) {
    if (name === "ben") await service.operate("POST", `${opening}/close`);
    const device = await newContext(browser, SMALL_PHONE);
    const phone = await openPage(device, url + claimOf(name));
    await waitForText(phone, "#headline", film);
    assert.deepEqual(await seatsIn(phone), [seat]);
    assert.equal(await phone.locator("[name^=cancel], [data-does=again]:visible").count(), 0);
    const [, code] = (await phone.inputValue("#bookings [name^=link]")).split("#ticket=");
    await admitGuests(service, opening, { code, showing }, doorKey);
    await phone.reload();
    await waitForText(phone, "#bookings", `Used at the door: ${seat}`);
    await assertAccessible(phone, `member-${name}-used-phone`);
    await closeContexts(device);
  }
});

test("the chosen showing survives sign-in on every visit, and signing out reaches the other tabs", async () => {
  const { url } = await openCinema(service, { join: "claim", rejoin: true });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await context.newPage();
  for (const { name, showing, film } of [MEMBERS[1], { ...MEMBERS[0], name: "ben" }, { ...MEMBERS[1], name: "ann" }]) {
    await page.goto(url);
    await tapTime(page, showing);
    await page.click("[data-does=signIn]");
    await page.waitForURL("**/icon.svg");
    await page.goto(url + claimOf(name));
    await page.click("[data-does=join]");
    await page.waitForSelector("[data-seat=A1]");
    await waitForText(page, "#showing", film);
    await page.click("[data-does=leaveWindow]");
    await page.click("#confirm-go");
    await waitForScene(page, "left");
  }
  await openPage(context, `${service.base}/#sign-out`);
  await waitForScene(page, "open");
  await closeContexts(context);
});

test("a member on another device is told when an expired claim or a replaced code hides their ticket", async () => {
  const { opening, url } = await openCinema(service, { join: "claim", rejoin: true });
  const [{ name, showing, seat, film }] = MEMBERS;
  const home = await newContext(browser, SMALL_PHONE);
  const page = await openPage(home, url + claimOf(name));
  await tapTime(page, showing);
  await holdSeat(page, seat);
  await confirmHold(page);
  await closeContexts(home);

  const device = await newContext(browser, SMALL_PHONE);
  const phone = await openPage(device, `${url}#claim=${service.frontend.claim(name, { expiresInS: -300 })}`);
  await waitForText(phone, "#trouble", "Signing in did not work");
  await phone.getByRole("button", { name: "Sign in" }).waitFor();
  await phone.goto(url + claimOf(name));
  await waitForText(phone, "#headline", film);
  assert.ok(await phone.isHidden("#trouble"));

  const { tickets } = await service.operate("POST", `${opening}/member-tickets`, {
    claim: service.frontend.claim(name),
  });
  await service.operate("DELETE", `${opening}/bookings/${tickets[0].booking}/code`);
  await phone.reload();
  await phone.locator("#seat-notice", { hasText: "code was replaced" }).waitFor();
  await phone.goto(url + claimOf(name));
  await waitForText(phone, "#headline", film);
  await phone.waitForSelector("#seat-notice", { state: "hidden" });
  await closeContexts(device);
});
