// @ts-check
// A running usher with a chain's month: for each venue, two closed and two open weeks of 245 showings in seven halls.

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  BINARY,
  OPERATOR_KEY,
  Service,
  createApiKey,
  inHours,
  krw,
  pollOpening,
  waitUntil,
} from "../../web/tests/support/index.mjs";
import { cpuSeconds, databaseUrl, serverProcesses, sql } from "./servers.mjs";

const WEEKS = 4;
export const CLOSED_WEEKS = 2;
export const ROWS = [..."ABCDEFGHIJ"];
export const SEATS_PER_ROW = 20;
/** The opening that the benchmark sells out, with a hall of its own at every venue. */
export const CONCERT = "national-live";
export const SHOWINGS_PER_VENUE = 4;
/** The keys that sign receipts and tickets, which only `serve` generates. */
export const RECEIPT_KEYS = `[{id = "a", secret = "${"r".repeat(42)}A"}]`;

export const range = (/** @type {number} */ count) => [...Array(count).keys()];
/** Names a venue, and begins the ids of its openings. @param {number} index */
export const venueName = (index) => `cinema${String(index).padStart(3, "0")}`;

/** @param {[plan: string, name: string][]} names */
function namedHalls(names) {
  const rows = ROWS.map((row) => ({
    row_number: row,
    seats: range(SEATS_PER_ROW).map((at) => ({
      seat_guid: `${row}${at + 1}`,
      seat_number: `${at + 1}`,
      category: "All",
    })),
  }));
  const byPlan = (/** @type {(name: string) => object} */ value) =>
    Object.fromEntries(names.map(([plan, name]) => [plan, value(name)]));

  return {
    plans: byPlan((name) => ({ name, categories: [{ name: "All" }], zones: [{ rows }] })),
    details: byPlan(() => ({ category_prices: { All: krw(14_000) } })),
  };
}

const halls = (/** @type {number} */ count) =>
  namedHalls(range(count).map((at) => [`hall-${at + 1}`, `Hall ${at + 1}`]));

/** @param {string} id @param {number} venue @param {number} hall @param {number} hours */
const showing = (id, venue, hall, hours) => ({
  showing: id,
  title: `Film ${hall}`,
  plan: `hall-${hall}`,
  venue: venueName(venue),
  region: `Region ${venue % 9}`,
  time_zone: "Asia/Seoul",
  starts_at: inHours(hours),
  ends_at: inHours(hours + 2),
});

/** Every hall has a showing in half an hour, so each door is at its busiest. @param {number} venue @param {number} week */
export function weekOf(venue, week) {
  const hoursAt = (/** @type {number} */ slot) =>
    0.5 + ((week - CLOSED_WEEKS) * 7 + Math.floor(slot / 5)) * 24 + (slot % 5) * 3;
  return {
    title: `${venueName(venue)}, week ${week}`,
    opens_at: inHours(0),
    closes_at: inHours(14 * 24),
    ...halls(7),
    showings: range(7).flatMap((hall) =>
      range(35).map((slot) => showing(`h${hall + 1}-${slot}`, venue, hall + 1, hoursAt(slot))),
    ),
  };
}

/** A concert that is on sale, and whose first showings begin within the hour. @param {number} venueCount */
export function concert(venueCount) {
  const venues = range(venueCount);
  const showings = range(SHOWINGS_PER_VENUE).flatMap((slot) =>
    venues.map((venue) => ({
      ...showing(`${venueName(venue)}-${slot}`, venue, 8, 0.9 + 3 * slot),
      plan: venueName(venue),
    })),
  );

  return {
    title: "Concert tonight",
    opens_at: inHours(0),
    closes_at: inHours(24),
    policy: { capacity: 5_000, admissions_per_minute: null },
    ...namedHalls(venues.map((venue) => [venueName(venue), "Hall 8"])),
    showings,
  };
}

/** Installations on the roles share the servers, so each needs its own database, topics and keys in Redis.
 * @param {string} name */
export function ownStores(name) {
  sql("postgres", `CREATE DATABASE ${name}`);

  return {
    USHER_POSTGRES__URL: databaseUrl(name),
    USHER_KAFKA__TOPIC: name,
    USHER_KAFKA__DEAD_LETTER_TOPIC: `${name}-dead`,
    USHER_KAFKA__GROUP: name,
    USHER_REDIS__PREFIX: name,
    USHER_RECEIPT__KEYS: RECEIPT_KEYS,
  };
}

