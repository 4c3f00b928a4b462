// @ts-check
// Browser tests of going from one week or opening to the next.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  applySchedule,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  csvFile,
  dropFile,
  goToScreen,
  goToStep,
  inHours,
  joinAndBook,
  krw,
  newContext,
  openConsole,
  pollOpening,
  serveSources,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { hallBlocks, stateFacts, takeOutOfService } from "./venue-fixtures.mjs";

/** @typedef {import("playwright-core").Page} Page */

const { service, browser } = await startBrowserAndService();
const PHONE_WIDTH = { width: 390 };

/** Publishes an evening showing on each of the `days` of next June. It costs 14,000.
 * @param {string} venue @param {number[]} days @param {object} [more] */
async function publishWeek(venue, days, more) {
  const showings = days.map((day) => ({
    showing: `day-${day}`,
    title: "Paper Moons",
    starts_at: `${NEXT_YEAR}-06-${day}T19:00:00+09:00`,
    ends_at: `${NEXT_YEAR}-06-${day}T21:00:00+09:00`,
    time_zone: "Asia/Seoul",
    plan: "hall",
    venue,
  }));
  const details = { hall: { category_prices: { All: krw(14_000) } } };
  const halls = { showings, details, closes_at: `${NEXT_YEAR}-07-01T00:00:00Z`, ...more };
  const opening = await service.schedule({ opensInS: 0, policy: { max_seats: 7 }, halls, inSameHalls: true });
  await pollOpening(service, opening, "/showings");
  return opening;
}

/** @param {number} amount @param {string} [from] */
const standard = (amount, from) => ({ plan: "hall", prices: { category_prices: { All: krw(amount) } }, from });

/** @param {string} opening */
const blockG8 = (opening) => takeOutOfService(service, opening, "hall", "G8");

/** @param {Page} page @param {number[]} days */
function chooseSchedule(page, days, start = "19:00") {
  const rows = days.map((day) => ["Paper Moons", "Hall", `${NEXT_YEAR}-06-${day}`, start]);
  return page.setInputFiles("[name=schedule]", csvFile("week.csv", [["Film", "Hall", "Date", "Start"], ...rows]));
}

