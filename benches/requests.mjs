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
  DESKTOP, HOUR_S, Service, done, forward, getJson, joins, known, launch, listen, scene, visitor,
} from "../web/tests/support/index.mjs";
import { SimulatedCrowd, UNCACHEABLE, intervals } from "../web/tests/waiting-room/simulated-crowd.mjs";

const QUEUE = 1_000_000;
const PEAK_TARGET = 20_000;
/** As in infra/costs: 10,000 of every 50,000 visitors get an event stream. */
const LISTENING = 0.2;
/** The last has the longest intervals, and stands for all behind it. */
const POSITIONS = [0, 300, 2_000, 15_000, 45_000, 95_000];
/** The requests that are made once fall into this time after the number is known. */
const SETTLE_S = 65;
/** After this many more requests, the rest of the hour is extrapolated. */
const ENOUGH = 100;
const SAMPLE = 10_000;
/** A shorter window would measure the sample's noise. */
const PEAK_WINDOW_S = 10;

/** Runs in the page. Time passes only in `advance`, and stands still while a request is under way. */
function installClock() {
  /** @type {Map<number, {at: number, run: () => void, every: number | null}>} */
  const timers = new Map();
  const [realFetch, realTimeout] = [fetch, setTimeout];
  const pending = new Set();
  let [now, ids, sent] = [Date.now(), 0, 0];
  const add = (/** @type {() => void} */ run, ms = 0, repeats = false) => {
    timers.set(++ids, { at: now + ms, run, every: repeats ? ms : null });
    return ids;
  };
  const clear = (/** @type {number} */ id) => timers.delete(id);
  const nextTask = () => new Promise((resume) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = resume;
    port2.postMessage(null);
  });
  Date.now = () => now;
  Object.assign(globalThis, {
    // The page's start waits for a short timer.
    setTimeout: (/** @type {() => void} */ run, ms = 0) => (ms === 50 ? -realTimeout(run, ms) : add(run, ms)),
    setInterval: (/** @type {() => void} */ run, /** @type {number} */ ms) => add(run, ms, true),
    clearTimeout: clear,
    clearInterval: clear,
    fetch(/** @type {string} */ url, /** @type {RequestInit} */ options) {
      sent += 1;
      const answered = realFetch(url, options).then(async (response) => {
        const body = await response.json();
        return Object.assign(response, { json: async () => body });
      }).finally(() => pending.delete(answered));
      pending.add(answered);
      return answered;
    },
    /** Returns the seconds that passed: fewer than `seconds` if the page has sent `most` requests by then. */
    async advance(/** @type {number} */ seconds, most = Infinity) {
      const [start, before] = [now, sent];
      for (;;) {
        do await Promise.allSettled(pending).then(nextTask); while (pending.size > 0);
        const [id, timer] = [...timers].reduce((first, other) => (other[1].at < first[1].at ? other : first));
        if (timer.at > start + seconds * 1_000) return seconds;
        if (sent - before >= most) return (now - start) / 1_000;
        now = timer.at;
        if (timer.every === null) timers.delete(id);
        else timer.at += timer.every;
        timer.run();
      }
    },
  });
}

/** What the only visitor of an opening would be told with `ahead` before them in a queue of a million.
 * @param {string} body @param {number} ahead */
const inLargeQueue = (body, ahead) => body
  .replaceAll(/"poll_after_ms":\d+(?=,"poll_jitter")/g, `"poll_after_ms":${intervals.statusMs(QUEUE)}`)
  .replaceAll(/"serving_number":\d+/g, '"serving_number":0')
  .replace(/"poll_after_ms":\d+(?=,"as_of")/, `"poll_after_ms":${intervals.ticketMs(ahead)}`)
  .replace(/"next_in_s":\d+/, `"next_in_s":${(intervals.heartbeatS(ahead) * 15) / 16}`)
  .replace('"state":"admitted"', '"state":"waiting"')
  .replace('"number":1,"position":null,"ahead":null', `"number":1,"position":${ahead + 1},"ahead":${ahead}`);

