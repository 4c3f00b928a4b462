// @ts-check
// Measures a chain of 190 cinemas against one of 19, and its national onsale against an empty installation.
//
//     PAGES_BINARY=target/release/usher node benches/chain.mjs serve
//     PAGES_BINARY=target/release/usher compose/stack run -- node benches/chain.mjs roles

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { launchBrowser } from "../web/tests/support/index.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import { Installation, databaseMegabytes, range, venueName } from "./chain/installation.mjs";
import { joinsPerSecond, recordDoor, startDoors } from "./chain/onsale.mjs";
import { SCREENS } from "./chain/screens.mjs";

const HAS_ROLES = process.argv[2] === "roles";
const SMALL = 19;
const LARGE = 190;
/** Long enough for every door to have asked for each of its lists once. */
const DOORS_WARM_UP_MS = 15_000;

const browser = await launchBrowser();
/** @type {Installation[]} */
const running = [];

/** @param {number} venueCount */
async function start(venueCount) {
  const installation = await Installation.start(HAS_ROLES, venueCount);
  running.push(installation);
  await installation.publishNational(venueCount || LARGE);
  return installation;
}

/** @param {Installation} large @param {Installation} small */
async function compareScreens(large, small) {
  const subjects = [];
  for (const it of [large, small])
    subjects.push({ browser, service: it.service, reference: await it.sell(`${venueName(12)}-w2`, "h1-1") });

  for (const [name, measure, atMost] of SCREENS) {
    /** @type {import("./chain/screens.mjs").Costs[][]} */
    const rounds = [];
    for (const _ of range(ROUNDS)) rounds.push([await measure(subjects[0]), await measure(subjects[1])]);

    for (const unit of Object.keys(rounds[0][0])) {
      const [usher, baseline] = [0, 1].map((size) => median(rounds.map((round) => round[size][unit])));
      if (unit === "ms") record(`Time of ${name}, against ${SMALL} venues`, usher, unit, { baseline, at_most: 3 });
      else record(`Cost of ${name}`, usher, unit, { at_most: atMost });
    }
  }
}

/** @param {Installation} large */
async function measureWholeList(large) {
  const [before] = large.usage;
  const startedAt = performance.now();
  const { openings } = await (await fetch(`${large.service.base}/v1/openings`)).json();
  const seconds = (performance.now() - startedAt) / 1_000;

  const [after] = large.usage;
  assert.equal(openings.length, 4 * LARGE + 1);
  record("The whole list of openings: time", seconds, "s");
  record("The whole list of openings: load", (after.cpuSeconds - before.cpuSeconds) / seconds, "cores");
  record("The whole list of openings: added memory", after.megabytes - before.megabytes, "MB");
}

/** @param {Installation} large @param {Installation} empty */
async function compareOnsales(large, empty) {
  const paths = await recordDoor(browser, large);
  const stopWarmingUp = startDoors(large, paths);
  await sleep(DOORS_WARM_UP_MS);
  await stopWarmingUp();
  record("A door's requests in half a minute", paths.length, "requests");
  record(`Memory of \`${large.usage[0].role}\` while all doors poll`, large.usage[0].megabytes, "MB");

  const rounds = [];
  for (const _ of range(ROUNDS)) {
    const alone = await joinsPerSecond(empty);
    await empty.catchUp();

    const stopDoors = startDoors(large, paths);
    rounds.push({ alone, inChain: await joinsPerSecond(large) });
    await stopDoors();
    await large.catchUp();
  }

  const comparison = { baseline: median(rounds.map((it) => it.alone)), at_least: 0.8 };
  record(
    `Joins while ${LARGE} doors poll, against an empty installation`,
    median(rounds.map((it) => it.inChain)),
    "/s",
    comparison,
  );
}

try {
  const small = await start(SMALL);
  const large = await start(LARGE);
  await compareScreens(large, small);
  for (const [at, { role, megabytes }] of large.usage.entries())
    record(`Memory of \`${role}\`, against ${SMALL} venues`, megabytes, "MB", { baseline: small.usage[at].megabytes });
  if (HAS_ROLES) record("Postgres, for four weeks' programmes", databaseMegabytes(LARGE), "MB");
  await small.service.stop();

  await measureWholeList(large);
  await compareOnsales(large, await start(0));
} finally {
  await browser.close();
  await Promise.all(running.map(({ service }) => service.stop()));
}
