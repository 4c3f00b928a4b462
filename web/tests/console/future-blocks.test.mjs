// @ts-check
// Tests taking a seat out of service in all current openings of its hall, and putting it back.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  assertAccessibleFullPage,
  closeContexts,
  confirmDialog,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { blockSeat, hallBlocks, publishOpening, sellSeats, showingOf, takeOutOfService } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const FAILURE = { status: 500, json: { type: "urn:usher:problem:internal" } };

/** Publishes the showings `s0` to `s2` of the week `VENUE-WEEK`. @param {string} venue @param {number} week */
function publishWeek(venue, week, blocked = {}) {
  const startOf = (/** @type {number} */ day) => inHours(5 + 24 * (3 * week + day));
  const showings = [0, 1, 2].map((day) => showingOf(`s${day}`, "Dune", "h1", startOf(day), { venue }));
  return publishOpening(service, `${venue}-${week}`, showings, { blocked });
}

/** Selects A1, and records the changes that the page sends. @param {string} opening */
async function openSeat(opening, device = DESKTOP) {
  const context = await newContext(browser, device);
  const page = await openConsole(context, service, { screen: "hall", opening, showing: "s0", seat: "A1" });
  /** @type {string[]} */
  const changes = [];
  page.on("request", (request) => request.method() === "PATCH" && changes.push(new URL(request.url()).pathname));
  return { context, page, changes };
}

/** @param {string} opening @param {number[]} counts By showing */
const waitForBlocked = (opening, counts) =>
  pollOpening(
    service,
    opening,
    "/sales",
    (/** @type {{showings: {blocked: number}[]}} */ { showings }) =>
      showings.map(({ blocked }) => blocked).join() === counts.join(),
  );

/** @param {Page} page */
async function blockAsBroken(page) {
  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await confirmDialog(page);
}

test("a broken seat takes one request for each opening, and is blocked in a showing that the API adds", async () => {
  for (const week of [0, 1]) await publishWeek("star", week);
  await publishWeek("other", 0);
  await sellSeats(service, "star-1", "s2", ["A1"]);
  const { context, page, changes } = await openSeat("star-0");

  await blockAsBroken(page);

  await waitForText(page, "dialog", /Not blocked in 1 showing.*Sold or held: A1/);
  await waitForText(page, "#answer", "Blocked A1 in 5 showings");
  assert.deepEqual(changes.sort(), ["/v1/openings/star-0/halls", "/v1/openings/star-1/halls"]);
  await page.click("dialog [value=no]");
  await waitForText(page, "[data-note=out-of-service]", "A1 (broken)");
  await waitForText(page, "#seat header", "Blocked");
  await assertAccessibleFullPage(page, "out-of-service");

  const { showing, ...added } = showingOf("s3", "Dune", "h1", inHours(400), { venue: "star" });
  await service.operate("PUT", `star-1/showings/${showing}`, added);
  await waitForBlocked("star-1", [1, 1, 0, 1]);
  await waitForBlocked("other-0", [0, 0, 0]);
  await closeContexts(context);
});

test("an opening in which blocking or releasing fails is named, and pressing again finishes it", async () => {
  for (const week of [0, 1]) await publishWeek("moon", week);
  const { context, page } = await openSeat("moon-0");
  const failOnce = async () => {
    await page.route("**/moon-1/halls", async (route) => {
      if (route.request().method() !== "PATCH") return route.fallback();
      await route.fulfill(FAILURE);
      await page.unroute("**/moon-1/halls");
    });
  };

  await failOnce();
  await blockAsBroken(page);
  await waitForText(page, "#answer.refused", /Not saved in moon-1 .*Repeat the action/);
  await waitForBlocked("moon-0", [1, 1, 1]);
  await blockAsBroken(page);
  await waitForText(page, "#answer", "Blocked A1 in 6 showings");
  await waitForBlocked("moon-1", [1, 1, 1]);

  await failOnce();
  await page.click("[name=free-future]");
  await confirmDialog(page);
  await waitForText(page, "#answer.refused", "Not saved in moon-1");
  assert.deepEqual(
    await hallBlocks(service, "moon-0"),
    ["lasting A1 broken"],
    "its screen must still offer the release",
  );
  await page.click("[name=free-future]");
  await confirmDialog(page);
  for (const opening of ["moon-0", "moon-1"]) await waitForBlocked(opening, [0, 0, 0]);
  await page.waitForSelector("[data-note=out-of-service]", { state: "detached" });
  await closeContexts(context);
});

