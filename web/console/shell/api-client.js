// @ts-check
// The console's API client. The staff key is sent only in a header: it never appears in a URL or in the DOM.

import { problemText } from "../localization/problem-text.js";
import { uuid } from "../../shared/digest.js";
import { within as timeoutSignal } from "../../shared/session.js";

const TIMEOUT_MS = 15_000;
/** The timeout for file downloads. It is longer than for other requests, because a stadium's lists are large. */
const FILE_TIMEOUT_MS = 120_000;
/** The timeout for downloading an audit extract. It equals the longest time that the server spends on producing one. */
const LARGE_FILE_TIMEOUT_MS = 3_600_000;
const MAX_ATTEMPTS = 3;

/** A failed API request. `status` is 0 if no response arrived. */
export class ApiError extends Error {
  /** @param {number} status @param {Record<string, any> | null} [document] */
  constructor(status, document) {
    super(document?.title ?? "no answer");
    this.status = status;
    this.document = document ?? {};
  }
}

/** @param {ApiError} error */
export const errorMessage = ({ status, document }) => problemText(status, document);

/** Whether a command may have taken effect despite its error. @param {unknown} error */
export const isOutcomeUnknown = (error) => error instanceof ApiError && (error.status === 0 || error.status >= 500);

/** A `catch` handler for optional requests: turns an `ApiError` into null, and rethrows any other error.
 * @param {unknown} error */
export function ignoreApiError(error) {
  if (error instanceof ApiError) return null;
  throw error;
}

const throwNetworkError = () => {
  throw new ApiError(0);
};

export class ApiClient {
  #key;

  /** @param {string} key */
  constructor(key) {
    this.#key = key.trim();
  }

  /** Sends a GET request and returns the parsed JSON. @param {string} url */
  read(url) {
    return this.request("GET", url);
  }

  /** Downloads a file into memory. @param {string} url @returns {Promise<Blob>} */
  async file(url) {
    return (await this.#fetch("GET", url, undefined, timeoutSignal(FILE_TIMEOUT_MS))).blob().catch(throwNetworkError);
  }

  /** Downloads a file that the server generates on demand. @param {string} url @returns {Promise<Blob>} */
  async largeFile(url) {
    return (await this.stream(url, undefined, timeoutSignal(LARGE_FILE_TIMEOUT_MS))).blob().catch(throwNetworkError);
  }

  /** Sends a command with an idempotency key, and retries it after a network error or a 503.
   * @param {string} method @param {string} url @param {unknown} [body] */
  async command(method, url, body) {
    return (await this.commandWithStatus(method, url, body)).document;
  }

  /** Like `command`, but also returns the status, which tells a new change (201) from one that was already made (200).
   * With `isRetry`, an earlier attempt of this command may have made it.
   * @param {string} method @param {string} url @param {unknown} [body] @param {string} [id] The idempotency key */
  async commandWithStatus(method, url, body, id = uuid()) {
    for (let attempt = 1; ; attempt++) {
      try {
        const response = await this.#fetch(method, url, body, timeoutSignal(TIMEOUT_MS), id);
        const document = await response.json().catch(throwNetworkError);
        return { status: response.status, document, isRetry: attempt > 1 };
      } catch (error) {
        const isRetryable = error instanceof ApiError && [0, 503].includes(error.status);
        if (!isRetryable || attempt === MAX_ATTEMPTS) throw error;
        await new Promise((resolve) => setTimeout(resolve, attempt * 1_000));
      }
    }
  }

  /** Sends a request once, without retries.
   * @param {string} method @param {string} url @param {unknown} [body]
   * @param {{id?: string, timeoutMs?: number}} [options]
   * @returns {Promise<any>} */
  async request(method, url, body, { id, timeoutMs = TIMEOUT_MS } = {}) {
    return (await this.#fetch(method, url, body, timeoutSignal(timeoutMs), id)).json().catch(throwNetworkError);
  }

  /** Sends a POST request and returns the response unread, so that the caller can stream its body.
   * @param {string} url @param {unknown} body @param {AbortSignal} signal */
  stream(url, body, signal) {
    return this.#fetch("POST", url, body, signal);
  }

  /** @param {string} method @param {string} url @param {unknown} body @param {AbortSignal} signal @param {string} [id] */
  async #fetch(method, url, body, signal, id) {
    /** @type {Record<string, string>} */
    const headers = { authorization: `Bearer ${this.#key}` };
    /** @type {RequestInit} */
    const options = { method, headers, signal, cache: "no-store", credentials: "omit" };
    if (id) headers["idempotency-key"] = id;
    if (body !== undefined) [headers["content-type"], options.body] = ["application/json", JSON.stringify(body)];
    const response = await fetch(url, options).catch(throwNetworkError);
    if (!response.ok) throw new ApiError(response.status, await response.json().catch(() => null));
    return response;
  }
}
