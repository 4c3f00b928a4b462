// @ts-check
// Who is signed in, for the page. Each opening has a tab of its own.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import {
  assertAccessible,
  closeContexts,
  listen,
  newContext,
  openPage,
  seeds,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, confirmHold } from "../visitors/phone-fixtures.mjs";
import { TWO_ISSUERS, checkAgainstModel, claimOf, openWeek, randomSteps } from "./sign-in-model.mjs";

/** @import { Page } from "playwright-core" */

const JOIN = ":is([data-does=join], [data-does=again]):visible";
/** Who is signed in to the cinema's own site. @type {string | null} */
let customer = null;
let signInVisits = 0;
const site = await listen(({ url }, response) => {
  signInVisits += 1;
  response
    .writeHead(302, { location: `${service.base}/openings${url}${customer ? `#claim=${claimOf(customer)}` : ""}` })
    .end();
});
after(site.close);
const { service, browser } = await startBrowserAndService({
  ...TWO_ISSUERS,
  USHER_PAGES__SIGN_IN_URL: `${site.base}/{opening}`,
});
const urlOf = (/** @type {string} */ opening) => `${service.base}/openings/${opening}`;

/** The bookings that the page shows, including saved copies. @param {Page} page */
const bookingsIn = (page) =>
  page.locator(".stub h2").evaluateAll((titles) => titles.map(({ id }) => id.replace("booking-", "")));

/** @param {Page} page */
async function book(page) {
  const before = await bookingsIn(page);
  const offer = page.locator(`${JOIN}, [data-does=signIn]:visible`);
  if ((await offer.getAttribute("data-does")) === "signIn") await offer.click();
  await page.click(JOIN);
  await page.click("#best-take");
  await confirmHold(page);
  return (await bookingsIn(page)).filter((id) => !before.includes(id))[0];
}

/** @param {import("./sign-in-model.mjs").Step[]} steps */
async function shareBrowser(steps) {
  const openings = [await openWeek(service), await openWeek(service)];
  const context = await newContext(browser, SMALL_PHONE);
  /** @type {Record<string, Page>} */
  const tabs = {};
  for (const opening of openings) tabs[opening] = await openPage(context, urlOf(opening));

  const loaded = (/** @type {string} */ opening) =>
    tabs[opening].waitForSelector("[data-scene]:not([data-scene=loading])");
  const follow = async (/** @type {string} */ opening, fragment = "") => {
    await tabs[opening].goto("about:blank");
    await tabs[opening].goto(urlOf(opening) + fragment);
    await loaded(opening);
  };
  /** @type {import("./sign-in-model.mjs").Device} */
  const device = {
    async signIn(opening, claim, isValid) {
      await follow(opening, `#claim=${claim}`);
      // Otherwise a guest's next join would send the refused claim.
      if (!isValid) await follow(opening);
    },
    signOut: (opening) => follow(opening, "#sign-out"),
    reload: follow,
    book(opening, identity) {
      customer = identity;
      return book(tabs[opening]);
    },
    async bookings(opening, identity) {
      await loaded(opening);
      assert.equal(await tabs[opening].isVisible("[name=sign-out]"), Boolean(identity));
      return bookingsIn(tabs[opening]);
    },
  };

  for (const { opening, owner, id } of await checkAgainstModel(device, openings, steps)) {
    if (!owner) continue;
    const { tickets } = await service.operate("POST", `${opening}/member-tickets`, { claim: claimOf(owner) });
    assert.ok(
      tickets.some((/** @type {any} */ { booking }) => booking === id),
      `${owner} must get the ticket on other devices`,
    );
  }
  await closeContexts(context);
}

test("two members and a guest share a browser over two weeks, and no member gets another's tickets", () =>
  shareBrowser([
    ["book", 0],
    ["signIn", 0, "cinema/ann"],
    ["reload", 0],
    ["book", 0],
    ["book", 1],
    ["signIn", 1, "cinema/ben"],
    ["book", 0],
    ["refused", 0, "cinema/ann"],
    ["signOut", 1],
    ["signIn", 1, "cinema/ann"],
  ]));

for (const seed of seeds(1, 8)) {
  test(`the page follows the table of transitions, with seed ${seed}`, () => shareBrowser(randomSteps(seed, 10)));
}

test("a member is sent to sign in only once, and can then book for this device", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${urlOf(await openWeek(service))}#claim=${claimOf("cinema/ann")}`);
  await waitForScene(page, "open");
  customer = null;
  signInVisits = 0;

  await page.reload();
  await page.click(JOIN);
  await waitForText(page, "#access", "on this device only");
  await assertAccessible(page, "device-only-phone");
  await book(page);
  await page.reload();
  await page.waitForSelector("#bookings .code");
  assert.equal(signInVisits, 1);

  await page.click("[name=sign-out]");
  await waitForScene(page, "open");
  assert.deepEqual(await bookingsIn(page), []);
  await closeContexts(context);
});
