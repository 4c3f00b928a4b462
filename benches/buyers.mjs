// @ts-check
// Measures whole buyers in a national onsale behind nginx, against the release in USHER_BENCH_RELEASED.
//
//     PAGES_BINARY=target/dist/usher node benches/buyers.mjs serve
//     PAGES_BINARY=target/dist/usher node benches/buyers.mjs roles

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { BINARY, launchBrowser, waitUntil } from "../web/tests/support/index.mjs";
import { latenciesWithPolling, latenciesWithStream } from "./buyers/latencies.mjs";
import { Rehearsal, VISIT_S, WAITS_S } from "./buyers/rehearsal.mjs";
import { Site } from "./buyers/site.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import { concert, range } from "./chain/installation.mjs";
import { buyAll, concertWishes } from "./chain/sale.mjs";

/** @import { Usage } from "./buyers/site.mjs" */

const size = (/** @type {string} */ name, /** @type {number} */ fallback) =>
  Number(process.env[`USHER_BENCH_${name}`] ?? fallback);

const HAS_ROLES = process.argv[2] === "roles";
const VENUES = size("VENUES", 190);
const ARRIVALS_PER_SECOND = size("ARRIVALS_PER_SECOND", 15);
const ROUND_S = size("SECONDS", 15);
const IDLE_ROUND_S = ROUND_S / 3;
const PURCHASES = size("PURCHASES", 4_000);
const CAPACITY_BUYERS = size("BUYERS", 1_000);
const CONCURRENT_PAGES = 128;
/** The arrivals must outlast the rounds, even if one load starts late. */
const SPARE_ARRIVALS_S = 120;
const MAX_FIRST_VISIT_KB = 65;

/** The current build, and then the baseline if there is one. @type {Site[]} */
const sites = [];
/** @type {Map<Site, ReturnType<typeof concertWishes>>} */
const unsold = new Map();
/** @type {Rehearsal[]} */
let steadyLoads = [];

/** @template T @typedef {T[][]} Rounds Each site's results, in the order of the rounds. */

/** Measures the sites in turns, and changes who goes first.
 * @template T @param {(site: Site, round: number) => Promise<T>} measure @returns {Promise<Rounds<T>>} */
async function inTurns(measure) {
  const results = sites.map(() => /** @type {T[]} */ ([]));
  for (const round of range(ROUNDS)) {
    const order = round % 2 === 0 ? [...sites].reverse() : sites;
    for (const site of order) results[sites.indexOf(site)].push(await measure(site, round));
  }
  return results;
}

/** Measures the sites at the same time, each in a series of its own.
 * @template T @param {(site: Site, round: number) => Promise<T>} measure @returns {Promise<Rounds<T>>} */
const atOnce = (measure) => Promise.all(sites.map((site) => series((round) => measure(site, round))));

/** @template T @param {(round: number) => Promise<T>} measure */
async function series(measure) {
  const results = [];
  for (const round of range(ROUNDS)) results.push(await measure(round));
  return results;
}

/** Records the medians. A target is a ratio, so it needs the baseline.
 * @template T @param {string} what @param {string} unit @param {Rounds<T>} rounds
 * @param {(result: T, site: number) => number} figureOf @param {number} [atMost] */
function compare(what, unit, rounds, figureOf, atMost) {
  const figures = rounds.map((results, site) => results.map((result) => figureOf(result, site)));
  const [usher, baseline] = figures.map(median);

  console.log(`# ${figures.map((all) => all.map((it) => it.toPrecision(3)).join(", ")).join(" against ")}`);
  record(what, usher, unit, baseline === undefined ? {} : { baseline, at_most: atMost });
}

/** Buys with four commands each, and returns the purchases a second. @param {Site} site */
async function purchase(site) {
  const wishes = unsold.get(site)?.splice(0, PURCHASES) ?? [];
  assert.equal(wishes.length, PURCHASES, "the concert must have seats for all rounds");

  const startedAt = performance.now();
  await buyAll(site.installation, wishes);
  const perSecond = (PURCHASES * 1_000) / (performance.now() - startedAt);
  await site.installation.catchUp();
  return perSecond;
}

async function measurePurchases() {
  // The first round warms up the broker's compiler.
  for (const site of sites) await purchase(site);

  const rounds = await inTurns((site) => site.meter(() => purchase(site)));
  compare("CPU time per purchase of four commands", "ms", rounds, ({ cpu }) => (1_000 * cpu) / PURCHASES, 1.1);
}

/** Returns each site's use per second. @returns {Promise<Usage[]>} */
async function measureIdle() {
  for (const site of sites) await site.settle();
  const rounds = await atOnce((site) => site.meter(() => sleep(IDLE_ROUND_S * 1_000)));

  // An idle `serve` uses only a few ticks of the kernel's clock.
  compare(
    "An idle installation's CPU time",
    "cores",
    rounds,
    ({ cpu, seconds }) => cpu / seconds,
    HAS_ROLES ? 1.1 : undefined,
  );
  return rounds.map((all) =>
    Object.fromEntries(
      Object.keys(all[0]).map((name) => [name, median(all.map((usage) => usage[name] / usage.seconds))]),
    ),
  );
}

