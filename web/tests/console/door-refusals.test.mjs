// @ts-check
// What a door says of a ticket that it does not admit, online and offline, and that a second tap undoes nothing.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import {
  OPERATOR_KEY,
  assertAccessible,
  closeContexts,
  createApiKey,
  inHours,
  joinAndBook,
  newContext,
  openConsole,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  waitForText,
} from "../support/index.mjs";
import { publishOpening, sellSeats, showingOf } from "./venue-fixtures.mjs";

/** @import { Page } from "playwright-core" */

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US" };
const { service, browser } = await startBrowserAndService();

/** @param {string} id @param {number} hall @param {number} hours From now */
const film = (id, hall, hours, venue = "Gangnam") =>
  showingOf(id, "Winter Train", `h${hall}`, inHours(hours), { venue });

// All openings are published first, because the server caches their list for a second.
await publishOpening(service, "gangnam-week", [
  film("running", 1, -1.5),
  film("soon", 2, 0.5),
  film("delayed", 4, 0.5),
  film("tonight", 3, 5),
  film("unpaid", 5, 5),
]);
await publishOpening(service, "national", [film("concert", 7, 0.5), film("jeju", 7, 0.5, "Jeju")]);
const venueKey = await createApiKey(service, "gangnam", "door", ["gangnam-", "national@Gangnam"]);

/** Sells a seat, and returns the booking with its code. @param {string} opening @param {string} showing @param {string} seat */
async function sell(opening, showing, seat) {
  const { booking, reference } = await sellSeats(service, opening, showing, [seat]);
  const path = `${opening}/bookings/${booking}`;
  return { path, reference, code: (await service.operate("POST", `${path}/code`)).code };
}

/** @param {{path: string}} old @param {string} opening @param {string} showing @param {string} seat */
async function exchange({ path }, opening, showing, seat) {
  const { hold } = await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats: [seat] });
  await service.operate("PUT", `${path}/exchanges/${randomUUID()}`, { opening, hold });
}

/** @param {object} query */
async function openDoor(query, key = venueKey) {
  const door = await openConsole(await newContext(browser, SMALL_PHONE), service, query, key);
  await waitForText(door, ".net", "saved on this device");
  return door;
}

/** @param {Page} door */
async function reloadOffline(door) {
  await door.waitForSelector(".fragile", { state: "detached" });
  await door.route("**/v1/**", (route) => route.abort());
  await door.reload();
  await door.waitForSelector(".net[data-alone=true]");
}

/** @param {Page} door @param {string} text @param {RegExp} expected */
async function assertResult(door, text, expected) {
  await scanAtDoor(door, text);
  assert.match((await door.textContent(".result")) ?? "", expected);
}

test("a showing's door names the hall and time of a ticket of another opening, and of an exchanged one", async () => {
  const valid = await sell("gangnam-week", "soon", "A1");
  const exchangedForHere = await sell("gangnam-week", "soon", "A2");
  const exchangedAway = await sell("national", "concert", "A1");
  await exchange(exchangedForHere, "national", "concert", "A2");
  await exchange(exchangedAway, "gangnam-week", "soon", "A3");
  await pollOpening(service, "national", "/bookings?state=cancelled", ({ total }) => total === 1);
  const toHall2 = /^Wrong showingHall 2, .*\d\d:\d\d/;
  const exchangedForHall2 = /^ExchangedHall 2, .*\d\d:\d\dThe new ticket is for .*Winter Train/;

  const door = await openDoor({ opening: "national", showing: "concert" });
  await assertResult(door, valid.reference, toHall2);
  await assertResult(door, exchangedForHere.code, /^ExchangedHall 7/);
  await assertResult(door, exchangedAway.reference, exchangedForHall2);
  await assertAccessible(door, "door-exchanged-phone");

  await door.waitForFunction(() => Object.keys(localStorage).some((key) => key.includes("door-openings")));
  await reloadOffline(door);
  await assertResult(door, valid.code, toHall2);
  await assertResult(door, exchangedAway.code, exchangedForHall2);

  const { check_ins: checkIns } = await pollOpening(service, "gangnam-week", `/bookings/${valid.reference}`);
  assert.equal(checkIns, undefined, "the ticket must stay unused");
  await closeContexts(door.context());
});