test("freeing a seat that is out of service offers to put it back for the hall, and a group's block stays", async () => {
  await publishWeek("nova", 0);
  await blockSeat(service, "nova-0", ["s1"], "A1", "school");
  await takeOutOfService(service, "nova-0", "h1", "A1");
  const { context, page } = await openSeat("nova-0", PHONE);
  await waitForText(page, "[data-note=out-of-service]", "사용 중지: A1 (broken)");
  await assertAccessibleFullPage(page, "out-of-service-phone");

  await page.click("#seat [name=free]");
  await waitForText(page, "dialog", /남은 모든 회차에서 A1 판매를 재개할까요\?.*한 회차에서만 판매할 수 없습니다/);
  await assertAccessible(page, "back-in-service-phone");
  await confirmDialog(page);

  await waitForBlocked("nova-0", [0, 1, 0]);
  await closeContexts(context);
});

test("a plan's block ends for good, except in a plan that blocks the seat for another reason", async () => {
  await publishWeek("vega", 0, { A1: "broken" });
  await publishWeek("vega", 1, { A1: "broken" });
  await publishWeek("vega", 2, { A1: "sound desk" });
  const { context, page } = await openSeat("vega-0");

  await page.click("[name=free-future]");
  await confirmDialog(page);

  await waitForText(page, "#answer", "Back on sale in this hall: A1");
  for (const opening of ["vega-0", "vega-1"]) await waitForBlocked(opening, [0, 0, 0]);
  assert.deepEqual(await hallBlocks(service, "vega-1"), ["released A1 broken"]);
  assert.deepEqual(await hallBlocks(service, "vega-2"), ["layout A1 sound desk"]);
  await closeContexts(context);
});

test("a block that was inferred from an earlier release's log is stated before it is put back", async () => {
  await publishWeek("lyra", 0);
  await blockSeat(service, "lyra-0", ["s0", "s1", "s2"], "A1", "broken");
  const context = await newContext(browser, DESKTOP);
  // Nothing is inferred from what this release writes.
  const inferred = { scope: "lasting", reason: "broken", is_inferred: true, seats: [{ seat: "A1", label: "A1" }] };
  const { halls } = await pollOpening(service, "lyra-0", "/halls");
  await context.route("**/lyra-0/halls*", (/** @type {import("playwright-core").Route} */ route) =>
    route.request().method() === "GET"
      ? route.fulfill({ json: { halls: [{ ...halls[0], blocks: [inferred] }] } })
      : route.fallback(),
  );
  const page = await openConsole(context, service, { screen: "hall", opening: "lyra-0", showing: "s0", seat: "A1" });

  await page.click("[name=free-future]");
  await confirmDialog(page);

  await waitForBlocked("lyra-0", [0, 0, 0]);
  await closeContexts(context);
});

test("moving a guest off a broken seat can take it out of service too", async () => {
  await publishWeek("orion", 0);
  await sellSeats(service, "orion-0", "s0", ["A1"]);
  const { context, page } = await openSeat("orion-0");

  await page.click("#seat [name=move]");
  await page.click("[data-seat=A2]");
  await page.fill("#move [name=block]", "torn");
  await page.check("[name=block-in-future]");
  await page.click("#move .main");
  await confirmDialog(page);

  await waitForText(page, "#answer", "Blocked A1 in 3 showings");
  await waitForBlocked("orion-0", [1, 1, 1]);
  assert.deepEqual(await hallBlocks(service, "orion-0"), ["lasting A1 torn"]);
  await closeContexts(context);
});
