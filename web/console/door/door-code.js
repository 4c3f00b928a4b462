// @ts-check
// What a ticket's code says, and whether usher signed it, without a network.

/** @typedef {{opening: string, showing: string, reference: string, seats: string[], count?: number}} CodeClaims `seats` are labels; with `count`, only the first */

/** @param {string} part */
const decodeBase64Url = (part) => Uint8Array.from(atob(part.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
/** @param {string} part */
const decodeJson = (part) => JSON.parse(new TextDecoder().decode(decodeBase64Url(part)));

/** A scanner gives a code, and a shop's e-mail a link that ends in one. @param {string} text */
export const extractCode = (text) => text.replace(/^.*#ticket=/, "");

/** Null where it is no code of a booking, or a forged one. `signed` is false where this browser
 * cannot tell: then the code is worth as much as a reference that is typed.
 * @param {string} code
 * @param {(JsonWebKey & {kid?: string})[]} keys
 * @returns {Promise<CodeClaims & {signed: boolean} | null>}
 */
export async function readCode(code, keys) {
  try {
    const [header, body, signature] = code.split(".");
    const [{ typ, kid }, claims] = [decodeJson(header), decodeJson(body)];
    if (typ !== "usher-booking+jwt" || typeof claims.reference !== "string") return null;
    // A new key may have the id of a retained one.
    const matchingKeys = keys.filter((key) => key.kid === kid);
    for (const { x } of matchingKeys) {
      const key = x && await crypto.subtle?.importKey("raw", decodeBase64Url(x), "Ed25519", false, ["verify"]).catch(() => null);
      if (!key) return { ...claims, signed: false };
      const signed = await crypto.subtle.verify("Ed25519", key, decodeBase64Url(signature), new TextEncoder().encode(`${header}.${body}`));
      if (signed) return { ...claims, signed };
    }
    return matchingKeys.length > 0 ? null : { ...claims, signed: false };
  } catch {
    // People hold all kinds of codes into a camera.
    return null;
  }
}

/** @deprecated Use `extractCode`. */
export const codeIn = extractCode;
