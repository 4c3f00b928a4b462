// @ts-check
// What a ticket's code says, and whether usher signed it, without a network.

/** @typedef {{opening: string, showing: string, reference: string, seats: string[], count?: number}} Coded `seats` are labels; with `count`, only the first */

/** @param {string} part */
const bytes = (part) => Uint8Array.from(atob(part.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
/** @param {string} part */
const parsed = (part) => JSON.parse(new TextDecoder().decode(bytes(part)));

/** A scanner gives a code, and a shop's e-mail a link that ends in one. @param {string} text */
export const codeIn = (text) => text.replace(/^.*#ticket=/, "");

/** Null where it is no code of a booking, or a forged one. `signed` is false where this browser
 * cannot tell: then the code is worth as much as a reference that is typed.
 * @param {string} code
 * @param {(JsonWebKey & {kid?: string})[]} keys
 * @returns {Promise<Coded & {signed: boolean} | null>}
 */
export async function readCode(code, keys) {
  try {
    const [head, body, signature] = code.split(".");
    const [{ typ, kid }, said] = [parsed(head), parsed(body)];
    if (typ !== "usher-booking+jwt" || typeof said.reference !== "string") return null;
    // A new key may have the id of a retained one.
    const named = keys.filter((key) => key.kid === kid);
    for (const { x } of named) {
      const key = x && await crypto.subtle?.importKey("raw", bytes(x), "Ed25519", false, ["verify"]).catch(() => null);
      if (!key) return { ...said, signed: false };
      const signed = await crypto.subtle.verify("Ed25519", key, bytes(signature), new TextEncoder().encode(`${head}.${body}`));
      if (signed) return { ...said, signed };
    }
    return named.length > 0 ? null : { ...said, signed: false };
  } catch {
    // People hold all kinds of codes into a camera.
    return null;
  }
}
