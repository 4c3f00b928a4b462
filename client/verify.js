// @ts-check
// Verifies what usher signs for a shop: webhooks and passes.

import { createRemoteJWKSet, errors, jwtVerify } from "jose";
import { Webhook } from "standardwebhooks";
import { VerificationError } from "./errors.js";

/** How long public keys are cached, and so how long a removed key stays trusted. The key rotation procedure in
 * docs/operate/keys.md assumes at most five minutes. */
const KEY_CACHE_MS = 300_000;
const CLOCK_TOLERANCE_S = 5;

/** @type {typeof import("./server.js").createWebhookVerifier} */
export function createWebhookVerifier({ secret }) {
  if (!/^(whsec_)?[A-Za-z0-9+/]+=*$/.test(secret ?? ""))
    throw new TypeError("`secret` must be the receiver's secret, as `usher key webhook` prints it.");
  const webhook = new Webhook(secret);
  return (body, headers) => {
    if (typeof body !== "string" && !(body instanceof Uint8Array || body instanceof ArrayBuffer))
      throw new TypeError("The signature covers the raw body. Pass it as text or bytes, before any JSON parser.");
    const text = typeof body === "string" ? body : new TextDecoder().decode(body);
    const fields = headers instanceof Headers ? Object.fromEntries(headers) : headers;
    try {
      return /** @type {any} */ (webhook.verify(text, /** @type {Record<string, string>} */ (fields)));
    } catch (cause) {
      const reason = /** @type {Error} */ (cause).message;
      const message = `Invalid webhook: ${reason}. Check the secret, the clock, and that the body is unchanged.`;
      throw new VerificationError("invalid-webhook", message, cause);
    }
  };
}

/** @type {typeof import("./server.js").createPassVerifier} */
export function createPassVerifier({ baseUrl, issuer = "usher" }) {
  const url = new URL(`${baseUrl.replace(/\/+$/, "")}/.well-known/jwks.json`);
  const keySet = createRemoteJWKSet(url, { cacheMaxAge: KEY_CACHE_MS });
  /** @type {import("jose").JWTVerifyGetKey} */
  const findKey = (header, token) =>
    keySet(header, token).catch((cause) => {
      if (cause instanceof errors.JWKSNoMatchingKey || cause instanceof errors.JWKSMultipleMatchingKeys) throw cause;
      const message = `Cannot load the keys at ${url}. Check \`baseUrl\`, or try again later.`;
      throw new VerificationError("keys-unavailable", message, cause);
    });

  return async (pass, opening) => {
    // Without an audience, jose would accept the pass of any opening.
    if (!opening) throw new TypeError("`opening` is missing. Name the opening that you are selling.");
    try {
      const { payload } = await jwtVerify(pass, findKey, {
        issuer,
        audience: opening,
        algorithms: ["EdDSA"],
        requiredClaims: ["exp", "sub", "max_seats"],
        clockTolerance: CLOCK_TOLERANCE_S,
      });
      const expiresAt = new Date(Number(payload.exp) * 1_000);
      return { opening, ticket: String(payload.sub), maxSeats: Number(payload.max_seats), expiresAt };
    } catch (cause) {
      if (!(cause instanceof errors.JOSEError)) throw cause;
      if (cause instanceof errors.JWTExpired)
        throw new VerificationError("expired-pass", "The pass has expired. The visitor must renew it.", cause);
      const message = `Invalid pass: ${cause.message}. The visitor must enter ${opening} through its queue.`;
      throw new VerificationError("invalid-pass", message, cause);
    }
  };
}
