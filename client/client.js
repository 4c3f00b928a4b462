// @ts-check
// A typed client for usher's HTTP API, for browsers and Node.

import createFetchClient, { mergeHeaders } from "openapi-fetch";
import { fetchWithRetries } from "./retries.js";

/** @type {typeof import("./client.js").createClient} */
export function createClient({ baseUrl, credential, headers, ...options }) {
  return createFetchClient({
    baseUrl,
    headers: mergeHeaders(credential ? { authorization: `Bearer ${credential}` } : {}, headers),
    fetch: (request) => fetchWithRetries(request),
    ...options,
  });
}

/** Derives the public queue ticket from a visitor's secret, which is 32 random bytes in base64url.
 * @param {string} secret */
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