export class Installation {
  /** Each venue's keys, by role. @type {Record<"door" | "box-office", string[]>} */
  keys = { door: [], "box-office": [] };

  /** @param {Service} service @param {boolean} hasRoles @param {number} venueCount @param {string} name Of its database */
  constructor(service, hasRoles, venueCount, name) {
    this.service = service;
    this.hasRoles = hasRoles;
    this.venueCount = venueCount;
    this.name = name;
  }

  /** @param {boolean} hasRoles @param {number} venueCount */
  static async start(hasRoles, venueCount, name = `chain${venueCount}`, binary = BINARY) {
    const service = await (hasRoles ? Service.startRoles(ownStores(name), { binary }) : Service.start({}, { binary }));
    const installation = new Installation(service, hasRoles, venueCount, name);

    for (const venue of range(venueCount)) await installation.#addVenue(venue);
    await installation.catchUp();
    return installation;
  }

  /** @param {number} venue */
  async #addVenue(venue) {
    const name = venueName(venue);
    for (const week of range(WEEKS)) {
      await this.service.operate("PUT", `${name}-w${week}`, weekOf(venue, week));
      if (week < CLOSED_WEEKS) await this.service.operate("POST", `${name}-w${week}/close`);
    }

    await Promise.all(range(7).map((hall) => this.sell(`${name}-w${CLOSED_WEEKS}`, `h${hall + 1}-0`)));

    const createKey = (/** @type {string} */ role) =>
      createApiKey(this.service, `${name}-${role}`, role, [`${name}-`, "national"]);
    await createKey("operator");
    this.keys["box-office"].push(await createKey("box-office"));
    this.keys.door.push(await createKey("door"));
    if (venue % 10 === 9) await this.catchUp();
  }

  /** Publishes a concert at every venue, whose lobby is open. @param {number} venueCount */
  async publishNational(venueCount) {
    const showings = range(venueCount).map((venue) => showing(venueName(venue), venue, 1, 20 * 24));
    await this.service.operate("PUT", "national", {
      title: "Concert",
      opens_at: inHours(2),
      closes_at: inHours(21 * 24),
      ...halls(1),
      showings,
    });
    await pollOpening(this.service, "national", "/showings");
  }

  async publishConcert() {
    await this.service.operate("PUT", CONCERT, concert(this.venueCount));
    await this.catchUp();
  }

  /** Sells a seat, and returns the booking's reference. @param {string} opening @param {string} id The showing's
   * @returns {Promise<string>} */
  async sell(opening, id) {
    const { hold } = await this.service.operate("PUT", `${opening}/holds/${randomUUID()}`, {
      showing: id,
      seats: ["A1"],
    });
    const { reference } = await this.service.operate("PUT", `${opening}/bookings/${randomUUID()}`, {
      hold,
      payment_reference: "cash",
    });

    await pollOpening(this.service, opening, `/bookings/${reference}`);
    return reference;
  }

  /** Waits until no view has work left, which would slow the next measurement. */
  async catchUp() {
    const { base } = this.service.processes.find(({ role }) => role === "projector") ?? this.service;
    const headers = { authorization: `Bearer ${OPERATOR_KEY}` };

    await waitUntil(
      "the views have caught up",
      async () => {
        const metrics = await (await fetch(`${base}/metrics`)).text();
        return (
          !/^usher_projection_lag\S* [1-9]/m.test(metrics) &&
          (await fetch(`${this.service.base}/v1/overlaps`, { headers })).ok
        );
      },
      1_000,
    );
  }

  /** Returns a function that tells how many seconds of CPU time each process and server has used since. */
  startCpuMeter() {
    const processes = [...this.service.processes, ...(this.hasRoles ? serverProcesses() : [])];
    const before = processes.map(({ pid }) => cpuSeconds(pid));
    return () => Object.fromEntries(processes.map(({ role, pid }, at) => [role, cpuSeconds(pid) - before[at]]));
  }

  /** Each process's resident memory, and its CPU time so far. */
  get usage() {
    return this.service.processes.map(({ role, pid }) => {
      const kB = Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]);
      return { role, megabytes: kB / 1_000, cpuSeconds: cpuSeconds(pid) };
    });
  }
}