test("the next opening has the last one's halls, rules, prices and blocked seats, and skips a showing that both would sell", async () => {
  const last = await publishWeek("Star", [10, 11]);
  await stateFacts(service, last, { standard_prices: [standard(15_000), standard(16_000, `${NEXT_YEAR}-06-18`)] });
  await service.operate("PATCH", `${last}/showings/day-11/seats`, { block: ["G6"], reason: "a camera" });
  await blockG8(last);
  await service.operate("POST", `${last}/close`);
  await pollOpening(service, last, "", ({ state }) => state === "closed");
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening: last });
  await page.click("[name=next-opening]");
  await waitForText(page, "dialog", /^[^(]*G8 \(broken\), out of service[^(]*$/);
  await assertAccessibleFullPage(page, "next-opening-blocked", PHONE_WIDTH);
  await confirmDialog(page);
  await page.fill("#new-opening [name=id]", "second");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${NEXT_YEAR}-06-01T10:00`);
  await page.fill("[name=closes]", `${NEXT_YEAR}-06-15T10:00`);
  await goToStep(page, "hall");
  await chooseSchedule(page, [11, 17, 18]);
  await waitForText(page, ".schedule-result [role=alert]", last);
  await page.click("[name=keep_showings]");
  await page.waitForSelector("[name=extend-sale]");
  await assertAccessibleFullPage(page, "next-opening-warnings", PHONE_WIDTH);
  await page.click("[name=extend-sale]");
  await page.waitForSelector("[data-warning=after-sale-end]", { state: "detached" });
  await waitForText(page, "[data-summary=prices]", /₩15,000.*1 showing.*₩16,000.*from a later day · 1 showing/);
  await applySchedule(page);
  await goToStep(page, "prices");
  await page.fill("[data-hall] [name=amount]", "15500");
  await waitForText(page, ".steps", "Choose which standard prices apply");
  await page.click("[name=keep-later-prices]");
  await goToStep(page, "publish");
  await waitForText(page, "[data-summary=prices]", /₩15,500.*1 showing.*₩16,000.*from a later day · 1 showing/);
  await assertAccessibleFullPage(page, "next-opening-publish");
  await page.click("[name=publish]");
  const priceOf = async (/** @type {string} */ showing) =>
    (await pollOpening(service, "second", `/showings/${showing}`)).effective_prices.category_prices.All;
  assert.deepEqual([await priceOf("hall-0617-1900"), await priceOf("hall-0618-1900")], [krw(15_500), krw(16_000)]);
  assert.deepEqual(await hallBlocks(service, "second"), ["lasting G8 broken"]);
  const policyOf = async (/** @type {string} */ opening) => (await pollOpening(service, opening, "/policy")).policy;
  assert.deepEqual(await policyOf("second"), await policyOf(last));

  // A week that is wholly after the rise.
  await page.click("dialog:has([name=link]) [value=no]");
  await startNext(page, "third", true);
  await chooseSchedule(page, [24]);
  await applySchedule(page);
  /** @returns {Promise<number>} */
  const total = async () => Number(/₩([\d,]+)/.exec(await page.innerText(".steps"))?.[1].replaceAll(",", ""));
  const seats = (await total()) / 16_000;
  await goToStep(page, "prices");
  await page.click("[name=edit-later-prices]");
  assert.equal(await page.inputValue("[data-hall] [name=amount]"), "16000");
  await page.fill("[data-hall] [name=amount]", "18000");
  assert.equal(await total(), seats * 18_000);
  await goToStep(page, "publish");
  await publish(page);
  const third = await pollOpening(service, "third", "/showings/hall-0624-1900");
  assert.deepEqual(third.effective_prices.category_prices.All, krw(18_000));
  await closeContexts(context);
});

test("a sale that ends soon can be extended, and copies and imports leave out what another opening sells", async () => {
  const other = await publishWeek("Moon", [12]);
  const opening = await publishWeek("Moon", [10, 11], { closes_at: inHours(48) });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await waitForText(page, "[data-ending]", "before 2 showings");
  await assertAccessibleFullPage(page, "sale-ends-soon");
  await page.click("[name=extend-sale]");
  await page.waitForSelector("[data-ending]", { state: "detached" });

  await goToScreen(page, "programme");
  await page.click("#copy-schedule summary");
  await page.click("[name=preview-copy]");
  await waitForText(page, "[data-warning=hall-in-use]", other);
  await waitForText(page, ".schedule-preview", "Skipped, the hall is in use: 1");
  await assertAccessibleFullPage(page, "copy-warnings");
  await page.click("[name=discard-schedule]");
  await chooseSchedule(page, [12, 13]);
  await page.click("[name=keep_showings]");
  await waitForText(page, ".schedule-preview", "Skipped, as you chose: 1");
  await page.click("[name=extend-sale]");
  await page.waitForSelector("[data-warning]", { state: "detached" });
  await applySchedule(page);
  const added = await pollOpening(service, opening, "/showings/hall-0613-1900");
  assert.deepEqual(added.effective_prices.category_prices.All, krw(14_000));
  assert.ok(Date.parse((await pollOpening(service, opening)).closes_at) > Date.parse(added.starts_at));
  await closeContexts(context);
});

test("an import does not cancel a showing that is booked after its last check", async () => {
  const opening = await publishWeek("Sun", [10, 11]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening });
  await chooseSchedule(page, [10], "14:00");
  await page.check("[name=remove-omitted]");
  await waitForText(page, ".schedule-preview", "To be cancelled: 1");
  await page.route("**/showings", async (route) => {
    if (route.request().method() === "PATCH") await joinAndBook(service, opening, ["G6"], { showing: "day-10" });
    await route.continue();
  });
  await page.click("[name=apply-schedule]");
  await waitForText(page, "#answer", "has just been held or booked, so no showing was changed");
  assert.equal((await pollOpening(service, opening, "/showings/day-10")).cancelled, undefined);
  await closeContexts(context);
});

test("switching language keeps what was entered into a showing's forms", async () => {
  const opening = await publishWeek("Comet", [10, 11]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "change", opening, showing: "day-10" });
  await page.check("[name=kind][value=prices]");
  await page.fill("[name=amount]", "16000");
  await page.click("[name=add-type]");
  await page.keyboard.type("Youth");
  await page.fill("[name=type-amount]", "9000");
  await page.click("[data-language=ko]");
  await page.click("[name=change]");
  const { prices } = await pollOpening(service, opening, "/showings/day-10", (showing) => showing.prices?.ticket_types);
  assert.deepEqual([prices.category_prices.All, prices.ticket_types[1].category_prices.All], [krw(16_000), krw(9_000)]);

  await goToScreen(page, "programme");
  await page.click("[name=add-showing]");
  await page.selectOption("#add-showing [name=film]", "");
  await page.fill("#add-showing [name=title]", "Encore");
  await page.click("[data-language=en]");
  await waitForText(page, "#add-showing h2", "Add a showing");
  assert.equal(await page.inputValue("#add-showing [name=title]"), "Encore");
  await closeContexts(context);
});

/** @param {Page} page @param {string} id */
async function startNext(page, id, hasBlockedSeats = false) {
  await goToScreen(page, "programme");
  await page.click("[name=next-opening]");
  if (hasBlockedSeats) await confirmDialog(page);
  await page.fill("#new-opening [name=id]", id);
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${NEXT_YEAR}-06-01T10:00`);
  await page.fill("[name=closes]", `${NEXT_YEAR}-06-30T10:00`);
  await goToStep(page, "hall");
}

