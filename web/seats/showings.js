// An opening's showings. The status only says which list there is: it is asked
// for by who shows it, and again when it is another one.

import { Problem, pause } from "../shared/session.js";
import { moment, timeOfDay, zoneName } from "../shared/words.js";

/**
 * @typedef {{showing: string, title: string, starts_at: string, ends_at?: string | null, titles?: Record<string, string>, time_zone?: string,
 *   venue?: string, venue_name?: string, hall?: string, hall_name?: string, region?: string, plan: string,
 *   prices?: import("./fares.js").PriceList, cancelled?: boolean, sale_ended?: boolean, released?: string[],
 *   film_code?: string, age_rating?: string}} Showing
 */

/**
 * Whether a showing is not offered any more. One that has ended is not, even if the policy would still sell it.
 * @param {Showing} showing
 * @param {{rules: {sold_until_s: number}}} status
 * @param {number} now
 */
export const isOver = ({ starts_at: startsAt, ends_at: endsAt, cancelled, sale_ended: isSaleEnded }, { rules }, now) =>
  Boolean(cancelled || isSaleEnded) || Date.parse(startsAt) + rules.sold_until_s * 1_000 <= now || Date.parse(endsAt ?? "") <= now;

const knownZones = new Map();

/** The venue's time zone; undefined, for this device's, if it has none or an older browser does not know it.
 * @param {Showing} showing
 * @returns {string | undefined} */
export function zoneOf({ time_zone: timeZone }) {
  if (timeZone && !knownZones.has(timeZone)) {
    try {
      knownZones.set(timeZone, new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone);
    } catch {
      knownZones.set(timeZone, undefined);
    }
  }
  return knownZones.get(timeZone);
}

/** The name of the zone that a showing's times are in; empty if the venue's is known and agrees with this device's.
 * @type {(language: string, showing: Showing) => string} */
export function zoneNote(language, showing) {
  const [at, timeZone] = [Date.parse(showing.starts_at), zoneOf(showing)];
  return timeZone && moment(language, at) === moment(language, at, timeZone) ? "" : zoneName(language, at, timeZone);
}

function written(language, showing, endsAt) {
  const [timeZone, zone] = [zoneOf(showing), zoneNote(language, showing)];
  const end = endsAt ? `–${timeOfDay(language, Date.parse(endsAt), timeZone)}` : "";
  return `${moment(language, Date.parse(showing.starts_at), timeZone)}${end}${zone && ` (${zone})`}`;
}

/** When it begins, by the clocks of its venue.
 * @type {(language: string, showing: Showing) => string} */
export const beginning = (language, showing) => written(language, showing);

/** The same, with its end if that is known.
 * @type {(language: string, showing: Showing) => string} */
export const period = (language, showing) => written(language, showing, showing.ends_at);

const WRITER_RETRY_MS = 5_000;

export class Showings {
  /** @type {Showing[]} */
  list = [];
  /** @type {string | undefined} */
  asOf;
  /** @type {string | null} */
  #version = null;
  #asking = false;
  #newest = null;
  #hasFailed = false;
  #nextWriterRequestAt = 0;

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
    this.#newest = status;
    if (this.#asking || status.seats_unknown || status.showings_version === this.#version) return;
    this.#asking = true;
    try {
      // Whoever has a list hears of the next one together with all others.
      if (this.#version !== null) await pause(Math.random() * status.poll_after_ms);
      // Visitors arrive at different positions of the log. Without `after`, they share one cached response.
      let found = this.#version === null || status.seats_stale ? await this.session.showings(null, () => { this.#hasFailed = true; }) : null;
      if (found?.showings_version !== status.showings_version && !status.seats_stale) found = await this.session.showings(status.as_of);
      [this.list, this.#version, this.asOf] = [found.showings, found.showings_version, found.as_of];
      this.onShowings();
    } catch (problem) {
      // The next status asks again.
      if (!(problem instanceof Problem)) throw problem;
      this.#hasFailed = true;
      this.onTrouble(problem);
    } finally {
      this.#asking = false;
    }
    // The list may have changed again meanwhile.
    if (this.#newest.showings_version !== status.showings_version) await this.follow(this.#newest);
  }

  /** Asks the writer if the views cannot supply a list, because a hold must name its showing. */
  async ensure() {
    const isMissing = this.#version === null && (this.#hasFailed || this.#newest?.seats_unknown);
    if (!isMissing || Date.now() < this.#nextWriterRequestAt) return;
    this.#nextWriterRequestAt = Infinity;
    try {
      const { showings } = await this.session.showingsFromWriter(this.session.recall("showing"));
      if (this.#version !== null) return;
      this.list = showings;
      this.onShowings();
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem;
      this.#nextWriterRequestAt = Date.now() + WRITER_RETRY_MS;
    }
  }
}
