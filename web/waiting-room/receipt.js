// @ts-check
// The signed receipt for the visitor's queue number: requested once, then verified and stored on this device.

import { Problem, pause } from "../shared/session.js";

/** The maximum random delay of the receipt request, so that it does not add load while everyone is joining. */
const MAX_JITTER_MS = 60_000;

/**
 * @typedef {object} StoredReceipt
 * @property {string} ticket
 * @property {string} receipt
 * @property {"checked" | "unchecked" | "broken"} verdict
 */

/** @param {string} text */
const decodeBase64Url = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
/** @param {string} part */
const decodeBase64Json = (part) => JSON.parse(new TextDecoder().decode(decodeBase64Url(part)));

/**
 * Verifies that one of the published keys signed the receipt, and that it is for this opening and queue ticket.
 * @param {string} receipt
 * @param {{keys: (JsonWebKey & {kid: string})[]}} published
 * @param {{opening: string, ticket: string}} place
 * @returns {Promise<StoredReceipt["verdict"]>}
 */
export async function verifyReceipt(receipt, published, place) {
  const [header, claims, signature] = receipt.split(".");
  const { opening, ticket } = decodeBase64Json(claims);
  const jwk = published.keys.find(({ kid }) => kid === decodeBase64Json(header).kid);
  if (opening !== place.opening || ticket !== place.ticket || !jwk) return "broken";
  let key;
  try {
    key = await crypto.subtle.importKey("jwk", { kty: jwk.kty, crv: jwk.crv, x: jwk.x }, "Ed25519", false, ["verify"]);
  } catch {
    // Browsers from before 2025 do not support Ed25519.
    return "unchecked";
  }
  const signed = new TextEncoder().encode(`${header}.${claims}`);
  return (await crypto.subtle.verify("Ed25519", key, decodeBase64Url(signature), signed)) ? "checked" : "broken";
}

export class ReceiptKeeper {
  #requestedTicket = "";

  /** @param {import("../shared/session.js").Session} session */
  constructor(session) {
    this.session = session;
  }

  /** The stored receipt for this device's queue ticket, if there is one. @returns {StoredReceipt | null} */
  get kept() {
    const stored = this.session.recall("receipt");
    return stored?.ticket === this.session.ticket ? stored : null;
  }

  /** Fetches, verifies and stores the receipt once the queue ticket has a number.
   * @param {{ticket: string, number: number | null} | null} place */
  async follow(place) {
    if (!place?.number || this.#requestedTicket === place.ticket || this.kept) return;
    this.#requestedTicket = place.ticket;
    await pause(Math.random() * MAX_JITTER_MS);
    try {
      const { receipt } = await this.session.receipt();
      const published = await this.session.receiptKeys();
      const verdict = await verifyReceipt(receipt, published, { opening: this.session.opening, ticket: place.ticket });
      this.session.remember("receipt", { ticket: place.ticket, receipt, verdict });
    } catch (problem) {
      // The server issues no receipts or is busy. The next page load tries again.
      if (!(problem instanceof Problem)) throw problem;
    }
  }
}
