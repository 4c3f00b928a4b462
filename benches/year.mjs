// @ts-check
// Measures a chain's longest reads on the roles, against the release in USHER_BENCH_RELEASED.
//
//     PAGES_BINARY=target/dist/usher compose/stack run -- node benches/year.mjs

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { BINARY, OPERATOR_KEY } from "../web/tests/support/index.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import {
  PAST_YEAR,
  addYear,
  addYearOfShowings,
  addYearOfTakings,
  analystSeconds,
  daysRevenueSeconds,
  sellOrdinaryDay,
} from "./chain/history.mjs";
import { CONCERT, Installation, range } from "./chain/installation.mjs";
import { buyAll, concertWishes, send } from "./chain/sale.mjs";
import { VENUE } from "./chain/screens.mjs";
import { preparePostgres, sql } from "./chain/servers.mjs";

/**
 * @import { Purchase } from "./chain/sale.mjs"
 * @typedef {{chain: Installation, fan: Purchase}} Build
 * @typedef {[what: string, unit: string, atMost?: number]} Figure
 */

const VENUES = Number(process.env.USHER_BENCH_VENUES ?? 190);
const BUYERS = Number(process.env.USHER_BENCH_BUYERS ?? 20_000);
const FAN_PAUSE_MS = 20;
/** The first example query of the analysts' guide. */
const REVENUE_BY_FILM = `SELECT film, currency, count(*) AS seats, sum(paid) AS revenue FROM analytics.booked_seats_v3
                         WHERE opening = '${CONCERT}' AND cancelled_at IS NULL AND (due = 0 OR ends_at > now())
                         GROUP BY film, currency`;

/** @type {Installation[]} */
const running = [];

/** @param {string} name @param {string} binary @returns {Promise<Build>} */
async function start(name, binary) {
  const chain = await Installation.start(true, VENUES, `year_${name}`, binary);
  running.push(chain);

  await sellOrdinaryDay(chain);
  await chain.publishConcert();
  const [fan] = (await buyAll(chain, concertWishes(range(VENUES)).slice(0, BUYERS))).values();
  await chain.catchUp();
  sql(chain.name, "VACUUM ANALYZE");
  return { chain, fan };
}

/** Records the medians of rounds in which the builds take turns to go first.
 * @param {Build[]} builds @param {(build: Build) => number[] | Promise<number[]>} measure @param {Figure[]} figures */
async function compare(builds, measure, ...figures) {
  const rounds = builds.map(() => /** @type {number[][]} */ ([]));
  for (const round of range(ROUNDS)) {
    for (const build of round % 2 === 0 ? builds : builds.toReversed())
      rounds[builds.indexOf(build)].push(await measure(build));
  }

  for (const [at, [what, unit, atMost]] of figures.entries()) {
    const values = rounds.map((results) => results.map((result) => result[at]));
    const [usher, baseline] = values.map(median);
    console.log(`# ${values.map((all) => all.map((it) => it.toPrecision(3)).join(", ")).join(" against ")}`);
    record(what, usher, unit, baseline === undefined ? {} : { baseline, at_most: atMost });
  }
}

/** Returns the milliseconds that a fan's read takes. @param {Build} build */
async function fanMs({ chain, fan }) {
  const url = `${chain.service.processes[0].base}/v1/openings/${CONCERT}/bookings/${fan.booking}`;
  const startedAt = performance.now();
  assert.equal((await send("GET", url, fan.secret)).status, 200);
  return performance.now() - startedAt;
}

/** Empties the caches of `query`, and resets its peak memory. @param {Build} build */
async function restartQuery(build) {
  await build.chain.service.killRole("query");
  await build.chain.service.restartRole("query");
  await build.chain.catchUp();
  await fanMs(build);
}

/** @param {Build} build @param {string} path */
async function timedGet({ chain }, path) {
  const [{ base, pid }] = chain.service.processes;
  const peakMegabytes = () => Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1_000;
  const megabytesBefore = peakMegabytes();

  const startedAt = performance.now();
  const { status, body } = await send("GET", base + path, OPERATOR_KEY);
  const seconds = (performance.now() - startedAt) / 1_000;
  assert.equal(status, 200, body);
  return { body, seconds, megabytes: peakMegabytes() - megabytesBefore };
}

/** Reads the list, while a fan keeps opening her ticket. @param {Build} build */
async function wholeList(build) {
  await restartQuery(build);
  const cpuUsed = build.chain.startCpuMeter();
  const listing = timedGet(build, "/v1/openings");

  const fanTimes = [];
  while (!(await Promise.race([listing, sleep(FAN_PAUSE_MS)]))) fanTimes.push(await fanMs(build));

  const { body, seconds } = await listing;
  const { query, postgres } = cpuUsed();
  assert.equal(JSON.parse(body).openings.length, 4 * VENUES + 1);
  const slowFanMs = fanTimes.toSorted((a, b) => a - b)[Math.floor(fanTimes.length * 0.95)];
  return [seconds, query + postgres, median(fanTimes), slowFanMs];
}

/** @param {Build} build @param {string} parameter */
async function yearsTill(build, parameter) {
  await restartQuery(build);
  const { body, seconds, megabytes } = await timedGet(build, `/v1/till?${PAST_YEAR}&${parameter}`);
  // CSV is UTF-16.
  assert.ok(body.replaceAll("\0", "").split(VENUE).length > 364, "the till must have every day");
  return [seconds, megabytes];
}

preparePostgres();
try {
  const builds = [];
  for (const [name, binary] of Object.entries({ current: BINARY, released: process.env.USHER_BENCH_RELEASED })) {
    if (binary) builds.push(await start(name, binary));
  }

  await compare(builds, ({ chain }) => [analystSeconds(chain, REVENUE_BY_FILM, new RegExp(`\\|${2 * BUYERS}\\|`))], [
    `Revenue by film in SQL, for ${BUYERS.toLocaleString("en")} buyers`,
    "s",
    0.25,
  ]);
  await compare(
    builds,
    wholeList,
    [`The whole list of ${4 * VENUES + 1} openings`, "s", 0.3],
    ["CPU time of `query` and Postgres for that list", "s"],
    ["A fan's ticket meanwhile, median", "ms", 1.2],
    ["A fan's ticket meanwhile, p95", "ms"],
  );

  for (const { chain } of builds) {
    await addYear(chain);
    addYearOfTakings(chain);
    addYearOfShowings(chain);
    sql(chain.name, "VACUUM ANALYZE");
  }

  await compare(builds, ({ chain }) => [daysRevenueSeconds(chain)], [
    "One day's revenue in SQL, with a year of showings",
    "s",
    0.2,
  ]);
  await compare(
    builds,
    (build) => yearsTill(build, `venue=${VENUE}`),
    ["One venue's till for a year", "s", 0.1],
    ["Added memory for one venue's till for a year", "MB", 0.1],
  );
  await compare(
    builds,
    (build) => yearsTill(build, "format=csv"),
    ["All venues' till for a year, as CSV", "s"],
    ["Added memory for all venues' till for a year, as CSV", "MB", 0.25],
  );
} finally {
  await Promise.all(running.map(({ service }) => service.stop()));
}
