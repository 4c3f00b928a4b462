// @ts-check
// Tests what staff see when a showing's hall is in use, and the changes that decide when and how it is occupied.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  applySchedule,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  csvFile,
  goToScreen,
  goToStep,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  publishDraft,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import {
  addedShowing,
  dayInSeoul,
  inSeoul,
  publishOpening,
  sellSeats,
  showingOf,
  stateFacts,
} from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const DAY = dayInSeoul(3);
const PHONE_WIDTH = { width: 390 };

/** Publishes Dune at noon and Tosca, which lasts three hours, at 15:00. `VENUE-concert` has the hall at 19:00.
 * @param {string} venue Also the id of its own opening */
async function publishDay(venue) {
  await publishOpening(service, venue, [
    showingOf("dune", "Dune", "h1", inSeoul(DAY, "12:00"), { venue }),
    showingOf("tosca", "Tosca", "h1", inSeoul(DAY, "15:00"), { venue, ends_at: inSeoul(DAY, "18:00") }),
  ]);
  await publishOpening(service, `${venue}-concert`, [
    showingOf("gig", "Lights", "h1", inSeoul(DAY, "19:00"), { venue }),
  ]);
}

/** The device is in another time zone than the venue. @param {object} query */
async function open(query) {
  const context = await newContext(browser, { ...DESKTOP, timezoneId: "Europe/Berlin" });
  return { context, page: await openConsole(context, service, query) };
}

/** @param {string} opening @param {string} id @param {(showing: any) => unknown} [predicate] */
const readShowing = (opening, id, predicate) => pollOpening(service, opening, `/showings/${id}`, predicate);

/** @param {Page} page @param {string} venue */
const waitForConcertRefusal = (page, venue) =>
  waitForText(
    page,
    "#answer.refused",
    new RegExp(`in use: ${venue} · Hall 1, .*19:00–21:00: Lights \\(${venue}-concert\\)`),
  );

test("a move onto another opening's showing is refused with its hall, local time and film, and keeps the form", async () => {
  await publishDay("star");
  const { context, page } = await open({ screen: "change", opening: "star", showing: "dune", kind: "postpone" });

  await page.fill("[name=starts_at]", `${DAY}T20:00`);
  await page.click("[name=change]");
  await confirmDialog(page);

  await waitForConcertRefusal(page, "star");
  assert.equal(await page.inputValue("[name=starts_at]"), `${DAY}T20:00`);
  await assertAccessibleFullPage(page, "hall-in-use");
  await assertAccessibleFullPage(page, "hall-in-use-phone", PHONE_WIDTH);
  await closeContexts(context);
});

test("a cancelled showing cannot go back on sale once another has its hall", async () => {
  await publishDay("moon");
  await service.operate("PATCH", "moon/showings/dune", { cancelled: true, starts_at: inSeoul(DAY, "19:30") });
  await readShowing("moon", "dune", ({ cancelled }) => cancelled);
  const { context, page } = await open({ screen: "change", opening: "moon", showing: "dune", kind: "reopen" });

  await page.click("[name=change]");

  await waitForConcertRefusal(page, "moon");
  await closeContexts(context);
});

test("an import that loses its hall after the last check changes no showing, and keeps its preview", async () => {
  await publishDay("vega");
  const { context, page } = await open({ screen: "programme", opening: "vega" });
  const rows = ["09:00", "22:00"].map((start) => ["Dune", "Hall 1", DAY, start]);
  await page.setInputFiles("[name=schedule]", csvFile("day.csv", [["Film", "Hall", "Date", "Start"], ...rows]));
  await page.route("**/vega/showings", async (route) => {
    if (route.request().method() === "PATCH")
      await service.operate("PATCH", "vega-concert/showings/gig", { starts_at: inSeoul(DAY, "21:00") });
    await route.fallback();
  });

  await page.click("[name=apply-schedule]");

  await waitForText(page, "#answer.refused", /in use: .*21:00–23:00: Lights/);
  assert.equal(await page.locator(".schedule-preview").count(), 1);
  assert.equal((await pollOpening(service, "vega", "/showings")).showings.length, 2);
  await closeContexts(context);
});

test("an opening from JSON is refused if its hall is in use", async () => {
  await publishDay("nova");
  const { seating } = await pollOpening(service, "nova", "/plans/h1");
  const showings = [showingOf("late", "Dune", "h1", inSeoul(DAY, "20:00"), { venue: "nova" })];
  const body = { title: "Twice", opens_at: inHours(1), closes_at: inHours(99), plans: { h1: seating }, showings };
  const { context, page } = await open({ screen: "new-opening" });

  await page.click(".json summary");
  await page.fill(".json [name=opening]", "twice");
  await page.fill(".json [name=body]", JSON.stringify(body));
  await page.click(".json button");

  await waitForConcertRefusal(page, "nova");
  await closeContexts(context);
});

