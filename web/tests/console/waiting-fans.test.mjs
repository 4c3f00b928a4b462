// Tests the Dashboard's list of the venues that fans asked to wait for.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessibleFullPage,
  closeContexts,
  createApiKey,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { admittedFan, nationalSale, showingAt } from "../visitors/national-sale.mjs";

const { service, browser } = await startBrowserAndService();

async function waitFor(opening, venue, seats = 1) {
  const fan = await admittedFan(service, opening);
  const path = `tickets/${fan.ticket}/admission?away=true&venue=${venue}&seats=${seats}`;
  assert.equal((await fan.send("DELETE", path)).waits_for.seats, seats);
  return fan;
}

/** Two fans want five seats at Riverside, three want one each in Jeju, and one waits for a venue that has closed. */
async function saleWithWaitingFans(moreVenues = []) {
  const { opening } = await nationalSale(service, { capacity: 5 });
  for (const [index, venue] of ["Pier", ...moreVenues].entries()) {
    const { showing, ...details } = showingAt(`more-${index}`, venue, 48);
    await service.operate("PUT", `${opening}/showings/${showing}`, details);
  }

  for (const venue of ["Jeju", "Jeju", "Jeju", "Pier", "Riverside"]) await waitFor(opening, venue);
  await waitFor(opening, "Riverside", 4);
  await service.operate("PATCH", `${opening}/showings/more-0`, { cancelled: true });
  return opening;
}

const rowsOf = (page) =>
  page
    .locator("#waiting-fans tbody tr")
    .evaluateAll((rows) => rows.map((row) => [...row.cells].map((it) => it.textContent)));

test("among many venues, those where most seats are wanted come first, and lead to the form for a showing", async () => {
  const opening = await saleWithWaitingFans(["Harbour", "Hilltop"]);

  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await waitForText(page, "#waiting-fans", "no longer listed: 1");
  // Riverside's last free seat is a reserved wheelchair space.
  await waitForText(page, ".venue-summary", "Sold out: 1 of 7 venues");

  const [first, second] = await rowsOf(page);
  assert.deepEqual(first, ["Riverside", "2", "5", "Sold out", "Add a showing"]);
  assert.deepEqual(second.slice(0, 3), ["Jeju", "3", "3"]);
  await assertAccessibleFullPage(page, "waiting-fans");
  await assertAccessibleFullPage(page, "waiting-fans-phone", PHONE.viewport);

  await page.click("#waiting-fans tr:has-text('Riverside') a");
  await page.waitForSelector("#add-showing [name=hall]");
  assert.equal(await page.inputValue("[name=at]"), "Riverside");
  assert.equal(new URL(page.url()).searchParams.has("add"), false);

  const { showing, ...details } = showingAt("extra", "Riverside", 72);
  await service.operate("PUT", `${opening}/showings/${showing}`, details);
  await page.goBack();
  // Of four free seats, one is for the fan who came alone. The party of four does not fit.
  await waitForText(page, "#waiting-fans tr:has-text('Riverside')", "3 (1 set aside)");
  const { free } = (await pollOpening(service, opening)).seats;
  await waitForText(page, "#call", `${free - 1} seats left. Set aside for called fans: 1 seat.`);

  await service.operate("POST", `${opening}/drain`);
  await waitForText(page, "body", /stays open for \d people away or waiting for a venue/);
  await service.operate("POST", `${opening}/close`);
  await waitForText(page, "#waiting-fans", "were still waiting when the sale ended");
  assert.equal(await page.locator("#waiting-fans a").count(), 0);
  await closeContexts(context);
});

test("among a few venues, the list follows the fans, and a key that cannot add a showing is not offered one", async () => {
  const { opening } = await nationalSale(service, { capacity: 5 });
  const fan = await waitFor(opening, "Riverside");

  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening }, await createApiKey(service, "analyst", "reader"));
  await waitForText(page, "#waiting-fans", "Riverside");
  assert.deepEqual(await rowsOf(page), [["Riverside", "1", "1", "Sold out"]]);

  await fan.send("DELETE", `tickets/${fan.ticket}`);
  await page.waitForSelector("#waiting-fans tr", { state: "detached" });
  await closeContexts(context);
});

test("a venue's manager sees the fans who wait for her venue, and no others", async () => {
  const opening = await saleWithWaitingFans();

  const context = await newContext(browser, DESKTOP);
  const key = await createApiKey(service, "riverside-manager", "operator", ["@Riverside"]);
  const page = await openConsole(context, service, { opening }, key);

  await waitForText(page, "#waiting-fans", /Riverside\s*2/);
  assert.deepEqual(await rowsOf(page), [["Riverside", "2", "5", "Sold out"]]);
  assert.doesNotMatch(await page.innerText("#waiting-fans"), /no longer listed/);
  await closeContexts(context);
});
