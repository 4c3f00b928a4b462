// @ts-check
// Has the server check showings against their opening and the other openings, and plan the requests that save them.

import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { showingsAround } from "./timetable.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./schedule-preview.js").Programme} Programme
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-warnings.js").Warning} Warning
 * @typedef {{stage: number, method: string, path: string, body?: any, plan?: string, purpose?: "seats" | "record"}} PlannedRequest
 * @typedef {{programme: Programme & {draft?: boolean}, showings?: ScheduledShowing[]} & Record<string, unknown>} CheckBody
 */

/** @type {Warning} */
const UNCHECKED = { kind: "other-openings-unchecked", message: "", showings: [] };

/** The showings that a check concerns, each with its hall's name. A draft is checked as a whole.
 * @param {CheckBody} body
 * @param {{showings?: {showing: ScheduledShowing}[], new_halls?: {plan: string, name: string}[]}} check */
function checkedShowings({ programme, showings }, { showings: lines = [], new_halls: newHalls = [] }) {
  const names = new Map([...programme.halls, ...newHalls].map(({ plan, name }) => [plan, name]));
  const all = showings ?? [...lines.map((line) => line.showing), ...(programme.draft ? programme.showings : [])];
  return all.map((showing) => ({ ...showing, hall: names.get(showing.plan)?.trim() || showing.plan }));
}

/** Sends a check, and repeats it with the other openings' showings if there are any at those venues and times. If they
 * cannot be read, that is a warning.
 * @param {Shell} shell @param {string} opening @param {string} url @param {CheckBody} body */
export async function sendCheck(shell, opening, url, body) {
  /** @param {object[]} openings */
  const send = (openings) =>
    shell.desk.command("POST", url, { ...body, programme: { ...body.programme, other_openings: openings } });

  const alone = await send([]);
  const around = await showingsAround(shell, checkedShowings(body, alone)).catch(ignoreApiError);
  const others = around?.filter((other) => other.opening !== opening);
  const check = others?.length ? await send(others) : alone;

  for (const warning of check.warnings) {
    const other = others?.find(({ opening: id }) => id === warning.opening);
    warning.otherHasVenue = other?.showings.some(({ venue }) => venue);
  }
  if (!others) check.warnings.unshift(UNCHECKED);
  return check;
}

/** @param {Shell} shell @param {string} opening @param {Programme} programme @param {ScheduledShowing[]} showings
 * @returns {Promise<{warnings: Warning[], notes?: Warning[], requests: PlannedRequest[]}>} */
export const checkShowings = (shell, opening, programme, showings, keepsSingleBlocks = false) =>
  sendCheck(shell, opening, "/v1/programme-checks", {
    programme,
    showings,
    single_blocks: keepsSingleBlocks ? "keep" : undefined,
  });

/** Sends a check that does not concern the other openings.
 * @param {Shell} shell @param {{programme: Programme & {draft?: boolean}, price_changes?: object[]}} body */
export const checkProgramme = (shell, body) => shell.desk.command("POST", "/v1/programme-checks", body);

/** Checks only whether other showings use the showings' halls.
 * @param {Shell} shell @param {string} opening @param {ScheduledShowing[]} showings Each with its hall's name
 * @param {ScheduledShowing[]} [published] The opening's present showings */
export async function checkOverlaps(shell, opening, showings, published = []) {
  if (showings.length === 0) return [];

  const halls = new Map([...published, ...showings].map(({ plan, hall }) => [plan, { plan, name: hall ?? "" }]));
  const unpriced = (/** @type {ScheduledShowing} */ showing) => ({ ...showing, prices: undefined });
  const programme = { draft: true, halls: [...halls.values()], showings: published.map(unpriced) };

  try {
    return (await checkShowings(shell, opening, programme, showings.map(unpriced))).warnings;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // Invalid showings cannot be published either, and that request explains why.
    return error.status === 422 ? [] : [UNCHECKED];
  }
}
