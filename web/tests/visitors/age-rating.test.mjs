// @ts-check
// Follows a film's age rating from the start page to the door, and its code and distributor into the report.

import assert from "node:assert/strict";
import { test } from "node:test";
import { createTimetable } from "../../../client/browser.js";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  chooseCinema,
  closeContexts,
  goToScreen,
  newContext,
  openConsole,
  openPage,
  oneSmallHall,
  pollOpening,
  scanAtDoor,
  selectLanguage,
  startBrowserAndService,
  submitField,
  waitForText,
} from "../support/index.mjs";
import { publish, showingOf } from "./chain-programme.mjs";

const { service, browser } = await startBrowserAndService();

const REMAKE = { film_code: "20360001", age_rating: "15+", distributor: "Lumen Pictures" };
const ORIGINAL = { film_code: "19840001", age_rating: "All", distributor: "Classics" };
const showings = [
  { ...showingOf("Gangnam", "Dune", 2, 10), ...REMAKE },
  { ...showingOf("Gangnam", "Dune IMAX", 2, 13), ...REMAKE },
  { ...showingOf("Gangnam", "Dune", 2, 16), ...ORIGINAL },
  showingOf("Gangnam", "Paper Moons", 2, 19),
  { ...showingOf("Hongdae", "Dune", 2, 10), ...REMAKE },
  showingOf("Jeju", "Paper Moons", 2, 10),
];
const halls = { ...oneSmallHall(), showings };
Object.assign(halls.details.small, { ticket_types: [{ name: "Adult" }] });
const opening = await publish(service, "Week 1", showings, { halls });

test("the SDK lists two films of one title with their own details", async () => {
  const films = await createTimetable({ baseUrl: service.base }).films();

  const dunes = films.filter(({ title }) => title === "Dune");
  assert.deepEqual(
    dunes.map(({ film_code, age_rating, distributor }) => ({ film_code, age_rating, distributor })),
    [REMAKE, ORIGINAL],
  );
});

test("a fan sees the rating before she chooses and on her ticket, and so do the door and the counter", async () => {
  const fan = await newContext(browser, { ...PHONE, locale: "en-US" });
  /** @type {import("playwright-core").Page} */
  const page = await openPage(fan, service.base);
  await chooseCinema(page, "Gangnam");
  await waitForText(page, "#times article:nth-child(1)", /^Dune Age rating: 15\+.*10:00.*1:00.*Dune IMAX/);
  await waitForText(page, "#times article:nth-child(2)", /^Dune Age rating: All/);
  assert.doesNotMatch(await page.innerText("#times article:nth-child(3)"), /rating/);
  await assertAccessible(page, "rating-start-phone");

  await page.click("[name=by-film]");
  await waitForText(page, "#film-rating", "15+");
  await page.selectOption("#film", { label: "Dune (All, Classics)" });
  await waitForText(page, "#film-rating", "All");

  await page.click("#times a");
  await waitForText(page, "#showing-where", "Age rating: All");
  await page.waitForSelector("#map [data-state=free]");
  await page.click("#showing");
  await waitForText(page, "#programme article:nth-child(1)", /^DuneAge rating: 15\+.*Dune IMAX/);
  await waitForText(page, "#programme article:nth-child(2)", /^DuneAge rating: All/);
  await assertAccessible(page, "rating-programme-phone");

  await page.click("#programme [value=gangnam-2-10]");
  await waitForText(page, "#showing-where", "Age rating: 15+");
  await page.click("#map [data-seat=A1]");
  await page.click("#hold");
  await page.click("#held [name^=confirm]");
  await waitForText(page, "#bookings", "Age rating15+");
  const file = (await page.getAttribute("[download='ticket.html']", "href")) ?? "";
  assert.match(decodeURIComponent(file), /Age rating<\/dt><dd>15\+/);
  await selectLanguage(page, "ko");
  await waitForText(page, "#bookings", "관람등급15+");
  await assertAccessible(page, "rating-ticket-phone");

  await page.route("**/v1/**", (route) => route.abort());
  await page.reload();
  await waitForText(page, "#saved", "관람등급15+");
  await page.goto(service.base);
  await waitForText(page, "#tickets a", "관람등급: 15+");

  const [{ reference }] = (await pollOpening(service, opening, "/bookings", ({ total }) => total === 1)).bookings;
  const staff = await newContext(browser, { ...DESKTOP, locale: "ko-KR" });
  const desk = await openConsole(staff, service, { screen: "report", opening });
  await waitForText(desk, "#report .films tbody tr", /^Dune 영화 코드 20360001 · Lumen Pictures1/);
  await waitForText(desk, "#report .ticket-types tbody tr", /^성인1/);
  await assertAccessibleFullPage(desk, "rating-report");

  await goToScreen(desk, "find");
  await submitField(desk, "#find input", reference);
  await desk.click("#find [name=ticket]");
  await waitForText(desk, "dialog .ticket", "관람등급15+");
  await desk.close();

  const door = await openConsole(staff, service, { screen: "door", opening, showing: "gangnam-2-10" });
  await waitForText(door, ".in", "1");
  await staff.setOffline(true);
  assert.equal(await scanAtDoor(door, reference), "unpaid");
  await waitForText(door, ".result .rating", "관람등급: 15+");
  await assertAccessibleFullPage(door, "rating-door-phone", PHONE.viewport);
  await closeContexts(fan, staff);
});
