// @ts-check
// Sends the requests that the server has planned for an import, a copy or new prices.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { locatingOverlaps } from "../localization/overlap-text.js";
import { problemKind } from "../localization/problems.js";
import { messages } from "./messages/schedule.messages.js";

/** @typedef {import("./programme-checks.js").PlannedRequest} Request */

/** @param {Request} request */
export const savesShowings = ({ path }) => path === "/showings";

/** The showings that the requests add, and their changes to others. @param {Request[]} requests
 * @returns {{add: import("../shell/shell.js").Showing[], change: object[]}} */
export const plannedShowings = (requests) => ({ add: [], change: [], ...requests.find(savesShowings)?.body });

/** Sends the requests by stage, stops at the first failure, and shows the result. Returns whether all succeeded.
 * @param {import("../shell/shell.js").Shell} shell
 * @param {string} opening Stays the same if the user selects another one meanwhile
 * @param {Request[]} requests @param {string} successMessage */
export async function sendRequests(shell, opening, requests, successMessage, reason = shell.reason) {
  const client = shell.list.client(opening);
  const known = [...plannedShowings(requests).add, ...client.showings];
  let areShowingsSaved = false;

  shell.tell(messages.saving);
  try {
    for (const request of [...requests].sort((a, b) => a.stage - b.stage)) {
      await client.command(request.method, request.path, request.body, reason).catch(locatingOverlaps(known));
      areShowingsSaved ||= savesShowings(request);
    }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const cause =
      problemKind(error.document) === "seats-taken" && !areShowingsSaved ? messages.justSold : errorMessage(error);
    shell.tell(areShowingsSaved ? messages.partlySaved(cause) : cause, true);
    return false;
  } finally {
    void shell.refresh();
  }

  shell.reason = "";
  shell.tell(successMessage);
  return true;
}
