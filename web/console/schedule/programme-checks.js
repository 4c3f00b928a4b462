// @ts-check
// Has the server check showings against their opening and the other openings, and plan the requests that save them.

import { locateOverlaps } from "../localization/overlap-text.js";
import { ignoreApiError } from "../shell/api-client.js";
import { showingsAround } from "./timetable.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./schedule-preview.js").Programme} Programme
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-warnings.js").Warning} Warning
 * @typedef {import("../localization/overlap-text.js").Overlap} Overlap
 * @typedef {{stage: number, method: string, path: string, body?: any, plan?: string}} PlannedRequest
 * @typedef {{programme: Programme & {draft?: boolean}, showings?: ScheduledShowing[]} & Record<string, unknown>} CheckBody
 */

/** The showings that a check concerns, each with its hall's name. A draft is checked as a whole.
 * @param {CheckBody} body
 * @param {{showings?: {showing: ScheduledShowing}[], new_halls?: {plan: string, name: string}[]}} check */
function checkedShowings({ programme, showings }, { showings: lines = [], new_halls: newHalls = [] }) {
  const names = new Map([...programme.halls, ...newHalls].map(({ plan, name }) => [plan, name]));
  const all = showings ?? [...lines.map((line) => line.showing), ...(programme.draft ? programme.showings : [])];
  return all.map((showing) => ({ ...showing, hall: names.get(showing.plan)?.trim() || showing.plan }));
}

/** Sends a check, and repeats it with the other openings' showings if there are any at those venues and times. If they
 * cannot be read, the check goes without them, because the server refuses an overlap anyway.
 * @param {Shell} shell @param {string} opening @param {string} url @param {CheckBody} body */
export async function sendCheck(shell, opening, url, body) {
  /** @param {object[]} openings */
  const send = (openings) =>
    shell.desk.command("POST", url, { ...body, programme: { ...body.programme, other_openings: openings } });

  const alone = await send([]);
  const checked = checkedShowings(body, alone);
  const around = body.programme.rehearsal ? [] : await showingsAround(shell, checked).catch(ignoreApiError);
  const others = around?.filter((other) => other.opening !== opening) ?? [];
  const check = others.length > 0 ? await send(others) : alone;

  const known = [...checked, ...others.flatMap(({ showings }) => showings)];
  return { ...check, overlaps: locateOverlaps(check.overlaps ?? [], known) };
}

/** @param {Shell} shell @param {string} opening @param {CheckBody["programme"]} programme
 * @param {ScheduledShowing[]} showings
 * @returns {Promise<{warnings: Warning[], overlaps: Overlap[], requests: PlannedRequest[]}>} */
export const checkShowings = (shell, opening, programme, showings) =>
  sendCheck(shell, opening, "/v1/programme-checks", { programme, showings });

/** Sends a check that does not concern the other openings.
 * @param {Shell} shell @param {{programme: Programme & {draft?: boolean}, price_changes?: object[]}} body */
export const checkProgramme = (shell, body) => shell.desk.command("POST", "/v1/programme-checks", body);

/** Finds the other openings' showings that a draft overlaps, and warns of those that it may overlap.
 * @param {Shell} shell @param {string} opening @param {ScheduledShowing[]} showings Each with its hall's name */
export async function checkOverlaps(shell, opening, showings) {
  if (showings.length === 0) return undefined;

  const halls = new Map(showings.map(({ plan, hall }) => [plan, { plan, name: hall ?? "" }]));
  const programme = { draft: true, halls: [...halls.values()], showings: [] };
  return checkShowings(shell, opening, programme, showings).catch(ignoreApiError);
}
