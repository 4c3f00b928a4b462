// @ts-check
// A venue's showings in all its current openings. Staff think in halls and days, and not in the openings that sell them.

import { ignoreApiError } from "./api-client.js";
import { nextShowing } from "./next-showing.js";
import { queryString } from "./opening-client.js";
import { Poll } from "./polling.js";
import { isSameVenue, venueKey } from "../hall/same-hall.js";
import { isOver } from "../hall/seats-left.js";

/**
 * @import { OpeningClient } from "./opening-client.js"
 * @import { Schemas, Shell, Showing } from "./shell.js"
 * @typedef {Showing & {opening: string}} VenueShowing
 * @typedef {{from: number, to: number}} Period
 */

/** The selected opening already takes most of an idle screen's 40 requests a minute. */
const DEFAULT_INTERVALS = { busyMs: 20_000, idleMs: 120_000 };
/** With fewer venues, their showings still fit on a screen. */
const MANY_VENUES = 7;
const DAY_MS = 86_400_000;

/** Identifies a showing among those of several openings. @param {{opening: string, showing: string}} showing */
export const showingKey = ({ opening, showing }) => `${opening}/${showing}`;

/** The device's venue, or else the selected opening's. Empty if no venue is named, and null if there are several.
 * @param {Shell} shell @returns {string | null} */
export function currentVenue({ venue, showings }) {
  if (venue.name) return venue.name;

  const names = showings.flatMap((showing) => showing.venue || []);
  if (names.some((name) => !isSameVenue(name, names[0]))) return null;
  return names[0] ?? "";
}

/** Whether the selected opening sells at too many venues to show them all. @param {Shell} shell */
export const hasManyVenues = ({ showings }) =>
  new Set([...new Set(showings.map(({ venue }) => venue))].map(venueKey).filter(Boolean)).size >= MANY_VENUES;

/** Like `currentVenue`, but among a few venues it is that of the linked or next showing. @param {Shell} shell */
export function likelyVenue(shell) {
  const venue = currentVenue(shell);
  if (venue !== null || hasManyVenues(shell)) return venue;

  const linked = shell.showings.find(({ showing }) => showing === shell.asked.get("showing"));
  return (linked ?? nextShowing(shell.showings, shell.now()))?.venue ?? null;
}

export class VenueShowings {
  /** Whether the last read failed, so that showings of other openings may be missing. */
  isIncomplete = false;
  /** @type {OpeningClient[]} */
  #current;
  /** The showings that the key does not reach. @type {VenueShowing[]} */
  #uncovered = [];
  /** @type {{sources: unknown[], showings: VenueShowing[]}} */
  #merged = { sources: [], showings: [] };
  #shell;
  #period;

  /**
   * @param {Shell} shell @param {string | null} venue Null for only the selected opening
   * @param {object} [options]
   * @param {() => Period} [options.period] When to include the showings of openings that the key does not cover
   * @param {import("./polling.js").Intervals} [options.intervals]
   */
  constructor(shell, venue, { period, intervals = DEFAULT_INTERVALS } = {}) {
    this.#shell = shell;
    this.venue = venue;
    this.#period = period;
    this.poll = new Poll(shell.activity, intervals);
    this.#current = this.#isAlone ? [] : shell.list.lastCurrent(this.#venueFilter);
  }

  /** What staff try out in a rehearsal must not be mixed with real sales. */
  get #isAlone() {
    return this.venue === null || Boolean(this.#shell.status.rehearsal);
  }