/** Counts what a CDN would bill. @param {string} origin @param {number} ahead @param {boolean} streams */
async function countingProxy(origin, ahead, streams) {
  /** @type {{url: string, isCacheable: boolean}[]} */
  const requests = [];
  const proxy = await listen(({ url = "", headers }, answer) => {
    const counted = { url, isCacheable: false };
    requests.push(counted);
    if (url.includes("/updates") && !streams) return void answer.writeHead(503).end();
    const upstream = forward(answer, origin + url, {
      headers: { ...headers, "accept-encoding": "identity" },
      rewrite: (body) => inLargeQueue(body, ahead),
    });
    upstream.on("response", (told) => {
      counted.isCacheable = /public, max-age=[1-9]/.test(told.headers["cache-control"] ?? "");
    });
  });
  return { ...proxy, requests };
}

/** Holds the lobby's draw, and waits until the view has it. @param {Service} service @param {string} opening */
async function draw(service, opening) {
  const { as_of: asOf } = await service.openNow(opening);
  await known(service, opening, `?after=${asOf}`, ({ admitted }) => admitted > 0);
}

/** Fails if the modelled intervals differ from those of a real queue. @param {Service} service */
async function checkIntervals(service) {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: 1 } });
  const join = () => joins(service, opening);
  for (let batch = 0; batch < 11; batch++) await Promise.all(Array.from({ length: 50 }, join));
  const last = await join();
  const status = await getJson(service, `${opening}?after=${last.asOf}`);
  const ticket = await getJson(service, `${opening}/tickets/${last.ticket}?after=${last.asOf}`);
  const heartbeat = await last.asks("POST", `tickets/${last.ticket}/presence`);
  assert.equal(status.poll_after_ms, intervals.statusMs(status.waiting));
  assert.equal(status.poll_within_ms * 0.8, intervals.statusMs(QUEUE));
  assert.equal(ticket.poll_after_ms, intervals.ticketMs(ticket.ahead));
  assert.ok([0, 1].includes(intervals.heartbeatS(ticket.ahead) - heartbeat.next_in_s));
}

/** The requests of a visitor who joins just before the draw and waits for an hour.
 * @param {Service} service @param {import("../web/tests/node_modules/playwright-core").Browser} browser @param {number} ahead @param {boolean} streams */
async function visitorHour(service, browser, ahead, streams) {
  const opening = await service.schedule({ opensInS: HOUR_S / 2 });
  const [proxy, context] = [await countingProxy(service.base, ahead, streams), await visitor(browser, DESKTOP)];
  await context.addInitScript(installClock);
  const page = await context.newPage();
  await page.goto(`${proxy.base}/openings/${opening}`);
  await page.waitForSelector("#hall");
  await page.click("#main-action");
  await scene(page, "lobby");
  await draw(service, opening);
  // The page hashes in real time, so the clock stops until it has its number.
  const pollS = intervals.statusMs(QUEUE) * 1.25 / 1_000;
  if (!streams) await page.evaluate(`advance(${pollS})`);
  await page.waitForFunction(() => ["drawn", "waiting"].includes(document.body.dataset.scene ?? ""));
  await page.evaluate(`advance(${SETTLE_S})`);
  const settled = proxy.requests.length;
  const restS = HOUR_S - SETTLE_S - (streams ? 0 : pollS);
  const measuredS = Number(await page.evaluate(`advance(${restS}, ${ENOUGH})`));
  await scene(page, "waiting");
  await done(context);
  proxy.close();
  const { requests } = proxy;
  if (process.env.USHER_BENCH_PATHS) console.error(`${requests.map(({ url }) => url).join("\n")}\n`);
  for (const path of ["/proof", "/receipt"]) assert.equal(requests.filter(({ url }) => url.includes(path)).length, 1, path);
  const weighted = requests.map(({ isCacheable }, at) => ({ isCacheable, weight: at < settled ? 1 : restS / measuredS }));
  const sum = (/** @type {typeof weighted} */ some) => some.reduce((total, { weight }) => total + weight, 0);
  // Headless Chromium does not load the icon.
  const icon = requests.some(({ url }) => url.endsWith("/icon.svg")) ? 0 : 1;
  return { all: sum(weighted) + icon, uncacheable: sum(weighted.filter(({ isCacheable }) => !isCacheable)) };
}

