// @ts-check
// Measures how many requests waiting room pages send under the default policy, in a queue that does not move.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/dist/usher node benches/requests.mjs
//
// Requests per visitor-hour are counted between Chromium and a real usher, page load included. The page goes through
// the lobby and the draw, and then waits on a virtual clock. A proxy rewrites the responses so that the page polls as
// it would at a given position in a queue of a million. Each position is measured with server-sent events and with
// them refused, as by a `query` instance at its connection limit. `USHER_BENCH_PATHS=1` lists the requests.
//
// Requests per second are measured by running the page's scheduling code for a sample of a crowd that joins in the
// minute before the draw (web/tests/waiting-room/simulated-crowd.mjs).

import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import {
  DESKTOP,
  HOUR_S,
  Service,
  closeContexts,
  forward,
  getJson,
  joinQueue,
  launchBrowser,
  listen,
  newContext,
  pollOpening,
  waitForScene,
} from "../web/tests/support/index.mjs";
import { SimulatedCrowd, UNCACHEABLE_KINDS, intervals } from "../web/tests/waiting-room/simulated-crowd.mjs";

const QUEUE_SIZE = 1_000_000;
/** The share of visitors who get an event stream: 10,000 of every 50,000, as infra/costs assumes. */
const STREAMING_SHARE = 0.2;
/**
 * Queue positions to measure. Polling intervals reach their maximum at the last one, so it represents all later
 * positions.
 */
const QUEUE_POSITIONS = [0, 300, 2_000, 15_000, 45_000, 95_000];
/** A page sends all its one-time requests within this many seconds of learning its queue number. */
const ONE_TIME_REQUESTS_S = 65;
/** After this many periodic requests, measurement stops and the rest of the hour is extrapolated. */
const MAX_MEASURED_REQUESTS = 100;
const SAMPLE_SIZE = 10_000;
/** The peak request rate is averaged over this window. A shorter one would measure sampling noise. */
const PEAK_WINDOW_S = 10;

/**
 * Installs a virtual clock in the browser page. Time passes only in `advance`, and is frozen while a request is in
 * flight.
 */
