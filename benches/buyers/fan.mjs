// @ts-check
// A buyer with the real page in Chromium.

import {
  PHONE,
  chooseCinema,
  closeContexts,
  findShowing,
  newContext,
  waitForScene,
} from "../../web/tests/support/index.mjs";

/** @import { Browser, Page } from "playwright-core" */

export class Fan {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
  }

  /** @param {Browser} browser @param {string} url */
  static async arrive(browser, url, { hasStream = true } = {}) {
    const context = await newContext(browser, { ...PHONE, locale: "en-US", ignoreHTTPSErrors: true });
    if (!hasStream) await context.addInitScript(() => Reflect.deleteProperty(globalThis, "EventSource"));

    const page = await context.newPage();
    await page.goto(url);
    return new Fan(page);
  }

  /** @param {{venue: string, region: string}} showing */
  chooseCinema({ venue, region }) {
    return chooseCinema(this.page, venue, region);
  }

  async enter() {
    await this.page.click("[data-does=join]");
    await waitForScene(this.page, "inside");
  }

  /** @param {{showing: string}} showing */
  async pick({ showing }) {
    await (await findShowing(this.page, showing)).click();
    await this.page.waitForSelector("#map [data-state=free]");
  }

  /** Holds the best seats, and returns the hold's id. */
  async hold() {
    const request = this.page.waitForRequest(/\/holds\//);
    await this.page.click("#best-take");
    await this.page.waitForSelector("#held:visible");
    return (await request).url().split("/").at(-1) ?? "";
  }

  /** Returns a function that waits until each selector has matched, and tells when it first did.
   * @param {string[]} selectors */
  async watch(selectors) {
    const watcher = await this.page.evaluateHandle((all) => {
      const appearance = (/** @type {string} */ selector) =>
        new Promise((resolve) => {
          const observer = new MutationObserver(
            () => document.querySelector(selector) && (observer.disconnect(), resolve(Date.now())),
          );
          observer.observe(document.body, { subtree: true, childList: true, attributes: true });
        });
      /** @type {number[]} */
      const times = [];
      void Promise.all(all.map(appearance)).then((found) => times.push(...found));
      return times;
    }, selectors);

    return async () => {
      await this.page.waitForFunction((times) => times.length > 0, watcher, { polling: 250 });
      return watcher.jsonValue();
    };
  }

  watchForTicket() {
    return this.watch(["#bookings .code"]);
  }

  leave() {
    return closeContexts(this.page.context());
  }
}
