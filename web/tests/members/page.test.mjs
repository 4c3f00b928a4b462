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

/** @import { Page, Route } from "playwright-core" */

const JOIN = ":is([data-does=join], [data-does=again]):visible";
/** Who is signed in to the cinema's own site. @type {string | null} */
let customer = null;
let signInVisits = 0;
let isSiteHanging = false;
const site = await listen(({ url }, response) => {
  signInVisits += 1;
  if (isSiteHanging) return;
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
    signIn: (opening, claim) => follow(opening, `#claim=${claim}`),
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

test("Ben does not see what was booked while Ann was signed in, even if a fan club's claim came first", () =>
  shareBrowser([
    ["signIn", 0, "club/ann"],
    ["signIn", 0, "cinema/ann"],
    ["book", 1],
    ["signIn", 0, "club/ann"],
    ["signIn", 0, "cinema/ben"],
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
  assert.match(String(await page.textContent("#live")), /device only\. \w/);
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

test("an unchecked claim hides the previous member's tickets across links and reloads, until it is accepted", async () => {
  const url = urlOf(await openWeek(service));
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}#claim=${claimOf("cinema/ann")}`);
  await book(page);
  await waitForText(page, "#second-action", "Get in line for more seats");

  await context.route("**/details", (/** @type {Route} */ route) => route.fulfill({ status: 503 }));
  await page.goto(`${service.base}/#claim=${claimOf("cinema/ben")}`);
  await page.waitForURL(`${service.base}/`);
  await page.reload();
  await waitForText(page, "#sign-in-notice", "Signing in did not work");
  assert.ok(await page.isHidden("#mine"));

  await page.goto(url);
  await waitForScene(page, "sign-in-failed");
  assert.deepEqual(await bookingsIn(page), []);

  await context.unroute("**/details");
  await page.reload();
  await waitForScene(page, "open");
  assert.deepEqual(await bookingsIn(page), []);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(sessionStorage)), /eyJ/);
  await closeContexts(context);
});

test("after somebody else's claim is refused, the page offers to sign the member out before a join", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${urlOf(await openWeek(service))}#claim=${claimOf("cinema/ann")}`);
  await waitForScene(page, "open");
  customer = null;

  await page.goto(`${urlOf(await openWeek(service))}#claim=${claimOf("cinema/ben", -300)}`);
  await page.click(JOIN);
  await waitForText(page, "#main-action", "Sign out");
  await waitForText(page, "#trouble", "Another member is still signed in");
  await assertAccessible(page, "other-member-phone");

  await page.click("#main-action");
  await page.waitForSelector("#main-action[data-does=join]");
  assert.ok(await page.isHidden("#trouble"));
  assert.ok(await page.isHidden("[name=sign-out]"));
  await closeContexts(context);
});

test("a visitor whose claim has expired can continue as a guest", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${urlOf(await openWeek(service))}#claim=${claimOf("cinema/ann", -300)}`);
  await waitForText(page, "#access", "on this device only");
  assert.ok(await page.isVisible("[name=sign-in]"));

  assert.ok(await book(page));
  await closeContexts(context);
});

test("while the sign-in site hangs, a member is offered to continue without it", async (t) => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${urlOf(await openWeek(service))}#claim=${claimOf("cinema/ann")}`);
  await waitForScene(page, "open");
  await page.reload();
  isSiteHanging = true;
  t.after(() => (isSiteHanging = false));

  // Playwright sends nothing to a page that is leaving, so the page taps for itself.
  await page.waitForSelector(JOIN);
  await page.evaluate(() => {
    const join = /** @type {HTMLElement} */ (document.getElementById("main-action"));
    const access = /** @type {HTMLElement} */ (document.getElementById("access"));
    const onOffer = new MutationObserver(() => {
      if (!access.textContent?.includes("You can continue")) return;
      onOffer.disconnect();
      join.click();
    });
    onOffer.observe(access, { childList: true });
    setTimeout(() => join.click());
  });

  await waitForScene(page, "inside");
  await closeContexts(context);
});

test("a guest who signs in during her visit is told that its ticket will be on this device only", async () => {
  const url = urlOf(await openWeek(service));
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await page.click(JOIN);
  await waitForScene(page, "inside");
  assert.ok(await page.isHidden("#access"));

  await page.goto(`${url}#claim=${claimOf("cinema/ann")}`);
  await waitForText(page, "#access", "on this device only");
  await assertAccessible(page, "guests-place-phone");
  await page.click("#best-take");
  await confirmHold(page);

  await page.click(JOIN);
  await waitForScene(page, "inside");
  assert.ok(await page.isHidden("#access"), "the next visit has her claim");
  await closeContexts(context);
});
