// @ts-check
// Has the server check showings against their opening and the other openings, and plan the requests that save them.

import { ApiError, ignoreApiError } from "../shell/api-client.js";
import { messages as problemMessages } from "../localization/messages/problems.messages.js";

/**
 * @typedef {import("../shell/shell.js").Shell} Shell
 * @typedef {import("./schedule-preview.js").Programme} Programme
 * @typedef {import("./schedule-preview.js").ScheduledShowing} ScheduledShowing
 * @typedef {import("./schedule-warnings.js").Warning} Warning
 * @typedef {{stage: number, method: string, path: string, body?: any, plan?: string, purpose?: "seats" | "record"}} PlannedRequest
 */

/** @type {Warning} */
const UNCHECKED = { kind: "other-openings-unchecked", message: "", showings: [] };

/** Rethrows an error. An instance of an older release, which refuses the newer fields, is reported as such.
 * @param {unknown} error @returns {never} */
export function explainOlderInstance(error) {
  const isOlder = error instanceof ApiError && /unknown field/.test(error.document.detail ?? "");
  throw isOlder ? new ApiError(error.status, { detail: problemMessages.types["older-instances"] }) : error;
}

/** @param {Shell} shell @param {string} own */
async function otherOpenings(shell, own) {
  const all = await shell.list.current({ reload: true });
  return all
    .filter(({ opening }) => opening !== own)
    .map(({ opening, showings }) => ({
      opening,
      showings: showings
        .filter(({ cancelled }) => !cancelled)
        .map(({ plan, hall, venue, starts_at, ends_at }) => ({ plan, hall, venue, starts_at, ends_at })),
    }));
}

/** Sends a check with the other openings added to its `programme`. If they cannot be read, that is a warning.
 * @param {Shell} shell @param {string} opening @param {string} url
 * @param {{programme: Programme} & Record<string, unknown>} body */
export async function sendCheck(shell, opening, url, body) {
  const others = await otherOpenings(shell, opening).catch(ignoreApiError);
  const programme = { ...body.programme, other_openings: others ?? [] };
  const check = await shell.desk.command("POST", url, { ...body, programme }).catch(explainOlderInstance);
  for (const warning of check.warnings) {
    const other = others?.find(({ opening: id }) => id === warning.opening);
    warning.otherHasVenue = other?.showings.some(({ venue }) => venue);
  }
  if (!others) check.warnings.unshift(UNCHECKED);
  return check;
}

/** @param {Shell} shell @param {string} opening @param {Programme} programme @param {ScheduledShowing[]} showings
 * @returns {Promise<{warnings: Warning[], requests: PlannedRequest[]}>} */
export const checkShowings = (shell, opening, programme, showings, keepsSingleBlocks = false) =>
  sendCheck(shell, opening, "/v1/programme-checks", {
    programme,
    showings,
    single_blocks: keepsSingleBlocks ? "keep" : undefined,
  });

/** Sends a check that does not concern the other openings.
 * @param {Shell} shell @param {{programme: Programme & {draft?: boolean}, price_changes?: object[]}} body */
export const checkProgramme = (shell, body) =>
  shell.desk.command("POST", "/v1/programme-checks", body).catch(explainOlderInstance);

/** Checks only whether other openings use the showings' halls.
 * @param {Shell} shell @param {string} opening @param {ScheduledShowing[]} showings Each with its hall's name */
export async function checkOverlaps(shell, opening, showings) {
  if (showings.length === 0) return [];
  const halls = new Map(showings.map(({ plan, hall }) => [plan, { plan, name: hall ?? "" }]));
  const programme = { draft: true, halls: [...halls.values()], showings: [] };
  const unpriced = showings.map((showing) => ({ ...showing, prices: undefined }));
  try {
    return (await checkShowings(shell, opening, programme, unpriced)).warnings;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // Invalid showings cannot be published either, and that request explains why.
    return error.status === 422 ? [] : [UNCHECKED];
  }
}
