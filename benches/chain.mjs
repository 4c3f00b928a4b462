// @ts-check
// Measures a chain of 190 cinemas against one of 19, and then its staff and analysts with a full house.
//
//     PAGES_BINARY=target/dist/usher node benches/chain.mjs serve
//     PAGES_BINARY=target/dist/usher compose/stack run -- node benches/chain.mjs roles

import { launchBrowser } from "../web/tests/support/index.mjs";
import { ROUNDS, median, record } from "./chain/figures.mjs";
import { measureJoins, measureOpenScreens, measureRequests, recordScreens } from "./chain/full-house.mjs";
import { addYear, daysRevenueSeconds, sellOrdinaryDay, tillMs } from "./chain/history.mjs";
import { Installation, range, venueName } from "./chain/installation.mjs";
import { buyAll, concertWishes } from "./chain/sale.mjs";
import { SCREENS } from "./chain/screens.mjs";
import { preparePostgres, sql } from "./chain/servers.mjs";

const HAS_ROLES = process.argv[2] === "roles";
const SMALL = 19;
const LARGE = Number(process.env.USHER_BENCH_VENUES ?? 190);

if (HAS_ROLES) preparePostgres();
const browser = await launchBrowser();
/** @type {Installation[]} */
const running = [];

/** @param {number} venueCount @param {string} name */
async function start(venueCount, name) {
  const installation = await Installation.start(HAS_ROLES, venueCount, name);
  running.push(installation);
  await installation.publishNational(venueCount);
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
function medianRevenueSeconds(large) {
  sql(large.name, "VACUUM ANALYZE");
  return median(range(ROUNDS).map(() => daysRevenueSeconds(large)));
}

/** @param {Installation} large */
async function measureFullHouse(large) {
  await sellOrdinaryDay(large);
  const revenueBefore = HAS_ROLES ? medianRevenueSeconds(large) : 0;
  await large.publishConcert();
  const purchases = await buyAll(large, concertWishes(range(LARGE)));
  await large.catchUp();
  if (HAS_ROLES) {
    const what = "One day's revenue in SQL, with ten times the bookings on other days, against none";
    record(what, medianRevenueSeconds(large), "s", { baseline: revenueBefore, at_most: 1.5 });
  }

  await measureRequests(large, purchases);
  const { dashboard, door, entrance } = await recordScreens(browser, large);
  await measureOpenScreens(large, [dashboard, door], purchases);
  const tillBefore = await tillMs(large);
  await measureJoins(large, entrance);

  await addYear(large);
  const what = "The till after a year of openings, against the first month";
  record(what, await tillMs(large), "ms", { baseline: tillBefore, at_most: 1.5 });
}

try {
  const small = await start(SMALL, "small");
  const large = await start(LARGE, "large");
  await compareScreens(large, small);
  for (const [at, { role, megabytes }] of large.usage.entries())
    record(`Memory of \`${role}\`, against ${SMALL} venues`, megabytes, "MB", { baseline: small.usage[at].megabytes });
  if (HAS_ROLES)
    record(
      "Postgres, for four weeks' programmes",
      Number(sql("postgres", "SELECT pg_database_size('large') / 1e6")),
      "MB",
    );
  await small.service.stop();

  await measureFullHouse(large);
} finally {
  await browser.close();
  await Promise.all(running.map(({ service }) => service.stop()));
}
