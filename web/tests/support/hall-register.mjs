// @ts-check
// A hall has one showing at a time, so the openings that tests schedule on one service need different halls.

import { randomInt } from "node:crypto";

/** @typedef {{plan: string, venue?: string, title?: unknown}} Showing */
/** @typedef {{plans?: Record<string, {name?: string}>, showings?: Showing[]}} Programme */

/** The halls that a service's openings have. */
export class HallRegister {
  /** @type {Set<string>} Each hall's venue and name. */
  #taken = new Set();
  #wing;
  #isShared;

  /** `isShared` says that the log has other openings, whose halls are not known. */
  constructor({ isShared = false } = {}) {
    this.#isShared = isShared;
    this.#wing = isShared ? randomInt(1e9) : 1;
  }

  /**
   * Returns a new opening's request with halls that no earlier opening has. The first opening in "Hall 1" keeps that
   * name, and the next gets "Hall 1 (wing 2)". A showing that is named after its hall follows it.
   * @template {Programme} T @param {T} opening @returns {T}
   */
  inOwnHalls(opening) {
    const { plans, showings } = opening;
    if (!plans || !showings) return opening;

    const nameOf = (/** @type {string} */ plan) => plans[plan]?.name || plan;
    const placeOf = (/** @type {Showing} */ { venue, plan }) => JSON.stringify([venue ?? "", nameOf(plan)]);
    const clashes = showings.filter((showing) => this.#isShared || this.#taken.has(placeOf(showing)));
    for (const showing of showings) this.#taken.add(placeOf(showing));
    if (clashes.length === 0) return opening;

    this.#wing += 1;
    const renamed = new Map(clashes.map(({ plan }) => [nameOf(plan), `${nameOf(plan)} (wing ${this.#wing})`]));
    const ownPlans = Object.entries(plans).map(([plan, seating]) => {
      const name = renamed.get(nameOf(plan));
      return [plan, name ? { ...seating, name } : seating];
    });
    const ownShowings = showings.map((showing) => {
      const title = showing.title === nameOf(showing.plan) && renamed.get(nameOf(showing.plan));
      return title ? { ...showing, title } : showing;
    });
    return { ...opening, plans: Object.fromEntries(ownPlans), showings: ownShowings };
  }
}
