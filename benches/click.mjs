// @ts-check
// The seat page in large halls, in Chromium: loading on a slow connection, and clicks while others buy.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/release/usher node benches/click.mjs [SEATS...]

import { appendFileSync } from "node:fs";
import { DESKTOP, Service, done, largeHall, launch, scene, visitor } from "../web/tests/support/index.mjs";

const SIZES = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [60_000];
const TARGET_MS = 50;

/** @param {number[]} values */
const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
/** From each click on `target` until what it does is seen, as browsers measure it. They
 * tell nothing of what takes less than 16 ms.
 * @param {import("playwright-core").Page} page @param {string | string[]} target */
async function clicks(page, target, times = 21) {
  await page.evaluate(() => { globalThis.took = []; });
  for (let i = 0; i < times; i += 1) {
    await page.locator(typeof target === "string" ? target : target[i % target.length]).last().click();
    await page.waitForTimeout(200);
  }
  const took = await page.evaluate(() => globalThis.took);
  return Math.max(16, median([...took, ...Array(Math.max(times - took.length, 0)).fill(0)]));
}

const service = await Service.start();
const browser = await launch();
for (const count of SIZES) {
  const halls = largeHall(count);
  const opening = await service.schedule({ opensInS: 25, halls, policy: { max_seats: 24 } });
  const context = await visitor(browser, DESKTOP);
  const page = await context.newPage();
  const client = await context.newCDPSession(page);
  let bytes = 0;
  await client.send("Network.enable");
  client.on("Network.loadingFinished", ({ encodedDataLength }) => { bytes += encodedDataLength; });
  // What browsers call slow 3G.
  await client.send("Network.emulateNetworkConditions", { offline: false, latency: 400, downloadThroughput: 50_000, uploadThroughput: 50_000 });
  await page.goto(`${service.base}/openings/${opening}`);
  await scene(page, "before");
  await page.click("#main-action");
  await scene(page, "turn");
  const before = bytes;
  const from = Date.now();
  await page.click("#main-action");
  await page.waitForSelector("#map :is(.section, [data-seat][data-state=free])");
  const entered = Date.now() - from;
  const after = bytes - before;
  await client.send("Network.emulateNetworkConditions", { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput: -1 });
  const sections = await page.locator("#map .section").count();
  let opened = null;
  if (sections > 0) {
    const from = Date.now();
    await page.locator("#map .section").nth(1).click();
    await page.waitForSelector("#map [data-seat][data-state=free]");
    opened = Date.now() - from;
  }
  // Others buy twenty seats a second, in the open section too, from the end that is not clicked.
  const ids = halls.plans.arena.zones.flatMap(({ rows }) => rows.flatMap(({ seats }) => seats.map(({ seat_guid: id }) => id)));
  const buying = setInterval(() => service.operate("PUT", `${opening}/holds/${crypto.randomUUID()}`, { showing: "evening", seats: [ids.shift()] }), 50);
  await page.waitForTimeout(2_000);
  await page.evaluate(() => new PerformanceObserver((list) => {
    list.getEntries().forEach(({ name, duration }) => name === "click" && globalThis.took.push(duration));
  }).observe({ type: "event", durationThreshold: 16 }));
  const chosen = await clicks(page, "#map [data-seat][data-state=free]");
  const zoomed = await clicks(page, ["#zoom-in", "#zoom-out"]);
  clearInterval(buying);
  console.log(`${count} seats: ${Math.round(before / 1_000)} kB while waiting, ${Math.round(after / 1_000)} kB after; on slow 3G the hall stands ${entered} ms after entering${opened === null ? "" : `, a section ${opened} ms after a click`}; a choice shows after ${chosen} ms, a step of the zoom after ${zoomed} ms`);
  if (process.env.USHER_BENCH_RESULTS) {
    const figure = { what: `Click on a ${count.toLocaleString("en")}-seat map, median until it is painted`, usher: chosen, unit: "ms", at_most: TARGET_MS };
    appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(figure)}\n`);
  }
  await done(context);
}
await browser.close();
await service.stop();
