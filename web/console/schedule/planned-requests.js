// @ts-check
// Sends the requests that the server has planned for an import, a copy or new prices.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { blockUnlessTaken } from "../hall/future-blocks.js";
import { number } from "../localization/localization.js";
import { problemKind } from "../localization/problems.js";
import { groupBy } from "../widgets/group-by.js";
import { shortList } from "../widgets/long-lists.js";
import { messages } from "./messages/schedule.messages.js";

/** @typedef {import("./programme-checks.js").PlannedRequest} Request */

const MAX_CONCURRENT_REQUESTS = 6;

/** Returns a warning, or an empty string.
 * @param {import("../shell/opening-client.js").OpeningClient} client @param {Request} request @param {string} reason */
async function send(client, { method, path, body, purpose }, reason) {
  if (purpose === "seats" && body.block) {
    const taken = await blockUnlessTaken(client, path, body.block, body.reason);
    return taken.length > 0 ? messages.notBlocked(shortList(taken), path.split("/")[2]) : "";
  }

  try {
    await client.command(method, path, body, reason);
    return "";
  } catch (error) {
    if (purpose !== "record" || !(error instanceof ApiError)) throw error;
    return messages.notRecorded(errorMessage(error));
  }
}

/** Sends the requests stage by stage, stops at the first failure, and shows the result. Returns whether all succeeded.
 * @param {import("../shell/shell.js").Shell} shell
 * @param {string} opening Stays the same if the user selects another one meanwhile
 * @param {Request[]} requests @param {string} successMessage */
export async function sendRequests(shell, opening, requests, successMessage, reason = shell.reason) {
  const client = shell.list.client(opening);
  const total = number(requests.length);
  /** @type {string[]} */
  const outcomes = [];
  try {
    for (const waiting of groupBy(requests, ({ stage }) => stage).values()) {
      while (waiting.length > 0) {
        shell.tell(messages.savingProgress(number(outcomes.length), total));
        // Send the last request alone, so that its `as_of` is the newest. Later reads wait for that log position.
        const count = Math.max(1, Math.min(MAX_CONCURRENT_REQUESTS, waiting.length - 1));
        const sending = waiting
          .splice(0, count)
          .map(async (request) => outcomes.push(await send(client, request, reason)));
        const failure = (await Promise.allSettled(sending)).find((result) => result.status === "rejected");
        if (failure) throw failure.reason;
      }
    }
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    const cause = problemKind(error.document) === "seats-taken" ? messages.justSold : errorMessage(error);
    shell.tell(requests.length > 1 ? messages.partlySaved(number(outcomes.length), total, cause) : cause, true);
    return false;
  } finally {
    void shell.refresh();
  }

  const warnings = new Set(outcomes.filter(Boolean));
  shell.reason = "";
  shell.tell([successMessage, ...warnings].join(" "), warnings.size > 0);
  return true;
}
