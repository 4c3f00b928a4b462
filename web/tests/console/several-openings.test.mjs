// Tests the door and the box office while several openings are current.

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
  goToScreen,
  inHours,
  joinAndBook,
  krw,
  newContext,
  oneSmallHall,
  openConsole,
  openPage,
  pollOpening,
  scanAtDoor,
  startBrowserAndService,
  submitField,
  waitForText,
} from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

/** Publishes an opening. Each showing lasts two hours, and is given as `[id, hours from now, hall, venue]`. */
async function publish(opening, showings, usualVenue = "Gangnam") {
  const { plans, details } = oneSmallHall();
  await service.operate("PUT", opening, {
    title: "Star Cinema",
    rehearsal: opening.startsWith("rehearsal-"),
    opens_at: inHours(0),
    closes_at: inHours(1),
    policy: { payment: "none" },
    plans: {
      h1: { ...plans.small, name: "Hall 1" },
      h2: { ...plans.small, name: "Hall 2" },
      h3: { ...plans.small, name: "Hall 3" },
    },
    details: { h1: details.small, h2: { ...details.small, kinds: { A2: "wheelchair" } }, h3: details.small },
    showings: showings.map(([showing, hours, hall = 1, venue = usualVenue]) => ({
      showing,
      title: "Winter Train",
      plan: `h${hall}`,
      venue,
      starts_at: inHours(hours),
      ends_at: inHours(hours + 2),
    })),
  });
}

async function hold(opening, showing, seat) {
  const id = randomUUID();
  await service.operate("PUT", `${opening}/holds/${id}`, { showing, seats: [seat] });
  return id;
}

const confirm = (opening, id, payment = "cash") =>
  service.operate("PUT", `${opening}/bookings/${randomUUID()}`, { hold: id, payment_reference: payment });

/** Sells a seat at the box office, and returns the booking with its code. */
async function sell(opening, showing, seat) {
  const booked = await confirm(opening, await hold(opening, showing, seat));
  await pollOpening(service, opening, `/bookings/${booked.booking}`);
  return { ...booked, ...(await service.operate("POST", `${opening}/bookings/${booked.booking}/code`)), opening };
}

const waitForCheckIns = ({ opening, booking }, count) =>
  pollOpening(service, opening, `/bookings/${booking}`, ({ check_ins: entries = [] }) => entries.length === count);

/** A phone without the functions that Safari 15.4 lacks, the oldest browser in the manual. */
async function oldPhone() {
  const context = await newContext(browser, { ...PHONE, locale: "en-US" });
  await context.addInitScript(() => {
    for (const name of ["toSorted", "toReversed", "toSpliced", "with"]) delete Array.prototype[name];
    for (const name of ["timeout", "any"]) delete AbortSignal[name];
    for (const type of [Object, Map]) delete type.groupBy;
    delete Promise.withResolvers;
    delete HTMLFormElement.prototype.requestSubmit;
    if (crypto.subtle) crypto.subtle.importKey = () => Promise.reject(new Error("no Ed25519"));
  });
  return context;
}

// All openings are published first, because the server caches their list for a second.
await publish("door-1", [
  ["past", -3],
  ["soon", 0.25],
  ["tonight", 5],
  ["away", 0.5, 1, "Hongdae"],
]);
await publish("door-2", [["soon", 0.5, 2]]);
await publish("rehearsal-1700000000", [["soon", 0.1]]);
await publish("stored-1", [["evening", 5]], "Sinchon");
await publish("stored-2", [["evening", 1]], "Sinchon");
await publish("desk-0", [["past", -100]], "Jamsil");
await publish(
  "desk-1",
  [
    ["past", -30],
    ["next", 3],
    ["later", 6],
    ["other-hall", 7, 2],
  ],
  "Jamsil",
);
await publish(
  "desk-2",
  [
    ["next", 170],
    ["kept", 175],
    ["away", 180, 1, "Hongdae"],
  ],
  "Jamsil",
);
await publish("tills", [["evening", 5, 3]]);
const closed = await service.operate("POST", "door-1/close");
await pollOpening(service, "door-1", `?after=${closed.as_of}`);

