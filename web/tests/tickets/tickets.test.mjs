// Browser tests of admission tickets after booking: sharing by link, cancellation and seat changes.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  closeContexts,
  joinAndEnter,
  newContext,
  openPage,
  startBrowserAndService,
  waitForScene,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const translatedTitles = { ko: "노던 라이츠" };
const textOf = (page, id) => page.textContent(`#${id}`);

/** Books seat G7 and copies the ticket's share link to the clipboard. */
async function bookAndCopyLink(context, opening) {
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  await waitForScene(page, "open");
  await joinAndEnter(page);
  await page.click('#map [data-seat="G7"]');
  await page.click("#hold");
  await page.click("#held [name^=confirm]");
  await page.click("#bookings [name^=send]");
  await page.waitForSelector("#bookings [role=status]:has-text('copied')");
  return { page, link: await page.evaluate(() => navigator.clipboard.readText()) };
}

test("a shared ticket opens on another device in that device's language, and shows a cancellation", async () => {
  const opening = await service.schedule({ opensInS: 1, policy: { cancel_until_s: 3_600 }, titles: translatedTitles });
  const [buyerContext, friendContext] = [await newContext(browser, DESKTOP), await newContext(browser, PHONE)];
  await buyerContext.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { page, link } = await bookAndCopyLink(buyerContext, opening);
  const reference = await textOf(page, "bookings .reference span:last-child");
  const friendPage = await openPage(friendContext, link);
  await friendPage.waitForSelector("#bookings .code path");
  assert.equal(await textOf(friendPage, "bookings .reference span:last-child"), reference);
  assert.equal(await textOf(friendPage, "title"), translatedTitles.ko);
  assert.equal(await textOf(friendPage, "headline"), "Evening");
  assert.equal(await friendPage.locator("#bookings [name^=cancel]").count(), 0, "only the buyer may cancel");
  await assertAccessible(friendPage, "ticket-sent-phone");
  const calendarEntry = async () => decodeURIComponent(await friendPage.getAttribute("#bookings .calendar", "href"));
  const [uid] = /UID:.*/.exec(await calendarEntry());
  await page.click("#bookings [name^=cancel]");
  await page.click("#confirm-go");
  await page.waitForFunction(() => document.getElementById("bookings").textContent.includes("cancelled"));
  await friendPage.reload();
  await friendPage.waitForFunction(() => document.querySelector("#bookings h2")?.textContent === "취소된 예매입니다.");
  assert.match(await calendarEntry(), new RegExp(`${uid}\\s.*STATUS:CANCELLED`, "s"));
  await closeContexts(buyerContext, friendContext);
});

test("an invalid ticket link shows an error message", async () => {
  const opening = await service.schedule({ opensInS: 600 });
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, `${service.base}/openings/${opening}#ticket=eyJhbGciOiJub25lIn0.e30.`);
  await page.waitForFunction(
    () => document.getElementById("seat-notice").textContent === "This link belongs to no ticket.",
  );
  await waitForScene(page, "before");
  await closeContexts(context);
});

test("the seat map shows released house seats and added seats live, and a ticket shows a seat move", async () => {
  const seating = (...ids) => ({
    name: "Studio",
    zones: [{ rows: [{ row_number: "G", seats: ids.map((id) => ({ seat_guid: id })) }] }],
  });
  const halls = { plans: { hall: seating("G6", "G7") }, details: { hall: { kinds: { G6: "house" } } } };
  const opening = await service.schedule({ opensInS: 1, halls });
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, `${service.base}/openings/${opening}`);
  const waitForSeat = (id, state) =>
    page.waitForSelector(`#map [data-seat="${id}"][data-state="${state}"]`, { state: "attached" });
  await waitForScene(page, "open");
  await joinAndEnter(page);
  await waitForSeat("G6", "blocked");
  await service.operate("PATCH", `${opening}/showings/evening/seats`, { free: ["G6"] });
  await waitForSeat("G6", "free");
  await page.click('#map [data-seat="G6"]');
  await page.click("#hold");
  await page.waitForSelector("#held [name^=confirm]");
  await service.operate("PUT", `${opening}/plans/more`, { seating: seating("G5", "G6", "G7") });
  await service.operate("PATCH", `${opening}/showings/evening`, { plan: "more" });
  await page.click("#second-action");
  await waitForSeat("G5", "free");
  await waitForSeat("G6", "mine");
  await page.click("#second-action");
  const [bookingResponse] = await Promise.all([
    page.waitForResponse(/\/bookings\/[^/]+$/),
    page.click("#held [name^=confirm]"),
  ]);
  await service.operate("PATCH", `${opening}/bookings/${(await bookingResponse.json()).booking}`, { seats: ["G5"] });
  await page.reload();
  await page.waitForFunction(() => document.getElementById("bookings").textContent.includes("G5"));
  await closeContexts(context);
});
