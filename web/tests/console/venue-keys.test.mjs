// @ts-check
// Tests what the console shows to a venue's manager and cashiers, whose keys cover only some of a chain's openings.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  inHours,
  joinAndBook,
  krw,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();
const PHONE_WIDTH = { width: 390 };

/** Publishes a showing in Hall 1 of each venue. Its id is the venue's name in lower case.
 * @param {string} opening @param {string} title @param {string[]} venues @param {number} hours @param {number} price */
async function publish(opening, title, venues, hours, price) {
  await service.operate("PUT", opening, {
    title,
    opens_at: inHours(0),
    closes_at: inHours(100),
    plans: { hall: { ...oneSmallHall().plans.small, name: "Hall 1" } },
    details: { hall: { category_prices: { Front: krw(price), Standard: krw(price) } } },
    showings: venues.map((venue) => ({
      showing: venue.toLowerCase(),
      title,
      plan: "hall",
      venue,
      starts_at: inHours(hours),
      ends_at: inHours(hours + 2),
    })),
  });
  await pollOpening(service, opening, "/showings");
}

/** @param {string} opening @param {string} showing @param {string} key */
async function sell(opening, showing, key) {
  const { hold } = await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats: ["A1"] }, key);
  const body = { hold, payment_reference: "cash" };
  const { as_of: after } = await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, body, key);
  await pollOpening(service, opening, `/report?after=${after}`);
}

await publish("jeju-w1", "Paper Moons", ["Jeju"], 5, 48_000);
await publish("seoul-w1", "Paper Moons", ["Seoul"], 5, 14_000);
await publish("national-lights", "Northern Lights", ["Jeju", "Seoul"], 24, 103_000);
const manager = await createApiKey(service, "jeju-manager", "operator", ["jeju-"]);
const cashier = await createApiKey(service, "jeju-desk", "box-office", ["jeju-", "national-"]);
await sell("jeju-w1", "jeju", cashier);
await sell("national-lights", "jeju", cashier);

/** @param {import("playwright-core").Route} route */
const unavailable = (route) => route.fulfill({ status: 503, json: {} });

/** @param {Record<string, string>} query @param {string} [key] */
async function open(query, key) {
  const context = await newContext(browser, DESKTOP);
  return { context, page: await openConsole(context, service, { opening: "jeju-w1", ...query }, key) };
}

test("the box office's navigation leaves out Webhooks, Keys and Sources, but links still open them", async () => {
  const backOffice = "#screens :is([data-screen=webhooks], [data-screen=keys], [data-screen=sources])";
  const desk = await open({ screen: "webhooks" }, cashier);
  const office = await open({}, await createApiKey(service, "accountant", "reader"));

  assert.equal(await desk.page.locator("#webhooks").count(), 1);
  assert.equal(await desk.page.locator("#screens [data-screen=report]").count(), 1);
  assert.equal(await desk.page.locator(backOffice).count(), 0);
  assert.equal(await office.page.locator(backOffice).count(), 3);
  await closeContexts(desk.context, office.context);
});

test("a cashier's report begins with their own drawer, across openings", async () => {
  const { context, page } = await open({ screen: "report", venue: "Jeju" }, cashier);

  assert.equal(await page.locator("#report :is(h2, h3)").first().textContent(), "Drawer");
  await waitForText(page, "#drawer tbody", "₩151,000");
  const tops = await page.$$eval("#report > *", (panels) => panels.map((it) => it.getBoundingClientRect().top));
  assert.ok(
    tops.slice(1).every((top) => top > tops[0]),
    `no panel is beside or above the drawer: ${tops}`,
  );
  assert.equal(await page.locator("#till .alarm").count(), 0, "this key covers all of the venue's openings");

  await assertAccessibleFullPage(page, "cashier-report");
  await page.click("[data-language=ko]");
  await waitForText(page, "#till h2", "시재");
  await assertAccessibleFullPage(page, "cashier-report-phone", PHONE_WIDTH);
  await closeContexts(context);
});

test("a cashier who has taken nothing sees an empty drawer, and not a colleague's", async () => {
  const key = await createApiKey(service, "jeju-late-desk", "box-office", ["jeju-"]);
  const { context, page } = await open({ screen: "report" }, key);

  assert.equal(await page.inputValue("[name=till-key]"), "jeju-late-desk");
  await waitForText(page, "#drawer", "Nothing was taken");
  await closeContexts(context);
});

