// @ts-check
// One purchase and one check-in in each engine other than Chromium. `.ci/trials` installs the browsers.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Relay, startShop } from "../shop/shop-fixtures.mjs";
import { Service, createApiKey, oneFilmInTwoHalls, tempDir, waitForState } from "../support/index.mjs";
import { BrowserWindow, ENGINES } from "./webdriver.mjs";

const shopRelay = new Relay();
await shopRelay.listen();
after(() => shopRelay.close());
const service = await Service.start({
  USHER_PAGES__PAYMENT_URL: `${shopRelay.base}/pay?opening={opening}&hold={hold}&payment={payment}`,
  // Neither engine has a QR code reader of its own.
  USHER_PAGES__QR_READER: fileURLToPath(new URL("../node_modules/qr", import.meta.url)),
});
after(() => service.stop());
const shop = await startShop(tempDir(), service.base);
after(() => shop.stop());
shopRelay.target = shop.base;
const doorKey = await createApiKey(service, "north", "door");

/** Runs in the page, and makes the camera show a slightly tilted picture. @param {string} base64Png */
async function showToCamera(base64Png) {
  const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64Png), (byte) => byte.charCodeAt(0))]));
  const canvas = Object.assign(document.createElement("canvas"), {
    width: picture.width * 2,
    height: picture.height * 2,
  });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  context.rotate(0.03);
  // A canvas sends a frame only when it is drawn on.
  setInterval(() => context.drawImage(picture, 0, 0, canvas.width, canvas.height), 200);
  Object.defineProperty(navigator, "mediaDevices", { value: { getUserMedia: async () => canvas.captureStream() } });
}

for (const [name, engine] of Object.entries(ENGINES)) {
  test(`in ${name}, a fan buys two seats, and the door scans the ticket from their screen`, async (t) => {
    const opening = await service.schedule({
      opensInS: 0,
      policy: { payment: "merchant" },
      halls: oneFilmInTwoHalls(),
    });
    await waitForState(service, opening, "", "open");
    const browser = await BrowserWindow.open(t, engine);
    await browser.goto(`${service.base}/openings/${opening}`);
    await browser.click("[data-scene=open] #main-action");
    for (const seat of ["G7", "G8"]) await browser.click(`[data-scene=inside] [data-seat=${seat}][data-state=free]`);
    await browser.screenshot(`${name}-seats`);
    assert.ok(await browser.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "the page must fit");
    await browser.click("#hold");
    await browser.click("#held a.main");
    await browser.waitForText("#sum", /54,000/);
    await browser.click("[value=good]");
    await browser.waitForText("#bookings", /G7.*G8/s);
    await browser.reveal("#bookings .code");
    const ticket = await browser.screenshot(`${name}-ticket`);

    await browser.goto(`${service.base}/console?screen=door&opening=${opening}`);
    await browser.submit("#key", doorKey);
    await browser.waitForText(".in", /0 of 2/);
    await browser.evaluate(showToCamera, ticket);
    await browser.click("[name=camera]");
    await browser.reveal(".camera video");
    await browser.waitForText("[data-result=admitted]", /G7, G8/);
    await browser.screenshot(`${name}-door`);

    await browser.goto(`${service.base}/openings/${opening}`);
    await browser.waitForText("#bookings", /Used|Checked in/);
  });
}