/** @param {number} value */
const whole = (value) => Math.round(value).toLocaleString("en");

/** @param {string} what @param {number} value @param {string} unit @param {number} [atMost] */
function report(what, value, unit, atMost) {
  const target = atMost ? ` (target: at most ${whole(atMost)}, ${value <= atMost ? "met" : "missed"})` : "";
  console.log(`${what}: ${whole(value)} ${unit}${target}`);
  const figure = { what, usher: Math.round(value), unit, at_most: atMost };
  if (process.env.USHER_BENCH_RESULTS) appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(figure)}\n`);
}

async function measureVisitorHours() {
  const [service, browser] = [await Service.start(), await launch()];
  /** @type {{ahead: number, all: number, uncacheable: number}[]} */
  const rows = [];
  try {
    await checkIntervals(service);
    console.log("| Ahead | Requests with events | uncacheable | Requests without | uncacheable |\n|---|---|---|---|---|");
    for (const ahead of POSITIONS) {
      const [streaming, polling] = await Promise.all([true, false].map((streams) => visitorHour(service, browser, ahead, streams)));
      console.log(`| ${[ahead, streaming.all, streaming.uncacheable, polling.all, polling.uncacheable].map(whole).join(" | ")} |`);
      const mixed = (/** @type {"all" | "uncacheable"} */ kind) => LISTENING * streaming[kind] + (1 - LISTENING) * polling[kind];
      rows.push({ ahead, all: mixed("all"), uncacheable: mixed("uncacheable") });
    }
  } finally {
    await browser.close();
    await service.stop();
  }
  /** Interpolating linearly overestimates, since the rate falls fastest at first. @param {"all" | "uncacheable"} kind */
  const mean = (kind) => rows.reduce((sum, row, at) => {
    const next = rows[at + 1] ?? { ...row, ahead: QUEUE };
    return sum + ((row[kind] + next[kind]) / 2) * ((next.ahead - row.ahead) / QUEUE);
  }, 0);
  console.log();
  report("Requests per visitor-hour in a queue of a million, uncacheable", mean("uncacheable"), "requests");
  report("Requests per visitor-hour in a queue of a million, in all", mean("all"), "requests");
}

/** The peak of uncacheable requests a second after a draw, and the steady rates that follow.
 * @param {number} size @param {number} sample @param {number} settleS by when the requests that are made once are over */
async function crowdRates(size, sample, settleS) {
  const crowd = new SimulatedCrowd({ size, sample, listening: LISTENING });
  try {
    await crowd.run(61);
    const drawnAt = crowd.change({ state: "open" });
    await crowd.run(settleS + 300);
    const steady = (/** @type {string[]} */ kinds) => crowd.rates(kinds, drawnAt + settleS * 1_000, 300)[0];
    const peak = Math.max(...crowd.rates(UNCACHEABLE, drawnAt, PEAK_WINDOW_S));
    const cells = [size, peak, steady(["heartbeat"]), steady(["ticket"]), steady(["status", "seats"])];
    console.log(`| ${cells.map(whole).join(" | ")} |`);
    return peak;
  } finally {
    crowd.stop();
  }
}

await measureVisitorHours();
console.log("\n| Visitors | Peak of uncacheable requests a second | Later: heartbeats | tickets | cacheable |\n|---|---|---|---|---|");
await crowdRates(10_000, SAMPLE / 10, 80);
await crowdRates(100_000, SAMPLE / 5, 130);
const peak = await crowdRates(QUEUE, SAMPLE, 620);
console.log();
report("Peak of uncacheable requests after a million-visitor draw", peak, "requests/s", PEAK_TARGET);
