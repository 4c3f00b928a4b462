// @ts-check
// What stays on a door's phone after its key has been signed out or revoked.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  OPERATOR_KEY,
  PHONE,
  closeContexts,
  createApiKey,
  inHours,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  signIn,
  startBrowserAndService,
  waitForText,
  waitUntil,
} from "../support/index.mjs";
import { publishOpening, sellSeats, showingOf } from "./venue-fixtures.mjs";

/** @import { BrowserContext, Page } from "playwright-core" */

const { service, browser } = await startBrowserAndService();
const showings = ["h1", "h2"].map((hall) => showingOf(hall, "Winter Train", hall, inHours(0.5), { venue: "Jeju" }));
await publishOpening(service, "week", showings);
const doorKey = await createApiKey(service, "north", "door");
const ALL_COPIES = ["door-openings/", "door/week/h1", "door/week/h2"];

const newPhone = () => newContext(browser, { ...PHONE, locale: "en-US" });

/** The names of everything in the console's IndexedDB. @param {Page} page @returns {Promise<string[]>} */
const storedNames = (page) =>
  page.evaluate(async () => {
    /** @param {IDBRequest} request @returns {Promise<any>} */
    const resultOf = (request) =>
      new Promise((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const database = await resultOf(indexedDB.open("usher-console"));
    return resultOf(database.transaction("kept").objectStore("kept").getAllKeys());
  });

/** @param {Page} page @param {string[]} names */
const waitForStored = (page, names) =>
  waitUntil(`the phone stores [${names}]`, async () => (await storedNames(page)).join() === names.join());

/** Opens a shared entrance, which stores both guest lists and the programme. @param {BrowserContext} phone */
async function openEntrance(phone) {
  const query = { screen: "door", opening: "week", entrance: 1, venue: "Jeju" };
  const door = await openConsole(phone, service, query, doorKey);
  await waitForStored(door, ALL_COPIES);
  return door;
}

/** @param {BrowserContext} phone */
async function openDoorOfHall1(phone, key = doorKey) {
  const door = await openConsole(phone, service, { screen: "door", opening: "week", showing: "h1" }, key);
  await waitForStored(door, ["door/week/h1"]);
  return door;
}

/** @param {Page} page */
async function signOut(page) {
  await page.click("#opening-menu summary");
  await page.click("#sign-out");
  await page.waitForSelector("#sign-in");
}

test("signing out deletes every guest list, and an unsent check-in is uploaded after the next sign-in", async () => {
  const [arrived, expected] = [
    await sellSeats(service, "week", "h1", ["A1"]),
    await sellSeats(service, "week", "h2", ["A1"]),
  ];
  await pollOpening(service, "week", `/bookings/${expected.booking}`);
  const door = await openEntrance(await newPhone());
  await waitForText(door, ".in", "0 of 2");
  await door.route("**/v1/**", (route) => route.abort());
  assert.equal(await scanAtDoor(door, arrived.reference), "admitted");

  await signOut(door);

  assert.deepEqual(await storedNames(door), []);
  const kept = await door.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  assert.ok(kept.includes(arrived.reference) && !kept.includes(expected.reference) && !kept.includes(doorKey), kept);

  await door.unroute("**/v1/**");
  await signIn(door, doorKey);
  await pollOpening(service, "week", `/bookings/${arrived.booking}`, ({ check_ins: entries }) => entries?.length === 1);
  await waitForStored(door, ALL_COPIES);
  await closeContexts(door.context());
});

test("a door that is still signed in stores its list again after another tab has signed out", async () => {
  const { booking, reference } = await sellSeats(service, "week", "h1", ["A2"]);
  await pollOpening(service, "week", `/bookings/${booking}`);
  const phone = await newPhone();
  const door = await openDoorOfHall1(phone);
  await door.waitForSelector(".fragile", { state: "detached" });

  await signOut(await openConsole(phone, service, { screen: "lists", opening: "week" }));

  await waitForStored(door, ["door/week/h1"]);
  await door.route("**/v1/**", (route) => route.abort());
  await door.reload();
  await door.waitForSelector(".net[data-alone=true]");
  assert.equal(await scanAtDoor(door, reference), "admitted");
  await closeContexts(phone);
});

test("revoking the key of an open door deletes its guest list", async () => {
  const door = await openDoorOfHall1(await newPhone(), await createApiKey(service, "lost", "door"));

  const headers = { authorization: `Bearer ${OPERATOR_KEY}` };
  assert.ok((await fetch(`${service.base}/v1/keys/lost`, { method: "DELETE", headers })).ok);

  await waitForStored(door, []);
  await closeContexts(door.context());
});