test("a showing gets the end and details of its new film, and keeps its own only if the title was corrected", async () => {
  await publishDay("lyra");
  const dune = { film_code: "1", age_rating: "12+", distributor: "North", titles: { ko: "듄" } };
  const tosca = { film_code: "2", age_rating: "15+", distributor: "South", titles: { ja: "トスカ" } };
  await service.operate("PATCH", "lyra/showings/tosca", tosca);
  await service.operate("PATCH", "lyra/showings/dune", dune);
  await sellSeats(service, "lyra", "dune", ["A1"]);
  const { context, page } = await open({ screen: "change", opening: "lyra", showing: "dune" });
  /** @param {string} title @param {string} answer */
  async function retitled(title, answer) {
    await page.fill("#changed [name=title]", title);
    await page.click("[name=change]");
    await waitForText(page, "dialog", "1 booking will stay");
    await page.click(`dialog [value=${answer}]`);
    await waitForText(page, "#changed h2", title);
    const showing = await readShowing("lyra", "dune", (it) => it.title === title);
    const { film_code, age_rating, distributor, titles, ends_at: end } = showing;
    // JSON leaves out what the showing does not have.
    return JSON.parse(
      JSON.stringify({ film_code, age_rating, distributor, titles, end: end ? new Date(end) : undefined }),
    );
  }

  await page.fill("#changed [name=age_rating]", "All");
  await assertAccessibleFullPage(page, "showing-details");
  assert.deepEqual(await retitled("Dune 2", "same"), { ...dune, age_rating: "All", end: inSeoul(DAY, "14:00") });
  assert.deepEqual(await retitled("Tosca", "yes"), { ...tosca, end: inSeoul(DAY, "15:00") });
  await page.waitForSelector("#changed [name='titles.ja']");
  await page.fill("#changed [name=distributor]", "West");
  assert.deepEqual(await retitled("A Short", "yes"), { distributor: "West" });
  await closeContexts(context);
});

test("a change names the bookings of any showing, and warns of a sale that would end before a showing", async () => {
  await publishDay("mira");
  const lastDay = dayInSeoul(5);
  await service.operate("PATCH", "mira", {
    drains_at: inSeoul(lastDay, "20:00"),
    closes_at: inSeoul(lastDay, "22:00"),
  });
  await sellSeats(service, "mira", "tosca", ["A1"]);
  const { context, page } = await open({ screen: "change", opening: "mira", showing: "tosca", kind: "cancel" });
  /** @param {string} drains @param {string} closes */
  const waitForTimes = (drains, closes) =>
    pollOpening(service, "mira", "", (status) =>
      [status.drains_at, status.closes_at].every((at, index) => Date.parse(at) === Date.parse([drains, closes][index])),
    );
  await waitForText(page, ".follows", "1 booking will be cancelled");

  await page.check("[name=kind][value=postpone]");
  await page.fill("[name=starts_at]", `${lastDay}T21:00`);
  assert.doesNotMatch(await page.innerText(".follows"), /sale ends/);
  await page.fill("[name=starts_at]", `${lastDay}T23:00`);
  await waitForText(page, ".follows", "The sale ends before 1 showing.");
  await assertAccessibleFullPage(page, "past-sale-end");
  await page.click("[name=extend-sale]");
  await waitForTimes(inSeoul(lastDay, "24:00"), inSeoul(lastDay, "26:00"));
  await page.waitForSelector("[name=extend-sale]", { state: "detached" });

  await goToScreen(page, "rules");
  await page.click("details:has(#times) summary");
  await page.fill("[name=closes_at]", `${DAY}T13:00`);
  await page.click("#times button");
  await waitForText(page, "dialog", "The sale ends before 1 showing.");
  await page.click("dialog [value=no]");

  const later = dayInSeoul(9);
  await page.fill("[name=closes_at]", `${later}T22:00`);
  await page.click("#times button");
  await waitForText(page, "dialog [value=yes]", /Close the queue on .*20:00/);
  await confirmDialog(page);
  await waitForTimes(inSeoul(later, "20:00"), inSeoul(later, "22:00"));
  await goToScreen(page, "tonight");
  await waitForText(page, ".queue-closing", "20:00");
  await closeContexts(context);
});

