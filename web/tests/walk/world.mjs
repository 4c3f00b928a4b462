// @ts-check
// The sale that a walk takes place in, and what the server knows about it and about the fan.

import { setTimeout as sleep } from "node:timers/promises";
import { HOUR_S, OPERATOR_KEY, joinQueue, krw } from "../support/index.mjs";

/**
 * @typedef {ReturnType<typeof import("../support/index.mjs").seededRandom>} Random
 * @typedef {{showing: string, title: string, venue: string, region: string, plan: string, hall: string,
 *   time: string}} Slot
 * @typedef {Slot & {cancelled: boolean, left: number, free: string[], setAside: number}} Showing `setAside` counts
 *   the free seats that are set aside for other fans, and `left` the rest.
 * @typedef {{hold?: string, booking?: string, ticket: string, showing: string, seats: string[], state: string,
 *   reference?: string, expires_at?: string, exchanged_for?: object, paid_at?: string}} Purchase A hold or a booking.
 * @typedef {{ticket: string, state: string, number: number, ahead: number | null, enter_by?: string}} QueueTicket
 * @typedef {{number: number, venue: string, seats: number, wheelchair: boolean, call?: {showing: string, seats: number},
 *   wasWithdrawn?: boolean}} Wait
 *
 * @typedef {object} Truth
 * @property {string} asOf
 * @property {any} status
 * @property {Showing[]} showings
 * @property {Purchase[]} holds The fan's, in any state.
 * @property {Purchase[]} bookings The fan's, in any state.
 * @property {Purchase[]} othersBookings
 * @property {QueueTicket[]} places The fan's queue tickets that have not ended.
 * @property {Wait} [wait] The fan's wait for a cinema.
 * @property {Wait[]} othersWaits
 */

/** The halls are tiny, so that a few purchases sell one out. */
const ROWS_BY_HALL = { Studio: ["A"], "Hall 1": ["A"], "Hall 2": ["A", "B"] };
const SEATS_PER_ROW = { Studio: 2, "Hall 1": 4, "Hall 2": 4 };
const HALLS = /** @type {(keyof typeof ROWS_BY_HALL)[]} */ (Object.keys(ROWS_BY_HALL));
const REGIONS = { Yongsan: "Seoul", Gangnam: "Seoul", Jeju: "Islands" };
const FILMS = ["Northern Lights", "Paper Moons"];
const ENDED = ["done", "left", "spent"];
const END_WAIT = ["VenueWaitStopped", "SeatsHeld", "AdmissionsExpired", "VisitorLeft", "VisitsEnded"];
const DAY_MS = 86_400_000;
/** The writer admits in batches, so an admission can follow its cause by this much. */
const ADMISSION_BATCH_MS = 100;

export const VENUES = Object.keys(REGIONS);

/** @param {keyof typeof ROWS_BY_HALL} name */
function seatingPlan(name) {
  const rows = ROWS_BY_HALL[name].map((row, y) => ({
    row_number: row,
    position: { x: 0, y: y * 25 },
    seats: Array.from({ length: SEATS_PER_ROW[name] }, (_, x) => ({
      seat_guid: `${row}${x + 1}`,
      seat_number: `${x + 1}`,
      position: { x: x * 25, y: 0 },
      category: "Standard",
    })),
  }));
  return { name, categories: [{ name: "Standard" }], zones: [{ position: { x: 0, y: 0 }, rows }] };
}

const PLANS = Object.fromEntries(HALLS.map((name, index) => [`plan-${index}`, seatingPlan(name)]));

export const seatsOf = (/** @type {Slot} */ { plan }) =>
  PLANS[plan].zones[0].rows.flatMap(({ seats }) => seats.map((seat) => seat.seat_guid));

/** The wait that a queue ticket's history ends in. @param {any[]} events @returns {Wait | undefined} */
function waitAfter(events) {
  /** @type {Wait | undefined} */
  let wait;
  for (const { event, number, waits_for: waitsFor, call, outcome } of events) {
    if (event === "VenueWaitStarted") wait = { number, ...waitsFor };
    else if (END_WAIT.includes(event)) wait = undefined;
    else if (wait && event === "VisitorsCalled") Object.assign(wait, { call, wasWithdrawn: false });
    else if (wait && ["declined", "withdrawn"].includes(outcome))
      Object.assign(wait, { call: undefined, wasWithdrawn: outcome === "withdrawn" });
  }
  return wait;
}

export class World {
  opening = "walk";
  /** The queue tickets of the other fans who have begun to wait for a cinema. @type {Set<string>} */
  waitingRivals = new Set();
  /** The queue tickets that the fan's browser has asked for. @type {Set<string>} */
  #fanTickets = new Set();
  /** @type {Slot[]} */
  #slots = [];
  /** @type {Truth | undefined} */
  #truth;
  /** The log position, and the number of her queue tickets, that `#truth` was read with. */
  #truthKey = "";
  /** The queue ticket of a visitor who has left. */
  #formerTicket = "";

  /** @param {import("../support/index.mjs").Service} service @param {Random} random @param {boolean} isNational */
  constructor(service, random, isNational) {
    this.service = service;
    this.random = random;
    this.venues = isNational ? VENUES : VENUES.slice(0, 1);
    this.films = isNational ? FILMS.slice(0, 1) : FILMS.slice(0, 1 + random.below(2));
    this.policy = {
      payment: "none",
      capacity: random.pick([1, 1, 2]),
      only_while_seats_last: isNational || random.below(3) > 0,
      books_again: random.below(2) === 0,
      cancel_until_s: random.pick([0, null]),
      // No deadline passes by itself, however slow the machine is.
      enter_within_s: HOUR_S,
      stay_for_s: HOUR_S,
      hold_for_s: HOUR_S,
      away_after_s: HOUR_S,
    };
  }

