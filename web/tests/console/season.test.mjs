// Two overlapping weekly openings from end to end: a price rise, a broken seat, one door for two halls and both
// openings, and a cash refund on a later day.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DESKTOP,
  NEXT_YEAR,
  PHONE,
  SLOW_TRIAL,
  Service,
  applySchedule,
  assertAccessible,
  closeContexts,
  confirmDialog,
  createApiKey,
  csvFile,
  goToScreen,
  goToStep,
  hallFile,
  joinAndBook,
  launchBrowser,
  newContext,
  openConsole,
  pollOpening,
  publishDraft,
  runUsher,
  scanAtDoor,
  startDraft,
  submitField,
  tempDir,
  waitForText,
} from "../support/index.mjs";

const [CHANGEOVER, NEXT_DAY, LAST_DAY] = [14, 15, 20].map((day) => `${NEXT_YEAR}-06-${day}`);
const HEADER = ["Film", "Venue", "Hall", "Date", "Start", "End"];
const LAST_OF_WEEK_1 = ["Winter Train", "Star", "Hall 1", CHANGEOVER, "19:00", "21:00"];
const WEEK_1 = [HEADER, ["Paper Moons", "Star", "Hall 2", CHANGEOVER, "22:00", "23:50"], LAST_OF_WEEK_1];
/** Its first row repeats a showing of the first week by mistake. */
const WEEK_2 = [
  HEADER,
  LAST_OF_WEEK_1,
  ["Night Ferry", "Star", "Hall 2", CHANGEOVER, "19:20", "21:20"],
  ["Night Ferry", "Star", "Hall 1", LAST_DAY, "19:00", "21:00"],
];
const dataDir = tempDir();

/** Starts usher at 18:30 in Seoul on `day`. `signIn` opens the console on a device whose clock agrees. */
async function startDay(t, browser, day) {
  const aheadS = Math.round((Date.parse(`${day}T18:30+09:00`) - Date.now()) / 1_000);
  const service = await Service.start({
    USHER_DATA__DIR: dataDir,
    LD_PRELOAD: "/usr/$LIB/faketime/libfaketimeMT.so.1",
    FAKETIME: `+${aheadS}`,
    FAKETIME_DONT_FAKE_MONOTONIC: "1",
    FAKETIME_FORCE_MONOTONIC_FIX: "0",
  });
  t.after(() => service.stop());
  const { headers } = await fetch(`${service.base}/health/live`);
  assert.equal(new Date(headers.get("date")).toISOString().slice(0, 10), day, "libfaketime must be installed");
  async function signIn(device, query, key) {
    const context = await newContext(browser, { ...device, locale: "en-US" });
    await context.clock.setSystemTime(Date.now() + aheadS * 1_000);
    return openConsole(context, service, query, key);
  }
  return { service, signIn };
}

async function publishFirstWeek(page) {
  await startDraft(page, "week-1");
  await page.setInputFiles("[name=schedule]", csvFile("week-1.csv", WEEK_1));
  await applySchedule(page);
  await page.setInputFiles(
    "[name=layouts]",
    [1, 2].map((hall) => hallFile(`hall-${hall}.csv`, 3, ["Standard", "Standard"])),
  );
  await page.waitForSelector("[name=layouts]", { state: "detached" });
  await page.click("[rel=next]");
  await page.selectOption("[name=currency]", "KRW");
  await page.setInputFiles(
    "[name=prices]",
    csvFile("prices.csv", [
      ["Category", "Price"],
      ["Standard", 14_000],
    ]),
  );
  await waitForText(page, ".steps", "36 seats, ₩");
  await publishDraft(page);
}

async function publishNextWeek(page) {
  await goToScreen(page, "programme");
  await page.click("[name=next-opening]");
  await waitForText(page, "dialog", "B3");
  await confirmDialog(page);
  await page.fill("#new-opening [name=id]", "week-2");
  await goToStep(page, "when");
  await page.fill("[name=opens]", `${CHANGEOVER}T18:00`);
  await page.fill("[name=closes]", `${LAST_DAY}T23:00`);
  await goToStep(page, "hall");
  await page.setInputFiles("[name=schedule]", csvFile("week-2.csv", WEEK_2));
  await waitForText(page, ".schedule-result [role=alert]", /overlaps .*“week-1”/);
  await page.click("[name=keep_showings]");
  await applySchedule(page);
  await publishDraft(page);
}

async function raisePrice(page, hall) {
  await goToScreen(page, "hall");
  await page.click(`[data-showings] a:has-text("${hall}")`);
  await page.click("#hall [href*='screen=change']");
  await page.check("[value=prices]");
  await page.fill("[name=amount]", "15000");
  const form = await page.$("#changed");
  await page.check("[name=from-now-on]");
  await page.click("[name=change]");
  await confirmDialog(page);
  await form.waitForElementState("hidden");
}

