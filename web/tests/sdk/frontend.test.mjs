// @ts-check
// Browser tests of examples/frontend, installed from a packed tarball. The frontend, usher and the example shop each
// have their own origin.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { startShop } from "../shop/shop-fixtures.mjs";
import {
  DESKTOP,
  PHONE,
  assertAccessible,
  closeContexts,
  forward,
  joinAndHold,
  joinQueue,
  listen,
  newContext,
  openPage,
  pollOpening,
  startBrowserAndService,
  tempDir,
  twoHalls,
  waitForState,
  waitUntil,
} from "../support/index.mjs";
import { buildExample, packClient, serveBuild } from "./frontend-fixtures.mjs";

/** @import { Page } from "playwright-core" */

let project = "";
const frontend = await serveBuild(() => project);
after(frontend.close);
const { service, browser } = await startBrowserAndService({ USHER_HTTP__ALLOWED_ORIGINS: `["${frontend.base}"]` });
const shop = await startShop(tempDir(), service.base, { RETURN_URL: `${frontend.base}/?opening={opening}` });
after(() => shop.stop("SIGKILL"));

/** The event streams that are open through the proxy. @type {Set<import("node:http").ServerResponse>} */
const streams = new Set();
let refusesStreams = false;
const proxy = await listen((request, response) => {
  if (request.url?.includes("/updates")) {
    if (refusesStreams) return void response.writeHead(503).end();
    streams.add(response.on("close", () => streams.delete(response)));
  }
  forward(response, service.base + request.url, { agent: false });
});
after(proxy.close);
project = await buildExample(await packClient(), { VITE_USHER_URL: proxy.base, VITE_SHOP_URL: shop.base });

/** @param {Page} page @param {string} name */
const press = (page, name) => page.getByRole("button", { name, exact: true }).click();
/** @param {Page} page @param {string | RegExp} text */
const shows = (page, text) => page.getByText(text).waitFor();
/** @param {Page} page @param {string} label @param {boolean} disabled */
const seat = (page, label, disabled = false) =>
  page.getByRole("checkbox", { name: new RegExp(`^${label} `), disabled });
const seatStreamOpens = () =>
  waitUntil("the seats' stream is open", () => [...streams].some(({ req }) => req.url?.includes("showing=")));

/** @param {object} policy */
async function openSale(policy) {
  refusesStreams = false;
  const opening = await service.schedule({ opensInS: 0, policy, halls: twoHalls() });
  await waitForState(service, opening, "", "open");
  return { opening, url: `${frontend.base}/?opening=${opening}` };
}

test("a visitor completes a purchase through a dropped event stream and a restart of usher", async () => {
  const { opening, url } = await openSale({ payment: "merchant", capacity: 1, enter_within_s: 600 });
  for (let count = 0; count < 2; count += 1) await joinQueue(service, opening);
  const context = await newContext(browser, DESKTOP);
  const page = await openPage(context, url);
  await press(page, "Join the queue");
  await shows(page, "People ahead of you: 1");

  // The stream breaks and cannot be opened again, so the turn and the seats must arrive by polling.
  await seatStreamOpens();
  refusesStreams = true;
  for (const stream of streams) stream.destroy();
  await service.operate("PATCH", `${opening}/policy`, { capacity: 10 });
  await press(page, "Choose seats");
  for (const label of ["G6", "G7", "G8"]) await seat(page, label).click();
  await joinAndHold(service, opening, ["G6"]);
  await seat(page, "G6", true).waitFor();
  await assertAccessible(page, "frontend-seats");

  await service.killRole("serve");
  await press(page, "Hold these seats");
  await shows(page, "No response");
  await service.restartRole("serve");
  await shows(page, "Row G, seat 8 ₩27,000");

  refusesStreams = false;
  await press(page, "Pay");
  await page.click("[value=declined]");
  await shows(page, "The payment has failed");
  await press(page, "Pay");
  await page.click("[value=good]");
  await page.getByRole("img", { name: "Admission code" }).waitFor();
  await assertAccessible(page, "frontend-ticket");

  const { bookings } = await pollOpening(service, opening, "/bookings");
  assert.deepEqual(
    bookings.map((/** @type {any} */ { seats, amount }) => [seats, amount.amount]),
    [[["G7", "G8"], 54_000]],
  );
  await page.reload();
  await shows(page, `Booked: ${bookings[0].reference}`);
  const otherBrowser = await newContext(browser, PHONE);
  await shows(await openPage(otherBrowser, page.url()), `Booked: ${bookings[0].reference}`);
  await closeContexts(context, otherBrowser);
});

test("two tabs are one visitor with one event stream, and each follows what the other does", async () => {
  const { opening, url } = await openSale({ payment: "none" });
  const context = await newContext(browser, PHONE);
  const [first, second] = [await openPage(context, url), await openPage(context, url)];
  await shows(second, "Join the queue");
  await press(first, "Join the queue");
  await press(second, "Choose seats");
  await press(first, "Hold the best two seats");
  await press(second, "Release");
  await seat(first, "C5").click();
  await press(first, "Hold these seats");
  await shows(second, "Row C, seat 5");
  await waitUntil("the tabs share one stream", () => streams.size === 1);
  await press(second, "Book");
  await shows(first, /Booked: /);

  await press(first, "Join the queue");
  await shows(second, "It is your turn");
  await shows(second, /Booked: /);
  await pollOpening(service, opening, "/visitors", ({ total }) => total === 2);
  await closeContexts(context);
});

test("on a device whose clock is an hour fast, the countdown follows the server", async () => {
  const { url } = await openSale({ enter_within_s: 600 });
  const context = await newContext(browser, PHONE);
  await context.addInitScript(() => {
    const realNow = Date.now;
    Date.now = () => realNow() + 3_600_000;
  });
  const page = await openPage(context, url);
  await press(page, "Join the queue");
  assert.match(String(await page.getByRole("timer").textContent()), /^(8|9|10):\d\d$/);
  await closeContexts(context);
});
