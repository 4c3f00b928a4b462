// @ts-check
// Tests the console with keys for one venue, in the venue's own week and in a concert that it shares with another.

import assert from "node:assert/strict";
import { test } from "node:test";
import { businessDay } from "../../shared/venue-calendar.js";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  createApiKey,
  goToScreen,
  inHours,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  submitField,
  waitForText,
  waitUntil,
} from "../support/index.mjs";
import { CONCERT_PRICE, publishOpening, sellSeats, showingOf } from "./venue-fixtures.mjs";

/** @import { Page, Request } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const CONCERT = "national-lights";
const CONCERT_DAY = businessDay(inHours(9.5).slice(0, 16));
const JEJU = "Lumen Jeju";
const DOOR_PHONE = { ...PHONE, locale: "en-US" };

/** @param {string} id @param {string} title @param {string} venue @param {number} hours */
const showingAt = (id, title, venue, hours) => showingOf(id, title, "h1", inHours(hours), { venue });

await publishOpening(service, "jeju-w1", [showingAt("film", "Paper Moons", JEJU, 5)]);
await publishOpening(service, "seoul-w1", [showingAt("film", "Paper Moons", "Seoul", 5)]);
// Its id begins with Jeju's prefix.
await publishOpening(service, "jeju-ferry-w1", [showingAt("film", "Paper Moons", "Seoul", 55)]);
await publishOpening(service, "national-mainland", [showingAt("seoul", "Winter Train", "Seoul", 30)]);
await publishOpening(
  service,
  CONCERT,
  [showingAt("seoul", "Northern Lights", "Seoul", 0.2), showingAt("jeju", "Northern Lights", JEJU, 0.5)],
  { price: CONCERT_PRICE },
);

/** @param {string} opening @param {string} showing @param {string} seat */
async function sellTicket(opening, showing, seat) {
  const { booking, reference } = await sellSeats(service, opening, showing, [seat]);
  return { reference, code: (await service.operate("POST", `${opening}/bookings/${booking}/code`)).code };
}

const inJeju = await sellTicket(CONCERT, "jeju", "A1");
const inSeoul = await sellTicket(CONCERT, "seoul", "A1");
const inSeoulWeek = await sellTicket("seoul-w1", "film", "A1");
const online = await joinAndBook(service, CONCERT, ["A2"], { showing: "jeju" });
await pollOpening(service, CONCERT, `/report?after=${online.as_of}`);

const PREFIXES = ["jeju-", `national-@${JEJU}`];
const manager = await createApiKey(service, "jeju-manager", "operator", PREFIXES);
// An entry without a prefix matches every opening, and a venue's spelling does not matter.
const cashier = await createApiKey(service, "jeju-desk", "box-office", ["@lumen-jeju"]);
const doorKey = await createApiKey(service, "jeju-door", "door", PREFIXES);

/** Signs in on a device on which every refused request is a fault.
 * @param {string} key @param {Record<string, string>} [query] */
async function open(key, query = {}, device = DESKTOP) {
  const context = await newContext(browser, device);
  /** @type {Set<Request>} */
  const pending = new Set();
  context.on("request", (/** @type {Request} */ request) => pending.add(request));
  for (const event of ["requestfinished", "requestfailed"])
    context.on(event, (/** @type {Request} */ request) => pending.delete(request));
  context.on("response", (/** @type {import("playwright-core").Response} */ response) => {
    if (response.status() >= 400 && response.url().includes("/v1/"))
      context.faults.push(`${response.status()} ${response.url()}`);
  });

  const page = await openConsole(context, service, query, key);
  /** Waits for the screen's requests, and checks what it shows. @param {string} place */
  async function assertWorks(place) {
    await waitUntil(`${place} has loaded`, async () => {
      const wasIdle = pending.size === 0;
      // A response may lead to another request, which the page has sent by its next frame.
      await page.evaluate(() => new Promise(requestAnimationFrame));
      return wasIdle && pending.size === 0;
    });
    assert.deepEqual(context.faults, [], place);
    assert.equal(await page.textContent("#trouble"), "", place);
    // Some lists name the time zone.
    assert.doesNotMatch(await page.innerText("body"), new RegExp(`(?<!Asia/)Seoul|${inSeoul.reference}`), place);
  }
  return { context, page, assertWorks };
}

/** @param {Page} page @param {string} selector @param {string} name */
const attributes = async (page, selector, name) =>
  Promise.all((await page.locator(selector).all()).map(async (it) => (await it.getAttribute(name)) ?? ""));

/** @param {Page} page @param {string} opening */
async function selectOpening(page, opening) {
  await page.click("#opening-menu summary");
  await page.click(`[data-opening=${opening}]`);
  await waitForText(page, "#name", opening);
}

