// @ts-check
// Requests per visitor-hour in a queue of a million, page load included, counted between Chromium and a real usher.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/release/usher node benches/requests.mjs [--visitors N] [--json]
//
// The queue grows to `--visitors`, and at several positions a browser joins it and waits for an hour on a virtual clock.
// No interval grows beyond the default of 100,000, so the last position stands for all behind it, and the status's
// `poll_after_ms` is set to that of a million. The queue does not move. Each position is measured with server-sent
// events and with them refused, as by a full `query` instance.

import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { DESKTOP, Service, done, launch, scene, visitor } from "../web/tests/service.mjs";

const QUEUE = 1_000_000;
const TARGET = 30;
/** As in infra/costs: 10,000 of every 50,000 visitors get an event stream. */
const LISTENING = 0.2;
const POSITIONS = [0, 1_000, 3_000, 4_000, 10_000, 25_000, 50_000];
const CAPACITY = 200;
const HOUR_S = 3_600;
/** The requests that are made once fall into this time. */
const SETTLE_S = 90;
/** After this many more requests, the rest of the hour is extrapolated. */
const ENOUGH = 60;
const CONNECTIONS = 8;
const PIPELINED = 250;

const { values } = parseArgs({ options: { visitors: { type: "string", default: "100000" }, json: { type: "boolean" } } });
const visitors = Number(values.visitors);
assert.ok(Number.isInteger(visitors) && visitors > 0 && visitors <= QUEUE, `--visitors must be from 1 to ${QUEUE}`);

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

