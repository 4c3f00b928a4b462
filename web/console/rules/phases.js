// @ts-check
// Validates an opening's later phases, and converts them between the editor's format and the API's.

import { groupsError } from "./policy.js";
import { messages } from "./messages/rules.messages.js";
import { toTimestamp, toLocalTime } from "../localization/venue-time.js";

/**
 * @typedef {{starts_at: string, join: string, groups: string[], max_seats: number | null}} Phase
 *
 * @typedef {object} EditablePhase
 * @property {import("../localization/venue-time.js").LocalTime} starts
 * @property {string} [stored] The start time from the API, which unlike `starts` can have seconds
 * @property {string} join
 * @property {string[]} groups Kept while `join` is `anyone`, but not sent
 * @property {number | null} maxSeats
 */

export const MAX_PHASES = 16;
export const MAX_SEATS = 100;

/** @param {Phase[]} phases @param {string} zone @returns {EditablePhase[]} */
export const editablePhases = (phases, zone) =>
  phases.map(({ starts_at: stored, join, groups, max_seats: maxSeats }) => ({
    starts: toLocalTime(Date.parse(stored), zone),
    stored,
    join,
    groups,
    maxSeats,
  }));

/** @param {EditablePhase} phase @param {string} zone */
function phaseStartMs({ starts, stored = "" }, zone) {
  const [entered, exact] = [toTimestamp(starts, zone), Date.parse(stored)];
  return exact - (exact % 60_000) === entered ? exact : entered;
}

/** Converts phases to the API's format, sorted by start time.
 * @param {EditablePhase[]} phases Valid phases @param {string} zone @returns {Phase[]} */
export const phasesOf = (phases, zone) =>
  phases
    .map((phase) => ({
      starts_at: new Date(phaseStartMs(phase, zone)).toISOString(),
      join: phase.join,
      groups: phase.join === "claim" ? phase.groups : [],
      max_seats: phase.maxSeats,
    }))
    .sort((a, b) => a.starts_at.localeCompare(b.starts_at));

/** The first validation error of each invalid phase.
 * @param {EditablePhase[]} phases @param {string} zone @param {number} now @param {number} closesAt */
export function phaseErrors(phases, zone, now, closesAt) {
  const starts = phases.map((phase) => phaseStartMs(phase, zone));
  return phases.flatMap(({ join, groups, maxSeats }, index) => {
    const error = [
      Number.isNaN(starts[index]) && messages.phaseStartMissing,
      starts[index] <= now && messages.phaseStartPassed,
      starts[index] >= closesAt && messages.phaseAfterSale,
      starts.indexOf(starts[index]) < index && messages.phaseDuplicateStart,
      maxSeats !== null &&
        !(Number.isInteger(maxSeats) && maxSeats >= 1 && maxSeats <= MAX_SEATS) &&
        messages.phaseSeatLimitRange(MAX_SEATS),
      join === "claim" && groupsError(groups),
    ].find(Boolean);
    return error ? [`${phaseName(index)}: ${error}`] : [];
  });
}

/**
 * The heading of one phase in the editor. It says "later", because the base policy is the first phase.
 * @param {number} index
 */
export const phaseName = (index) => messages.numberedPhase(index + 1);

/** @param {Phase} phase */
export function phaseText({ join, groups, max_seats: maxSeats }) {
  const members = groups.length > 0 ? messages.membersOf(groups.join(", ")) : messages.allMembers;
  const audience = join === "claim" ? messages.membersMayJoin(members) : messages.anyoneMayJoin;
  return maxSeats === null ? `${audience}.` : messages.withSeatLimit(audience, maxSeats);
}