test("an added showing does not keep the end of the film that was chosen before", async () => {
  await publishDay("orion");
  const { context, page } = await open({ screen: "programme", opening: "orion", day: DAY, add: 1 });
  await page.selectOption("#add-showing [name=film]", "Tosca");
  await page.fill("#add-showing [name=start]", "08:00");
  assert.equal(await page.inputValue("#add-showing [name=end]"), "11:00");

  await page.selectOption("#add-showing [name=film]", "");
  assert.equal(await page.inputValue("#add-showing [name=end]"), "");
  await page.fill("#add-showing [name=title]", "Dune");
  await page.click("#add-showing [name=add]");

  const added = await addedShowing(service, "orion", inSeoul(DAY, "08:00"));
  assert.equal(Date.parse(added.ends_at), Date.parse(inSeoul(DAY, "10:00")));
  await closeContexts(context);
});

/** Starts the next opening with Dune at noon. @param {Page} page */
async function draftDuneAgain(page) {
  await goToScreen(page, "programme");
  await page.click("[name=next-opening]");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${dayInSeoul(-1)}T10:00`);
  await page.fill("[name=closes]", `${dayInSeoul(9)}T10:00`);
  await goToStep(page, "hall");
  await page.click("[name=add-showing]");
  await page.fill(".dates [name=starts]", `${DAY}T12:00`);
  await page.fill(".dates [name=en]", "Dune");
}

test("after a mistaken close, one step ends all sales, and the showings can then be published again", async () => {
  await publishDay("comet");
  await service.operate("POST", "comet/close");
  const { context, page } = await open({ opening: "comet" });
  await draftDuneAgain(page);
  await goToStep(page, "publish");
  await waitForText(page, "[data-warning=hall-in-use]", /12:00–14:00: Dune \(comet\)/);
  await page.click("[name=publish]");
  await waitForText(page, "#answer.refused", /in use: .*12:00–14:00: Dune.*tick “Shares the hall”/);
  await assertAccessibleFullPage(page, "publish-hall-in-use");

  const old = await openConsole(context, service, { screen: "change", opening: "comet", showing: "dune", kind: "end" });
  await old.check("[name=all-upcoming]");
  await assertAccessibleFullPage(old, "end-sale-phone", PHONE_WIDTH);
  await old.click("[name=change]");
  await confirmDialog(old);
  await waitForText(old, "#changed h2", "sale ended");
  await readShowing("comet", "tosca", (showing) => showing.sale_ended);
  await goToScreen(old, "rules");
  await waitForText(old, "#acts", /added or changed showings: Dune.*12:00, sale ended.*; Tosca.*15:00, sale ended/);
  await goToScreen(old, "hall");
  await old.click("[data-seat=A1]");
  await old.waitForSelector("[name=block-future]");
  assert.equal(await old.locator("#seat [name=book]").count(), 0);

  await page.click("[name=publish]");
  await page.click("dialog:has([name=link]) [value=no]");
  await pollOpening(service, "comet-2", "/showings", ({ showings }) => showings.length === 1);
  await closeContexts(context);
});

test("a second draw sells the seats that the first one's plan blocks, once both say that they share the hall", async () => {
  const first = showingOf("first", "Dune", "h1", inSeoul(DAY, "12:00"), { venue: "draws" });
  await publishOpening(service, "draws", [first], { blocked: { A3: "second draw", A4: "second draw" } });
  const { context, page } = await open({ screen: "change", opening: "draws", showing: "first" });
  await page.check("[name=shares_hall]");
  await page.click("[name=change]");
  await readShowing("draws", "first", (showing) => showing.shares_hall);

  await goToScreen(page, "programme");
  await page.click("[name=next-opening]");
  await page.selectOption("dialog [name=shared-block]", "sell");
  await confirmDialog(page);
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${dayInSeoul(1)}T10:00`);
  await page.fill("[name=closes]", `${dayInSeoul(9)}T10:00`);
  await goToStep(page, "hall");
  await page.fill(".kind [name=seats]", "A1, A2");
  await page.selectOption(".kind [name=kind]", "blocked");
  await page.click("[name=mark]");
  await page.check("[name=shares-hall]");
  await assertAccessibleFullPage(page, "draft-shares-hall");
  const rows = [
    ["Film", "Date", "Start"],
    ["Dune", DAY, "12:00"],
  ];
  await page.setInputFiles("[name=schedule]", csvFile("draw.csv", rows));
  await applySchedule(page);
  await publishDraft(page);

  const second = await addedShowing(service, "draws-2", inSeoul(DAY, "12:00"));
  assert.deepEqual([second.shares_hall, second.blocked], [true, ["A1", "A2"]]);
  await closeContexts(context);
});

