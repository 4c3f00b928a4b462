// @ts-check
// What a fan sees of a ticket that the box office has exchanged.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { publishOpening, showingOf } from "../console/venue-fixtures.mjs";
import {
  assertAccessible,
  closeContexts,
  inHours,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, confirmHold, holdSeat, openCinema, tapTime } from "../visitors/phone-fixtures.mjs";

const { service, browser } = await startBrowserAndService({ USHER_CLAIMS__MEMBER_TICKETS: "true" });
await publishOpening(service, "next-week", [showingOf("train", "Winter Train", "h3", inHours(170))]);

/** Books a seat for "Night Ferry" on a phone. */
async function bookOnPhone(policy = {}, fragment = "") {
  const { opening, url } = await openCinema(service, policy);
  const page = await openPage(await newContext(browser, SMALL_PHONE), url + fragment);
  await tapTime(page, "ferry");
  await holdSeat(page, "A1");
  await confirmHold(page);

  const { bookings } = await pollOpening(service, opening, "/bookings", ({ total }) => total === 1);
  return { opening, page, booking: bookings[0].booking };
}

/** Returns the new booking, once the views have the old one's end.
 * @param {{opening: string, booking: string}} old @param {string} opening @param {string} showing */
async function exchange(old, opening, showing) {
  const { hold } = await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats: ["A2"] });
  const path = `/bookings/${old.booking}`;
  const made = await service.operate("PUT", `${old.opening}${path}/exchanges/${randomUUID()}`, { opening, hold });

  await pollOpening(service, old.opening, path, ({ state }) => state === "cancelled");
  return made;
}

test("the old ticket and its link name the new showing, and nobody is sent the new reference", async () => {
  const old = await bookOnPhone();
  const link = await old.page.inputValue("#bookings [name^=link]");
  const { reference } = await exchange(old, "next-week", "train");
  const friend = await openPage(await newContext(browser, SMALL_PHONE), "about:blank");

  /** @type {[import("playwright-core").Page, string][]} */
  const visits = [
    [old.page, old.page.url()],
    [friend, link],
  ];
  // The browser drops the responses of a page that it leaves, so none of the earlier page's may be recorded.
  await old.page.goto("about:blank");
  for (const [page, url] of visits) {
    /** @type {Promise<string>[]} */
    const responses = [];
    page.on("requestfinished", (request) => responses.push(request.response().then((it) => it?.text() ?? "")));
    await page.goto(url);

    await waitForText(page, "#headline", "Your booking was exchanged");
    await waitForText(page, "#bookings", /This booking was exchanged.*Your new ticket is for Winter Train · Hall 3/);
    assert.equal(await page.locator("#bookings .code").count(), 0);
    assert.equal(await page.locator("#bookings p:has(s) + .warning").count(), 1, "the old reference is struck out");
    assert.ok(!(await Promise.all(responses)).join().includes(reference), "the new reference admits a guest");
  }
  await assertAccessible(old.page, "ticket-exchanged-phone");

  await closeContexts(old.page.context(), friend.context());
});

test("a member's other device lists the old ticket as exchanged, and then names the new showing", async () => {
  const signIn = () => `#claim=${service.frontend.claim("ann")}`;
  const old = await bookOnPhone({ join: "claim", rejoin: true }, signIn());
  const tablet = await openPage(await newContext(browser, SMALL_PHONE), `${service.base}/${signIn()}`);
  await waitForText(tablet, "#mine", "Night Ferry");

  await exchange(old, old.opening, "moons");
  await tablet.goto("about:blank");
  await tablet.goto(`${service.base}/${signIn()}`);
  await waitForText(tablet, "#mine", "This booking was exchanged");

  await tablet.click("#mine a:has-text('Night Ferry')");
  await waitForText(tablet, "#bookings", "Your new ticket is for Paper Moons");
  await closeContexts(old.page.context(), tablet.context());
});
