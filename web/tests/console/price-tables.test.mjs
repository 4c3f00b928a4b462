// @ts-check
// Tests that staff say what a price table is for, and which blocked seats an import or the next opening takes over.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  applySchedule,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  csvFile,
  goToScreen,
  goToStep,
  krw,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  publishDraft,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { blockSeat, hallBlocks, takeOutOfService } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const PHONE_WIDTH = { width: 390 };

/** @param {number} amount */
const everywhere = (amount) => ({ Front: krw(amount), Standard: krw(amount) });

/** Publishes three evenings in Hall 1, at 14,000 won and 11,000 for youths, and one in an IMAX at 20,000.
 * @param {string} venue Also the opening's id */
async function publishWeek(venue) {
  const { small } = oneSmallHall().plans;
  const types = (/** @type {number} */ youth) => [
    { name: "Adult" },
    { name: "Youth", category_prices: everywhere(youth) },
  ];
  const showing = (/** @type {string} */ plan, /** @type {number} */ day) => ({
    showing: `${plan}-${day}`,
    title: "Paper Moons",
    starts_at: `${NEXT_YEAR}-06-${day}T19:00:00+09:00`,
    time_zone: "Asia/Seoul",
    plan,
    venue,
  });
  await service.operate("PUT", venue, {
    title: "Week",
    opens_at: `${NEXT_YEAR}-06-01T00:00:00Z`,
    closes_at: `${NEXT_YEAR}-07-01T00:00:00Z`,
    policy: { payment: "none" },
    plans: { hall: { ...small, name: "Hall 1" }, imax: { ...small, name: "IMAX" } },
    details: {
      hall: { category_prices: everywhere(14_000), ticket_types: types(11_000) },
      imax: { category_prices: everywhere(20_000), ticket_types: types(11_000) },
    },
    showings: [showing("hall", 10), showing("hall", 11), showing("hall", 12), showing("imax", 10)],
  });
  await pollOpening(service, venue, "/showings");
}

/** @param {Page} page @param {[hall: string, start: string, band?: string][]} showings All on 17 June */
function chooseSchedule(page, showings) {
  const rows = showings.map(([hall, start, band = ""]) => ["Opera", hall, `${NEXT_YEAR}-06-17`, start, band]);
  return page.setInputFiles(
    "[name=schedule]",
    csvFile("week.csv", [["Film", "Hall", "Date", "Start", "Band"], ...rows]),
  );
}

/** A table with one price column, whose mornings cost 9,000. @param {number} amount */
const priceTable = (amount) =>
  csvFile("opera.csv", [
    ["Band", "Category", "Price"],
    ...["Front", "Standard"].flatMap((category) => [
      ["", category, amount],
      ["Morning", category, 9_000],
    ]),
  ]);

/** Opens the import of a new opening, with a morning and an evening in Hall 1 unless `showings` says otherwise.
 * @param {string} opening @param {number} amount @param {Parameters<typeof chooseSchedule>[1]} [showings] */
async function importWithTable(opening, amount, showings = MORNING_AND_EVENING, locale = "en-US") {
  await publishWeek(opening);
  const context = await newContext(browser, { ...DESKTOP, locale });
  const page = await openConsole(context, service, { screen: "programme", opening });
  await chooseSchedule(page, showings);
  await page.setInputFiles("[name=band-prices]", priceTable(amount));
  return { context, page };
}

/** @type {Parameters<typeof chooseSchedule>[1]} */
const MORNING_AND_EVENING = [
  ["Hall 1", "09:00", "Morning"],
  ["Hall 1", "19:00"],
];

/** Chooses what the table is for, and waits for the preview of that answer. @param {Page} page @param {string} purpose */
async function answer(page, purpose) {
  await page.check(`[name=table-purpose][value=${purpose}]`);
  await page.waitForSelector(`[name=table-purpose][value=${purpose}][checked]`);
}

/** What Hall 1's morning and evening of 17 June cost, and its standard price. @param {string} opening */
async function pricesIn(opening) {
  const amount = (/** @type {any} */ prices) => prices.category_prices.Standard.amount;
  const priceAt = async (/** @type {string} */ time) =>
    amount((await pollOpening(service, opening, `/showings/hall-0617-${time}`)).effective_prices);
  const morning = await priceAt("0900");
  const evening = await priceAt("1900");

  const { halls } = await pollOpening(service, opening, "/halls");
  return {
    morning,
    evening,
    standard: amount(halls.find((/** @type {any} */ it) => it.plan === "hall").standard.prices),
  };
}

