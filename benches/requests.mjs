// @ts-check
// The requests of waiting pages under the default policy, in a queue that does not move.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/release/usher node benches/requests.mjs
//
// Requests per visitor-hour are counted between Chromium and a real usher, page load included. The browser goes through
// the lobby and the draw, and waits untouched on a virtual clock. A proxy gives it the intervals of a position in a
// queue of a million. Each position is measured with server-sent events and with them refused, as by a full `query`
// instance. `USHER_BENCH_PATHS=1` lists the requests.
//
// Requests a second come from the page's scheduling code, run for a sample of a crowd that joins in the minute before
// the draw (web/tests/waiting-room/simulated-crowd.mjs).

import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import {
  DESKTOP, HOUR_S, Service, closeContexts, forward, getJson, joinQueue, launchBrowser, listen, newContext, pollOpening,
  waitForScene,
} from "../web/tests/support/index.mjs";
import { SimulatedCrowd, UNCACHEABLE_KINDS, intervals } from "../web/tests/waiting-room/simulated-crowd.mjs";

const QUEUE_SIZE = 1_000_000;
const PEAK_TARGET_PER_S = 20_000;
/** As in infra/costs: 10,000 of every 50,000 visitors get an event stream. */
const STREAMING_SHARE = 0.2;
/** The last has the longest intervals, and stands for all behind it. */
const POSITIONS = [0, 300, 2_000, 15_000, 45_000, 95_000];
/** The requests that are made once fall into this time after the number is known. */
const ONE_TIME_REQUESTS_S = 65;
/** After this many more requests, the rest of the hour is extrapolated. */
const MAX_MEASURED_REQUESTS = 100;
const SAMPLE_SIZE = 10_000;
/** A shorter window would measure the sample's noise. */
const PEAK_WINDOW_S = 10;

/** Runs in the page. Time passes only in `advance`, and stands still while a request is under way. */
function installClock() {
  /** @type {Map<number, {dueAt: number, run: () => void, intervalMs: number | null}>} */
  const timers = new Map();
  const [realFetch, realTimeout] = [fetch, setTimeout];
  const pending = new Set();
  let [now, lastTimerId, requestCount] = [Date.now(), 0, 0];
  const addTimer = (/** @type {() => void} */ callback, ms = 0, repeats = false) => {
    timers.set(++lastTimerId, { dueAt: now + ms, run: callback, intervalMs: repeats ? ms : null });
    return lastTimerId;
  };
  const clearTimer = (/** @type {number} */ id) => timers.delete(id);
  const nextTask = () => new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  Date.now = () => now;
  Object.assign(globalThis, {
    // The page's start waits for a short timer.
    setTimeout: (/** @type {() => void} */ callback, ms = 0) => (ms === 50 ? -realTimeout(callback, ms) : addTimer(callback, ms)),
    setInterval: (/** @type {() => void} */ callback, /** @type {number} */ ms) => addTimer(callback, ms, true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    fetch(/** @type {string} */ url, /** @type {RequestInit} */ options) {
      requestCount += 1;
      const responsePromise = realFetch(url, options).then(async (response) => {
        const body = await response.json();
        return Object.assign(response, { json: async () => body });
      }).finally(() => pending.delete(responsePromise));
      pending.add(responsePromise);
      return responsePromise;
    },
    /** Returns the seconds that passed: fewer than `seconds` if the page has sent `most` requests by then. */
    async advance(/** @type {number} */ seconds, maxRequests = Infinity) {
      const [start, initialRequestCount] = [now, requestCount];
      for (;;) {
        do await Promise.allSettled(pending).then(nextTask); while (pending.size > 0);
        const [id, timer] = [...timers].reduce((earliest, other) => (other[1].dueAt < earliest[1].dueAt ? other : earliest));
        if (timer.dueAt > start + seconds * 1_000) return seconds;
        if (requestCount - initialRequestCount >= maxRequests) return (now - start) / 1_000;
        now = timer.dueAt;
        if (timer.intervalMs === null) timers.delete(id);
        else timer.dueAt += timer.intervalMs;
        timer.run();
      }
    },
  });
}

/** What the only visitor of an opening would be told with `ahead` before them in a queue of a million.
 * @param {string} body @param {number} ahead */
const rewriteForLargeQueue = (body, ahead) => body
  .replaceAll(/"poll_after_ms":\d+(?=,"poll_jitter")/g, `"poll_after_ms":${intervals.statusMs(QUEUE_SIZE)}`)
  .replaceAll(/"serving_number":\d+/g, '"serving_number":0')
  .replace(/"poll_after_ms":\d+(?=,"as_of")/, `"poll_after_ms":${intervals.ticketMs(ahead)}`)
  .replace(/"next_in_s":\d+/, `"next_in_s":${(intervals.heartbeatS(ahead) * 15) / 16}`)
  .replace('"state":"admitted"', '"state":"waiting"')
  .replace('"number":1,"position":null,"ahead":null', `"number":1,"position":${ahead + 1},"ahead":${ahead}`);

/** Counts what a CDN would bill. @param {string} origin @param {number} ahead @param {boolean} allowsStreams */
async function countingProxy(origin, ahead, allowsStreams) {
  /** @type {{url: string, isCacheable: boolean}[]} */
  const requests = [];
  const proxy = await listen(({ url = "", headers }, response) => {
    const record = { url, isCacheable: false };
    requests.push(record);
    if (url.includes("/updates") && !allowsStreams) return void response.writeHead(503).end();
    const upstream = forward(response, origin + url, {
      headers: { ...headers, "accept-encoding": "identity" },
      rewrite: (body) => rewriteForLargeQueue(body, ahead),
    });
    upstream.on("response", (upstreamResponse) => {
      record.isCacheable = /public, max-age=[1-9]/.test(upstreamResponse.headers["cache-control"] ?? "");
    });
  });
  return { ...proxy, requests };
}

/** Holds the lobby's draw, and waits until the view has it. @param {Service} service @param {string} opening */
async function runDraw(service, opening) {
  const { as_of: asOf } = await service.openNow(opening);
  await pollOpening(service, opening, `?after=${asOf}`, ({ admitted }) => admitted > 0);
}

/** Fails if the modelled intervals differ from those of a real queue. @param {Service} service */
async function checkIntervals(service) {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: 1 } });
  const join = () => joinQueue(service, opening);
  for (let batch = 0; batch < 11; batch++) await Promise.all(Array.from({ length: 50 }, join));
  const lastVisitor = await join();
  const status = await getJson(service, `${opening}?after=${lastVisitor.asOf}`);
  const ticket = await getJson(service, `${opening}/tickets/${lastVisitor.ticket}?after=${lastVisitor.asOf}`);
  const heartbeat = await lastVisitor.send("POST", `tickets/${lastVisitor.ticket}/presence`);
  assert.equal(status.poll_after_ms, intervals.statusMs(status.waiting));
  assert.equal(status.poll_within_ms * 0.8, intervals.statusMs(QUEUE_SIZE));
  assert.equal(ticket.poll_after_ms, intervals.ticketMs(ticket.ahead));
  assert.ok([0, 1].includes(intervals.heartbeatS(ticket.ahead) - heartbeat.next_in_s));
}

