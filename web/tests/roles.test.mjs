// The pages where commands and queries are answered by processes of their own.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { goToScreen as goTo, oneFilmInTwoHalls, openConsole as signedIn, waitForText as says } from "./support/index.mjs";
import { runUnfinishedExchanges } from "./console/unfinished-exchanges.mjs";
import { runGateAcceptanceTest as protectSites } from "./gate/acceptance.mjs";
import { twoHalls } from "./halls.mjs";
import { assertCommandDecides, openDoors } from "./outages/doors.mjs";
import { runOutage } from "./outages/outage.mjs";
import { BINARY, DESKTOP, Service, done, launch, looksWell, open, scene, visitor } from "./service.mjs";

const skip = !process.env.USHER_KAFKA__BROKERS && "needs the servers of `compose/stack run`";

test("from the lobby to a booking that staff see, behind a proxy that tells commands from queries", { skip }, async (t) => {
  const [service, browser] = [await Service.startRoles(), await launch()];
  t.after(async () => {
    await browser.close();
    await service.stop();
  });
  const opening = await service.schedule({ opensInS: 600, halls: twoHalls() });
  const context = await visitor(browser, DESKTOP);
  const page = await open(context, `${service.base}/openings/${opening}`);
  await page.click("#main-action");
  await scene(page, "lobby");
  await service.openNow(opening);
  await scene(page, "turn");
  await page.click("#main-action");
  await scene(page, "inside");
  await page.waitForSelector("#best-wheelchair");
  await page.click("#best-take");
  await page.waitForFunction(() => document.querySelectorAll("#map [data-state=mine]").length === 2);
  await page.click("#held [name^=confirm]");
  await scene(page, "done");
  await page.waitForSelector("[id^=booking-]");

  const staff = await signedIn(context, service, { opening });
  await says(staff, "[data-figure=booked]", /^2$/);
  await says(staff, "#call", "Running normally.");
  // The proxy must send this to `command`, because `query` cannot read the log.
  await goTo(staff, "report");
  await staff.click("[name=extract]");
  const [extract] = await Promise.all([staff.waitForEvent("download"), staff.click("dialog[open] [value=yes]")]);
  const { stdout } = await promisify(execFile)(BINARY, ["audit", "check", "--log", await extract.path(), "--json", "-"], { env: {} });
  assert.equal(JSON.parse(stdout).totals.bookings, 1);
  await done(context);
});

// In this file because its tests run one at a time: all roles share one topic and consumer group.
test("the gate protects an unmodified site through two command instances", { skip }, (t) =>
  protectSites(t, (settings) => Service.startRoles(settings, { hasTwoCommands: true })));

test("without Postgres fans join, get their turn and buy the best seats, and seats are marked as stale until it is back", { skip }, async (t) => {
  const [service, browser] = [await Service.startRoles(), await launch()];
  const postgres = (action) => promisify(execFile)(process.env.USHER_STACK, ["service", action, "postgres"]);
  t.after(async () => {
    await postgres("start");
    await browser.close();
    await service.stop();
  });
  const schedule = () => service.schedule({ opensInS: 0, halls: oneFilmInTwoHalls() });
  const [seen, unseen] = [await schedule(), await schedule()];
  const context = await visitor(browser, DESKTOP);
  const early = await open(context, `${service.base}/openings/${seen}`);
  await early.waitForSelector("#hall");

  await postgres("stop");
  const late = await open(context, `${service.base}/openings/${unseen}`);
  for (const [name, page] of Object.entries({ early, late })) {
    await page.waitForSelector("#trouble:has-text('Seat availability may be out of date')");
    await scene(page, "open");
    assert.doesNotMatch(await page.innerText("main"), /sold out/i);
    await page.click("#main-action");
    await scene(page, "inside");
    await looksWell(page, `stale-seats-${name}`);
  }
  // No view has ever listed this opening's showings.
  await late.waitForSelector("#map-loading:has-text('The seat map cannot be loaded')");
  await looksWell(late, "no-map");
  await late.click("#best-take");
  await late.waitForSelector("#held [name^=confirm]");
  await late.click("#second-action");
  await early.reload();
  await early.click("#best-take");
  await early.click("#held [name^=confirm]");
  await scene(early, "done");

  await postgres("start");
  await late.waitForSelector("#map [data-state=mine]");
  for (const page of [early, late]) await page.waitForSelector("#trouble", { state: "hidden" });
  await done(context);
});

test("without Redis a waiting visitor reloads the page, gets their turn and books", { skip }, (t) =>
  runOutage(t, "Redis", { stages: ["waiting"], isBrief: true }));

test("without Postgres doors refuse used and cancelled tickets, and upload offline check-ins", { skip }, async (t) => {
  const browser = await launch();
  const service = await Service.startRoles();
  const postgres = (action) => promisify(execFile)(process.env.USHER_STACK, ["service", action, "postgres"]);
  t.after(async () => {
    await postgres("start");
    await browser.close();
    await service.stop();
  });
  const doors = await openDoors(service, browser);
  const { hall, entrance } = doors;

  await postgres("stop");
  for (const door of [hall, entrance]) await door.locator(".net", { hasNotText: "saved on this device" }).waitFor();
  await assertCommandDecides(doors);
  await says(hall, ".net", "Tickets are still checked online");
  await looksWell(hall, "door-without-postgres");

  await postgres("start");
  await says(hall, ".in", "3 of 3");
  await says(hall, ".net", "saved on this device");
  await done(hall.context(), entrance.context());
});

test("any till can end an unfinished exchange", { skip }, (t) => runUnfinishedExchanges(t));
