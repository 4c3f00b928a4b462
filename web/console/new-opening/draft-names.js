// @ts-check
// Names a draft's halls and showings, and their time zones.

import { formatDateTime, localize, showingName } from "../localization/localization.js";
import { nameKey as storedNameKey } from "../../venues/venue-name.js";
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
export const placeOf = (hall) => showingPlace({ venue: hall.venue, hall: hallName(hall) });

/** Typed names can have full-width characters. @param {string} name */
export const nameKey = (name) => storedNameKey(name.normalize("NFKC"));

/** Normalises a hall's name as the schedule import does, so that `Hall 1`, `screen-01` and `1` are equal.
 * @param {string} name */
export const hallKey = (name) =>
  nameKey(name).replace(/^(?:hall|screen|auditorium|room|\p{Script=Hangul}?)0*(\d+)\p{Script=Hangul}?$/u, "$1");

/** Returns a function that gives the time zone of a showing's local times. @param {Draft} draft */
export function showingZones({ halls, zone }) {
  const zones = new Map(halls.map((hall) => [hall.id, hall.zone]));
  return (/** @type {{hall: string}} */ { hall }) => zones.get(hall) ?? zone;
}

/** Names a showing with its hall and its start. @param {Draft} draft @param {DraftShowing} showing */
export function showingLabel({ halls, zone }, { hall: id, titles, starts }) {
  const [hall] = halls.filter((other) => other.id === id);
  const name = showingName({ title: displayTitle(titles) || hallName(hall), venue: hall.venue, hall: hallName(hall) });
  return `${name} (${formatDateTime(toTimestamp(starts, hall.zone ?? zone), hall.zone ?? zone)})`;
}
