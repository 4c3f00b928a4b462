// @ts-check
// Retries for the typed client. A retry has the same ids, so it is idempotent.

const MAX_RETRY_DELAY_MS = 30_000;

const sleep = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Retries a request that fails with a network error, 429 or 503, after the `Retry-After` delay or with exponential
 * backoff.
 * @param {Request} request
 * @param {{attempts?: number, timeoutMs?: number}} [limits] `timeoutMs` applies to each attempt, and replaces the
 *   request's own signal.
 */
export async function fetchWithRetries(request, { attempts = 5, timeoutMs } = {}) {
  for (let attempt = 1; ; attempt += 1) {
    const retryRequest = request.clone();
    const options = timeoutMs ? { signal: AbortSignal.timeout(timeoutMs) } : undefined;
    const response = await fetch(request, options).catch((error) => {
      if (attempt >= attempts || request.signal.aborted) throw error;
      return null;
    });
    if (response && (attempt >= attempts || ![429, 503].includes(response.status))) return response;
    const seconds = Number(response?.headers.get("retry-after")) || 2 ** attempt / 4;
    await sleep(Math.min(seconds * 1_000, MAX_RETRY_DELAY_MS));
    request = retryRequest;
  }
}
