// @ts-check
// What fans see after staff have renamed a cinema or a hall, or ended a showing's sale.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  Service,
  closeContexts,
  joinAndEnter,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { publish, showingOf } from "./chain-programme.mjs";
import { nationalSale, waitForVenue } from "./national-sale.mjs";
import { SMALL_PHONE, confirmHold, holdSeat } from "./phone-fixtures.mjs";

const { service, browser } = await startBrowserAndService();
const HALL = "Lumen Hongdae, hall 2";

/** @param {Service} server @param {string} opening @param {object[]} names */
async function rename(server, opening, names) {
  const { as_of: asOf } = await server.operate("PATCH", `${opening}/halls`, { names });
  await pollOpening(server, opening, `/showings?after=${asOf}`);
  await fetch(`${server.base}/v1/venues?after=${asOf}`);
}

test("a ticket, its calendar entry and the start page follow a rename, and report no change", async (t) => {
  // The start page lists the cinemas of all openings.
  const chain = await Service.start();
  t.after(() => chain.stop());
  const showings = ["Gangnam", "Hongdae", "Jeju"].map((venue) => showingOf(venue, "Dune", 3, 19));
  const opening = await publish(chain, "Week 1", showings);
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, `${chain.base}/openings/${opening}?showing=jeju-3-19&join=false`);
  await joinAndEnter(page);
  await holdSeat(page, "B3");
  await confirmHold(page);
  await page.goto(`${chain.base}/?venue=Jeju`);
  await waitForText(page, "#tickets", `Jeju · ${HALL}`);

  await rename(chain, opening, [
    { venue: "Jeju", name: "Seogwipo" },
    { venue: "Jeju", hall: HALL, name: "Ocean Screen" },
  ]);

  for (const query of ["", "?venue=Jeju", "?venue=Seogwipo"]) {
    await page.goto(`${chain.base}/${query}`);
    await waitForText(page, "#venue-toggle", "Seogwipo");
    await page.waitForSelector("#times [id$=jeju-3-19]");
  }
  await waitForText(page, "#tickets", "Seogwipo");

  await page.click("#tickets a");
  await waitForText(page, "#bookings", /Seogwipo, Islands.*Ocean Screen/);
  assert.doesNotMatch((await page.textContent("#bookings")) ?? "", /changed|Jeju/);
  const entry = decodeURIComponent((await page.getAttribute("#bookings .calendar", "href")) ?? "");
  assert.match(entry, /LOCATION:Seogwipo · Ocean Screen/);

  await chain.operate("PATCH", `${opening}/showings/jeju-3-19`, { venue: "Udo" });
  await page.reload();
  await waitForText(page, "#bookings", "The venue has changed. It was Seogwipo.");
  await closeContexts(context);
});

test("a fan who waits for a cinema reads its new name, and is called when it has seats again", async () => {
  const { opening, booking } = await nationalSale(service, { capacity: 1 });
  const context = await newContext(browser, { ...SMALL_PHONE, reducedMotion: "reduce" });
  const page = await openPage(context, `${service.base}/openings/${opening}?showing=riverside&join=false`);
  await waitForText(page, "#venue-news", "Riverside is sold out");
  await joinAndEnter(page);
  await waitForVenue(page);

  await rename(service, opening, [{ venue: "Riverside", name: "Han River" }]);

  await waitForText(page, "#headline", "Han River");
  await waitForText(page, "#venue-news", "Han River is sold out");
  const start = await openPage(context, service.base);
  await waitForText(start, "#places [data-kind=venue-wait]", "Han River");
  await start.close();

  await service.operate("DELETE", `${opening}/bookings/${booking}`);
  await waitForText(page, "#figure-label", "2 seats at Han River are set aside for you");
  await closeContexts(context);
});

test("a showing whose sale has ended is not offered, and its link says so", async () => {
  const showings = [13, 16, 19].map((hour) => showingOf("Ilsan", "Dune", 3, hour));
  const opening = await publish(service, "Week 2", showings);
  const { as_of: asOf } = await service.operate("PATCH", `${opening}/showings/ilsan-3-13`, { sale_ended: true });
  await pollOpening(service, opening, `/showings?after=${asOf}`);

  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, `${service.base}/openings/${opening}?showing=ilsan-3-13`);
  await waitForText(page, "main", "This showing is not sold any more.");
  await page.click("#showing");
  await page.waitForSelector("#programme [value=ilsan-3-16]");
  assert.equal(await page.locator("#programme [value=ilsan-3-13]").count(), 0);
  await closeContexts(context);
});
