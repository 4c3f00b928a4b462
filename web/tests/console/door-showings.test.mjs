// @ts-check
// Tests that the door screen and the seat search distinguish a cinema's halls, in a week of 280 showings.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  assertAccessible,
  closeContexts,
  inHours,
  joinAndBook,
  newContext,
  oneSmallHall,
  openConsole,
  scanAtDoor,
  startBrowserAndService,
  submitField,
  waitForState,
  waitForText,
} from "../support/index.mjs";

const SMALL_PHONE = { viewport: { width: 390, height: 664 }, locale: "en-US" };
const HALLS = [1, 2, 3, 4, 5, 6, 7, 12];
const { service, browser } = await startBrowserAndService();

/** One film in eight halls, 35 times each. The showings `s0` to `s9` are past, and `s10` starts in two hours. */
function week() {
  const { plans, details } = oneSmallHall();
  const film = { title: "Winter Train", titles: { ko: "겨울 열차" }, time_zone: "Asia/Seoul" };
  const startTimes = Array.from({ length: 35 }, (_, slot) => inHours(2 + (slot - 10) * 4.8));
  return {
    plans: Object.fromEntries(HALLS.map((hall) => [`h${hall}`, { ...plans.small, name: `Hall ${hall}` }])),
    details: Object.fromEntries(HALLS.map((hall) => [`h${hall}`, details.small])),
    showings: HALLS.flatMap((hall) =>
      startTimes.map((at, slot) => ({ showing: `h${hall}-s${slot}`, ...film, plan: `h${hall}`, starts_at: at })),
    ),
  };
}

const halls = week();
const opening = await service.schedule({ opensInS: 0, halls });
await waitForState(service, opening, "", "open");
const [inHall1, inHall2, inHall12] = await Promise.all(
  [1, 2, 12].map((hall) => joinAndBook(service, opening, ["B3"], { showing: `h${hall}-s10`, payment: `card-${hall}` })),
);

test("the door offers the next showings first, and sends a guest to the hall on the ticket", async () => {
  const context = await newContext(browser, SMALL_PHONE);
  const door = await openConsole(context, service, { screen: "door", opening });
  const offered = () => door.locator("#door option").evaluateAll((all) => all.map((it) => it.getAttribute("value")));
  assert.deepEqual((await offered()).slice(0, 8).sort(), HALLS.map((hall) => `h${hall}-s10`).sort());

  await door.fill("[name=showing-search]", "hall 1");
  const labels = await door.locator("#door option").allTextContents();
  assert.equal(labels.filter((label) => label.endsWith(", Hall 1 · Winter Train")).length, 35, labels.join("\n"));
  assert.equal(await door.getAttribute("optgroup[label=Earlier] option", "value"), "h1-s9");
  await door.selectOption("#door select", "h1-s10");
  await waitForText(door, ".in", "0 of 1");

  const time = new Date(halls.showings[10].starts_at)
    .toLocaleTimeString("en-GB", { timeZone: "Asia/Seoul" })
    .slice(0, 5);
  const directions = new RegExp(`^Wrong showingHall 2, .*${time}.*Winter Train · Hall 2`);
  assert.equal(await scanAtDoor(door, inHall2.reference), "elsewhere");
  await waitForText(door, ".result", directions);
  await assertAccessible(door, "door-wrong-showing-phone");
  assert.equal(await scanAtDoor(door, inHall1.reference), "admitted");

  const { code } = await inHall2.send("POST", `bookings/${inHall2.booking}/code`);
  await context.setOffline(true);
  assert.equal(await scanAtDoor(door, code), "elsewhere");
  await waitForText(door, ".result", directions);
  await closeContexts(context);
});

test("the door names the venue of a ticket for another venue with the same hall name and time", async () => {
  const { plans, details } = oneSmallHall();
  const [film, venues] = [{ title: "Winter Train", plan: "small", starts_at: inHours(2) }, ["Gangnam", "Hongdae"]];
  const showings = venues.map((venue) => ({ ...film, showing: venue.toLowerCase(), venue }));
  const chain = await service.schedule({
    opensInS: 0,
    halls: { plans: { small: { ...plans.small, name: "Hall 1" } }, details, showings },
  });
  const { reference } = await joinAndBook(service, chain, ["B3"], { showing: "hongdae" });
  const context = await newContext(browser, SMALL_PHONE);
  const door = await openConsole(context, service, { screen: "door", opening: chain, showing: "gangnam" });
  assert.equal(await scanAtDoor(door, reference), "elsewhere");
  await waitForText(door, ".result", /^Wrong venueHongdae · Hall 1, /);
  await assertAccessible(door, "door-wrong-venue-phone");
  await closeContexts(context);
});

test("a seat search that names a hall finds seats only in that hall", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "find", opening });
  for (const [query, { reference }] of [
    ["Hall 1 B3", inHall1],
    ["겨울 hall 2, b3", inHall2],
    ["Hall 12 B3", inHall12],
  ]) {
    await submitField(page, "#wanted", query);
    await waitForText(page, ".answer h2", reference);
    assert.deepEqual(await page.locator(".matches b").allTextContents(), [reference], query);
  }
  await closeContexts(context);
});
