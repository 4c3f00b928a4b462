// @ts-check
// Measures publishing a national concert and importing a cinema's week on the roles, against the release in
// USHER_BENCH_RELEASED. Both are checked against every hall that the chain's other openings occupy.
//
//     PAGES_BINARY=target/dist/usher compose/stack run -- node benches/programme.mjs

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { BINARY, OPERATOR_KEY, Service, Subprocess, inHours } from "../web/tests/support/index.mjs";
import { median, record } from "./chain/figures.mjs";
import {
  CLOSED_WEEKS,
  Installation,
  SHOWINGS_PER_VENUE,
  concert,
  ownStores,
  range,
  venueName,
  weekOf,
} from "./chain/installation.mjs";

const VENUES = Number(process.env.USHER_BENCH_VENUES ?? 190);
/** An even number, so that each build goes first equally often. */
const ROUNDS = Number(process.env.USHER_BENCH_ROUNDS ?? 6);
/** Each day's last film ends 14.5 hours from now, and the next day's first starts ten hours later. */
const NIGHT_STARTS_IN_H = 15.5;

/** @typedef {{binary: string, chain: Installation}} Build */

/** The current build, and then the baseline if there is one. @type {Build[]} */
const builds = [];

/** Starts two `command` instances, so that half of the partitions are asked over HTTP.
 * @param {string} name @param {string} binary */
async function start(name, binary) {
  const stores = `programme_${name}_${process.pid}`;
  const service = await Service.startRoles(ownStores(stores), { binary, hasTwoCommands: true });
  const chain = new Installation(service, true, VENUES, stores);
  builds.push({ binary, chain });

  for (const venue of range(VENUES)) await service.operate("PUT", venueName(venue), weekOf(venue, CLOSED_WEEKS));
  await chain.catchUp();
}

/** A concert in each venue's first hall, between two days of its week. @param {number} night */
function concertAt(night) {
  const opening = concert(VENUES);
  for (const plan of Object.values(opening.plans)) Object.assign(plan, { name: "Hall 1" });

  for (const [index, showing] of opening.showings.entries()) {
    const hours = 24 * night + NIGHT_STARTS_IN_H + 2 * Math.floor(index / VENUES);
    Object.assign(showing, { starts_at: inHours(hours), ends_at: inHours(hours + 1.9) });
  }
  return opening;
}

/** @param {Build} build @param {number} round */
async function publishingMs({ chain }, round) {
  const url = `${chain.service.commands[round % 2]}/v1/openings/concert-${round}`;
  const headers = { authorization: `Bearer ${OPERATOR_KEY}`, "content-type": "application/json" };
  const body = JSON.stringify(concertAt(round));

  const startedAt = performance.now();
  const response = await fetch(url, { method: "PUT", headers, body });
  const text = await response.text();
  assert.equal(response.status, 201, text);
  return performance.now() - startedAt;
}

/** The venue's week after the published one, as a schedule in UTC. @param {number} venue */
function nextWeekCsv(venue) {
  const rows = weekOf(venue, CLOSED_WEEKS + 1).showings.map(({ title, plan, starts_at, ends_at }) =>
    [title, venueName(venue), plan, starts_at.slice(0, 10), starts_at.slice(11, 16), ends_at.slice(11, 16)].join(),
  );
  return { text: ["Film,Venue,Hall,Date,Start,End", ...rows, ""].join("\n"), count: rows.length };
}

/** Each build imports with its own command, and each round for another venue. @param {Build} build @param {number} venue */
async function importingMs({ binary, chain }, venue) {
  const { base, dir } = chain.service;
  const file = join(dir, "week.csv");
  const { text, count } = nextWeekCsv(venue);
  writeFileSync(file, text);
  const args = ["schedule", "import", file, "--opening", venueName(venue), "--url", base, "--time-zone=UTC", "--apply"];

  const startedAt = performance.now();
  const command = new Subprocess(binary, args, { env: { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY } });
  const code = await command.exited;
  const ms = performance.now() - startedAt;
  assert.equal(code, 0, command.stdout + command.stderr);

  await chain.catchUp();
  const { showings } = await (await fetch(`${base}/v1/openings/${venueName(venue)}/showings`)).json();
  assert.equal(showings.length, 2 * count, "the opening must have both weeks");
  return ms;
}

/** Records the medians, without the first round, which warms up.
 * @param {string} what @param {(build: Build, round: number) => Promise<number>} measure @param {number} atMost */
async function compare(what, measure, atMost) {
  const times = builds.map(() => /** @type {number[]} */ ([]));
  for (const round of range(ROUNDS + 1)) {
    for (const build of round % 2 === 0 ? builds : [...builds].reverse()) {
      const ms = await measure(build, round);
      if (round > 0) times[builds.indexOf(build)].push(ms);
      await build.chain.catchUp();
    }
  }

  const [usher, baseline] = times.map(median);
  console.log(`# ${times.map((all) => all.map((ms) => ms.toFixed(0)).join(", ")).join(" against ")}`);
  record(what, usher, "ms", baseline === undefined ? {} : { baseline, at_most: atMost });
}

assert.ok(VENUES > ROUNDS, "each round imports for another venue");
try {
  for (const [name, binary] of Object.entries({ current: BINARY, released: process.env.USHER_BENCH_RELEASED })) {
    if (binary) await start(name, binary);
  }

  await compare(`Publishing ${SHOWINGS_PER_VENUE * VENUES} showings at ${VENUES} venues`, publishingMs, 2);
  await compare("Importing a week of 245 showings into a published opening", importingMs, 1);
} finally {
  await Promise.all(builds.map(({ chain }) => chain.service.stop()));
}
