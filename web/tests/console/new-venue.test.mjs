// @ts-check
// A cinema's door just after a sale across venues has been published.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  closeContexts,
  createApiKey,
  inHours,
  newContext,
  oneSmallHall,
  openConsole,
  pollOpening,
  startBrowserAndService,
} from "../support/index.mjs";

/** @import { Route } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const doorKey = await createApiKey(service, "north", "door");

/** @param {string[]} venues */
async function publish(venues) {
  const showings = venues.map((venue) => ({
    showing: venue.toLowerCase(),
    title: "Concert",
    venue,
    plan: "small",
    starts_at: inHours(1),
  }));
  const opening = await service.schedule({ opensInS: 0, halls: { ...oneSmallHall(), showings } });
  await pollOpening(service, opening, "/showings");
  return opening;
}

test("staff get a new venue at once, although the public list is cached", async () => {
  const url = `${service.base}/v1/venues`;
  await (await fetch(url)).text();
  await publish(["Busan"]);

  const response = await fetch(url, { headers: { authorization: `Bearer ${doorKey}` } });
  assert.match(await response.text(), /Busan/);
});

test("a door whose list of venues is older than its opening asks for its venue instead of guessing", async () => {
  const opening = await publish(["Seoul", "Jeju"]);
  const context = await newContext(browser, DESKTOP);
  const json = { venues: [{ venue: "Jeju", region: null }] };
  await context.route("**/v1/venues", (/** @type {Route} */ route) => route.fulfill({ json }));

  const door = await openConsole(context, service, { opening }, doorKey);
  assert.match(await door.innerText("#venue-question"), /Which venue/);
  assert.equal(await door.locator("#reference").count(), 0);
  await closeContexts(context);
});
