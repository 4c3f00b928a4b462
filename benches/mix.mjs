// @ts-check
// Checks that the simulated visitors of `usher rehearse` send the same requests as the real waiting room page.
// The benchmarks of the onsale and of whole buyers rely on that.
//
//     web/tests/run --install && PAGES_BINARY=target/dist/usher node benches/mix.mjs [SERVER_BINARY]
//
// With another release as the server, it checks that release's page, and so the baseline of `buyers`.
//
// Chromium and `usher rehearse` wait in the same opening, in real time, each behind a proxy that counts requests from
// the lobby until after the draw. Event streams are refused, and all but one visitor stay in the queue. The proxies
// lengthen the polling intervals, so that the time that a busy browser takes to respond matters little.
// Then real and whole visitors buy, with the page's own intervals (buyers/compare.mjs).

import assert from "node:assert/strict";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import {
  BINARY,
  DESKTOP,
  OPERATOR_KEY,
  Service,
  Subprocess,
  closeContexts,
  forward,
  launchBrowser,
  listen,
  newContext,
  waitForScene,
} from "../web/tests/support/index.mjs";
import { compareBuyers } from "./buyers/compare.mjs";

const OPENING = "mix";
const PAGE_COUNT = 6;
const SIMULATED_VISITORS = 100;
/** The status polling interval that usher uses for a queue of 80,000 visitors. */
const POLL_AFTER_MS = 10_000;
/** How long requests are counted after the draw. Every visitor has requested a receipt by then. */
const COUNT_AFTER_DRAW_MS = 80_000;
/**
 * The allowed relative difference between the mean request counts of real pages and of simulated visitors, in addition
 * to sampling error.
 */
const RELATIVE_TOLERANCE = 0.15;
const ALLOWED_STANDARD_ERRORS = 3;

/** @type {Record<string, RegExp>} */
const REQUEST_KINDS = {
  join: /^PUT .*\/tickets\/\w+$/,
  heartbeat: /\/presence$/,
  status: new RegExp(`^GET /v1/openings/${OPENING}\\?compact=true$`),
  ticket: /^GET .*\/tickets\/\w+(\?|$)/,
  draw: /\/draw(\?|$)/,
  proof: /\/proof(\?|$)/,
  receipt: /\/receipt$/,
};
const PERIODIC_KINDS = ["heartbeat", "status"];
/**
 * Requests that the rehearsal does not simulate: the event stream, and cacheable resources that are the same for all
 * visitors.
 */
const UNSIMULATED_REQUEST_PATTERN = /^GET (\/(web|openings|\.well-known)\/|.*\/(updates|showings|plans)\b)/;

/** @param {string} content */
const withSlowPolling = (content) => content.replace(/"poll_after_ms":\d+/, `"poll_after_ms":${POLL_AFTER_MS}`);

/**
 * Starts a proxy to `origin` that records each request as "METHOD URL".
 * @param {string} origin
 * @param {(requestLine: string, body: string) => string} [rewrite] changes a request's body
 */
async function countingProxy(origin, rewrite = (_, body) => body) {
  /** @type {string[]} */
  const requestLines = [];
  const proxy = await listen(async (request, response) => {
    const { method, url = "" } = request;
    const requestLine = `${method} ${url}`;
    requestLines.push(requestLine);
    if (url.includes("/updates")) return void response.writeHead(503).end();
    const body = rewrite(requestLine, await text(request));
    const headers = { ...request.headers, "content-length": Buffer.byteLength(body), "accept-encoding": "identity" };
    forward(response, origin + url, { headers, body, rewrite: withSlowPolling });
  });
  proxy.server.unref();
  return { ...proxy, requestLines };
}

/** Rewrites the request that creates the rehearsal's opening, to give it a long lobby and default deadlines.
 * @param {string} requestLine @param {string} body */
function withLongLobby(requestLine, body) {
  if (requestLine !== `PUT /v1/openings/${OPENING}`) return body;
  const policy = { capacity: 1, admissions_per_minute: 1, payment: "none" };
  return JSON.stringify({ ...JSON.parse(body), opens_at: new Date(Date.now() + 1_800_000), policy });
}