test("a rename reaches each opening of the venue, and staff then use the new names, which stand for the same ids", async () => {
  await publishDay("jeju");
  const { context, page } = await open({ screen: "change", opening: "jeju", showing: "dune", kind: "rename" });

  await page.fill("[name=venue_name]", "Jeju Harbour");
  await page.fill("[name=hall_name]", "Dolby");
  await assertAccessibleFullPage(page, "rename");
  await page.click("[name=change]");
  await waitForText(page, "dialog", /jeju → Jeju Harbour, Hall 1 → Dolby.*jeju-concert/);
  await assertAccessible(page, "rename-dialog");
  await confirmDialog(page);

  await waitForText(page, "#changed h2", "Dune · Jeju Harbour · Dolby");
  const concert = await readShowing("jeju-concert", "gig", (showing) => showing.venue_name && showing.hall_name);
  assert.deepEqual([concert.venue, concert.venue_name, concert.hall_name], ["jeju", "Jeju Harbour", "Dolby"]);

  await goToScreen(page, "programme");
  await waitForText(page, ".day-header h2", "Jeju Harbour");
  await page.click("[name=add-showing]");
  await page.selectOption("#add-showing [name=hall]", { label: "Dolby" });
  await page.selectOption("#add-showing [name=film]", "Dune");
  await page.fill("#add-showing [name=start]", "20:00");
  await page.click("#add-showing [name=add]");
  await waitForText(page, "#answer.refused", /in use: Jeju Harbour · Dolby, .*19:00–21:00/);
  assert.equal(await page.inputValue("#add-showing [name=start]"), "20:00");

  await goToScreen(page, "new-opening");
  await page.fill("#new-opening [name=en]", "typed");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${dayInSeoul(1)}T10:00`);
  await page.fill("[name=closes]", `${dayInSeoul(9)}T10:00`);
  await goToStep(page, "hall");
  const seats = [
    ["Row", "Seat", "Category"],
    ["A", "1", "Standard"],
  ];
  await page.setInputFiles("[name=plan]", csvFile("Dolby.csv", seats));
  await page.fill(".draft-hall [name=venue]", "jeju harbour");
  await page.fill(".dates [name=starts]", `${dayInSeoul(4)}T12:00`);
  await goToStep(page, "prices");
  await page.selectOption("[name=currency]", "KRW");
  await page.fill("[aria-label=Standard]", "10000");
  await publishDraft(page);

  const [typed] = (await pollOpening(service, "typed", "/showings", (it) => it.showings[0]?.hall_name)).showings;
  assert.deepEqual([typed.venue, typed.hall, typed.hall_name], ["jeju", "Hall 1", "Dolby"]);
  await closeContexts(context);
});

test("repeating a rename gives the names to the openings that lack them, and a refused name is not to be repeated", async () => {
  await publishDay("ulsan");
  await publishOpening(service, "ulsan-other", [
    showingOf("up", "Up", "h2", inSeoul(DAY, "12:00"), { venue: "ulsan" }),
  ]);
  await stateFacts(service, "ulsan", { names: [{ venue: "ulsan", name: "Ulsan Bay" }] });
  await readShowing("ulsan", "dune", (showing) => showing.venue_name);
  const { context, page } = await open({ screen: "change", opening: "ulsan", showing: "dune", kind: "rename" });

  await page.click("[name=change]");
  await waitForText(page, "dialog", /ulsan → Ulsan Bay.*ulsan-concert/);
  await confirmDialog(page);
  await readShowing("ulsan-concert", "gig", (showing) => showing.venue_name === "Ulsan Bay");
  await readShowing("ulsan-other", "up", (showing) => showing.venue_name === "Ulsan Bay");

  await page.fill("[name=hall_name]", "Hall 2");
  await page.click("[name=change]");
  await confirmDialog(page);
  await waitForText(page, "#answer.refused", "Not saved in");
  assert.doesNotMatch(await page.innerText("#answer"), /Repeat/);
  await closeContexts(context);
});

test("retyping one showing's venue warns that this makes a second venue", async () => {
  await publishDay("busan");
  const { context, page } = await open({ screen: "change", opening: "busan", showing: "dune" });

  await page.fill("#changed [name=venue]", "Busan Station");
  await page.click("[name=change]");

  await waitForText(page, "dialog", /new venue, “Busan Station”.*Rename the venue or hall/);
  await closeContexts(context);
});
