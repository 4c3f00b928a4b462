// @ts-check
// Tests a rise from a first day, and imports over showings that staff have changed.

import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import {
  DESKTOP,
  PHONE,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  csvFile,
  krw,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { dayInSeoul, inSeoul, publishOpening, showingOf } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();

/** @param {number} amount */
const costing = (amount) => ({ category_prices: { Standard: krw(amount) } });

/** Waits until the opening's showings have these amounts, by id. @param {string} opening @param {object} expected */
async function assertAmounts(opening, expected) {
  /** @param {{showings: any[]}} list */
  const amounts = ({ showings }) =>
    Object.fromEntries(showings.map((it) => [it.showing, it.prices?.category_prices?.Standard?.amount ?? 14_000]));
  await pollOpening(service, opening, "/showings", (list) => isDeepStrictEqual(amounts(list), expected));
}

/** Fills in a new standard on a showing's screen. @param {Page} page @param {number} amount @param {string} bands */
async function describeRise(page, amount, bands) {
  await page.fill("[name=amount]", String(amount));
  await page.check("[name=from-now-on]");
  await page.selectOption("[name=band-change]", bands);
}

test("a rise starts on its first day, can raise the bands, and is undone without touching a band or a gala", async () => {
  /** @type {(id: string, days: number, basis: unknown, amount?: number) => ReturnType<typeof showingOf>} */
  const showing = (id, days, basis, amount) => ({
    ...showingOf(id, "Paper Moons", "h1", inSeoul(dayInSeoul(days), "19:00"), { venue: "Mokpo" }),
    price_basis: basis,
    prices: amount && costing(amount),
  });
  const WEEKEND = { band: "Weekend" };
  await publishOpening(service, "mokpo-w1", [
    showing("friday", 2, "standard"),
    showing("sunday", 4, WEEKEND, 15_000),
    showing("monday", 5, "standard"),
    showing("gala", 6, "own", 15_000),
    showing("saturday", 10, WEEKEND, 15_000),
  ]);
  await publishOpening(service, "mokpo-w2", [
    showing("weekday", 12, "standard"),
    showing("weekend", 17, WEEKEND, 15_000),
  ]);
  const before = { friday: 14_000, sunday: 15_000, monday: 14_000, gala: 15_000, saturday: 15_000 };

  const context = await newContext(browser, DESKTOP);
  const query = { screen: "change", opening: "mokpo-w1", showing: "monday", kind: "prices" };
  let page = await openConsole(context, service, query);
  await describeRise(page, 15_000, "shift");
  assert.equal(await page.inputValue("[name=first-day]"), dayInSeoul(5));
  await waitForText(page, ".follows", "Band “Weekend”: Standard ₩15,000 → ₩16,000");
  await assertAccessibleFullPage(page, "rise");
  await page.click("[name=change]");
  await waitForText(page, "dialog", /₩14,000 → ₩15,000.*Weekend.*2 showings/);
  await confirmDialog(page);
  await page.click("dialog:has([name=other-opening]) [value=yes]");
  await page.click("dialog:has([name=other-opening]:invalid) [value=no]");
  await page.close();

  // The same rise again, from a showing in a band.
  await pollOpening(service, "mokpo-w1", "/halls", ({ halls }) => halls[0].standard.later?.length > 0);
  page = await openConsole(context, service, { ...query, showing: "saturday" });
  await page.check("[name=from-now-on]");
  assert.equal(await page.inputValue("[name=amount]"), "15000", "the standard is proposed, and not the band");
  await page.fill("[name=first-day]", dayInSeoul(5));
  await page.selectOption("[name=band-change]", "shift");
  await page.click("[name=change]");
  await page.check("[name=other-opening][value=mokpo-w2]");
  await confirmDialog(page);
  await waitForText(page, "#answer", "mokpo-w2");
  await assertAmounts("mokpo-w1", { ...before, monday: 15_000, saturday: 16_000 });
  await assertAmounts("mokpo-w2", { weekday: 15_000, weekend: 16_000 });

  const phone = await openConsole(await newContext(browser, PHONE), service, query);
  await describeRise(phone, 14_000, "typed");
  assert.equal(await phone.inputValue("[name=band-amount]"), "15000", "the same amounts are proposed");
  await phone.fill("[name=band-amount]", "15500");
  await assertAccessibleFullPage(phone, "rise-phone");
  await phone.click("[name=change]");
  await confirmDialog(phone);
  await phone.waitForSelector("[name=other-opening]");
  await assertAmounts("mokpo-w1", { ...before, saturday: 15_500 });
  await closeContexts(context, phone.context());
});

test("an import keeps what staff have changed, and asks once if the file changes that showing too", async () => {
  const day = dayInSeoul(3);
  const imax = [3, 4, 5].map((days) => showingOf(`imax-${days}`, "Dune", "h2", inSeoul(dayInSeoul(days), "12:00")));
  await publishOpening(service, "week", [showingOf("first", "Dune", "h1", inSeoul(day, "09:00")), ...imax]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening: "week" });
  const choose = (/** @type {string} */ evening) =>
    page.setInputFiles(
      "[name=schedule]",
      csvFile("week.csv", [
        ["Film", "Hall", "Date", "Start", "End", "Film code", "Age rating", "Band"],
        ["Dune", "Hall 1", day, "09:00", "11:00", "", "", "Standard"],
        ["Paper Moons", "Hall 1", day, "12:00", "14:00", "20370002", "12", "Standard"],
        [evening, "Hall 1", day, "19:00", "21:00", "", "", "Standard"],
      ]),
    );
  await choose("Paper Moons");
  await applySchedule(page);

  const id = `h1-${day.slice(5).replace("-", "")}-1900`;
  const imported = await pollOpening(service, "week", `/showings/${id}`);
  assert.partialDeepStrictEqual(imported, { film_code: "20370002", age_rating: "12", price_basis: "standard" });

  await choose("Night Train");
  await waitForText(page, ".booked-showing", /Paper Moons → Night Train.*12 → none.*It is another film/);
  assert.equal(await page.locator("[name=apply-schedule]:enabled").count(), 0);
  await page.check(`[name=decision-${id}][value=change_showings]`);
  await page.waitForSelector("[name=apply-schedule]:enabled");

  const { as_of: asOf } = await service.operate("PATCH", `week/showings/${id}`, {
    title: "Gala",
    film_code: null,
    age_rating: null,
    prices: costing(30_000),
  });
  await pollOpening(service, "week", `/halls?after=${asOf}`);

  await choose("Paper Moons");
  await waitForText(page, ".schedule-lines", /Changed by staff, kept.*Gala → Paper Moons/);
  assert.equal(await page.locator(".booked-showing, [name=apply-schedule]").count(), 0);

  await choose("Winter Train");
  await waitForText(page, ".booked-showing", /Gala → Winter Train.*₩30,000 → ₩14,000/);
  assert.equal(await page.locator("[name=apply-schedule]:enabled").count(), 0);
  assert.deepEqual(
    await page.locator("[data-warning]").allTextContents(),
    [],
    "the other hall's days are no concern of this file",
  );
  await assertAccessibleFullPage(page, "staff-changed");
  await assertAccessibleFullPage(page, "staff-changed-phone", { width: 390 });
  await page.check(`[name=decision-${id}][value=keep_showings]`);
  await applySchedule(page);

  await choose("Winter Train");
  await page.waitForSelector("[name=restore-from-file]");
  assert.equal(await page.locator(".booked-showing").count(), 0, "the answer is remembered");
  await page.click("[name=restore-from-file]");
  await applySchedule(page);
  const restored = await pollOpening(service, "week", `/showings/${id}`, ({ title }) => title === "Winter Train");
  assert.deepEqual(
    [restored.price_basis, restored.effective_prices.category_prices.Standard],
    ["standard", krw(14_000)],
  );
  await closeContexts(context);
});
