// @ts-check
// The start page of a cinema that grows into a chain. The tests build on each other's openings.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  POSTER_URL,
  assertAccessible,
  chooseCinema,
  closeContexts,
  enterAndHold,
  eventually,
  joinQueue,
  newContext,
  oneSmallHall,
  openPage,
  pollOpening,
  selectLanguage,
  startBrowserAndService,
  stubPoster,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { dateIn, publish, showingOf } from "./chain-programme.mjs";
import { SMALL_PHONE, confirmHold } from "./phone-fixtures.mjs";

/** @import { Page, Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService({
  USHER_CLAIMS__MEMBER_TICKETS: "true",
  USHER_PAGES__ORGANISER: "Lumen Cinemas",
});
const PHONE = { ...SMALL_PHONE, timezoneId: "Asia/Seoul" };
/** @type {Record<string, string>} */
const openings = {};

/** @param {Page} page @param {string} selector @param {string[]} texts */
const expectTexts = (page, selector, texts) =>
  eventually(async () => assert.deepEqual((await page.locator(selector).allTextContents()).sort(), texts));

/** Checks a phone in English and the light theme, and a desktop in Korean and the dark one.
 * @param {Page} page @param {string} name */
async function assertAccessibleEverywhere(page, name) {
  await assertAccessible(page, `start-${name}-phone`);
  await page.setViewportSize(DESKTOP.viewport);
  await page.emulateMedia({ colorScheme: "dark" });
  await selectLanguage(page, "ko");
  await assertAccessible(page, `start-${name}-desktop`);

  await page.setViewportSize(PHONE.viewport);
  await page.emulateMedia({ colorScheme: "light" });
  await selectLanguage(page, "en");
}

test("one event fills the page with its countdown, and one tap gets a fan into its lobby", async () => {
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, service.base);
  await waitForText(page, "#none", "Nothing is on sale now.");

  const showings = [showingOf("Gangnam", "A Winter Orchard", 5, 19)];
  const opening = await publish(service, "A Winter Orchard: opening night", showings, { opensInS: 590 });
  await page.reload();
  await waitForText(page, "#onsale-summary", /7:00.PM–8:50.PM/);
  await waitForText(page, "#onsale-state", /Tickets open in \d:\d\d/);
  assert.ok(await page.isHidden("#showtimes"));
  await assertAccessibleEverywhere(page, "single");

  await page.click("#onsale-action");
  await waitForScene(page, "lobby");
  assert.equal(page.url(), `${service.base}/openings/${opening}`);
  await service.operate("POST", `${opening}/close`);
  await pollOpening(service, opening, "", ({ state }) => state === "closed");
  await closeContexts(context);
});

test("a showing that sells out while the page is open is offered nowhere on it", async () => {
  const opening = await publish(service, "One night", [showingOf("Gangnam", "A Winter Orchard", 5, 19)]);
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, service.base);
  await waitForText(page, "#onsale-action", "Choose seats");

  const { seats } = await pollOpening(service, opening, "/showings/gangnam-5-19/seats");
  for (const { seat } of seats) {
    await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing: "gangnam-5-19", seats: [seat] });
  }
  await waitForText(page, "#onsale-state", "Sold out");
  await waitForText(page, "#onsale-action", "See details");
  await page.waitForSelector("#facts", { state: "hidden" });

  await service.operate("POST", `${opening}/close`);
  await pollOpening(service, opening, "", ({ state }) => state === "closed");
  await closeContexts(context);
});

test("the only onsale is shown as ended, not as sold out, once its showings are past", async () => {
  const opening = await publish(service, "Last week", [showingOf("Gangnam", "A Winter Orchard", -2, 19)]);
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, service.base);
  await waitForText(page, "#onsale-state", "Sales ended");

  await service.operate("POST", `${opening}/close`);
  await pollOpening(service, opening, "", ({ state }) => state === "closed");
  await closeContexts(context);
});

