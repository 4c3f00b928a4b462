// A typed client for usher's HTTP API, for browsers and Node.

import createFetchClient from "openapi-fetch";

/** The maximum number of attempts for a request that fails with a network error, 429 or 503. */
const MAX_ATTEMPTS = 5;
const MAX_RETRY_DELAY_MS = 30_000;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Retries a request after the `Retry-After` delay, or with exponential backoff. A retry has the same ids, so it is
 * idempotent. */
async function fetchWithRetries(request) {
  for (let attempt = 1; ; attempt += 1) {
    const retryRequest = request.clone();
    const response = await fetch(request).catch((error) => {
      if (attempt >= MAX_ATTEMPTS || request.signal.aborted) throw error;
      return null;
    });
    const isRetryable = !response || response.status === 429 || response.status === 503;
    if (!isRetryable || attempt >= MAX_ATTEMPTS) return response;
    const seconds = Number(response?.headers.get("retry-after")) || 2 ** attempt / 4;
    await sleep(Math.min(seconds * 1_000, MAX_RETRY_DELAY_MS));
    request = retryRequest;
  }
}

/** Creates a client for the server at `baseUrl`. `credential` is a visitor's secret, or a merchant's or operator's
 * key. */
export function createClient({ baseUrl, credential, ...options }) {
  const headers = credential ? { authorization: `Bearer ${credential}` } : {};
  return createFetchClient({ baseUrl, headers, fetch: fetchWithRetries, ...options });
}

/** Derives the public queue ticket from a visitor's secret, which is 32 random bytes in base64url. */
export async function ticketOf(secret) {
  const bytes = Uint8Array.from(atob(secret.replaceAll("-", "+").replaceAll("_", "/")), (letter) =>
    letter.charCodeAt(0),
  );
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** Generates a visitor's secret. Store it on their device: it is their only proof of their place in the queue. */
export function newSecret() {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return btoa(String.fromCharCode(...bytes))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}
