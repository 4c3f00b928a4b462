// An opening's showings. The status only says which list there is: it is asked
// for by who shows it, and again when it is another one.

import { Problem, pause } from "../shared/session.js";
import { moment } from "../shared/words.js";

/** @typedef {{showing: string, title: string, starts_at: string, titles?: Record<string, string>, time_zone?: string, plan: string, cancelled?: boolean, released?: string[]}} Showing */

/**
 * Whether a showing is not sold any more.
 * @param {Showing} showing
 * @param {{rules: {sold_until_s: number}}} status
 * @param {number} now
 */
export const isOver = ({ starts_at: startsAt, cancelled }, { rules }, now) => Boolean(cancelled) || Date.parse(startsAt) + rules.sold_until_s * 1_000 <= now;

/** The venue's time zone, where this browser knows it: an older one may not.
 * @param {Showing} showing */
function zoneOf({ time_zone: timeZone }) {
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch {
    return undefined;
  }
}

/**
 * On which day it is, there.
 * @param {string} language
 * @param {Showing} showing
 */
export const dayOf = (language, showing) => new Intl.DateTimeFormat(language, { dateStyle: "full", timeZone: zoneOf(showing) }).format(Date.parse(showing.starts_at));

/**
 * When it begins, as the clocks of its venue show it; where those of this device
 * show another time, it says whose clocks these are.
 * @param {string} language
 * @param {Showing} showing
 * @returns {string}
 */
export function beginning(language, showing) {
  const [at, timeZone] = [Date.parse(showing.starts_at), zoneOf(showing)];
  const [here, there] = [moment(language, at), moment(language, at, timeZone)];
  if (here === there) return here;
  const parts = new Intl.DateTimeFormat(language, { timeZone, timeZoneName: "long" }).formatToParts(at);
  return `${there} (${parts.find(({ type }) => type === "timeZoneName")?.value ?? timeZone})`;
}

export class Showings {
  /** @type {Showing[]} */
  list = [];
  /** @type {string | null} */
  #version = null;
  #asking = false;

  /**
   * @param {import("../shared/session.js").Session} session
   * @param {{onShowings: () => void, onTrouble: (problem: Problem) => void}} listeners
   */
  constructor(session, { onShowings, onTrouble }) {
    Object.assign(this, { session, onShowings, onTrouble });
  }

  /**
   * Takes note of a status, and asks for the list where it is not the known one.
   * @param {{showings_version: string, seats_stale?: boolean, seats_unknown?: boolean, as_of: string, poll_after_ms: number}} status
   */
  async follow(status) {
    if (this.#asking || status.seats_unknown || status.showings_version === this.#version) return;
    this.#asking = true;
    try {
      // Whoever has a list hears of the next one together with all others.
      if (this.#version !== null) await pause(Math.random() * status.poll_after_ms);
      const { showings, showings_version: version } = await this.session.showings(status.seats_stale ? undefined : status.as_of);
      [this.list, this.#version] = [showings, version];
      this.onShowings();
    } catch (problem) {
      // The next status asks again.
      if (!(problem instanceof Problem)) throw problem;
      this.onTrouble(problem);
    } finally {
      this.#asking = false;
    }
  }
}
