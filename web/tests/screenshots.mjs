// @ts-check
// Regenerates docs/screenshots/, from the operator's tutorial and from a run of `usher serve --demo`.
// Usage: web/tests/run --install && node web/tests/screenshots.mjs. PAGES_BINARY replaces target/debug/usher.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { followFirstSale } from "./console/first-sale.mjs";
import {
  BINARY,
  DESKTOP,
  OPERATOR_KEY,
  Service,
  closeContexts,
  launchBrowser,
  newContext,
  openConsole,
  openPage,
  pollOpening,
  runUsher,
  serviceAt,
  startServer,
  tempDir,
  waitForScene,
  waitForText,
} from "./support/index.mjs";

/** @import { Browser, BrowserContext, Page } from "playwright-core" */

const OPENING = "demo";
const TIME_ZONE = "Asia/Seoul";
/** A browser window that is large enough to show the whole dashboard. */
const VIEWPORT = { width: 1440, height: 900 };
/** How many bookings to wait for before the screenshots. With fewer, the console's charts and halls look empty. */
const MIN_BOOKINGS = 300;
/** The script waits for bookings in batches of this size, so that no single wait reaches its timeout. */
const BOOKINGS_PER_WAIT = 25;

/** Saves the viewport as WebP, which is much smaller than PNG. Playwright's own `screenshot` cannot write it.
 * @param {Page} page @param {string} name */
async function saveScreenshot(page, name) {
  const path = fileURLToPath(new URL(`../../docs/screenshots/${name}.webp`, import.meta.url));
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 80 });
  writeFileSync(path, data, "base64");
  console.log(path);
}

/** @param {BrowserContext} context @param {Service} service */
async function captureStartPage(context, service) {
  await pollOpening(service, OPENING, "", ({ lobby }) => lobby > 0);
  const page = await openPage(context, service.base);
  await page.waitForSelector("#times a");
  await page.waitForSelector(".counts-down .lights");
  await saveScreenshot(page, "start-page");
  await page.close();
}

/** Opens the console during the sale, because its queue chart starts when the page opens.
 * @param {BrowserContext} context @param {Service} service */
async function captureConsole(context, service) {
  const page = await openConsole(context, service, { opening: OPENING });
  for (let count = BOOKINGS_PER_WAIT; count <= MIN_BOOKINGS; count += BOOKINGS_PER_WAIT) {
    await pollOpening(service, OPENING, "/bookings?limit=1", ({ total }) => total >= count);
  }
  await saveScreenshot(page, "console");
  await page.close();
}

/** @param {BrowserContext} context @param {string} dir The directory that contains the demo's `data`. */
async function captureAuditReport(context, dir) {
  const args = ["audit", "report", "--opening", OPENING, "--html", "audit.html", "--time-zone", TIME_ZONE];
  const { code, stderr } = await runUsher(args, { cwd: dir });
  assert.equal(code, 0, stderr);
  await saveScreenshot(await openPage(context, pathToFileURL(join(dir, "audit.html")).href), "audit-report");
}

/** @param {BrowserContext} context @param {Service} service */
async function captureWaitingRoom(context, service) {
  // Slow down admissions. Otherwise, on a slow machine, the visitor would be admitted before the screenshot is taken.
  await service.operate("PATCH", `${OPENING}/policy`, { admissions_per_minute: 20 });
  const page = await openPage(context, `${service.base}/openings/${OPENING}`);
  await waitForScene(page, "open");
  await page.click("#main-action");
  await waitForScene(page, "waiting");
  await page.locator("#programme [name=showing]:visible").first().click();
  await waitForText(page, "#figure-label", /about/);
  await waitForText(page, "#hall-aside", /left/);
  await waitForText(page, "#draw-check", /after the draw/);
  await saveScreenshot(page, "waiting-room");
}

/** @param {Browser} browser */
async function captureFirstSale(browser) {
  // The Debian package and the container image come with this reader.
  const qrReader = fileURLToPath(new URL("node_modules/qr", import.meta.url));
  const service = await Service.start({ USHER_PAGES__QR_READER: qrReader });
  const capture = (/** @type {Page} */ page, /** @type {string} */ step) => saveScreenshot(page, `first-sale-${step}`);
  await followFirstSale(browser, service, capture).finally(() => service.stop());
}

/** @param {Browser} browser */
async function captureDemo(browser) {
  const dir = tempDir();
  const env = {
    USHER_HTTP__LISTEN: "127.0.0.1:0",
    USHER_DATA__DIR: join(dir, "data"),
    USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY,
  };
  const demo = await startServer(BINARY, ["serve", "--demo"], env, /http:\/\/(127\.0\.0\.1:\d+)\/openings\//);
  try {
    const service = serviceAt(demo.base);
    const context = await newContext(browser, {
      ...DESKTOP,
      viewport: VIEWPORT,
      timezoneId: TIME_ZONE,
      reducedMotion: "reduce",
    });
    await captureStartPage(context, service);
    await pollOpening(service, OPENING, "", ({ state }) => state === "open");
    await captureConsole(context, service);
    // Capture the audit report first, so that it does not list the policy change that `captureWaitingRoom` makes.
    await captureAuditReport(context, dir);
    await captureWaitingRoom(context, service);
    await closeContexts(context);
  } finally {
    await demo.stop();
  }
}

const browser = await launchBrowser();
try {
  await captureFirstSale(browser);
  await captureDemo(browser);
} finally {
  await browser.close();
}
