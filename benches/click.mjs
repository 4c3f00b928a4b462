// @ts-check
// Measures the seat page of a large hall in Chromium: load time on a slow connection, and click latency during a sale.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/dist/usher node benches/click.mjs [SEATS...]

import { appendFileSync } from "node:fs";
import {
  DESKTOP,
  Service,
  closeContexts,
  largeHall,
  launchBrowser,
  newContext,
  waitForScene,
} from "../web/tests/support/index.mjs";

const HALL_SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [60_000];

/** @param {number[]} values */
const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
/**
 * Clicks `target` repeatedly and returns the median time from a click to the next paint. The Event Timing API does not
 * report events shorter than 16 ms, so the result is at least 16.
 * @param {import("playwright-core").Page} page @param {string | string[]} target
 */
async function medianClickLatencyMs(page, target, clickCount = 21) {
  await page.evaluate(() => {
    globalThis.clickDurations = [];
  });
  for (let i = 0; i < clickCount; i += 1) {
    await page
      .locator(typeof target === "string" ? target : target[i % target.length])
      .last()
      .click();
    await page.waitForTimeout(200);
  }
  const durations = await page.evaluate(() => globalThis.clickDurations);
  return Math.max(16, median([...durations, ...Array(Math.max(clickCount - durations.length, 0)).fill(0)]));
}

const service = await Service.start();
const browser = await launchBrowser();
for (const seatCount of HALL_SIZES) {
  const halls = largeHall(seatCount);
  const opening = await service.schedule({ opensInS: 25, halls, policy: { max_seats: 24 } });
  const context = await newContext(browser, DESKTOP);
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  let bytes = 0;
  await cdp.send("Network.enable");
  cdp.on("Network.loadingFinished", ({ encodedDataLength }) => {
    bytes += encodedDataLength;
  });
  // Throttles the connection like Chrome's "Slow 3G" preset.
  await cdp.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 400,
    downloadThroughput: 50_000,
    uploadThroughput: 50_000,
  });
  await page.goto(`${service.base}/openings/${opening}`);
  await waitForScene(page, "before");
  await page.click("#main-action");
  await waitForScene(page, "turn");
  const bytesWhileWaiting = bytes;
  const startedAt = Date.now();
  await page.click("#main-action");
  await page.waitForSelector("#map :is(.section, [data-seat][data-state=free])");
  const hallLoadMs = Date.now() - startedAt;
  const bytesAfterEntry = bytes - bytesWhileWaiting;
  await cdp.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 0,
    downloadThroughput: -1,
    uploadThroughput: -1,
  });
  const sectionCount = await page.locator("#map .section").count();
  let sectionLoadMs = null;
  if (sectionCount > 0) {
    const startedAt = Date.now();
    await page.locator("#map .section").nth(1).click();
    await page.waitForSelector("#map [data-seat][data-state=free]");
    sectionLoadMs = Date.now() - startedAt;
  }
  // Simulates other buyers, who hold 20 seats a second, including seats in the displayed section. They start at the
  // first seat, and the benchmark clicks the last free one.
  const seatIds = halls.plans.arena.zones.flatMap(({ rows }) =>
    rows.flatMap(({ seats }) => seats.map(({ seat_guid: id }) => id)),
  );
  const holdTimer = setInterval(
    () =>
      service.operate("PUT", `${opening}/holds/${crypto.randomUUID()}`, {
        showing: "evening",
        seats: [seatIds.shift()],
      }),
    50,
  );
  await page.waitForTimeout(2_000);
  await page.evaluate(() =>
    new PerformanceObserver((list) => {
      list.getEntries().forEach(({ name, duration }) => name === "click" && globalThis.clickDurations.push(duration));
    }).observe({ type: "event", durationThreshold: 16 }),
  );
  const selectMs = await medianClickLatencyMs(page, "#map [data-seat][data-state=free]");
  const zoomMs = await medianClickLatencyMs(page, ["#zoom-in", "#zoom-out"]);
  clearInterval(holdTimer);
  console.log(
    `${seatCount} seats: ${Math.round(bytesWhileWaiting / 1_000)} kB while waiting, ${Math.round(bytesAfterEntry / 1_000)} kB after; on slow 3G the hall stands ${hallLoadMs} ms after entering${sectionLoadMs === null ? "" : `, a section ${sectionLoadMs} ms after a click`}; a choice shows after ${selectMs} ms, a step of the zoom after ${zoomMs} ms`,
  );
  if (process.env.USHER_BENCH_RESULTS) {
    const result = {
      what: `Click on a ${seatCount.toLocaleString("en")}-seat map, median until it is painted`,
      usher: selectMs,
      unit: "ms",
    };
    appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(result)}\n`);
  }
  await closeContexts(context);
}
await browser.close();
await service.stop();
