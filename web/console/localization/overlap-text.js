// @ts-check
// Describes the showings that keep another from using their hall.

import { formatDateTime, formatTime, localizedTitle, number } from "./localization.js";
import { isSameHall } from "../hall/same-hall.js";
import { showingPlace } from "../../shared/showing-name.js";
import { messages } from "./messages/problems.messages.js";

/**
 * @typedef {object} Place
 * @property {string | null} [venue]
 * @property {string | null} [hall]
 * @property {string | null} [venue_name]
 * @property {string | null} [hall_name]
 * @property {string | null} [time_zone]
 *
 * @typedef {Place & {showing: string, hall: string, starts_at: string, ends_at: string, end_unknown?: boolean, other?: {opening?: string, title: string}}} Overlap
 *   An entry of the problem `hall-in-use`. `showing` is the one that is refused, and the rest is about the other
 * @typedef {Place & {showing: string, plan: string}} KnownShowing
 */

const MAX_LISTED_OVERLAPS = 10;

/** Adds the hall's time zone and shown names, which the server leaves out, from showings in the same hall.
 * @param {Overlap[]} overlaps @param {KnownShowing[]} known @returns {Overlap[]} */
export const locateOverlaps = (overlaps, known) =>
  overlaps.map((overlap) => {
    const inHall = known.filter((it) => it.showing === overlap.showing || isSameHall(it, { ...overlap, plan: "" }));
    const first = (/** @type {keyof Place} */ name) => inHall.find((it) => it[name])?.[name];
    return {
      time_zone: first("time_zone"),
      venue_name: first("venue_name"),
      hall_name: first("hall_name"),
      ...overlap,
    };
  });

/** One text for each showing that is in the way. @param {Overlap[]} overlaps */
export function overlapLines(overlaps) {
  const lines = overlaps.map((overlap) => {
    const { starts_at: start, ends_at: end, time_zone: zone, other } = overlap;
    const film = other && `: ${localizedTitle(other)}${other.opening ? ` (${other.opening})` : ""}`;
    return `${showingPlace(overlap)}, ${formatDateTime(start, zone)}–${formatTime(end, zone)}${film ?? ""}`;
  });

  const distinct = [...new Set(lines)];
  const omitted = distinct.splice(MAX_LISTED_OVERLAPS).length;
  return omitted > 0 ? [...distinct, messages.moreOverlaps(number(omitted))] : distinct;
}

/** @param {Overlap[]} overlaps */
export const overlapText = (overlaps) =>
  (overlaps[0]?.end_unknown ? messages.hallMayBeTaken : messages.hallTaken)(overlapLines(overlaps).join("; "));

/** A `catch` handler that rethrows, after it has located the overlaps of a refusal. @param {KnownShowing[]} known */
export const locatingOverlaps = (known) => (/** @type {{document?: {overlaps?: Overlap[]}}} */ error) => {
  if (error.document?.overlaps) error.document.overlaps = locateOverlaps(error.document.overlaps, known);
  throw error;
};
