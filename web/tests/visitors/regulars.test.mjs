// @ts-check
// Browser tests of a fan who comes back: tickets from two tabs, a changed film, and booking again a week later.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertAccessible,
  closeContexts,
  findShowing,
  inHours,
  joinAndEnter,
  newContext,
  oneSmallHall,
  openPage,
  startBrowserAndService,
  waitForScene,
  waitForState,
  waitForText,
} from "../support/index.mjs";

/** @typedef {import("playwright-core").Page} Page */

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US" };
const OVER = { starts_at: inHours(-3), ends_at: inHours(-1) };
const { service, browser } = await startBrowserAndService();

/** @param {string} title @param {number} hours */
const showing = (title, hours) => ({ title, starts_at: inHours(hours), ends_at: inHours(hours + 2), plan: "small" });

/** Schedules a cinema with two films in its first week. @param {object} policy */
async function openCinema(policy) {
  const showings = [
    { showing: "ferry", ...showing("Night Ferry", 24) },
    { showing: "moons", ...showing("Paper Moons", 48) },
  ];
  const opening = await service.schedule({ opensInS: 0, policy, halls: { ...oneSmallHall(), showings } });
  /** @type {(method: string, id: string, body: object) => Promise<unknown>} */
  const setShowing = (method, id, body) => service.operate(method, `${opening}/showings/${id}`, body);
  return { url: `${service.base}/openings/${opening}`, opening, setShowing };
}

/** @param {Page} page @param {string[]} seats */
async function hold(page, ...seats) {
  for (const seat of seats) await page.click(`[data-seat=${seat}][data-state=free]`);
  await page.click("#hold");
  await page.waitForSelector(`#held section:has-text("${seats[0]}") [name^=confirm]`);
}

/** @param {Page} page @param {string} seat @param {string} action */
const onHold = (page, seat, action) => page.click(`#held section:has-text("${seat}") [name^=${action}]`);
/** @param {Page} page */
const visibleTickets = (page) => page.locator("#bookings .stub:visible").allInnerTexts();

test("a fan books from two tabs in week one, is told of a changed film, and books again in week two", async () => {
  const { url, setShowing } = await openCinema({ max_seats: 2, books_again: true });
  const context = await newContext(browser, SMALL_PHONE);
  const first = await openPage(context, url);
  await joinAndEnter(first);
  await (await findShowing(first, "moons")).click();
  await hold(first, "A1");

  const second = await openPage(context, url);
  await second.click("#second-action:has-text('Choose more seats')");
  await second.click("#showing");
  await (await findShowing(second, "ferry")).click();
  await hold(second, "B3");
  await waitForText(first, "#held", "B3");
  await onHold(second, "B3", "confirm");
  await second.waitForSelector("#bookings .code");
  await second.close();
  await onHold(first, "A1", "release");
  await waitForText(first, "#seat-notice", "You released the seats");
  await first.route("**/v1/**", (/** @type {import("playwright-core").Route} */ route) => route.abort());
  await first.reload();
  await first.waitForSelector("#saved .stub:has-text('B3') .code");
  await first.unroute("**/v1/**");

  await first.reload();
  await hold(first, "B4");
  await onHold(first, "B4", "confirm");
  await waitForScene(first, "done");
  await setShowing("PATCH", "ferry", { title: "Summer Orchard" });
  await waitForText(first, "#bookings", "The film has changed. It was Night Ferry.");
  await first.reload();
  await waitForText(first, "#bookings", /It was Night Ferry.*Summer Orchard/);
  await assertAccessible(first, "regular-changed-film");

  await setShowing("PUT", "train", showing("Winter Train", 7 * 24));
  await setShowing("PUT", "harbour", showing("The Long Harbour", 8 * 24));
  for (const id of ["ferry", "moons"]) await setShowing("PATCH", id, OVER);
  await first.reload();
  await waitForText(first, "#bookings summary", "Past tickets (2)");
  await waitForScene(first, "open");
  await assertAccessible(first, "regular-week-two");
  assert.deepEqual(await visibleTickets(first), []);
  await (await findShowing(first, "harbour")).click();
  await hold(first, "C1", "C2");
  await onHold(first, "C1", "confirm");
  await waitForScene(first, "done");

  await first.click("#second-action");
  await (await findShowing(first, "train")).click();
  await hold(first, "D1", "D2");
  await onHold(first, "D1", "confirm");
  await waitForScene(first, "done");
  await first.click("#bookings summary");
  await assertAccessible(first, "regular-all-tickets");
  assert.deepEqual(
    (await visibleTickets(first)).map((text) => [text.match(/Showing\s+(.*)/)?.[1], text.includes("at the venue")]),
    [
      ["Winter Train", true],
      ["The Long Harbour", true],
      ["Summer Orchard", false],
      ["Summer Orchard", false],
    ],
  );
  await closeContexts(context);
});

