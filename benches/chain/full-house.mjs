// @ts-check
// Measures what staff cost while the concert is sold out.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { OPERATOR_KEY, waitUntil } from "../../web/tests/support/index.mjs";
import { recordDevice, startDevices } from "./devices.mjs";
import { ROUNDS, median, record } from "./figures.mjs";
import { CONCERT, range, venueName } from "./installation.mjs";
import { startNginx } from "./nginx.mjs";
import { joinsPerSecond } from "./onsale.mjs";
import { buy, send } from "./sale.mjs";
import { VENUE } from "./screens.mjs";
import { pagesRead, resetStatements } from "./servers.mjs";

/**
 * @import { Browser } from "playwright-core"
 * @import { Recording } from "./devices.mjs"
 * @import { Installation } from "./installation.mjs"
 * @import { Purchase } from "./sale.mjs"
 */

const SHOWING = `${VENUE}-0`;
const PATH = `/v1/openings/${CONCERT}`;
/** Long enough for every device to have filled the caches that it uses. */
const WARM_UP_MS = 10_000;
const ROUND_MS = 10_000;
const FAN_PAUSE_MS = 200;

/** @param {Installation} chain @param {string} path */
async function get({ service }, path, key = OPERATOR_KEY) {
  const { status, body } = await send("GET", service.processes[0].base + path, key);
  assert.equal(status, 200, `${path}: ${body}`);
  return JSON.parse(body);
}

/** Records the pages that Postgres reads for a request or, without Postgres, its time.
 * @param {Installation} chain @param {string} name @param {number} maxPages @param {() => Promise<string>} nextPath */
async function recordRequest(chain, name, maxPages, nextPath) {
  const costs = [];
  for (const _ of range(ROUNDS + 1)) {
    const path = await nextPath();
    if (chain.hasRoles) resetStatements();

    const startedAt = performance.now();
    await get(chain, path);
    costs.push(chain.hasRoles ? pagesRead() : performance.now() - startedAt);
  }

  const cost = median(costs.slice(1));
  if (chain.hasRoles) record(`Postgres reads for ${name}`, cost, "pages", { at_most: maxPages });
  else record(`Time of ${name}`, cost, "ms");
}

/** @param {Installation} chain @param {Map<string, Purchase>} purchases */
export async function measureRequests(chain, purchases) {
  const fan = /** @type {Purchase} */ (purchases.get(SHOWING));
  const { as_of: position } = await get(chain, `${PATH}/bookings?limit=1`);
  const paths = {
    "a guest list of 100": `${PATH}/bookings?showing=${SHOWING}`,
    "Find by payment": `/v1/search?q=pay-${fan.booking}&venue=${VENUE}`,
    "Find by reference": `/v1/search?q=${fan.reference}&venue=${VENUE}`,
    "one seat": `${PATH}/showings/${SHOWING}/seats/${fan.seats[0]}`,
    "a visitor's bookings": `${PATH}/bookings?ticket=${fan.ticket}`,
    "a visitor's holds": `${PATH}/holds?ticket=${fan.ticket}`,
    "`changed_after` with no change": `${PATH}/bookings?changed_after=${position}`,
    "a door's `changed_after` with no change": `${PATH}/bookings?showing=${SHOWING}&changed_after=${position}`,
  };
  for (const [name, path] of Object.entries(paths)) await recordRequest(chain, name, 200, async () => path);

  let venue = 0;
  await recordRequest(chain, "`/sales` after one more booking", 400, async () => {
    const showing = `${venueName(venue++)}-1`;
    const { booking, seats } = /** @type {Purchase} */ (purchases.get(showing));
    const { as_of: cancelled } = await chain.service.operate("DELETE", `${CONCERT}/bookings/${booking}`);
    await get(chain, `${PATH}/sales?only=${showing}&after=${cancelled}`);

    const { booking: next } = await buy(chain, { opening: CONCERT, showing, seats });
    const { as_of: booked } = await waitUntil("the booking is in the view", () =>
      get(chain, `${PATH}/bookings/${next}`).catch(() => null),
    );
    return `${PATH}/sales?only=${showing}&after=${booked}`;
  });

  const cpuUsed = chain.startCpuMeter();
  for (const _ of range(10)) await get(chain, `${PATH}/halls`);
  record("CPU time of `/halls`", Object.values(cpuUsed()).reduce((sum, it) => sum + it) * 100, "ms");
}

