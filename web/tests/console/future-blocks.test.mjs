// @ts-check
// Tests that a change to all future showings of a hall survives being interrupted.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { blockSeat, publishOpening, sellSeats, showingOf } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const SHOWINGS = ["s0", "s1", "s2", "s3", "s4", "s5", "s6", "s7"];

/** Each opening has a venue of its own. @param {string} opening */
const publish = (opening) =>
  publishOpening(
    service,
    opening,
    SHOWINGS.map((id, at) => showingOf(id, `Film ${id}`, "h1", inHours(5 + 24 * at), { venue: opening })),
  );

/** Opens the hall on a new device. @param {string} opening */
async function openHall(opening, device = DESKTOP) {
  const context = await newContext(browser, device);
  return { context, page: await openConsole(context, service, { screen: "hall", opening, showing: "s0", seat: "A1" }) };
}

/** @param {string} opening @param {string[]} expected */
const waitForBlockedIn = (opening, expected) =>
  pollOpening(service, opening, "/sales", (/** @type {{showings: {showing: string, blocked: number}[]}} */ sales) =>
    sales.showings.every(({ showing, blocked }) => blocked === Number(expected.includes(showing))),
  );

/** @param {string} opening @returns {Promise<string[]>} */
const blockScopes = async (opening) =>
  (await pollOpening(service, opening, "/halls")).halls[0].blocks.map((/** @type {any} */ { scope }) => scope);

/** Confirms the open dialog, and closes the tab while the changes to `stalled` wait, although the browser asks first.
 * @param {Page} page @param {string[]} stalled @param {number} done How many showings are changed before those */
async function confirmAndLeave(page, stalled, done) {
  // Chromium would send a request that `page.route` holds back once the tab closes.
  await page.evaluate(
    (pattern) => {
      const send = fetch;
      window.fetch = (url, options) => (pattern.test(String(url)) ? new Promise(() => {}) : send(url, options));
    },
    new RegExp(`/showings/(${stalled.join("|")})/seats$`),
  );
  await confirmDialog(page);
  await waitForText(page, "#answer", `done: ${done} of 8. Keep this page open.`);

  const [question] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  assert.equal(question.type(), "beforeunload");
  await Promise.all([page.waitForEvent("close"), question.accept()]);
}

/** Sends the requests of a run that is interrupted after the last two showings and `reached`.
 * @param {string} opening @param {string[]} reached @param {string} seat @param {string} reason */
async function beginRun(opening, reached, seat, reason) {
  await service.operate("PATCH", `${opening}/showings/s7/seats`, { block: [seat], reason });
  await blockSeat(service, opening, ["s6", ...reached], seat, reason);
}

/** @param {Page} page */
const asksBeforeLeaving = (page) =>
  page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

test("an interrupted block is lasting although the last showing's seat is sold, and another device finishes it", async () => {
  await publish("blocking");
  await sellSeats(service, "blocking", "s7", ["A1"]);
  const first = await openHall("blocking");
  await first.page.click("[name=block-future]");
  await first.page.fill("dialog [name=reason]", "broken");
  await confirmAndLeave(first.page, SHOWINGS.slice(1, 5), 4);
  await waitForBlockedIn("blocking", ["s0", "s5", "s6"]);
  assert.deepEqual(await blockScopes("blocking"), ["lasting"]);

  const { context, page } = await openHall("blocking");
  await waitForText(page, "#unfinished-blocks", "A1: blocked in some future showings (“broken”)");
  await assertAccessibleFullPage(page, "unfinished-block");
  await page.click("[name=finish-block]");
  await confirmDialog(page);

  await waitForText(page, "dialog", "Not blocked in 1 showing");
  await waitForBlockedIn("blocking", SHOWINGS.slice(0, -1));
  await page.waitForSelector("[name=finish-block]", { state: "detached" });
  assert.equal(await asksBeforeLeaving(page), false);
  await closeContexts(first.context, context);
});

test("after an interrupted release the seat stays blocked for later weeks, until another device finishes it", async () => {
  await publish("freeing");
  await blockSeat(service, "freeing", SHOWINGS, "A1", "broken");
  const first = await openHall("freeing");
  await first.page.click("[name=free-future]");
  await confirmAndLeave(first.page, SHOWINGS.slice(3), 3);
  await waitForBlockedIn("freeing", SHOWINGS.slice(3));
  assert.deepEqual(await blockScopes("freeing"), ["lasting"]);

  const { context, page } = await openHall("freeing", PHONE);
  await waitForText(page, "#unfinished-blocks", "일부는 판매 중지(“broken”)");
  await assertAccessibleFullPage(page, "unfinished-release-phone");
  await page.click("[name=finish-free]");
  await confirmDialog(page);

  await waitForBlockedIn("freeing", []);
  assert.deepEqual(await blockScopes("freeing"), []);
  await closeContexts(first.context, context);
});