/** Meters the sites once as many buyers leave as arrive. @param {Usage[]} idle */
async function measureWholeBuyers(idle) {
  const overS = VISIT_S + ROUNDS * ROUND_S + SPARE_ARRIVALS_S;
  const flags = [`--visitors=${Math.round(overS * ARRIVALS_PER_SECOND)}`, `--over=${overS}`];
  steadyLoads = sites.map(({ nginx }) => Rehearsal.ofBuyers(nginx, concert(VENUES), "steady", flags));
  await Promise.all(steadyLoads.map((load) => load.started()));
  await sleep(VISIT_S * 1_000);
  for (const site of sites)
    await waitUntil("buyers book", async () => (await site.meter(() => sleep(500))).bookings > 0);
  await sleep(WAITS_S.ticket * 1_000);

  const rounds = await atOnce((site) => site.meter(() => sleep(ROUND_S * 1_000)));
  await Promise.all(steadyLoads.map((load) => load.stop()));
  const reports = await Promise.all(steadyLoads.map(async (load) => [await load.report()]));

  // If a build or the load could not keep up, the other figures are not those of the stated rate.
  const slowest = Math.min(...rounds.map((all) => median(all.map(({ bookings, seconds }) => bookings / seconds))));
  record("Bookings of the slower build, against the arrivals", (100 * slowest) / ARRIVALS_PER_SECOND, "%", {
    at_least: 90,
  });

  /** @type {(name: string, factor?: number) => (usage: Usage, site: number) => number} */
  const perBuyer =
    (name, factor = 1) =>
    (usage, site) =>
      (factor * (usage[name] - idle[site][name] * usage.seconds)) / usage.bookings;
  const buyer = `whole buyer, at ${ARRIVALS_PER_SECOND} a second`;
  compare(`CPU time per ${buyer}`, "ms", rounds, perBuyer("cpu", 1_000), 1.1);
  for (const role of [...(HAS_ROLES ? sites[0].processes.map((it) => it.role) : []), "nginx"])
    compare(`CPU time of \`${role}\` per ${buyer}`, "ms", rounds, perBuyer(role, 1_000));
  compare(`Requests that reach usher per ${buyer}`, "requests", rounds, perBuyer("requests"), 1.1);
  if (HAS_ROLES)
    compare(`Postgres statements for the reads of a ${buyer}`, "statements", rounds, perBuyer("statements"), 1.1);
  const failures = (/** @type {{seconds: {failures: number}[]}} */ { seconds }) =>
    seconds.reduce((sum, second) => sum + second.failures, 0);
  compare("Failed requests of those buyers", "requests", reports, failures, 0);
  compare(
    "Buyers who were refused an event stream",
    "%",
    reports,
    ({ pages }) => (100 * pages.streams_refused) / pages.loads.count,
  );
}

/** A hall of 400 seats, as in the `visitors` benchmark. The size does not vary, so it has one round. */
async function measureFirstVisit() {
  const flags = ["--visitors=10", "--seats=400", "--over=4", "--at-most-s=5"];
  const reports = await Promise.all(sites.map(async ({ nginx }) => [await new Rehearsal(nginx, flags).report()]));
  const kilobytes = (/** @type {any} */ { pages }) => pages.bytes_per_load / 1_000;

  compare("A first visit, until she can take her place", "kB", reports, kilobytes);
  record("A first visit, against its limit", kilobytes(reports[0][0]), "kB", { at_most: MAX_FIRST_VISIT_KB });
}

async function measureLatencies() {
  for (const site of sites) await site.settle();
  const browser = await launchBrowser();

  try {
    const byMode = {
      "with an event stream": await inTurns((site, round) => latenciesWithStream(browser, site, round)),
      // These pages mostly wait for their timers.
      polling: await atOnce((site, round) => latenciesWithPolling(browser, site, round)),
    };
    for (const [mode, rounds] of Object.entries(byMode)) {
      compare(`From the shop's confirmation to her ticket, ${mode}`, "ms", rounds, ({ ticket }) => ticket, 1.1);
      compare(`From a hold to another fan's seat map, ${mode}`, "ms", rounds, ({ seatMap }) => seatMap, 1.1);
    }
  } finally {
    await browser.close();
  }
}

/** @param {Site} site */
async function wholeBuyersPerSecond({ nginx, installation }) {
  const flags = [`--visitors=${CAPACITY_BUYERS}`, `--connections=${CONCURRENT_PAGES}`];
  const { ends, rehearsed } = await Rehearsal.ofBuyers(nginx, concert(VENUES), "no-pauses", flags).report();
  assert.deepEqual(ends, { booked: CAPACITY_BUYERS });

  await installation.catchUp();
  return CAPACITY_BUYERS / rehearsed.took_s;
}

/** Stops each site afterwards, the baseline first, so that the current build has the machine to itself. */
async function measureCapacity() {
  const rounds = [];
  for (const site of [...sites].reverse()) {
    rounds.unshift(
      await series(async () => ({ whole: await wholeBuyersPerSecond(site), plain: await purchase(site) })),
    );
    await sites.pop()?.stop();
  }

  compare("Whole buyers a second, without pauses", "/s", rounds, ({ whole }) => whole);
  compare("Buyers of four commands a second", "/s", rounds, ({ plain }) => plain);
}

try {
  for (const [name, binary] of Object.entries({ current: BINARY, released: process.env.USHER_BENCH_RELEASED })) {
    if (binary) sites.push(await Site.start(name, binary, HAS_ROLES, VENUES));
  }
  for (const site of sites) {
    await site.installation.publishConcert();
    // The real pages get a venue for each round.
    unsold.set(site, concertWishes(range(VENUES).slice(ROUNDS)));
  }

  await measurePurchases();
  await measureWholeBuyers(await measureIdle());
  await measureFirstVisit();
  await measureLatencies();
  await measureCapacity();
} finally {
  await Promise.all(steadyLoads.map((load) => load.stop()));
  await Promise.all(sites.map((site) => site.stop()));
}
