// @ts-check
// Compares the requests of real and simulated buyers, from the page's first byte to the ticket.

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { forward, listen, serviceAt, waitForState } from "../../web/tests/support/index.mjs";
import { concert, range } from "../chain/installation.mjs";
import { Fan } from "./fan.mjs";
import { Rehearsal, WAITS_S } from "./rehearsal.mjs";

/**
 * @import { Browser } from "playwright-core"
 * @import { Service } from "../../web/tests/support/index.mjs"
 * @typedef {{isNational: boolean, hasStream: boolean}} Scenario
 */

const PAGE_COUNT = 3;
const SIMULATED_BUYERS = 20;
const VENUES = 20;
/** A fan takes longer to find her cinema than her page does to open its first event stream. */
const FINDING_CINEMA_MS = 2_500;
/** A simulated buyer joins at once. So the polls that a real page repeats until Chromium has joined do not count. */
const POLLS_BEFORE_JOIN = { "GET /?compact": 2, "GET /venues": 1 };
const RELATIVE_TOLERANCE = 0.15;
/** A poll falls just inside or outside a wait. Less than one, so that an added request fails the comparison. */
const ABSOLUTE_TOLERANCE = 0.8;
const ALLOWED_STANDARD_ERRORS = 3;
/** What the rehearsal sends as the operator. */
const OPERATOR_KINDS = ["PUT /", "GET /", "POST /close"];

/** A request's method and route, so that one which nobody has thought of is compared too.
 * @param {import("node:http").IncomingMessage} request */
function kindOf({ method, url = "" }) {
  const { pathname, searchParams } = new URL(url, "http://usher");
  const route = pathname
    .replace(/^\/web\/v-.*/, "/web/VERSIONED")
    .replace(/^\/v1\/openings\/[^/]+\/?/, "/")
    .replace(/\/(openings|tickets|holds|bookings|plans|showings)\/[^/]+/, "/$1/ID");
  const variant = ["compact", "seats_left"].find((name) => searchParams.has(name));
  return `${method} ${route}${variant ? `?${variant}` : ""}`;
}

/** @param {Service} service @param {Scenario} scenario */
async function countingProxy({ base }, { hasStream }) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  const proxy = await listen((request, response) => {
    counts.set(kindOf(request), (counts.get(kindOf(request)) ?? 0) + 1);
    if (hasStream || !request.url?.includes("/updates")) forward(response, base + request.url);
    else response.writeHead(503).end();
  });
  return { ...proxy, counts };
}

/** @param {Scenario} scenario */
function draftOf({ isNational }) {
  const draft = concert(isNational ? VENUES : 1);
  return isNational ? draft : { ...draft, showings: draft.showings.slice(0, 1) };
}

/** @param {Browser} browser @param {Service} service @param {Scenario} scenario */
async function realBuyer(browser, service, scenario) {
  const opening = `real-${randomUUID()}`;
  const draft = draftOf(scenario);
  // Several real buyers have an opening at the same venues and times.
  for (const plan of Object.values(draft.plans)) Object.assign(plan, { name: opening.slice(0, 13) });
  const showing = draft.showings[draft.showings.length - 1];
  await service.operate("PUT", opening, draft);
  await waitForState(service, opening, "", "open");

  const proxy = await countingProxy(service, scenario);
  const fan = await Fan.arrive(browser, `${proxy.base}/openings/${opening}`);
  if (scenario.isNational) {
    await fan.page.waitForSelector("#venue-chooser");
    await sleep(FINDING_CINEMA_MS);
    await fan.chooseCinema(showing);
  }
  for (const [kind, most] of Object.entries(POLLS_BEFORE_JOIN))
    if (proxy.counts.has(kind)) proxy.counts.set(kind, Math.min(proxy.counts.get(kind) ?? 0, most));
  await fan.enter();

  // The time that Chromium takes for a step must not lengthen the visit.
  let dueAt = Date.now();
  const wait = (/** @type {number} */ seconds) => sleep(Math.max((dueAt += seconds * 1_000) - Date.now(), 0));
  await wait(WAITS_S.programme);
  if (scenario.isNational) await fan.pick(showing);
  await wait(WAITS_S.seatMap);
  const hold = await fan.hold();
  const shown = await fan.watchForTicket();
  await wait(WAITS_S.paying);
  await serviceAt(proxy.base).settle(opening, hold);
  await shown();
  await sleep(WAITS_S.ticket * 1_000);

  await fan.leave();
  proxy.close();
  return proxy.counts;
}

/** The mean requests of a simulated buyer. @param {Service} service @param {Scenario} scenario */
async function simulatedBuyer(service, scenario) {
  const proxy = await countingProxy(service, scenario);
  await Rehearsal.ofBuyers(proxy, draftOf(scenario), "steady", [
    `--visitors=${SIMULATED_BUYERS}`,
    "--over=10",
  ]).report();
  proxy.close();

  const own = [...proxy.counts].filter(([kind]) => !OPERATOR_KINDS.includes(kind));
  const means = new Map(own.map(([kind, count]) => [kind, count / SIMULATED_BUYERS]));
  // A simulated buyer does not follow the seats, so one who picks no showing reads the map once more to choose.
  const seats = "GET /showings/ID/seats";
  return scenario.isNational ? means : means.set(seats, (means.get(seats) ?? 0) - 1);
}

const mean = (/** @type {number[]} */ values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** Prints a table, and returns whether all its rows agree.
 * @param {Browser} browser @param {Service} service @param {Scenario} scenario */
async function compare(browser, service, scenario) {
  const [simulated, ...pages] = await Promise.all([
    simulatedBuyer(service, scenario),
    ...range(PAGE_COUNT).map((nth) => sleep(nth * 4_000).then(() => realBuyer(browser, service, scenario))),
  ]);
  const kinds = new Set([simulated, ...pages].flatMap((counts) => [...counts.keys()]));

  const rows = [...kinds].sort().map((kind) => {
    const counts = pages.map((page) => page.get(kind) ?? 0);
    const real = mean(counts);
    const expected = simulated.get(kind) ?? 0;
    const error = Math.sqrt(mean(counts.map((count) => (count - real) ** 2)) / (PAGE_COUNT - 1));
    const tolerance = Math.max(RELATIVE_TOLERANCE * expected, ABSOLUTE_TOLERANCE) + ALLOWED_STANDARD_ERRORS * error;
    const agrees = Math.abs(real - expected) <= tolerance;
    return {
      agrees,
      text: `| ${kind} | ${real.toFixed(2)} ± ${error.toFixed(2)} | ${expected.toFixed(2)} | ${agrees ? "yes" : "**no**"} |`,
    };
  });

  const title = `${scenario.isNational ? "A national onsale" : "One showing"}, ${scenario.hasStream ? "with" : "without"} a stream`;
  console.log(
    [`\n| ${title} | Chromium | Rehearsal | Agree |`, "|---|--:|--:|---|", ...rows.map(({ text }) => text)].join("\n"),
  );
  return rows.every(({ agrees }) => agrees);
}

/** Returns whether the buyers agree in every scenario. @param {Browser} browser @param {Service} service */
export async function compareBuyers(browser, service) {
  const results = [];
  for (const isNational of [true, false]) {
    const modes = [true, false].map((hasStream) => compare(browser, service, { isNational, hasStream }));
    results.push(...(await Promise.all(modes)));
  }
  return results.every(Boolean);
}
