// @ts-check
// Decodes an admission ticket's code and verifies its signature offline.

/** @typedef {{opening: string, showing: string, reference: string, booking?: string, seats: string[],
 *   count?: number, signed: boolean}} CodeClaims
 *   `seats` holds labels. If `count` is set, it holds only the first few. */

/** @param {string} part */
const decodeBase64Url = (part) =>
  Uint8Array.from(atob(part.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));
/** @param {string} part */
const decodeJson = (part) => JSON.parse(new TextDecoder().decode(decodeBase64Url(part)));

/** Extracts the code from scanner input, or from a ticket link such as the one in a shop's email.
 * @param {string} text */
export const extractCode = (text) => text.replace(/^.*#ticket=/, "");

/** Decodes a code. Returns null if it is not a booking code or is forged. `signed` is false if this browser cannot
 * verify the signature; the code is then no more trustworthy than a typed reference.
 * @param {string} code
 * @param {(JsonWebKey & {kid?: string})[]} keys
 * @returns {Promise<CodeClaims | null>} */
export async function readCode(code, keys) {
  try {
    const [header, body, signature] = code.split(".");
    const [{ typ, kid }, claims] = [decodeJson(header), decodeJson(body)];
    const isComplete = [claims.opening, claims.showing, claims.reference].every((id) => id && typeof id === "string");
    if (typ !== "usher-booking+jwt" || !isComplete) return null;
    // Several keys can match, because a new key may have the same id as a retained old one.
    const matchingKeys = keys.filter((key) => key.kid === kid);
    for (const { x } of matchingKeys) {
      const key =
        x &&
        (await crypto.subtle?.importKey("raw", decodeBase64Url(x), "Ed25519", false, ["verify"]).catch(() => null));
      if (!key) return { ...claims, signed: false };
      const signed = await crypto.subtle.verify(
        "Ed25519",
        key,
        decodeBase64Url(signature),
        new TextEncoder().encode(`${header}.${body}`),
      );
      if (signed) return { ...claims, signed };
    }
    return matchingKeys.length > 0 ? null : { ...claims, signed: false };
  } catch {
    // The camera also picks up unrelated QR codes, which fail to parse.
    return null;
  }
}
