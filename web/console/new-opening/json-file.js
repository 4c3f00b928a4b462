// @ts-check
// Decodes an uploaded JSON file. `Blob.text()` would replace the letters of any encoding but UTF-8 without an error.

/** Returns the text of UTF-8, or of UTF-16 with a byte order mark. Returns null for anything else, which the command
 * line also refuses.
 * @param {Uint8Array} bytes */
export function decodeJson(bytes) {
  try {
    const text = new TextDecoder({ 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]], { fatal: true }).decode(bytes);
    // UTF-16 without a mark can be valid UTF-8, with a NUL beside every ASCII character.
    return text.includes("\0") ? null : text;
  } catch {
    return null;
  }
}

/** @param {Blob} file */
export const readJsonText = async (file) => decodeJson(new Uint8Array(await file.arrayBuffer()));