/** @param {Page} page */
async function publish(page) {
  await page.click("[name=publish]");
  await page.click("dialog:has([name=link]) [value=no]");
}

/** @param {string} opening */
const standardOf = async (opening) =>
  (await pollOpening(service, opening, "/halls")).halls[0].standard.prices.category_prices.All.amount;

test("a rise from now on reaches only the ticked openings, and a draft from before it and a block is not published unseen", async () => {
  const opening = await publishWeek("Nova", [10, 11]);
  const ticked = await publishWeek("Nova", [12]);
  const unticked = await publishWeek("Nova", [13]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await startNext(page, "nova-2");
  await chooseSchedule(page, [17, 18]);
  await applySchedule(page);
  await goToStep(page, "publish");
  await waitForText(page, "[data-summary=prices]", new RegExp(`₩14,000.*from ${opening} · 2 showings`));

  const colleague = await openConsole(await newContext(browser, DESKTOP), service, {
    screen: "change",
    opening,
    showing: "day-10",
  });
  await colleague.check("[name=kind][value=prices]");
  await colleague.fill("[name=amount]", "15000");
  await colleague.check("[name=from-now-on]");
  await colleague.fill("[name=first-day]", (await colleague.getAttribute("[name=first-day]", "min")) ?? "");
  await colleague.click("[name=change]");
  await waitForText(colleague, "dialog", /₩14,000 → ₩15,000.*2 showings/);
  await colleague.click("dialog [value=yes]");
  await colleague.check(`[name=other-opening][value="${ticked}"]`);
  await assertAccessibleFullPage(colleague, "other-openings-offer", PHONE_WIDTH);
  await confirmDialog(colleague);
  await pollOpening(service, ticked, "/halls", ({ halls }) => halls[0].standard.source === "change");
  assert.deepEqual(await Promise.all([opening, ticked, unticked].map(standardOf)), [15_000, 15_000, 14_000]);
  await goToScreen(colleague, "rules");
  await waitForText(colleague, "#acts", /changed a hall or venue: standard prices of .*Nova.* from /);
  await blockG8(opening);

  await page.click("[name=publish]");
  await waitForText(page, ".warnings", /₩14,000 → ₩15,000.*\(broken\)/);
  await assertAccessibleFullPage(page, "draft-outdated");
  for (const text of ["15,000", "broken"])
    await page.click(`[data-warning=origin]:has-text("${text}") [name=adopt-change]`);
  await publish(page);
  const { details } = await pollOpening(service, "nova-2", "/plans/hall");
  assert.deepEqual(
    [details.category_prices.All, await hallBlocks(service, "nova-2")],
    [krw(15_000), ["lasting G8 broken"]],
  );
  await closeContexts(context, colleague.context());
});

test("a draft from before a repair cannot keep the seat off sale", async () => {
  const opening = await publishWeek("Vela", [10]);
  await blockG8(opening);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await startNext(page, "vela-2", true);
  await chooseSchedule(page, [17]);
  await applySchedule(page);
  await goToStep(page, "publish");
  await stateFacts(service, opening, { in_service: [{ plan: "hall", seats: ["G8"] }] });
  await pollOpening(service, opening, "/halls", ({ halls }) => halls[0].blocks.length === 0);

  await page.click("[name=publish]");
  await waitForText(page, "[data-warning=origin]", /on sale again.*G8/);
  assert.equal(await page.locator("[name=ignore-change]").count(), 0);
  await page.click("[name=adopt-change]");
  await publish(page);
  assert.deepEqual(await hallBlocks(service, "vela-2"), []);
  await closeContexts(context);
});

test("a draft's new standard prices are offered to a later week, but not to an earlier one", async () => {
  const earlier = await publishWeek("Pavo", [10, 11]);
  const later = await publishWeek("Pavo", [24]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening: earlier });
  /** @param {string} id @param {number} day @param {string} purpose */
  async function prepareWithTable(id, day, purpose) {
    await startNext(page, id);
    await chooseSchedule(page, [day]);
    await applySchedule(page);
    await goToStep(page, "prices");
    await dropFile(page, "[data-hall]", "table.csv", "Category,Price\nAll,15000\n");
    await page.check(`[name=table-purpose][value=${purpose}]`);
    await confirmDialog(page);
    await goToStep(page, "publish");
  }

  await prepareWithTable("pavo-gala", 16, "one_off_prices");
  await publish(page);

  await prepareWithTable("pavo-2", 17, "new_standard");
  await page.click("[name=publish]");
  await waitForText(page, "dialog", /Change other openings too\?.*₩14,000 → ₩15,000/);
  assert.equal(await page.locator("[name=other-opening]").count(), 1);
  await page.check(`[name=other-opening][value="${later}"]`);
  await page.click("dialog [value=yes]");

  await page.waitForSelector("dialog [name=link]");
  await pollOpening(service, later, "/showings/day-24", ({ prices }) => prices?.category_prices.All.amount === 15_000);
  assert.equal(await standardOf(earlier), 14_000);
  await closeContexts(context);
});