test("a manager's till names the national opening that it leaves out", async () => {
  const { context, page } = await open({ screen: "report" }, manager);

  await waitForText(page, "#till [data-day]", "₩48,000");
  assert.equal(await page.textContent("#till h3"), "Till, only for your key’s openings");
  await waitForText(page, "#till-coverage .alarm", "leave out Northern Lights (national-lights).");
  await assertAccessibleFullPage(page, "manager-till");
  await closeContexts(context);
});

test("a limited till says so even if the other openings cannot be read", async () => {
  const context = await newContext(browser, DESKTOP);
  await context.route(
    (/** @type {URL} */ url) =>
      url.pathname === "/v1/openings" && url.searchParams.has("venue") && !url.searchParams.has("prefix"),
    unavailable,
  );
  const page = await openConsole(context, service, { screen: "report", opening: "jeju-w1" }, manager);

  await waitForText(page, "#till-coverage", "only the openings whose short name starts with “jeju-”");
  await closeContexts(context);
});

test("the till says that a key which names a venue is kept to it under all its prefixes", async () => {
  const key = await createApiKey(service, "jeju-only", "operator", ["jeju-", "national-@Jeju"]);
  const { context, page } = await open({ screen: "report" }, key);

  await waitForText(
    page,
    "#till-coverage",
    "the showings at Jeju in the openings that start with “jeju-”, “national-”",
  );
  await closeContexts(context);
});

test("the head office's till says when a venue or a place of payment limits it", async () => {
  const online = await joinAndBook(service, "seoul-w1", ["B1"], { showing: "seoul", payment: "card" });
  await pollOpening(service, "seoul-w1", `/report?after=${online.as_of}`);
  const { context, page } = await open({ screen: "report" });

  assert.equal(await page.textContent("#till h3"), "Till, for all openings");
  await waitForText(page, "#till-coverage", /^Money also moved online/);

  await page.selectOption("[name=till-venue]", "Jeju");
  await waitForText(page, "#till h3", "Till, only for Jeju");
  await waitForText(page, "#till-coverage", /^Only showings at Jeju count[^.]*\.$/);
  await closeContexts(context);
});

test("a manager who blocks a seat learns which opening still sells it, and the box office blocks it there", async () => {
  const seat = { screen: "hall", opening: "jeju-w1", showing: "jeju", seat: "C3", venue: "Jeju" };
  const nationalSeat = (/** @type {string} */ reason) =>
    pollOpening(service, "national-lights", "/showings/jeju/seats/C3", (it) => (it.reason ?? "") === reason);
  const warning = /Northern Lights \(national-lights, 1 showing\)\. A box office or operator key that covers/;
  const phone = await newContext(browser, { ...PHONE, locale: "en-US" });
  const page = await openConsole(phone, service, seat, manager);

  await page.click("[name=block-future]");
  await waitForText(page, "dialog [data-warning=uncovered]", warning);
  await page.fill("dialog [name=reason]", "broken");
  await assertAccessible(page, "block-uncovered");
  await confirmDialog(page);
  await waitForText(page, "#answer", /Blocked .*C3 in 1 showing.*not blocked there.*national-lights/);
  await nationalSeat("");

  const desk = await open(seat, cashier);
  await desk.page.click("[name=block-future]");
  await waitForText(desk.page, "dialog", "(national-lights): 1 showing");
  assert.equal(await desk.page.locator("[data-warning=uncovered]").count(), 0);
  await desk.page.fill("dialog [name=reason]", "broken");
  await confirmDialog(desk.page);
  await nationalSeat("broken");

  await page.click("[name=free-future]");
  await waitForText(page, "dialog [data-warning=uncovered]", /any blocks there stay.*national-lights/);
  await closeContexts(phone, desk.context);
});

test("the block dialog says when the openings that the key does not cover cannot be checked", async () => {
  const { context, page } = await open({ screen: "hall", showing: "jeju", seat: "D3" }, manager);
  await context.route("**/v1/showings?*", unavailable);

  await page.click("[name=block-future]");
  await waitForText(page, "dialog [data-warning=uncovered]", "can't be checked right now");
  await closeContexts(context);
});