test("a group's block, a sold seat and a single exception are not reported as unfinished", async () => {
  await publish("ordinary");
  await blockSeat(service, "ordinary", ["s1", "s2"], "A4", "school");
  await sellSeats(service, "ordinary", "s3", ["A2"]);
  await blockSeat(service, "ordinary", SHOWINGS.toSpliced(3, 1), "A2", "broken");
  await service.operate("PATCH", "ordinary/showings/s4/seats", { free: ["A2"] });
  // Only this seat's run was interrupted, so its notice shows that the check is over.
  await beginRun("ordinary", SHOWINGS.slice(0, 5), "A3", "torn");

  const { context, page } = await openHall("ordinary");

  await waitForText(page, "#unfinished-blocks", "A3: blocked");
  assert.equal(await page.locator("[name=finish-block]").count(), 1);
  await closeContexts(context);
});

test("blocks that staff placed on purpose are not reported, even if they reach the end of an opening", async () => {
  await publish("deliberate");
  const concert = [30, 54].map((hours) =>
    showingOf(`c${hours}`, "Concert", "h1", inHours(hours + 3), { venue: "deliberate" }),
  );
  await publishOpening(service, "deliberate-concert", concert);
  await blockSeat(service, "deliberate-concert", ["c30", "c54"], "A1", "sound desk");
  await blockSeat(service, "deliberate", ["s3", "s7"], "A2", "school");
  // This seat was broken and repaired before, by runs that both ended.
  await beginRun("deliberate", SHOWINGS.slice(0, 6), "A4", "broken");
  for (const id of SHOWINGS) await service.operate("PATCH", `deliberate/showings/${id}/seats`, { free: ["A4"] });
  await blockSeat(service, "deliberate", ["s3", "s7"], "A4", "school");
  // Only this seat's run was interrupted, so its notice shows that the check is over.
  await beginRun("deliberate", [], "A3", "torn");

  const { context, page } = await openHall("deliberate");

  await waitForText(page, "#unfinished-blocks", "A3: blocked");
  assert.doesNotMatch(await page.innerText("#unfinished-blocks"), /sound desk|school/);
  await closeContexts(context);
});

test("the notice names the next showing that sells the seat, and stays away once it is dismissed", async () => {
  await publish("dismissed");
  await sellSeats(service, "dismissed", "s1", ["A4"]);
  await beginRun("dismissed", ["s0"], "A1", "broken");
  const { context, page } = await openHall("dismissed");

  await waitForText(page, "#unfinished-blocks", "The next is Film s1");
  await page.click("[name=dismiss-unfinished]");
  await page.waitForSelector("[name=finish-block]", { state: "detached" });

  await beginRun("dismissed", ["s0"], "A2", "torn");
  const reopened = await openConsole(context, service, { screen: "hall", opening: "dismissed", showing: "s0" });
  await waitForText(reopened, "#unfinished-blocks", "A2: blocked");
  assert.doesNotMatch(await reopened.innerText("#unfinished-blocks"), /broken/);
  await closeContexts(context);
});

test("the device that began a run reports it, even if the last showings had the block before", async () => {
  await publish("remembered");
  await blockSeat(service, "remembered", ["s6", "s7"], "A1", "broken");
  const { context, page } = await openHall("remembered");
  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await confirmAndLeave(page, SHOWINGS.slice(1, 6), 3);

  const reopened = await openConsole(context, service, { screen: "hall", opening: "remembered", showing: "s0" });

  await waitForText(reopened, "#unfinished-blocks", "A1: blocked in some future showings");
  await closeContexts(context);
});

test("the device that began a run reports it after its first request, on a phone without scrolling", async () => {
  await publish("first");
  const { context, page } = await openHall("first");
  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await confirmAndLeave(page, SHOWINGS.slice(0, 7), 1);
  await waitForBlockedIn("first", ["s7"]);

  const phone = await openConsole(context, service, { screen: "hall", opening: "first", showing: "s0" });
  await phone.setViewportSize(PHONE.viewport);

  await waitForText(phone, "#unfinished-blocks", /A1: blocked in some future showings.*The next is Film s0/);
  const notice = await phone.locator("#unfinished-blocks .alarm").boundingBox();
  assert.ok(notice && notice.y >= 0 && notice.y + notice.height < PHONE.viewport.height / 2);
  await closeContexts(context);
});

test("a release in one showing is not reported after another device has finished this device's run", async () => {
  await publish("finished");
  const { context, page } = await openHall("finished");
  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await confirmAndLeave(page, SHOWINGS.slice(1, 6), 3);
  await blockSeat(service, "finished", SHOWINGS.slice(1, 6), "A1", "broken");
  await service.operate("PATCH", "finished/showings/s3/seats", { free: ["A1"] });
  // Only this seat's run was interrupted, so its notice shows that the check is over.
  await beginRun("finished", [], "A3", "torn");

  const reopened = await openConsole(context, service, { screen: "hall", opening: "finished", showing: "s0" });

  await waitForText(reopened, "#unfinished-blocks", "A3: blocked");
  assert.doesNotMatch(await reopened.innerText("#unfinished-blocks"), /broken/);
  assert.equal(await reopened.evaluate(() => localStorage.getItem("usher:block-runs")), "{}");
  await closeContexts(context);
});
