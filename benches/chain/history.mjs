// @ts-check
// Measures whether the till and an analyst's daily query slow down as the chain's history grows.

import assert from "node:assert/strict";
import { inHours } from "../../web/tests/support/index.mjs";
import { median } from "./figures.mjs";
import { range, venueName } from "./installation.mjs";
import { buyAll, seatPairs, send } from "./sale.mjs";
import { VENUE, VENUE_INDEX } from "./screens.mjs";
import { sql } from "./servers.mjs";

/** @import { Installation } from "./installation.mjs" */

const PAST_WEEKS = 52;
/** A showing on a day without the concert. */
const ORDINARY_SHOWING = "h1-12";
/** A tenth of a venue's bookings for the concert. */
const ORDINARY_BOOKINGS = 40;
const TILL_REQUESTS = 51;

/** @param {Installation} chain */
export async function sellOrdinaryDay(chain) {
  const pairs = seatPairs().slice(0, ORDINARY_BOOKINGS);
  const openings = range(chain.venueCount).map((venue) => `${venueName(venue)}-w3`);

  await buyAll(
    chain,
    pairs.flatMap((seats) => openings.map((opening) => ({ opening, showing: ORDINARY_SHOWING, seats }))),
  );
  await chain.catchUp();
}

/** The seconds that a query takes with the analyst role's settings. Its result must match `expected`.
 * @param {Installation} chain @param {string} query @param {RegExp} expected */
export function analystSeconds({ name }, query, expected) {
  const startedAt = performance.now();
  assert.match(sql(name, "SET jit = off", "SET enable_seqscan = off", query), expected);
  return (performance.now() - startedAt) / 1_000;
}

/** The seconds that the ordinary day's revenue takes. @param {Installation} chain */
export function daysRevenueSeconds(chain) {
  const showing = `opening = '${VENUE}-w3' AND showing = '${ORDINARY_SHOWING}'`;
  const day = sql(chain.name, `SELECT business_day FROM analytics.showings_v2 WHERE ${showing}`);
  const query = `SELECT venue, sum(paid) FROM analytics.booked_seats_v3
                 WHERE business_day = '${day}' AND cancelled_at IS NULL GROUP BY venue`;
  return analystSeconds(chain, query, new RegExp(VENUE));
}

/** The milliseconds that one venue's till takes. @param {Installation} chain */
export async function tillMs({ service, keys }) {
  const times = [];
  for (const _ of range(TILL_REQUESTS)) {
    const startedAt = performance.now();
    const url = `${service.processes[0].base}/v1/till?venue=${VENUE}`;
    assert.equal((await send("GET", url, keys["box-office"][VENUE_INDEX])).status, 200);
    times.push(performance.now() - startedAt);
  }
  return median(times);
}

/** Adds a small closed opening for each venue and week. @param {Installation} chain */
export async function addYear(chain) {
  const seats = [{ seat_guid: "A1", category: "All" }];
  const plans = { hall: { name: "Hall 1", categories: [{ name: "All" }], zones: [{ rows: [{ seats }] }] } };

  for (const week of range(PAST_WEEKS)) {
    const past = { showing: "past", title: "Film", plan: "hall", time_zone: "Asia/Seoul" };
    const add = async (/** @type {number} */ venue) => {
      const opening = `${venueName(venue)}-past${week}`;
      const showings = [{ ...past, venue: venueName(venue), starts_at: inHours(-7 * 24 * (week + 3)) }];
      const times = { opens_at: inHours(0), closes_at: inHours(1) };
      await chain.service.operate("PUT", opening, { title: "A past week", ...times, plans, showings });
      await chain.service.operate("POST", `${opening}/close`);
    };
    await Promise.all(range(chain.venueCount).map(add));
  }
  await chain.catchUp();
}

/** Gives each past week 245 showings in the analytics tables, which is faster than publishing them.
 * @param {Installation} chain */
export const addYearOfShowings = ({ name }) =>
  sql(
    name,
    `INSERT INTO analytics.changes (opening, partition, at_offset, nth, at, what, body)
     SELECT opening, partition, at_offset, nth + n, at, what, body || jsonb_build_object('showing', 'past-' || n)
     FROM analytics.changes, generate_series(1, 244) n WHERE body ->> 'showing' = 'past' ORDER BY opening, n`,
  );

/** Gives each day of each past week an online and a venue line in the till. @param {Installation} chain */
export const addYearOfTakings = ({ name }) =>
  sql(
    name,
    `INSERT INTO analytics.till (opening, partition, day, venue, payment_place, currency, taken, paid_out)
     SELECT opening, partition, analytics.moment((body ->> 'starts_at')::bigint)::date + n AS day, body ->> 'venue',
            place, 'KRW', 9000000 + n, 14000 * n
     FROM analytics.changes, generate_series(0, 6) n, unnest(ARRAY['online', 'venue']) place
     WHERE body ->> 'showing' = 'past' ORDER BY day`,
  );

/** The query parameters of the till that covers the past weeks. */
export const PAST_YEAR = `from=${inHours(-7 * 24 * (PAST_WEEKS + 2)).slice(0, 10)}&to=${inHours(-15 * 24).slice(0, 10)}`;
