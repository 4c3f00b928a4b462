// Tests the seat page with irregular real-world plans: floors with the same row names, tables, a stage at the bottom,
// and overlapping blocks.

import assert from "node:assert/strict";
import { test } from "node:test";
import { DESKTOP, inHours, joinAndEnter, newContext, openPage, startBrowserAndService } from "../support/index.mjs";

const { service, browser } = await startBrowserAndService();

const seatRow = (zone, name, y, { count = 4, ...fields } = {}) => ({
  row_number: name,
  position: { x: 0, y },
  ...fields,
  seats: Array.from({ length: count }, (_, i) => ({
    seat_guid: `${zone}-${name}-${i + 1}`,
    seat_number: `${i + 1}`,
    position: { x: 25 * i, y: 0 },
  })),
});
const planWithZones = (zones) => ({ name: "Theatre", categories: [], zones, size: { width: 400, height: 400 } });

/** Schedules an opening with the given zones and showings, and returns a page that has entered its seat window. */
async function openSeatWindow(
  zones,
  showings = [{ showing: "evening", title: "Evening", starts_at: inHours(24), plan: "theatre" }],
) {
  const opening = await service.schedule({
    opensInS: 1,
    policy: { sold_until_s: 0 },
    halls: { plans: { theatre: planWithZones(zones) }, details: {}, showings },
  });
  const page = await openPage(await newContext(browser, DESKTOP), `${service.base}/openings/${opening}`);
  await joinAndEnter(page);
  await page.waitForSelector("[data-seat][data-state=free]");
  return page;
}

const holdAndReadHeading = async (page) => {
  await page.click("#hold");
  return page.locator("#held h2").textContent();
};

test("when two floors both have a row A, seat labels and the hold name the floor", async () => {
  const page = await openSeatWindow([
    { name: "Stalls", position: { x: 0, y: 0 }, rows: [seatRow("st", "A", 0)] },
    { name: "Balcony", position: { x: 0, y: 100 }, rows: [seatRow("ba", "A", 0)] },
  ]);
  await page.click("[data-seat=ba-A-1]");
  assert.match(await page.getAttribute("[data-seat=ba-A-1]", "aria-label"), /^Balcony, row A, seat 1/);
  assert.equal(await holdAndReadHeading(page), "Held for you: Balcony A1");
});

test("seats at a table use the plan's custom row and seat labels", async () => {
  const page = await openSeatWindow([
    {
      name: "",
      position: { x: 0, y: 0 },
      rows: [seatRow("t", "3", 0, { row_label: "Table %s", seat_label: "Chair %s" })],
    },
  ]);
  await page.click("[data-seat=t-3-2]");
  assert.match(await page.getAttribute("[data-seat=t-3-2]", "aria-label"), /^Table 3, Chair 2/);
  assert.equal(await holdAndReadHeading(page), "Held for you: Table 3 Chair 2");
});

test("when the stage is drawn at the bottom, best seats are measured from there", async () => {
  const stage = {
    shape: "rectangle",
    color: "#cccccc",
    position: { x: 0, y: 150 },
    rectangle: { width: 75, height: 30 },
    text: { text: "Stage", position: { x: 37, y: 15 } },
  };
  const rows = ["A", "B", "C", "D"].map((name, i) => seatRow("m", name, 25 * i));
  const page = await openSeatWindow([{ name: "", position: { x: 0, y: 0 }, rows, areas: [stage] }]);
  assert.deepEqual(await page.locator("#map .area-text").allTextContents(), ["Stage"]);
  assert.equal(await page.locator("#map .screen").count(), 0, "a hall with a stage must not show a screen");
  await page.click("#best-fewer");
  await page.click("#best-take");
  // The best row is two thirds of the way back from the stage: row B here, but row C if the stage were at the top.
  assert.match(await page.locator("#held h2").textContent(), /: B\d$/);
  await page.click("#second-action");
  await page.locator("[data-seat=m-B-1]").focus();
  await page.keyboard.press("ArrowDown");
  assert.equal(await page.evaluate(() => document.activeElement.dataset.seat), "m-C-1");
});

test("blocks that overlap in the plan are drawn without overlap", async () => {
  const block = (name, x) => ({
    name,
    position: { x, y: 0 },
    rows: [seatRow(name, "1", 0, { count: 12 }), seatRow(name, "2", 25, { count: 12 })],
  });
  const page = await openSeatWindow([block("Left", 0), block("Right", 150)]);
  const overlapCount = await page.evaluate(() => {
    const boxes = [...document.querySelectorAll("#map .seat .shape")].map((seat) => seat.getBoundingClientRect());
    const overlap = (a, b) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    return boxes.filter((box, i) => boxes.some((other, j) => i !== j && overlap(box, other))).length;
  });
  assert.equal(overlapCount, 0);
});

test("start times are shown in the venue's time zone, and a started showing is not offered", async () => {
  const zones = [{ name: "", position: { x: 0, y: 0 }, rows: [seatRow("m", "A", 0)] }];
  const page = await openSeatWindow(zones, [
    { showing: "begun", title: "Afternoon", starts_at: inHours(-1), plan: "theatre" },
    { showing: "late", title: "Late", starts_at: "2035-12-24T10:00:00Z", time_zone: "Asia/Seoul", plan: "theatre" },
  ]);
  assert.match(await page.textContent("#showing"), /Mon, Dec 24, 2035, 7:00.PM \(GMT\+9\)/);
  assert.ok(await page.isDisabled("#showing"), "one showing needs no programme");
});
