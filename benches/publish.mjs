// @ts-check
// Measures `usher schedule publish` for a week of 190 cinemas, against 19.
//
//     PAGES_BINARY=target/dist/usher node benches/publish.mjs

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { BINARY, OPERATOR_KEY, Service, tempDir } from "../web/tests/support/index.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import { ROWS, SEATS_PER_ROW, range, venueName } from "./chain/installation.mjs";
import { cpuSeconds } from "./chain/servers.mjs";

const SMALL = 19;
const LARGE = 190;
const WEEKS = ["first", "second"];
const STARTS = ["09:00", "12:00", "15:00", "18:00", "21:00"];

const hallsAt = (/** @type {number} */ venue) => ["Hall 1", "Hall 2", venue % 3 ? "Hall 3" : "IMAX"];

/** @param {number} venueCount @param {number} week From 0 */
function schedule(venueCount, week) {
  const days = range(7).map((day) => `2036-04-${String(2 + week * 7 + day).padStart(2, "0")}`);
  const times = days.flatMap((day) => STARTS.map((start, at) => `${day},${start},110,${at ? "" : "Morning"}`));
  const rows = range(venueCount).flatMap((venue) =>
    hallsAt(venue).flatMap((hall, at) => {
      const film = (venue + at) % 12;
      return times.map((time) => `Film ${film},2036${film},15,${venueName(venue)},Region ${venue % 9},${hall},${time}`);
    }),
  );
  return ["Film,Film code,Rating,Venue,Region,Hall,Date,Start,Runtime,Band", ...rows].join("\n");
}

/** Each premium hall has rows of its own, so the table grows with the chain. @param {number} venueCount */
function priceTable(venueCount) {
  const rows = (/** @type {string} */ place, /** @type {number} */ adult) => [
    `${place},,Standard,${adult},${adult - 3_000}`,
    `${place},Morning,Standard,${adult - 5_000},${adult - 7_000}`,
  ];
  const premium = range(venueCount).filter((venue) => hallsAt(venue).includes("IMAX"));
  return [
    "Venue,Hall,Band,Category,Adult (KRW),Youth (KRW)",
    ...rows(",", 14_000),
    ...premium.flatMap((venue) => rows(`${venueName(venue)},IMAX`, 20_000 + 100 * venue)),
  ].join("\n");
}

/** @param {number} venueCount */
function writeFiles(venueCount) {
  const folder = tempDir();
  const seats = ROWS.flatMap((row) => range(SEATS_PER_ROW).map((at) => `${row},${at + 1}`));
  for (const venue of range(venueCount)) {
    const halls = join(folder, "halls", venueName(venue));
    mkdirSync(halls, { recursive: true });
    for (const hall of hallsAt(venue)) writeFileSync(join(halls, `${hall}.csv`), ["Row,Seat", ...seats].join("\n"));
  }

  writeFileSync(join(folder, "prices.csv"), priceTable(venueCount));
  WEEKS.forEach((name, week) => writeFileSync(join(folder, `${name}.csv`), schedule(venueCount, week)));
  return folder;
}

/** Returns each week's elapsed and CPU seconds. @param {number} venueCount */
async function publishWeeks(venueCount) {
  const cwd = writeFiles(venueCount);
  const service = await Service.start();
  const env = { USHER_AUTH__OPERATOR_KEY: OPERATOR_KEY };
  // This counts the children, which are the server and the command.
  const childSeconds = () => {
    const own = process.cpuUsage();
    return cpuSeconds(process.pid) - (own.user + own.system) / 1e6;
  };

  const figures = [];
  try {
    for (const [week, name] of WEEKS.entries()) {
      const flags = `--name w${week + 1} --opens-at 2036-03-26T01:00:00Z --prices prices.csv --apply`;
      const first = week ? "" : " --halls halls --time-zone Asia/Seoul";
      const args = `schedule publish ${name}.csv --url ${service.base} ${flags}${first}`.split(" ");

      const cpuBefore = childSeconds();
      const startedAt = performance.now();
      const { stdout } = await promisify(execFile)(resolve(BINARY), args, { cwd, env, maxBuffer: 1e8 });
      figures.push({ time: (performance.now() - startedAt) / 1_000, cpu: childSeconds() - cpuBefore });
      assert.ok(stdout.includes(`Openings: ${venueCount} new`), stdout);
    }
  } finally {
    await service.stop();
  }
  return figures;
}

/** @type {Awaited<ReturnType<typeof publishWeeks>>[][]} */
const rounds = [];
for (const _ of range(ROUNDS)) rounds.push([await publishWeeks(LARGE), await publishWeeks(SMALL)]);

for (const [week, name] of WEEKS.entries()) {
  const medians = (/** @type {"time" | "cpu"} */ figure) =>
    [0, 1].map((size) => median(rounds.map((round) => round[size][week][figure])));
  const [cpu, smallCpu] = medians("cpu");
  const [time, smallTime] = medians("time");

  const what = `publishing a ${name} week of 19,950 showings`;
  record(`CPU time of ${what}`, cpu, "s", { at_most: 60 });
  record(`CPU time of ${what}, against ${SMALL} venues`, cpu, "s", { baseline: smallCpu, at_most: 12 });
  record(`Time of ${what}, against ${SMALL} venues`, time, "s", { baseline: smallTime, at_most: 12 });
}
