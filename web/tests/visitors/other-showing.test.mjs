// @ts-check
// A fan who changes her mind about the showing, or lands on one that she cannot have.

import assert from "node:assert/strict";
import { test } from "node:test";
import { otherTimes } from "../../seats/other-time.js";
import {
  DESKTOP,
  HOUR_S,
  assertAccessible,
  closeContexts,
  inHours,
  joinAndEnter,
  newContext,
  oneSmallHall,
  openPage,
  pollOpening,
  startBrowserAndService,
  waitForScene,
  waitForText,
} from "../support/index.mjs";
import { SMALL_PHONE, assertOnScreen, holdSeat, openCinema } from "./phone-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const ALL_SEATS = [..."ABCD"].flatMap((row) => [1, 2, 3, 4, 5, 6].map((seat) => row + seat));
const { service, browser } = await startBrowserAndService();

/** Schedules one film on consecutive days, as showings `day0` and so on. @param {object[]} showings */
async function scheduleDays(showings) {
  const { plans, details } = oneSmallHall();
  const common = { title: "Night Ferry", venue: "Lumen", plan: "small" };
  const opening = await service.schedule({
    opensInS: 0,
    policy: { enter_within_s: HOUR_S, stay_for_s: HOUR_S },
    halls: {
      plans: { ...plans, annex: { ...plans.small, name: "" } },
      details,
      showings: showings.map((own, day) => ({
        showing: `day${day}`,
        starts_at: inHours(24 * (day + 1)),
        ...common,
        ...own,
      })),
    },
  });
  return { opening, url: `${service.base}/openings/${opening}` };
}

/** @param {string} opening @param {string} showing */
async function sellOut(opening, showing) {
  await service.operate("PATCH", `${opening}/showings/${showing}/seats`, { block: ALL_SEATS, reason: "stage" });
  await pollOpening(service, opening, "/showings?seats_left=true", (found) => found.seats_left[showing] === 0);
}

test("with holds in two showings, the only main button books the one that the header names, and its ticket then leads", async () => {
  const { opening, url } = await openCinema(service, { max_seats: 2 });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?showing=ferry`);
  await holdSeat(page, "A1");

  await page.goto(`${url}?showing=moons`);
  await waitForText(page, ".other-hold", /Still held for you: A1.*Night Ferry/);
  await assertOnScreen(page, ".other-hold [name^=release]");
  await assertAccessible(page, "other-hold-map-phone");
  assert.equal(await page.locator("#held .main").count(), 0, "a desktop would show it beside the other film's map");

  await holdSeat(page, "B2");
  await waitForText(page, "#caption", /Paper Moons.*B2/);
  await assertOnScreen(page, "#held .main");
  await assertAccessible(page, "other-hold-phone");

  const secondTab = await openPage(context, `${url}?showing=ferry`);
  await secondTab.setViewportSize(DESKTOP.viewport);
  await waitForText(secondTab, "#caption", /Night Ferry.*A1/);
  await waitForText(secondTab, "#held section:has(.main)", "A1");
  await assertAccessible(secondTab, "other-hold-desktop");
  await secondTab.click(".other-hold [name^=show]");
  await waitForText(secondTab, "#caption", /Paper Moons.*B2/);

  await page.click("#held [name^=confirm]");
  await page.waitForSelector("#bookings .code");
  await page.reload();
  await waitForText(page, ".other-hold", "Still held for you: A1");
  await waitForText(page, "#caption", /Paper Moons.*B2/);
  for (const part of ["#bookings .code", ".other-hold"]) await assertOnScreen(page, part);
  assert.equal(await page.locator("#held .main").count(), 0, "another button would look like a failed booking");

  await page.click("[data-does=leaveWindow]");
  await waitForText(page, "#confirm-text", /Your booking stays valid.*A1/);
  await page.click("#confirm-stay");
  await page.click(".other-hold [name^=show]");
  await waitForText(page, "#held section:has(.main)", "A1");

  const { bookings } = await pollOpening(service, opening, "/bookings", (found) => found.bookings.length > 0);
  assert.deepEqual(
    bookings.map((/** @type {any} */ { showing }) => showing),
    ["moons"],
  );
  await closeContexts(context);
});

test("a fan whose earlier hold uses up her limit is told so, and can have as many seats after releasing it", async () => {
  const { url } = await openCinema(service, { max_seats: 2 });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?showing=ferry`);
  await page.click("#best-take");
  await page.waitForSelector("#held .main");

  await page.goto(`${url}?showing=moons`);
  await waitForText(page, "#seat-limit", "2 seats at most");
  await page.click(".other-hold [name^=release]");
  await waitForText(page, "#best-take", "Best 2 together");
  await closeContexts(context);
});

test("a hold in another tab withdraws the question about leaving, and gets its showing into the header", async () => {
  const { url } = await scheduleDays([{}, { title: "Paper Moons", plan: "annex" }]);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?showing=day0`);
  await page.click("[data-does=leaveWindow]");
  await page.waitForSelector("#confirm-leave[open]");

  await holdSeat(await openPage(context, `${url}?showing=day1`), "B2");
  await waitForText(page, "#caption", /Paper Moons.*B2/);
  assert.ok(await page.isHidden("#confirm-leave"));
  await closeContexts(context);
});

test("a refusal of the best seats goes when she asks for fewer, or when seats come back", async () => {
  const { opening, url } = await scheduleDays([{}]);
  const seatsPath = `${opening}/showings/day0/seats`;
  await service.operate("PATCH", seatsPath, { block: ALL_SEATS.slice(1), reason: "stage" });
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?showing=day0`);
  const askForTwo = async () => {
    await page.click("#best-take:has-text('2')");
    await waitForText(page, "#seat-notice", "not so many free seats");
  };

  await askForTwo();
  await page.click("#best-fewer");
  assert.ok(await page.isHidden("#seat-notice"));

  await page.click("#best-more");
  await askForTwo();
  await service.operate("PATCH", seatsPath, { free: ["A2"] });
  await page.waitForSelector("#seat-notice", { state: "hidden" });
  await closeContexts(context);
});