/** Records four real screens behind the shipped nginx. @param {Browser} browser @param {Installation} chain */
export async function recordScreens(browser, chain) {
  const nginx = await startNginx(chain.service.base);
  try {
    const [dashboard, hall, door, entrance] = await Promise.all([
      recordDevice(browser, chain, nginx.base, "box-office", `screen=tonight&opening=${CONCERT}`),
      recordDevice(browser, chain, nginx.base, "box-office", `screen=hall&opening=${CONCERT}&showing=${SHOWING}`),
      recordDevice(browser, chain, nginx.base, "door", `screen=door&opening=${CONCERT}&showing=${SHOWING}`),
      recordDevice(browser, chain, nginx.base, "door", "screen=door&entrance=1"),
    ]);
    record("An idle Dashboard's requests", dashboard.requests.length, "/min", { at_most: 40 });
    record("An idle Hall's requests", hall.requests.length, "/min", { at_most: 40 });
    record("A door's requests", door.requests.length, "/min");
    record("A shared entrance's requests", entrance.requests.length, "/min");

    // A door also reads its whole list twice an hour. That counts here without its compression.
    const wholeList = JSON.stringify(await get(chain, `${PATH}/bookings?showing=${SHOWING}`)).length;
    record("A door's download", (60 * door.bytes + 2 * wholeList) / 1e6, "MB an hour", { at_most: 5 });
    return { dashboard, door, entrance };
  } finally {
    await nginx.stop();
  }
}

/** Returns the median time of a fan's ticket, and each process's cores meanwhile.
 * @param {Installation} chain @param {Purchase} fan */
async function openTicketRepeatedly(chain, { booking, secret }) {
  const cpuUsed = chain.startCpuMeter();
  const times = [];
  const startedAt = performance.now();
  while (performance.now() - startedAt < ROUND_MS) {
    const sentAt = performance.now();
    await get(chain, `${PATH}/bookings/${booking}`, secret);
    times.push(performance.now() - sentAt);
    await sleep(FAN_PAUSE_MS);
  }

  const seconds = (performance.now() - startedAt) / 1_000;
  const used = cpuUsed();
  return { ms: median(times), usher: (used.query ?? used.serve) / seconds, postgres: used.postgres / seconds };
}

/** @param {Installation} chain @param {Recording[]} recordings @param {Map<string, Purchase>} purchases */
export async function measureOpenScreens(chain, recordings, purchases) {
  const fan = /** @type {Purchase} */ (purchases.get(SHOWING));
  const rounds = [];
  for (const round of range(ROUNDS)) {
    const alone = await openTicketRepeatedly(chain, fan);

    const stops = await Promise.all(recordings.map((it) => startDevices(chain, it)));
    if (round === 0) await sleep(WARM_UP_MS);
    rounds.push({ aloneMs: alone.ms, ...(await openTicketRepeatedly(chain, fan)) });
    await Promise.all(stops.map((stop) => stop()));
  }

  const of = (/** @type {"ms" | "aloneMs" | "usher" | "postgres"} */ name) => median(rounds.map((it) => it[name]));
  const screens = `${chain.venueCount} doors and Dashboards`;
  if (chain.hasRoles) record(`Postgres, with ${screens} open`, of("postgres"), "cores", { at_most: 0.2 });
  record(`\`${chain.usage[0].role}\`, with ${screens} open`, of("usher"), "cores");
  record(`A fan's ticket with ${screens} open, against none`, of("ms"), "ms", { baseline: of("aloneMs"), at_most: 2 });
}

/** @param {Installation} chain @param {Recording} entrance */
export async function measureJoins(chain, entrance) {
  const stopWarmingUp = await startDevices(chain, entrance);
  await sleep(WARM_UP_MS);
  await stopWarmingUp();
  record(`Memory of \`${chain.usage[0].role}\` while all doors poll`, chain.usage[0].megabytes, "MB");

  const rounds = [];
  for (const _ of range(ROUNDS)) {
    const alone = await joinsPerSecond(chain);
    await chain.catchUp();

    const stop = await startDevices(chain, entrance);
    rounds.push({ alone, withDoors: await joinsPerSecond(chain) });
    await stop();
    await chain.catchUp();
  }

  const comparison = { baseline: median(rounds.map((it) => it.alone)), at_least: 0.8 };
  const joins = median(rounds.map((it) => it.withDoors));
  record(`Joins while ${chain.venueCount} doors poll, against none`, joins, "/s", comparison);
}