/** The requests of a visitor who joins just before the draw and waits for an hour.
 * @param {Service} service @param {import("../web/tests/node_modules/playwright-core").Browser} browser @param {number} ahead @param {boolean} allowsStreams */
async function visitorHour(service, browser, ahead, allowsStreams) {
  const opening = await service.schedule({ opensInS: HOUR_S / 2 });
  const [proxy, context] = [await countingProxy(service.base, ahead, allowsStreams), await newContext(browser, DESKTOP)];
  await context.addInitScript(installClock);
  const page = await context.newPage();
  await page.goto(`${proxy.base}/openings/${opening}`);
  await page.waitForSelector("#hall");
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  await runDraw(service, opening);
  // The page hashes in real time, so the clock stops until it has its number.
  const pollS = intervals.statusMs(QUEUE_SIZE) * 1.25 / 1_000;
  if (!allowsStreams) await page.evaluate(`advance(${pollS})`);
  await page.waitForFunction(() => ["drawn", "waiting"].includes(document.body.dataset.scene ?? ""));
  await page.evaluate(`advance(${ONE_TIME_REQUESTS_S})`);
  const initialCount = proxy.requests.length;
  const remainingS = HOUR_S - ONE_TIME_REQUESTS_S - (allowsStreams ? 0 : pollS);
  const measuredS = Number(await page.evaluate(`advance(${remainingS}, ${MAX_MEASURED_REQUESTS})`));
  await waitForScene(page, "waiting");
  await closeContexts(context);
  proxy.close();
  const { requests } = proxy;
  if (process.env.USHER_BENCH_PATHS) console.error(`${requests.map(({ url }) => url).join("\n")}\n`);
  for (const path of ["/proof", "/receipt"]) assert.equal(requests.filter(({ url }) => url.includes(path)).length, 1, path);
  const weighted = requests.map(({ isCacheable }, index) => ({ isCacheable, weight: index < initialCount ? 1 : remainingS / measuredS }));
  const sum = (/** @type {typeof weighted} */ entries) => entries.reduce((total, { weight }) => total + weight, 0);
  // Headless Chromium does not load the icon.
  const iconRequests = requests.some(({ url }) => url.endsWith("/icon.svg")) ? 0 : 1;
  return { all: sum(weighted) + iconRequests, uncacheable: sum(weighted.filter(({ isCacheable }) => !isCacheable)) };
}