/** @param {number[]} values */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/**
 * Counts a proxy's requests of one kind. Periodic requests are counted only after the lobby ends (from `openedIndex`),
 * because visitors spend different times in the lobby.
 * @param {{requestLines: string[]}} proxy @param {number} openedIndex @param {string} kind
 */
const countRequests = ({ requestLines }, openedIndex, kind) =>
  requestLines
    .slice(PERIODIC_KINDS.includes(kind) ? openedIndex : 0)
    .filter((requestLine) => REQUEST_KINDS[kind].test(requestLine)).length;

const service = await Service.start({}, { binary: process.argv[2] ?? BINARY });
const [browser, rehearsalProxy] = [await launchBrowser(), await countingProxy(service.base, withLongLobby)];
const disabledBehaviours = ["listen", "reload", "away", "leave", "no-show", "repeat", "cut"].map(
  (behaviour) => `--${behaviour}=0`,
);
const rehearsalFlags = [
  `--url=${rehearsalProxy.base}`,
  `--opening=${OPENING}`,
  `--visitors=${SIMULATED_VISITORS}`,
  "--seats=20",
  "--over=4",
  ...disabledBehaviours,
];
const rehearsalProcess = new Subprocess(BINARY, ["rehearse", ...rehearsalFlags], {
  env: { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY },
});
try {
  await rehearsalProcess.waitUntil(
    "the simulated visitors have joined",
    () => countRequests(rehearsalProxy, 0, "draw") >= SIMULATED_VISITORS,
  );
  const pages = await Promise.all(
    Array.from({ length: PAGE_COUNT }, async () => {
      const [proxy, context] = [await countingProxy(service.base), await newContext(browser, DESKTOP)];
      const page = await context.newPage();
      const drawResponse = page.waitForResponse(/\/draw$/);
      await page.goto(`${proxy.base}/openings/${OPENING}`);
      await page.waitForSelector("#hall");
      await page.click("#main-action");
      await Promise.all([waitForScene(page, "lobby"), drawResponse]);
      return { ...proxy, context };
    }),
  );
  await service.openNow(OPENING);
  const [rehearsalOpenedIndex, pageOpenedIndexes] = [
    rehearsalProxy.requestLines.length,
    pages.map(({ requestLines }) => requestLines.length),
  ];
  await sleep(COUNT_AFTER_DRAW_MS);

  console.log("| Requests per visitor | Chromium | Rehearsal | Agree |\n|---|--:|--:|---|");
  for (const kind of Object.keys(REQUEST_KINDS)) {
    const counts = pages.map((page, index) => countRequests(page, pageOpenedIndexes[index], kind));
    const [browserMean, simulatedMean] = [
      mean(counts),
      countRequests(rehearsalProxy, rehearsalOpenedIndex, kind) / SIMULATED_VISITORS,
    ];
    const standardError = Math.sqrt(mean(counts.map((count) => (count - browserMean) ** 2)) / (PAGE_COUNT - 1));
    const isWithinTolerance =
      Math.abs(browserMean - simulatedMean) <=
      RELATIVE_TOLERANCE * simulatedMean + ALLOWED_STANDARD_ERRORS * standardError;
    console.log(
      `| ${kind} | ${browserMean.toFixed(2)} ± ${standardError.toFixed(2)} | ${simulatedMean.toFixed(2)} | ${isWithinTolerance ? "yes" : "**no**"} |`,
    );
    if (!isWithinTolerance) process.exitCode = 1;
  }
  const otherRequests = pages
    .flatMap(({ requestLines }) => requestLines)
    .filter((requestLine) => !Object.values(REQUEST_KINDS).some((kind) => kind.test(requestLine)));
  console.log(
    `| files, hall and receipt keys | ${(otherRequests.length / PAGE_COUNT).toFixed(2)} | 0 | not simulated |`,
  );
  assert.deepEqual(
    otherRequests.filter((requestLine) => !UNSIMULATED_REQUEST_PATTERN.test(requestLine)),
    [],
    "the page sends requests that the rehearsal lacks",
  );
  await closeContexts(...pages.map(({ context }) => context));
  pages.forEach((page) => page.close());
  await rehearsalProcess.stop("SIGKILL");

  if (!(await compareBuyers(browser, service))) process.exitCode = 1;
} finally {
  await rehearsalProcess.stop("SIGKILL");
  rehearsalProxy.close();
  await browser.close();
  await service.stop();
}