test("an imported showing gets a lasting block, and a table that is limited to it leaves the standard alone", async () => {
  const opening = await publishWeek("Vega", [10, 11]);
  await blockG8(opening);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "programme", opening });
  await chooseSchedule(page, [12]);
  await page.click(".band-prices summary");
  await page.setInputFiles(
    "[name=band-prices]",
    csvFile("opera.csv", [
      ["Band", "Category", "Price"],
      ["", "All", "40000"],
      ["3D", "All", "50000"],
    ]),
  );
  await page.check("[name=table-purpose][value=new_standard]");
  await waitForText(page, ".sale-summary", /₩40,000.*From the price table.*₩14,000 → ₩40,000.*\(broken\)/);
  await assertAccessibleFullPage(page, "import-summary", PHONE_WIDTH);
  await page.check("[name=table-purpose][value=one_off_prices]");
  await page.waitForSelector("[data-summary=standard]", { state: "detached" });
  await applySchedule(page);

  const seat = await pollOpening(
    service,
    opening,
    "/showings/hall-0612-1900/seats/G8",
    ({ reason }) => reason === "broken",
  );
  assert.deepEqual(seat.place.price, krw(40_000));
  await chooseSchedule(page, [13]);
  await waitForText(page, "[data-summary=prices]", /₩14,000.*from the hall’s plan/);
  await page.setInputFiles(
    "[name=schedule]",
    csvFile("3d.csv", [
      ["Film", "Date", "Start", "Band"],
      ["Dune", `${NEXT_YEAR}-06-13`, "19:00", "3D"],
    ]),
  );
  await waitForText(page, ".schedule-result [role=alert]", "3D");
  await closeContexts(context);
});

