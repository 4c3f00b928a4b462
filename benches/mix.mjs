// @ts-check
// Checks that the rehearsal's visitors, which the onsale benchmark uses, send the requests that the page sends.
//
//     web/tests/run --install && PAGES_BINARY=target/dist/usher node benches/mix.mjs
//
// Chromium and `usher rehearse` wait in the same opening, in real time, each behind a proxy that counts requests from
// the lobby until after the draw. Event streams are refused, and all but one visitor stay in the queue. The proxies
// lengthen the polling intervals, so that the time that a busy browser takes to respond matters little.

import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import {
  BINARY, DESKTOP, KEY, Service, Subprocess, done, forward, launch, listen, scene, visitor,
} from "../web/tests/support/index.mjs";

const OPENING = "mix";
const PAGES = 6;
const SIMULATED = 100;
/** As in a queue of 80,000. */
const POLL_AFTER_MS = 10_000;
/** Every receipt has been requested by then. */
const AFTER_DRAW_MS = 80_000;
/** The mean of the pages may differ from that of the simulated visitors by this share, plus sampling error. */
const TOLERANCE = 0.15;
const STANDARD_ERRORS = 3;

/** @type {Record<string, RegExp>} */
const KINDS = {
  join: /^PUT .*\/tickets\/\w+$/,
  heartbeat: /\/presence$/,
  status: new RegExp(`^GET /v1/openings/${OPENING}\\?compact=true$`),
  ticket: /^GET .*\/tickets\/\w+(\?|$)/,
  draw: /\/draw(\?|$)/,
  proof: /\/proof(\?|$)/,
  receipt: /\/receipt$/,
};
const PERIODIC = ["heartbeat", "status"];
/** What is not simulated: an event stream, and cacheable responses that are the same for all visitors. */
const LEFT_OUT = /^GET (\/(web|openings|\.well-known)\/|.*\/(updates|showings|plans)\b)/;

/** @param {string} content */
const slowed = (content) => content.replace(/"poll_after_ms":\d+/, `"poll_after_ms":${POLL_AFTER_MS}`);

/**
 * Records each request as "METHOD URL".
 * @param {string} origin
 * @param {(line: string, body: string) => string} [rewrite] changes a request's body
 */
async function countingProxy(origin, rewrite = (_, body) => body) {
  /** @type {string[]} */
  const lines = [];
  const proxy = await listen(async (asked, response) => {
    const { method, url = "" } = asked;
    const line = `${method} ${url}`;
    lines.push(line);
    if (url.includes("/updates")) return void response.writeHead(503).end();
    const body = rewrite(line, await text(asked));
    const headers = { ...asked.headers, "content-length": Buffer.byteLength(body), "accept-encoding": "identity" };
    forward(response, origin + url, { headers, body, rewrite: slowed });
  });
  proxy.server.unref();
  return { ...proxy, lines };
}

/** Gives the rehearsal's opening a long lobby and default deadlines. @param {string} line @param {string} body */
function withLongLobby(line, body) {
  if (line !== `PUT /v1/openings/${OPENING}`) return body;
  const policy = { capacity: 1, admissions_per_minute: 1, payment: "none" };
  return JSON.stringify({ ...JSON.parse(body), opens_at: new Date(Date.now() + 1_800_000), policy });
}

/** @param {number[]} values */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Counts one kind. Periodic requests count from `opened` on, because visitors spend different times in the lobby.
 * @param {{lines: string[]}} proxy @param {number} opened @param {string} kind */
const count = ({ lines }, opened, kind) => lines.slice(PERIODIC.includes(kind) ? opened : 0).filter((line) => KINDS[kind].test(line)).length;

const service = await Service.start();
const [browser, crowd] = [await launch(), await countingProxy(service.base, withLongLobby)];
const plain = ["listen", "reload", "away", "leave", "no-show", "repeat", "cut"].map((habit) => `--${habit}=0`);
const flags = [`--url=${crowd.base}`, `--opening=${OPENING}`, `--visitors=${SIMULATED}`, "--seats=20", "--over=4", ...plain];
const rehearsal = new Subprocess(BINARY, ["rehearse", ...flags], { env: { USHER_AUTH__OPERATOR_KEY: KEY } });
try {
  await rehearsal.waitUntil("the simulated visitors have joined", () => count(crowd, 0, "draw") >= SIMULATED);
  const pages = await Promise.all(Array.from({ length: PAGES }, async () => {
    const [proxy, context] = [await countingProxy(service.base), await visitor(browser, DESKTOP)];
    const page = await context.newPage();
    const draw = page.waitForResponse(/\/draw$/);
    await page.goto(`${proxy.base}/openings/${OPENING}`);
    await page.waitForSelector("#hall");
    await page.click("#main-action");
    await Promise.all([scene(page, "lobby"), draw]);
    return { ...proxy, context };
  }));
  await service.openNow(OPENING);
  const [crowdOpened, pagesOpened] = [crowd.lines.length, pages.map(({ lines }) => lines.length)];
  await sleep(AFTER_DRAW_MS);

  console.log("| Requests per visitor | Chromium | Rehearsal | Agree |\n|---|--:|--:|---|");
  for (const kind of Object.keys(KINDS)) {
    const counts = pages.map((page, index) => count(page, pagesOpened[index], kind));
    const [real, simulated] = [mean(counts), count(crowd, crowdOpened, kind) / SIMULATED];
    const error = Math.sqrt(mean(counts.map((each) => (each - real) ** 2)) / (PAGES - 1));
    const agree = Math.abs(real - simulated) <= TOLERANCE * simulated + STANDARD_ERRORS * error;
    console.log(`| ${kind} | ${real.toFixed(2)} ± ${error.toFixed(2)} | ${simulated.toFixed(2)} | ${agree ? "yes" : "**no**"} |`);
    if (!agree) process.exitCode = 1;
  }
  const others = pages.flatMap(({ lines }) => lines).filter((line) => !Object.values(KINDS).some((kind) => kind.test(line)));
  console.log(`| files, hall and receipt keys | ${(others.length / PAGES).toFixed(2)} | 0 | not simulated |`);
  assert.deepEqual(others.filter((line) => !LEFT_OUT.test(line)), [], "the page sends requests that the rehearsal lacks");
  await done(...pages.map(({ context }) => context));
  pages.forEach((page) => page.close());
} finally {
  await rehearsal.stop("SIGKILL");
  crowd.close();
  await browser.close();
  await service.stop();
}
