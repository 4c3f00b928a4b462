// @ts-check
// Records what a real door or console requests, and repeats that for every venue.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { signIn } from "../../web/tests/support/index.mjs";
import { venueName } from "./installation.mjs";
import { send } from "./sale.mjs";
import { VENUE, VENUE_INDEX, inBrowser } from "./screens.mjs";

/**
 * @import { Installation } from "./installation.mjs"
 * @typedef {"door" | "box-office"} Role
 * @typedef {{role: Role, requests: {method: string, path: string}[], bytes: number}} Recording One minute's
 */

const RECORDED_MS = 60_000;
/** A screen asks more often for a while after it has opened, and an entrance has many lists to load. */
const SETTLE_MS = 30_000;

/** @param {import("playwright-core").Browser} browser @param {Installation} chain @param {string} base
 * @param {Role} role @param {string} query The console's @returns {Promise<Recording>} */
export async function recordDevice(browser, chain, base, role, query) {
  const prepare = async (/** @type {import("playwright-core").Page} */ page) => {
    await signIn(page, chain.keys[role][VENUE_INDEX]);
    await page.waitForSelector("main > section > *", { state: "attached" });
    await sleep(SETTLE_MS);
  };
  const { all } = await inBrowser(
    browser,
    `${base}/console?venue=${VENUE}&${query}`,
    () => sleep(RECORDED_MS),
    prepare,
  );

  const requests = all.map(({ method, url }) => ({ method, path: url.slice(base.length) }));
  return { role, requests, bytes: all.reduce((sum, it) => sum + it.responseBodySize + it.responseHeadersSize, 0) };
}

/** Repeats a recording for every venue, on schedule however slow the responses are. Returns a function that stops
 * that, and fails if a request did.
 * @param {Installation} chain @param {Recording} recording */
export async function startDevices(chain, { role, requests }) {
  const { service, venueCount } = chain;
  // A recorded position is valid only in one venue's partition, and this one in all.
  const { as_of: position } = await (await fetch(`${service.base}/v1/venues`)).json();

  /** @param {number} nth */
  async function repeat(nth) {
    const venue = nth % venueCount;
    const { method, path } = requests[(venue + Math.floor(nth / venueCount)) % requests.length];
    const own = path.replaceAll(VENUE, venueName(venue)).replace(/(?<=changed_after=)\d[^&]*/, position);
    const base = method === "GET" && path.startsWith("/v1/") ? service.processes[0].base : service.commands[0];

    const { status } = await send(method, base + own, chain.keys[role][venue]);
    return status === 200 ? [] : [`${status} ${own}`];
  }

  /** @type {Promise<string[]>[]} */
  const sent = [];
  const startedAt = performance.now();
  const timer = setInterval(() => {
    const due = ((performance.now() - startedAt) / RECORDED_MS) * requests.length * venueCount;
    while (sent.length < due) sent.push(repeat(sent.length));
  }, 10);

  return async () => {
    clearInterval(timer);
    assert.deepEqual((await Promise.all(sent)).flat(), []);
  };
}