test("a member at the seat limit is told why they cannot book again, and another member on the device can", async () => {
  const { url, setShowing } = await openCinema({ max_seats: 1, join: "claim", rejoin: true });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}#claim=${service.frontend.claim("kim")}`);
  await joinAndEnter(page);
  await (await findShowing(page, "ferry")).click();
  await hold(page, "A1");
  await onHold(page, "A1", "confirm");
  await setShowing("PATCH", "ferry", OVER);
  await waitForText(page, "#bookings summary", "Past tickets (1)");
  await waitForText(page, "#explanation", "as many seats as one person may");
  assert.ok(await page.isHidden("#bar"));

  await page.goto(`${url}#claim=${service.frontend.claim("lee")}`);
  await joinAndEnter(page);
  await hold(page, "A2");
  await closeContexts(context);
});

/** Picks a showing in the programme, and books one seat. @param {Page} page @param {string} id @param {string} seat */
async function book(page, id, seat) {
  await (await findShowing(page, id)).click();
  await hold(page, seat);
  await onHold(page, seat, "confirm");
  await waitForScene(page, "done");
}

/** @param {Page} page @param {string} selector */
async function assertOnScreen(page, selector) {
  const box = await page.locator(selector).boundingBox();
  assert.ok(box && box.y >= 0 && box.y + box.height <= SMALL_PHONE.viewport.height, JSON.stringify(box));
}

test("the ticket that a fan has just booked or opened comes first, and otherwise the next one", async () => {
  const { url } = await openCinema({});
  const context = await newContext(browser, SMALL_PHONE);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const page = await openPage(context, url);
  /** @param {string} film @param {string} seat */
  const expectFirst = async (film, seat) => {
    await page.waitForSelector("#bookings .stub:nth-child(2) .code");
    await waitForText(page, "#bookings .stub:first-child dl", seat);
    await waitForText(page, "#headline", film);
  };

  await joinAndEnter(page);
  await book(page, "ferry", "A1");
  await page.click("#second-action");
  await book(page, "moons", "B3");
  await expectFirst("Paper Moons", "B3");

  await page.click("#bookings .stub:first-child [name^=send]");
  await page.waitForSelector("#bookings [role=status]:has-text('copied')");
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.reload();
  await expectFirst("Night Ferry", "A1");

  await page.goto(`${service.base}/`);
  await page.click("#tickets a:has-text('Paper Moons')");
  await expectFirst("Paper Moons", "B3");

  await page.goto(`${service.base}/`);
  await page.goto(link);
  await expectFirst("Paper Moons", "B3");
  await closeContexts(context);
});

test("a ticket that was booked under 0.4.0 announces a changed film", async () => {
  const { url, opening, setShowing } = await openCinema({});
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await joinAndEnter(page);
  await book(page, "ferry", "A1");
  await page.waitForFunction(
    (/** @type {string} */ key) => localStorage.getItem(key)?.includes("qr"),
    `usher:${opening}:tickets`,
  );
  await page.goto(`${service.base}/web/shared/icon.svg`);
  // 0.4.0 kept each list under one key, and a snapshot without the film.
  await page.evaluate((/** @type {string} */ prefix) => {
    const read = (/** @type {string} */ name) => JSON.parse(localStorage[`${prefix}:${name}`]);
    const [[{ hold: holdId, secret, body, bookingId }], [ticket]] = [read("holds"), read("tickets")];
    const { starts_at: startsAt, hall } = ticket.showing;
    const stored = {
      holds: [{ hold: holdId, secret, body, bookingId }],
      tickets: [{ ...ticket, hasKey: undefined }],
      [`seen:${holdId}`]: { startsAt, venue: "", hall, seats: ["A1"], reference: ticket.reference },
    };
    for (const key of Object.keys(localStorage)) if (key.startsWith(`${prefix}:`)) localStorage.removeItem(key);
    for (const [name, value] of Object.entries(stored)) localStorage[`${prefix}:${name}`] = JSON.stringify(value);
  }, `usher:${opening}`);
  await setShowing("PATCH", "ferry", { title: "Summer Orchard" });
  for (let load = 0; load < 2; load += 1) {
    await page.goto(url);
    await waitForText(page, "#bookings", /It was Night Ferry.*Summer Orchard/);
  }
  await closeContexts(context);
});

