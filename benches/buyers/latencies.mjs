// @ts-check
// Measures with real pages how soon a fan sees the holds of others, and her own ticket.

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { CONCERT, SHOWINGS_PER_VENUE, concert, range, venueName } from "../chain/installation.mjs";
import { seatPairs } from "../chain/sale.mjs";
import { Fan } from "./fan.mjs";

/**
 * @import { Browser } from "playwright-core"
 * @import { Site } from "./site.mjs"
 */

/** Longer than the server's interval between two events, and no multiple of it. */
const HOLD_GAP_MS = 170;
/** A polling page is watched for a few of its intervals. */
const HOLDS = { stream: 6, polling: 24 };
const PAYING_MS = { stream: 500, polling: 12_000 };
/** The polls that can tell of a payment. */
const HINT = /\/(seats|holds\/[\w-]+|tickets\/\w+)(\?|$)/;

const sum = (/** @type {number[]} */ values) => values.reduce((total, it) => total + it, 0);

/** The mean wait for the next poll from a random moment. @param {number[]} times */
function meanWait(times) {
  const gaps = times.slice(1).map((at, index) => at - times[index]);
  return sum(gaps.map((gap) => gap ** 2)) / (2 * sum(gaps));
}

/** @param {Site} site @param {Fan} fan @param {string} showing @param {number} count */
async function seatMapMs({ service }, fan, showing, count) {
  const seats = seatPairs().flat().slice(0, count);
  const shown = await fan.watch(seats.map((seat) => `#map [data-seat=${seat}]:not([data-state=free])`));

  const sentAt = [];
  for (const seat of seats) {
    sentAt.push(Date.now());
    await Promise.all([
      service.operate("PUT", `${CONCERT}/holds/${randomUUID()}`, { showing, seats: [seat] }),
      sleep(HOLD_GAP_MS),
    ]);
  }
  return (sum(await shown()) - sum(sentAt)) / count;
}

/** When a polling page next asks is chance, so that part of its time is replaced by its mean.
 * @param {Site} site @param {Fan} fan @param {"stream" | "polling"} mode */
async function ticketMs({ service }, fan, mode) {
  const hold = await fan.hold();
  const shown = await fan.watchForTicket();
  /** @type {number[]} */
  const polledAt = [];
  fan.page.on("request", (request) => HINT.test(request.url()) && polledAt.push(Date.now()));
  await sleep(PAYING_MS[mode]);

  const sentAt = Date.now();
  await service.settle(CONCERT, hold);
  const pollCount = polledAt.length;
  const [shownAt] = await shown();
  if (mode === "stream") return shownAt - sentAt;

  return meanWait(polledAt.slice(0, pollCount + 1)) + shownAt - Math.min(polledAt[pollCount], shownAt);
}

/** @param {Browser} browser @param {Site} site @param {any} showing @param {"stream" | "polling"} mode */
async function visit(browser, site, showing, mode) {
  const fan = await Fan.arrive(browser, `${site.nginx.base}/openings/${CONCERT}`, { hasStream: mode === "stream" });
  await fan.chooseCinema(showing);
  await fan.enter();
  await fan.pick(showing);

  const seatMap = await seatMapMs(site, fan, showing.showing, HOLDS[mode]);
  const ticket = await ticketMs(site, fan, mode);
  await fan.leave();
  return { seatMap, ticket };
}

/** @param {number} venue */
const showingsAt = (venue) => concert(venue + 1).showings.filter((showing) => showing.venue === venueName(venue));

/** The means of a fan for each of the venue's showings but the first.
 * @param {Browser} browser @param {Site} site @param {number} venue One with free seats. */
export async function latenciesWithStream(browser, site, venue) {
  const visits = [];
  for (const slot of range(SHOWINGS_PER_VENUE).slice(1))
    visits.push(await visit(browser, site, showingsAt(venue)[slot], "stream"));

  const [seatMap, ticket] = [visits.map((it) => it.seatMap), visits.map((it) => it.ticket)].map(
    (all) => sum(all) / all.length,
  );
  return { seatMap, ticket };
}

/** Those of a fan for the venue's first showing. @type {typeof latenciesWithStream} */
export const latenciesWithPolling = (browser, site, venue) => visit(browser, site, showingsAt(venue)[0], "polling");