test("a hall keeps its venue and time zone through a week without showings", async () => {
  const showings = [
    ["east", "America/New_York"],
    ["west", "America/Vancouver"],
  ].map(([venue, time_zone], index) => ({
    showing: venue,
    title: "Paper Moons",
    starts_at: `${NEXT_YEAR}-06-1${index}T23:00:00Z`,
    plan: "hall",
    venue,
    time_zone,
  }));
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening: await publishWeek("", [], { showings }) });
  for (const venue of ["east", "west"]) {
    await startNext(page, `only-${venue}`);
    const rows = [
      ["Film", "Venue", "Hall", "Date", "Start"],
      ["Dune", venue, "Hall", `${NEXT_YEAR}-06-20`, "19:00"],
    ];
    await page.setInputFiles("[name=schedule]", csvFile("week.csv", rows));
    await applySchedule(page);
    await goToStep(page, "publish");
    await publish(page);
  }

  const [showing] = (await pollOpening(service, "only-west", "/showings")).showings;
  assert.equal(showing.time_zone, "America/Vancouver");
  assert.equal(Date.parse(showing.starts_at), Date.parse(`${NEXT_YEAR}-06-20T19:00:00-07:00`));

  await goToScreen(page, "programme");
  await page.selectOption("[name=at]", "east");
  await page.click("[name=add-showing]");
  await waitForText(page, "#add-showing", "Start (America/New_York)");
  await page.fill("#add-showing [name=title]", "Late");
  await page.fill("#add-showing [name=date]", `${NEXT_YEAR}-06-21`);
  await page.fill("#add-showing [name=start]", "19:00");
  await page.click("#add-showing [name=add]");
  const late = await pollOpening(service, "only-west", "/showings/hall-0621-1900");
  assert.deepEqual([late.venue, Date.parse(late.starts_at)], ["east", Date.parse(`${NEXT_YEAR}-06-21T19:00:00-04:00`)]);
  await closeContexts(context);
});

test("a showing that gets another plan keeps its own block, and its hall's broken seat stays out of the plan", async () => {
  const opening = await publishWeek("Lyra", [10, 11]);
  await service.operate("PATCH", `${opening}/showings/day-10/seats`, { block: ["G6"], reason: "a camera" });
  await blockG8(opening);
  const { seating } = await pollOpening(service, opening, "/plans/hall");
  seating.zones[0].rows[0].seats.push({ ...seating.zones[0].rows[0].seats[0], seat_guid: "G9" });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "change", opening, showing: "day-10", kind: "plan" });

  const buffer = Buffer.from(JSON.stringify(seating));
  await page.setInputFiles("[name=seating]", { name: "hall.json", mimeType: "text/plain", buffer });
  await page.click("[name=change]");
  await confirmDialog(page);

  const { plan } = await pollOpening(service, opening, "/showings/day-10", (showing) => showing.plan !== "hall");
  assert.deepEqual((await pollOpening(service, opening, `/plans/${plan}`)).details.blocked, { G6: "not for sale" });
  await pollOpening(service, opening, "/showings/day-10/seats/G6", ({ reason }) => reason === "a camera");
  await pollOpening(service, opening, "/showings/day-10/seats/G8", ({ reason }) => reason === "broken");
  await closeContexts(context);
});

