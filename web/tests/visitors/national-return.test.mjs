// @ts-check
// A fan's way back into the queue after she has waited for her cinema.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertAccessible,
  closeContexts,
  getJson,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForScene,
  waitForState,
  waitForText,
} from "../support/index.mjs";
import { admittedFan, nationalSale, sellAtCounter, showingAt } from "./national-sale.mjs";
import { SMALL_PHONE } from "./phone-fixtures.mjs";

/** @import { Page, Request } from "playwright-core" */

const { service, browser } = await startBrowserAndService();

/** Enters for Riverside, and taps the button to wait for it. `stated` collects her entries and declines.
 * @param {string} opening @param {string} [fragment] */
async function askToWait(opening, fragment = "") {
  const context = await newContext(browser, { ...SMALL_PHONE, reducedMotion: "reduce" });
  const page = /** @type {Page} */ (
    await openPage(context, `${service.base}/openings/${opening}?showing=riverside&join=false${fragment}`)
  );

  /** @type {string[]} */
  const stated = [];
  page.on("request", (/** @type {Request} */ request) => {
    stated.push(
      ...(request
        .url()
        .match(/(entry|admission)(\?.*)?$/)
        ?.slice(0, 1) ?? []),
    );
  });

  await waitForText(page, "#venue-news", "Riverside is sold out");
  const joined = page.waitForResponse((response) => response.request().method() === "PUT");
  await page.click("[data-does=join]");
  const { ticket } = await (await joined).json();
  await waitForScene(page, "inside");
  await page.click("[data-does=waitForVenue]");
  await page.waitForSelector("#confirm-go");
  return { context, page, stated, ticketPath: `/tickets/${ticket}` };
}

/** @param {string} opening @param {string} [fragment] */
async function waitForRiverside(opening, fragment) {
  const fan = await askToWait(opening, fragment);
  await fan.page.click("#confirm-go");
  await waitForScene(fan.page, "watching");
  return fan;
}

test("a fan keeps her turn if seats come back to her cinema before she confirms that she will wait", async () => {
  const { opening, booking } = await nationalSale(service, { capacity: 1 });
  const { context, page, stated } = await askToWait(opening);
  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await pollOpening(service, opening, "/venues?venue=Riverside", ({ venues }) => venues[0].available > 0);

  const counted = page.waitForResponse(/venues\?venue=Riverside/);
  await page.click("#confirm-go");
  await counted;
  await page.waitForSelector("#venue-news", { state: "hidden" });
  await page.waitForSelector("[data-does=waitForVenue]", { state: "hidden" });

  assert.deepEqual(stated, ["entry?venue=Riverside"]);
  await closeContexts(context);
});

test("a fan who waits for a cinema whose showings have moved to another is not told that they are cancelled", async () => {
  const { opening } = await nationalSale(service, { capacity: 1 });
  const { context, page } = await waitForRiverside(opening);

  await service.operate("PATCH", `${opening}/showings/riverside`, { venue: "Riverside Central" });

  await waitForText(page, "#venue-news", "Riverside is no longer listed under this name");
  await closeContexts(context);
});

test("a fan whose returned seats are sold before her turn goes back to waiting for her cinema", async () => {
  const { opening, booking } = await nationalSale(service, { capacity: 1 });
  const { context, page, stated, ticketPath } = await waitForRiverside(opening);
  assert.deepEqual(stated, ["entry?venue=Riverside", "admission?away=true&venue=Riverside"]);
  await admittedFan(service, opening);

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForText(page, "#headline", "Riverside has seats again");
  await waitForState(service, opening, ticketPath, "waiting");

  await sellAtCounter(service, opening, "riverside", ["A1", "A2"]);
  await waitForText(page, "#headline", "Waiting for Riverside");
  await waitForState(service, opening, ticketPath, "away");
  await closeContexts(context);
});

test("a fan whose added showing sells out before her turn is told so, and lands on the day of the next one", async () => {
  const { opening } = await nationalSale(service, { capacity: 1 });
  const { context, page, ticketPath } = await waitForRiverside(opening);
  const ahead = await admittedFan(service, opening);
  const addShowing = (/** @type {string} */ id, /** @type {number} */ hours) => {
    const { showing, ...details } = showingAt(id, "Riverside", hours);
    return service.operate("PUT", `${opening}/showings/${showing}`, details);
  };

  await addShowing("extra", 72);
  await waitForText(page, "#headline", "Riverside has seats again");
  await waitForState(service, opening, ticketPath, "waiting");
  await sellAtCounter(service, opening, "extra", ["A1", "A2"]);
  await waitForText(page, "#headline", "The new seats at Riverside are gone");
  await waitForText(page, "#venue-news", "Riverside is sold out");
  await assertAccessible(page, "national-seats-gone-phone");

  await addShowing("later", 120);
  await waitForText(page, "#headline", "Riverside has seats again");
  await ahead.send("DELETE", `tickets/${ahead.ticket}`);
  await page.click("[data-does=enter]");
  await waitForText(page, "#programme [value=later]", "2 left");
  await closeContexts(context);
});

test("a skipped guest keeps her number while a new place is refused, and gives it up once she has one", async () => {
  const { opening } = await nationalSale(service, { max_tickets: 2 });
  const { context, page, ticketPath } = await waitForRiverside(opening);
  const other = await admittedFan(service, opening);
  await page.click("[data-does=resume]");
  await page.waitForSelector("[data-does=newPlace]");
  await assertAccessible(page, "national-new-place-phone");

  await page.click("[data-does=newPlace]");
  await waitForText(page, "#figure-label", "You keep your number");
  await page.reload();
  await waitForText(page, "#facts", /Your number\s*1$/);
  assert.equal((await getJson(service, opening + ticketPath)).state, "waiting");

  await other.send("DELETE", `tickets/${other.ticket}`);
  await page.click("[data-does=newPlace]");
  await waitForScene(page, "inside");
  await waitForState(service, opening, ticketPath, "left");
  await waitForText(page, "#programme [value=venue-0-0]", "24 left");
  await closeContexts(context);
});

test("a skipped member is told that newcomers get in sooner, and is offered no new place", async () => {
  const { opening } = await nationalSale(service, { rejoin: true });
  const { context, page } = await waitForRiverside(opening, `#claim=${service.frontend.claim("kim")}`);

  await page.click("[data-does=resume]");
  await waitForText(page, "#figure-label", "only after leaving the line");
  assert.ok(await page.isHidden("#main-action"));
  await closeContexts(context);
});