test("the time that replaces a sold-out one is of the same film if possible, and at the same cinema or her own", () => {
  const [selected, ...others] = [
    ["selected", "Dune", "Riverside", 19],
    ["other film", "Paper Moons", "Riverside", 19],
    ["at home", "Dune", "North Gate", 19],
    ["far away", "Dune", "Jeju", 19],
    ["morning", "Dune", "Riverside", 10],
    ["late", "Dune", "Riverside", 22],
  ].map(([showing, title, venue, hour]) => ({
    showing: String(showing),
    title: String(title),
    venue: String(venue),
    plan: "small",
    starts_at: `2035-03-01T${hour}:00:00Z`,
  }));

  const ranked = otherTimes(selected, [selected, ...others], "north gate").map(({ showing }) => showing);
  assert.deepEqual(ranked, ["late", "morning", "at home", "other film"]);
});

test("a fan lands on a time with seats, and is offered the next when hers sells out", async () => {
  const { opening, url } = await scheduleDays([{}, {}, {}]);
  await sellOut(opening, "day0");
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await waitForText(page, "#hall-aside", "24 left");
  await joinAndEnter(page);
  await page.waitForSelector("#best-take");

  await sellOut(opening, "day1");
  await page.waitForSelector("[name=other-time][value=day2]");
  assert.ok(await page.isHidden("#best-take"));
  await assertAccessible(page, "other-time-phone");
  await page.click("[name=other-time]");
  await page.waitForSelector("#best-take");
  await closeContexts(context);
});

test("when the only showing sells out during her turn, the seat window says so and offers no seats", async () => {
  const { opening, url } = await scheduleDays([{}]);
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await joinAndEnter(page);
  await page.waitForSelector("#best-take");

  await sellOut(opening, "day0");
  await waitForText(page, "#other-time", /^This showing is sold out\.$/);
  assert.ok(await page.isHidden("#best-take"));
  await closeContexts(context);
});

test("a link to a sold-out showing keeps it selected, and offers none of its seats", async () => {
  const { opening, url } = await scheduleDays([{}, {}]);
  await sellOut(opening, "day0");
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, `${url}?showing=day0&join=false`);

  await page.waitForSelector("[name=other-time][value=day1]");
  assert.doesNotMatch(await page.innerText("main"), /Choose seats|best seats/);
  await assertAccessible(page, "other-time-open-phone");
  await closeContexts(context);
});

test("the programme opens on the first day with seats, stays on a day that she chooses, and names each hall", async () => {
  const { opening, url } = await scheduleDays([{}, { plan: "annex" }, { title: "Paper Moons" }]);
  await sellOut(opening, "day0");
  const context = await newContext(browser, SMALL_PHONE);
  const page = await openPage(context, url);
  await waitForText(page, "#programme [value=day1]", "24 left");
  await waitForText(page, "#programme h4", "Lumen · annex");

  await page.click("#programme [name=day]");
  for (let polls = 0; polls < 2; polls += 1) await page.waitForResponse(/seats_left=true&only=day0$/);
  await waitForText(page, "#programme [value=day0]", "Sold out");
  await waitForText(page, "#programme h4", /Lumen.*Hall/i);
  await closeContexts(context);
});

test("a link to an unknown, past or cancelled showing says so, until she chooses another", async () => {
  const { opening, url } = await scheduleDays([{}, {}, {}, { title: "Paper Moons" }]);
  await service.operate("PATCH", `${opening}/showings/day0`, { starts_at: inHours(-3), ends_at: inHours(-1) });
  const { as_of: asOf } = await service.operate("PATCH", `${opening}/showings/day1`, { cancelled: true });
  await pollOpening(service, opening, `/showings?after=${asOf}`);
  const context = await newContext(browser, SMALL_PHONE);

  const page = await openPage(context, `${url}?showing=day1`);
  await waitForText(page, "#showing-notice", "This showing is cancelled");
  assert.ok(await page.isHidden("#link-notice"), "the page must say it once");
  await page.goto(`${url}?showing=day0`);
  await waitForText(page, "#link-notice", /Night Ferry.*not sold any more/);
  await page.goto(`${url}?showing=typo`);
  await waitForText(page, "#link-notice", "The showing in this link was not found");
  await assertAccessible(page, "link-notice-phone");

  await page.click("#programme [value=day2]");
  await waitForScene(page, "inside");
  assert.ok(await page.isHidden("#link-notice"));
  await closeContexts(context);
});

test("an entry states the linked showing's cinema, or else the remembered one if it takes part", async () => {
  const { url } = await scheduleDays([{}, { venue: "별빛 & 호수" }]);

  for (const [remembered, link, stated] of [
    ["lumen", "join=false", "Lumen"],
    ["Lumen", "join=false&showing=day1", "별빛 & 호수"],
    ["Elsewhere", "join=false", null],
    ["", "join=false", null],
  ]) {
    const context = await newContext(browser, SMALL_PHONE);
    const page = /** @type {Page} */ (await openPage(context, url));
    await page.evaluate((venue) => localStorage.setItem("usher-device:venue", String(venue)), remembered);
    await page.goto(`${url}?${link}`);
    await page.waitForSelector("#showing");

    const entry = page.waitForRequest(/\/entry/);
    await joinAndEnter(page);
    assert.equal(new URL((await entry).url()).searchParams.get("venue"), stated, `${remembered}, ${link}`);
    await closeContexts(context);
  }
});
