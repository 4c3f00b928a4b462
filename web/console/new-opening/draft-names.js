// @ts-check
// Names a draft's halls and showings, and their time zones.

import { formatDateTime, localize, showingName } from "../localization/localization.js";
import { showingPlace } from "../../shared/showing-name.js";
import { toTimestamp } from "../localization/venue-time.js";

/**
 * @typedef {import("./draft.js").Draft} Draft
 * @typedef {import("./draft.js").DraftHall} DraftHall
 * @typedef {import("./draft.js").DraftShowing} DraftShowing
 * @typedef {import("./draft.js").Titles} Titles
 */

/** @param {Titles} titles */
export const displayTitle = ({ en, ko }) => localize(en.trim() || ko.trim(), ko.trim() || en.trim());
/** @param {DraftHall} hall @returns {string} */
export const hallName = ({ plan, name, source }) => String(plan?.seating.name || name || source);
/** @param {DraftHall} hall */
export const shownHallName = (hall) => hall.shown?.hall_name ?? hallName(hall);

/** @param {DraftHall} hall */
export const placeOf = (hall) => showingPlace({ ...hall.shown, venue: hall.venue, hall: hallName(hall) });

/** Returns a function that gives the time zone of a showing's local times. @param {Draft} draft */
export function showingZones({ halls, zone }) {
  const zones = new Map(halls.map((hall) => [hall.id, hall.zone]));
  return (/** @type {{hall: string}} */ { hall }) => zones.get(hall) ?? zone;
}

/** Returns a function that gives a showing's start and end. Without an end, it lasts as long as its film's other showings.
 * Either is NaN if it is unknown. @param {Draft} draft */
export function showingTimes(draft) {
  const zoneOf = showingZones(draft);
  const typed = (/** @type {DraftShowing} */ showing) => ({
    start: toTimestamp(showing.starts, zoneOf(showing)),
    end: toTimestamp(showing.ends, zoneOf(showing)),
  });
  const filmOf = (/** @type {DraftShowing} */ { titles }) => titles.en.trim() || titles.ko.trim();

  /** @type {Map<string, number>} */
  const runningTimes = new Map();
  for (const showing of draft.showings) {
    const { start, end } = typed(showing);
    if (end > start && filmOf(showing)) runningTimes.set(filmOf(showing), end - start);
  }

  return (/** @type {DraftShowing} */ showing) => {
    const { start, end } = typed(showing);
    return { start, end: showing.ends.local ? end : start + (runningTimes.get(filmOf(showing)) ?? NaN) };
  };
}

/** Names a showing with its hall and its start. @param {Draft} draft @param {DraftShowing} showing */
export function showingLabel({ halls, zone }, { hall: id, titles, starts }) {
  const [hall] = halls.filter((other) => other.id === id);
  const name = showingName({
    ...hall.shown,
    title: displayTitle(titles) || shownHallName(hall),
    venue: hall.venue,
    hall: hallName(hall),
  });
  return `${name} (${formatDateTime(toTimestamp(starts, hall.zone ?? zone), hall.zone ?? zone)})`;
}
