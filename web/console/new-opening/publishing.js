// @ts-check
// Publishes an opening: in one request if it fits, otherwise in several.

import { ApiError, errorMessage } from "../shell/api-client.js";
import { problemKind } from "../localization/problems.js";
import { number } from "../localization/localization.js";
import { messages } from "./messages/new-opening.messages.js";

/** @typedef {{plans?: Record<string, unknown>, details?: Record<string, unknown>, showings?: {showing: string, plan: string}[]}} OpeningBody */

/** The server's request size limit. Kafka's record size limit may be lower; the console learns that only from a 413. */
const MAX_REQUEST_BYTES = 15 * 2 ** 20;
const MAX_CONCURRENT_REQUESTS = 6;

/** Creates the opening with its first showing, so that it never appears as a waiting room without seats, and then adds
 * the other plans and showings. Each request is idempotent, so publishing the same body again resumes.
 * @param {import("../shell/shell.js").Shell} shell @param {string} url @param {OpeningBody} body */
async function publishInParts(shell, url, { plans = {}, details = {}, showings: [first, ...later] = [], ...rest }) {
  const forFirstPlan = (/** @type {Record<string, unknown>} */ byPlan) =>
    Object.fromEntries(Object.entries(byPlan).filter(([name]) => name === first?.plan));
  const send = (/** @type {string} */ path, /** @type {unknown} */ part) => shell.desk.command("PUT", url + path, part);
  let response = await send("", {
    ...rest,
    plans: forFirstPlan(plans),
    details: forFirstPlan(details),
    showings: first ? [first] : [],
  });
  const steps = [
    Object.keys(plans)
      .filter((name) => name !== first?.plan)
      .map((name) => ({
        path: `/plans/${encodeURIComponent(name)}`,
        part: { seating: plans[name], details: details[name] },
      })),
    later.map(({ showing, ...part }) => ({ path: `/showings/${encodeURIComponent(showing)}`, part })),
  ];
  const total = number(steps.flat().length);
  let sent = 0;
  for (const parts of steps) {
    while (parts.length > 0) {
      shell.tell(messages.publishingProgress(number(sent), total));
      const responses = await Promise.all(
        parts.splice(0, MAX_CONCURRENT_REQUESTS).map(({ path, part }) =>
          send(path, part).catch((error) => {
            throw error instanceof ApiError ? new PartialPublishError(path, error) : error;
          }),
        ),
      );
      [response, sent] = [responses[responses.length - 1], sent + responses.length];
    }
  }
  shell.tell("");
  return response;
}

/** Thrown when the opening was published, but some of its halls or showings could not be added. */
export class PartialPublishError extends Error {
  /** @param {string} path @param {ApiError} error */
  constructor(path, error) {
    super(messages.partlyPublished(`“${decodeURIComponent(path.split("/")[2])}”`, errorMessage(error)));
  }
}

/** @param {import("../shell/shell.js").Shell} shell @param {string} opening @param {OpeningBody} body @returns {Promise<{as_of: string}>} */
export async function publishOpening(shell, opening, body) {
  const url = `/v1/openings/${encodeURIComponent(opening)}`;
  if (new Blob([JSON.stringify(body)]).size > MAX_REQUEST_BYTES) return publishInParts(shell, url, body);
  return shell.desk.command("PUT", url, body).catch((error) => {
    // If the opening was partly published, the server rejects the full request with `id-reused`. Continue with separate
    // requests for the plans and showings.
    const needsParts =
      error instanceof ApiError && (error.status === 413 || problemKind(error.document) === "id-reused");
    if (!needsParts) throw error;
    return publishInParts(shell, url, body);
  });
}