function installVirtualClock() {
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
  const nextTask = () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = resolve;
      port2.postMessage(null);
    });
  Date.now = () => now;
  Object.assign(globalThis, {
    // The page's startup waits for a 50 ms timer, so that timer runs in real time.
    setTimeout: (/** @type {() => void} */ callback, ms = 0) =>
      ms === 50 ? -realTimeout(callback, ms) : addTimer(callback, ms),
    setInterval: (/** @type {() => void} */ callback, /** @type {number} */ ms) => addTimer(callback, ms, true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    fetch(/** @type {string} */ url, /** @type {RequestInit} */ options) {
      requestCount += 1;
      const responsePromise = realFetch(url, options)
        .then(async (response) => {
          const body = await response.json();
          return Object.assign(response, { json: async () => body });
        })
        .finally(() => pending.delete(responsePromise));
      pending.add(responsePromise);
      return responsePromise;
    },
    /**
     * Advances the virtual clock by `seconds`, stopping early after `maxRequests` requests. Returns the elapsed
     * seconds.
     */
    async advance(/** @type {number} */ seconds, maxRequests = Infinity) {
      const [start, initialRequestCount] = [now, requestCount];
      for (;;) {
        do await Promise.allSettled(pending).then(nextTask);
        while (pending.size > 0);
        const [id, timer] = [...timers].reduce((earliest, other) =>
          other[1].dueAt < earliest[1].dueAt ? other : earliest,
        );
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

/** Rewrites a response to an opening's only visitor as if `ahead` visitors were before them in a queue of a million.
 * @param {string} body @param {number} ahead */
const rewriteForLargeQueue = (body, ahead) =>
  body
    .replaceAll(/"poll_after_ms":\d+(?=,"poll_jitter")/g, `"poll_after_ms":${intervals.statusMs(QUEUE_SIZE)}`)
    .replaceAll(/"serving_number":\d+/g, '"serving_number":0')
    .replace(/"poll_after_ms":\d+(?=,"as_of")/, `"poll_after_ms":${intervals.ticketMs(ahead)}`)
    .replace(/"next_in_s":\d+/, `"next_in_s":${(intervals.heartbeatS(ahead) * 15) / 16}`)
    .replace('"state":"admitted"', '"state":"waiting"')
    .replace('"number":1,"position":null,"ahead":null', `"number":1,"position":${ahead + 1},"ahead":${ahead}`);

/** Starts a proxy that records every request, as a CDN would for billing, and whether it is cacheable.
 * @param {string} origin @param {number} ahead @param {boolean} allowsStreams */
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

/** Ends the lobby, and waits until the query API shows the result of the draw.
 * @param {Service} service @param {string} opening */
async function runDraw(service, opening) {
  const { as_of: asOf } = await service.openNow(opening);
  await pollOpening(service, opening, `?after=${asOf}`, ({ admitted }) => admitted > 0);
}

/** Fails if the simulation's polling intervals differ from those that a real usher returns. @param {Service} service */
async function checkPollIntervals(service) {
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

/** Counts the requests of one visitor who joins just before the draw and waits for an hour.
 * @param {Service} service @param {import("../web/tests/node_modules/playwright-core").Browser} browser
 * @param {number} ahead @param {boolean} allowsStreams */
async function measureVisitorHour(service, browser, ahead, allowsStreams) {
  const opening = await service.schedule({ opensInS: HOUR_S / 2 });
  const [proxy, context] = [
    await countingProxy(service.base, ahead, allowsStreams),
    await newContext(browser, DESKTOP),
  ];
  await context.addInitScript(installVirtualClock);
  const page = await context.newPage();
  await page.goto(`${proxy.base}/openings/${opening}`);
  await page.waitForSelector("#hall");
  await page.click("#main-action");
  await waitForScene(page, "lobby");
  await runDraw(service, opening);
  // The page computes hashes in real time, so the virtual clock stays frozen until the page shows its queue number.
  const pollS = (intervals.statusMs(QUEUE_SIZE) * 1.25) / 1_000;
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
  for (const path of ["/proof", "/receipt"])
    assert.equal(requests.filter(({ url }) => url.includes(path)).length, 1, path);
  const weighted = requests.map(({ isCacheable }, index) => ({
    isCacheable,
    weight: index < initialCount ? 1 : remainingS / measuredS,
  }));
  const sum = (/** @type {typeof weighted} */ entries) => entries.reduce((total, { weight }) => total + weight, 0);
  // Headless Chromium does not request the favicon, so one request is added for it.
  const iconRequests = requests.some(({ url }) => url.endsWith("/icon.svg")) ? 0 : 1;
  return { all: sum(weighted) + iconRequests, uncacheable: sum(weighted.filter(({ isCacheable }) => !isCacheable)) };
}

/** @param {number} value */
const formatInteger = (value) => Math.round(value).toLocaleString("en");

/** @param {string} label @param {number} value @param {string} unit */
function printResult(label, value, unit) {
  console.log(`${label}: ${formatInteger(value)} ${unit}`);
  const result = { what: label, usher: Math.round(value), unit };
  if (process.env.USHER_BENCH_RESULTS) appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(result)}\n`);
}

async function measureVisitorHours() {
  const [service, browser] = [await Service.start(), await launchBrowser()];
  /** @type {{ahead: number, all: number, uncacheable: number}[]} */
  const rows = [];
  try {
    await checkPollIntervals(service);
    console.log(
      "| Ahead | Requests with events | uncacheable | Requests without | uncacheable |\n|---|---|---|---|---|",
    );
    for (const ahead of QUEUE_POSITIONS) {
      const [streaming, polling] = await Promise.all(
        [true, false].map((allowsStreams) => measureVisitorHour(service, browser, ahead, allowsStreams)),
      );
      console.log(
        `| ${[ahead, streaming.all, streaming.uncacheable, polling.all, polling.uncacheable].map(formatInteger).join(" | ")} |`,
      );
      const blendedRate = (/** @type {"all" | "uncacheable"} */ kind) =>
        STREAMING_SHARE * streaming[kind] + (1 - STREAMING_SHARE) * polling[kind];
      rows.push({ ahead, all: blendedRate("all"), uncacheable: blendedRate("uncacheable") });
    }
  } finally {
    await browser.close();
    await service.stop();
  }
  /**
   * Averages the request counts over all queue positions. Linear interpolation overestimates the mean, because the rate
   * falls fastest near the front.
   * @param {"all" | "uncacheable"} kind
   */
  const mean = (kind) =>
    rows.reduce((sum, row, index) => {
      const next = rows[index + 1] ?? { ...row, ahead: QUEUE_SIZE };
      return sum + ((row[kind] + next[kind]) / 2) * ((next.ahead - row.ahead) / QUEUE_SIZE);
    }, 0);
  console.log();
  printResult("Requests per visitor-hour in a queue of a million, uncacheable", mean("uncacheable"), "requests");
  printResult("Requests per visitor-hour in a queue of a million, in all", mean("all"), "requests");
}

/** Prints the peak rate of uncacheable requests after a draw and the steady rates that follow, and returns the peak.
 * @param {number} size @param {number} sample
 * @param {number} oneTimeRequestsS Seconds after the draw by which all one-time requests have been sent. */
async function measureCrowdRates(size, sample, oneTimeRequestsS) {
  const crowd = new SimulatedCrowd({ size, sample, streamingShare: STREAMING_SHARE });
  try {
    await crowd.run(61);
    const drawnAt = crowd.updateOpening({ state: "open" });
    await crowd.run(oneTimeRequestsS + 300);
    const steadyRate = (/** @type {string[]} */ kinds) =>
      crowd.rates(kinds, drawnAt + oneTimeRequestsS * 1_000, 300)[0];
    const peak = Math.max(...crowd.rates(UNCACHEABLE_KINDS, drawnAt, PEAK_WINDOW_S));
    const cells = [size, peak, steadyRate(["heartbeat"]), steadyRate(["ticket"]), steadyRate(["status", "seats"])];
    console.log(`| ${cells.map(formatInteger).join(" | ")} |`);
    return peak;
  } finally {
    crowd.stop();
  }
}

await measureVisitorHours();
console.log(
  "\n| Visitors | Peak of uncacheable requests a second | Later: heartbeats | tickets | cacheable |\n|---|---|---|---|---|",
);
await measureCrowdRates(10_000, SAMPLE_SIZE / 10, 80);
await measureCrowdRates(100_000, SAMPLE_SIZE / 5, 130);
const peakRequestsPerS = await measureCrowdRates(QUEUE_SIZE, SAMPLE_SIZE, 620);
console.log();
printResult("Peak of uncacheable requests after a million-visitor draw", peakRequestsPerS, "requests/s");