  async open() {
    const { random, venues } = this;
    const countAt = () => (venues.length > 1 ? 1 + random.below(2) : 2 + random.below(3));
    const showings = venues.flatMap((venue) => Array.from({ length: countAt() }, () => this.newShowing(venue)));
    const prices = { category_prices: { Standard: krw(15_000) } };

    await this.service.operate("PUT", this.opening, {
      title: "Opening week",
      opens_at: new Date(Date.now() - 1_000).toISOString(),
      closes_at: new Date(Date.now() + DAY_MS).toISOString(),
      policy: this.policy,
      plans: PLANS,
      details: Object.fromEntries(Object.keys(PLANS).map((plan) => [plan, prices])),
      showings,
    });

    const { ticket, send } = await joinQueue(this.service, this.opening);
    await send("DELETE", `tickets/${ticket}`);
    this.#formerTicket = ticket;
  }

  /** Each showing has its own time of day, by which the rules recognise it in any text. @param {string} venue */
  newShowing(venue) {
    const { random } = this;
    const index = this.#slots.length;
    const midnight = new Date().setUTCHours(0, 0, 0, 0) + random.pick([3, 3, 3, 4]) * DAY_MS;
    const startsAt = new Date(midnight + (13 * 60 + 35 * index) * 60_000);
    const time = startsAt.toLocaleTimeString("en-US", { timeStyle: "short", timeZone: "UTC" }).replace(/\s/, " ");
    const showing = {
      showing: `s${index}`,
      title: random.pick(this.films),
      venue,
      region: Reflect.get(REGIONS, venue),
      plan: random.pick(Object.keys(PLANS)),
    };

    this.#slots.push({ ...showing, hall: PLANS[showing.plan].name, time });
    return { ...showing, starts_at: startsAt.toISOString(), time_zone: "UTC" };
  }

  /** @param {string} ticket */
  noteFanTicket(ticket) {
    this.#fanTickets.add(ticket);
  }

  /** @param {string} method @param {string} path @param {object} [body] */
  operate(method, path, body) {
    return this.service.operate(method, `${this.opening}/${path}`, body);
  }

  /** The sale once the writer has nothing left to do. @returns {Promise<Truth>} */
  async truth() {
    for (;;) {
      // A repeated join changes nothing, and its response has the writer's position.
      const { as_of: asOf } = await this.operate("PUT", `tickets/${this.#formerTicket}`);
      // On a busy machine, the browser can report her join after the server has recorded it.
      const key = `${asOf} ${this.#fanTickets.size}`;
      if (this.#truth && this.#truthKey === key) return this.#truth;

      [this.#truth] = await Promise.all([this.#readTruth(asOf), sleep(ADMISSION_BATCH_MS)]);
      this.#truthKey = key;
    }
  }

  /** @param {string} path @param {string} asOf @returns {Promise<any>} Null if there is no such resource. */
  async read(path, asOf) {
    const url = new URL(`${this.service.base}/v1/openings/${this.opening}${path}`);
    url.searchParams.set("after", asOf);

    const response = await fetch(url, { headers: { authorization: `Bearer ${OPERATOR_KEY}` } });
    const body = await response.json();
    if (!response.ok && response.status !== 404) throw new Error(`GET ${url}: ${JSON.stringify(body)}`);
    return response.ok ? body : null;
  }

  /** @param {string} asOf @returns {Promise<Truth>} */
  async #readTruth(asOf) {
    const paths = ["", "/showings?seats_left=true", "/holds", "/bookings"];
    const ticketPaths = [...this.#fanTickets].map((ticket) => `/tickets/${ticket}`);
    const [status, programme, { holds }, { bookings }, ...tickets] = await Promise.all(
      [...paths, ...ticketPaths].map((path) => this.read(path, asOf)),
    );

    const places = tickets.filter((ticket) => ticket && !ENDED.includes(ticket.state));
    const waitOf = async (/** @type {string} */ ticket) =>
      waitAfter((await this.read(`/tickets/${ticket}/history`, asOf)).events);
    const [wait, ...othersWaits] = await Promise.all([
      places[0] && waitOf(places[0].ticket),
      ...[...this.waitingRivals].map(waitOf),
    ]);

    const isHers = (/** @type {Purchase} */ { ticket }) => this.#fanTickets.has(ticket);
    const taken = [...holds, ...bookings].filter(({ hold, state }) => state === (hold ? "live" : "booked"));
    const showings = this.#slots.map((slot) => {
      const { cancelled = false } = programme.showings.find((/** @type {Slot} */ it) => it.showing === slot.showing);
      const gone = taken.filter(({ showing }) => showing === slot.showing).flatMap(({ seats }) => seats);
      const free = cancelled ? [] : seatsOf(slot).filter((seat) => !gone.includes(seat));
      const setAside = othersWaits.reduce(
        (sum, it) => sum + (it?.call?.showing === slot.showing ? it.call.seats : 0),
        0,
      );
      return { ...slot, cancelled, free, setAside, left: free.length - setAside };
    });

    return {
      asOf,
      status,
      showings,
      holds: holds.filter(isHers),
      bookings: bookings.filter(isHers),
      othersBookings: bookings.filter((/** @type {Purchase} */ it) => !isHers(it) && it.state === "booked"),
      places,
      wait,
      othersWaits: othersWaits.filter((it) => it !== undefined),
    };
  }
}

/** The seats left at a venue, or in the whole sale. @param {Truth} truth @param {string} [venue] */
export const seatsLeft = ({ showings }, venue) =>
  showings.filter((showing) => !venue || showing.venue === venue).reduce((sum, { left }) => sum + left, 0);

export const liveHolds = (/** @type {Truth} */ { holds }) => holds.filter(({ state }) => state === "live");
