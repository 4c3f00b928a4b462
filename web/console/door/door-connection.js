// @ts-check
// Whether a door can reach the server. All of its showings share this state, so that only one guest waits for a timeout.

import { ApiError } from "../shell/api-client.js";

/** The timeout of the door's requests. It is short, because guests are waiting at the door. */
const REQUEST_TIMEOUT_MS = 5_000;

/** @param {unknown} error */
const isUnavailable = (error) =>
  error instanceof ApiError && (error.status === 0 || error.status === 429 || error.status >= 500);

/** Whether the server rejected the admission ticket itself, as opposed to the door's key.
 * @param {unknown} error @returns {error is ApiError} */
export const isRejection = (error) => error instanceof ApiError && [400, 404, 409, 410, 422].includes(error.status);

export class DoorConnection {
  /** When the server became unreachable; 0 while online. */
  offlineSince = 0;
  #shell;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.api = shell.desk;
  }

  /** Switches to offline mode if `error` shows that the server is unavailable, and otherwise rethrows it.
   * @param {unknown} error */
  goOffline(error) {
    if (!isUnavailable(error)) throw error;
    this.offlineSince ||= this.#shell.now();
  }

  /** @param {string} method @param {string} url @param {unknown} body @param {string} [id] The idempotency key */
  send(method, url, body, id) {
    return this.api.request(method, url, body, { id, timeoutMs: REQUEST_TIMEOUT_MS });
  }

  /** Runs reads for a guest who is waiting. Returns null if the door is offline, or goes offline now.
   * @template Result @param {() => Promise<Result>} read @returns {Promise<Result | null>} */
  async ifOnline(read) {
    if (this.offlineSince) return null;
    /** @type {Promise<never>} */
    const timeout = new Promise((_, reject) => setTimeout(() => reject(new ApiError(0)), REQUEST_TIMEOUT_MS));
    try {
      return await Promise.race([read(), timeout]);
    } catch (error) {
      this.goOffline(error);
      return null;
    }
  }
}