/** Starts the draft after the selected opening, up to its halls. @param {Page} page @param {string} id */
async function fillInNextOpening(page, id) {
  await page.fill("#new-opening [name=id]", id);
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${NEXT_YEAR}-06-01T10:00`);
  await page.fill("[name=closes]", `${NEXT_YEAR}-06-30T10:00`);
  await goToStep(page, "hall");
}

/** Publishes a week, and takes the draft after it to its prices.
 * @param {string} last @param {string} next @param {Parameters<typeof chooseSchedule>[1]} showings */
async function draftAfter(last, next, showings) {
  await publishWeek(last);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "new-opening", opening: last });
  await page.click("[name=next-opening]");
  await page.waitForSelector("[name=next-opening]", { state: "detached" });
  await fillInNextOpening(page, next);
  await chooseSchedule(page, showings);
  await applySchedule(page);
  await goToStep(page, "prices");
  return { context, page };
}

/** @param {{effective_prices: {ticket_types: {name: string}[]}}} showing */
const typeNames = ({ effective_prices: prices }) => prices.ticket_types.map(({ name }) => name);

const OUTCOMES = {
  new_standard: { morning: 9_000, evening: 40_000, standard: 40_000 },
  one_off_prices: { morning: 9_000, evening: 40_000, standard: 14_000 },
};

for (const [purpose, expected] of Object.entries(OUTCOMES)) {
  const name = purpose.replaceAll("_", "-");

  test(`an import waits until staff say what a differing table is for, and follows "${name}"`, async () => {
    const { context, page } = await importWithTable(name, 40_000);
    await waitForText(page, ".table-purpose", /Hall 1: .*₩14,000 → ₩40,000/);
    assert.equal(await page.locator("[name=table-purpose]:checked, [data-summary=standard]").count(), 0);
    assert.ok(await page.isDisabled("[name=apply-schedule]"), "nothing is imported without an answer");

    await answer(page, purpose);
    await applySchedule(page);
    await waitForText(page, "#answer", "Saved 2 showings");
    await pollOpening(service, name, "/halls", ({ halls }) => JSON.stringify(halls).includes(`${expected.standard}`));
    assert.deepEqual(await pricesIn(name), expected);
    await closeContexts(context);
  });

  test(`the next opening's draft asks what a differing table is for, and follows "${name}"`, async () => {
    const { context, page } = await draftAfter(`last-${name}`, `next-${name}`, MORNING_AND_EVENING);
    await page.setInputFiles("[data-hall=hall] [name=prices]", priceTable(40_000));
    await waitForText(page, "dialog .table-purpose", /₩14,000 → ₩40,000/);
    await page.click("dialog [value=yes]");
    assert.equal(await page.locator("dialog[open] [name=table-purpose]:not(:checked)").count(), 3);
    await page.setViewportSize({ width: 390, height: 844 });
    await assertAccessible(page, "draft-table-purpose");
    await page.check(`[name=table-purpose][value=${purpose}]`);
    await confirmDialog(page);

    await publishDraft(page);
    assert.deepEqual(await pricesIn(`next-${name}`), expected);
    const evening = await pollOpening(service, `next-${name}`, "/showings/hall-0617-1900");
    assert.deepEqual(
      [evening.price_basis, typeNames(evening)],
      purpose === "new_standard" ? ["standard", ["Adult", "Youth"]] : ["own", ["Adult"]],
    );
    await closeContexts(context);
  });
}

test("a table with the hall's standard prices needs no answer, and each other table needs its own", async () => {
  const { context, page } = await importWithTable("again", 14_000);
  await page.waitForSelector("[name=apply-schedule]:enabled");
  assert.equal(await page.locator(".table-purpose").count(), 0);

  await page.setInputFiles("[name=band-prices]", priceTable(15_000));
  await answer(page, "new_standard");
  await page.setInputFiles("[name=band-prices]", priceTable(40_000));
  await waitForText(page, ".table-purpose", "₩40,000");
  assert.equal(await page.locator("[name=table-purpose]:checked").count(), 0);
  await closeContexts(context);
});

test("a concert's table with one price column sells no youth ticket, and must price every category", async () => {
  const { context, page } = await importWithTable("concert", 40_000, [["Hall 1", "19:00"]]);
  await answer(page, "new_standard");
  await waitForText(page, "[data-note=inherited-prices]", /Hall 1: Front Youth ₩11,000; Standard Youth ₩11,000\./);

  const upload = (/** @type {string[]} */ categories) =>
    page.setInputFiles(
      "[name=band-prices]",
      csvFile("concert.csv", [["Category", "Price"], ...categories.map((category) => [category, 50_000])]),
    );
  await upload(["Front"]);
  await waitForText(page, ".table-purpose", "₩50,000");
  await answer(page, "one_off_prices");
  await waitForText(page, ".schedule-result > [role=alert]", /must cover every seat.*Standard/);

  await upload(["Front", "Standard"]);
  await page.waitForSelector(".table-purpose:not(:has(:checked))");
  await answer(page, "one_off_prices");
  await assertAccessibleFullPage(page, "table-purpose");
  await assertAccessibleFullPage(page, "table-purpose-phone", PHONE_WIDTH);
  await applySchedule(page);

  const concert = await pollOpening(service, "concert", "/showings/hall-0617-1900");
  assert.deepEqual([concert.price_basis, typeNames(concert)], ["own", ["Adult"]]);
  await closeContexts(context);
});

/** @type {Parameters<typeof chooseSchedule>[1]} */
const IN_BOTH_HALLS = [...MORNING_AND_EVENING, ["IMAX", "09:00", "Morning"], ["IMAX", "19:00"]];

