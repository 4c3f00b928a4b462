// @ts-check
// Finds out what became of a command that got no response, so that staff know whether money must change hands.

import { ApiError, isOutcomeUnknown } from "./api-client.js";
import { problemKind } from "../localization/problems.js";
import { uuid } from "../../shared/digest.js";

/** @import { Shell } from "./shell.js" */

const OUTCOME_CHECK_MS = 2_000;

/** The paths of the commands that `sendUntilAnswered` is repeating. @type {Set<string>} */
const pendingPaths = new Set();

/** A rolling upgrade's 503 is a refusal, which may last long and which staff need to see. @param {unknown} error */
export const isUnanswered = (error) =>
  error instanceof ApiError && isOutcomeUnknown(error) && problemKind(error.document) !== "older-instances";

/** Shows `notice`, and repeats `check` until it returns an outcome or the server refuses it.
 * @template Outcome
 * @param {Shell} shell @param {string} notice @param {() => Promise<Outcome | null>} check
 * @returns {Promise<Outcome>} */
export async function keepChecking(shell, notice, check) {
  shell.tell(notice, true);

  for (;;) {
    try {
      const outcome = await check();
      if (outcome) return outcome;
    } catch (error) {
      if (!isUnanswered(error)) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, OUTCOME_CHECK_MS));
  }
}

/** Repeats a PUT with one idempotency key until the server responds. Returns null if this page is already repeating it
 * for the same resource, because two confirmations would have staff move the money twice.
 * @param {Shell} shell @param {string} notice Shown while there is no response
 * @param {string} url @param {unknown} [body] */
export async function sendUntilAnswered(shell, notice, url, body) {
  const [path] = url.split("?");
  if (pendingPaths.has(path)) {
    shell.tell(notice, true);
    return null;
  }

  const [{ desk }, id] = [shell, uuid()];
  const send = () => desk.commandWithStatus("PUT", url, body, id);
  shell.tell("");
  pendingPaths.add(path);
  try {
    return await send();
  } catch (error) {
    if (!isUnanswered(error)) throw error;
    return { ...(await keepChecking(shell, notice, send)), isRetry: true };
  } finally {
    pendingPaths.delete(path);
  }
}
