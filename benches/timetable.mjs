// @ts-check
// Measures the start page and the public timetable at 190 cinemas, against 19.
//
//     PAGES_BINARY=target/dist/usher node benches/timetable.mjs serve
//     PAGES_BINARY=target/dist/usher compose/stack run -- node benches/timetable.mjs roles

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { launchBrowser } from "../web/tests/support/index.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import { Installation, range, venueName } from "./chain/installation.mjs";
import { startNginx } from "./chain/nginx.mjs";
import { inBrowser } from "./chain/screens.mjs";

const HAS_ROLES = process.argv[2] === "roles";
const SMALL = 19;
const LARGE = 190;
const REGIONS = 9;
/** Linux counts CPU time in steps of 10 ms, and the cheapest response takes less than 0.1 ms. */
const REQUESTS_PER_ROUND = 5_000;
const FANS = 1_000;
const ARRIVAL_MS = 10_000;
const TIMETABLE_ROUTES = /route="\/v1\/(onsales|venues|films|timetable)"/;

/** @param {string} url */
async function read(url) {
  const response = await fetch(url);
  assert.equal(response.status, 200, url);
  return response.json();
}

/** The CPU time that `query` needs for one response, in milliseconds. @param {Installation} chain @param {string} path */
async function costOf(chain, path) {
  const [before] = chain.usage;
  for (const _ of range(REQUESTS_PER_ROUND)) await read(chain.service.base + path);

  return ((chain.usage[0].cpuSeconds - before.cpuSeconds) * 1_000) / REQUESTS_PER_ROUND;
}

/** @param {Installation} large @param {Installation} small */
async function compareCosts(large, small) {
  const startedAt = performance.now();
  const { days } = await read(`${large.service.base}/v1/timetable?film=Film+1&region=Region+1`);
  record("The first timetable after a start", performance.now() - startedAt, "ms");

  const atVenue = `/v1/timetable?venue=${venueName(7)}&day=${days[1]}`;
  const ofFilm = `/v1/timetable?film=Film+1&day=${days[1]}`;
  // One of the large chain's regions has 21 venues, about as many as the whole small chain.
  for (const [name, inLarge, inSmall = inLarge] of [
    ["the onsales", "/v1/onsales"],
    ["the films", "/v1/films"],
    ["a venue's day", atVenue],
    ["a film's day in a region", `${ofFilm}&region=Region+1`, ofFilm],
    ["ten times as many venues", "/v1/venues?closed=false"],
  ]) {
    await Promise.all([read(large.service.base + inLarge), read(small.service.base + inSmall)]);
    const rounds = [];
    for (const _ of range(ROUNDS)) rounds.push([await costOf(large, inLarge), await costOf(small, inSmall)]);

    const [usher, baseline] = [0, 1].map((size) => median(rounds.map((round) => round[size])));
    const target = inLarge.startsWith("/v1/venues") ? {} : { at_most: 2 };
    record(`CPU time for ${name}, against ${SMALL} venues`, usher, "ms", { baseline, ...target });
  }
}

/** Returns the paths of the data that a new fan's page requests on the way to a film's times. @param {string} base */
async function measureFirstVisit(base) {
  const browser = await launchBrowser();
  const { all, api } = await inBrowser(browser, "about:blank", async (page) => {
    await page.goto(base);
    await page.click("[name=by-film]");
    await page.waitForSelector("#times a");
  }).finally(() => browser.close());

  const kB = (/** @type {typeof all} */ requests) => requests.reduce((sum, it) => sum + it.responseBodySize, 0) / 1_000;
  record("A first visit, up to a film's times", kB(all), "kB", { at_most: 50 });
  record("A first visit's data", kB(api), "kB", { at_most: 30 });
  record("A first visit's data requests", api.length, "requests", { at_most: 4 });
  return api.map(({ url }) => url.slice(base.length));
}

/** Counts the data requests that reach usher while a crowd arrives.
 * @param {Installation} chain @param {(fan: number) => string[]} pathsOf */
async function requestsBehindNginx({ service }, pathsOf) {
  const served = async () => {
    const lines = (await (await fetch(`${service.base}/metrics`)).text()).split("\n");
    const counts = lines.filter(
      (line) => line.startsWith("usher_http_request_seconds_count") && TIMETABLE_ROUTES.test(line),
    );
    return counts.reduce((sum, line) => sum + Number(line.split(" ").at(-1)), 0);
  };
  const nginx = await startNginx(service.base);
  const visit = async (/** @type {number} */ fan) => {
    await sleep((fan * ARRIVAL_MS) / FANS);
    for (const path of pathsOf(fan)) await read(nginx.base + path);
  };

  const before = await served();
  await Promise.all(range(FANS).map(visit)).finally(nginx.stop);
  const count = (await served()) - before;
  assert.ok(count > 0, "the metrics must count the requests");
  return count;
}

/** @param {Installation} large @param {string[]} paths */
async function measureCrowds(large, paths) {
  const opening = paths.filter((path) => /onsales|venues/.test(path));
  /** @type {[string, (fan: number) => string[], object][]} */
  const crowds = [
    ["open the page", () => opening, { at_most: 100 }],
    [
      `go on to a film in ${REGIONS} regions`,
      (fan) => paths.map((path) => path.replace(/Region\+\d/, `Region+${fan % REGIONS}`)),
      { at_most: 100 },
    ],
    [
      `return to ${LARGE} remembered cinemas`,
      (fan) => [...opening, `/v1/timetable?venue=${venueName(fan % LARGE)}`],
      { at_most: 100 },
    ],
  ];

  for (const [what, pathsOf, target] of crowds) {
    // usher has loaded the openings, as at any time but just after its start. Each round has a new nginx.
    for (const path of new Set(range(LARGE).flatMap(pathsOf))) await read(large.service.base + path);

    const rounds = [];
    for (const _ of range(ROUNDS)) rounds.push(await requestsBehindNginx(large, pathsOf));
    record(`Requests to usher when 1,000 fans ${what} in 10 s`, median(rounds), "requests", target);
  }
}

/** @type {Installation[]} */
const chains = [];
try {
  for (const venueCount of [SMALL, LARGE]) {
    chains.unshift(await Installation.start(HAS_ROLES, venueCount));
    await chains[0].publishNational(venueCount);
  }

  const [large, small] = chains;
  await compareCosts(large, small);
  await measureCrowds(large, await measureFirstVisit(large.service.base));
} finally {
  await Promise.all(chains.map(({ service }) => service.stop()));
}
