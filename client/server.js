// @ts-check
// The SDK for a shop's server: `usher-client/server`.

export { UsherError, VerificationError } from "./errors.js";
export { createMerchant } from "./merchant.js";
export { createPassVerifier, createWebhookVerifier } from "./verify.js";