test("one cinema has no chooser, and its start page finds a member's tickets from other devices", async () => {
  for (const [name, days] of Object.entries({ first: 2, second: 9 })) {
    const showings = [
      { ...showingOf("Gangnam", "Paper Moons (2D)", days, 13), titles: { ko: "종이 달 (2D)" } },
      showingOf("Gangnam", "Paper Moons (3D)", days, 16),
      { ...showingOf("Gangnam", "The Last Tram", days, 19), titles: { ko: "마지막 전차" } },
    ];
    openings[name] = await publish(service, `Week of day ${days}`, showings, { inSameHalls: true });

    const client = await joinQueue(service, openings[name], { claim: service.frontend.claim("ann") });
    const hold = await enterAndHold(service, openings[name], client, { showing: `gangnam-${days}-19`, seats: ["A1"] });
    await client.send("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: "none" });
  }

  const context = await newContext(browser, PHONE);
  const page = await openPage(context, `${service.base}/#claim=${service.frontend.claim("ann")}`);
  const tickets = ["The Last Tram", "The Last Tram"];
  await expectTexts(page, "#tickets b", tickets);
  await expectTexts(page, "#times h3", ["Paper Moons (2D)", "Paper Moons (3D)", "The Last Tram"]);
  assert.ok(await page.isHidden("#venue-chooser"));
  assert.doesNotMatch(await page.innerText("main"), /Week of/);
  assert.equal(page.url(), `${service.base}/`);

  await page.click("#tickets a");
  await page.locator("#bookings").getByText("All my tickets").click();
  await expectTexts(page, "#tickets b", tickets);

  await selectLanguage(page, "ko");
  await expectTexts(page, "#tickets b", ["마지막 전차", "마지막 전차"]);
  await selectLanguage(page, "de");
  await waitForText(page, "#list-title", "Spielzeiten");
  await page.reload();
  await waitForText(page, "#list-title", "Spielzeiten");
  await selectLanguage(page, "en");

  await page.goto(`${service.base}/#claim=${service.frontend.claim("ben", { expiresInS: -300 })}`);
  await waitForText(page, "#sign-in-notice", "Signing in did not work");
  await expectTexts(page, "#tickets b", tickets);
  await page.click("[name=sign-out]");
  await expectTexts(page, "#tickets b", []);
  await closeContexts(context);
});

test("a time leads straight to its seats, also for a fan who has already booked in that opening", async () => {
  const context = await newContext(browser, PHONE);

  for (const [hour, title] of Object.entries({ 16: "Paper Moons (3D)", 13: "Paper Moons (2D)" })) {
    const page = await openPage(context, service.base);
    await page.click(`[name=day][value="${dateIn(9)}"]`);
    await page.waitForSelector(`#times [href$=gangnam-9-${hour}]`);
    assert.doesNotMatch(await page.innerText("#showtimes"), /get in line/);
    await page.click(`#times [href$=gangnam-9-${hour}]`);
    await waitForScene(page, "inside");
    await waitForText(page, "#showing", title);

    await page.click("#best-take");
    await confirmHold(page);
    await waitForScene(page, "done");
    await page.reload();
    await waitForScene(page, "done");
    await page.close();
  }
  await closeContexts(context);
});

test("a link to a showing leads into a queue with it selected, and a link to an unknown one joins nothing", async () => {
  await service.operate("POST", `${openings.first}/pause`);
  await pollOpening(service, openings.first, "", ({ state }) => state === "paused");
  const context = await newContext(browser, PHONE);
  const url = `${service.base}/openings/${openings.first}`;

  const page = await openPage(context, `${url}?showing=typo`);
  await page.waitForSelector("#programme [name=showing]");
  await page.waitForSelector("[data-does=join]:enabled");

  await page.goto(`${url}?showing=gangnam-2-16`);
  await waitForScene(page, "paused");
  await service.operate("POST", `${openings.first}/resume`);
  await page.click("[data-does=enter]");
  await waitForText(page, "#showing", "Paper Moons (3D)");
  await closeContexts(context);
});

test("two cinemas are listed side by side", async () => {
  await publish(service, "Hongdae's week", [showingOf("Hongdae", "The Last Tram", 2, 20)]);
  const context = await newContext(browser, PHONE);
  const page = await openPage(context, service.base);

  await expectTexts(page, "article:has-text('The Last Tram') .pair p", ["Gangnam", "Hongdae"]);
  assert.ok(await page.isHidden("#venue-chooser"));
  await assertAccessibleEverywhere(page, "pair");
  await closeContexts(context);
});

test("a fan goes by film to its times in her region, by keyboard and with four requests", async () => {
  await publish(service, "Island week", [showingOf("Jeju", "Paper Moons", 3, 18)]);
  const context = await newContext(browser, PHONE);
  const page = await context.newPage();
  /** @type {string[]} */
  const requests = [];
  page.on("request", (/** @type {any} */ request) => request.url().includes("/v1/") && requests.push(request.url()));

  await page.goto(service.base);
  await page.waitForSelector("#venues button");
  await page.press("[name=by-film]", "Enter");
  await expectTexts(page, "#times h3", ["Gangnam"]);
  await expectTexts(page, "#film option", ["Paper Moons", "The Last Tram"]);
  await expectTexts(page, "#times a span", ["2D", "3D"]);
  assert.equal(new Set(requests).size, 4, requests.join());
  await assertAccessibleEverywhere(page, "film");

  await page.selectOption("#region", "Islands");
  await expectTexts(page, "#times h3", ["Jeju"]);
  await page.reload();
  await expectTexts(page, "#times h3", ["Jeju"]);

  await page.focus("[name=day]");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await waitForScene(page, "inside");
  await page.goBack();
  await expectTexts(page, "#times h3", ["Jeju"]);

  await page.goto(`${service.base}/?film=Paper+Moons+(3D)&region=seoul&day=${dateIn(9)}`);
  await page.waitForSelector("#times [href$=gangnam-9-13]");
  assert.equal(await page.inputValue("#film"), "papermoons");
  await page.goto(`${service.base}/?film=종이달&day=2027-02-30`);
  await page.waitForSelector("#times [href$=gangnam-2-13]");
  await closeContexts(context);
});

test("a link to a film, cinema, region or day without showings says so, and the next choice ends that", async () => {
  const context = await newContext(browser, PHONE);
  const page = await context.newPage();

  for (const [query, notice, headings] of /** @type {[string, string, string[]][]} */ ([
    ["venue=Atlantis", "That cinema has no showing", []],
    [`venue=Jeju&day=${dateIn(-3)}`, "That day has no showing", ["Paper Moons"]],
    ["film=The+Last+Tram&region=Islands", "That region has no showing", ["Gangnam", "Hongdae"]],
    ["film=A+Winter+Orchard", "That film has no showing", []],
  ])) {
    await page.goto(`${service.base}/?${query}`);
    await waitForText(page, "#link-notice", notice);
    await expectTexts(page, "#times h3", headings);
  }
  await assertAccessible(page, "start-unknown-film-phone");

  await page.selectOption("#film", "papermoons");
  await expectTexts(page, "#times h3", ["Jeju"]);
  assert.ok(await page.isHidden("#link-notice"));
  await closeContexts(context);
});

test("a film in a hall named after its format is listed, its times name their halls, and it goes with its sale", async () => {
  const { plans } = oneSmallHall();
  const showings = [
    { ...showingOf("Yongsan", "Dune (IMAX)", 4, 19), plan: "imax" },
    { ...showingOf("Yongsan", "Harbour (IMAX)", 4, 13), plan: "imax" },
  ];
  const halls = { plans: { imax: { ...plans.small, name: "IMAX" } }, showings };
  const imaxWeek = await publish(service, "IMAX week", showings, { halls });
  const otherWeek = await publish(service, "Yongsan's week", [showingOf("Yongsan", "Dune (2D)", 5, 19)]);

  const context = await newContext(browser, PHONE);
  const page = await openPage(context, `${service.base}/?venue=Yongsan`);
  await expectTexts(page, "#times h3", ["Dune (IMAX)", "Harbour (IMAX)"]);
  await expectTexts(page, "#times a span", ["IMAX", "IMAX"]);
  await page.goto(`${service.base}/?film=Dune`);
  await expectTexts(page, "#times a span", ["IMAX"]);
  await page.click(`[name=day][value="${dateIn(5)}"]`);
  await expectTexts(page, "#times a span", [`2D · ${plans.small.name}`]);
  await assertAccessible(page, "start-halls-phone");

  for (const opening of [imaxWeek, otherWeek]) {
    await service.operate("POST", `${opening}/close`);
    const { as_of: asOf } = await pollOpening(service, opening, "", ({ state }) => state === "closed");
    await fetch(`${service.base}/v1/films?after=${asOf}`);
  }
  await page.selectOption("#film", "harbour");
  await waitForText(page, "#link-notice", "That film has no showing");
  await expectTexts(page, "#film option", ["Choose a film", "Paper Moons", "The Last Tram"]);
  await closeContexts(context);
});

test("a national onsale leads, and the chosen cinema is remembered, starts its programme and hides no ticket", async () => {
  const venues = ["Hongdae", "Gangnam", "Jeju", ...Array.from({ length: 21 }, (_, index) => `Town ${index}`)];
  const showings = venues.map((venue) => showingOf(venue, "Concert", 12, 19));
  const concert = await publish(service, "Concert", showings);
  await publish(
    service,
    "Tin Heron: live",
    [showingOf("Jeju", "Tin Heron", 20, 19), showingOf("Hongdae", "Tin Heron", 20, 19)],
    { opensInS: 3_000 },
  );

  const { seats } = await pollOpening(service, concert, "/showings/gangnam-12-19/seats");
  for (const { seat } of seats) {
    await service.operate("PUT", `${concert}/holds/${randomUUID()}`, { showing: "gangnam-12-19", seats: [seat] });
  }
  await pollOpening(service, concert, "/venues?venue=Gangnam", ({ venues: [gangnam] }) => gangnam.available === 0);

  const context = await newContext(browser, PHONE);
  const page = await openPage(context, `${service.base}/#claim=${service.frontend.claim("ann")}`);
  await waitForText(page, "#title", "Concert");
  await waitForText(page, "#onsale-summary", "24 cinemas");
  await waitForText(page, "#list .next", /Tin Heron: live\s+Opens/);
  await page.click("[name=region][value=Seoul]");
  await expectTexts(page, "#venues b", ["Gangnam", "Hongdae"]);
  await assertAccessibleEverywhere(page, "first");

  await chooseCinema(page, "Gangnam");
  await waitForText(page, "#onsale-state", "Gangnam is sold out. 23 cinemas have seats.");
  await expectTexts(page, "#tickets b", ["The Last Tram", "The Last Tram"]);
  await assertAccessibleEverywhere(page, "cinema");
  await page.click(`[name=day][value="${dateIn(12)}"]`);
  await waitForText(page, `#times [href*="${concert}"][href$="join=false"]`, "Sold out");

  await page.goto(`${service.base}/?venue=jeju&day=${dateIn(9)}`);
  await expectTexts(page, "#times h3", ["Paper Moons"]);
  await page.goto(service.base);
  await expectTexts(page, "#times h3", ["Paper Moons"]);
  await expectTexts(page, "#tickets b", ["The Last Tram", "The Last Tram"]);

  await page.click("#onsale-action");
  await page.waitForSelector("#programme [value=jeju-12-19]");
  await waitForText(page, "#venue-toggle", /Jeju\s+Islands/);
  assert.equal(await page.locator("#programme [name=showing]:not([value^=jeju])").count(), 0);
  await assertAccessible(page, "national-phone");

  await page.goto(`${service.base}/openings/${openings.first}`);
  await page.click("#on-sale[href$=Gangnam]");
  await waitForText(page, "#venue-toggle", "Gangnam");
  await closeContexts(context);
});

test("the plain list stands in while the directory is down", async () => {
  const context = await newContext(browser, PHONE);
  const atJeju = ["Concert", "Island week", "Tin Heron: live"];
  const all = [...atJeju, "Hongdae's week", "Week of day 2", "Week of day 9"].sort();

  for (const [url, status, expected] of /** @type {[RegExp, number, string[]][]} */ ([
    [/\/v1\/(onsales|films|timetable)/, 503, atJeju],
    [/\/v1\/timetable/, 503, atJeju],
    [/\/v1\/venues/, 503, all],
    [/\/v1\/(onsales|venues|timetable)/, 503, all],
    [/\/v1\/.*[?&]venue=/, 503, all],
  ])) {
    const page = await context.newPage();
    await page.route(url, (/** @type {Route} */ route) => route.fulfill({ status }));
    await page.goto(`${service.base}/?venue=Jeju`);
    await expectTexts(page, "#list .lines b", expected);
    await assertAccessible(page, "start-list-phone");
    await page.close();
  }
  await closeContexts(context);
});

test("before a cinema is chosen, the page lists openings while the onsales are unavailable", async () => {
  const context = await newContext(browser, PHONE);
  await context.route(/\/v1\/onsales/, (/** @type {Route} */ route) => route.fulfill({ status: 503 }));

  const page = await openPage(context, service.base);
  await eventually(async () => assert.equal(await page.locator("#list .lines").count(), 6));
  await closeContexts(context);
});

test("a poster replaces the aurora, and beyond 20 onsales a link leads to all, with those that have no showings", async () => {
  const tour = [showingOf("Jeju", "Tour", 30, 19), showingOf("Hongdae", "Tour", 30, 19)];
  for (let count = 0; count < 20; count += 1)
    await service.schedule({ title: "Site", halls: { plans: {}, showings: [] } });
  await publish(service, "Tour", tour, { poster: POSTER_URL });

  const context = await newContext(browser, PHONE);
  await stubPoster(context);
  const page = await openPage(context, service.base);
  await page.waitForSelector(".has-poster img");
  assert.equal(await page.locator("#list > li").count(), 21);
  await assertAccessible(page, "start-poster-phone");

  await page.getByText("Everything on sale").click();
  await eventually(async () => assert.equal(await page.locator("#list .lines").count(), 27));
  await closeContexts(context);
});
