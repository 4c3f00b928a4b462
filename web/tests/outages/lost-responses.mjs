// @ts-check
// A member's purchase through a proxy that loses responses after usher has processed their requests.

import assert from "node:assert/strict";
import { request as httpRequest } from "node:http";
import {
  closeContexts,
  forward,
  listen,
  newContext,
  oneSmallHall,
  pollOpening,
  waitForState,
} from "../support/index.mjs";
import { SMALL_PHONE } from "../visitors/phone-fixtures.mjs";

const MAX_WAIT_MS = 12_000;

/** A request's name, which is the same in every purchase. @param {import("node:http").IncomingMessage} request */
const nameOf = ({ method, url = "" }) => `${method} ${url.split("?")[0].replace(/[0-9a-f-]{36,}/g, "*")}`;

/**
 * Buys a seat, and loses the first response to each of `toLose`.
 * @param {{service: any, browser: import("playwright-core").Browser}} setup
 * @param {string[]} toLose @param {"cut" | "silent"} how
 * @returns {Promise<{requests: string[], lost: string[], longestWaitMs: number}>} The requests leave out the HTML,
 *   without which there is no page to recover.
 */
export async function buyLosing({ service, browser }, toLose, how = "cut") {
  const opening = await service.schedule({ opensInS: 0, halls: oneSmallHall(), policy: { join: "claim" } });
  await waitForState(service, opening, "", "open");

  const requests = new Set();
  const pending = new Set(toLose);
  const proxy = await listen((request, response) => {
    const { method, headers, url = "" } = request;
    if (!url.startsWith("/openings/")) requests.add(nameOf(request));
    if (!pending.delete(nameOf(request))) return void forward(response, service.base + url);

    const upstream = httpRequest(service.base + url, { method, headers }, (reply) => {
      reply.destroy();
      if (how === "silent") return;
      // Chromium itself repeats a request whose connection closes before the headers.
      response.writeHead(200, { "content-type": reply.headers["content-type"] ?? "", "content-length": 999 });
      response.write(" ", () => response.destroy());
    });
    request.pipe(upstream);
  });

  const context = await newContext(browser, SMALL_PHONE);
  const page = await context.newPage();
  let longestWaitMs = 0;
  const waitFor = async (/** @type {string} */ selector) => {
    const since = Date.now();
    await page.waitForSelector(selector);
    longestWaitMs = Math.max(longestWaitMs, Date.now() - since);
    assert.ok(longestWaitMs <= MAX_WAIT_MS, `waited ${longestWaitMs} ms for ${selector}`);
  };

  try {
    await page.goto(`${proxy.base}/openings/${opening}#claim=${service.frontend.claim("ann")}`, {
      waitUntil: "commit",
    });
    assert.notEqual(await page.innerText("#headline"), "", "the page must not be blank");
    for (const control of ["[data-does=join]", "[data-seat=A1][data-state=free]", "#hold", "#held [name^=confirm]"]) {
      await waitFor(control);
      await page.click(control);
    }
    await waitFor("#bookings:has(.code) [download='ticket.html']");
    assert.ok(await page.evaluate(() => [...document.styleSheets].every(({ cssRules }) => cssRules.length > 0)));

    const { bookings } = await pollOpening(service, opening, "/bookings", (body) => body.bookings.length > 0);
    assert.equal(bookings.length, 1);
  } finally {
    await closeContexts(context).finally(proxy.close);
  }
  return { requests: [...requests], lost: toLose.filter((name) => !pending.has(name)), longestWaitMs };
}
