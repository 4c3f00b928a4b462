// usher's HTTP interface with its types, for browsers and Node.

import createFetchClient from "openapi-fetch";

/** How often a request is sent again where usher says that it may do better. */
const MAX_ATTEMPTS = 5;
const MAX_RETRY_DELAY_MS = 30_000;

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Waits as long as usher asks for, and sends the same again under the same ids:
 * it has no second effect. */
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

/** A client of the usher at `baseUrl`. `credential` is a visitor's secret, or the
 * key of a merchant or an operator. */
export function createClient({ baseUrl, credential, ...options }) {
  const headers = credential ? { authorization: `Bearer ${credential}` } : {};
  return createFetchClient({ baseUrl, headers, fetch: fetchWithRetries, ...options });
}

/** The public ticket of a visitor's secret: 32 random bytes in base64url. */
export async function ticketOf(secret) {
  const bytes = Uint8Array.from(atob(secret.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** A new visitor's secret. Keep it on their device: it is their place. */
export function newSecret() {
  const bytes = crypto.getRandomValues(new Uint8Array(32));
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