/** The weekly table, with rows of its own for the hall `premium`. @param {string} premium */
const tableNaming = (premium) =>
  csvFile("chain.csv", [
    ["Hall", "Band", "Category", "Price"],
    ...["Front", "Standard"].flatMap((category) => [
      ["", "", category, 14_000],
      ["", "Morning", category, 9_000],
      [premium, "", category, 20_000],
      [premium, "Morning", category, 16_000],
    ]),
  ]);

/** Checks what `IN_BOTH_HALLS` cost by `tableNaming("IMAX")`. @param {string} opening */
async function assertPremiumKept(opening) {
  assert.deepEqual(await pricesIn(opening), { morning: 9_000, evening: 14_000, standard: 14_000 });
  const { effective_prices: prices, price_basis: basis } = await pollOpening(
    service,
    opening,
    "/showings/imax-0617-0900",
  );
  assert.deepEqual([prices.category_prices, basis], [everywhere(16_000), { band: "Morning" }]);
}

test("a band does not reach a premium hall, until the table has rows for that hall", async () => {
  const { context, page } = await importWithTable("premium", 14_000, IN_BOTH_HALLS);
  await waitForText(page, ".table-purpose", /IMAX: .*₩20,000 → ₩14,000/);
  await answer(page, "bands_only");
  await waitForText(
    page,
    ".schedule-result > [role=alert]",
    /“Morning” was written for other standard prices than .*IMAX/,
  );
  assert.equal(await page.locator("[name=apply-schedule]").count(), 0);
  await assertAccessibleFullPage(page, "band-for-other-standard");

  await page.setInputFiles("[name=band-prices]", tableNaming("IMAX"));
  await page.waitForSelector(".table-purpose", { state: "detached" });
  await applySchedule(page);
  await assertPremiumKept("premium");
  await closeContexts(context);
});

test("in a draft, a band does not reach a premium hall either, and one table prices the halls that it names", async () => {
  const { context, page } = await draftAfter("last-premium", "next-premium", IN_BOTH_HALLS);
  await page.setInputFiles("[data-hall=imax] [name=prices]", priceTable(14_000));
  await page.check("dialog [name=table-purpose][value=bands_only]");
  await confirmDialog(page);
  await waitForText(page, "dialog", /written for other standard prices.*IMAX/);
  await page.click("dialog [value=no]");

  await page.setInputFiles("[data-hall=hall] [name=prices]", tableNaming("IMAX"));
  await page.waitForSelector("[data-hall=imax] [name=band-amount][value='16000']");
  await publishDraft(page);
  await assertPremiumKept("next-premium");

  // The draft's marks were published too, so the same file leaves a later change alone.
  const { as_of: asOf } = await service.operate("PATCH", "next-premium/showings/hall-0617-1900", { title: "Gala" });
  await pollOpening(service, "next-premium", `/halls?after=${asOf}`);
  await goToScreen(page, "programme");
  await chooseSchedule(page, IN_BOTH_HALLS);
  await waitForText(page, ".schedule-preview", /Nothing to change\. Changed by staff, kept: 1 · Unchanged: 3/);
  await closeContexts(context);
});

test("a band that is mistyped in one row of the table stops the import until staff confirm it", async () => {
  const { context, page } = await importWithTable("mistyped", 14_000, MORNING_AND_EVENING, "ko-KR");
  await waitForText(page, "[data-summary=prices]", "9,000원");

  const rows = [
    ["Band", "Category", "Price"],
    ["", "Front", 14_000],
    ["", "Standard", 14_000],
    ["Morning", "Standard", 9_000],
    ["Mornign", "Front", 10_000],
  ];
  await page.setInputFiles("[name=band-prices]", csvFile("prices.csv", rows));
  await waitForText(
    page,
    ".schedule-lines ~ [data-warning=mistyped-band]",
    /Mornign 요금대.*Front.* 14,000원 → 10,000원/,
  );
  assert.ok(await page.isDisabled("[name=apply-schedule]"));
  await assertAccessibleFullPage(page, "price-warning-phone", PHONE_WIDTH);
  await page.check("[name=confirm-warning]");
  await applySchedule(page);
  await closeContexts(context);
});

test("the next opening keeps a broken seat, but not a group's seats in the last showings", async () => {
  await publishWeek("groups");
  await takeOutOfService(service, "groups", "hall", "A1");
  await blockSeat(service, "groups", ["hall-11", "hall-12"], "B1", "school");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening: "groups" });

  await goToScreen(page, "new-opening");
  await page.click("[name=next-opening]");
  await waitForText(page, "dialog label:has(:checked:disabled)", "(broken)");
  assert.equal(await page.locator("dialog label").count(), 1);
  await confirmDialog(page);
  await page.waitForSelector("[name=next-opening]", { state: "detached" });
  await fillInNextOpening(page, "groups-2");
  await chooseSchedule(page, [["Hall 1", "19:00"]]);
  await applySchedule(page);

  await goToStep(page, "publish");
  await waitForText(page, "[data-summary=blocked] li", /A1 \(broken\).*Out of service/);
  await publishDraft(page);
  assert.deepEqual(await hallBlocks(service, "groups-2"), ["lasting A1 broken"]);
  await closeContexts(context);
});
