// @ts-check
// An opening's later phases, between their editable form and the API's.

import { groupsFault } from "./policy.js";
import { say } from "../localization/localization.js";
import { instant, timeOf } from "../localization/venue-time.js";

/**
 * @typedef {{starts_at: string, join: string, groups: string[], max_seats: number | null}} Phase
 *
 * @typedef {object} TypedPhase
 * @property {import("../localization/venue-time.js").Time} starts
 * @property {string} [stored] The API's time, which can have seconds
 * @property {string} join
 * @property {string[]} groups Kept while `join` is `anyone`, but not sent
 * @property {number | null} maxSeats
 */

export const MAX_PHASES = 16;
export const MAX_SEATS = 100;

/** @param {Phase[]} phases @param {string} zone @returns {TypedPhase[]} */
export const typedPhases = (phases, zone) => phases.map(({ starts_at: stored, join, groups, max_seats: maxSeats }) =>
  ({ starts: timeOf(Date.parse(stored), zone), stored, join, groups, maxSeats }));

/** @param {TypedPhase} phase @param {string} zone */
function startOf({ starts, stored = "" }, zone) {
  const [typed, exact] = [instant(starts, zone), Date.parse(stored)];
  return exact - exact % 60_000 === typed ? exact : typed;
}

/** In order of time. @param {TypedPhase[]} typed Without faults @param {string} zone @returns {Phase[]} */
export const phasesOf = (typed, zone) => typed.map((phase) => ({
  starts_at: new Date(startOf(phase, zone)).toISOString(), join: phase.join, groups: phase.join === "claim" ? phase.groups : [], max_seats: phase.maxSeats,
})).sort((a, b) => a.starts_at.localeCompare(b.starts_at));

/** The first fault of each phase. @param {TypedPhase[]} typed @param {string} zone @param {number} now @param {number} closes */
export function phaseFaults(typed, zone, now, closes) {
  const starts = typed.map((phase) => startOf(phase, zone));
  return typed.flatMap(({ join, groups, maxSeats }, at) => {
    const fault = [
      Number.isNaN(starts[at]) && say("it needs a start time", "시작 시각이 필요합니다"),
      starts[at] <= now && say("its start has passed", "시작 시각이 이미 지났습니다"),
      starts[at] >= closes && say("it must start before the sale ends", "판매 종료 전에 시작해야 합니다"),
      starts.indexOf(starts[at]) < at && say("another phase starts at the same time", "같은 시각에 시작하는 단계가 있습니다"),
      maxSeats !== null && !(Number.isInteger(maxSeats) && maxSeats >= 1 && maxSeats <= MAX_SEATS)
        && say(`the seat limit must be from 1 to ${MAX_SEATS}`, `1인 최대 좌석 수는 1~${MAX_SEATS}석입니다`),
      join === "claim" && groupsFault(groups),
    ].find(Boolean);
    return fault ? [`${phaseName(at)}: ${fault}`] : [];
  });
}

/** The policy itself is the first phase. @param {number} at */
export const phaseName = (at) => say(`Later phase ${at + 1}`, `다음 단계 ${at + 1}`);

/** @param {Phase} phase */
export function phaseText({ join, groups, max_seats: maxSeats }) {
  const members = groups.length > 0 ? say(`Members of ${groups.join(", ")}`, `${groups.join(", ")} 그룹 회원`) : say("All members", "모든 회원");
  const who = join === "claim" ? say(`${members} may join`, `${members} 참여 가능`) : say("Anyone may join", "누구나 참여 가능");
  return maxSeats === null ? `${who}.` : say(`${who}, with a seat limit of ${maxSeats}.`, `${who}, 1인 ${maxSeats}석까지.`);
}