const COMMON_SCREENS = ["tonight", "hall", "find", "lists"];
for (const { role, key, own, shared } of [
  {
    role: "manager",
    key: manager,
    own: [...COMMON_SCREENS, "door", "webhooks", "report", "programme", "rules", "keys", "sources"],
    shared: [...COMMON_SCREENS, "door", "report", "programme", "keys"],
  },
  { role: "cashier", key: cashier, own: [...COMMON_SCREENS, "report"], shared: [...COMMON_SCREENS, "report"] },
]) {
  test(`every screen that a venue's ${role} is offered works, and shows nothing of another venue`, async () => {
    const { context, page, assertWorks } = await open(key);
    assert.deepEqual(await attributes(page, "#openings [data-opening]", "data-opening"), ["jeju-w1", CONCERT]);

    for (const [opening, expected] of Object.entries({ "jeju-w1": own, [CONCERT]: shared })) {
      await selectOpening(page, opening);
      const offered = await attributes(page, "#screens a", "data-screen");
      assert.deepEqual(offered, expected, opening);

      for (const screen of offered) {
        if (!page.url().includes(`opening=${opening}`)) await selectOpening(page, opening);
        await goToScreen(page, screen);
        if (screen === "tonight") await page.click("#figures summary");
        await assertWorks(`${screen} in ${opening}`);

        for (const href of await attributes(page, "#lists .tabs a", "href")) {
          await page.click(`.tabs [href="${href}"]`);
          await page.waitForSelector(`.tabs [href="${href}"][aria-current]`);
          await assertWorks(href);
        }
      }
    }
    await closeContexts(context);
  });
}

test("a link to a screen that needs the whole concert leads a manager to the dashboard of her venue's seats", async () => {
  const { context, page, assertWorks } = await open(manager, { screen: "rules", opening: CONCERT });

  await waitForText(page, "[data-figure=booked]", /^2$/);
  await waitForText(page, "[data-figure=revenue]", "₩60,000");
  await waitForText(page, "#call", /Running normally.*2 seats left/);
  assert.equal(await page.locator("#dock button").count(), 0);
  await assertWorks("the dashboard");
  await assertAccessibleFullPage(page, "one-venue-dashboard");
  await closeContexts(context);
});

test("a manager's programme shows the concert, but offers changes and new showings only in her own week", async () => {
  const { context, page, assertWorks } = await open(manager, { screen: "hall", opening: CONCERT });
  await goToScreen(page, "programme");

  await page.fill("[name=day]", CONCERT_DAY);
  await page.click(`[name="${CONCERT}/jeju"]`);
  await waitForText(page, "dialog", /2 of 4.*Ask the head office/);
  assert.equal(await page.locator("dialog a").count(), 1);
  await page.click("dialog [value=no]");

  await page.click("[name=add-showing]");
  await page.waitForSelector(".new-showing form");
  assert.equal(await page.locator(`.new-showing option[value=${CONCERT}]`).count(), 0);
  await goToScreen(page, "new-opening");
  await assertWorks("a new opening");
  await closeContexts(context);
});

test("a manager blocks a broken seat in her week and in the concert at her venue only", async () => {
  const { context, page } = await open(manager, { screen: "hall", opening: CONCERT, seat: "A4" });

  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await confirmDialog(page);

  await waitForText(page, "#answer", /^Blocked A4 in 2 showings\.$/);
  await pollOpening(service, "jeju-w1", "/showings/film/seats/A4", ({ reason }) => reason === "broken");
  await pollOpening(service, CONCERT, "/showings/jeju/seats/A4", ({ reason }) => reason === "broken");
  assert.equal((await pollOpening(service, CONCERT, "/showings/seoul/seats/A4")).reason, null);
  await closeContexts(context);
});

test("a cashier finds the venue's bookings of the concert, and no other venue's", async () => {
  const { context, page, assertWorks } = await open(cashier, { screen: "find", opening: CONCERT });

  await submitField(page, "#wanted", inSeoul.reference);
  await waitForText(page, ".search [role=status]", "does not find other venues’ bookings");
  await submitField(page, "#wanted", "A1");
  await waitForText(page, ".answer h2", inJeju.reference);
  assert.equal(await page.locator(".results li").count(), 1);

  await submitField(page, "#wanted", online.reference);
  await waitForText(page, ".answer", "The head office can see");
  await assertWorks("an online booking");
  await closeContexts(context);
});

test("a door and a shared entrance name the venue of another venue's ticket, and record nothing", async () => {
  const { context, page, assertWorks } = await open(doorKey, {}, DOOR_PHONE);
  await page.waitForURL(/showing=jeju$/);
  await waitForText(page, ".in", "0 of 2");
  await assertWorks("the door");

  await page.click("[href*='by=seat']");
  await waitForText(page, "#door.paper", inJeju.reference);
  await assertWorks("the printed list");
  await page.goBack();
  await page.waitForSelector("#reference");

  for (const isEntrance of [false, true]) {
    if (isEntrance) {
      await page.goto(`${service.base}/console?entrance=1&opening=${CONCERT}`);
      await page.waitForSelector(".admitting table");
    }

    for (const { code } of [inSeoul, inSeoulWeek]) {
      assert.equal(await scanAtDoor(page, code), "elsewhere");
      await waitForText(page, ".result", "This ticket is for Seoul");
      assert.equal(await page.locator(".result button").count(), 0);
    }
  }
  await assertAccessible(page, "one-venue-door");

  assert.equal(await scanAtDoor(page, inJeju.code), "admitted");
  const hasArrival = (/** @type {any} */ { showings }) => showings.some((/** @type {any} */ it) => it.guests_in > 0);
  const { showings } = await pollOpening(service, CONCERT, "/sales", hasArrival);
  assert.equal(showings.find((/** @type {any} */ { showing }) => showing === "seoul").guests_in, 0);
  await closeContexts(context);
});

