// @ts-check
// A chain's openings for the tests of a venue's day: each venue's own week, and a national concert.

import { randomUUID } from "node:crypto";
import { businessDay } from "../../shared/venue-calendar.js";
import { dateAfter, inHours, krw, pollOpening } from "../support/index.mjs";

/**
 * @import { RunningService } from "../support/browser.mjs"
 * @typedef {{showing: string, title: string, plan: string, venue?: string, starts_at: string, ends_at: string, time_zone: string}} TestShowing
 */

export const SEATS = ["A1", "A2", "A3", "A4"];
export const FILM_PRICE = krw(14_000);
export const CONCERT_PRICE = krw(30_000);

/** The business day in Seoul, some days from today. @param {number} days */
export const dayInSeoul = (days) => dateAfter(businessDay(inHours(9).slice(0, 16)), days);

/** Takes times after midnight as cinemas write them, such as 25:10. @param {string} day @param {string} time */
export function inSeoul(day, time) {
  const [hours, minutes] = time.split(":").map(Number);
  return new Date(Date.parse(`${day}T00:00:00+09:00`) + (hours * 60 + minutes) * 60_000).toISOString();
}

/** A showing of two hours. @param {string} id @param {string} title @param {string} plan @param {string} start
 * @param {{venue?: string, region?: string, titles?: object, shares_hall?: boolean, ends_at?: string}} [more] @returns {TestShowing} */
export const showingOf = (id, title, plan, start, more) => ({
  showing: id,
  title,
  plan,
  starts_at: start,
  ends_at: new Date(Date.parse(start) + 7_200_000).toISOString(),
  time_zone: "Asia/Seoul",
  ...more,
});

/** Publishes an opening whose plan `h1` is "Hall 1", and so on. Each hall has one row of `SEATS`.
 * @param {RunningService} service @param {string} opening @param {TestShowing[]} showings */
export async function publishOpening(
  service,
  opening,
  showings,
  { price = FILM_PRICE, category = "Standard", blocked = {} } = {},
) {
  const seats = SEATS.map((seat) => ({ seat_guid: seat, seat_number: seat.slice(1), category }));
  const byPlan = (/** @type {(plan: string) => object} */ value) =>
    Object.fromEntries(showings.map(({ plan }) => [plan, value(plan)]));

  const { as_of: asOf } = await service.operate("PUT", opening, {
    title: opening,
    opens_at: inHours(0),
    closes_at: inHours(30 * 24),
    policy: { payment: "none" },
    plans: byPlan((plan) => ({
      name: `Hall ${plan.slice(1)}`,
      categories: [{ name: category }],
      zones: [{ rows: [{ row_number: "A", seats }] }],
    })),
    details: byPlan(() => ({ category_prices: { [category]: price }, blocked })),
    showings,
  });
  await pollOpening(service, opening, `/showings?after=${asOf}`);
}

/** Sells seats at the box office, and returns the booking.
 * @param {RunningService} service @param {string} opening @param {string} showing @param {string[]} seats */
export async function sellSeats(service, opening, showing, seats) {
  const { hold } = await service.operate("PUT", `${opening}/holds/${randomUUID()}`, { showing, seats });
  const body = { hold, payment_reference: "cash" };
  const booked = await service.operate("PUT", `${opening}/bookings/${randomUUID()}`, body);

  await pollOpening(service, opening, `/sales?after=${booked.as_of}`);
  return booked;
}

/** Blocks a seat in each of the showings. @param {RunningService} service @param {string} opening
 * @param {string[]} showings @param {string} seat @param {string} reason */
export async function blockSeat(service, opening, showings, seat, reason) {
  for (const showing of showings) {
    const path = `${opening}/showings/${showing}/seats`;
    const { as_of: asOf } = await service.operate("PATCH", path, { block: [seat], reason });
    await pollOpening(service, opening, `/halls?after=${asOf}`);
  }
}

/** States facts about halls, and waits until they can be read.
 * @param {RunningService} service @param {string} opening @param {object} facts */
export async function stateFacts(service, opening, facts) {
  const { as_of: asOf } = await service.operate("PATCH", `${opening}/halls`, facts);
  await pollOpening(service, opening, `/halls?after=${asOf}`);
}

/** @param {RunningService} service @param {string} opening @param {string} plan @param {string} seat */
export const takeOutOfService = (service, opening, plan, seat, reason = "broken") =>
  stateFacts(service, opening, { out_of_service: [{ plan, seats: [seat], reason }] });

/** The blocks of an opening's first hall, or that at `venue`, such as `lasting A1 broken`.
 * @param {RunningService} service @param {string} opening @param {string} [venue] @returns {Promise<string[]>} */
export async function hallBlocks(service, opening, venue) {
  /** @type {{halls: import("../../console/schedule/stated-halls.js").StatedHall[]}} */
  const { halls } = await pollOpening(service, opening, "/halls", (body) => body.halls.length > 0);
  const blocks = halls.find((hall) => !venue || hall.venue === venue)?.blocks ?? [];
  return blocks.flatMap(({ scope, seats, reason }) => seats.map(({ seat }) => `${scope} ${seat} ${reason}`)).sort();
}

/** Waits for the showing that starts at `start`, and returns it with its blocked seats and its category prices.
 * @param {RunningService} service @param {string} opening @param {string} start */
export async function addedShowing(service, opening, start) {
  const isAdded = (/** @type {TestShowing} */ showing) => Date.parse(showing.starts_at) === Date.parse(start);
  const { showings } = await pollOpening(service, opening, "/showings", (list) => list.showings.some(isAdded));
  const showing = showings.find(isAdded);

  const { details } = await pollOpening(service, opening, `/plans/${showing.plan}`);
  /** @type {{seats: {seat: string, state: string}[]}} */
  const { seats } = await pollOpening(service, opening, `/showings/${showing.showing}/seats`);
  return {
    ...showing,
    blocked: seats.filter(({ state }) => state === "blocked").map(({ seat }) => seat),
    categoryPrices: { ...details.category_prices, ...showing.prices?.category_prices },
  };
}
