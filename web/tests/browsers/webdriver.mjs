// @ts-check
// Drives Debian's Firefox and WebKitGTK through WebDriver. Playwright can only drive its own patched builds of them.

import { writeFileSync } from "node:fs";
import { Subprocess, TIMEOUT_MS, eventually, freePort, tempDir, waitUntil } from "../support/index.mjs";

/** The key under which WebDriver returns an element's id. */
const ELEMENT_KEY = "element-6066-11e4-a52e-4f735466cecf";

export const ENGINES = {
  Firefox: {
    driver: "geckodriver",
    args: ["--websocket-port=0"],
    capabilities: {
      "moz:firefoxOptions": {
        binary: "/usr/bin/firefox-esr",
        args: ["-headless"],
        prefs: {
          // Keep Firefox's own requests from leaving the machine.
          "network.dns.disabled": true,
          "network.captive-portal-service.enabled": false,
          "network.connectivity-service.enabled": false,
          // A touch screen.
          "ui.primaryPointerCapabilities": 1,
        },
      },
    },
  },
  // Its driver starts MiniBrowser, which needs a display.
  WebKitGTK: { driver: "WebKitWebDriver", args: [], capabilities: {} },
};

export class BrowserWindow {
  #url;

  /** @param {string} url */
  constructor(url) {
    this.#url = url;
  }

  /**
   * Opens a narrow window with an empty profile, and closes it after the test.
   * @param {import("node:test").TestContext} t
   * @param {{driver: string, args: string[], capabilities: object}} engine
   */
  static async open(t, { driver, args, capabilities }) {
    const port = await freePort();
    const { PATH = "", DISPLAY = "", XAUTHORITY = "" } = process.env;
    const env = {
      PATH,
      DISPLAY,
      XAUTHORITY,
      HOME: tempDir(),
      LANG: "C.UTF-8",
      NO_AT_BRIDGE: "1",
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    };
    const server = new Subprocess(driver, ["--host=127.0.0.1", `--port=${port}`, ...args], { env });
    const browser = new BrowserWindow(`http://127.0.0.1:${port}`);
    try {
      await server.waitUntil("the driver listens", () => browser.#send("GET", "/status").catch(() => null));
      const { sessionId } = await browser.#send("POST", "/session", { capabilities: { alwaysMatch: capabilities } });
      browser.#url += `/session/${sessionId}`;
    } catch (error) {
      await server.stop();
      throw error;
    }
    t.after(async () => {
      // After a failure, this shows where the test stopped.
      await browser.screenshot(`${driver}-last`).catch(() => {});
      await browser.#send("DELETE", "").finally(() => server.stop());
    });
    await browser.#send("POST", "/window/rect", { width: 500, height: 900 });
    return browser;
  }

  /** @param {string} method @param {string} path @param {object} [body] */
  async #send(method, path, body) {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const headers = { "content-type": "application/json" };
    const response = await fetch(this.#url + path, { method, headers, body: JSON.stringify(body), signal });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path} ${JSON.stringify(body)}: ${value.error}: ${value.message}`);
    return value;
  }

  /** @param {string} url */
  goto(url) {
    return this.#send("POST", "/url", { url });
  }

  /** Runs a function in the page. @param {(...args: any[]) => unknown} script @param {unknown[]} args */
  evaluate(script, ...args) {
    return this.#send("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args });
  }

  /** Waits until an element is visible, not covered and no longer moving, and returns its centre. @param {string} selector */
  reveal(selector) {
    const findCentre = (/** @type {string} */ css) => {
      const element = document.querySelector(css);
      if (!element || element.matches(":disabled, [aria-disabled=true]")) return null;
      element.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
      const box = element.getBoundingClientRect();
      const centre = { x: Math.round(box.x + box.width / 2), y: Math.round(box.y + box.height / 2) };
      return element.contains(document.elementFromPoint(centre.x, centre.y)) ? centre : null;
    };
    let previous = "";
    return waitUntil(`${selector} is visible`, async () => {
      const centre = await this.evaluate(findCentre, selector);
      const hasMoved = JSON.stringify(centre) !== previous;
      previous = JSON.stringify(centre);
      return !hasMoved && centre;
    });
  }

  /** Uses the pointer, because WebKit's driver refuses to click an SVG element such as a seat. @param {string} selector */
  async click(selector) {
    const move = { type: "pointerMove", ...(await this.reveal(selector)) };
    const actions = [move, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
    await this.#send("POST", "/actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
  }

  /** Types into a field and presses Enter. @param {string} selector @param {string} text */
  async submit(selector, text) {
    await this.reveal(selector);
    const element = await this.#send("POST", "/element", { using: "css selector", value: selector });
    await this.#send("POST", `/element/${element[ELEMENT_KEY]}/value`, { text: `${text}\uE007` });
  }

  /** @param {string} selector @param {RegExp} pattern */
  waitForText(selector, pattern) {
    return eventually(async () => {
      const text = await this.evaluate((css) => document.querySelector(css)?.textContent ?? "", selector);
      if (!pattern.test(text)) throw new Error(`${selector} does not match ${pattern}: ${text}`);
    });
  }

  /** Returns the window's picture as base64 PNG, and saves it if `SCREENSHOTS` is set. @param {string} name */
  async screenshot(name) {
    const png = await this.#send("GET", "/screenshot");
    if (process.env.SCREENSHOTS) writeFileSync(`${process.env.SCREENSHOTS}/${name}.png`, png, "base64");
    return png;
  }
}
