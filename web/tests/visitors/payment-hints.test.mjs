// @ts-check
// Browser tests of how the page learns of a payment at the shop: from the event stream, from the queue ticket, or by
// polling the hold where neither can tell.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  MERCHANT_KEY,
  closeContexts,
  findShowing,
  joinAndEnter,
  newContext,
  oneFilmInTwoHalls,
  oneSmallHall,
  openPage,
  startBrowserAndService,
  waitForState,
  waitForText,
  waitUntil,
} from "../support/index.mjs";

/** @import { Page, Request, Route } from "playwright-core" */

/** Two intervals of the hold's poll, and less than one of the safety poll. */
const PAYING_S = 12;
/** The clock can only be paused in its future. */
const PAUSE_LEAD_MS = 5_000;
const HOLD = /^GET .*\/holds\//;
const QUEUE_TICKET = /^GET .*\/tickets\/\w+(\?|$)/;

const { service, browser } = await startBrowserAndService();

/**
 * A visitor in the seat window, whose requests are recorded.
 * @param {import("node:test").TestContext} t
 * @param {{stream?: "open" | "refused", policy?: object, halls?: object}} options
 */
async function enter(t, { stream = "open", policy = {}, halls = oneSmallHall() }) {
  const opening = await service.schedule({ opensInS: 0, halls, policy: { payment: "merchant", ...policy } });
  const context = await newContext(browser, DESKTOP);
  t.after(() => closeContexts(context));
  await context.clock.install();
  if (stream === "refused")
    await context.route(/\/updates\?/, (/** @type {Route} */ route) => route.fulfill({ status: 503 }));

  /** @type {string[]} */
  const requests = [];
  const pending = new Set();
  let isPaused = false;
  context.on("request", (/** @type {Request} */ request) => {
    requests.push(`${request.method()} ${request.url()}`);
    if (request.resourceType() === "fetch" && !request.serviceWorker()) pending.add(request);
  });
  for (const event of ["requestfinished", "requestfailed"])
    context.on(event, (/** @type {Request} */ request) => pending.delete(request));

  /** @type {Page} */
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await joinAndEnter(page);

  return {
    page,
    opening,
    count: (/** @type {RegExp} */ pattern) => requests.filter((line) => pattern.test(line)).length,

    /** Holds the best seats, and returns the hold's id. */
    async hold() {
      await page.click("#best-take");
      await page.waitForSelector("#held:visible");
      return requests
        .findLast((line) => /^PUT .*\/holds\//.test(line))
        ?.split("/")
        .at(-1);
    },

    /** Stops the page's clock, and advances it by whole seconds. Every request is answered within its second. */
    async spend(/** @type {number} */ seconds) {
      if (!isPaused) await page.clock.pauseAt((await page.evaluate(() => Date.now())) + PAUSE_LEAD_MS);
      isPaused = true;
      for (let second = 0; second < seconds; second++) {
        await waitUntil("the page has its responses", () => pending.size === 0, 10);
        await page.clock.runFor(1_000);
      }
    },
  };
}

/** @param {Page} page */
async function waitForTicket(page) {
  await page.clock.resume();
  await page.waitForSelector("#bookings .code", { state: "attached" });
}

for (const stream of /** @type {const} */ (["open", "refused"])) {
  test(`a buyer whose event stream is ${stream} reads her hold, her booking and her code once`, async (t) => {
    const { page, opening, count, hold, spend } = await enter(t, { stream });
    const id = await hold();
    await spend(PAYING_S);
    assert.equal(count(HOLD), 0);

    await service.settle(opening, id);
    if (stream === "refused") await spend(2);
    await page.waitForSelector("body[data-scene=done] #bookings .code");
    await spend(2);
    assert.deepEqual([HOLD, /^GET .*\/bookings\//, /\/code$/, /\/history/].map(count), [1, 1, 1, 0]);
  });
}

test("without a stream, the hold is polled if the visit goes on after its booking", async (t) => {
  const { page, opening, count, hold, spend } = await enter(t, { stream: "refused", policy: { books_again: true } });
  const id = await hold();
  await spend(PAYING_S);
  assert.ok(count(HOLD) > 0);

  await service.settle(opening, id);
  await waitForTicket(page);
});

test("without a stream, two holds are polled, because the first booking does not end the visit", async (t) => {
  const { page, opening, count, hold, spend } = await enter(t, { stream: "refused" });
  const first = await hold();
  await page.click("[data-does=turnOver]");
  const second = await hold();
  await spend(PAYING_S);
  for (const id of [first, second]) assert.ok(count(new RegExp(`^GET .*${id}`)) > 0);

  await service.settle(opening, first);
  await waitForTicket(page);
});

test("the hold is polled while neither the stream nor the queue ticket can be read", async (t) => {
  const { page, opening, count, hold, spend } = await enter(t, { stream: "refused" });
  const id = await hold();
  await page.route(/\/tickets\/\w+\?/, (route) => route.fulfill({ status: 503 }));
  await spend(PAYING_S);
  assert.ok(count(HOLD) > 0);

  await service.settle(opening, id);
  await waitForTicket(page);
});

test("a visitor who looks at another showing's stream learns of her payment from the queue ticket", async (t) => {
  const { page, opening, count, hold, spend } = await enter(t, { halls: oneFilmInTwoHalls() });
  const id = await hold();
  await page.click("[data-does=turnOver]");
  await page.click("#showing");
  await (await findShowing(page, "late")).click();
  await waitUntil("the other showing is streamed", () => count(/\/updates\?.*showing=/) === 2);
  const before = count(QUEUE_TICKET);
  await spend(PAYING_S);
  assert.ok(count(QUEUE_TICKET) - before > 3);

  await service.settle(opening, id);
  await waitForTicket(page);
});

test("a late payment that the page has not seen start still leads to the ticket", async (t) => {
  const { page, opening, hold } = await enter(t, { policy: { hold_for_s: 5, max_extensions: 0 } });
  const id = await hold();
  await waitForText(page, "body", /Your time to book .* is over/);

  await service.settle(opening, id);
  await waitForTicket(page);
});

test("a visitor who returns after a late payment for seats that are gone is told that she is refunded", async (t) => {
  const { page, opening, hold } = await enter(t, { policy: { hold_for_s: 5, max_extensions: 0 } });
  const id = await hold();
  await service.operate("PUT", `${opening}/holds/${id}/payments/${randomUUID()}`, {}, MERCHANT_KEY);
  await page.reload();
  await waitForText(page, "#seat-notice", "Your time to book");
  const url = page.url();
  await page.goto("about:blank");

  const { showing, seats } = await waitForState(service, opening, `/holds/${id}`, "expired");
  await service.operate("PATCH", `${opening}/showings/${showing}/seats`, { block: seats, reason: "sold elsewhere" });
  await assert.rejects(service.settle(opening, id), /refund-due/);

  await page.goto(url);
  await waitForText(page, "#hold-lost", /had gone to somebody else. The organiser refunds what you paid/);
  assert.ok(await page.isHidden("#seat-notice"));
});

test("a visitor who is removed with a booking and a hold is still told why", async (t) => {
  const { page, opening, hold } = await enter(t, {});
  const first = await hold();
  await page.click("[data-does=turnOver]");
  await hold();
  await service.settle(opening, first);
  await waitForTicket(page);

  const ticket = await page.evaluate((key) => JSON.parse(localStorage[key])?.ticket, `usher:${opening}:hold-by`);
  await service.operate("DELETE", `${opening}/tickets/${ticket}?reason=Resale`);
  await page.clock.fastForward(13_000);
  await waitForText(page, "#explanation", /Resale/);
});
