// @ts-check
// Whether a door can reach `command`, which decides check-ins. All of its showings share this state, so that only one
// guest waits for a timeout. A failed read never takes a door offline, because `command` works without the views.

import { uuid } from "../../shared/digest.js";
import { ApiError } from "../shell/api-client.js";
import { isOtherVenue } from "../localization/problems.js";

/** The timeout of the door's requests. It is short, because guests are waiting at the door. */
const REQUEST_TIMEOUT_MS = 5_000;
/** After a read has timed out, the next guests do not wait for reads for this long. */
const SKIP_READS_FOR_MS = 30_000;

/** @param {unknown} error */
export const isUnavailable = (error) =>
  error instanceof ApiError && (error.status === 0 || error.status === 429 || error.status >= 500);

/** Whether the server rejected the admission ticket itself, as opposed to the door's key.
 * @param {unknown} error @returns {error is ApiError} */
export const isRejection = (error) =>
  error instanceof ApiError && ([400, 404, 409, 410, 422].includes(error.status) || isOtherVenue(error.document));

export class DoorConnection {
  /** When `command` became unreachable; 0 while online. */
  offlineSince = 0;
  #skipReadsUntil = 0;
  #shell;

  /** @param {import("../shell/shell.js").Shell} shell */
  constructor(shell) {
    this.#shell = shell;
    this.api = shell.desk;
  }

  /** Switches to offline mode if the `error` of a command shows that the server is unavailable, and otherwise rethrows it.
   * @param {unknown} error */
  goOffline(error) {
    // A door whose key was revoked during an outage must not go on admitting from its list.
    if (error instanceof ApiError && error.status === 401) this.offlineSince = 0;
    if (!isUnavailable(error)) throw error;
    this.offlineSince ||= this.#shell.now();
  }

  /** @param {string} method @param {string} url @param {unknown} [body] @param {string} [id] The idempotency key */
  send(method, url, body, id) {
    return this.api.request(method, url, body, { id, timeoutMs: REQUEST_TIMEOUT_MS });
  }

  /** Throws unless `command` responds. Undoing a check-in that does not exist changes nothing, and unlike a read it
   * takes the same route as a scan. */
  async probe() {
    try {
      await this.send("DELETE", `/v1/openings/${this.#shell.opening}/check-ins/${uuid()}`);
    } catch (error) {
      // A proxy that refuses the method says nothing about `command`, so the next scan must find out.
      const isMethodRefused = error instanceof ApiError && [405, 501].includes(error.status);
      if (!isRejection(error) && !isMethodRefused) throw error;
    }
  }

  resumeReads() {
    this.#skipReadsUntil = 0;
  }

  /** Runs reads for a guest who is waiting. Returns null if the door is offline, or the views are down or slow.
   * @template Result @param {() => Promise<Result>} read @returns {Promise<Result | null>} */
  async tryRead(read) {
    if (this.offlineSince || performance.now() < this.#skipReadsUntil) return null;

    let timer = 0;
    /** @type {Promise<null>} */
    const timeout = new Promise((resolve) => {
      timer = window.setTimeout(() => {
        this.#skipReadsUntil = performance.now() + SKIP_READS_FOR_MS;
        resolve(null);
      }, REQUEST_TIMEOUT_MS);
    });

    try {
      return await Promise.race([read(), timeout]);
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      return null;
    } finally {
      clearTimeout(timer);
    }
  }
}
