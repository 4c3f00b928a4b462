// @ts-check
// Without an event stream, learns of a payment from the queue ticket, which costs the server far less than the hold or
// the seats. That works only if the booking ends the visit.

import { pause, spread as withJitter } from "../shared/session.js";

/** The visitor is waiting for the ticket to appear. */
const POLL_MS = 1_800;

export class TicketPoll {
  #visit;
  #schedule;
  #isRunning = false;

  /**
   * @param {import("../waiting-room/visit.js").Visit} visit
   * @param {import("./hold-schedule.js").HoldSchedule} schedule
   */
  constructor(visit, schedule) {
    this.#visit = visit;
    this.#schedule = schedule;
  }

  get isActive() {
    const { place, status } = this.#visit;
    const [hold] = this.#schedule.holds.live;
    if (!hold || place.ticket?.state !== "inside" || place.views.isDown) return false;

    const isPaidElsewhere = status.rules.payment === "merchant";
    return isPaidElsewhere && this.#schedule.endsVisit(hold, status) && !this.#schedule.isStreamed(hold, status);
  }

  /** Polls for as long as that is useful. Call it periodically. */
  async run() {
    if (this.#isRunning) return;

    this.#isRunning = true;
    while (this.isActive) {
      await pause(withJitter(POLL_MS));
      if (this.isActive) await this.#visit.place.ask();
    }
    this.#isRunning = false;
  }
}