/** Sells a seat of the showing on which Hall opens, and returns the booking reference. */
async function sellForCash(page, seat, price) {
  await goToScreen(page, "hall");
  await page.click(`[data-seat="${seat}"][data-state=free]`);
  await page.click("#seat [name=book]");
  await waitForText(page, "dialog .sale", `Total: ${price}`);
  await confirmDialog(page);
  await waitForText(page, "#answer", "Booked.");
  return /\w{3}-\w{4}/.exec(await page.innerText("#answer"))[0];
}

const waitForTill = (page, day, amounts) => waitForText(page, `#till tr[data-day="${day}"]`, amounts);

test(
  "two overlapping weeks share prices, a broken seat, a door and a till, and sell no seat twice",
  SLOW_TRIAL,
  async (t) => {
    const browser = await launchBrowser();
    t.after(() => browser.close());
    const { service, signIn } = await startDay(t, browser, CHANGEOVER);
    const page = await signIn(DESKTOP, { screen: "new-opening" });
    await publishFirstWeek(page);
    const inWeek1 = await sellForCash(page, "A1", "₩14,000");
    const returned = await sellForCash(page, "A2", "₩14,000");

    await submitField(page, "[name=seats]", "B3");
    await page.click("[name=block-future]");
    await page.fill("dialog [name=reason]", "broken");
    await confirmDialog(page);
    await waitForText(page, "#answer", "Blocked B3");
    for (const hall of ["Hall 1", "Hall 2"]) await raisePrice(page, hall);

    await publishNextWeek(page);
    const { showings } = await pollOpening(service, "week-2", "/showings");
    assert.deepEqual(
      showings.map(({ title, hall }) => `${title}, ${hall}`),
      ["Night Ferry, Hall 2", "Night Ferry, Hall 1"],
    );
    const sales = await pollOpening(service, "week-2", "/sales");
    assert.deepEqual(
      sales.showings.map(({ blocked }) => blocked),
      [0, 1],
    );
    await sellForCash(page, "A1", "₩15,000");
    const inWeek2 = await joinAndBook(service, "week-2", ["B3"], { showing: showings[0].showing });

    const door = await signIn(PHONE, {}, await createApiKey(service, "lobby", "door"));
    await door.waitForURL(/opening=week-1/);
    await door.click("[href*=entrance]");
    await waitForText(door, ".in", "0 of 4");
    assert.equal(await scanAtDoor(door, inWeek1), "admitted");
    await waitForText(door, ".destination", "Hall 1 19:00, Winter Train");
    await door.route("**/v1/**", (route) => route.abort());
    assert.equal(await scanAtDoor(door, inWeek2.reference), "unpaid");
    await door.click("[name=pay]");
    await waitForText(door, ".result", /^Admit 1Hall 2 19:20.*₩15,000 paid/);
    await door.setViewportSize(DESKTOP.viewport);
    await assertAccessible(door, "entrance-offline-desktop");
    await door.unroute("**/v1/**");
    await pollOpening(
      service,
      "week-2",
      `/bookings/${inWeek2.booking}`,
      ({ check_ins: entries = [] }) => entries.length === 1,
    );
    await goToScreen(page, "report");
    await waitForTill(page, CHANGEOVER, /₩58,000 ₩0 ₩58,000/);
    await closeContexts(page.context(), door.context());
    const deskKey = await createApiKey(service, "desk", "box-office");
    await service.stop();

    const nextDay = await startDay(t, browser, NEXT_DAY);
    const desk = await nextDay.signIn(DESKTOP, {}, deskKey);
    await desk.waitForURL(/opening=week-2/);
    await sellForCash(desk, "A1", "₩15,000");
    await goToScreen(desk, "find");
    await submitField(desk, "#wanted", returned);
    await desk.click("#find [name=cancel]");
    await confirmDialog(desk);
    await desk.click("dialog [name=cash]");
    await waitForText(desk, ".answer h2", "₩14,000 was refunded");
    await goToScreen(desk, "report");
    await waitForTill(desk, NEXT_DAY, /₩15,000 ₩14,000 ₩1,000/);
    await waitForTill(desk, CHANGEOVER, /₩58,000 ₩0 ₩58,000/);
    await closeContexts(desk.context());

    const audit = await runUsher(["audit", "check", "--log", dataDir]);
    assert.equal(audit.code, 0, audit.stderr);
    assert.doesNotMatch(audit.stdout + audit.stderr, /warning/i, "no hall may be on sale twice at one time");
  },
);
