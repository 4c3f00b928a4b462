// @ts-check
// The fan's browser: its tabs, its history and its clock.

import { PHONE, newContext, waitUntil } from "../support/index.mjs";
import { installPageClock } from "./page-clock.mjs";
import { aimAt, hasMissed, readPage } from "./reading.mjs";

/**
 * @import { Browser, BrowserContext, CDPSession, Page, Request } from "playwright-core"
 * @import { Control } from "./reading.mjs"
 * @typedef {{page: Page, devTools: CDPSession, loading: Set<Request>}} Tab
 */

/** Longer than the interval of every poll. */
const POLL_ROUND_MS = 80_000;
/** What Playwright reports when a page navigates during a call. */
const NAVIGATED = /Execution context was destroyed|Cannot find context/;

/** @param {Tab} tab @param {keyof import("./page-clock.mjs").PageClock} method @param {unknown} [value] */
const callClock = ({ page }, method, value) =>
  page.evaluate(([name, argument]) => Reflect.get(window, "pageClock")[String(name)](argument), [method, value]);

/** @param {Error} error */
function unlessNavigated(error) {
  if (!NAVIGATED.test(error.message)) throw error;
  return false;
}

export class Phone {
  /** The tab in front is the last. @type {Tab[]} */
  tabs = [];
  #aheadMs = 0;

  /** @param {BrowserContext & {faults: string[]}} context */
  constructor(context) {
    this.context = context;
  }

  /** @param {Browser} browser @param {number} seed @param {(ticket: string) => void} onJoin */
  static async start(browser, seed, onJoin) {
    const device = {
      ...PHONE,
      locale: "en-US",
      timezoneId: "UTC",
      reducedMotion: "reduce",
      deviceScaleFactor: 0.25,
      acceptDownloads: false,
    };
    const context = await newContext(browser, device);
    await context.addInitScript(installPageClock, seed);

    context.on("request", (/** @type {Request} */ request) => {
      const [, ticket] = /\/tickets\/(\w+)$/.exec(request.url()) ?? [];
      if (ticket && request.method() === "PUT") onJoin(ticket);
    });
    return new Phone(context);
  }

  get #front() {
    return this.tabs[this.tabs.length - 1];
  }

  get page() {
    return this.#front.page;
  }

  /** @param {string} url */
  async openTab(url) {
    if (this.tabs.length > 0) await callClock(this.#front, "setHidden", true);

    const page = await this.context.newPage();
    const loading = new Set();
    // The page's clock knows of `fetch`, but not of scripts and style sheets.
    page.on("request", (request) => ["script", "stylesheet"].includes(request.resourceType()) && loading.add(request));
    page.on("requestfinished", (request) => loading.delete(request));
    page.on("requestfailed", (request) => loading.delete(request));
    page.on("load", () => loading.clear());

    this.tabs.push({ page, loading, devTools: await this.context.newCDPSession(page) });
    await page.goto(url);
  }

  async switchTab() {
    await callClock(this.#front, "setHidden", true);
    this.tabs.reverse();
    await callClock(this.#front, "setHidden", false);
  }

  async closeTab() {
    await this.tabs.pop()?.page.close();
    await callClock(this.#front, "setHidden", false);
  }

  /** Whether the tab's history has a page of usher's before and after the current one. */
  async history() {
    const { currentIndex, entries } = await this.#front.devTools.send("Page.getNavigationHistory");
    const has = (/** @type {number} */ offset) => Boolean(entries[currentIndex + offset]?.url.startsWith("http"));
    return { hasBack: has(-1), hasForward: has(1) };
  }

  /** Suspends all tabs during `meanwhile`, as a locked phone does. @param {() => Promise<void>} meanwhile */
  async freeze(meanwhile) {
    await callClock(this.#front, "setHidden", true);
    await this.idle();
    for (const { devTools } of this.tabs) await devTools.send("Page.setWebLifecycleState", { state: "frozen" });

    await meanwhile();

    for (const { devTools } of this.tabs) await devTools.send("Page.setWebLifecycleState", { state: "active" });
    await callClock(this.#front, "setHidden", false);
  }

  /** Waits until every tab has loaded, and has handled the responses to its requests. */
  async idle() {
    const isIdle = async (/** @type {Tab} */ tab) => {
      await tab.page.waitForLoadState();
      const wasLoading = tab.loading.size > 0;
      return (await callClock(tab, "idle")) && !wasLoading && tab.loading.size === 0;
    };

    const probe = () => Promise.all(this.tabs.map((tab) => isIdle(tab).catch(unlessNavigated)));
    await waitUntil("the fan's tabs are idle", async () => (await probe()).every(Boolean), 10);
  }

  /** Moves the clock of every tab past its next polls. */
  async letPollsRun() {
    this.#aheadMs += POLL_ROUND_MS;
    for (const tab of this.tabs) {
      const advance = () => callClock(tab, "advance", this.#aheadMs).catch(unlessNavigated);
      await waitUntil("the tab's clock has advanced", advance, 10);
    }
  }

  read() {
    return this.page.evaluate(readPage);
  }

  /** Returns false if no finger can hit the control. @param {Control} control */
  async tap({ index }) {
    const point = await this.page.evaluate(aimAt, index);
    if (!point) return false;

    await this.page.mouse.click(point.x, point.y);
    return !(await this.page.evaluate(hasMissed).catch(unlessNavigated));
  }

  /** @param {Control} control */
  element({ index }) {
    return this.page.evaluateHandle((at) => /** @type {Element} */ (Reflect.get(window, "walkControls")[at]), index);
  }
}