/** Counts what a CDN would bill. @param {string} origin @param {boolean} streams */
async function countingProxy(origin, streams) {
  /** @type {string[]} */
  const paths = [];
  const asMillion = (/** @type {string} */ body) => body.replaceAll(/"poll_after_ms":\d+(?=,"poll_jitter")/g, '"poll_after_ms":30000');
  const server = createServer((asked, answer) => {
    const { method, url = "", headers } = asked;
    paths.push(url);
    const isStream = url.includes("/updates");
    if (isStream && !streams) return void answer.writeHead(503).end();
    const passed = request(origin + url, { method, headers: { ...headers, "accept-encoding": "identity" } }, (told) => {
      delete told.headers["content-length"];
      answer.writeHead(told.statusCode ?? 502, told.headers);
      if (isStream) told.setEncoding("utf8").on("data", (events) => answer.write(asMillion(events)));
      else text(told).then((body) => answer.end(asMillion(body)), () => answer.destroy());
    });
    passed.on("error", () => answer.destroy());
    answer.on("close", () => answer.writableEnded || passed.destroy());
    asked.pipe(passed);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { paths, base: `http://127.0.0.1:${port}`, close: () => server.close().closeAllConnections() };
}

/** Adds `count` visitors to the queue, with pipelined requests. @param {string} base @param {string} opening @param {number} count */
async function grow(base, opening, count) {
  let left = count;
  await Promise.all(Array.from({ length: CONNECTIONS }, async () => {
    const socket = connect(Number(new URL(base).port), "127.0.0.1").setEncoding("utf8");
    const chunks = socket[Symbol.asyncIterator]();
    while (left > 0) {
      const batch = Math.min(left, PIPELINED);
      left -= batch;
      const join = () => `PUT /v1/openings/${opening}/tickets/${randomBytes(32).toString("hex")} HTTP/1.1\r\nHost: usher\r\nContent-Length: 0\r\n\r\n`;
      socket.write(Array.from({ length: batch }, join).join(""));
      for (let [answers, answered] = ["", 0]; answered < batch;) {
        answers += (await chunks.next()).value ?? assert.fail("usher closed a connection");
        const statuses = answers.match(/HTTP\/1\.1 \d{3}/g) ?? [];
        assert.ok(statuses.every((line) => line.endsWith("201")), `a join was refused: ${answers.slice(-500)}`);
        answered = statuses.length;
      }
    }
    socket.destroy();
  }));
}

const service = await Service.start();
const browser = await launch();

/** An open opening whose seat window is full, and stays so. */
async function fullOpening() {
  const opening = await service.schedule({ opensInS: 0, policy: { capacity: CAPACITY, stay_for_s: HOUR_S } });
  await Promise.all(Array.from({ length: CAPACITY }, async () => {
    const secret = randomBytes(32);
    const ticket = `${service.base}/v1/openings/${opening}/tickets/${createHash("sha256").update(secret).digest("hex")}`;
    await fetch(ticket, { method: "PUT" });
    const enter = () => fetch(`${ticket}/entry`, { method: "PUT", headers: { authorization: `Bearer ${secret.toString("base64url")}` } });
    for (let tries = 0; !(await enter()).ok; tries++) {
      assert.ok(tries < 100, "a visitor was not admitted");
      await new Promise((again) => setTimeout(again, 500));
    }
  }));
  return opening;
}

/** The requests of a visitor who joins now and waits for an hour. @param {string} opening @param {boolean} streams */
async function measure(opening, streams) {
  const [proxy, context] = [await countingProxy(service.base, streams), await visitor(browser, DESKTOP)];
  await context.addInitScript(installClock);
  const page = await context.newPage();
  await page.goto(`${proxy.base}/openings/${opening}`);
  await page.waitForSelector("#hall");
  await page.click("#main-action");
  await scene(page, "waiting");
  await page.evaluate(`advance(${SETTLE_S})`);
  const once = proxy.paths.length;
  const measuredS = Number(await page.evaluate(`advance(${HOUR_S - SETTLE_S}, ${ENOUGH})`));
  const requests = once + ((proxy.paths.length - once) * (HOUR_S - SETTLE_S)) / measuredS;
  // Headless Chromium does not load the icon.
  const icon = proxy.paths.some((path) => path.endsWith("/icon.svg")) ? 0 : 1;
  const files = proxy.paths.filter((path) => /^\/(web|openings)\//.test(path)).length + icon;
  if (process.env.USHER_BENCH_PATHS) console.error(proxy.paths.join("\n"));
  await done(context);
  proxy.close();
  return { files, requests: requests + icon };
}

try {
  const opening = await fullOpening();
  /** @type {{ahead: number, files: number, streaming: number, polling: number}[]} */
  const rows = [];
  for (const ahead of [...POSITIONS.filter((position) => position < visitors), visitors]) {
    await grow(service.base, opening, ahead - (rows.at(-1)?.ahead ?? 0));
    const [streaming, polling] = [await measure(opening, true), await measure(opening, false)];
    rows.push({ ahead, files: polling.files, streaming: streaming.requests, polling: polling.requests });
  }
  // The crowd sends no heartbeats, and is marked away after ten minutes.
  const { waiting } = await (await fetch(`${service.base}/v1/openings/${opening}`)).json();
  assert.ok(waiting >= visitors, "the crowd went away during the measurement: use a release build, or fewer --visitors");
  /** Interpolating linearly overestimates, since the rate falls fastest at first. @param {"streaming" | "polling"} way */
  const mean = (way) => rows.reduce((sum, row, at) => {
    const next = rows[at + 1] ?? { ...row, ahead: QUEUE };
    return sum + ((row[way] + next[way]) / 2) * ((next.ahead - row.ahead) / QUEUE);
  }, 0);
  const [streaming, polling] = [mean("streaming"), mean("polling")];
  const average = LISTENING * streaming + (1 - LISTENING) * polling;
  if (values.json) console.log(JSON.stringify({ positions: rows, streaming, polling, average, target: TARGET }));
  else {
    console.log("| Ahead | Files | Requests with events | Requests without |\n|---|---|---|---|");
    for (const row of rows) console.log(`| ${row.ahead.toLocaleString("en")} | ${row.files} | ${row.streaming.toFixed(0)} | ${row.polling.toFixed(0)} |`);
    console.log(`| all | | ${streaming.toFixed(1)} | ${polling.toFixed(1)} |`);
    console.log(`\n${average.toFixed(1)} requests per visitor-hour (target: at most ${TARGET}, ${average <= TARGET ? "met" : "missed"})`);
  }
} finally {
  await browser.close();
  await service.stop();
}