test("an offline door names the other venue, and shows a check-in that was refused after its showing had moved", async () => {
  const opening = "national-tour";
  const showings = [showingAt("here", "Tour", JEJU, 60), showingAt("there", "Tour", "Seoul", 60)];
  await publishOpening(service, opening, showings);
  const here = await sellTicket(opening, "here", "A1");
  const there = await sellTicket(opening, "there", "A1");
  const context = await newContext(browser, DOOR_PHONE);
  const page = await openConsole(context, service, { opening, showing: "here" }, doorKey);
  await waitForText(page, ".net", "saved on this device");

  assert.equal(await scanAtDoor(page, there.reference), "unnamed-venue");

  await page.route("**/v1/**", (route) => route.abort());
  assert.equal(await scanAtDoor(page, here.code), "admitted");
  assert.equal(await scanAtDoor(page, there.code), "elsewhere");
  await waitForText(page, ".result", "This ticket is for Seoul");

  await service.operate("PATCH", `${opening}/showings/here`, { venue: "Busan" });
  await page.unroute("**/v1/**");
  await waitForText(page, ".unjust", new RegExp(`${here.reference}.*Wrong venue`));
  await waitUntil("the door is online", async () => (await page.getAttribute(".net", "data-alone")) === "false");
  await closeContexts(context);
});

test("a manager loses the screens of her opening when the head office adds another venue's showing to it", async () => {
  const opening = "island-festival";
  await publishOpening(service, opening, [showingAt("here", "Festival", JEJU, 80)]);
  const context = await newContext(browser, DESKTOP);
  const key = await createApiKey(service, "jeju-deputy", "operator", [`@${JEJU}`]);
  const page = await openConsole(context, service, { screen: "rules", opening }, key);
  await page.waitForSelector("section#rules");

  const { showing, ...details } = showingAt("there", "Festival", "Seoul", 80);
  await service.operate("PUT", `${opening}/showings/${showing}`, details);

  await waitForText(page, ".venue-only", "your venue’s only");
  assert.equal(await page.locator("#screens [data-screen=rules]").count(), 0);
  await closeContexts(context);
});

/** @param {Page} page */
async function prefixesOfNewKey(page) {
  const headers = { authorization: `Bearer ${await page.inputValue("#made-key")}` };
  return (await (await fetch(`${service.base}/v1/console`, { headers })).json()).prefixes;
}

test("the head office creates a key for a renamed venue by choosing or typing its current name", async () => {
  await publishOpening(service, "ulsan-w1", [showingAt("film", "Paper Moons", "Ulsan", 5)]);
  const renamed = await service.operate("PATCH", "ulsan-w1/halls", { names: [{ venue: "Ulsan", name: "Harbour" }] });
  assert.equal((await fetch(`${service.base}/v1/venues?after=${renamed.as_of}`)).status, 200);
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "keys" });

  await page.fill(".make [name=name]", "typed");
  await submitField(page, "[name=prefixes]", "@harbour");
  await waitForText(page, "dialog", "all openings (only Harbour)");
  assert.deepEqual(await prefixesOfNewKey(page), ["@Ulsan"]);
  await page.click("dialog [value=no]");

  await page.selectOption(".make [name=prefix]", { label: "one venue" });
  await page.selectOption(".make [name=venue]", { label: "Harbour" });
  await assertAccessibleFullPage(page, "one-venue-key");
  await assertAccessibleFullPage(page, "one-venue-key-phone", PHONE.viewport);
  await submitField(page, ".make [name=name]", "chosen");
  await waitForText(page, "dialog", /Key for “chosen”.*all openings \(only Harbour\)/);
  assert.deepEqual(await prefixesOfNewKey(page), ["@Ulsan"]);
  await closeContexts(context);
});

test("a key for a venue without showings is created only after a warning", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "keys" });
  await page.fill(".make [name=name]", "misspelt");

  await submitField(page, "[name=prefixes]", "jeju-, national-@Lumen Jejoo");
  await waitForText(page, "dialog", /No current showing is at Lumen Jejoo.*Current venues: .*Lumen Jeju/);
  await confirmDialog(page);
  await waitForText(page, "dialog", "Key for “misspelt”");
  await page.click("dialog [value=no]");

  await page.fill(".make [name=name]", "other-case");
  await submitField(page, "[name=prefixes]", "national-@lumen-jeju");
  await waitForText(page, "dialog", "Key for “other-case”");
  await closeContexts(context);
});
