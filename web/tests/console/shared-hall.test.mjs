// @ts-check
// Tests Hall, the door and the next opening when two showings have one hall at the same time.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  assertAccessible,
  closeContexts,
  confirmDialog,
  goToStep,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { dayInSeoul, inSeoul, publishOpening, sellSeats, showingOf } from "./venue-fixtures.mjs";

const { service, browser } = await startBrowserAndService();
const NOON = inSeoul(dayInSeoul(3), "12:00");

/** Publishes a showing that leaves A1 and A2 to another one. @param {string} opening @param {string} venue */
const publishSharing = (opening, venue) =>
  publishOpening(service, opening, [showingOf("second", "Dune", "h1", NOON, { venue, shares_hall: true })], {
    blocked: { A1: "first sale", A2: "first sale" },
  });

/** @param {object} query */
async function open(query) {
  const context = await newContext(browser, DESKTOP);
  return { context, page: await openConsole(context, service, query) };
}

test("the door admits the tickets of the ended showing in its hall, also offline, but not those of a later one", async () => {
  const venue = "Comet";
  await publishOpening(service, "comet", [
    showingOf("first", "Dune", "h1", NOON, { venue }),
    showingOf("later", "Dune", "h1", inSeoul(dayInSeoul(3), "18:00"), { venue }),
  ]);
  const early = await sellSeats(service, "comet", "first", ["A1"]);
  const late = await sellSeats(service, "comet", "first", ["A2"]);
  const evening = await sellSeats(service, "comet", "later", ["A1"]);
  const { as_of: asOf } = await service.operate("PATCH", "comet/showings/first", { sale_ended: true });
  await pollOpening(service, "comet", `/showings?after=${asOf}`);
  await publishSharing("comet-2", venue);

  const { context, page } = await open({ screen: "door", opening: "comet-2", showing: "second" });
  await waitForText(page, "#door option[value='comet/first']", "sale ended");
  await waitForText(page, ".in", "0 of 2");
  assert.equal(await scanAtDoor(page, early.reference), "admitted");
  assert.equal(await scanAtDoor(page, early.reference), "already");
  assert.equal(await scanAtDoor(page, evening.reference), "elsewhere");

  await context.setOffline(true);
  assert.equal(await scanAtDoor(page, late.reference), "admitted");
  await waitForText(page, ".in", "2 of 2");
  await closeContexts(context);
});

test("the door admits both halves of a hall that one opening sells, and starts on the one that is still on sale", async () => {
  const venue = "Nova";
  await publishOpening(service, "nova", [showingOf("a", "Dune", "h1", NOON, { venue, shares_hall: true })], {
    blocked: { A3: "other half", A4: "other half" },
  });
  const sold = await sellSeats(service, "nova", "a", ["A1"]);
  await service.operate("PATCH", "nova/showings/a", { sale_ended: true });
  const seats = ["A3", "A4"].map((seat) => ({ seat_guid: seat, seat_number: seat.slice(1), category: "Standard" }));
  await service.operate("PUT", "nova/plans/rest", {
    seating: { name: "Hall 1", categories: [{ name: "Standard" }], zones: [{ rows: [{ row_number: "A", seats }] }] },
  });
  const add = [showingOf("b", "Dune again", "rest", NOON, { venue, shares_hall: true })];
  const { as_of: asOf } = await service.operate("PATCH", "nova/showings", { add });
  await pollOpening(service, "nova", `/showings?after=${asOf}`);

  const { context, page } = await open({ screen: "door", opening: "nova" });
  assert.equal(await page.inputValue("#door select"), "b");
  assert.equal(await scanAtDoor(page, sold.reference), "admitted");
  await closeContexts(context);
});

test("the next opening keeps a shared hall's blocked seats only if staff choose so", async () => {
  await publishSharing("draw", "Vega");
  const { context, page } = await open({ screen: "programme", opening: "draw" });

  await page.click("[name=next-opening]");
  await waitForText(page, "dialog", /A1.*A2 \(first sale\)\. This hall is shared/);
  await page.click("dialog [value=yes]");
  await page.waitForSelector("dialog[open] [name=shared-block]:invalid");
  await assertAccessible(page, "next-opening-shared-hall");

  await page.selectOption("[name=shared-block]", "sell");
  await confirmDialog(page);
  await goToStep(page, "hall");
  await page.waitForSelector(".draft-hall svg .free");
  assert.equal(await page.locator(".draft-hall svg .blocked").count(), 0);
  await closeContexts(context);
});

test("a draft that reuses a shared hall says that its blocked seats came along", async () => {
  await publishSharing("reused", "Orion");
  const { context, page } = await open({ screen: "new-opening", opening: "reused" });
  await page.fill("#new-opening [name=en]", "copy");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${dayInSeoul(1)}T10:00`);
  await page.fill("[name=closes]", `${dayInSeoul(9)}T10:00`);
  await goToStep(page, "hall");

  await page.selectOption("[name=earlier]", "reused");
  await page.click(".earlier [value=h1]");

  await waitForText(page, "#answer.refused", "Copied from a shared hall: Orion · Hall 1.");
  await closeContexts(context);
});

test("Hall does not offer to put a seat on sale that the plan leaves to the other showing", async () => {
  await publishSharing("half", "Lyra");
  const { context, page } = await open({ screen: "hall", opening: "half", showing: "second" });

  await page.click("[data-seat=A1]");
  await waitForText(page, "[data-note=shared]", "leaves A1 to the other showing");
  await page.waitForSelector("[name=block-future][data-for*=layout]");

  assert.equal(await page.locator("[name=free], [name=free-future]").count(), 0);
  await closeContexts(context);
});