test("a shared entrance admits its venue's showings of all openings, also offline, and leaves the rest to staff", async () => {
  const inHall1 = await sell("door-1", "soon", "A1");
  const inHall2 = await sell("door-2", "soon", "A1");
  const offline = await sell("door-2", "soon", "A2");
  const early = await sell("door-1", "tonight", "A1");
  const laterOffline = await sell("door-1", "tonight", "A2");
  const refused = [
    [await sell("door-1", "past", "A1"), "late"],
    [await sell("door-1", "away", "A1"), "other-venue"],
    [await sell("rehearsal-1700000000", "soon", "A1"), "other-event"],
    [await sell("tills", "evening", "D1"), "other-event"],
  ];
  const context = await oldPhone();
  const door = await openConsole(
    context,
    service,
    {},
    await createApiKey(service, "lobby", "door", ["door-", "rehearsal-"]),
  );
  await door.selectOption("#own-venue", "Gangnam");
  await door.waitForURL(/opening=door-1&showing=soon/);
  assert.equal(await scanAtDoor(door, inHall2.code), "elsewhere");
  await waitForText(door, ".result", /^Wrong showingHall 2/);

  await door.click("[href*=entrance]");
  await waitForText(door, ".net", "4 of 4");
  await waitForText(door, ".window", /start by \d\d:\d\d/);
  assert.equal(await scanAtDoor(door, inHall1.code), "admitted");
  assert.equal(await scanAtDoor(door, inHall2.reference), "admitted");
  await waitForText(door, ".result", /^Admit 1Hall 2 .*Winter Train.*A1/);
  await assertAccessible(door, "entrance-admitted-phone");
  assert.equal(await scanAtDoor(door, "K7M"), "unknown");
  for (const [{ code }, outcome] of refused) assert.equal(await scanAtDoor(door, code), outcome);
  assert.equal(await scanAtDoor(door, early.reference), "early");
  await assertAccessible(door, "entrance-early-phone");
  await door.click("[name=admit-anyway]");
  await door.waitForSelector("[data-result=admitted]");

  await door.waitForSelector(".fragile", { state: "detached" });
  await door.route("**/v1/**", (route) => route.abort());
  await door.selectOption("#own-venue", "Hongdae");
  await door.waitForSelector("#answer.refused");
  assert.equal(await door.inputValue("#own-venue"), "Gangnam", "an offline door keeps its venue");
  await door.reload();
  await door.waitForSelector(".net[data-alone=true]");
  for (const [{ code }, outcome] of refused) assert.equal(await scanAtDoor(door, code), outcome);
  assert.equal(await scanAtDoor(door, inHall2.code), "already");
  assert.equal(await scanAtDoor(door, offline.reference), "admitted");
  await waitForText(door, ".special-seats", "Wheelchair space: Floor A2");
  assert.equal(await scanAtDoor(door, offline.code), "already");
  await door.clock.setSystemTime(Date.parse(inHours(5)));
  assert.equal(await scanAtDoor(door, laterOffline.code), "admitted");
  await door.unroute("**/v1/**");
  for (const ticket of [inHall1, inHall2, early, offline, laterOffline]) await waitForCheckIns(ticket, 1);
  for (const [ticket] of refused) await waitForCheckIns(ticket, 0);
  await closeContexts(context);
});

test("staff choose the showing of a reference that two openings have", async () => {
  const meant = await sell("door-1", "soon", "B1");
  const twin = await sell("door-2", "soon", "B1");
  const context = await oldPhone();
  // References are random, so the collision has to be staged.
  await context.route(`**/door-2/bookings/${meant.reference}`, (route) =>
    route.continue({ url: route.request().url().replace(meant.reference, twin.reference) }),
  );
  const door = await openConsole(
    context,
    service,
    { entrance: 1, venue: "Gangnam" },
    await createApiKey(service, "side", "door", ["door-"]),
  );
  assert.equal(await scanAtDoor(door, meant.reference), "ambiguous");
  await waitForText(door, ".result", /Hall 1.*Hall 2/);
  await assertAccessible(door, "entrance-ambiguous-phone");
  await door.click("[name=admit-anyway][value=door-1]");
  await waitForText(door, "[data-result=admitted]", "Hall 1");
  await waitForCheckIns(meant, 1);
  await waitForCheckIns(twin, 0);
  await closeContexts(context);
});

test("a door uploads what 0.5.0 stored offline for another opening, and says why a payment was not recorded", async () => {
  const { booking, reference } = await joinAndBook(service, "stored-1", ["A1"]);
  const at = inHours(0);
  const checkIn = {
    id: randomUUID(),
    at,
    door: "north",
    seats: [],
    showing: "evening",
    shown: { reference },
    reference,
  };
  const payment = { id: randomUUID(), at, booking, reference, amount: krw(18_000) };
  const lost = { ...payment, id: randomUUID(), booking: randomUUID(), reference: "K7M-4QXA" };
  const context = await oldPhone();
  const earlierTab = await openPage(context, `${service.base}/console`);
  await earlierTab.evaluate((records) => Object.assign(localStorage, records), {
    [`usher-door/stored-1/${checkIn.id}`]: JSON.stringify(checkIn),
    [`usher-door-payment/stored-1/${payment.id}`]: JSON.stringify(payment),
    [`usher-door-payment/stored-1/${lost.id}`]: JSON.stringify(lost),
  });
  const door = await openConsole(context, service, {}, await createApiKey(service, "north", "door", ["stored-"]));
  await door.waitForURL(/opening=stored-2/);
  assert.ok((await waitForCheckIns({ opening: "stored-1", booking }, 1)).paid_at);
  await waitForText(door, ".unrecorded", /K7M-4QXA.*₩18,000: Booking not found/);

  const cancelled = await joinAndBook(service, "stored-2", ["A1"]);
  assert.equal(await scanAtDoor(door, cancelled.reference), "unpaid");
  await service.operate("DELETE", `stored-2/bookings/${cancelled.booking}`);
  await door.click("[name=pay]");
  await waitForText(door, ".result", "not recorded. The booking was cancelled");
  await door.click("[href$='by=reference']");
  await door.waitForSelector(".ticks");
  await closeContexts(context);
});