test("a shared entrance says that a ticket has ended before it says that it is too early", async () => {
  const [cancelled, exchanged, reissued] = await Promise.all(
    ["A1", "A2", "A3"].map((seat) => sell("gangnam-week", "tonight", seat)),
  );
  await service.operate("DELETE", cancelled.path);
  await exchange(exchanged, "gangnam-week", "running", "A1");
  await service.operate("DELETE", `${reissued.path}/code`);
  const valid = await sell("gangnam-week", "tonight", "A4");

  const door = await openDoor({ entrance: 1, venue: "Gangnam" });
  await waitForText(door, ".net", "6 of 6");
  const assertResults = async () => {
    await assertResult(door, cancelled.code, /^Cancelled/);
    await assertResult(door, exchanged.reference, /^ExchangedHall 1/);
    await assertResult(door, reissued.code, /^Ticket reissued/);
    await assertResult(door, valid.code, /^Too earlyHall 3/);
  };

  await assertResults();
  await reloadOffline(door);
  await assertResults();
  await closeContexts(door.context());
});

test("a shared entrance admits until a showing ends, and shows the server's refusal of a postponed one", async () => {
  const latecomer = await sell("gangnam-week", "running", "A2");
  const postponed = await sell("gangnam-week", "delayed", "A1");
  const door = await openDoor({ entrance: 1, venue: "Gangnam" });
  assert.equal(await scanAtDoor(door, latecomer.code), "admitted");

  // The door keeps the old programme.
  await door.route("**/showings?*", (route) => route.abort());
  await service.operate("PATCH", "gangnam-week/showings/delayed", { starts_at: inHours(3), ends_at: inHours(5) });
  assert.equal(await scanAtDoor(door, postponed.code), "early");

  await door.click("[name=admit-anyway]");
  await door.waitForSelector("[data-result=admitted]");
  await closeContexts(door.context());
});

test("Undo does not appear where staff have just tapped to admit", async () => {
  const door = await openDoor({ opening: "gangnam-week", showing: "unpaid" });
  const boxesOf = (/** @type {string} */ selector) =>
    door.locator(selector).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));

  // The result grows downwards on a short screen, and upwards on a tall one.
  for (const { name, height, seats } of [
    { name: "pay", height: 664, seats: ["A1"] },
    { name: "pay", height: 1_000, seats: ["A2"] },
    { name: "admit-unpaid", height: 664, seats: ["A3", "A4"] },
  ]) {
    const { reference } = await joinAndBook(service, "gangnam-week", seats, { showing: "unpaid" });
    await door.setViewportSize({ ...SMALL_PHONE.viewport, height });
    assert.equal(await scanAtDoor(door, reference), "unpaid");
    const tapped = await boxesOf(`.result [name=${name}]`);
    await door.click(`.result [name=${name}]`);
    await door.waitForSelector("[data-result=admitted]");

    const [undo] = await boxesOf(".result [name=undo]");
    assert.ok(
      tapped.every(({ top }) => undo.bottom < top),
      `Undo at ${JSON.stringify(undo)} must be above ${JSON.stringify(tapped)}`,
    );
    await assertAccessible(door, `door-undo-after-${name}-phone`);
  }
  await closeContexts(door.context());
});

test("a door whose key was revoked says so, and no longer admits from its list", async () => {
  const ticket = await sell("gangnam-week", "soon", "A4");
  const door = await openDoor(
    { opening: "gangnam-week", showing: "soon" },
    await createApiKey(service, "lost", "door"),
  );
  await door.route("**/v1/**", (route) => route.abort());
  await door.waitForSelector(".net[data-alone=true]");

  const headers = { authorization: `Bearer ${OPERATOR_KEY}` };
  assert.ok((await fetch(`${service.base}/v1/keys/lost`, { method: "DELETE", headers })).ok);
  await door.unroute("**/v1/**");
  await door.waitForSelector(".net[data-alone=false]", { state: "attached" });

  await assertResult(door, ticket.code, /^Not recordedThis key is not valid, or has been revoked/);
  await assertAccessible(door, "door-revoked-phone");
  await closeContexts(door.context());
});
