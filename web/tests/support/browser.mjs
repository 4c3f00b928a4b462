// @ts-check
// Setup for browser tests, and steps on the visitor's page.

import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { Service, launch as launchBrowser, scene as waitForScene } from "../service.mjs";
import { waitUntil } from "./wait.mjs";

/** @import { Page } from "playwright-core" */
/** @typedef {Service & {dir: string, schedule(options?: object): Promise<string>}} RunningService */

export const POSTER_URL = "https://posters.example/film.svg";

/**
 * Starts Chromium and usher for a test file, and stops both after its last test.
 * @param {Record<string, string> | ((base: string) => Record<string, string>)} [settings] usher's environment.
 * @param {string[]} [browserFlags]
 */
export async function startBrowserAndService(settings = {}, browserFlags = []) {
  // The browser starts first because Playwright kills it at exit, so a failed start of usher leaks no process.
  const browser = await launchBrowser(browserFlags);
  const service = /** @type {RunningService} */ (await Service.start(settings));
  after(() => browser.close().finally(() => service.stop()));
  return { browser, service };
}

/** Starts the whole of Chromium, for features that its headless shell lacks. The shell is the default, because it does
 * not render a browser window for every context, and so needs about half the CPU time. */
export const launchFullBrowser = () => launchBrowser([], process.env.CHROMIUM ?? "/usr/bin/chromium");

/** Lets the page import the modules of `web/` from `/sources/`. usher serves them only in bundles. @param {Page} page */
export const serveSources = (page) =>
  page.route("**/sources/**", (route) => {
    const [, source] = route.request().url().split("/sources/");
    return route.fulfill({ path: fileURLToPath(new URL(`../../${source}`, import.meta.url)) });
  });

/** Waits for the sale to open, and enters the seat window with one tap. Nobody else may be waiting. @param {Page} page */
export async function joinAndEnter(page) {
  await waitForScene(page, "open");
  await page.click("#main-action");
  await waitForScene(page, "inside");
}

/** Goes through the programme's days until one lists the showing, and returns its button.
 * @param {Page} page @param {string} showing */
export async function findShowing(page, showing) {
  const time = page.locator(`#programme [name=showing][value="${showing}"]:visible`);
  await waitUntil(`the programme lists ${showing}`, async () => {
    for (const day of await page.locator("#programme [name=day]:visible").all()) {
      if ((await time.count()) === 0) await day.click();
    }
    return (await time.count()) > 0;
  });
  return time;
}

/** Chooses a cinema on the start page or in the programme.
 * @param {Page} page @param {string} venue @param {string} [region] */
export async function chooseCinema(page, venue, region) {
  await page.waitForSelector("#venue-chooser");
  if (await page.isHidden("#venue-panel")) await page.click("#venue-toggle");
  if (region) await page.click(`[name=region][value="${region}"]`);
  await page.click(`[name=venue][value="${venue}"]`);
}

/** Serves a plain image at the poster's URL. @param {import("playwright-core").BrowserContext} context */
export const stubPoster = (context) =>
  context.route(POSTER_URL, (route) =>
    route.fulfill({
      contentType: "image/svg+xml",
      body:
        '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="600">' +
        '<rect width="400" height="600" fill="peru"/></svg>',
    }),
  );
