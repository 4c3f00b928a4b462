// @ts-check
// A running usher with a chain's month: for each venue, two closed and two open weeks of 245 showings in seven halls.

import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import {
  OPERATOR_KEY,
  Service,
  createApiKey,
  inHours,
  krw,
  pollOpening,
  waitUntil,
} from "../../web/tests/support/index.mjs";

const WEEKS = 4;
const CLOSED_WEEKS = 2;

export const range = (/** @type {number} */ count) => [...Array(count).keys()];
/** Names a venue, and begins the ids of its openings. @param {number} index */
export const venueName = (index) => `cinema${String(index).padStart(3, "0")}`;

/** @param {number} hallCount */
function halls(hallCount) {
  const rows = [..."ABCDEFGHIJ"].map((row) => ({
    row_number: row,
    seats: range(16).map((at) => ({ seat_guid: `${row}${at + 1}`, seat_number: `${at + 1}`, category: "All" })),
  }));
  const byPlan = (/** @type {(hall: number) => object} */ value) =>
    Object.fromEntries(range(hallCount).map((hall) => [`hall-${hall + 1}`, value(hall + 1)]));

  return {
    plans: byPlan((hall) => ({ name: `Hall ${hall}`, categories: [{ name: "All" }], zones: [{ rows }] })),
    details: byPlan(() => ({ category_prices: { All: krw(14_000) } })),
  };
}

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
function weekOf(venue, week) {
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

/** Installations on the roles share the servers, so each needs its own database, topics and keys in Redis.
 * @param {string} name */
function ownStores(name) {
  const url = new URL(process.env.USHER_POSTGRES__URL ?? "");
  execFileSync("psql", [url.href, "--command", `CREATE DATABASE ${name}`]);
  url.pathname = name;

  return {
    USHER_POSTGRES__URL: url.href,
    USHER_KAFKA__TOPIC: name,
    USHER_KAFKA__DEAD_LETTER_TOPIC: `${name}-dead`,
    USHER_KAFKA__GROUP: name,
    USHER_REDIS__PREFIX: name,
    // Doors fetch the keys that verify tickets, which only `serve` generates.
    USHER_RECEIPT__KEYS: `[{id = "a", secret = "${"r".repeat(42)}A"}]`,
  };
}

/** @param {number} venueCount */
export function databaseMegabytes(venueCount) {
  const query = `SELECT pg_database_size('chain${venueCount}') / 1e6`;
  return Number(execFileSync("psql", [process.env.USHER_POSTGRES__URL ?? "", "-Atc", query], { encoding: "utf8" }));
}

export class Installation {
  /** @type {string[]} */
  doorKeys = [];

  /** @param {Service} service */
  constructor(service) {
    this.service = service;
  }

  /** @param {boolean} hasRoles @param {number} venueCount */
  static async start(hasRoles, venueCount) {
    const service = await (hasRoles ? Service.startRoles(ownStores(`chain${venueCount}`)) : Service.start());
    const installation = new Installation(service);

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
    await createKey("box-office");
    this.doorKeys.push(await createKey("door"));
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

  /** Each process's resident memory, and its CPU time so far. */
  get usage() {
    return this.service.processes.map(({ role, pid }) => {
      const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8").split(" ").slice(13, 15).map(Number);
      const kB = Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]);
      return { role, megabytes: kB / 1_000, cpuSeconds: (user + system) / 100 };
    });
  }
}