for (const isWatching of [true, false]) {
  test(`a member can rebook a showing that was cancelled and reinstated with the page ${isWatching ? "open" : "closed"}`, async () => {
    const { url, opening, setShowing } = await openCinema({ join: "claim", rejoin: false });
    const context = await newContext(browser, SMALL_PHONE);
    const signedInUrl = () => `${url}#claim=${service.frontend.claim("kim")}`;
    const page = await openPage(context, signedInUrl());
    await joinAndEnter(page);
    await book(page, "ferry", "A1");
    const bookingId = (await page.getAttribute("#bookings h2", "id"))?.replace("booking-", "");
    if (!isWatching) await page.goto("about:blank");
    await setShowing("PATCH", "ferry", { cancelled: true });
    if (isWatching) await waitForText(page, "#bookings", "This showing is cancelled.");
    await waitForState(service, opening, `/bookings/${bookingId}`, "cancelled");
    await setShowing("PATCH", "ferry", { cancelled: false });
    if (isWatching) {
      await page.reload();
      await waitForText(page, "#bookings", "The organiser cancelled this showing and later reinstated it.");
      await page.waitForSelector("#main-action[data-does=again]");
    }
    await page.goto(signedInUrl());
    await page.click("#main-action[data-does=again]");
    await waitForScene(page, "inside");
    await book(page, "ferry", "A2");
    await closeContexts(context);
  });
}

test("a cancellation is on a phone's screen above the seat map and above another ticket, until it is dismissed", async () => {
  const { url, setShowing } = await openCinema({});
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await joinAndEnter(page);
  await book(page, "ferry", "A1");
  await page.click("#second-action");
  await waitForScene(page, "inside");
  await (await findShowing(page, "moons")).click();
  await setShowing("PATCH", "ferry", { cancelled: true });
  await waitForText(page, "#cancellations", /Your booking for Night Ferry .* was cancelled/);
  await assertOnScreen(page, "#cancellations");
  await assertAccessible(page, "regular-cancelled-while-choosing");

  await hold(page, "B1");
  await onHold(page, "B1", "confirm");
  await waitForScene(page, "done");
  await page.reload();
  await waitForText(page, "#cancellations", "Night Ferry");
  await assertOnScreen(page, "#cancellations");
  await assertOnScreen(page, "#bookings .code");
  await assertAccessible(page, "regular-cancelled-second-ticket");
  await page.click("#cancellations button");
  await page.reload();
  await waitForText(page, "#bookings summary", "Past tickets (1)");
  assert.ok(await page.isHidden("#cancellations"));
  await closeContexts(context);
});

test("no notice or live region stays in English after a switch to Korean", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, (await openCinema({})).url);
  await joinAndEnter(page);
  await (await findShowing(page, "ferry")).click();
  await hold(page, "A1");
  await onHold(page, "A1", "release");
  await waitForText(page, "#seat-notice", "You released the seats");
  await page.selectOption("#language", "ko");
  for (const id of ["#live", "#seat-notice"]) await waitForText(page, id, /좌석/);
  assert.doesNotMatch((await page.locator("[aria-live], #seat-notice").allTextContents()).join(), /[a-z]{3}/);
  await closeContexts(context);
});

test("a browser that wrongly reports being offline gets no notice while its requests succeed", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  await context.addInitScript(() => Object.defineProperty(navigator, "onLine", { get: () => false }));
  const page = await openPage(context, (await openCinema({})).url);
  await joinAndEnter(page);
  assert.ok(await page.isHidden("#trouble"));
  await closeContexts(context);
});
