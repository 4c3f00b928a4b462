// @ts-check
// What the other fans, the box office and the staff do during a walk.

import { randomUUID } from "node:crypto";
import { joinQueue, waitUntil } from "../support/index.mjs";
import { namedVenue } from "./names.mjs";
import { seatsLeft } from "./world.mjs";

/**
 * @import { Action } from "./walk.mjs"
 * @import { Purchase, QueueTicket, Showing, Truth, World } from "./world.mjs"
 * @typedef {Awaited<ReturnType<typeof joinQueue>>} Rival
 */

const MAX_SHOWINGS = 12;
const MAX_RIVALS = 3;
const SHORTEST_TURN_S = 5;
/** The server marks a visitor at the front as away after three times as long. */
const HEARTBEAT_MS = 10_000;

export class Others {
  /** The other fans who have a place, in the order of the queue. @type {Rival[]} */
  #rivals = [];
  #heartbeatAt = Date.now();

  /** @param {World} world */
  constructor(world) {
    this.world = world;
  }

  /** The fan comes to a sale that is under way. @param {boolean} isNearlySoldOut Whether one showing has all the
   * seats that are left. */
  async arriveFirst(isNearlySoldOut) {
    const { world } = this;
    const [, ...showings] = (await world.truth()).showings.toReversed();

    for (const showing of showings)
      if (world.random.below(5) < 2 || isNearlySoldOut) await this.#sell(showing, showing.free);
    for (let count = world.random.below(3); count > 0; count -= 1) await this.#join();
  }

  async stayPresent() {
    if (Date.now() - this.#heartbeatAt < HEARTBEAT_MS) return;

    this.#heartbeatAt = Date.now();
    for (const { ticket, send } of this.#rivals) await send("POST", `tickets/${ticket}/presence`);
  }

  /**
   * Changes at the cinema on the fan's screen are the likeliest, because her page says most about it.
   * @param {Truth} truth @param {import("./reading.mjs").View} view @returns {Action[]}
   */
  actions(truth, view) {
    const { world } = this;
    const { status, showings } = truth;
    const onScreen = namedVenue(view.header);
    const weightAt = (/** @type {string} */ venue) => (venue === onScreen ? 4 : 1);
    const isWaiting = truth.places[0]?.state === "waiting";
    const onSale = showings.filter(({ cancelled }) => !cancelled);

    const atShowings = onSale.flatMap((showing) => {
      const weight = weightAt(showing.venue);
      const name = `${showing.time} at ${showing.venue}`;
      const sold = truth.othersBookings.filter((booking) => booking.showing === showing.showing);
      const { free } = showing;
      return [
        free.length > 0 && { name: `others buy up ${name}`, weight: 2 * weight, run: () => this.#sell(showing, free) },
        free.length > 1 && {
          name: `others buy ${free[0]} of ${name}`,
          weight,
          run: () => this.#sell(showing, [free[0]]),
        },
        sold.length > 0 && {
          name: `others return seats of ${name}`,
          weight: 3 * weight,
          run: () => this.#takeBack(sold),
        },
        { name: `staff cancel ${name}`, weight: weight / 4, run: () => this.#cancel(showing) },
      ];
    });
    const atVenues = world.venues.map(
      (venue) =>
        showings.length < MAX_SHOWINGS && {
          name: `staff add a showing at ${venue}`,
          weight: venue === truth.wait?.venue ? 20 : weightAt(venue) / 2,
          run: () => this.#add(venue),
        },
    );
    const inQueue = [
      this.#rivals.length < MAX_RIVALS &&
        onSale.length > 0 && {
          name: "another fan joins",
          weight: status.waiting > 0 ? 4 : 12,
          run: () => this.#join(),
        },
      ...world.venues.map(
        (venue) =>
          world.venues.length > 1 &&
          status.admitted > (status.called ?? 0) &&
          seatsLeft(truth, venue) === 0 && {
            name: `another fan waits for ${venue}`,
            weight: 3 * weightAt(venue),
            run: () => this.#wait(venue, truth),
          },
      ),
      this.#rivals.length > 0 && { name: "another fan is done", weight: isWaiting ? 20 : 3, run: () => this.#finish() },
    ];
    const hers = truth.bookings.filter(({ state }) => state === "booked");
    const onTickets = hers.length > 0 && {
      name: "staff cancel a booking of hers",
      weight: 4,
      run: () => this.#takeBack(hers),
    };

    return [...atShowings, ...atVenues, ...inQueue, onTickets].filter((action) => action !== false);
  }

  /** Everybody else leaves the queue, and a turn that the fan gets by this expires. */
  async letHerTurnPass() {
    const { world } = this;
    await world.operate("PATCH", "policy", { enter_within_s: SHORTEST_TURN_S });
    while (this.#rivals.length > 0) await this.#finish();
    await world.truth();
    await world.operate("PATCH", "policy", { enter_within_s: world.policy.enter_within_s });

    const endsSoon = (/** @type {QueueTicket} */ { enter_by: at }) =>
      Date.parse(at ?? "") < Date.now() + SHORTEST_TURN_S * 1_000;
    await waitUntil("her turn has expired", async () => !(await world.truth()).places.some(endsSoon), 250);
  }

  /** @param {Showing} showing @param {string[]} seats */
  async #sell({ showing }, seats) {
    const hold = randomUUID();
    await this.world.operate("PUT", `holds/${hold}`, { showing, seats });
    await this.world.operate("PUT", `bookings/${randomUUID()}`, { hold, payment_reference: hold });
  }

  /** @param {Purchase[]} bookings */
  async #takeBack(bookings) {
    const keyOf = (/** @type {Purchase} */ { showing, seats }) => `${showing} ${seats}`;
    const [{ booking }] = bookings.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
    await this.world.operate("DELETE", `bookings/${booking}`);
  }

  /** @param {Showing} showing */
  async #cancel({ showing }) {
    await this.world.operate("PATCH", `showings/${showing}`, { cancelled: true });
  }

  /** @param {string} venue */
  async #add(venue) {
    const { showing, ...details } = this.world.newShowing(venue);
    await this.world.operate("PUT", `showings/${showing}`, details);
  }

  async #join() {
    this.#rivals.push(await joinQueue(this.world.service, this.world.opening));
  }

  /** Returns false if no other fan has a turn. @param {string} venue @param {Truth} truth */
  async #wait(venue, { asOf }) {
    const { world } = this;
    for (const { ticket, send } of this.#rivals) {
      if (world.waitingRivals.has(ticket)) continue;
      const { state, number } = await world.read(`/tickets/${ticket}`, asOf);
      if (state !== "admitted") continue;

      world.waitingRivals.add(ticket);
      return send("DELETE", `tickets/${ticket}/admission?away=true&venue=${venue}&seats=${1 + (number % 2)}`);
    }
    return false;
  }

  async #finish() {
    const [{ ticket, send }] = this.#rivals.splice(0, 1);
    await send("DELETE", `tickets/${ticket}`);
  }
}