test("a draft that 0.9.0 stored keeps its blocks, and its broken seat goes out of service", async () => {
  const opening = await publishWeek("Draco", [10, 11]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await startNext(page, "draco-2");
  await chooseSchedule(page, [17]);
  await applySchedule(page);
  await blockG8(opening);
  await serveSources(page);
  await page.evaluate(async (url) => {
    const { listStored, putStored } = await import(url);
    const [draft] = await listStored("draft/");
    const [hall] = draft.halls;
    const block = (/** @type {string} */ seat) => ({ seats: [{ seat, label: seat }], missing_in: [] });
    for (const name of ["outOfService", "laterPrices", "shown"]) delete hall[name];
    delete hall.origin.hall.standard.later;
    hall.plan.details.blocked = { G7: "a camera", G8: "broken" };
    hall.origin.hall.blocks = [
      { ...block("G8"), scope: "lasting", reason: "broken" },
      { ...block("G7"), scope: "last-showing", reason: "a camera", showing: "day-11" },
      { ...block("G6"), scope: "one-showing", reason: "school", showing: "day-10" },
    ];
    await putStored(`draft/${draft.key}`, draft);
  }, "/sources/console/shell/storage.js");

  await goToStep(page, "publish");
  await publish(page);

  assert.deepEqual(await hallBlocks(service, "draco-2"), ["lasting G8 broken", "layout G7 a camera"]);
  await closeContexts(context);
});

test("a draft's hall that gets another layout is asked about its blocked seat again, and a table respells its band", async () => {
  const opening = await publishWeek("Orion", [10, 11]);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { opening });
  await startNext(page, "orion-2");
  await page.setInputFiles(
    "[name=schedule]",
    csvFile("3d.csv", [
      ["Film", "Date", "Start", "Band"],
      ["Dune", `${NEXT_YEAR}-06-17`, "19:00", "3-D"],
    ]),
  );
  await applySchedule(page);
  await blockG8(opening);
  await goToStep(page, "prices");
  await page.setInputFiles(
    "[name=prices]",
    csvFile("prices.csv", [
      ["Band", "Category", "Price"],
      ["", "All", "14000"],
      ["3D", "All", "17000"],
    ]),
  );
  await waitForText(page, ".steps", "₩51,000");
  await goToStep(page, "publish");
  await page.click("[name=adopt-change]");

  await goToStep(page, "hall");
  await page.click("[name=change-layout]");
  await page.setInputFiles(
    "[name=layout]",
    csvFile("new.csv", [
      ["Row", "Seat", "Category"],
      ["G", "8", "All"],
      ["G", "9", "All"],
    ]),
  );
  await page.waitForSelector("[name=layout]", { state: "detached" });
  await goToStep(page, "publish");
  await page.click("[name=adopt-change]");
  await waitForText(page, ".sale-summary", /₩17,000.*G8 \(broken\)/);
  await closeContexts(context);
});

test("staff are told of a blocked seat that a new layout lacks, in a showing and in a draft", async () => {
  const opening = await publishWeek("Cygnus", [10, 11]);
  const renamed = csvFile("renamed.csv", [
    ["Row", "Seat", "Category"],
    ["GG", "8", "All"],
  ]);
  const notice = /lacks these blocked seats: .*G8 \(broken\)/;
  const context = await newContext(browser, DESKTOP);

  const page = await openConsole(context, service, { opening });
  await startNext(page, "cygnus-2");
  await chooseSchedule(page, [17]);
  await applySchedule(page);
  await blockG8(opening);
  await page.click("[name=change-layout]");
  await page.setInputFiles("[name=layout]", renamed);
  await page.waitForSelector("[name=layout]", { state: "detached" });
  await goToStep(page, "publish");
  await waitForText(page, "[data-warning=origin]", notice);

  const change = await openConsole(context, service, { screen: "change", opening, showing: "day-10" });
  await change.check("[value=plan]");
  await change.setInputFiles("[name=seating]", renamed);
  await change.click("[name=change]");
  await waitForText(change, "dialog", notice);
  await assertAccessibleFullPage(change, "replace-plan-unmatched", PHONE_WIDTH);
  await closeContexts(context);
});