/** @param {number} value */
const formatInteger = (value) => Math.round(value).toLocaleString("en");

/** @param {string} label @param {number} value @param {string} unit @param {number} [atMost] */
function report(label, value, unit, atMost) {
  const target = atMost ? ` (target: at most ${formatInteger(atMost)}, ${value <= atMost ? "met" : "missed"})` : "";
  console.log(`${label}: ${formatInteger(value)} ${unit}${target}`);
  const result = { what: label, usher: Math.round(value), unit, at_most: atMost };
  if (process.env.USHER_BENCH_RESULTS) appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(result)}\n`);
}

async function measureVisitorHours() {
  const [service, browser] = [await Service.start(), await launchBrowser()];
  /** @type {{ahead: number, all: number, uncacheable: number}[]} */
  const rows = [];
  try {
    await checkIntervals(service);
    console.log("| Ahead | Requests with events | uncacheable | Requests without | uncacheable |\n|---|---|---|---|---|");
    for (const ahead of POSITIONS) {
      const [streaming, polling] = await Promise.all([true, false].map((allowsStreams) => visitorHour(service, browser, ahead, allowsStreams)));
      console.log(`| ${[ahead, streaming.all, streaming.uncacheable, polling.all, polling.uncacheable].map(formatInteger).join(" | ")} |`);
      const blendedRate = (/** @type {"all" | "uncacheable"} */ kind) => STREAMING_SHARE * streaming[kind] + (1 - STREAMING_SHARE) * polling[kind];
      rows.push({ ahead, all: blendedRate("all"), uncacheable: blendedRate("uncacheable") });
    }
  } finally {
    await browser.close();
    await service.stop();
  }
  /** Interpolating linearly overestimates, since the rate falls fastest at first. @param {"all" | "uncacheable"} kind */
  const mean = (kind) => rows.reduce((sum, row, index) => {
    const next = rows[index + 1] ?? { ...row, ahead: QUEUE_SIZE };
    return sum + ((row[kind] + next[kind]) / 2) * ((next.ahead - row.ahead) / QUEUE_SIZE);
  }, 0);
  console.log();
  report("Requests per visitor-hour in a queue of a million, uncacheable", mean("uncacheable"), "requests");
  report("Requests per visitor-hour in a queue of a million, in all", mean("all"), "requests");
}

/** The peak of uncacheable requests a second after a draw, and the steady rates that follow.
 * @param {number} size @param {number} sample @param {number} oneTimeRequestsS by when the requests that are made once are over */
async function crowdRates(size, sample, oneTimeRequestsS) {
  const crowd = new SimulatedCrowd({ size, sample, streamingShare: STREAMING_SHARE });
  try {
    await crowd.run(61);
    const drawnAt = crowd.updateOpening({ state: "open" });
    await crowd.run(oneTimeRequestsS + 300);
    const steadyRate = (/** @type {string[]} */ kinds) => crowd.rates(kinds, drawnAt + oneTimeRequestsS * 1_000, 300)[0];
    const peak = Math.max(...crowd.rates(UNCACHEABLE_KINDS, drawnAt, PEAK_WINDOW_S));
    const cells = [size, peak, steadyRate(["heartbeat"]), steadyRate(["ticket"]), steadyRate(["status", "seats"])];
    console.log(`| ${cells.map(formatInteger).join(" | ")} |`);
    return peak;
  } finally {
    crowd.stop();
  }
}

await measureVisitorHours();
console.log("\n| Visitors | Peak of uncacheable requests a second | Later: heartbeats | tickets | cacheable |\n|---|---|---|---|---|");
await crowdRates(10_000, SAMPLE_SIZE / 10, 80);
await crowdRates(100_000, SAMPLE_SIZE / 5, 130);
const peak = await crowdRates(QUEUE_SIZE, SAMPLE_SIZE, 620);
console.log();
report("Peak of uncacheable requests after a million-visitor draw", peak, "requests/s", PEAK_TARGET_PER_S);
