// @ts-check
// A national onsale in which Riverside in Seoul is sold out, except for a reserved wheelchair space.

import { randomUUID } from "node:crypto";
import { HOUR_S, joinQueue, oneSmallHall, pollOpening, waitForScene, waitForState } from "../support/index.mjs";

const VENUES = {
  Riverside: "Seoul",
  "Ginkgo Square": "Seoul",
  "North Gate": "Seoul",
  "별빛 호수": "Gyeonggi",
  Jeju: "Islands",
};
const SEATS = ["A1", "A2", "A3"];
const TINY_HALL = {
  name: "Hall 1",
  categories: [{ name: "All" }],
  zones: [{ rows: [{ row_number: "A", seats: SEATS.map((guid) => ({ seat_guid: guid, category: "All" })) }] }],
};

/** Showings count their hours from here, so that they share a business day whenever the tests run. */
const MORNING_MS = new Date().setUTCHours(7, 0, 0, 0);

/** @param {string} showing @param {string} venue @param {number} hours */
export const showingAt = (showing, venue, hours) => ({
  showing,
  title: "Northern Lights",
  venue,
  region: Reflect.get(VENUES, venue),
  plan: venue === "Riverside" ? "tiny" : "small",
  starts_at: new Date(MORNING_MS + hours * HOUR_S * 1_000).toISOString(),
});

/** Sells seats at the box office, and returns the booking's id.
 * @param {any} service @param {string} opening @param {string} showing @param {string[]} seats */
export async function sellAtCounter(service, opening, showing, seats) {
  const hold = randomUUID();
  const booking = randomUUID();
  await service.operate("PUT", `${opening}/holds/${hold}`, { showing, seats });
  await service.operate("PUT", `${opening}/bookings/${booking}`, { hold, payment_reference: "cash" });
  return booking;
}

/** Returns the opening, and the booking that has sold Riverside out. @param {any} service @param {object} [policy] */
export async function nationalSale(service, policy = {}, sold = ["A1", "A2"]) {
  const { plans, details } = oneSmallHall();
  const others = Object.keys(VENUES).slice(1);
  const showings = [
    showingAt("riverside", "Riverside", 48),
    ...others.flatMap((venue, index) =>
      [0, 1, 2].map((nth) => showingAt(`venue-${index}-${nth}`, venue, 48 + nth / 60)),
    ),
  ];

  const opening = await service.schedule({
    opensInS: 0,
    policy: {
      only_while_seats_last: true,
      wheelchair_until_s: HOUR_S,
      enter_within_s: HOUR_S,
      away_after_s: HOUR_S,
      waitlist_enter_within_s: HOUR_S,
      ...policy,
    },
    halls: {
      plans: { ...plans, tiny: TINY_HALL },
      details: { ...details, tiny: { kinds: { A3: "wheelchair" } } },
      showings,
    },
  });
  const booking = await sellAtCounter(service, opening, "riverside", sold);
  await pollOpening(service, opening, "/venues?venue=Riverside", ({ venues }) => venues[0].available === 0);
  return { opening, booking };
}

/** Joins as a fan without a page, and waits for their turn. @param {any} service @param {string} opening */
export async function admittedFan(service, opening) {
  const fan = await joinQueue(service, opening);
  await waitForState(service, opening, `/tickets/${fan.ticket}`, "admitted");
  return fan;
}

/** A fan without a page who waits for `seats` at Riverside. @param {any} service @param {string} opening
 * @param {number} seats */
export async function fanWaitingForRiverside(service, opening, seats) {
  const fan = await admittedFan(service, opening);
  await fan.send("DELETE", `tickets/${fan.ticket}/admission?away=true&venue=Riverside&seats=${seats}`);
  return fan;
}

/** Waits for the cinema on the screen, with the party that the page suggests.
 * @param {import("playwright-core").Page} page */
export async function waitForVenue(page) {
  await page.click("[data-does=waitForVenue]");
  await page.click("#party-go");
  await waitForScene(page, "venue-wait");
}

/** Adds a showing at Riverside. @param {any} service @param {string} opening @param {string} id */
export function addShowing(service, opening, id, { hours = 51, plan = "tiny" } = {}) {
  const { showing, ...details } = showingAt(id, "Riverside", hours);
  return service.operate("PUT", `${opening}/showings/${showing}`, { ...details, plan });
}

/** Holds and releases a seat in Jeju. @param {any} service @param {string} opening */
export async function releaseInJeju(service, opening) {
  const path = `${opening}/holds/${randomUUID()}`;
  await service.operate("PUT", path, { showing: "venue-3-0", seats: ["A1"] });
  return service.operate("DELETE", path);
}
