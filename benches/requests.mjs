// @ts-check
// Requests per visitor-hour in a queue of a million, page load included, counted between Chromium and a real usher.
//
//     (cd web/tests && npm ci) && PAGES_BINARY=target/release/usher node benches/requests.mjs
//
// The queue grows, and at several positions a browser joins it and waits for an hour on a virtual clock, untouched.
// Under the default policy, the last position has the longest interval and stands for all behind it. The status's
// `poll_after_ms` is set to that of a million. The queue does not move. Each position is measured with server-sent
// events and with them refused, as by a full `query` instance. `USHER_BENCH_PATHS=1` lists the requests.

import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { DESKTOP, Service, done, launch, scene, visitor } from "../web/tests/service.mjs";

const QUEUE = 1_000_000;
const TARGET = 30;
/** As in infra/costs: 10,000 of every 50,000 visitors get an event stream. */
const LISTENING = 0.2;
const POSITIONS = [0, 300, 780, 820, 1_500, 4_000, 10_500];
const LOBBY = 10_000;
/** Pages poll for five seconds after news, and the virtual clock would stretch those to an hour. */
const NEWS_SETTLES_MS = 8_000;
const CAPACITY = 200;
const HOUR_S = 3_600;
/** The requests that are made once fall into this time. */
const SETTLE_S = 90;
/** After this many more requests, the rest of the hour is extrapolated. */
const ENOUGH = 40;
const CONNECTIONS = 8;
const PIPELINED = 250;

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
      const put = () => `PUT /v1/openings/${opening}/tickets/${randomBytes(32).toString("hex")} HTTP/1.1\r\nHost: usher\r\nContent-Length: 0\r\n\r\n`;
      socket.write(Array.from({ length: batch }, put).join(""));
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
      await sleep(500);
    }
  }));
  return opening;
}

/** A browser that has joined `opening`. @param {string} opening @param {boolean} streams @param {string} first its scene */
async function join(opening, streams, first) {
  const [proxy, context] = [await countingProxy(service.base, streams), await visitor(browser, DESKTOP)];
  await context.addInitScript(installClock);
  const page = await context.newPage();
  await page.goto(`${proxy.base}/openings/${opening}`);
  await page.waitForSelector("#hall");
  const heartbeat = page.waitForResponse(/\/presence\?/);
  await page.click("#main-action");
  await scene(page, first);
  const { next_in_s: nextInS } = await (await heartbeat).json();
  return { proxy, context, page, nextInS };
}

/** All requests of a visitor who waits for an hour from now. @param {Awaited<ReturnType<typeof join>>} joined */
async function waitAnHour({ proxy, context, page }) {
  await page.evaluate(`advance(${SETTLE_S})`);
  const once = proxy.paths.length;
  const measuredS = Number(await page.evaluate(`advance(${HOUR_S - SETTLE_S}, ${ENOUGH})`));
  const requests = once + ((proxy.paths.length - once) * (HOUR_S - SETTLE_S)) / measuredS;
  // Headless Chromium does not load the icon.
  const icon = proxy.paths.some((path) => path.endsWith("/icon.svg")) ? 0 : 1;
  if (process.env.USHER_BENCH_PATHS) console.error(`${proxy.paths.join("\n")}\n`);
  await done(context);
  proxy.close();
  return requests + icon;
}

/** @param {string} opening */
const statusOf = async (opening) => (await fetch(`${service.base}/v1/openings/${opening}`)).json();

/** The requests of two visitors, with events and without, who join the lobby just before it closes and draw a number far back. */
async function throughTheDraw() {
  // With a capacity of one, nearly every number of this lobby gets the longest interval.
  const opening = await service.schedule({ opensInS: HOUR_S / 2, policy: { capacity: 1 } });
  await grow(service.base, opening, LOBBY);
  await sleep(NEWS_SETTLES_MS);
  const both = [await join(opening, true, "lobby"), await join(opening, false, "lobby")];
  for (const { page } of both) await page.evaluate(`advance(${SETTLE_S})`);
  await service.openNow(opening);
  await sleep(NEWS_SETTLES_MS);
  assert.equal((await statusOf(opening)).state, "open");
  const requests = [];
  for (const joined of both) {
    // The hour starts with the heartbeat that follows the opening.
    await joined.page.evaluate(`advance(${joined.nextInS - SETTLE_S})`);
    requests.push(await waitAnHour(joined));
  }
  return requests;
}

try {
  const opening = await fullOpening();
  /** @type {{ahead: number, streaming: number, polling: number}[]} */
  const rows = [];
  await sleep(NEWS_SETTLES_MS);
  for (const ahead of POSITIONS) {
    await grow(service.base, opening, ahead - (await statusOf(opening)).waiting);
    // The owner takes note of the queue once a second.
    await sleep(1_200);
    const streaming = await waitAnHour(await join(opening, true, "waiting"));
    rows.push({ ahead, streaming, polling: await waitAnHour(await join(opening, false, "waiting")) });
  }
  /** Interpolating linearly overestimates, since the rate falls fastest at first. @param {"streaming" | "polling"} way */
  const mean = (way) => rows.reduce((sum, row, at) => {
    const next = rows[at + 1] ?? { ...row, ahead: QUEUE };
    return sum + ((row[way] + next[way]) / 2) * ((next.ahead - row.ahead) / QUEUE);
  }, 0);
  const mixed = (/** @type {number[]} */ [streaming, polling]) => LISTENING * streaming + (1 - LISTENING) * polling;
  const back = rows[rows.length - 1];
  let drawn = await throughTheDraw();
  // One visitor in twenty draws a number at the front, which the rows account for.
  for (let tries = 1; Math.max(...drawn) > 2 * back.polling && tries < 3; tries++) drawn = await throughTheDraw();
  const late = mixed([mean("streaming"), mean("polling")]);
  const early = late + mixed(drawn) - mixed([back.streaming, back.polling]);

  console.log("| Ahead | Requests with events | Requests without |\n|---|---|---|");
  for (const row of rows) console.log(`| ${row.ahead.toLocaleString("en")} | ${row.streaming.toFixed(0)} | ${row.polling.toFixed(0)} |`);
  console.log(`| far back, from the lobby | ${drawn.map((requests) => requests.toFixed(0)).join(" | ")} |\n`);
  for (const [who, requests] of Object.entries({ "joined after the draw": late, "joined in the lobby": early })) {
    const what = `Requests per visitor-hour in a queue of a million, ${who}`;
    console.log(`${what}: ${requests.toFixed(1)} (target: at most ${TARGET}, ${requests <= TARGET ? "met" : "missed"})`);
    const figure = { what, usher: Number(requests.toFixed(1)), unit: "requests", at_most: TARGET };
    if (process.env.USHER_BENCH_RESULTS) appendFileSync(process.env.USHER_BENCH_RESULTS, `${JSON.stringify(figure)}\n`);
  }
} finally {
  await browser.close();
  await service.stop();
}