  /** A single cinema needs all its openings, because it may name its venue in only some of them. */
  get #venueFilter() {
    return this.#shell.venue.hasSeveral ? (this.venue ?? "") : undefined;
  }

  /** The selected opening, and the venue's others that the key covers. */
  get openings() {
    return [...new Set([this.#shell.selected, ...this.#current])];
  }

  /** @param {{opening: string, venue?: string | null}} showing */
  isHere({ opening, venue }) {
    if (isSameVenue(venue, this.venue)) return true;

    // A showing that names no venue is at the only one there is.
    const { hasSeveral } = this.#shell.venue;
    return venue ? this.venue === "" && !hasSeveral : !hasSeveral || opening === this.#shell.opening;
  }

  /** The venue's showings, and the selected opening's at other venues, by start. It is the same array until one of
   * them changes. */
  get all() {
    const { openings } = this;
    const sources = [this.#uncovered, this.#shell.venue.hasSeveral, ...openings.map(({ showings }) => showings)];
    const known = this.#merged.sources;
    if (sources.length === known.length && sources.every((it, at) => it === known[at])) return this.#merged.showings;

    const showings = [
      ...openings.flatMap((client) => client.showings.map((showing) => ({ ...showing, opening: client.opening }))),
      ...this.#uncovered,
    ]
      .filter((showing) => showing.opening === this.#shell.opening || this.isHere(showing))
      .sort((a, b) => Date.parse(a.starts_at) - Date.parse(b.starts_at));
    this.#merged = { sources, showings };
    return showings;
  }

  /** The venue's showings, by start. */
  get here() {
    return this.all.filter((showing) => this.isHere(showing));
  }

  /** @param {VenueShowing} showing */
  isOver(showing) {
    const { list, selected } = this.#shell;
    return isOver(this.#shell.reaches(showing) ? list.client(showing.opening) : selected, showing);
  }

  /** Reads the other openings. If that fails, those that are already known stay. */
  async read() {
    if (this.#isAlone) return;

    const [current, uncovered] = await Promise.all([
      this.#shell.list.current(this.#venueFilter).catch(ignoreApiError),
      this.#readUncovered().catch(ignoreApiError),
    ]);
    this.#current = current ?? this.#current;
    if (uncovered && JSON.stringify(uncovered) !== JSON.stringify(this.#uncovered)) this.#uncovered = uncovered;
    this.isIncomplete = !current || !uncovered;
  }

  /** @returns {Promise<VenueShowing[]>} */
  async #readUncovered() {
    const shell = this.#shell;
    if (!this.#period || shell.me.prefixes.length === 0) return [];

    const { from, to } = this.#period();
    const query = queryString({
      venue: this.venue,
      from: new Date(from).toISOString(),
      to: new Date(to).toISOString(),
    });
    /** @type {Schemas["TimetableDocument"]} */
    const { openings } = await shell.desk.read(`/v1/showings${query}`);
    // The timetable ignores the key's prefixes, so it also has venues that the key knows nothing about.
    return openings
      .flatMap(({ showings }) => showings)
      .filter((showing) => !shell.reaches(showing) && showing.venue && isSameVenue(showing.venue, this.venue));
  }

  /** Mounts the screen again at the venue's next showing if another opening sells it, unless staff have chosen this
   * opening or a showing. Returns whether the caller must stop mounting.
   * @param {HTMLElement} section The screen that is being mounted */
  async leavesForNextShowing(section) {
    const shell = this.#shell;
    if (shell.isOpeningChosen || shell.asked.has("showing")) return false;

    await this.read();
    if (!section.isConnected) return true;

    const remaining = this.here.filter((showing) => shell.reaches(showing) && !this.isOver(showing));
    const next = nextShowing(remaining, shell.now());
    if (!next || next.opening === shell.opening) return false;

    history.replaceState(null, "", shell.link(shell.screen, { opening: next.opening, showing: next.showing }));
    void shell.mount();
    return true;
  }
}

/** The showings that Hall and Door list. Those that the key cannot open are included for a day ahead, if the key may
 * read the timetable. @param {Shell} shell */
export function showingsAcrossOpenings(shell) {
  const period = () => ({ from: shell.now(), to: shell.now() + DAY_MS });
  return new VenueShowings(shell, likelyVenue(shell), shell.may("see") ? { period } : {});
}