test("the box office starts at the next showing, blocks a broken seat in its hall, and finds bookings in any opening", async () => {
  const thisWeek = await sell("desk-1", "next", "D1");
  const nextWeek = await sell("desk-2", "next", "D1");
  await sell("desk-2", "next", "B2");
  await service.operate("PATCH", "desk-2/showings/kept/seats", { block: ["B1"], reason: "camera" });
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, {}, await createApiKey(service, "desk", "box-office", ["desk-"]));
  await waitForText(page, "#call", "71 seats left");
  assert.equal((await pollOpening(service, "desk-1", "/sales?only=next")).seats_left, 71);
  await waitForText(page, "[data-showing=past] p", "over");
  await goToScreen(page, "hall");
  await page.waitForSelector("[data-showings] [aria-current][href$='desk-1&showing=next']");
  await waitForText(page, "[href$='showing=past'] span", "over");

  const waitForBlocked = (opening, counts) =>
    pollOpening(
      service,
      opening,
      "/sales",
      ({ showings }) => showings.map(({ blocked }) => blocked).join() === counts.join(),
    );
  await submitField(page, "[name=seats]", "B1, B2");
  await page.click("[name=block-future]");
  await page.fill("dialog [name=reason]", "broken");
  await assertAccessible(page, "block-future");
  await confirmDialog(page);
  await waitForText(page, "dialog", /Not blocked in 1 showing.*Sold or held: B2/);
  await assertAccessible(page, "block-future-exceptions");
  await page.click("dialog [value=no]");
  await waitForBlocked("desk-1", [0, 2, 2, 0]);
  await waitForBlocked("desk-2", [1, 2, 0]);
  await page.click("[name=free-future]");
  await confirmDialog(page);
  await waitForText(page, "#answer", "Back on sale in this hall");
  await waitForBlocked("desk-1", [0, 0, 0, 0]);
  await waitForBlocked("desk-2", [0, 1, 0]);

  await goToScreen(page, "find");
  for (const [query, { reference }] of [
    [nextWeek.reference, nextWeek],
    [thisWeek.code, thisWeek],
  ]) {
    await submitField(page, "#wanted", query);
    await waitForText(page, ".answer h2", reference);
  }
  await submitField(page, "#wanted", "D1");
  await page.click(`.results a:has-text("${nextWeek.reference}")`);
  await waitForText(page, ".answer h2", nextWeek.reference);
  assert.deepEqual(await page.locator(".results b").allTextContents(), [thisWeek.reference, nextWeek.reference]);
  await assertAccessibleFullPage(page, "find-two-openings");

  await goToScreen(page, "hall");
  await page.waitForSelector("[data-showings] [aria-current][href$='desk-1&showing=next']");
  await closeContexts(context);
});

test("a till learns that a hold was booked or changed while its dialog was open", async () => {
  const context = await newContext(browser, DESKTOP);
  const page = await openConsole(context, service, { screen: "hall", opening: "tills" });
  const applied = async (command) => pollOpening(service, "tills", `/holds?after=${(await command).as_of}`);
  const justBeforeThisTill = (command) =>
    page.route("**/bookings/*", (route) => command().then(() => route.continue()), { times: 1 });
  for (const [seat, otherTill, expected] of [
    ["A1", (id) => applied(confirm("tills", id)), "Already booked at another till, as"],
    ["A2", (id) => applied(service.operate("PATCH", `tills/holds/${id}`, { seats: ["C2"] })), "Nothing was booked"],
    ["A3", (id) => justBeforeThisTill(() => confirm("tills", id, "operator")), "Already booked at another till, as"],
    ["A4", (id) => justBeforeThisTill(() => confirm("tills", id)), "listed under Refunds"],
  ]) {
    const id = await hold("tills", "evening", seat);
    await page.click(`[data-seat=${seat}][data-state=held]`);
    await page.click("#seat [name=book]");
    await otherTill(id);
    await confirmDialog(page);
    await waitForText(page, "#answer.refused", expected);
  }
  const { refunds } = await pollOpening(service, "tills", "/refunds", ({ total }) => total > 0);
  assert.deepEqual(
    refunds.map(({ seats }) => seats),
    [["A4"]],
  );
  await closeContexts(context);
});
